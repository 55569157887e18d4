"""Credentials over time: revocation, replicas that lag, owners of leases, and root's token."""

import asyncio
import logging
import time
from collections.abc import Awaitable, Callable
from pathlib import Path
from typing import Any
from unittest import mock

import pytest

from quorate import Code, Role, Unauthenticated, User
from quorate.server import auth
from quorate.server.auth import ANONYMOUS, ClientAuthenticator, Principal
from quorate.store.api import messages as m
from quorate.store.api import status_report
from quorate.store.api.auth_tokens import hash_token, token_id
from quorate.store.api.errors import Overloaded
from quorate.store.config.files import Auth
from quorate.store.replication import operator_events
from quorate.store.state.state_machine import StateMachine
from quorate.store.state.users import UserTable
from support.server.secured import ROOT, SecuredReplica
from support.simulator import World, simulate
from support.store.audit_events import AuditEvents
from support.store.fakes import FakeClient, first_write
from support.store.state.machines import opened, reloaded
from support.timers import count_timers

Check = Callable[[SecuredReplica, Principal], Awaitable[None]]
CHECKS: list[Check] = []
INFO = m.Query(1, [m.Info()])


def check(function: Check) -> Check:
    """Register a test, which gets a replica and a user who may read and write all keys."""
    CHECKS.append(function)
    return function


def losses(alice: Principal) -> list[m.Command]:
    """The ways to take alice's rights away."""
    return [
        m.RevokeToken(token_id(alice.token_hash)),
        m.RemoveUser("alice"),
        m.SetUser(User("alice")),
        m.SetRole(Role("alice")),
        m.RemoveRole("alice"),
    ]


async def add_alice(replica: SecuredReplica) -> Principal:
    return await replica.add_user("alice", read=(b"*",), write=(b"*",))


@check
async def a_write_ordered_after_a_loss_has_no_effect(
    replica: SecuredReplica, alice: Principal
) -> None:
    for loss in losses(alice):
        await add_alice(replica)
        replica.send(ROOT, replica.batch(loss))
        admitted = replica.send(alice, replica.batch(m.Put(b"late", b"")))
        await replica.answer(admitted)
        assert replica.machine.keyspace.get(b"late") is None, loss


@check
async def a_watch_sees_nothing_after_a_loss(replica: SecuredReplica, alice: Principal) -> None:
    for loss in losses(alice):
        await add_alice(replica)
        watcher = replica.send(alice, m.Watch(1, b"secret", b"", m.NO_REVISION))
        await replica.answer(watcher)
        watcher.received.clear()
        await replica.write(ROOT, loss, m.Put(b"secret", b""))
        await replica.ask(ROOT, INFO)
        assert (watcher.closed, watcher.received) == (True, []), loss


@check
async def rotating_a_token_spares_the_others(replica: SecuredReplica, alice: Principal) -> None:
    new = Principal.of(token="new")
    await replica.write(ROOT, m.AddToken(new.token_hash, "alice"))
    lease = (await replica.write(alice, m.Grant(9_000))).lease
    idle = FakeClient()
    replica.handler.connected(new, idle)
    await replica.write(ROOT, losses(alice)[0])
    assert not idle.closed
    assert (await replica.write(new, m.KeepAlive(lease))).succeeded


@check
async def a_lease_is_its_users(replica: SecuredReplica, alice: Principal) -> None:
    bob = await replica.add_user("bob", read=(b"*",), write=(b"*",))
    for grant in (m.Grant(9_000), m.Put(b"k", b"", ttl_ms=9_000)):
        lease = (await replica.write(alice, grant)).lease
        attach = m.Txn([], [m.Put(b"bound", b"", lease)])
        uses: list[m.Command] = [m.KeepAlive(lease), m.TimeToLive(lease), attach]
        for use in (*uses, m.Revoke(lease)):
            assert await replica.write(bob, use) is Code.PERMISSION_DENIED, use
        for use in uses:
            assert (await replica.write(alice, use)).succeeded
        assert (await replica.write(ROOT, m.Revoke(lease))).succeeded


