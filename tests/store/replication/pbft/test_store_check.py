"""The rules by which a PBFT replica joins a store. The test plays the replica's peers."""

import asyncio
import itertools
import os
import re
from pathlib import Path
from typing import Any
from unittest import mock

import pytest
from msgspec import msgpack
from msgspec.structs import replace

from quorate._platform import files
from quorate.errors import StorageError
from quorate.kernel import Map, Signed
from quorate.protocols.byzantine.pbft.messages import (
    Abstain,
    Commit,
    Fetch,
    PrePrepare,
    Rekeyed,
    Request,
    Rescoped,
    Tick,
)
from quorate.protocols.byzantine.pbft.state import BATCH_MAX, Operation, Snapshot
from quorate.store.api.errors import Unavailable
from quorate.store.api.pbft.labels import Stage, StoreHistory, StoreLabel
from quorate.store.api.status_report import ReplicaRole
from quorate.store.replication.majority_check import Digests
from quorate.store.replication.pbft.execution import NEW_ID_WINDOW_MS, new_id_request
from quorate.store.replication.pbft.store_check import REPEAT_S, StoreCheck
from quorate.store.replication.pbft.store_record import StoreRecord, read_record
from support.store.fakes import config_of
from support.store.lone_replica import MEMBER, PEERS, ROOT, STORE_ID, LoneReplica
from support.virtual_time import in_virtual_time

BLANK = StoreLabel()
FOUNDER = replace(MEMBER, stage=Stage.FOUNDER)
LEARNER = replace(MEMBER, stage=Stage.LEARNER)
COPY = replace(MEMBER, stage=Stage.COPY, scope="a process")
FORK = replace(MEMBER, stage=Stage.FORK, scope="a process")
MOVED = StoreHistory(STORE_ID + 1, STORE_ID, STORE_ID)
RENAMED = StoreLabel(Stage.MEMBER, MOVED, scope=MOVED.scope)
OTHER = StoreLabel(Stage.MEMBER, StoreHistory(5, 5))


def durable(label: StoreLabel) -> StoreLabel:
    """The parts of a label that a replica stores."""
    return StoreLabel(label.stage, label.history)


def replica_at(directory: Path, own: StoreLabel, *peers: StoreLabel) -> LoneReplica:
    """The replica n1, after peers with these labels have connected, one after another."""
    replica = LoneReplica(directory)
    replica.replicator.store_check.own = durable(own)
    replica.node.transport.linked = set()
    for peer, label in zip(PEERS, peers, strict=False):
        replica.node.transport.linked.add(peer)
        replica.replicator.on_message(peer, label)
    return replica


@pytest.mark.parametrize(
    ("own", "peers", "expected"),
    [
        (BLANK, (FOUNDER, FOUNDER, FOUNDER), BLANK),
        (BLANK, (StoreLabel(Stage.FOUNDER),) * 3, BLANK),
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
        (COPY, (COPY, COPY, OTHER), FORK),
        (COPY, (COPY, COPY, RENAMED), COPY),  # n4 has the volume of a rehearsal
        (FORK, (RENAMED, RENAMED), RENAMED),
        (FORK, (RENAMED, FORK, FORK), FORK),  # n2 may have invented the id
        (FORK, (RENAMED, replace(RENAMED, history=replace(MOVED, store_id=5))), FORK),
        (FORK, (RENAMED, replace(RENAMED, stage=Stage.LEARNER)), FORK),
        (FORK, (MEMBER, MEMBER), FORK),
        (FORK, (OTHER, OTHER), FORK),
        (COPY, (RENAMED, RENAMED), COPY),
        (MEMBER, (RENAMED, RENAMED, RENAMED), MEMBER),
    ],
)
@in_virtual_time
async def test_the_next_stage(
    tmp_path: Path, own: StoreLabel, peers: Any, expected: StoreLabel
) -> None:
    assert replica_at(tmp_path, own, *peers).replicator.store_check.own == durable(expected)
    if expected != own:
        assert read_record(tmp_path, has_voted=False).stage is expected.stage


