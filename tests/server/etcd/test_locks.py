"""etcd's clients and Quorate's queue for the same locks, and compete in the same elections."""

from __future__ import annotations

import asyncio
import json
from typing import Any

import pytest

import quorate
from quorate.recipes.locks.fencing.tokens import storage_name
from quorate.store.api import messages
from quorate.store.api.errors import InvalidArgument
from quorate.store.api.etcd_queue_keys import QueueKey
from quorate.store.etcd import schema
from quorate.store.etcd.errors import EtcdError
from quorate.store.etcd.grpc import GrpcError
from quorate.store.etcd.schema import Method
from quorate.store.state.state_machine import StateMachine
from support.server.etcd_api import Etcd, refused, simulated
from support.server.etcd_locks import (
    creation,
    go_campaign,
    go_lock,
    has_acquired,
    newest_key,
    oldest_key,
    own_revision,
    read_token,
)


async def started(call: Any) -> asyncio.Task[Any]:
    """Start a call, and give it the time to join a queue."""
    task = asyncio.ensure_future(call)
    await asyncio.sleep(0.5)
    return task


async def locking(etcd: Etcd, lease: int, name: bytes = b"l") -> asyncio.Task[Any]:
    return await started(etcd.call(Method.LOCK, name=name, lease=lease))


async def queue(etcd: Etcd) -> list[int]:
    """The leases in all queues."""
    found = await etcd.call(Method.RANGE, key=b"quorate/locks/", range_end=b"quorate/locks0")
    return [kv.lease for kv in found.kvs]


@simulated()
async def test_both_kinds_are_served_in_order_with_rising_tokens(etcd: Etcd) -> None:
    name = "shop/déploy"
    etcd = etcd.as_caller(address="10.0.0.7")
    async with etcd.native() as client:
        first, third = client.lock(name), client.lock(name)
        await first.acquire()
        second = await locking(etcd, await etcd.grant(), name.encode())
        waiting = await started(asyncio.create_task(third.acquire()))
        entries = await client.locks()
        assert [(it.lock, it.holds) for it in entries] == [(name, n == 0) for n in range(3)]
        assert str(entries[1].holder) == "10.0.0.7 (etcd client)"
        assert not second.done()
        tokens = [first.token]
        lineage = first.lineage
        await first.release()
        key = (await second).key
        fence = await read_token(etcd.call, key)
        assert (fence.lineage, fence.fence) == (lineage, storage_name(name))
        await asyncio.sleep(1)
        assert not waiting.done()
        await etcd.call(Method.UNLOCK, key=key)
        await waiting
        assert await read_token(etcd.call, key) is None
        assert [*tokens, fence.token, third.token] == [it.token for it in entries]


@simulated()
async def test_only_the_holder_has_a_token_and_it_follows_the_store_id(etcd: Etcd) -> None:
    held = (await etcd.call(Method.LOCK, name=b"l")).key
    call = await locking(etcd, await etcd.grant())
    _, waiting = await etcd.keys()
    assert await read_token(etcd.call, waiting) is None
    call.cancel()
    before = await read_token(etcd.call, held)
    async with etcd.native() as client:
        await client._core.write(messages.RaiseTokens(before.token + 10**12))
    after = await read_token(etcd.call, held)
    assert after.token > before.token + 10**12
    assert after.lineage == before.lineage
    for fields in {"revision": 1}, {"range_end": b"\0"}:
        with refused(EtcdError.INVALID_TOKEN_READ):
            await etcd.call(Method.RANGE, key=b"quorate/token/" + held, **fields)


@simulated(leads=True)
async def test_places_survive_a_snapshot_but_not_a_restore(etcd: Etcd) -> None:
    await etcd.call(Method.LOCK, name=b"l", lease=await etcd.grant(ID=1))
    await etcd.call(Method.TXN, **go_lock(b"l", await etcd.grant(ID=2)))
    original = etcd.servers[etcd.node].replicator.machine
    with original.snapshot() as (header, chunks):
        copy = StateMachine.restored(header, chunks)
    assert len(copy.keyspace) == 3
    assert copy.check_lease(1, protects_reserved=True) is None
    copy.detach_from_original(original.store_id + (1 << 40))
    copy.check_invariants()
    assert len(copy.keyspace) == len(copy.leases) == 0


