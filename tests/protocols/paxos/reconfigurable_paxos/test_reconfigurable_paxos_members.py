"""Reconfigurable Multi-Paxos: changes of members while others crash, continue or remain alone."""

from pathlib import Path
from typing import Any
from unittest import mock

import msgspec
import pytest

from quorate.kernel import Ballot, Effect, Ignore, Send, Start
from quorate.protocols.paxos.multi_paxos import (
    Accept,
    Accepted,
    CatchUp,
    Heartbeat,
    InstallSnapshot,
    Learn,
    Nack,
    Prepare,
    Promise,
    Propose,
    ReadIndex,
    ReadIndexReady,
    ReplicaState,
    Snapshot,
    Truncate,
    Vote,
)
from quorate.protocols.paxos.reconfigurable_paxos import (
    AddLearner,
    Begin,
    CheckProgress,
    Greet,
    Member,
    ProgressAck,
    RemoveMember,
    SnapshotNeeded,
    SnapshotRestored,
    TransferLeadership,
    Welcome,
    replicas,
    value_of,
)
from quorate.runtime.wal import Wal
from support.protocols.manual_network import Cast
from support.protocols.paxos_cluster import greet, settle, with_leader


def test_a_node_with_an_empty_disk_recovers_despite_a_dead_new_member() -> None:
    cast = with_leader()
    cast.say("n1", "n1", AddLearner("n4", "address"))
    settle(cast)
    for version in (0, 3):  # it joins, asks for its vote, and dies before it has the log
        cast.say("n4", "n1", Greet("disk", (), "disk", "", version, ""))
        settle(cast)
    blank = msgspec.structs.replace(
        cast.initials["n3"], snapshot=Snapshot(), fixed_incarnation="a new disk"
    )
    cast.actors["n3"] = blank
    cast.take("n3", Start())
    greet(cast, "n3")
    assert cast.actors["n3"].ready


def test_a_node_with_an_empty_disk_learns_new_members_from_any_other() -> None:
    """A new member may be the leader, and only a leader readmits the node."""
    cast = with_leader()
    cast.say("n1", "n1", AddLearner("n4", "address"))
    settle(cast)
    cast.actors["n3"] = msgspec.structs.replace(
        cast.initials["n3"], snapshot=Snapshot(), fixed_incarnation="a new disk"
    )
    cast.take("n3", Start())
    cast.ring("n3", "election")
    cast.run(lost=lambda src, to, _: {src, to} != {"n2", "n3"})
    blank = cast.actors["n3"]
    assert blank.members.names == ("n1", "n2", "n3", "n4")
    assert (blank.ready, blank.admission.confirmed) == (False, frozenset())


@pytest.mark.parametrize("has_changed", [False, True])
def test_only_the_first_members_are_sent_without_the_log(has_changed: bool) -> None:
    """n3 has missed the creation of the cluster. With later members, it would differ from the
    replicas that have decided the same slots, and could bring those members into a store of copies.
    """
    cast = with_leader()
    first = value_of(cast.actors["n1"].members)
    if has_changed:
        cast.say("n1", "n1", AddLearner("n4", "address"))
        settle(cast)
    effects = cast.say("n3", "n1", Greet("disk of n3", (), "disk of n3", "", 0, ""))
    assert Send("n3", Welcome("disk of n3", b"" if has_changed else first)) in effects


def test_no_log_is_requested_while_the_host_fetches_a_state() -> None:
    cast = with_leader()
    for fetching in (False, True):
        cast.actors["n3"] = msgspec.structs.replace(
            cast.initials["n3"],
            snapshot=Snapshot(),
            fixed_incarnation="a new disk",
            fetching=fetching,
        )
        cast.take("n3", Start())
        step = cast.ring("n3", "election")
        asked = [each for each in step if isinstance(each, Send) and type(each.msg) is CatchUp]
        assert bool(asked) != fetching


