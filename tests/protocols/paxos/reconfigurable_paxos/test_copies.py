"""All three replicas start on copies of their disks, which may be of different ages."""

from typing import Any

import pytest
from msgspec.structs import replace

from quorate.kernel import Ballot, Ignore, Map, NodeId, Persist
from quorate.properties.log import Decided
from quorate.protocols.paxos.multi_paxos import Learn, Propose, ReplicaState, Snapshot, Vote
from quorate.protocols.paxos.reconfigurable_paxos import (
    Begin,
    CopiesAgree,
    Fork,
    Greet,
    Member,
    MembersChanged,
    SwitchTimeline,
    Timeline,
    value_of,
)
from quorate.protocols.paxos.reconfigurable_paxos.admission import Admission
from quorate.protocols.paxos.reconfigurable_paxos.disk import PeerStart
from quorate.protocols.paxos.reconfigurable_paxos.world_builder import ORIGINAL, THREE_VOTERS
from support.protocols.manual_network import Cast
from support.protocols.paxos_cluster import world

LATE = Ballot(5, "n3")
OLD_VOTE = Map({1: Vote(LATE, b"old")})


def stopped(**of_n3: Any) -> Cast:
    """Return replicas that have decided nothing, and last ran on the storage "original"."""
    cast = Cast(world(nodes=3))
    cast.run()
    for name, actor in cast.actors.items():
        disk = replace(actor.disk, storage="original")
        cast.actors[name] = replace(actor, disk=disk, admission=Admission(), timeline=ORIGINAL)
    cast.actors["n3"] = replace(cast.actors["n3"], **of_n3)
    return cast


def start(cast: Cast, storage: str, *names: NodeId) -> None:
    for name in names or cast.actors:
        cast.say(name, name, Begin(f"restart of {name}", storage))
    cast.run()


def fork(cast: Cast, *followers: NodeId) -> Timeline:
    """Let the copies report once more, and do what their hosts do once the copies agree."""
    for name in cast.actors:
        cast.ring(name, "greet")
    cast.run()
    cast.say("n1", "n1", Fork(2))
    timeline: Timeline = cast.actors["n1"].timeline
    for name in followers:
        cast.say(name, name, SwitchTimeline(timeline))
    cast.run()
    return timeline


def voters(cast: Cast) -> list[NodeId]:
    return [name for name, actor in cast.actors.items() if actor.ready]


def test_copies_vote_only_once_they_have_a_store_of_their_own() -> None:
    """Only n1, the first voter, asks its host for an id. n2 cannot create the store instead."""
    cast = stopped()
    start(cast, "copy")
    assert {*cast.outputs(CopiesAgree)} == {("n1", CopiesAgree())}
    assert cast.say("n2", "n2", Fork(2)) == (Ignore("the copies do not agree"),)
    assert voters(cast) == []
    assert fork(cast, "n2", "n3").parent_id == ORIGINAL.store_id
    assert voters(cast) == ["n1", "n2", "n3"]


def test_the_new_store_begins_with_all_that_any_copy_has_decided() -> None:
    """Only the copy of n3 has decided slot 1. The others learn it before they report again."""
    cast = stopped(promised=LATE, votes=OLD_VOTE, decided=1)
    start(cast, "copy")
    assert fork(cast, "n2", "n3").base == 1
    assert cast.outputs(Decided) == [("n1", Decided(1, b"old")), ("n2", Decided(1, b"old"))]


@pytest.mark.parametrize("version", [0, 1], ids=["blank", "original"])
def test_the_latest_greeting_of_each_voter_must_report_a_copy(version: int) -> None:
    """n3 is restarted on another volume, between its report and the host's request."""
    cast = stopped()
    start(cast, "copy")
    cast.say("n3", "n1", Greet("another disk", (), "a start", "", version, ""))
    cast.say("n1", "n1", Fork(2))
    assert cast.actors["n1"].timeline == ORIGINAL


def test_an_old_vote_does_not_override_a_value_that_the_copies_have_chosen() -> None:
    """Only n3's copy has a vote for slot 1, from round 5. n1 and n2 choose another value without
    n3. Then n3 is elected by n2, which has not learned of that decision."""
    cast = stopped(promised=LATE, votes=OLD_VOTE)
    start(cast, "copy")
    fork(cast, "n2", "n3")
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


@pytest.mark.parametrize(("version", "is_kept"), [(2, True), (3, False)])
def test_a_vote_for_a_change_is_kept_only_if_it_builds_on_the_present_members(
    version: int, is_kept: bool
) -> None:
    """The copies have version 1 of the members. The next change may have been chosen, and a write
    after it may depend on that vote. A change to version 3 builds on members that no copy has."""
    change = Vote(LATE, value_of(replace(THREE_VOTERS, version=version)))
    cast = stopped(promised=LATE, votes=OLD_VOTE.put(2, change))
    start(cast, "copy")
    fork(cast, "n3")
    assert sorted(cast.actors["n3"].votes) == ([1, 2] if is_kept else [1])