@pytest.mark.parametrize(
    ("peers", "advice"),
    [
        ((RENAMED, RENAMED, RENAMED), "run `quorate member replace n1`"),
        ((COPY, COPY, RENAMED), "the store of n4 was formed from earlier copies"),
        ((MEMBER, MEMBER, MEMBER), "until it has caught up"),
    ],
)
def test_a_copy_promises_to_catch_up_only_if_it_can(
    tmp_path: Path, peers: Any, advice: str
) -> None:
    assert advice in replica_at(tmp_path, COPY, *peers).replicator.store_check.problem()


@pytest.mark.parametrize(
    ("first_id", "first", "expected"),
    [
        (STORE_ID, FOUNDER, FOUNDER),
        (STORE_ID, MEMBER, BLANK),
        (0, FOUNDER, BLANK),
        # A faulty first replica cannot choose any id of the history.
        (0, StoreLabel(Stage.FOUNDER), BLANK),
        (STORE_ID, StoreLabel(Stage.FOUNDER, StoreHistory(STORE_ID + 1, STORE_ID)), BLANK),
        (STORE_ID, StoreLabel(Stage.FOUNDER, StoreHistory(STORE_ID, STORE_ID + 1)), BLANK),
        (STORE_ID, StoreLabel(Stage.FOUNDER, StoreHistory(STORE_ID, STORE_ID, 5)), BLANK),
    ],
)
def test_a_blank_replica_follows_the_first_only_during_a_restore(
    tmp_path: Path, first_id: int, first: StoreLabel, expected: StoreLabel
) -> None:
    config = replace(config_of(*PEERS, directory=tmp_path), node="n2")
    config = replace(config, generation=1 if first_id else 0, first_id=first_id)
    node: Any = LoneReplica().node
    node.transport.linked = {"n1"}
    check = StoreCheck(config, node, mock.Mock(), mock.Mock())
    check.on_label("n1", first)
    assert check.own == expected
    assert ("the restored cluster" in check.problem()) == (expected == FOUNDER)
    if expected == FOUNDER:  # a faulty first replica cannot make a founder agree to two stores
        check.on_label("n1", replace(OTHER, stage=Stage.FOUNDER))
        assert check.own == FOUNDER
        node.told.clear()  # two founders that responded to each other's labels would never stop
        check.on_label("n1", first)
        assert node.told == []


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


def test_an_oversized_message_is_dropped_before_its_signatures_are_verified(tmp_path: Path) -> None:
    """The faulty n2 sends a batch with one request too many, each of which has a signature."""
    check = replica_at(tmp_path, MEMBER, MEMBER).replicator.store_check
    request = Signed("client", Operation("client", 1, b""))
    sent = [
        ("n2", "n1", PrePrepare(1, 1, b"", (request,) * count))
        for count in (BATCH_MAX, BATCH_MAX + 1)
    ]
    assert check.filter("n2", sent) == sent[:1]


def learner_with_reports(directory: Path, *reports: int) -> LoneReplica:
    """The learner n1, to which members with these reports have connected."""
    replica = replica_at(directory, LEARNER)
    for peer in PEERS:
        shake_hands(replica, peer, BLANK)  # ends the report that `LoneReplica` has made for it
    for peer, report in zip(PEERS, reports, strict=False):
        shake_hands(replica, peer, replace(MEMBER, prepared=report))
    return replica


def shake_hands(replica: LoneReplica, peer: str, label: StoreLabel) -> None:
    replica.node.transport.linked.add(peer)
    assert replica.replicator.store_check.admits(peer, b"a label", msgpack.encode(label))


def votes_at(replica: LoneReplica, stable: int, report: int = 10**6, **more: Any) -> bool:
    """Whether the replica votes at a stable checkpoint, after a later label of n2."""
    checkpoints = Map({stable: Snapshot(stable)})
    replica.node.actor = replace(replica.node.actor, checkpoints=checkpoints, **more)
    replica.replicator.on_message("n2", replace(MEMBER, prepared=report))
    return replica.replicator.store_check.own.votes


def test_a_learner_votes_two_windows_beyond_the_highest_report(tmp_path: Path) -> None:
    """300 + 2 × 512 lies between the checkpoints 1,280 and 1,536. That n2 has gone on since its
    handshake changes nothing."""
    replica = learner_with_reports(tmp_path, 300, 0, 0)
    assert not votes_at(replica, 1280)
    assert not votes_at(replica, 1536, host=replica.node.actor.host.restore())
    assert votes_at(replica, 1536, host=replica.node.actor.host.done())
    assert replica.submitted(Abstain) == [Abstain(False)]