def test_a_member_that_is_removed_and_added_at_once_votes_again() -> None:
    """It hears the leader all the time, so nothing else reminds it to ask for its vote."""
    cast = with_leader()
    for name in ("n1", "n2", "n3"):
        cast.ring(name, "greet")
    cast.say("n1", "n1", RemoveMember("n3"))
    cast.run()
    cast.say("n1", "n1", AddLearner("n3", "address"))
    greet(cast, "n3")
    assert cast.actors["n3"].ready
    assert cast.actors["n1"].members.voters == ("n1", "n2", "n3")


def test_a_read_does_not_wait_for_a_member_that_was_removed() -> None:
    """Otherwise, the only remaining member would never answer a read again."""
    cast = with_leader(2)
    cast.say("n1", "n1", RemoveMember("n2"))
    cast.run(lost=lambda src, to, msg: isinstance(msg, Accepted) and src == "n2")
    cast.say("n1", "n1", ReadIndex(7))
    cast.post.clear()  # n2 does not get the question
    cast.say("n2", "n1", Accepted(cast.actors["n1"].promised, 1, "n2"))
    assert cast.actors["n1"].members.voters == ("n1",)
    cast.ring("n1", "heartbeat")
    assert cast.outputs(ReadIndexReady) == [("n1", ReadIndexReady(7, 1))]


def test_the_last_member_remembers_that_it_is_alone(tmp_path: Path) -> None:
    """A decision need not be forced to disk if others know it. Here, no others are left."""
    cast = with_leader(2)
    wal = Wal(tmp_path, cluster="c", initial=cast.initials["n1"])
    take = cast.take

    def noted(name: str, event: Any) -> tuple[Effect, ...]:
        effects = take(name, event)
        if name == "n1" and wal.append(effects):
            wal.sync()
        return effects

    with mock.patch.object(cast, "take", noted):
        cast.say("n1", "n1", RemoveMember("n2"))
        settle(cast)
    wal.close()  # as if it was killed
    again = Wal(tmp_path, cluster="c", initial=cast.initials["n1"])
    cast.actors = {"n1": again.actor}
    cast.take("n1", Start(recovered=True))
    again.close()
    cast.run()
    assert cast.actors["n1"].state is ReplicaState.LEADER


def test_the_last_member_learns_this_from_the_removed_leader() -> None:
    """Until the other knows this, it cannot lead without the vote of the former leader."""
    cast = with_leader(2)
    cast.say("n1", "n1", RemoveMember("n1"))
    cast.run(lost=lambda src, to, msg: isinstance(msg, Heartbeat))  # it was killed, say
    cast.restart("n1")
    assert not cast.actors["n1"].ready
    for _ in range(9):
        cast.run()
        if cast.actors["n2"].state is not ReplicaState.LEADER:
            cast.ring("n2", "election")
    assert cast.actors["n2"].state is ReplicaState.LEADER


@pytest.mark.parametrize(("slot", "leads"), [(1, True), (2, False)])
@pytest.mark.parametrize("served", [False, True])
def test_a_leader_steps_down_if_it_installs_a_snapshot(
    served: bool, slot: int, leads: bool
) -> None:
    """n1 has decided slot 1, and has proposed a value for slot 2. A snapshot of slot 2 may have a
    later leader's value, but a snapshot of slot 1 is not installed at all."""
    cast = with_leader()
    cast.say("n1", "n1", Propose(b"a"))
    cast.run()
    cast.say("n1", "n1", Propose(b"b"))
    cast.actors["n1"].served = served
    members = value_of(cast.actors["n1"].members)
    cast.say("n2", "n1", (SnapshotRestored if served else InstallSnapshot)(slot, members))
    assert (cast.actors["n1"].state is ReplicaState.LEADER) == leads


