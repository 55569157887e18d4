"""Mutants of Reconfigurable Multi-Paxos: one for each safety argument in the protocol's comments.

The replica inherits its reads and its votes from Multi-Paxos. Their mutants are here too, unless
the small world of Multi-Paxos catches them.
"""

from typing import Self

from msgspec.structs import replace

from quorate.kernel import Ballot, Context, Majority, NodeId
from quorate.protocols.paxos import multi_paxos
from quorate.protocols.paxos.multi_paxos import (
    Accepted,
    Heartbeat,
    HeartbeatAck,
    Promise,
    Propose,
    ReadIndex,
    ReplicaState,
    Snapshot,
    Vote,
)
from quorate.protocols.paxos.reconfigurable_paxos import (
    Greet,
    Member,
    Members,
    MembersChanged,
    RemoveMember,
    Replica,
    Timeline,
    members_in,
    value_of,
)
from quorate.protocols.paxos.reconfigurable_paxos import finite_worlds as worlds
from quorate.protocols.paxos.reconfigurable_paxos.admission import Admission, PeerDisk
from quorate.protocols.paxos.reconfigurable_paxos.bounded_replica import BoundedReplica
from quorate.protocols.paxos.reconfigurable_paxos.clients import (
    BallotReport,
    ConfirmingReader,
    ReadPath,
)
from quorate.protocols.paxos.reconfigurable_paxos.copies import Copies
from quorate.protocols.paxos.reconfigurable_paxos.disk import DiskIdentity
from quorate.protocols.paxos.reconfigurable_paxos.first_start import FirstStart
from quorate.protocols.paxos.reconfigurable_paxos.replica import PROPOSED
from quorate.workbench.mutants import mutant
from quorate.workbench.mutants.paxos import reconfigurable_paxos_worlds as rules

# Reads.


@mutant(breaks="no stale read", world=worlds.deposed_leader)
class ReadsWithoutQuorum(BoundedReplica):
    """A leader serves a read without waiting for a quorum to confirm that it still leads."""

    def release_reads(self, ctx: Context) -> None:
        if self.probed_reads:
            self.probe_acks = frozenset(self.members.voters)
        Replica.release_reads(self, ctx)


@mutant(breaks="no stale read", world=worlds.deposed_leader)
class CountsOldHeartbeats(BoundedReplica):
    """The response to a heartbeat that was sent before a read confirms that read."""

    def on_heartbeat_ack(self, ctx: Context, src: NodeId, m: HeartbeatAck) -> None:
        Replica.on_heartbeat_ack(self, ctx, src, replace(m, probe=self.probe))


@mutant(breaks="no stale read", world=rules.ack_from_before_restart)
class CountsAckOfAnyBallot(BoundedReplica):
    """The response to a heartbeat of an earlier ballot confirms a read."""

    def on_heartbeat_ack(self, ctx: Context, src: NodeId, m: HeartbeatAck) -> None:
        Replica.on_heartbeat_ack(self, ctx, src, replace(m, ballot=self.promised))


@mutant(breaks="no stale read", world=rules.reelected_with_read)
class KeepsProbeOfEarlierBallot(BoundedReplica):
    """A leader that steps down keeps its unconfirmed reads, and serves them once it leads again."""

    def follow(self, ctx: Context, leader: NodeId) -> None:
        probe = self.probe_acks, self.probed_reads
        Replica.follow(self, ctx, leader)
        self.probe_acks, self.probed_reads = probe


@mutant(breaks="no stale read", world=worlds.deposed_leader)
class JoinsRunningProbe(BoundedReplica):
    """A read that arrives during a probe is confirmed by that probe, not by the next one."""

    def on_read_index(self, ctx: Context, src: NodeId, m: ReadIndex) -> None:
        if self.probed_reads:
            self.probed_reads += (m.tag,)
        else:
            Replica.on_read_index(self, ctx, src, m)


@mutant(breaks="no stale read", world=worlds.new_leader)
class ReadsBeforeBarrier(BoundedReplica):
    """A new leader serves a read before it has decided the writes of its predecessor."""

    def release_reads(self, ctx: Context) -> None:
        barrier, self.barrier = self.barrier, 0
        Replica.release_reads(self, ctx)
        self.barrier = barrier


@mutant(breaks="no stale read", world=worlds.rolled_back_disk)
class ConfirmsLeaderWithoutVote(BoundedReplica):
    """A node that has no vote acknowledges heartbeats, and so confirms a leader for reads."""

    def on_heartbeat(self, ctx: Context, src: NodeId, m: Heartbeat) -> None:
        multi_paxos.Replica.on_heartbeat(self, ctx, src, m)