def test_a_label_from_an_old_queue_does_not_lower_a_report(tmp_path: Path) -> None:
    assert not votes_at(learner_with_reports(tmp_path, 300, 0, 0), 1280, report=0)


@pytest.mark.parametrize(
    "life",
    [
        (BLANK, FOUNDER, MEMBER, replace(MEMBER, prepared=5)),
        (BLANK, LEARNER, MEMBER),
        (COPY, FORK, replace(MEMBER, prepared=5), RENAMED),
    ],
)
def test_the_labels_of_one_process_are_ordered_by_time(life: tuple[StoreLabel, ...]) -> None:
    for (first, one), (second, other) in itertools.product(enumerate(life), repeat=2):
        assert one.precedes(other) == (first < second), (one, other)


def test_a_label_from_an_old_queue_does_not_replace_that_of_the_handshake(tmp_path: Path) -> None:
    """n2 has queued its label as a founder, and has since become one of three members."""
    replica = replica_at(tmp_path, BLANK)
    for peer, label in zip(PEERS, (FOUNDER, MEMBER, MEMBER), strict=True):
        shake_hands(replica, peer, MEMBER)
        replica.replicator.on_message(peer, label)
    assert replica.replicator.store_check.own == LEARNER


@pytest.mark.parametrize("label", [LEARNER, OTHER])
def test_only_members_of_the_same_store_have_reports(tmp_path: Path, label: StoreLabel) -> None:
    replica = learner_with_reports(tmp_path, 0, 0)
    shake_hands(replica, "n4", label)
    replica.replicator.on_message("n4", label)
    assert not votes_at(replica, 1280)


@pytest.mark.parametrize(("first", "second"), [(0, 10**6), (10**6, 0)])
def test_the_lower_report_of_two_handshakes_counts(tmp_path: Path, first: int, second: int) -> None:
    """Either n2's link has been interrupted, or n2 was faulty and has been repaired."""
    replica = learner_with_reports(tmp_path, first, 0, 0)
    shake_hands(replica, "n2", replace(MEMBER, prepared=second))
    assert votes_at(replica, 1280)


@pytest.mark.parametrize(
    ("target", "is_linked", "hurries"),
    [(1, True, False), (2, True, True), (2, False, False), (2049, True, True), (2050, True, False)],
)
def test_members_hurry_only_towards_a_checkpoint_within_four_windows(
    tmp_path: Path, target: int, is_linked: bool, hurries: bool
) -> None:
    """The replica executes batch 1. Four windows are 2,048 batches."""
    replica = replica_at(tmp_path, MEMBER, replace(LEARNER, prepared=target))
    if not is_linked:
        replica.node.transport.linked.clear()
    replica.replicator.store_check.on_executed(1)
    assert bool(replica.submitted(Tick)) == hurries


@in_virtual_time
async def test_a_member_accepts_the_scope_of_a_fork_only_without_a_quorum(tmp_path: Path) -> None:
    """Otherwise the faulty n2 could get view changes accepted that no other member can verify."""
    replica = replica_at(tmp_path, RENAMED, FORK, RENAMED)
    check = replica.replicator.store_check
    assert [check.scope(it) for it in ("n2", "n3", ROOT)] == [FORK.scope, *[MOVED.scope] * 2]
    replica.node.transport.linked.add("n4")
    replica.replicator.on_message("n4", RENAMED)
    await asyncio.sleep(0)
    assert check.scope("n2") == MOVED.scope
    assert replica.submitted(Rekeyed) == [Rekeyed("n2")]

    check.enter(Stage.MEMBER, MOVED)  # the record that `start` reads
    replica.node.transport.linked.remove("n4")
    check.start()
    assert check.scope("n2") == FORK.scope


@pytest.mark.parametrize("own", [BLANK, COPY, FORK])
def test_a_replica_that_is_no_member_yet_signs_under_a_scope_of_its_own(
    tmp_path: Path, own: StoreLabel
) -> None:
    first, second = (replica_at(tmp_path, own).replicator.store_check for _ in range(2))
    assert first.scope("n1") not in (second.scope("n1"), first.scope("n2"), "")


