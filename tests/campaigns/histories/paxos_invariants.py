"""The safety properties of one store of Reconfigurable Multi-Paxos, checked after each step.

A mistake seldom leads to two values in one slot, because several more faults must follow. So this
module also checks the invariants from which agreement follows, such as that a quorum consists of
the disks that the members name. It compares each replica with a record of all that was ever sent
and decided. That record knows disks by their own names, and not by the protocol's ids.
"""

from collections import Counter, defaultdict

from campaigns.histories.history import require
from campaigns.histories.paxos_host import Host, Step, Volume
from quorate.kernel import Ballot, Emit, Message, NodeId, Output, Receive, Send
from quorate.properties.log import Decided
from quorate.protocols.paxos.multi_paxos import (
    Accept,
    Accepted,
    Chosen,
    HeartbeatAck,
    Leading,
    Prepare,
    Promise,
    ReadIndexReady,
    ReplicaState,
)
from quorate.protocols.paxos.reconfigurable_paxos import (
    Members,
    MembersChanged,
    PreVoteGranted,
    Replica,
    members_in,
)
from quorate.store.api.messages import BallotReport

QUORUM_OF_DISKS = "a quorum consists of the disks that the members name"


class Ledger:
    """The true history of one store.

    Attributes:
        log: The decided values, from slot 1 on.
        members: The members after each slot, from slot 0 on.
        volumes: The one volume on which each disk may vote.
        outdated_disks: The disks that have been told that they are outdated.
    """

    def __init__(self, first_members: Members, reached: Counter[str]) -> None:
        self._reached = reached
        self.log: list[bytes] = []
        self.members = [first_members]
        self.volumes: dict[str, Volume] = {}
        self.outdated_disks: set[str] = set()
        self._moved: tuple[bytes, ...] = ()  # what the original of this store had acknowledged
        self._proposals: dict[int, dict[Ballot, bytes]] = defaultdict(dict)  # by slot
        self._chosen_at: dict[int, Ballot] = {}
        self._reported: dict[Ballot, set[tuple[int, bytes]]] = defaultdict(set)
        self._inherited: dict[Ballot, int] = {}  # the first change that a leader proposed again
        self._changes: dict[tuple[Ballot, int], int] = {}  # the slot of each proposed version

        # The disks that have sent each response.
        self._acceptors: dict[tuple[int, Ballot], set[str]] = defaultdict(set)  # by slot
        self._electors: dict[Ballot, set[str]] = defaultdict(set)
        self._confirmers: dict[tuple[int, Ballot], set[str]] = defaultdict(set)  # by probe
        self._granters: dict[tuple[NodeId, Ballot], set[str]] = defaultdict(set)  # by candidate
        self._candidates: dict[Ballot, str] = {}

        # By disk.
        self._promised: dict[str, Ballot] = {}  # to other replicas
        self._recorded: dict[str, Ballot] = {}  # also as a learner
        self._votes: dict[str, dict[int, Ballot]] = defaultdict(dict)  # by slot
        self._learned = Counter[str]()  # the highest slot that the disk has ever decided

    def fork(self, slot: int, moved: tuple[bytes, ...]) -> Ledger:
        """Return the ledger of copies that have decided `slot`, and must keep the log `moved`."""
        fork = Ledger(self.members[0], self._reached)
        fork.log = self.log[:slot]
        fork.members = self.members[: slot + 1]
        fork._moved = moved
        return fork

    @property
    def acknowledged(self) -> tuple[bytes, ...]:
        """The log up to the last value of a client, which a read that begins now must see."""
        end = len(self.log)
        while end and (not self.log[end - 1] or members_in(self.log[end - 1])):
            end -= 1
        return max(tuple(self.log[:end]), self._moved, key=len)

    def is_copy(self, host: Host) -> bool:
        """Return whether a replica runs on a copy that still has the name of its original."""
        return self.volumes.setdefault(host.actor.disk.name, host.volume) is not host.volume

    def check_step(self, step: Step) -> None:
        """Check the outputs and the messages of a step, and the state to which it has led."""
        is_elected = False
        for effect in step.effects:
            if type(effect) is Emit:
                is_elected |= type(effect.output) is Leading
                self._check_output(step, effect.output)
            elif type(effect) is Send:
                self._check_message(step, effect.msg, is_elected)
        self._check_state(step.host, step.before)

    # Outputs.

    def _check_output(self, step: Step, output: Output) -> None:
        replica = step.host.actor
        match output:
            case Decided(slot, value):
                stored = replica.votes[slot].value
                require(value == (b"" if members_in(stored) else stored), "log validity")
                if slot > len(self.log):
                    self._append(slot, stored)
                require(stored == self.log[slot - 1], "log agreement")
            case MembersChanged(slot, value) if slot <= len(self.log):
                require(members_in(value) == self.members[slot], "agreement on members")
            case ReadIndexReady(tag, slot):
                self._reached["reads"] += 1
                require(slot >= tag, "no stale read")
                probes = (step.before.probe, replica.probe)  # the step may begin the next one
                disks = (self._confirmers[probe, replica.promised] for probe in probes)
                require(any(_is_quorum(replica, each) for each in disks), QUORUM_OF_DISKS)
            case Leading(ballot):
                self._reached["elections"] += 1
                self._check_election(replica, ballot)

    def _append(self, slot: int, value: bytes) -> None:
        require(slot == len(self.log) + 1, "slots are decided in order")
        require(self._moved[slot - 1 : slot] in ((), (value,)), "a move loses no write")
        old = self.members[-1]
        ballots = [
            ballot
            for ballot, proposed in self._proposals[slot].items()
            if proposed == value and is_majority(old, self._acceptors[slot, ballot])
        ]
        require(ballots, QUORUM_OF_DISKS)
        self._chosen_at[slot] = min(ballots)
        new = members_in(value) or old
        if new.version <= old.version:  # of two leaders' changes, only the first takes effect
            new = old
        else:
            self._reached["changes of members"] += 1
            require(new.version == old.version + 1, "each change builds on the previous one")
            require(len(voting_disks(old) ^ voting_disks(new)) <= 1, "one voter at a time")
        self.log.append(value)
        self.members.append(new)

    def _check_election(self, replica: Replica, ballot: Ballot) -> None:
        require(_is_quorum(replica, self._electors[ballot]), QUORUM_OF_DISKS)
        self._promised[replica.disk.name] = ballot
        changes = {slot for slot, value in self._reported[ballot] if members_in(value)}
        if sum(slot > replica.decided for slot in changes) > 1:
            self._reached["elections with several undecided changes"] += 1

    # Messages.

    def _check_message(self, step: Step, message: Message, is_elected: bool) -> None:
        replica = step.host.actor
        disk = step.before.disk.name
        match message:
            case Accept(ballot, slot, value):
                if ballot not in self._proposals[slot]:
                    self._proposals[slot][ballot] = value
                    self._check_proposal(replica, message, is_elected)
                require(self._proposals[slot][ballot] == value, "one value for a ballot and slot")
            case Accepted(ballot, slot):
                self._note_promise(step, ballot)
                self._acceptors[slot, ballot].add(disk)
                self._votes[disk][slot] = ballot
            case HeartbeatAck(ballot, probe):
                self._note_promise(step, ballot)
                self._confirmers[probe, ballot].add(disk)
            case Promise(ballot, votes):
                self._note_promise(step, ballot)
                self._check_promise(step, message)
                self._electors[ballot].add(disk)
                self._reported[ballot].update((slot, vote.value) for slot, vote in votes)
            case PreVoteGranted(ballot) if type(step.event) is Receive:
                self._granters[step.event.src, ballot].add(disk)
            case Prepare(ballot):
                self._check_candidate(step, ballot)
            case Chosen(slot, value):
                require(self.log[slot - 1 : slot] == [value], "an acknowledged value is in the log")

    def _note_promise(self, step: Step, ballot: Ballot) -> None:
        self.check_voter(step.host, step.before)
        disk = step.before.disk.name
        require(ballot >= self._promised.get(disk, ballot), "a voter keeps its promises")
        self._promised[disk] = ballot

    def _check_promise(self, step: Step, promise: Promise) -> None:
        match step.event:
            case Receive(_, Prepare(_, after)):
                asked = {slot for slot in self._votes[step.before.disk.name] if slot > after}
                require(asked <= dict(promise.votes).keys(), "a promise reports every vote")

    def _check_candidate(self, step: Step, ballot: Ballot) -> None:
        replica = step.host.actor
        disk = replica.disk.name
        require(self._candidates.setdefault(ballot, disk) == disk, "a ballot belongs to one disk")
        match step.event:
            case Receive(_, PreVoteGranted(asked)):
                require(_is_quorum(replica, self._granters[replica.me, asked]), QUORUM_OF_DISKS)

    def _check_proposal(self, replica: Replica, m: Accept, is_elected: bool) -> None:
        disk = replica.disk.name
        require(self._candidates.get(m.ballot, disk) == disk, "a ballot belongs to one disk")
        if m.slot in self._chosen_at and m.ballot > self._chosen_at[m.slot]:
            require(m.value == self.log[m.slot - 1], "later ballots propose the chosen value")
        # The slots after an earlier leader's change belong to voters that this leader has not
        # asked, and that may have chosen values there.
        is_prepared = m.slot <= self._inherited.get(m.ballot, m.slot)
        require(is_prepared, "a leader proposes only in slots whose voters it has asked")
        new = members_in(m.value)
        if new is not None and is_elected:
            self._inherited[m.ballot] = m.slot
        elif new is not None:
            first = self._changes.setdefault((m.ballot, new.version), m.slot)
            require(first == m.slot, "a leader makes one change at a time")
            self._check_change(replica.members, new, m.ballot)

    def _check_change(self, old: Members, new: Members, ballot: Ballot) -> None:
        previous = self.members.index(old)
        informed = {disk for disk in voting_disks(new) if self._learned[disk] >= previous}
        joining = voting_disks(new) - voting_disks(old)
        is_known = is_majority(new, informed) and joining <= informed
        require(is_known, "the new voters know the previous change of members")
        is_recorded = all(self._recorded[disk] >= ballot for disk in joining)
        require(is_recorded, "a new voter has recorded the ballot of its leader")

    # States.

    def check_voter(self, host: Host, replica: Replica) -> None:
        """Check a replica whose promise, vote or ballot is being counted."""
        disk = replica.disk.name
        require(disk in voting_disks(replica.members), "only an admitted disk votes")
        require(not self.is_copy(host), "a copy never votes")
        require(disk not in self.outdated_disks, "an outdated disk does not vote")
        require(
            replica.promised >= self._promised.get(disk, Ballot()), "a voter keeps its promises"
        )
        for slot, ballot in self._votes[disk].items():
            if slot > replica.decided:
                vote = replica.votes.get(slot)
                is_kept = vote and (
                    vote.ballot >= ballot or [vote.value] == self.log[slot - 1 : slot]
                )
                require(is_kept, "a voter keeps its votes")

    def _check_state(self, host: Host, before: Replica) -> None:
        after = host.actor
        log = host.applied.log
        require(after.promised >= before.promised, "the promised ballot never decreases")
        require(before.decided <= after.decided <= len(log), "the host gets every decided slot")
        require(after.snapshot.slot <= after.decided, "only decided slots are truncated")
        if after.state is not before.state and after.state is not ReplicaState.FOLLOWER:
            self.check_voter(host, after)  # it counts its own promise
        require(after.ready or after.state is ReplicaState.FOLLOWER, "only an admitted disk votes")
        if after.members.version or after.decided:
            is_current = after.members == self.members[after.decided]
            require(is_current, "equal decisions mean equal members")
            require(host.applied.members or not after.served, "the host knows the members")
        if after.timeline is not before.timeline or after.snapshot is not before.snapshot:
            require(log == tuple(self.log[: len(log)]) or not after.served, "log agreement")
            stored = members_in(after.snapshot.state)
            is_true = stored == self.members[after.snapshot.slot]
            require(is_true or after.snapshot.slot == 0, "a snapshot has its members")
            if stored and stored != before.members and after.decided > before.decided:
                self._reached["snapshots with other members"] += 1
        if not self.is_copy(host):
            disk = after.disk.name
            self._learned[disk] = max(self._learned[disk], after.decided)
            self._recorded[disk] = after.promised

    def check_direct_reads(self, hosts: list[Host]) -> None:
        """Check each read in one round trip that these replicas would confirm at this moment."""
        reports = {host: _report(host.actor) for host in hosts if host.actor.reported_ballot}
        for host, report in reports.items():
            leader = host.actor
            self.check_voter(host, leader)
            if leader.read_barrier is not None and report.is_confirmed_by(reports.values()):
                same = (each for each in reports if reports[each].ballot == report.ballot)
                disks = {each.actor.disk.name for each in same}
                require(_is_quorum(leader, disks), QUORUM_OF_DISKS)
                slot = max(leader.decided, leader.read_barrier)
                require(slot >= len(self.acknowledged), "no stale read")


def _report(replica: Replica) -> BallotReport:
    ballot = replica.reported_ballot or Ballot()
    store_id, voters = replica.timeline.store_id, replica.members.voter_ids
    return BallotReport(0, replica.acceptor, store_id, (ballot.round, ballot.proposer), voters)


def voting_disks(members: Members) -> set[str]:
    """Return the names of the disks that the members name as voters."""
    return {member.disk for member in members.all if member.votes}


def is_majority(members: Members, disks: set[str]) -> bool:
    """Return whether these disks are a majority of those that the members name as voters."""
    return 2 * len(disks & voting_disks(members)) > len(members.voters)


def _is_quorum(replica: Replica, responders: set[str]) -> bool:
    return is_majority(replica.members, {replica.disk.name, *responders})
