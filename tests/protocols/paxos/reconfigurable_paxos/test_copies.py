"""All three replicas start on copies of their disks, which are of different ages."""

from __future__ import annotations

from typing import Any

import pytest
from msgspec.structs import replace

from quorate.kernel import Ballot, Map, NodeId
from quorate.properties.log import Decided
from quorate.protocols.paxos.multi_paxos import (
    Learn,
    Promise,
    Propose,
    ReplicaState,
    Snapshot,
    Vote,
)
from quorate.protocols.paxos.reconfigurable_paxos import (
    Begin,
    Greet,
    Member,
    MembersChanged,
    OriginalSeen,
    Outdated,
    Provenance,
    SwitchTimeline,
    Timeline,
    Welcome,
    value_of,
)
from quorate.protocols.paxos.reconfigurable_paxos.admission import Admission
from quorate.protocols.paxos.reconfigurable_paxos.world_builder import THREE_VOTERS
from support.protocols.manual_network import Cast
from support.protocols.paxos_cluster import world

LATE = Ballot(5, "n3")


def stopped(**of_n3: Any) -> Cast:
    """Return replicas that have decided nothing, and last ran on the storage "original"."""
    cast = Cast(world(nodes=3))
    cast.run()
    for name, actor in cast.actors.items():
        disk = replace(actor.disk, storage="original")
        cast.actors[name] = replace(actor, disk=disk, admission=Admission())
    cast.actors["n3"] = replace(cast.actors["n3"], **of_n3)
    return cast


def start(cast: Cast, storage: str, *names: NodeId) -> None:
    for name in names or cast.actors:
        cast.say(name, name, Begin(f"restart of {name}", storage))
    cast.run()


def test_an_old_vote_does_not_override_a_value_that_the_copies_have_chosen() -> None:
    """Only n3's copy has a vote for slot 1, from round 5. n1 and n2 choose another value without
    n3. Then n3 is elected by n2, which has not learned of that decision."""
    cast = stopped(promised=LATE, votes=Map({1: Vote(LATE, b"old")}))
    start(cast, "copy")
    cast.ring("n1", "election")
    cast.run(lost=lambda src, to, _: "n3" in (src, to))
    cast.say("n1", "n1", Propose(b"new"))
    cast.run(lost=lambda src, to, _: "n3" in (src, to))
    for _ in range(2):  # after the first timeout, the leader is only late
        cast.ring("n2", "election")
    cast.post.clear()
    cast.ring("n3", "election")
    cast.run(lost=lambda src, to, _: "n1" in (src, to))
    assert cast.outputs(Decided) == [("n1", Decided(1, b"new")), ("n3", Decided(1, b"new"))]


def test_an_original_does_not_adopt_the_promise_of_a_peer() -> None:
    """The promise may be for a failed candidate, and would make it reject a working leader."""
    cast = stopped(promised=LATE)
    start(cast, "original")
    assert cast.actors["n1"].ready
    assert cast.actors["n1"].promised == Ballot()


def test_a_repeated_confirmation_does_not_end_the_election_of_a_copy() -> None:
    """n2 responds to a late greeting of n1 after it has promised n1's own ballot."""
    cast = stopped()
    start(cast, "copy")
    cast.actors["n1"] = replace(cast.actors["n1"], state=ReplicaState.CANDIDATE)
    cast.say("n2", "n1", Welcome("restart of n1", b"", 0, Ballot(1, "n1")))
    assert cast.actors["n1"].state is ReplicaState.CANDIDATE


@pytest.mark.parametrize(("storage", "decided"), [("copy", 7), ("original", 0)])
def test_only_copies_continue_after_a_snapshot_that_is_ahead_of_its_log(
    storage: str, decided: int
) -> None:
    """n3's host has a snapshot of slot 7, in which a learner has been added. Originals need no
    such rule, because a majority of them still has the votes for those slots."""
    cast = stopped()
    members = value_of(THREE_VOTERS.with_member(Member("n4", votes=False)))
    cast.say("n3", "n3", Begin("restart of n3", storage, Snapshot(7, members)))
    start(cast, storage, "n1", "n2")
    assert [actor.decided for actor in cast.actors.values()] == [decided] * 3
    assert (("n3", MembersChanged(7, members)) in cast.emitted) == (storage == "copy")


def started_beside_a_blank_disk() -> Cast:
    """Return the copies of n1 and n2, which n3 has confirmed from a blank disk.

    The copy of n3 has not begun yet. It is the latest, and alone has decided "old" in slot 1.
    """
    cast = stopped(promised=LATE, votes=Map({1: Vote(LATE, b"old")}), decided=1)
    for name in ("n1", "n2"):
        cast.say(name, name, Begin(f"restart of {name}", "copy"))
        cast.say("n3", name, Greet("blank", (), "blank", "", 0, ""))
    cast.run(lost=lambda _, to, __: to == "n3")
    assert cast.actors["n1"].ready
    assert cast.actors["n2"].ready
    return cast


