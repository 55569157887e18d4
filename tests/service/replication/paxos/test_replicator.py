"""The Paxos replicator, with the test in the place of the protocol."""

from __future__ import annotations

import asyncio
import time
from pathlib import Path
from types import SimpleNamespace
from unittest import mock

import msgspec
import pytest

from quorate import Code
from quorate.errors import StorageError
from quorate.kernel import Ballot
from quorate.properties.log import Decided
from quorate.protocols.paxos import multi_paxos, reconfigurable_paxos
from quorate.protocols.paxos.reconfigurable_paxos import Member, value_of
from quorate.service.api import messages
from quorate.service.replication.paxos.replicator import PaxosReplicator
from quorate.service.store.log_entry import EntryKind, Stamp, encode_entry
from quorate.service.store.state_machine import StateMachine
from support.service.fakes import (
    FakeClient,
    FakeNode,
    config_of,
    decided,
    first_write,
    paxos_leader,
    paxos_replicator,
)

QUERY = messages.Query(1, [messages.Get(b"k")])
PUT = messages.Put(b"k", b"v")


def submit(replicator: PaxosReplicator, client: FakeClient, write: messages.Write) -> None:
    replicator.write(client, write, messages.encode_body(write))


# Start and status.


def test_a_candidate_does_not_call_itself_the_leader() -> None:
    """Otherwise, clients would connect to it again."""
    named = [
        paxos_replicator(config_of("n2"), promised=Ballot(1, proposer))[0].leader_address()
        for proposer in ("n1", "n2")
    ]
    assert named == ["", "n2:2"]


def test_a_replica_whose_snapshot_is_gone_does_not_start(tmp_path: Path) -> None:
    """Otherwise, it could lead with no data to answer from."""
    replicator, node = paxos_leader(tmp_path)
    snapshot = msgspec.structs.replace(node.actor.snapshot, slot=7)
    node.actor = msgspec.structs.replace(node.actor, snapshot=snapshot)
    with pytest.raises(StorageError, match="member replace n1"):
        replicator.start()


def test_members_added_concurrently_are_known_from_a_fetched_state(tmp_path: Path) -> None:
    replicator, _ = paxos_leader(tmp_path)
    fetched = StateMachine()
    fetched.slot = 9
    members = Member("n1", "a disk"), Member("n4", "another disk", True, "h:3 h:4")
    fetched.members = value_of(reconfigurable_paxos.Members(2, members))
    replicator._install(fetched)
    assert replicator.endpoints() == {"n1": "n1:2", "n4": "h:4"}
    assert replicator.machine.slot == 9


# Reads and watches.


def test_a_new_leader_does_not_serve_watches_from_an_earlier_state(tmp_path: Path) -> None:
    """Its store may not yet contain all writes that the previous leader acknowledged."""

    async def body() -> None:
        leader, node = paxos_leader(tmp_path)
        client = FakeClient()
        gone = FakeClient()
        leader.watch(client, messages.Watch(1, b"", b"", -1))
        leader.watch(gone, messages.Watch(1, b"", b"", -1))
        await asyncio.sleep(0)
        assert node.submitted == [multi_paxos.ReadIndex(1)]
        leader.forget(gone)  # it disconnects while waiting
        leader.on_output("n1", multi_paxos.ReadIndexReady(1, 1))
        assert client.received == []
        leader.on_output("n1", decided(1, PUT))
        leader.on_output("n1", Decided(2, b""))
        assert [change.events[0][0] for change in client.received] == [b"k"]
        assert gone.received == []

    asyncio.run(body())


def test_a_new_leader_does_not_rely_on_a_read_index_of_an_earlier_term(tmp_path: Path) -> None:
    """Another replica may have led in between, and acknowledged writes."""

    async def body() -> None:
        leader, _ = paxos_leader(tmp_path)
        client = FakeClient()
        leader.query(client, QUERY)
        await asyncio.sleep(0)
        leader.on_output("n1", multi_paxos.ReadIndexReady(1, 1))
        leader.on_output("n1", multi_paxos.SteppedDown("n2"))
        leader.on_output("n1", multi_paxos.Leading(Ballot(3, "n1")))
        leader.query(client, messages.Query(2, [messages.Get(b"k")]))
        await asyncio.sleep(0)
        leader.on_output("n1", decided(1, PUT))
        assert [type(answer) for answer in client.received] == [messages.ErrorResponse]
        leader.on_output("n1", multi_paxos.ReadIndexReady(2, 1))
        assert client.received[-1].id == 2

    asyncio.run(body())


