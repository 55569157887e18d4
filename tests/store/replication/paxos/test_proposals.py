"""Writes become entries of the log, and are answered when those are decided."""

import asyncio
import time
from unittest import mock

import msgspec
import pytest

from quorate import Code, Overloaded, RequestFailed
from quorate.store.api import framing, limits, messages
from quorate.store.api.errors import error_for
from quorate.store.replication.client_memory import ClientMemory
from quorate.store.replication.paxos import proposals
from quorate.store.replication.paxos.proposals import (
    COMMAND_BYTES,
    PURGE_INTERVAL_S,
    QUEUE_SHARE,
    Proposals,
)
from quorate.store.replication.replicator import clock_ms
from quorate.store.replication.statistics import Statistics
from quorate.store.state.log_entry import Entry, EntryKind, Stamp
from quorate.store.state.state_machine import StateMachine
from quorate.store.state.users import Caller
from support.store.fakes import (
    FakeClient,
    FakeNode,
    first_write,
)
from support.virtual_time import in_virtual_time

ENTRY_BYTES = 1 << 20


class Leader:
    """Proposals, with a node that records them and one client."""

    def __init__(self) -> None:
        self.node = FakeNode()
        self.client = FakeClient()
        self.proposals = Proposals(
            self.node.submitted.append,
            lambda: (0, Stamp()),
            lambda: 0,
            lambda: 1,
            Statistics(),
            ClientMemory(StateMachine()),
            64 << 20,
        )

    def propose(self, *writes: messages.Write) -> None:
        for write in writes:
            self.proposals.add(self.client, write, framing.encode_body(write))
        self.proposals.propose_writes(ENTRY_BYTES)

    def refusals(self) -> list[Code]:
        return [refusal.code for refusal in self.client.received]


def test_a_write_that_came_too_late_does_not_begin_a_round() -> None:
    """That round would never end, and a single replica would refuse everything from then on."""
    leader = Leader()
    leader.propose(messages.Write(1, 1, 1, 1, [messages.OpenSession()]))
    assert leader.refusals() == [Code.DEADLINE_EXCEEDED]
    leader.proposals.batcher.check(time.monotonic() + 60)
    assert not leader.proposals.batcher.stalled


def test_an_entry_has_only_as_many_commands_as_can_be_applied_quickly() -> None:
    """Replicas process no messages meanwhile, and 90,000 short commands take about a second."""
    leader = Leader()
    leader.propose(*[messages.Write(1, 1, 1, 0, [messages.Delete(b"k")] * 512)] * 100)
    [entry] = leader.node.entries()
    assert 5_000 < sum(len(batch.commands) for batch in entry.batches) < 15_000


def test_only_a_write_that_was_proposed_has_an_unknown_outcome() -> None:
    leader = Leader()
    leader.propose(first_write())
    leader.proposals.add(leader.client, first_write(session=2), b"")
    leader.proposals.abort("n2:2")
    assert leader.refusals() == [Code.OUTCOME_UNKNOWN, Code.NOT_LEADER]


