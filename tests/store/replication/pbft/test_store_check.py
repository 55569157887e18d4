"""The rules by which a PBFT replica joins a store. The test plays the replica's peers."""

from __future__ import annotations

from pathlib import Path
from typing import Any
from unittest import mock

import pytest
from msgspec.structs import replace

from quorate.errors import StorageError
from quorate.kernel import Map, Signed
from quorate.protocols.byzantine.pbft.messages import Commit, Fetch, Request, Tick
from quorate.protocols.byzantine.pbft.state import Operation, Vote
from quorate.store.api.errors import Unavailable
from quorate.store.api.pbft.labels import Stage, StoreHistory, StoreLabel
from quorate.store.replication.pbft.execution import NEW_ID_WINDOW_MS, new_id_request
from quorate.store.replication.pbft.store_check import StoreCheck
from quorate.store.replication.pbft.store_record import read_record
from support.store.fakes import config_of
from support.store.lone_replica import MEMBER, PEERS, ROOT, STORE_ID, LoneReplica

BLANK = StoreLabel()
FOUNDER = replace(MEMBER, stage=Stage.FOUNDER)
LEARNER = replace(MEMBER, stage=Stage.LEARNER)
COPY = replace(MEMBER, stage=Stage.COPY)
FORK = replace(MEMBER, stage=Stage.FORK)
RENAMED = StoreLabel(Stage.MEMBER, StoreHistory(STORE_ID + 1, STORE_ID, STORE_ID))
OTHER = StoreLabel(Stage.MEMBER, StoreHistory(5, 5))


def replica_at(directory: Path, own: StoreLabel, *peers: StoreLabel) -> LoneReplica:
    """The replica n1, after peers with these labels have connected, one after another."""
    replica = LoneReplica(directory)
    replica.replicator.store_check.own = own
    replica.node.transport.linked = set()
    for peer, label in zip(PEERS, peers, strict=False):
        replica.node.transport.linked.add(peer)
        replica.replicator.on_message(peer, label)
    return replica


@pytest.mark.parametrize(
    ("own", "peers", "expected"),
    [
        (BLANK, (FOUNDER, FOUNDER, FOUNDER), BLANK),
        (BLANK, (MEMBER, MEMBER, OTHER), BLANK),
        (BLANK, (MEMBER, MEMBER, LEARNER), BLANK),
        (BLANK, (MEMBER, MEMBER, MEMBER), LEARNER),
        (FOUNDER, (FOUNDER, FOUNDER, BLANK), FOUNDER),
        (FOUNDER, (MEMBER, OTHER, BLANK), FOUNDER),
        (FOUNDER, (FOUNDER, FOUNDER, FOUNDER), MEMBER),
        (FOUNDER, (FOUNDER, MEMBER), MEMBER),
        (COPY, (COPY, COPY), COPY),
        (COPY, (COPY, COPY, MEMBER), COPY),
        (COPY, (COPY, BLANK, BLANK), COPY),
        (COPY, (COPY, FORK, BLANK), FORK),
        (MEMBER, (RENAMED, RENAMED, RENAMED), MEMBER),
    ],
)
def test_the_next_stage(tmp_path: Path, own: StoreLabel, peers: Any, expected: StoreLabel) -> None:
    assert replica_at(tmp_path, own, *peers).replicator.store_check.own == expected
    if expected != own:
        assert read_record(tmp_path, has_voted=False).stage is expected.stage


@pytest.mark.parametrize(
    ("generation", "first", "expected"),
    [(1, FOUNDER, FOUNDER), (1, MEMBER, BLANK), (0, FOUNDER, BLANK)],
)
def test_a_blank_replica_follows_the_first_only_during_a_restore(
    tmp_path: Path, generation: int, first: StoreLabel, expected: StoreLabel
) -> None:
    config = replace(config_of(*PEERS, directory=tmp_path), node="n2", generation=generation)
    node: Any = LoneReplica().node
    node.transport.linked = {"n1"}
    check = StoreCheck(config, node, mock.Mock(), mock.Mock())
    check.on_label("n1", first)
    assert check.own == expected