def test_a_new_disk_does_not_vote_for_earlier_leaders() -> None:
    """The old disk may have promised this. With a snapshot, the log may not show who leads."""
    cast = with_leader()
    cast.actors["n3"] = msgspec.structs.replace(
        cast.initials["n3"], snapshot=Snapshot(), fixed_incarnation="a new disk", served=True
    )
    cast.take("n3", Start())
    for _ in range(3):
        cast.run(lost=lambda src, to, msg: to == "n3" and isinstance(msg, Learn | Accept))
        cast.ring("n1", "heartbeat")
        cast.ring("n3", "greet")
    members = cast.actors["n1"].members.with_member(Member("n3", "a new disk"))
    cast.say("n3", "n3", SnapshotRestored(9, value_of(members)))
    assert cast.actors["n3"].ready
    earlier, ballot = Ballot(0, "n2"), cast.actors["n1"].promised
    effects = cast.say("n2", "n3", Accept(earlier, 10, b"a", 0))
    assert Send("n2", Nack(earlier, ballot)) in effects


def test_after_fetching_a_state_a_node_takes_the_log_from_the_leader() -> None:
    """Others have truncated their logs meanwhile, so it would fetch states from them forever."""
    cast = with_leader()
    for _ in range(9):
        cast.say("n1", "n1", Propose(b"a"))
    settle(cast)
    cast.say("n2", "n2", Truncate(9, b""))
    cast.actors["n3"] = msgspec.structs.replace(
        cast.initials["n3"],
        snapshot=Snapshot(),
        fixed_incarnation="a new disk",
        served=True,
        fetching=True,
    )
    cast.take("n3", Start())
    settle(cast)
    effects = cast.say("n3", "n3", SnapshotRestored(1, value_of(cast.actors["n1"].members)))
    assert Send("n1", CatchUp(1)) in effects
    for timer in (("n1", "heartbeat"), ("n3", "greet")) * 3:
        cast.ring(*timer)
        cast.run(lost=lambda src, to, msg: src == "n1" and isinstance(msg, Learn))  # a slow link
    assert cast.outputs(SnapshotNeeded) == []
    greet(cast, "n3")
    assert cast.actors["n3"].ready


def test_a_returning_node_recognizes_others_that_restarted_often() -> None:
    """Otherwise, it would take them all for copies, and no node could vote any more."""
    cast = with_leader()

    def start(name: str, number: int) -> None:
        cast.initials[name] = msgspec.structs.replace(cast.initials[name], fixed_incarnation="")
        cast.restart(name)
        cast.say(name, name, Begin(f"start {number} of {name}"))

    for number in range(300):
        for name in ("n1", "n2"):
            start(name, number)
        if number > 150:
            cast.run(lost=lambda src, to, _: "n3" in (src, to))
        cast.run()
    for name in ("n1", "n2", "n3"):
        start(name, 300)
    cast.run()
    assert [cast.actors[name].ready for name in ("n1", "n2", "n3")] == [True] * 3


def test_two_new_voters_are_admitted_at_once_over_slow_links() -> None:
    """Each asks again before the leader knows that the other has the log."""
    cast = with_leader()
    for name in ("n4", "n5"):
        cast.say("n1", "n1", AddLearner(name, "address"))
        settle(cast)
        cast.say(name, "n1", Greet(name, (), name, "", 0, ""))
        settle(cast)
    under_way: list[tuple[str, ProgressAck]] = []
    for name in ("n4", "n5") * 4:
        cast.say(name, "n1", Greet(name, (), name, "", 5, ""))
        for src, answer in under_way:
            cast.say(src, "n1", answer)
        under_way = [
            (to, ProgressAck(m.slot, cast.actors["n1"].members.get(to).id))
            for _, to, m in cast.post
            if isinstance(m, CheckProgress)
        ]
        cast.say("n1", "n1", Propose(b"meanwhile"))
        settle(cast)
    assert cast.actors["n1"].members.voters == ("n1", "n2", "n3", "n4", "n5")


def joined_by_one() -> Cast:
    """n1 leads alone, and n2 will vote, too, once it has the log. Its id is "n2/3"."""
    cast = with_leader(1)
    cast.say("n1", "n1", AddLearner("n2", "address"))
    settle(cast)
    for version in (0, 3):
        cast.say("n2", "n1", Greet("disk", (), "disk", "", version, ""))
        settle(cast)
    return cast


