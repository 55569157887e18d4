"""A quorum counts the ids of disks. The disk of n3 is replaced, but its old machine still runs."""

import pytest
from msgspec.structs import replace

from quorate.kernel import Ignore, Send, Start
from quorate.protocols.paxos.multi_paxos import (
    Accept,
    Accepted,
    Heartbeat,
    HeartbeatAck,
    InstallSnapshot,
    Propose,
    ReplicaState,
    Snapshot,
)
from quorate.protocols.paxos.reconfigurable_paxos import (
    AddLearner,
    Begin,
    CheckProgress,
    Outdated,
    PreVoteGranted,
    ProgressAck,
    TransferLeadership,
    value_of,
)
from support.protocols.manual_network import Cast
from support.protocols.paxos_cluster import greet, settle, with_leader

OLD = "n3"
NEW = "n3/2"
"""The ids of the two disks of n3. Version 2 of the members admits the second."""


def with_blank_disk() -> Cast:
    """n1 leads, and n3 has just started on a blank disk."""
    cast = with_leader()
    blank = replace(cast.initials["n3"], snapshot=Snapshot(), fixed_incarnation="a new disk")
    cast.actors["n3"] = blank
    cast.take("n3", Start())
    return cast


def with_new_disk() -> Cast:
    """n1 leads, and the new disk of n3 votes."""
    cast = with_blank_disk()
    greet(cast, "n3")
    assert cast.actors["n1"].members.voter_ids == ("n1", "n2", NEW)
    cast.post.clear()
    return cast


@pytest.mark.parametrize(("acceptor", "counts"), [(NEW, True), (OLD, False)])
def test_only_the_pre_vote_of_the_present_disk_counts(acceptor: str, counts: bool) -> None:
    """n2 misses the leader. With one more pre-vote, it has two of three."""
    cast = with_new_disk()
    for _ in range(2):  # after the first timeout, the leader is only late
        cast.ring("n2", "election")
    cast.say("n3", "n2", PreVoteGranted(cast.actors["n2"].promised, acceptor))
    assert (cast.actors["n2"].state is ReplicaState.CANDIDATE) == counts


@pytest.mark.parametrize(("acceptor", "counts"), [(NEW, True), (OLD, False)])
def test_only_the_progress_of_the_present_disk_counts(acceptor: str, counts: bool) -> None:
    """n1 proposes a change once two of three voters know the log. n2 does not respond."""
    cast = with_new_disk()
    cast.say("n1", "n1", AddLearner("n4", ""))
    cast.run(lost=lambda _, to, __: to != "n1")
    cast.say("n3", "n1", ProgressAck(cast.actors["n1"].decided, acceptor))
    assert bool(cast.actors["n1"].in_flight) == counts


def test_a_replaced_disk_does_not_respond_under_the_id_of_its_successor() -> None:
    """The old machine has followed the log, so it knows that id."""
    cast = with_new_disk()
    n3 = cast.actors["n3"]
    n3.disk = replace(n3.disk, name="disk of n3")
    n3.update_ready()
    effects = cast.say("n1", "n3", CheckProgress(n3.promised, n3.decided))
    assert effects == (Send("n1", ProgressAck(n3.decided, "")),)


def test_a_new_disk_has_ballots_of_its_own() -> None:
    """The old machine could run for election with the same round. A promise for the new disk, which
    omits the slots that this disk has decided, could then reach the old machine and elect it."""
    cast = with_new_disk()
    cast.say("n1", "n1", TransferLeadership("n3"))
    settle(cast)
    assert (cast.actors["n2"].promised.proposer, cast.actors["n2"].leader) == (NEW, "n3")


@pytest.mark.parametrize(("acceptor", "silent"), [(NEW, {"n2"}), (OLD, {"n2", "n3"})])
def test_a_value_is_resent_until_the_present_disk_has_accepted_it(
    acceptor: str, silent: set[str]
) -> None:
    """The leader's own messages are lost. Its second heartbeat resends the value."""
    cast = with_new_disk()
    cast.say("n1", "n1", Propose(b"a"))
    n1 = cast.actors["n1"]
    cast.say("n3", "n1", Accepted(n1.promised, n1.decided + 1, acceptor))
    cast.post.clear()
    for _ in range(2):
        cast.ring("n1", "heartbeat")
    assert {to for _, to, message in cast.post if isinstance(message, Accept)} == silent


@pytest.mark.parametrize(("acceptor", "leads"), [(NEW, True), (OLD, False)])
def test_only_the_present_disk_keeps_a_leader_in_office(acceptor: str, leads: bool) -> None:
    """n2 is silent for two election timeouts, so n1 steps down unless it has heard from n3."""
    cast = with_new_disk()
    cast.ring("n1", "election")
    cast.say("n3", "n1", HeartbeatAck(cast.actors["n1"].promised, 0, acceptor))
    for _ in range(2):  # after the first timeout, the quorum is only late
        cast.ring("n1", "election")
    assert (cast.actors["n1"].state is ReplicaState.LEADER) == leads


@pytest.mark.parametrize("has_heard_leader", [False, True])
def test_a_new_disk_reports_progress_only_once_it_has_recorded_the_ballot(
    has_heard_leader: bool,
) -> None:
    """n3 gets the log by a snapshot, which has no ballot. A heartbeat has one."""
    cast = with_blank_disk()
    cast.run(lost=lambda _, to, __: to == "n3")
    n1 = cast.actors["n1"]
    cast.say("n2", "n3", InstallSnapshot(n1.decided, value_of(n1.members)))
    if has_heard_leader:
        cast.say("n1", "n3", Heartbeat(n1.promised, n1.decided, 0))
    effects = cast.say("n1", "n3", CheckProgress(n1.promised, n1.decided))
    assert (Send("n1", ProgressAck(n1.decided, NEW)) in effects) == has_heard_leader


@pytest.mark.parametrize(("version", "is_heeded"), [(3, True), (1, False)])
def test_a_replica_that_has_missed_an_admission_cannot_undo_it(
    version: int, is_heeded: bool
) -> None:
    """n2 was down while the new disk was admitted, and gets a greeting from before that. By its
    version 1 of the members, n3 has a former disk. If n1 were lost, n2 would need n3's vote."""
    cast = with_new_disk()
    cast.say("n3", "n3", Begin("a restart"))
    effects = cast.say("n2", "n3", Outdated("a restart", version))
    assert (effects != (Ignore("judged by earlier members"),)) == is_heeded
    assert cast.actors["n3"].ready != is_heeded