# Reads in one round trip.

ONE_ROUND_TRIP = ReadPath.ONE_ROUND_TRIP


@mutant(breaks="no stale read", world=worlds.deposed_leader, reads=ONE_ROUND_TRIP)
class TrustsLeaderAlone(ConfirmingReader):
    """A client accepts the leader's response without the reports of a majority."""

    def is_confirmed(self, leader: BallotReport) -> bool:
        return True


@mutant(breaks="no stale read", world=worlds.deposed_leader, reads=ONE_ROUND_TRIP)
class CountsAnyBallot(ConfirmingReader):
    """A client counts the report of a follower that has promised a later ballot."""

    def supports(self, report: BallotReport, leader: BallotReport) -> bool:
        return ConfirmingReader.supports(self, replace(report, ballot=leader.ballot), leader)


@mutant(breaks="no stale read", world=worlds.deposed_leader, reads=ONE_ROUND_TRIP)
class CountsEarlierReport(ConfirmingReader):
    """A client counts a report that it has requested for an earlier read."""

    def supports(self, report: BallotReport, leader: BallotReport) -> bool:
        return ConfirmingReader.supports(self, replace(report, tag=leader.tag), leader)


@mutant(breaks="no stale read", world=worlds.foreign_volume, reads=ONE_ROUND_TRIP)
class CountsAnyStore(ConfirmingReader):
    """A client counts the report of a replica of another store."""

    def supports(self, report: BallotReport, leader: BallotReport) -> bool:
        return ConfirmingReader.supports(self, replace(report, store_id=leader.store_id), leader)


@mutant(breaks="no stale read", world=worlds.unaware_member, reads=ONE_ROUND_TRIP)
class CountsRemovedMember(ConfirmingReader):
    """A client counts the report of a replica that is not among the leader's voters."""

    def is_confirmed(self, leader: BallotReport) -> bool:
        supporters = {report.acceptor for report in self.reports if self.supports(report, leader)}
        return 2 * len(supporters) > len(leader.voters)


@mutant(breaks="no stale read", world=worlds.rolled_back_disk, reads=ONE_ROUND_TRIP)
class ReportsWithoutVote(BoundedReplica):
    """A node that may not vote reports its ballot, although it may have forgotten a promise."""

    @property
    def reported_ballot(self) -> Ballot | None:
        return self.promised


@mutant(breaks="no stale read", world=worlds.copied_disk, reads=ONE_ROUND_TRIP)
class ReportsFromCopy(BoundedReplica):
    """A copy reports its ballot under the id of its original."""

    @property
    def acceptor(self) -> NodeId:
        return self.me

    @property
    def reported_ballot(self) -> Ballot | None:
        return self.promised if self.ready or self.copied else None


@mutant(breaks="no stale read", world=worlds.new_leader, reads=ONE_ROUND_TRIP)
class RespondsBeforeBarrier(BoundedReplica):
    """A new leader responds at once, before it has decided the writes of its predecessor."""

    @property
    def read_barrier(self) -> int | None:
        return 0 if self.state is ReplicaState.LEADER and not self.inherited_change else None


@mutant(breaks="no stale read", world=worlds.inherited_change, reads=ONE_ROUND_TRIP)
class RespondsBeforeInheritedChange(BoundedReplica):
    """A new leader responds at once, before it has decided the change that it found in the log."""

    @property
    def read_barrier(self) -> int | None:
        return self.barrier if self.state is ReplicaState.LEADER else None


@mutant(breaks="no stale read", world=worlds.new_leader, reads=ONE_ROUND_TRIP)
class RespondsAsFollower(BoundedReplica):
    """A replica that does not lead responds at once, although it may lack the latest writes."""

    @property
    def read_barrier(self) -> int | None:
        return None if self.inherited_change else self.barrier


# Votes.


@mutant(breaks="log agreement", world=rules.delayed_accept)
class LearnsWithoutPromise(BoundedReplica):
    """A replica that learns a value from a later leader does not raise its promise."""

    def decide(self, ctx: Context, slot: int, vote: Vote) -> None:
        promised = self.promised
        Replica.decide(self, ctx, slot, vote)
        self.promised = promised


@mutant(breaks="log agreement", world=rules.delayed_accept)
class TakesFirstVote(BoundedReplica):
    """A new leader proposes the first vote that is reported for a slot, instead of the highest."""

    def on_promise(self, ctx: Context, src: NodeId, m: Promise) -> None:
        unknown = tuple((slot, vote) for slot, vote in m.votes if slot not in self.reported)
        Replica.on_promise(self, ctx, src, replace(m, votes=unknown))