def test_a_fork_accepts_no_signature_of_its_original(tmp_path: Path) -> None:
    check = replica_at(tmp_path, FORK, FORK, RENAMED, MEMBER).replicator.store_check
    assert [check.scope("n2"), check.scope("n3")] == [FORK.scope, MOVED.scope]
    assert MEMBER.scope not in (check.scope("n4"), check.scope(ROOT))


def test_a_fork_accepts_no_signature_of_another_store(tmp_path: Path) -> None:
    replica = replica_at(tmp_path, FORK, replace(OTHER, scope="store 5"))
    assert replica.replicator.store_check.scope("n2") != "store 5"


@pytest.mark.parametrize(
    ("peers", "named"),
    [
        ((FORK, FORK, replace(FORK, prepared=5)), ["n1", *PEERS]),
        ((FORK, FORK, FORK), []),
        ((FORK, FORK, replace(RENAMED, prepared=5)), []),  # n4 has already changed the id
        ((FORK, replace(FORK, prepared=5)), []),  # the missing n4 is the first problem
    ],
)
def test_a_fork_names_the_ends_of_the_logs_if_only_their_difference_can_be_the_problem(
    tmp_path: Path, peers: Any, named: list[str]
) -> None:
    problem = replica_at(tmp_path, FORK, *peers).replicator.store_check.problem()
    assert re.findall(r"(n\d) at batch", problem) == named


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


@pytest.mark.parametrize(
    ("own", "peer", "cause"),
    [
        (BLANK, BLANK, "quorate bootstrap"),
        (FOUNDER, BLANK, "quorate bootstrap"),
        (BLANK, MEMBER, "empty disk"),
        (LEARNER, BLANK, "empty disk"),
        (COPY, BLANK, "copies"),
        (FORK, BLANK, "new id"),
    ],
)
def test_a_replica_that_does_not_serve_says_why(
    tmp_path: Path, own: StoreLabel, peer: StoreLabel, cause: str
) -> None:
    replicator = replica_at(tmp_path, own, peer).replicator
    assert replicator.status().role is ReplicaRole.JOINING
    assert cause in (replicator.unready_reason() or "")


@pytest.mark.parametrize(("generation", "expected"), [(0, 0), (1, STORE_ID)])
def test_a_founder_has_a_store_only_during_a_restore(
    tmp_path: Path, generation: int, expected: int
) -> None:
    replicator = replica_at(tmp_path, FOUNDER).replicator
    replicator.config = replace(replicator.config, generation=generation)
    assert replicator.store_id == expected


@pytest.mark.parametrize(
    ("own", "peers", "requests"),
    [
        (MEMBER, (MEMBER, MEMBER, LEARNER), True),
        (MEMBER, (MEMBER, LEARNER, LEARNER), False),
        (MEMBER, (MEMBER, OTHER, LEARNER), False),
        (LEARNER, (MEMBER, MEMBER, LEARNER), False),
        (FORK, (FORK, BLANK, BLANK), False),
    ],
)
def test_a_replica_makes_a_request_only_if_a_quorum_can_order_it(
    tmp_path: Path, own: StoreLabel, peers: Any, requests: bool
) -> None:
    assert bool(replica_at(tmp_path, own, *peers).submitted(Tick)) == requests


@pytest.mark.parametrize(("stored", "expected"), [(MEMBER, COPY), (FORK, FORK), (LEARNER, LEARNER)])
@in_virtual_time
async def test_a_copied_directory_repeats_its_label_until_the_replica_stops(
    tmp_path: Path, stored: StoreLabel, expected: StoreLabel
) -> None:
    StoreRecord(stored.stage, stored.history, "another disk").write(tmp_path)
    replica = replica_at(tmp_path, BLANK, BLANK)
    replica.replicator.store_check.start()
    await asyncio.sleep(1.5 * REPEAT_S)
    await replica.replicator.stop()
    await asyncio.sleep(2 * REPEAT_S)
    assert [(to, durable(it)) for to, it in replica.node.told] == [("n2", durable(expected))] * 2
    assert replica.submitted(Abstain) == [Abstain(not expected.votes)]