@check
async def a_session_is_its_users(replica: SecuredReplica, alice: Principal) -> None:
    bob = await replica.add_user("bob")
    await replica.ask(alice, first_write(m.Txn([], [m.Range(b"", b"")]), session=777))
    stolen = await replica.ask(bob, m.Write(777, 2, 1, 0, [m.NoOp()]))
    assert stolen.code is Code.SESSION_EXPIRED


@check
async def whoami_names_only_the_asker(replica: SecuredReplica, alice: Principal) -> None:
    answer = await replica.ask(alice, m.Query(1, [m.WhoAmI("root")]))
    assert answer.results[0].user == "alice"


@check
async def a_lagging_leader_does_not_refuse_a_new_token(
    replica: SecuredReplica, alice: Principal
) -> None:
    successor = SecuredReplica(Path(replica.replicator.config.directory))
    client = successor.send(alice, INFO)
    for value in replica.log:  # what it has inherited
        successor.decide(value)
    assert (await successor.answer(client)).code is Code.NOT_LEADER  # so the client asks again
    assert isinstance(await successor.ask(alice, INFO), m.ReadResponse)


@check
async def a_follower_disconnects_and_sends_no_backup(
    replica: SecuredReplica, alice: Principal
) -> None:
    follower = SecuredReplica(Path(replica.replicator.config.directory), leads=False)
    assert (await follower.ask(alice, INFO)).code is Code.NOT_LEADER
    for value in replica.log:
        follower.decide(value)
    assert (await follower.ask(ROOT, m.ReadSnapshot())).code is Code.NOT_LEADER
    idle = FakeClient()
    follower.handler.connected(alice, idle)
    await replica.write(ROOT, losses(alice)[0])
    follower.decide(replica.log[-1])
    assert idle.closed
    assert follower.machine.digest == replica.machine.digest != replica.machine.keyspace.digest


@check
async def roots_token_stays_revoked(replica: SecuredReplica, alice: Principal) -> None:
    await replica.write(ROOT, m.AddToken(Principal.of(token="another").token_hash, "root"))
    await replica.write(ROOT, m.RevokeToken(token_id(ROOT.token_hash)))
    successor = SecuredReplica(Path(replica.replicator.config.directory))
    client = successor.send(ROOT, INFO)  # it has not heard of the token, and adopts it
    for value in replica.log:
        successor.decide(value)
    await successor.answer(client)
    assert await successor.write(ROOT, m.NoOp()) is Code.UNAUTHENTICATED


@check
async def a_restored_store_keeps_its_users_and_takes_a_new_root_token(
    replica: SecuredReplica, alice: Principal
) -> None:
    await replica.write(ROOT, m.SetUser(User("root")))  # no administrator is left
    restored = SecuredReplica(Path(replica.replicator.config.directory), Principal.of(token="new"))
    restored.machine.install(reloaded(replica.machine))
    restored.machine.detach_from_original(1)
    restored.machine.slot = 0
    await restored.start()
    assert (await restored.write(restored.root, m.SetLimits())).succeeded
    assert (await restored.write(alice, m.Put(b"k", b""))).succeeded
    assert await restored.write(ROOT, m.NoOp()) is Code.UNAUTHENTICATED


def run(function: Check, directory: Path) -> None:
    async def body() -> None:
        replica = await SecuredReplica(directory).start()
        await function(replica, await add_alice(replica))

    asyncio.run(body())


@pytest.mark.parametrize("function", CHECKS)
def test_with_all_guards(function: Check, tmp_path: Path) -> None:
    run(function, tmp_path)


def denies_at_once(_: Any, server: Any, principal: Principal, error: Exception, deny: Any) -> None:
    deny(error)