def test_no_request_waits_for_a_new_voter_that_is_catching_up() -> None:
    """If one replica was running, or two of three, every later decision needs the new voter."""
    cast = joined_by_one()
    first = cast.actors["n1"].target_slot
    for _ in range(9):  # while n2 copies the store
        cast.say("n1", "n1", Propose(b"meanwhile"))
        settle(cast)
    cast.say("n2", "n1", ProgressAck(first, "n2/3"))
    settle(cast)
    assert cast.actors["n1"].members.voters == ("n1",)
    cast.say("n2", "n1", ProgressAck(cast.actors["n1"].decided, "n2/3"))
    settle(cast)
    assert cast.actors["n1"].members.voters == ("n1", "n2")


def test_a_new_voter_that_was_cut_off_catches_up_again() -> None:
    cast = joined_by_one()
    for missed in (2, 50):
        reach = cast.actors["n1"].target_slot
        for _ in range(missed):
            cast.say("n1", "n1", Propose(b"meanwhile"))
            settle(cast)
        cast.say("n2", "n1", ProgressAck(reach, "n2/3"))
        settle(cast)
        assert cast.actors["n1"].members.voters == ("n1",)


def test_a_node_that_lacks_much_of_the_log_does_not_take_over() -> None:
    """It would have to decide all of that again before it could accept a write."""
    cast = with_leader()
    for _ in range(20):
        cast.say("n1", "n1", Propose(b"v"))
        cast.run(lost=lambda src, to, _: to == "n2")
    cast.ring("n1", "heartbeat")
    cast.run(lost=lambda src, to, _: to == "n2")
    asked = Prepare(Ballot(9, "n2"), 0)
    assert cast.say("n2", "n3", asked) == (Ignore("another should lead"),)
    cast.say("n1", "n1", TransferLeadership("n2"))
    cast.run()
    assert cast.actors["n1"].state is ReplicaState.LEADER
    settle(cast)
    settle(cast)
    cast.say("n1", "n1", TransferLeadership("n2"))
    cast.run()
    assert cast.actors["n2"].state is ReplicaState.LEADER


def test_a_sole_replica_without_a_host_creates_its_own_membership() -> None:
    [blank] = replicas(("n1",), ())
    started, _ = blank.step(Start(False))
    assert (blank.members.version, started.members.version) == (0, 1)


def test_a_candidate_keeps_all_reported_votes_until_a_quorum_has_promised() -> None:
    """n2 reports a change of members in slot 1, which would make its vote in slot 2 void. But n3
    then reports a later vote for slot 1, so the value in slot 2 may have been chosen."""
    cast = with_leader(5)
    n1, ballot = cast.actors["n1"], cast.actors["n1"].ballot
    n1.state, n1.promises = ReplicaState.CANDIDATE, frozenset(["n1"])
    change = value_of(msgspec.structs.replace(n1.members, version=2))
    earlier, later = Ballot(0, "n2"), Ballot(0, "n3")
    votes = (1, Vote(earlier, change)), (2, Vote(later, b"kept"))
    cast.say("n2", "n1", Promise(ballot, votes, "n2"))
    cast.say("n3", "n1", Promise(ballot, ((1, Vote(later, b"no change")),), "n3"))
    assert [it.value for it in cast.actors["n1"].in_flight] == [b"no change", b"kept"]


def test_a_served_replica_restarts_from_the_snapshot_of_its_host() -> None:
    """The host names the members as of slot 1, and the replica must not put in later ones. A crash
    then loses the lazy write of `decided`, but the snapshot's slot still counts as decided."""
    cast = with_leader()
    members = value_of(cast.actors["n1"].members)
    cast.say("n1", "n1", Propose(b"value"))
    settle(cast)
    cast.say("n1", "n1", AddLearner("n4", "address"))
    settle(cast)
    cast.actors["n2"].served = True
    cast.say("n2", "n2", Truncate(1, members))
    assert cast.actors["n2"].snapshot == Snapshot(1, members)
    cast.actors["n2"].decided = 0
    cast.take("n2", Start(recovered=True))
    assert cast.actors["n2"].decided == 1