@simulated()
async def test_waiters_that_leave_do_not_let_the_next_one_pass_the_holder(etcd: Etcd) -> None:
    leases = [await etcd.grant(ID=id) for id in (15, 4, 3, -2, 1)]
    holder, gone, revoked, second, third = [await locking(etcd, lease) for lease in leases]
    expiring = await locking(etcd, await etcd.grant(2))
    gone.cancel()
    await etcd.call(Method.LEASE_REVOKE, ID=3)
    for call in revoked, expiring:
        with refused(EtcdError.SESSION_EXPIRED):
            await call
    assert await queue(etcd) == [15, -2, 1]
    assert not second.done()
    await etcd.call(Method.UNLOCK, key=(await holder).key)
    await second
    assert not third.done()
    await etcd.call(Method.LEASE_REVOKE, ID=-2)
    assert [(await third).key] == await etcd.keys()
    with pytest.raises(GrpcError, match=EtcdError.LEASE_NOT_FOUND.text):
        await etcd.call(Method.LOCK, name=b"l", lease=3)


@simulated()
async def test_a_caller_that_disconnects_while_it_joins_leaves_the_queue(etcd: Etcd) -> None:
    await etcd.call(Method.LOCK, name=b"l", lease=await etcd.grant(ID=1))
    call = asyncio.create_task(etcd.call(Method.LOCK, name=b"l", lease=await etcd.grant(ID=2)))
    await asyncio.sleep(1e-6)
    call.cancel()
    await asyncio.sleep(1)
    assert await queue(etcd) == [1]
    assert (await etcd.call(Method.RANGE, key=b"a")).header.revision == 4  # it had joined


@simulated()
async def test_a_retry_keeps_its_place_and_the_abandoned_call_does_not_unlock(etcd: Etcd) -> None:
    holder, other, last = [await locking(etcd, await etcd.grant(ID=id)) for id in (1, 2, 3)]
    retry = await locking(etcd, 2)
    assert await queue(etcd) == [1, 2, 3]
    await etcd.call(Method.UNLOCK, key=(await holder).key)
    assert (await retry).key == (await other).key
    late = asyncio.create_task(etcd.call(Method.LOCK, name=b"l", lease=2))
    await asyncio.sleep(1e-6)
    late.cancel()
    await asyncio.sleep(1)
    assert await queue(etcd) == [2, 3]
    last.cancel()


@simulated()
async def test_one_lease_holds_several_locks_and_stays_an_ordinary_lease(etcd: Etcd) -> None:
    lease = await etcd.grant(3)
    a, _ = [await etcd.call(Method.LOCK, name=name, lease=lease) for name in (b"a", b"a/b")]
    await etcd.put(b"data", lease=lease)
    async with etcd.stream(Method.LEASE_KEEP_ALIVE) as stream:
        for _ in range(3):
            await asyncio.sleep(2)
            stream.requests.put_nowait(schema.LeaseKeepAliveRequest(ID=lease))
            assert (await stream.next()).TTL == 3
    await etcd.call(Method.UNLOCK, key=a.key)
    async with etcd.native() as client:
        assert [entry.lock for entry in await client.locks()] == ["a/b"]
        assert await client.break_lock("a/b")
    assert await etcd.keys() == []


@simulated()
async def test_a_lock_waits_for_all_holders_of_a_semaphore(etcd: Etcd) -> None:
    async with etcd.native() as client:
        permits = [client.semaphore("l", permits=2) for _ in range(2)]
        for permit in permits:
            await asyncio.create_task(permit.acquire())
        call = await locking(etcd, await etcd.grant())
        for permit in reversed(permits):
            await asyncio.sleep(1)
            assert not call.done()
            await permit.release()
        await call


@simulated()
async def test_a_waiter_keeps_its_place_when_the_leader_changes(etcd: Etcd) -> None:
    holder, waiter = [await locking(etcd, await etcd.grant(ID=id)) for id in (1, 2)]
    etcd.world.host(etcd.leader).crash()
    await asyncio.sleep(10)
    assert not waiter.done()
    await etcd.call(Method.UNLOCK, key=(await holder).key)
    assert await read_token(etcd.call, (await waiter).key)


