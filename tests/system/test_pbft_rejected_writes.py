"""A write that a Byzantine cluster has rejected stays rejected, although its signature is valid."""

import asyncio
from typing import Any
from unittest import mock

import pytest

from quorate import (
    AsyncClient,
    InvalidArgument,
    OutcomeUnknown,
    PermissionDenied,
    QuorateError,
    Unauthenticated,
)
from quorate.protocols.byzantine.pbft.state import Operation
from quorate.store.api.auth_tokens import new_token
from quorate.store.api.errors import Code, Overloaded, error_for
from quorate.store.api.messages import Query, Write
from quorate.store.state.state_machine import StateMachine
from support.simulator import run_seed
from support.system.simulated_pbft import NAMES, SimulatedCluster, remembering_clients
from system.test_pbft_users import in_cluster, new_user


def signed_with(cluster: SimulatedCluster, text: bytes) -> list[Operation]:
    """The operations in n4's log that contain a text."""
    replica: Any = cluster.servers["n4"].node.actor
    operations = [sealed.content for batch in replica.batches.values() for sealed in batch]
    return [operation for operation in operations if text in operation.op]


def test_a_denied_write_cannot_run_once_its_call_has_raised() -> None:
    """The program gets no further once it has the error. Its user then gets the permission, and a
    replica executes all that the program has signed, as if it had forgotten the client."""

    async def work(cluster: SimulatedCluster, root: AsyncClient) -> None:
        async with AsyncClient(cluster.connection((await new_user(root)).secret)) as app:
            with pytest.raises(PermissionDenied):
                await app.put("invoice", "void")
            await root.users.set_role("app", read=["*"], write=["*"])
            replicator = cluster.replicator("n1")
            assert signed_with(cluster, b"invoice")
            for operation in signed_with(cluster, b"invoice"):
                replicator.executor.execute(operation)
            assert replicator.machine.keyspace.get(b"invoice") is None

    in_cluster(work)


@pytest.mark.parametrize("has_invalid_read", [False, True])
def test_a_client_signs_no_write_before_its_token_is_accepted(has_invalid_read: bool) -> None:
    """The token may become valid later. An invalid read is rejected before its token is checked."""

    async def work(cluster: SimulatedCluster, root: AsyncClient) -> None:
        await root.put("other", "key")
        async with AsyncClient(cluster.connection(new_token())) as client:
            if has_invalid_read:
                invalid = mock.patch.object(Query, "validate", side_effect=InvalidArgument("no"))
                with invalid, pytest.raises(InvalidArgument):
                    await client.get("key")
            with pytest.raises(Unauthenticated):
                await client.put("invoice", "void")
        await asyncio.sleep(0.1)
        assert not signed_with(cluster, b"invoice")

    in_cluster(work)


def test_only_the_first_write_after_a_token_has_ended_has_an_unknown_outcome() -> None:
    """The client signs the first write, but no longer the second."""

    async def work(cluster: SimulatedCluster, root: AsyncClient) -> None:
        token = await new_user(root)
        async with AsyncClient(cluster.connection(token.secret)) as app:
            await app.put("app/key", "value")
            await root.users.revoke_token(token.id)
            with pytest.raises(OutcomeUnknown, match="token"):
                await app.put("app/key", "other")
            with pytest.raises(Unauthenticated):
                await app.put("app/key", "other")

    in_cluster(work)


def after_lost_replies(meanwhile, *, ahead_s=0):
    """Return the error of a write, or None, and how often the write has run.

    The write is executed, but its client is cut off from the replies. `meanwhile` then runs with
    the cluster, root's client and the token. The replicas forget the client, which comes back.
    """

    async def program(where):
        async with AsyncClient(where, timeout=1800) as app:
            await app.put("app/started", "")
            try:
                await app.put("app/invoice", "paid")
            except QuorateError as error:
                return type(error)

    async def scenario(world):
        cluster = SimulatedCluster(world, root_token=new_token(), check_invariants=False)
        host = world.host("program")
        host.clocks.jump(ahead_s)
        async with AsyncClient(cluster.connection(), timeout=10) as root:
            token = await new_user(root)
            call = asyncio.ensure_future(host.run(program, cluster.connection(token.secret)))
            while not signed_with(cluster, b"paid"):
                await asyncio.sleep(0.00005)
            host.isolate()
            for name in NAMES:
                world.link("program", name).reset_connections()
            await meanwhile(cluster, root, token)
            await root.put("other", "client")
            host.heal()
            return await call, (await root.get("app/invoice")).version

    with remembering_clients(1):
        run = run_seed(scenario, 0)
    if run.error is not None:
        raise run.error
    return run.result


