"""Watches and queued requests are charged to their user, and refunded when they end."""

import asyncio
from pathlib import Path
from typing import Any
from unittest import mock

import pytest

from quorate import Code
from quorate.runtime.wal import SPARE_BYTES
from quorate.store.api import limits
from quorate.store.api import messages as m
from quorate.store.replication import client_memory, watchers
from quorate.store.replication.client_memory import RESERVE_BYTES, Charges, ClientMemory
from quorate.store.replication.paxos.proposals import Proposals
from quorate.store.replication.watchers import Watchers
from quorate.store.state.state_machine import StateMachine
from support.server.secured import ROOT, SecuredReplica
from support.store.fakes import FakeClient
from support.store.state.machines import opened, write
from support.waiting import eventually

QUOTA = 50_000
REQUESTS = {
    "watches": (lambda id: m.Watch(id, b"a", b"b", m.NO_REVISION), Code.QUOTA_EXCEEDED),
    "reads": (lambda id: m.Query(id, [m.Get(b"a" * 1_000)] * 2), Code.QUOTA_EXCEEDED),
    "writes": (lambda id: m.Write(id, 1, 1, 0, [m.OpenSession()] * 20), Code.OVERLOADED),
}


@pytest.fixture
def small_reserve(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(client_memory, "RESERVE_BYTES", 10_000)


async def with_users(directory: Path) -> tuple[SecuredReplica, Any, Any]:
    replica = await SecuredReplica(directory).start()
    alice = await replica.add_user("alice", read=(b"*",))
    bob = await replica.add_user("bob", read=(b"*",))
    await replica.write(ROOT, m.SetQuota("alice", QUOTA))
    return replica, alice, bob


def errors_of(*clients: FakeClient) -> set[Code]:
    return {it.code for each in clients for it in each.received if type(it) is m.ErrorResponse}


@pytest.mark.usefixtures("small_reserve")
@pytest.mark.parametrize("kind", REQUESTS)
def test_the_requests_of_all_connections_of_a_user_share_its_quota(
    kind: str, tmp_path: Path
) -> None:
    async def main() -> None:
        replica, alice, bob = await with_users(tmp_path)
        memory = replica.replicator.memory
        request, code = REQUESTS[kind]
        clients = [replica.send(alice, request(id)) for id in range(100, 200)]
        assert errors_of(*clients) == {code}
        assert QUOTA < memory.by_user["alice"] < QUOTA + 5_000
        assert not isinstance(await replica.ask(bob, request(200)), m.ErrorResponse)
        assert ("alice" in memory.by_user) == (kind == "watches")
        for client in clients:
            replica.handler.disconnected(client)
        assert "alice" not in memory.by_user
        assert not memory.users.keys() & set(clients)

    asyncio.run(main())


@pytest.mark.usefixtures("small_reserve")
def test_the_keys_of_a_user_count_against_its_watches(tmp_path: Path) -> None:
    async def main() -> None:
        replica = await SecuredReplica(tmp_path).start()
        alice = await replica.add_user("alice", read=(b"*",), write=(b"*",))
        await replica.write(ROOT, m.SetQuota("alice", QUOTA))
        assert (await replica.write(alice, m.Put(b"key", bytes(QUOTA // 2)))).succeeded
        watch, code = REQUESTS["watches"]
        assert errors_of(*(replica.send(alice, watch(id)) for id in range(100, 200))) == {code}
        assert replica.replicator.memory.by_user["alice"] < QUOTA // 2 + client_memory.WATCH_BYTES

    asyncio.run(main())


@pytest.mark.usefixtures("small_reserve")
def test_responses_that_a_client_does_not_read_are_charged(tmp_path: Path) -> None:
    async def main() -> None:
        replica, alice, bob = await with_users(tmp_path)
        client = FakeClient()
        client.congested = True
        client.unsent_bytes = 1 << 30
        for _ in range(60):  # with one id, so that each would replace the charge for the last
            replica.handler.handle(alice, m.Query(1, [m.Info()] * 2), client)
            await replica.ask(bob, m.Query(1, [m.Info()]))
        assert errors_of(client) == {Code.QUOTA_EXCEEDED}
        replica.handler.disconnected(client)
        assert replica.replicator.memory.by_user == {}

    asyncio.run(main())


@pytest.mark.usefixtures("small_reserve")
def test_one_user_fills_only_its_share_of_the_queue_of_writes(tmp_path: Path) -> None:
    async def main() -> None:
        replica, _, bob = await with_users(tmp_path)
        put = m.Put(b"a", bytes(limits.VALUE_BYTES_MAX))
        clients = [replica.send(ROOT, replica.batch(put)) for _ in range(20)]
        assert errors_of(*clients) == {Code.OVERLOADED}
        assert (await replica.write(bob, m.Grant(1_000))).succeeded

    asyncio.run(main())


@pytest.mark.usefixtures("small_reserve")
def test_the_largest_write_gets_an_entry_that_fits_the_spare_space_of_the_log(
    tmp_path: Path,
) -> None:
    async def main() -> None:
        replica, _, _ = await with_users(tmp_path)
        most = bytes(limits.VALUE_BYTES_MAX)
        with mock.patch.object(Proposals, "_propose") as propose:
            replica.send(ROOT, replica.batch(m.Put(b"a", bytes(1_000_000))))
            swap = m.compare_and_set(b"a", most, most)
            replica.send(ROOT, replica.batch(m.Put(b"b", bytes(200_000)), swap))
            await eventually(lambda: propose.called)
        assert 0 < sum(map(len, propose.call_args.args[2])) < SPARE_BYTES

    asyncio.run(main())


class SlowClient(FakeClient):
    """A client whose buffer is full after each message."""

    def send(self, message: Any) -> None:
        super().send(message)
        self.congested = True


@pytest.mark.usefixtures("small_reserve")
def test_a_stalled_watch_keeps_no_value_that_the_history_has_dropped() -> None:
    async def main() -> None:
        store = opened()
        puts = [m.Put(b"%d" % number, bytes(limits.VALUE_BYTES_MAX)) for number in range(6)]
        write(store, 2, *puts, m.SetLimits(quota_bytes=1 << 19, history_changes=2))
        memory = ClientMemory(store)
        table = Watchers(store, memory)
        client = SlowClient()
        for id in 1, 2:
            client.congested = False
            table.add(client, m.Watch(id, b"", b"", m.NO_REVISION))
            await asyncio.sleep(0)
        assert watchers.BACKLOG_BYTES < memory.by_user[""] < 2 * watchers.BACKLOG_BYTES
        client.congested = True
        write(store, 9, *(m.Delete(put.key) for put in puts))
        table.notify()
        assert errors_of(client) == {Code.COMPACTED}
        assert not store.keyspace.has_cursors
        table.abort("")
        assert memory.by_user == {}

    asyncio.run(main())


# The limits of the memory that a replica keeps for a user, and the refunds.


@pytest.mark.parametrize(
    ("user_quota", "store_quota", "limit"),
    [
        (0, 0, RESERVE_BYTES),
        (None, 2 * RESERVE_BYTES, 2 * RESERVE_BYTES),
        (3 * RESERVE_BYTES, 2 * RESERVE_BYTES, 3 * RESERVE_BYTES - 100),
    ],
)
def test_a_user_has_room_up_to_its_reserve_or_its_quota(
    user_quota: int | None, store_quota: int, limit: int
) -> None:
    store = mock.Mock(
        quota_of=lambda _: user_quota, used_bytes_of=lambda _: 100, active_quota_bytes=store_quota
    )
    memory = ClientMemory(store)
    memory.charge("", limit)
    assert memory.has_room(FakeClient())
    memory.charge("", 1)
    assert not memory.has_room(FakeClient())


def test_a_charge_replaces_an_earlier_one_and_is_refunded_once() -> None:
    memory = ClientMemory(StateMachine())
    charges = Charges(memory)
    client = FakeClient()
    for key, size in (("a", 1), ("a", 10), ("b", 100)):
        charges.add(client, key, size)
    assert memory.by_user == {"": 110}
    for _ in range(2):
        charges.refund(client, "a")
    assert (memory.by_user, client in charges) == ({"": 100}, True)
    charges.refund(client, "b")
    assert (memory.by_user, client in charges) == ({}, False)