@simulated()
async def test_an_etcd_client_cannot_touch_the_place_of_a_native_holder(etcd: Etcd) -> None:
    async with etcd.native() as client, client.lock("l") as lock:
        own = (await etcd.call(Method.LEADER, name=b"l")).kv
        leader = {"name": b"l", "key": own.key, "rev": own.create_revision, "lease": own.lease}
        forged = QueueKey(b"quorate/locks/l/", 1, await etcd.grant())
        for method, fields in (
            (Method.UNLOCK, {"key": own.key}),
            (Method.RESIGN, {"leader": leader}),
            (Method.PROCLAIM, {"leader": leader}),
            (Method.PUT, {"key": forged.key, "lease": forged.lease}),
        ):
            with refused(EtcdError.RESERVED_KEY):
                await etcd.call(method, **fields)
        for method, fields in (
            (Method.LOCK, {"name": b"l", "lease": own.lease}),
            (Method.LOCK, {"name": b"other", "lease": own.lease}),
            (Method.TXN, go_lock(b"l", own.lease)),
            (Method.LEASE_REVOKE, {"ID": own.lease}),
        ):
            with refused(EtcdError.RESERVED_LEASE):
                await etcd.call(method, **fields)
        with refused(EtcdError.NOT_ELECTED):
            await etcd.call(Method.PROCLAIM, leader={"key": forged.key, "rev": 1})
        assert await etcd.keys() == [own.key]
        assert await read_token(etcd.call, own.key) is None
        assert lock.held


@pytest.mark.parametrize(
    "command",
    [
        messages.Dequeue(messages.sequential_key(b"quorate/locks/l/", 7)),
        messages.Proclaim(b"quorate/locks/l/0", b""),
        messages.Enqueue(b"quorate/locks/l/0", 1, b""),
        messages.Enqueue(b"quorate/locks/l/", 0, b""),
        messages.Enqueue(b"quorate/locks/l/", 1, b"", messages.Txn([], [messages.Put(b"", b"")])),
    ],
)
def test_malformed_commands_do_not_reach_the_log(command: messages.Command) -> None:
    with pytest.raises(InvalidArgument):
        messages.validate(command)


@simulated(has_users=True)
async def test_the_lock_permission_applies_and_a_place_belongs_to_its_user(etcd: Etcd) -> None:
    users = []
    async with etcd.native() as client:
        await client.users.set_role("locks", lock=["l"])
        await client.users.set_role("keys", read=["l*"], write=["l*"])
        for name, role in ("alice", "locks"), ("bob", "locks"), ("carol", "keys"):
            await client.users.set(name, roles=[role])
            users.append(etcd.as_caller(token=(await client.users.create_token(name)).secret))
    alice, bob, carol = users
    lease = await alice.grant()
    leader = (await alice.call(Method.CAMPAIGN, name=b"l", lease=lease)).leader
    assert await read_token(alice.call, leader.key)
    for user, method, fields in (
        (alice, Method.LOCK, {"name": b"other", "lease": lease}),
        (bob, Method.LOCK, {"name": b"l", "lease": lease}),
        (bob, Method.UNLOCK, {"key": leader.key}),
        (bob, Method.RESIGN, {"leader": leader}),
        (bob, Method.PROCLAIM, {"leader": leader}),
        (bob, Method.TXN, go_lock(b"l", await bob.grant())),
        (carol, Method.TXN, go_lock(b"l", await carol.grant())),
        (carol, Method.LEADER, {"name": b"l"}),
        (carol, Method.RANGE, {"key": b"quorate/token/" + leader.key}),
    ):
        with refused(EtcdError.PERMISSION_DENIED):
            await user.call(method, **fields)
    assert (await carol.call(Method.TXN, **creation(b"l", await carol.grant()))).succeeded
    await alice.call(Method.RESIGN, leader=leader)
    assert await queue(etcd) == []


@simulated()
async def test_a_candidate_competes_with_a_singleton_and_observes_it(etcd: Etcd) -> None:
    runs = asyncio.Event()
    with refused(EtcdError.NOBODY_ELECTED):
        await etcd.call(Method.LEADER, name=b"boss")
    async with etcd.stream(Method.OBSERVE) as observer, etcd.native() as client:
        observer.requests.put_nowait(schema.LeaderRequest(name=b"boss"))
        await asyncio.sleep(1)
        fields = {"name": b"boss", "lease": await etcd.grant(600)}
        leader = (await etcd.call(Method.CAMPAIGN, **fields, value=b"\xff")).leader

        @client.singleton(name="boss")
        async def boss() -> None:
            runs.set()
            await asyncio.Event().wait()

        worker = asyncio.create_task(client.run())
        await asyncio.sleep(40)
        assert not runs.is_set()
        assert not client.health().problems
        await etcd.call(Method.PROCLAIM, leader=leader, value=b"b")
        await etcd.call(Method.CAMPAIGN, **fields, value=b"c")
        await etcd.call(Method.RESIGN, leader=leader)
        await runs.wait()
        with refused(EtcdError.NOT_ELECTED):
            await etcd.call(Method.PROCLAIM, leader=leader)
        with refused(EtcdError.TOO_LARGE):
            await etcd.call(Method.CAMPAIGN, **fields, value=bytes(300_000))
        again = await started(etcd.call(Method.CAMPAIGN, **fields, value=b"d"))
        values = [(await observer.next()).kv.value for _ in range(4)]
        assert values[:3] == [b"\xff", b"b", b"c"]
        assert quorate.Holder(**json.loads(values[3])) == (await client.locks())[0].holder
        assert not again.done()
        worker.cancel()
        await again
        assert (await observer.next()).kv.value == b"d"


