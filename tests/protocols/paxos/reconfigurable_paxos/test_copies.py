"""All three replicas start on copies of their disks, which are of different ages."""

from __future__ import annotations

from typing import Any

import pytest
from msgspec.structs import replace

from quorate.kernel import Ballot, Map, NodeId
from quorate.properties.log import Decided
from quorate.protocols.paxos.multi_paxos import Propose, ReplicaState, Snapshot, Vote
from quorate.protocols.paxos.reconfigurable_paxos import (
    Begin,
    Member,
    MembersChanged,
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