@mutant(breaks="log agreement", world=rules.older_vote_reported_last)
class TakesLastVote(BoundedReplica):
    """A new leader proposes the last vote that is reported for a slot, instead of the highest."""

    def on_promise(self, ctx: Context, src: NodeId, m: Promise) -> None:
        self.reported = self.reported.drop([slot for slot, _ in m.votes])
        Replica.on_promise(self, ctx, src, m)


@mutant(breaks="log agreement", world=rules.accepted_from_earlier_ballot)
class CountsVoteOfAnyBallot(BoundedReplica):
    """A leader counts a vote for one of its earlier ballots, which was for another value."""

    def on_accepted(self, ctx: Context, src: NodeId, m: Accepted) -> None:
        Replica.on_accepted(self, ctx, src, replace(m, ballot=self.promised))


@mutant(breaks="log agreement", world=rules.leader_learns_from_successor)
class LeadsWithLearnedBallot(BoundedReplica):
    """A leader that learns a value from its successor keeps leading, with that ballot."""

    def decide(self, ctx: Context, slot: int, vote: Vote) -> None:
        self.promised = max(self.promised, vote.ballot)
        Replica.decide(self, ctx, slot, vote)


@mutant(breaks="log agreement", world=rules.leader_installs_snapshot)
class LeadsAfterSnapshot(BoundedReplica):
    """A leader that installs a snapshot keeps leading, and announces its slots as decided."""

    def skip_to(self, ctx: Context, snapshot: Snapshot) -> None:
        state, self.state = self.state, ReplicaState.FOLLOWER
        Replica.skip_to(self, ctx, snapshot)
        self.state = state


# A quorum counts disks, and not names.


def _present_id(replica: Replica, name: NodeId) -> NodeId:
    member = replica.members.get(name)
    return name if member is None else member.id


@mutant(breaks="log agreement", world=worlds.replaced_machine)
class CountsVoteByName(BoundedReplica):
    """The vote of a replaced disk counts for its successor."""

    def on_accepted(self, ctx: Context, src: NodeId, m: Accepted) -> None:
        Replica.on_accepted(self, ctx, src, replace(m, acceptor=_present_id(self, src)))


@mutant(breaks="no stale read", world=worlds.replaced_machine)
class CountsPromiseByName(BoundedReplica):
    """The promise of a replaced disk counts for its successor."""

    def on_promise(self, ctx: Context, src: NodeId, m: Promise) -> None:
        Replica.on_promise(self, ctx, src, replace(m, acceptor=_present_id(self, src)))


@mutant(breaks="no stale read", world=worlds.replaced_machine)
class CountsAckByName(BoundedReplica):
    """The response of a replaced disk to a heartbeat counts for its successor."""

    def on_heartbeat_ack(self, ctx: Context, src: NodeId, m: HeartbeatAck) -> None:
        Replica.on_heartbeat_ack(self, ctx, src, replace(m, acceptor=_present_id(self, src)))


@mutant(breaks="no stale read", world=worlds.replaced_machine, reads=ONE_ROUND_TRIP)
class CountsReportByName(ConfirmingReader):
    """A client counts the report of a replaced disk for its successor."""

    def is_confirmed(self, leader: BallotReport) -> bool:
        names = tuple(voter.partition("/")[0] for voter in leader.voters)
        return ConfirmingReader.is_confirmed(self, replace(leader, voters=names))


# Disks.


@mutant(breaks="log agreement", world=worlds.emptied_disk)
class VotesOnAnyDisk(Admission, frozen=True):
    """A node votes even if its disk has been replaced."""

    def updated(self, me: NodeId, disk: DiskIdentity, members: Members) -> Self:
        return replace(self, id=me, ready=True)


@mutant(breaks="one voter at a time", world=worlds.readmitted_disk)
class AdmitsNewDiskAsVoter(BoundedReplica):
    """A leader gives a new disk the vote of the old one at once, before it has learned the log."""

    def readmit(self, ctx: Context, member: Member, disk: str) -> None:
        if self.state is ReplicaState.LEADER and not self.in_flight:
            self.propose(ctx, value_of(self.members.with_member(replace(member, disk=disk))))


@mutant(breaks="log agreement", world=worlds.rolled_back_disk)
class VotesUnconfirmed(Admission, frozen=True):
    """After a start, a node votes without waiting for a quorum to confirm its disk."""

    def updated(self, me: NodeId, disk: DiskIdentity, members: Members) -> Self:
        return Admission.updated(replace(self, ready=True), me, disk, members)