@pytest.mark.parametrize(
    ("own", "sender", "handled"),
    [
        (MEMBER, MEMBER, {Fetch, Commit, Request}),
        (RENAMED, FORK, {Fetch, Commit, Request}),
        (FORK, RENAMED, {Fetch, Commit, Request}),
        (LEARNER, MEMBER, {Fetch, Commit}),
        (MEMBER, LEARNER, {Fetch}),
        (MEMBER, COPY, {Fetch}),
        (MEMBER, OTHER, set()),
        (MEMBER, FORK, set()),
        (MEMBER, RENAMED, set()),
        (BLANK, MEMBER, set()),
        (BLANK, BLANK, set()),
    ],
)
def test_the_messages_that_count(
    tmp_path: Path, own: StoreLabel, sender: StoreLabel, handled: set[type]
) -> None:
    check = replica_at(tmp_path, own, sender).replicator.store_check
    sent = Fetch(1), Commit(0, 1, b""), Request(Signed("n2", Operation("n2", 1, b""))), sender
    passed = check.filter("n2", [("n2", "n1", message) for message in sent])
    assert {type(message) for _, _, message in passed} == {*handled, StoreLabel}
    assert check.admits(ROOT, b"", b"") == (own.stage is Stage.MEMBER)


@pytest.mark.parametrize(
    ("last_peer", "executed", "prepared", "expected"),
    [
        (MEMBER, 2, (1, 2), MEMBER),
        (LEARNER, 2, (1, 2), LEARNER),
        (MEMBER, 1, (1, 2), LEARNER),
        (MEMBER, 2, (2,), LEARNER),
    ],
)
def test_a_learner_votes_once_it_has_stored_what_a_quorum_had(
    tmp_path: Path, last_peer: StoreLabel, executed: int, prepared: Any, expected: StoreLabel
) -> None:
    faulty = replace(MEMBER, prepared=10**9)
    replica = replica_at(tmp_path, LEARNER, faulty, replace(MEMBER, prepared=2), last_peer)
    votes = Map(dict.fromkeys(prepared, Vote(0, b"")))
    replica.node.actor = replace(replica.node.actor, prepared=votes)
    replica.replicator.store_check.on_executed(executed)
    assert replica.replicator.store_check.own == expected


@pytest.mark.parametrize("peers", [(BLANK, BLANK), (BLANK, BLANK, OTHER)])
def test_a_bootstrap_needs_all_peers_to_be_blank(tmp_path: Path, peers: Any) -> None:
    with pytest.raises(Unavailable, match="n4"):
        replica_at(tmp_path, BLANK, *peers).replicator.bootstrap(STORE_ID)


def test_a_log_without_its_record_is_not_taken_for_blank(tmp_path: Path) -> None:
    with pytest.raises(StorageError, match="quorate member replace"):
        read_record(tmp_path, has_voted=True)


def test_forks_request_a_new_id_only_when_no_copy_is_left(tmp_path: Path) -> None:
    replica = replica_at(tmp_path, FORK, FORK, FORK, COPY)
    assert not replica.submitted(Tick)
    replica.replicator.on_message("n4", FORK)
    assert replica.submitted(Tick) == [Tick(new_id_request(STORE_ID))]


def test_only_recent_requests_of_two_replicas_change_the_id_and_only_once() -> None:
    replica = LoneReplica()
    machine = replica.machine
    machine.store_id = machine.initial_id = STORE_ID

    def id_after(*clients: str) -> int:
        for client in clients:
            replica.replicator.executor.execute(Operation(client, 1, new_id_request(STORE_ID)))
        return machine.initial_id

    assert id_after("n2", "n2", ROOT) == STORE_ID
    machine.now_ms += NEW_ID_WINDOW_MS
    assert id_after("n3") == STORE_ID
    new_id = id_after("n4")
    assert new_id > STORE_ID
    assert id_after(*PEERS) == new_id