@simulated()
async def test_the_mutex_of_go_waits_for_a_native_holder_and_excludes_the_next(etcd: Etcd) -> None:
    async with etcd.native() as client:
        first, third = client.lock("l"), client.lock("l")
        await first.acquire()
        (native,) = await etcd.keys()
        joined = await etcd.call(Method.TXN, **go_lock(b"l", await etcd.grant(ID=10)))
        assert not has_acquired(joined)
        waiting = await started(asyncio.create_task(third.acquire()))
        ahead = newest_key(b"l", own_revision(joined) - 1)
        alias = b"l/" + native
        assert await etcd.keys(**ahead) == [alias] == await etcd.keys(**oldest_key(b"l"))
        assert await read_token(etcd.call, b"l/a") is None
        async with etcd.stream() as watch:
            await watch.create(key=alias)
            await first.release()
            assert (await watch.events(1))[0].type == schema.EventType.DELETE
        assert await etcd.keys(**ahead) == []
        assert has_acquired(await etcd.call(Method.TXN, **go_lock(b"l", 10)))
        token = (await read_token(etcd.call, b"l/a")).token
        await asyncio.sleep(1)
        assert not waiting.done()
        assert (await etcd.call(Method.DELETE_RANGE, key=b"l/a")).deleted == 1
        await waiting
        assert third.token > token


@simulated()
async def test_the_election_of_go_and_the_service_see_one_leader(etcd: Etcd) -> None:
    joined = await etcd.call(Method.TXN, **go_campaign(b"l", await etcd.grant(ID=1), b"a"))
    rival = await started(etcd.call(Method.CAMPAIGN, name=b"l", value=b"c"))
    leader = {"key": b"l/1", "rev": own_revision(joined), "lease": 1}
    async with etcd.stream(Method.OBSERVE) as observer:
        observer.requests.put_nowait(schema.LeaderRequest(name=b"l"))
        assert (await observer.next()).kv.value == b"a"
        await etcd.call(Method.PROCLAIM, leader=leader, value=b"b")
        assert not rival.done()
        await etcd.call(Method.RESIGN, leader=leader)
        assert [(await observer.next()).kv.value for _ in range(2)] == [b"b", b"c"]


@simulated()
async def test_a_plain_key_without_a_place_in_the_queue_is_rejected(etcd: Etcd) -> None:
    await etcd.put(b"l/1", lease=await etcd.grant(ID=1))
    await etcd.call(Method.LOCK, name=b"l", lease=await etcd.grant(ID=2))
    await etcd.call(Method.TXN, **go_lock(b"l", await etcd.grant(ID=3)))
    for method, fields in (
        (Method.TXN, go_lock(b"l", 1)),
        (Method.TXN, go_lock(b"l", 2)),
        (Method.LOCK, {"name": b"l", "lease": 3}),
    ):
        with refused(EtcdError.MIXED_LOCK_CALLS):
            await etcd.call(method, **fields)
    assert await queue(etcd) == [2, 3]


@simulated()
async def test_ordinary_keys_under_the_name_of_a_held_lock_are_left_alone(etcd: Etcd) -> None:
    lease = await etcd.grant(ID=1)
    async with etcd.native() as client, client.lock("l"):
        assert await etcd.keys(**oldest_key(b"l")) == []
        revision = (await etcd.put(b"l/task", lease=lease)).header.revision
        assert await etcd.keys(**oldest_key(b"l")) == [b"l/task"]
        assert await etcd.keys(**newest_key(b"l", revision - 1)) == []
        assert (await etcd.call(Method.TXN, **creation(b"l/1", lease))).succeeded
        assert len(await queue(etcd)) == 1


@simulated()
async def test_a_lock_that_cannot_take_part_fails_while_the_shared_one_is_held(etcd: Etcd) -> None:
    lease = await etcd.grant()
    async with etcd.native() as client, client.lock("l"):
        with refused(EtcdError.UNSHARED_LOCK):
            await etcd.call(Method.TXN, **creation(b"l", lease))
        assert (await etcd.call(Method.TXN, **creation(b"l", lease, b"data"))).succeeded
    assert (await etcd.call(Method.TXN, **creation(b"m", lease))).succeeded