def test_nothing_is_read_for_a_disconnected_client(tmp_path: Path) -> None:
    """It may have requested reads that take seconds, during which no other client is answered."""

    async def body() -> None:
        leader, _ = paxos_leader(tmp_path)
        client = FakeClient()
        client.unsent_bytes = 1 << 30  # it accepts one frame for now
        query = messages.Query(1, [messages.Range(b"", b"", 0)] * 9)
        with mock.patch.object(leader.machine, "read", return_value=([], False)) as read:
            leader.query(client, query)
            leader._flush()
            leader.on_output("n1", multi_paxos.ReadIndexReady(1, 0))  # partly answered
            leader.query(client, query)
            leader._flush()  # waits for its read index
            client.unsent_bytes = 0
            leader.forget(client)
            leader.on_output("n1", multi_paxos.ReadIndexReady(2, 0))
            leader._responder._resume()
        assert read.call_count == 1

    asyncio.run(body())


# Rounds that stall.


def test_a_leader_serves_again_once_stalled_reads_are_over(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """They wait until a slow disk has stored what the leader took over from its predecessor."""
    clock = mock.Mock(return_value=100.0)
    monkeypatch.setattr(
        "quorate.service.replication.paxos.replicator.time", SimpleNamespace(monotonic=clock)
    )

    async def body() -> None:
        leader, _ = paxos_leader(tmp_path)
        client = FakeClient()
        leader.query(client, QUERY)
        await asyncio.sleep(0)
        leader.on_output("n1", multi_paxos.ReadIndexReady(1, 1))
        clock.return_value += 1
        leader._check_for_stall()
        assert not leader.serves
        assert [refusal.code for refusal in client.received] == [Code.NOT_LEADER]
        leader.on_output("n1", decided(1, PUT))
        assert leader.serves

    asyncio.run(body())


def test_a_stuck_write_is_noticed_if_it_arrived_before_the_replica_knew_that_it_leads(
    tmp_path: Path,
) -> None:
    """The news waits for the disk. If the others accept no writes, one of them must lead."""

    async def body() -> None:
        leader, _ = paxos_leader(tmp_path)
        submit(leader, FakeClient(), first_write())
        await asyncio.sleep(0)
        leader.on_output("n1", multi_paxos.Leading(Ballot(1, "n1")))
        assert leader._proposals.batcher.report_stuck(time.monotonic() + 60)
        leader.on_output("n1", multi_paxos.SteppedDown("n2"))
        assert not leader._proposals.batcher.report_stuck(time.monotonic() + 120)

    asyncio.run(body())


# A store that was restored from a copy.


def restored_leader(directory: Path) -> tuple[PaxosReplicator, FakeNode]:
    leader, node = paxos_leader(
        directory, storage="another disk", disk="the original", incarnation="a copy"
    )
    leader.start()
    return leader, node


def test_a_copy_is_another_store_before_its_first_write(tmp_path: Path) -> None:
    """That may come before the news that it leads, which waits for the disk: a lease would get the
    id of one that the original has granted since, and whose holder may still renew it."""

    async def body() -> None:
        leader, node = restored_leader(tmp_path)
        submit(leader, FakeClient(), first_write())
        await asyncio.sleep(0)
        assert [entry.kind for entry in node.entries()] == [
            EntryKind.RESTORED,
            EntryKind.WRITES,
        ]

    asyncio.run(body())


def test_a_copy_is_another_store_before_its_first_read(tmp_path: Path) -> None:
    """The read index may be confirmed before the entry that changes the id is decided."""

    async def body() -> None:
        leader, node = restored_leader(tmp_path)
        client = FakeClient()
        leader.on_output("n1", multi_paxos.Leading(Ballot(3, "n1")))
        leader.query(client, QUERY)
        await asyncio.sleep(0)
        leader.on_output("n1", multi_paxos.ReadIndexReady(1, 0))
        assert client.received == []
        leader.on_output("n1", Decided(1, node.proposed()[0]))
        assert [response.id for response in client.received] == [QUERY.id]

    asyncio.run(body())


def test_a_copy_is_another_store_though_its_original_was_a_copy_too(tmp_path: Path) -> None:
    """Before it leads, it may learn from others what has made the original another store."""

    async def body() -> None:
        leader, node = restored_leader(tmp_path)
        leader.on_output("n1", Decided(1, encode_entry(EntryKind.RESTORED, 1, 0, Stamp())))
        leader.on_output("n1", multi_paxos.Leading(Ballot(3, "n1")))
        assert [entry.kind for entry in node.entries()] == [EntryKind.RESTORED]
        leader.on_output("n1", Decided(2, node.proposed()[0]))
        leader.on_output("n1", multi_paxos.Leading(Ballot(5, "n1")))
        assert len(node.proposed()) == 1

    asyncio.run(body())