MUTANTS = [
    (UserTable, "is_current", lambda *_: True, a_write_ordered_after_a_loss_has_no_effect),
    (ClientAuthenticator, "track", lambda *_: None, a_watch_sees_nothing_after_a_loss),
    (ClientAuthenticator, "_still_has", lambda *_: False, rotating_a_token_spares_the_others),
    (StateMachine, "is_foreign", lambda *_: False, a_lease_is_its_users),
    (
        ClientAuthenticator,
        "confirm_denial",
        denies_at_once,
        a_lagging_leader_does_not_refuse_a_new_token,
    ),
]


@pytest.mark.parametrize(("owner", "name", "mutant", "function"), MUTANTS)
def test_a_removed_guard_is_caught(
    owner: type, name: str, mutant: Any, function: Check, tmp_path: Path
) -> None:
    async def body() -> None:
        replica = await SecuredReplica(tmp_path).start()
        alice = await add_alice(replica)
        with mock.patch.object(owner, name, mutant), pytest.raises(AssertionError):
            await function(replica, alice)

    asyncio.run(body())


def test_the_log_has_only_hashes_of_tokens_and_a_hash_is_no_token(tmp_path: Path) -> None:
    async def body(replica: SecuredReplica, alice: Principal) -> None:
        log = b"".join(replica.log)
        assert alice.token_hash.encode() in log
        assert b"the token of" not in log
        thief = Principal.of(token=alice.token_hash)
        assert await replica.write(thief, m.NoOp()) is Code.UNAUTHENTICATED

    run(body, tmp_path)


def test_without_authentication_nobody_can_plant_a_user() -> None:
    results = StateMachine().write(first_write(m.AdoptRootToken("0" * 64)))
    assert results[-1] is Code.AUTHENTICATION_OFF


def test_rejected_logins_are_logged_at_a_bounded_rate_without_the_token(
    tmp_path: Path, caplog: pytest.LogCaptureFixture
) -> None:
    async def body() -> None:
        replica = await SecuredReplica(tmp_path).start()
        with mock.patch.object(operator_events, "INTERVAL_S", 1e9):
            await replica.ask(Principal.of(token="hunter2", address="10.0.0.9"), INFO)
            for _ in range(50):
                await replica.ask(ANONYMOUS, m.Status())

    asyncio.run(body())
    lines = [record.getMessage() for record in caplog.records if record.levelno >= logging.WARNING]
    assert len(lines) == operator_events.BURST
    line = lines[0]
    assert "10.0.0.9" in line
    assert token_id(hash_token("hunter2")) in line
    assert "hunter2" not in line


# A replica never acts on permissions that the store no longer grants.


READ = m.Query(1, [m.Get(b"secret")])


def test_installing_a_snapshot_drops_cached_permissions(tmp_path: Path) -> None:
    """The replica never applies the entry that revokes the permission: the snapshot contains it."""

    async def main() -> None:
        lagging = await SecuredReplica(tmp_path).start()
        current = await SecuredReplica(tmp_path).start()
        for replica in lagging, current:
            alice = await replica.add_user("alice", read=(b"*",))
        assert isinstance(await lagging.ask(alice, READ), m.ReadResponse)
        await current.write(ROOT, m.SetRole(Role("alice")))
        lagging.replicator._install(current.machine)
        assert (await lagging.ask(alice, READ)).code is Code.PERMISSION_DENIED

    asyncio.run(main())


@pytest.mark.parametrize(
    ("made_with", "checked_with", "user"), [("a", "a", "root"), ("a", "b", ""), ("", "", "")]
)
def test_a_forwarded_identity_counts_only_with_the_secret_of_the_cluster(
    made_with: str, checked_with: str, user: str
) -> None:
    forwarded = Principal(common_name="root").to_forwarded(made_with)
    assert Principal.from_forwarded(forwarded, checked_with, "host").common_name == user


def authenticator_of(machine: StateMachine) -> tuple[ClientAuthenticator, Any]:
    """An authenticator, and the replicator that it listens to."""
    replicator = mock.Mock(machine=machine)
    replicator.config.auth = Auth(ROOT.token_hash)
    return ClientAuthenticator(replicator, replicator.forget), replicator