@pytest.mark.parametrize(("storage", "decided"), [("copy", 7), ("original", 0)])
def test_only_copies_continue_after_a_snapshot_that_is_ahead_of_its_log(
    storage: str, decided: int
) -> None:
    """n3's host has a snapshot of slot 7, in which a learner has been added. Originals need no
    such rule, because a majority of them still has the votes for those slots."""
    cast = stopped()
    members = value_of(THREE_VOTERS.with_member(Member("n4", votes=False)))
    start(cast, storage, "n1", "n2")
    cast.say("n3", "n3", Begin("restart of n3", storage, Snapshot(7, members)))
    cast.run()
    assert [actor.decided for actor in cast.actors.values()] == [decided] * 3
    assert (("n3", MembersChanged(7, members)) in cast.emitted) == (storage == "copy")


@pytest.mark.parametrize(("storage", "is_forced"), [("copy", True), ("original", False)])
def test_only_a_copy_waits_until_its_decisions_are_on_disk(storage: str, is_forced: bool) -> None:
    """n3 already has the vote, so only the lazy `decided` changes. A copy will report that slot,
    and could not follow the others if it forgot the slot in a crash."""
    cast = stopped(promised=LATE, votes=OLD_VOTE)
    start(cast, storage)
    persist, *_ = cast.say("n1", "n3", Learn(LATE, ((1, b"old"),), 1))
    assert isinstance(persist, Persist)
    assert persist.forced == is_forced


@pytest.mark.parametrize(
    "changes",
    [{"fetching": True}, {"decided": 2}, {"decided": 0}, {"timeline": Timeline(7)}],
    ids=["fetches a snapshot", "has learned more", "is an earlier copy", "has another store"],
)
def test_a_copy_follows_only_with_the_log_that_it_has_reported(changes: dict[str, Any]) -> None:
    """n3 has reported slot 1, and has changed since then."""
    cast = stopped(promised=LATE, votes=OLD_VOTE, decided=1)
    start(cast, "copy")
    timeline = fork(cast)
    cast.actors["n3"] = replace(cast.actors["n3"], **changes)
    assert cast.say("n3", "n3", SwitchTimeline(timeline)) == (Ignore("is not one of these copies"),)


@pytest.mark.parametrize(
    ("storage", "follows", "votes"),
    [("copy", True, True), ("copied again", True, False), ("original", False, True)],
)
def test_a_copy_follows_after_a_restart_but_votes_only_where_it_has_reported(
    storage: str, follows: bool, votes: bool
) -> None:
    """On a file system whose inode numbers change, n3 restarts as a copy of its copy. It follows,
    so that the replicas can become a store once more. Its original never follows, and here gets
    its vote only because the test does not keep the two stores apart."""
    cast = stopped()
    start(cast, "copy")
    timeline = fork(cast, "n2")
    cast.say("n3", "n3", Begin("a further start", storage))
    cast.say("n3", "n3", SwitchTimeline(timeline))
    cast.run()
    assert (cast.actors["n3"].timeline == timeline, "n3" in voters(cast)) == (follows, votes)


def test_a_later_copy_does_not_take_an_earlier_one_for_a_disk_that_was_rolled_back() -> None:
    """The copy of n3 remembers a start of n2 that came after n2 was copied."""
    cast = stopped()
    later = Map({"n2": PeerStart("disk of n2", "a later start", 1)})
    cast.actors["n3"].disk = replace(cast.actors["n3"].disk, peers=later)
    start(cast, "copy")
    fork(cast, "n2", "n3")
    assert cast.actors["n2"].disk.name == "disk of n2"


def test_a_late_report_does_not_cost_a_member_of_the_new_store_its_vote() -> None:
    """The report of n3 has waited in a send queue, and reaches n1 once that leads."""
    cast = stopped()
    start(cast, "copy")
    report = cast.actors["n3"].greeting()
    fork(cast, "n2", "n3")
    cast.ring("n1", "election")
    cast.run()
    assert cast.actors["n1"].state is ReplicaState.LEADER
    assert cast.say("n3", "n1", report) == (Ignore("a copy of another store"),)


def test_reports_count_for_only_one_store() -> None:
    """n1's files are copied again before it creates the store, so that it follows as a copy. Its
    peers have yet to report as copies of the new store."""
    cast = stopped()
    start(cast, "copy")
    timeline = fork(cast)
    cast = stopped()
    cast.say("n1", "n1", Begin("restart of n1", "copied again"))
    start(cast, "copy", "n2", "n3")
    cast.say("n1", "n1", SwitchTimeline(timeline))
    cast.say("n1", "n1", Fork(3))
    assert (cast.actors["n1"].copied, cast.actors["n1"].timeline) == (True, timeline)