def test_copies_wait_for_a_later_copy_that_replaces_a_blank_disk() -> None:
    """n3 returns on its copy before the first election. The others confirm that copy, but n3 is
    cut off before its log arrives. n1 then tries to lead, and must not choose a second value for
    slot 1. Once n3 is reachable again, the others learn its value, and may vote."""
    cast = started_beside_a_blank_disk()
    cast.say("n3", "n3", Begin("restart of n3", "copy"))
    cast.run(lost=lambda _, __, message: isinstance(message, Learn))
    assert cast.actors["n3"].ready
    cast.ring("n1", "election")
    cast.run(lost=lambda src, to, _: "n3" in (src, to))
    cast.say("n1", "n1", Propose(b"new"))
    cast.run(lost=lambda src, to, _: "n3" in (src, to))
    assert cast.outputs(Decided) == []
    for name in ("n1", "n2") * 2:  # one greeting fetches the log, and the next is confirmed
        cast.ring(name, "greet")
        cast.run()
    assert cast.outputs(Decided) == [("n1", Decided(1, b"old")), ("n2", Decided(1, b"old"))]
    assert all(actor.ready for actor in cast.actors.values())


@pytest.mark.parametrize("is_original", [False, True])
def test_a_copy_ends_its_election_when_a_blank_disk_is_replaced(is_original: bool) -> None:
    """n2's promise is on its way to n1 when n3 returns, on its copy or on its original."""
    cast = started_beside_a_blank_disk()
    cast.ring("n1", "election")
    cast.run(lost=lambda _, to, message: to == "n3" or isinstance(message, Promise))
    [promise] = [letter for letter in cast.sent if isinstance(letter[2], Promise)]
    if is_original:
        cast.say("n1", "n1", OriginalSeen("n3"))
    else:
        cast.say("n3", "n3", Begin("restart of n3", "copy"))
        cast.say("n3", "n1", cast.actors["n3"].greeting())
    cast.say(*promise)
    assert cast.actors["n1"].state is ReplicaState.FOLLOWER


def test_a_leader_does_not_continue_under_a_promise_that_it_adopts() -> None:
    """n1 leads, and is told that its disk is outdated. A late confirmation then brings the ballot
    of n3, under which only n3 may propose values."""
    cast = stopped()
    start(cast, "copy")
    cast.ring("n1", "election")
    cast.run()
    cast.say("n2", "n1", Outdated("restart of n1"))
    assert cast.actors["n1"].state is ReplicaState.LEADER
    cast.say("n3", "n1", Welcome("restart of n1", b"", 0, LATE))
    assert cast.actors["n1"].state is ReplicaState.FOLLOWER


@pytest.mark.parametrize(("version", "confirms"), [(0, True), (2, False)])
def test_a_node_that_is_no_member_confirms_a_copy_only_from_a_blank_disk(
    version: int, confirms: bool
) -> None:
    """If n4 knows version 2 of the members, it has joined the originals since they were copied."""
    cast = stopped()
    cast.say("n1", "n1", Begin("restart of n1", "copy"))
    cast.say("n4", "n1", Greet("disk of n4", (), "disk of n4", "", version, ""))
    assert ("n4" in cast.actors["n1"].admission.confirmed) == confirms


@pytest.mark.parametrize(
    ("storage", "started", "is_in_use", "keeps_name", "provenance"),
    [
        ("copy", ("n1",), True, False, Provenance.ORIGINAL),
        ("copy", ("n1",), False, True, Provenance.COPY),
        ("copy", ("n1", "n2", "n3"), True, True, Provenance.ORIGINAL),
        ("original", ("n1",), True, True, Provenance.ORIGINAL),
    ],
)
def test_only_an_unconfirmed_copy_joins_a_store_in_use_as_a_new_disk(
    storage: str, started: tuple[str, ...], is_in_use: bool, keeps_name: bool, provenance: int
) -> None:
    """n1 is confirmed only if its peers have started too. Its host then finds that the log
    continues in store 2, which is in use unless only another copy has that id."""
    cast = stopped()
    cast.actors = {name: cast.actors[name] for name in started}
    name = cast.actors["n1"].disk.name
    start(cast, storage)
    cast.say("n1", "n1", SwitchTimeline(Timeline(2), is_in_use))
    disk = cast.actors["n1"].disk
    assert (disk.name == name, disk.provenance) == (keeps_name, provenance)


def test_a_copy_introduces_itself_to_a_peer_that_it_confirms() -> None:
    """The first greetings of n1 are lost. n2 must learn of n1's start together with the
    confirmation, or else it could later confirm another copy of n1's disk."""
    cast = stopped()
    cast.say("n1", "n1", Begin("restart of n1", "copy"))
    cast.post.clear()
    start(cast, "copy", "n2")
    assert cast.actors["n2"].disk.peers["n1"][1] == "restart of n1"