@mutant(breaks="log agreement", world=worlds.rolled_back_disk)
class TrustsDiskFromBackup(Admission, frozen=True):
    """A disk that was restored from a backup is mistaken for the original disk."""

    def judge(self, disk: DiskIdentity, member: Member, version: int, m: Greet) -> PeerDisk:
        forgetful = replace(disk, peers=disk.peers.drop([member.name]))
        return Admission.judge(self, forgetful, member, version, m)


@mutant(breaks="log agreement", world=worlds.copied_disk)
class MissesCopiedDisk(DiskIdentity, frozen=True):
    """A node does not notice that its files are copies, and uses them as the original disk."""

    def is_copy_at(self, storage: str) -> bool:
        return False


# Copies of all disks.


@mutant(breaks="no stale read", world=rules.copies_without_last_write)
class CopiesNeedOnlyMajority(Copies, frozen=True):
    """A majority of copies becomes a store, although an original may be in use."""

    def are_unanimous(self, members: Members, configured: frozenset[NodeId], decided: int) -> bool:
        agreeing = (name for name in members.names if self.agrees(name, members, decided))
        return Majority(members.names).won(frozenset(agreeing))


@mutant(breaks="no stale read", world=rules.copies_without_last_write, is_mounted=False)
class CountsBlankVoter(Copies, frozen=True):
    """A blank disk stands in for the copy of a voter, whose volume has not been mounted yet."""

    def agrees(self, name: NodeId, members: Members, decided: int) -> bool:
        return Copies.agrees(self, name, members.without(name), decided)


@mutant(breaks="no stale read", world=rules.copies_of_different_ages)
class IgnoresLaterCopy(Copies, frozen=True):
    """Copies become a store before they have learned what a later copy has decided."""

    def agrees(self, name: NodeId, members: Members, decided: int) -> bool:
        return name in self.greetings and self.greetings[name].copy is not None


@mutant(breaks="log agreement", world=rules.copy_of_sole_voter)
class CopyIgnoresConfiguredNodes(Copies, frozen=True):
    """A copy from before other nodes joined does not wait for the nodes in its configuration."""

    def are_unanimous(self, members: Members, configured: frozenset[NodeId], decided: int) -> bool:
        return Copies.are_unanimous(self, members, frozenset(), decided)


@mutant(breaks="log agreement", world=rules.copy_of_sole_voter, learners=True)
class CopyIgnoresLearners(Copies, frozen=True):
    """A copy does not wait for its learners, although they may have become voters."""

    def are_unanimous(self, members: Members, configured: frozenset[NodeId], decided: int) -> bool:
        return all(self.agrees(name, members, decided) for name in members.voters)


@mutant(breaks="stores never mix", world=rules.copy_beside_other_copies)
class FollowsUnlisted(BoundedReplica):
    """A copy joins any store that has begun with copies of the same original."""

    def follow_copies(self, ctx: Context, timeline: Timeline) -> None:
        own = self.disk.incarnation, self.admission.storage
        Replica.follow_copies(self, ctx, replace(timeline, copies=(own,)))


@mutant(breaks="stores never mix", world=rules.copy_beside_other_copies, has_reported=True)
class FollowsWithLongerLog(BoundedReplica):
    """A copy joins the new store although it has since learned more of the original's log."""

    def follow_copies(self, ctx: Context, timeline: Timeline) -> None:
        Replica.follow_copies(self, ctx, replace(timeline, base=self.decided))


@mutant(breaks="new ballots exceed the votes of all copies", world=rules.copies_with_old_vote)
class CopyKeepsOwnPromise(BoundedReplica):
    """The copies do not adopt the highest of their promises before they vote."""

    def follow_copies(self, ctx: Context, timeline: Timeline) -> None:
        Replica.follow_copies(self, ctx, replace(timeline, promised=Ballot()))


@mutant(breaks="one voter at a time", world=rules.copy_with_later_change)
class CopyKeepsLaterChange(BoundedReplica):
    """A copy keeps its vote for a change that builds on members which the new store never had."""

    def drop_later_changes(self) -> None:
        pass


# Bootstrap.


@mutant(breaks="agreement on members", world=rules.two_emptied_disks)
class BootstrapsWithMajority(FirstStart, frozen=True):
    """The first node creates a cluster once a majority has reported blank disks."""

    def is_complete(self, others: tuple[NodeId, ...]) -> bool:
        return 2 * (len(self.blank) + 1) > len(others) + 1