ALICE = Principal.of(token="the token of alice")


def store_with_alice(expires: float | None = None) -> StateMachine:
    store = opened()
    store.users.apply(m.AdoptRootToken(ROOT.token_hash))
    store.users.apply(m.SetUser(User("alice")))
    store.users.apply(m.AddToken(ALICE.token_hash, "alice", expires))
    return store


def test_a_certificate_counts_only_if_it_names_a_user() -> None:
    authenticator, _ = authenticator_of(store_with_alice())
    access = authenticator.authenticate(Principal(common_name="alice"))
    assert access.permissions.identity.user == "alice"
    for name in "bob", "":
        with pytest.raises(Unauthenticated):
            authenticator.authenticate(Principal(common_name=name))


def test_only_root_is_adopted_and_only_by_a_store_that_has_not_seen_it() -> None:
    principals = [ROOT, Principal(common_name="root"), ALICE, Principal(common_name="alice")]
    empty, _ = authenticator_of(StateMachine())
    assert list(map(empty.is_new_root, principals)) == [True, True, False, False]
    used, _ = authenticator_of(store_with_alice())
    assert not any(map(used.is_new_root, principals))


def test_a_denial_is_final_only_if_the_users_are_confirmed_to_be_current() -> None:
    authenticator, _ = authenticator_of(store_with_alice())
    server, deny = mock.Mock(), mock.Mock()
    server.query.side_effect = lambda requester, query: requester.send(mock.Mock())  # an error
    authenticator.confirm_denial(server, ALICE, Unauthenticated("unknown"), deny)
    server.query.side_effect = Overloaded("busy")
    authenticator.confirm_denial(server, ALICE, Unauthenticated("unknown"), deny)
    assert [call.args[0].code for call in deny.call_args_list] == [Code.NOT_LEADER, Code.OVERLOADED]


@simulate(seeds=1)
async def test_an_idle_client_is_disconnected_once_when_its_token_expires(world: World) -> None:
    authenticator, replicator = authenticator_of(store_with_alice(expires=time.time() + 5))
    client, gone = FakeClient(), FakeClient()
    for each in client, gone:
        authenticator.track(each, ALICE, authenticator.authenticate(ALICE))
    authenticator.forget(gone)
    await asyncio.sleep(4)
    assert not client.closed
    await asyncio.sleep(1 + 3 * auth.EXPIRY_CHECK_S)
    assert (client.closed, gone.closed) == (True, False)
    replicator.forget.assert_called_once_with(client)


def test_a_failed_login_is_reported_in_the_events_and_in_the_audit_log(
    tmp_path: Path, audit_events: AuditEvents
) -> None:
    async def main() -> None:
        replica = await SecuredReplica(tmp_path).start()
        await replica.ask(Principal.of(token="wrong", address="10.0.0.9"), READ)
        await replica.ask(await replica.add_user("alice"), READ)  # she only lacks a permission
        assert replica.replicator.events.count(status_report.EventKind.LOGIN) == 1

    asyncio.run(main())
    assert [it["address"] for it in audit_events.find("login.rejected")] == ["10.0.0.9"]


@simulate(seeds=1)
async def test_all_clients_share_one_expiry_timer_until_the_stop(world: World) -> None:
    authenticator, _ = authenticator_of(store_with_alice())
    for _ in range(3):
        authenticator.track(FakeClient(), ALICE, authenticator.authenticate(ALICE))
    assert count_timers(authenticator) == 1
    authenticator.stop()
    assert count_timers(authenticator) == 0


@simulate(seeds=1)
async def test_the_expiry_timer_ends_after_the_last_client_has_left(world: World) -> None:
    authenticator, _ = authenticator_of(store_with_alice())
    authenticator.track(client := FakeClient(), ALICE, authenticator.authenticate(ALICE))
    authenticator.forget(client)
    await asyncio.sleep(2 * auth.EXPIRY_CHECK_S)
    assert count_timers(authenticator) == 0
    authenticator.stop()  # this must also work without a timer