def test_closed_sessions_are_purged_once_a_second_while_there_are_too_many(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.setattr(proposals, "time", mock.Mock(wraps=time, monotonic=lambda: 100.0))
    leader = Leader()
    for session in (1, 2):
        leader.propose(first_write(session=session))
        leader.proposals.applied(leader.node.entries()[-1], [Overloaded("too many sessions")])
    assert leader.refusals() == [Code.OVERLOADED] * 2
    kinds = [entry.kind for entry in leader.node.entries()]
    assert kinds == [EntryKind.WRITES, EntryKind.PURGE_SESSIONS, EntryKind.WRITES]


# The rules by which a leader admits writes, batches them, and matches entries to clients.


WRITE = first_write()
ENCODED = framing.encode_body(WRITE)
WEIGHT = len(ENCODED) + COMMAND_BYTES
ALICE, BOB = Caller("alice", 1), Caller("bob", 1)
WRITTEN = messages.Written(WRITE.session, WRITE.first, [])


class BoundedLeader:
    """Proposals, whose queue has room for QUEUE_SHARE writes."""

    def __init__(
        self,
    ) -> None:
        self.node = FakeNode()
        self.statistics = Statistics()
        self.memory = ClientMemory(StateMachine())
        self.proposals = Proposals(
            self.node.submitted.append,
            lambda: (0, Stamp()),
            lambda: 0,
            lambda: 1,
            self.statistics,
            self.memory,
            QUEUE_SHARE * WEIGHT,
        )

    def queue(self, caller: Caller | None = None, write: messages.Write = WRITE) -> FakeClient:
        client = FakeClient()
        self.proposals.add(client, write, framing.encode_body(write), caller)
        return client

    def fill(self, caller: Caller | None = None) -> int:
        """Queue writes until one is rejected, and return how many were admitted."""
        for count in range(100):
            try:
                self.proposals.admit(FakeClient(), WRITE, caller)
            except Overloaded:
                return count
            self.queue(caller)
        raise AssertionError("the queue has no limit")

    def propose(self, entry_bytes_max: int = 1 << 20) -> Entry:
        self.proposals.propose_writes(entry_bytes_max)
        return self.node.entries()[-1]

    def kinds(self) -> list[EntryKind]:
        return [entry.kind for entry in self.node.entries()]


@pytest.mark.parametrize(("late_ms", "is_rejected"), [(0, False), (1, True)])
@in_virtual_time
async def test_a_write_is_neither_admitted_nor_proposed_after_its_deadline(
    late_ms: int, is_rejected: bool
) -> None:
    leader = BoundedLeader()
    write = msgspec.structs.replace(WRITE, expires_ms=clock_ms() - late_ms)
    codes = []
    try:
        leader.proposals.admit(FakeClient(), write, None)
    except RequestFailed as error:
        codes.append(error.code)
    client = leader.queue(write=write)
    leader.proposals.propose_writes(1 << 20)
    codes += [response.code for response in client.received]
    assert codes == [Code.DEADLINE_EXCEEDED] * 2 * is_rejected
    assert len(leader.node.entries()) == (not is_rejected)


def test_a_full_queue_admits_only_the_first_write_of_each_user() -> None:
    leader = BoundedLeader()
    assert leader.fill(ALICE) == 2
    assert leader.fill() == QUEUE_SHARE - 1
    assert leader.fill(BOB) == 1


def test_a_user_beyond_its_quota_may_queue_only_one_write() -> None:
    leader = BoundedLeader()
    leader.memory.charge("", 1 << 40)
    assert leader.fill(ALICE) == 1


@pytest.mark.parametrize("is_aborted", [False, True])
def test_writes_that_leave_the_queue_are_refunded(is_aborted: bool) -> None:
    leader = BoundedLeader()
    admitted = leader.fill(ALICE), leader.fill()
    assert leader.memory.by_user == {"alice": 2 * WEIGHT}
    if is_aborted:
        leader.proposals.abort("")
    else:
        leader.propose()
    assert leader.memory.by_user == leader.proposals._queued_by_user == {}
    assert leader.proposals.pending == (0 if is_aborted else sum(admitted))
    assert (leader.fill(ALICE), leader.fill()) == admitted


@pytest.mark.parametrize(("entry_bytes_max", "batches"), [(0, 1), (WEIGHT, 1), (WEIGHT + 1, 2)])
def test_only_the_last_write_of_an_entry_exceeds_its_limit(
    entry_bytes_max: int, batches: int
) -> None:
    leader = BoundedLeader()
    leader.fill()
    assert len(leader.propose(entry_bytes_max).batches) == batches


@pytest.mark.parametrize(
    ("room", "batches"), [(2 * WEIGHT, 2), (2 * WEIGHT - 1, 1), (WEIGHT - 1, 1)]
)
def test_a_write_goes_alone_if_the_entry_would_be_too_large(room: int, batches: int) -> None:
    leader = BoundedLeader()
    leader.fill()
    assert len(leader.propose(limits.FRAME_BYTES_MAX - room).batches) == batches


def test_one_entry_is_in_flight_at_a_time() -> None:
    leader = BoundedLeader()
    proposals = leader.proposals
    assert not proposals.ready
    first = leader.queue(ALICE)
    assert proposals.ready
    entry = leader.propose()
    assert entry.callers == [ALICE]
    leader.queue()
    proposals.propose_tick()
    assert (proposals.ready, proposals.pending, len(leader.kinds())) == (False, 2, 1)
    proposals.applied(entry, [[]])
    assert (proposals.ready, proposals.pending, first.received) == (True, 1, [WRITTEN])
    assert leader.statistics.write_latency.count == 1


def test_a_stalled_leader_proposes_no_tick_until_its_entry_is_applied() -> None:
    """A tick would begin a new round, and the leader would seem to have recovered."""
    leader = BoundedLeader()
    proposals = leader.proposals
    proposals.propose_tick()
    proposals.batcher.check(time.monotonic() + 60)
    proposals.abort("")
    proposals.propose_tick()
    (entry,) = leader.node.entries()
    proposals.applied(entry, [])
    proposals.propose_tick()
    assert leader.kinds() == [EntryKind.TICK] * 2


def test_a_client_gets_only_the_outcome_of_its_own_entry() -> None:
    leader = BoundedLeader()
    proposals = leader.proposals
    aborted = leader.queue()
    earlier = leader.propose()
    proposals.abort("")
    assert proposals.requester_of(earlier, 0) is None
    assert (proposals.pending, leader.statistics.failed_writes) == (0, 1)
    client = leader.queue()
    assert proposals.ready
    own = leader.propose()
    foreign = msgspec.structs.replace(own, origin=own.origin + 1)
    for other in (earlier, foreign):
        assert proposals.requester_of(other, 0) is None
        proposals.applied(other, [[]])
    assert (len(aborted.received), client.received) == (1, [])
    assert proposals.requester_of(own, 0) is client


def test_an_entry_without_a_number_ends_no_round() -> None:
    leader = BoundedLeader()
    leader.proposals.propose_drop_history()
    leader.proposals.applied(leader.node.entries()[0], [])
    assert leader.statistics.write_latency.count == 0


@pytest.mark.parametrize("code", [Code.OVERLOADED, Code.QUOTA_EXCEEDED, Code.SESSION_EXPIRED])
def test_closed_sessions_are_purged_only_for_lack_of_room(code: Code) -> None:
    leader = BoundedLeader()
    leader.queue()
    leader.proposals.applied(leader.propose(), [error_for(code)])
    assert (EntryKind.PURGE_SESSIONS in leader.kinds()) == (code is not Code.SESSION_EXPIRED)


@in_virtual_time
async def test_the_history_is_dropped_at_most_once_in_an_interval() -> None:
    leader = BoundedLeader()
    for _ in range(4):
        await asyncio.sleep(0.6 * PURGE_INTERVAL_S)
        leader.proposals.propose_drop_history()
    assert leader.kinds() == [EntryKind.DROP_HISTORY] * 2
