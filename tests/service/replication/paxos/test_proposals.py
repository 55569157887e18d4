"""Writes become entries of the log, and are answered when those are decided."""

from __future__ import annotations

import time
from unittest import mock

import pytest

from quorate import Code, Overloaded
from quorate.service.api import messages
from quorate.service.replication.client_memory import ClientMemory
from quorate.service.replication.paxos import proposals
from quorate.service.replication.paxos.proposals import Proposals
from quorate.service.replication.statistics import Statistics
from quorate.service.store.log_entry import EntryKind, Stamp
from quorate.service.store.state_machine import StateMachine
from support.service.fakes import (
    FakeClient,
    FakeNode,
    first_write,
)

ENTRY_BYTES = 1 << 20


class Leader:
    """Proposals, with a node that records them and one client."""

    def __init__(self) -> None:
        self.node = FakeNode()
        self.client = FakeClient()
        self.proposals = Proposals(
            self.node.submitted.append,
            lambda: (0, Stamp()),
            lambda: False,
            lambda: 1,
            Statistics(),
            ClientMemory(StateMachine()),
            64 << 20,
        )

    def propose(self, *writes: messages.Write) -> None:
        for write in writes:
            self.proposals.add(self.client, write, messages.encode_body(write))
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
    """Replicas process no messages meanwhile. Applying 90,000 short commands took a second."""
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