@in_virtual_time
async def test_a_handshake_needs_the_labels_of_both_replicas(tmp_path: Path) -> None:
    check = replica_at(tmp_path, BLANK).replicator.store_check
    other = msgpack.encode(OTHER)
    assert not check.admits("n2", check.label(), other)  # the record has not been read yet
    check.start()
    check.enter(Stage.MEMBER, MEMBER.history)
    assert not check.admits("n2", check.label(), b"malformed")
    assert check.admits("n2", check.label(), other)
    assert check.filter("n2", [("n2", "n1", Commit(0, 1, b""))]) == []


@pytest.mark.parametrize("is_installed", [False, True])
@pytest.mark.parametrize(("own", "expected"), [(MEMBER, RENAMED), (FORK, RENAMED), (COPY, COPY)])
@in_virtual_time
async def test_a_voter_announces_the_new_id_of_its_store(
    tmp_path: Path, own: StoreLabel, expected: StoreLabel, is_installed: bool
) -> None:
    replica = replica_at(tmp_path, own, own)
    replica.machine.store_id = replica.machine.initial_id = RENAMED.store_id
    if is_installed:
        replica.replicator._on_installed()
    else:
        replica.order()
    assert replica.replicator.store_check.own == durable(expected)
    await asyncio.sleep(0)
    assert bool(replica.submitted(Rescoped)) == own.votes
    assert (("n2", RENAMED) in replica.node.told) == own.votes
    assert replica.node.transport.reconnect.called == (own == MEMBER)  # only members have clients


@pytest.mark.parametrize("own", [MEMBER, FORK])
@in_virtual_time
async def test_a_fork_announces_nothing_before_it_has_a_new_id(
    tmp_path: Path, own: StoreLabel
) -> None:
    replica = replica_at(tmp_path, own)
    with mock.patch.object(replica.replicator.memory_limit, "should_announce", return_value=True):
        replica.order()
    assert bool(replica.submitted(Tick)) == (own == MEMBER)


def test_the_last_founder_is_a_member_at_once(tmp_path: Path) -> None:
    replicator = replica_at(tmp_path, BLANK, FOUNDER, FOUNDER, FOUNDER).replicator
    replicator.bootstrap(STORE_ID)
    assert replicator.store_check.own == MEMBER


def test_a_replica_stops_if_it_cannot_record_its_stage(tmp_path: Path) -> None:
    with mock.patch.object(files, "sync", side_effect=OSError("I/O error")) as sync:
        replica = replica_at(tmp_path, BLANK, MEMBER, MEMBER, MEMBER)
    assert replica.node.fail.called
    assert replica.replicator.store_check.own == BLANK
    with pytest.raises(OSError, match="descriptor"):  # the file has been closed
        os.fstat(*sync.call_args.args)


@in_virtual_time
async def test_digests_from_before_a_checkpoint_do_not_stop_a_replica(tmp_path: Path) -> None:
    replica = LoneReplica(tmp_path)
    replica.order()
    replica.replicator._on_installed()
    for peer in PEERS:
        replica.replicator.on_message(peer, Digests(STORE_ID, 1, ((1, 12345),)))
    assert not replica.node.fail.called


@pytest.mark.parametrize(
    ("own", "peer", "is_foreign"),
    [(FORK, COPY, False), (MEMBER, BLANK, False), (MEMBER, FORK, True), (COPY, OTHER, True)],
)
def test_only_a_peer_that_can_never_join_is_called_foreign(
    tmp_path: Path, own: StoreLabel, peer: StoreLabel, is_foreign: bool
) -> None:
    assert bool(replica_at(tmp_path, own, peer).replicator.foreign.names()) == is_foreign


def test_a_record_is_synced_before_its_rename_and_its_directory_afterwards(tmp_path: Path) -> None:
    synced = []

    def note_sync(fd: int) -> None:
        is_directory = os.path.samestat(os.fstat(fd), tmp_path.stat())
        synced.append((is_directory, read_record(tmp_path, has_voted=False).stage))

    with mock.patch.object(files, "sync", note_sync):
        StoreRecord(Stage.FORK).write(tmp_path)
    assert synced == [(False, Stage.BLANK), (True, Stage.FORK)]