def test_a_write_that_has_run_before_its_token_ended_has_an_unknown_outcome() -> None:
    async def revoke(cluster, root, token):
        await root.users.revoke_token(token.id)

    assert after_lost_replies(revoke) == (OutcomeUnknown, 1)


def test_a_write_that_has_run_before_its_permission_ended_returns() -> None:
    """The withdrawal gets the write's result from the session."""

    async def deny(cluster, root, token):
        await root.users.set_role("app", read=["app/*"])

    assert after_lost_replies(deny) == (None, 1)


@pytest.mark.parametrize("ahead_s", [0, 3600], ids=["too old", "session expired"])
def test_a_write_that_has_run_before_a_long_partition_does_not_run_again(ahead_s, monkeypatch):
    """The store evicts the idle session, and rejects the retransmission as too old. If the client's
    clock is ahead, the store finds instead that the session is gone. All limits are a hundredth of
    the real ones, so the partition of 7 s stands for 12 minutes."""
    for module in "state.sessions", "replication.pbft.execution":
        monkeypatch.setattr(f"quorate.store.{module}.IDLE_MS", 6_000)
    monkeypatch.setattr("quorate.store.transports.native.session.SESSION_IDLE_S", 3.0)
    monkeypatch.setattr("quorate.store.transports.native.session.FRAME_TTL_S", 0.3)

    async def evict(cluster, root, token):
        await asyncio.sleep(7)
        await root.put("the store's time", "advances")
        await asyncio.sleep(0.1)
        for name in NAMES:
            machine = cluster.replicator(name).machine
            machine.sessions.evict_idle(machine.now_ms)
            assert machine.sessions.has_evicted

    assert after_lost_replies(evict, ahead_s=ahead_s) == (OutcomeUnknown, 1)


@pytest.mark.parametrize(
    "rejection",
    [
        {"side_effect": error_for(Code.QUOTA_EXCEEDED)},
        {"side_effect": Overloaded("too many sessions")},
        {"return_value": [Code.OVERLOADED] * 2},
    ],
    ids=["no room for the session", "overloaded", "deferred"],
)
def test_a_write_that_cannot_be_withdrawn_has_an_unknown_outcome(rejection: Any) -> None:
    """The store executes not even the NoOp, so the signed write may run once there is room."""

    async def work(cluster: SimulatedCluster, root: AsyncClient) -> None:
        with mock.patch.object(StateMachine, "write", **rejection), pytest.raises(OutcomeUnknown):
            await root.put("invoice", "void", timeout=1)

    in_cluster(work)


def test_a_write_in_an_expired_session_is_repeated_in_a_new_one() -> None:
    async def work(cluster: SimulatedCluster, root: AsyncClient) -> None:
        await root.put("key", "first")
        await asyncio.sleep(0.1)
        for name in NAMES:
            machine = cluster.replicator(name).machine
            machine.sessions.evict_idle(machine.now_ms + 10**9)
        await root.put("key", "second")

    in_cluster(work)


def test_a_write_behind_a_rejected_session_is_not_repeated_in_a_new_one() -> None:
    """The second write is sent before the first has failed. A faulty replica could replay both, so
    that the second would run twice."""
    write = StateMachine.write

    def reject_first(machine: StateMachine, batch: Write, *more: Any) -> Any:
        if batch.first == 1:
            raise error_for(Code.QUOTA_EXCEEDED)
        return write(machine, batch, *more)

    async def work(cluster: SimulatedCluster, root: AsyncClient) -> None:
        await root.get("key")
        with mock.patch.object(StateMachine, "write", reject_first):
            first = asyncio.create_task(root.put("first", ""))
            await asyncio.sleep(0.0001)
            with pytest.raises(OutcomeUnknown):
                await root.put("second", "")
            with pytest.raises(OutcomeUnknown):
                await first
        await asyncio.sleep(0.1)
        assert len(signed_with(cluster, b"second")) == 1

    in_cluster(work)