@mutant(breaks="agreement on members", world=rules.two_emptied_disks)
class CountsOldReports(FirstStart, frozen=True):
    """The first node counts a report of a blank disk that was meant for its own earlier disk."""

    def is_current(self, m: Greet) -> bool:
        return True


@mutant(breaks="no cluster without a request", world=rules.missing_volumes)
class BootstrapsUnasked(BoundedReplica):
    """A served node takes missing volumes for a first start, and creates a cluster."""

    def greeted_before_bootstrap(self, ctx: Context, src: NodeId, m: Greet) -> None:
        Replica.greeted_before_bootstrap(self, ctx, src, m)
        self.try_bootstrap(ctx)


# Changes of members.


@mutant(breaks="one voter at a time", world=worlds.removed_member)
class RemovesTwoVoters(BoundedReplica):
    """A single change removes two voters, so that the old and the new majority can be disjoint."""

    def on_remove_member(self, ctx: Context, src: NodeId, m: RemoveMember) -> None:
        if self.state is ReplicaState.LEADER:
            alone = tuple(member for member in self.members.all if member.name == self.me)
            self.propose(ctx, value_of(Members(self.members.version + 1, alone)))


@mutant(breaks="agreement on members", world=rules.rival_changes)
class ReportsSupersededChange(BoundedReplica):
    """A replica tells its host of a decided change of members that has no effect."""

    def deliver(self, ctx: Context, slot: int, value: bytes) -> None:
        Replica.deliver(self, ctx, slot, value)
        if members_in(value):
            ctx.output(MembersChanged(slot, value))


@mutant(breaks="each change takes effect", world=rules.two_removals)
class OverlapsChanges(BoundedReplica):
    """A leader begins a change of members before the change that it has proposed is decided."""

    def change_members(self, ctx: Context, members: Members) -> None:
        if self.target_slot == PROPOSED:
            self.target_slot = self.decided
        BoundedReplica.change_members(self, ctx, members)


@mutant(breaks="no stale read", world=rules.grown_from_one)
class KeepsOldQuorums(BoundedReplica):
    """A replica adopts new members, but still counts quorums among the old ones."""

    def adopt(self, ctx: Context, members: Members | None) -> None:
        quorums = self.quorums
        Replica.adopt(self, ctx, members)
        self.quorums = quorums


@mutant(breaks="no stale read", world=rules.grown_in_log)
class ForgetsChangesInLog(BoundedReplica):
    """After a start, a replica uses the members of its snapshot, and not those of its log."""

    def on_start(self, ctx: Context, recovered: bool) -> None:
        decided, self.decided = self.decided, self.snapshot.slot
        BoundedReplica.on_start(self, ctx, recovered)
        self.decided = decided


@mutant(breaks="no stale read", world=worlds.outdated_members)
class IgnoresInheritedChange(BoundedReplica):
    """A new leader treats a change of members that it finds in the log like any other value."""

    def lead_if_promised(self, ctx: Context) -> None:
        multi_paxos.Replica.lead_if_promised(self, ctx)


@mutant(breaks="log agreement", world=rules.gap_beyond_change)
class FillsSlotsBeyondInheritedChange(BoundedReplica):
    """A new leader trusts the promises of the old voters for slots after a change of members."""

    def lead_if_promised(self, ctx: Context) -> None:
        changes = [slot for slot, vote in self.reported.items() if members_in(vote.value)]
        multi_paxos.Replica.lead_if_promised(self, ctx)
        if changes and self.state is ReplicaState.LEADER:
            self.inherited_change = min(changes)


@mutant(breaks="log agreement", world=worlds.inherited_change)
class WritesBeyondInheritedChange(BoundedReplica):
    """A new leader proposes a write before it has decided the change that it found in the log."""

    def on_propose(self, ctx: Context, src: NodeId, m: Propose) -> None:
        multi_paxos.Replica.on_propose(self, ctx, src, m)


@mutant(breaks="no stale read", world=worlds.inherited_change)
class ReadsBeforeInheritedChange(BoundedReplica):
    """A new leader serves a read before it has decided the change that it found in the log."""

    def on_read_index(self, ctx: Context, src: NodeId, m: ReadIndex) -> None:
        multi_paxos.Replica.on_read_index(self, ctx, src, m)


@mutant(breaks="log agreement", world=worlds.inherited_change)
class SkipsSecondElection(BoundedReplica):
    """After deciding an inherited change, a leader skips the election by the new voters."""

    def decide_in_order(self, ctx: Context) -> None:
        multi_paxos.Replica.decide_in_order(self, ctx)
        if self.decided >= self.inherited_change:
            self.inherited_change = 0
