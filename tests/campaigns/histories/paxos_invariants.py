"""The safety properties of Reconfigurable Multi-Paxos, checked after each step of a history.

A mistake seldom leads to two values in one slot, because several more faults must follow. So this
module also checks the invariants from which agreement follows, such as that a voter has forgotten
nothing. It compares each replica with a record of all that was ever sent and decided.
"""

from __future__ import annotations

from collections import Counter, defaultdict

from campaigns.histories.history import require
from campaigns.histories.paxos_host import Host
from quorate.kernel import Ballot, Message, NodeId, Output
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
)
from quorate.protocols.paxos.reconfigurable_paxos import (
    Members,
    MembersChanged,
    Replica,
    members_in,
)


class Ledger:
    """The true history of one store.

    Attributes:
        log: The decided values, from slot 1 on.
        members: The members after each slot, from slot 0 on. Empty until the cluster is created.
        outdated_disks: The disks that a peer has told to be outdated.
    """

    def __init__(self, reached: Counter[str]) -> None:
        self._reached = reached
        self.log: list[bytes] = []
        self.members: list[Members] = []
        self.outdated_disks: set[str] = set()
        self._joined: set[Members | None] = set()  # with which nodes have begun an empty log
        self._proposals: dict[int, dict[Ballot, bytes]] = defaultdict(dict)  # by slot
        self._acceptors: dict[tuple[int, Ballot], set[NodeId]] = defaultdict(set)
        self._chosen_at: dict[int, Ballot] = {}
        self._electors: dict[Ballot, set[NodeId]] = defaultdict(set)
        self._reported: dict[Ballot, set[tuple[int, bytes]]] = defaultdict(set)
        self._inherited: dict[Ballot, int] = {}  # the first change that a leader proposed again
        self._changes: dict[tuple[Ballot, int], int] = {}  # the slot of each proposed version
        self._promised: dict[str, Ballot] = {}  # by disk
        self._votes: dict[str, dict[int, Ballot]] = defaultdict(dict)  # by disk and slot
        self._learned = Counter[NodeId]()  # the highest slot that each node has ever decided

    def fork(self, slot: int) -> Ledger:
        """Return the ledger of a cluster of copies, the latest of which has decided `slot`."""
        fork = Ledger(self._reached)
        fork.log = self.log[:slot]
        fork.members = self.members[: slot + 1]
        fork._joined = self._joined
        return fork

    # Outputs.

    def check_output(self, replica: Replica, output: Output) -> None:
        """Check an output of the step that has led to the state `replica`."""
        match output:
            case Decided(slot, value):
                stored = replica.votes[slot].value
                require(value == (b"" if members_in(stored) else stored), "log validity")
                if slot > len(self.log):
                    self._append(slot, stored)
                require(stored == self.log[slot - 1], "log agreement")
            case MembersChanged(slot, value) if slot <= len(self.log):
                require(members_in(value) in self.members[slot:], "agreement on members")
                if not slot:
                    self._joined.add(members_in(value))
            case ReadIndexReady(tag, slot):
                self._reached["reads"] += 1
                require(slot >= tag, "no stale read")
            case Leading(ballot):
                self._reached["elections"] += 1
                self._check_election(replica, ballot)

    def _append(self, slot: int, value: bytes) -> None:
        require(self.members and slot == len(self.log) + 1, "slots are decided in order")
        old = self.members[-1]
        ballots = [
            ballot
            for ballot, proposed in self._proposals[slot].items()
            if proposed == value and _is_majority(old, self._acceptors[slot, ballot])
        ]
        require(ballots, "a majority of the slot's voters has accepted a decided value")
        self._chosen_at[slot] = min(ballots)
        new = members_in(value) or old
        if new.version <= old.version:  # of two leaders' changes, only the first takes effect
            new = old
        else:
            self._reached["changes of members"] += 1
            require(new.version == old.version + 1, "agreement on members")
            require(len(_voting_disks(old) ^ _voting_disks(new)) <= 1, "one voter at a time")
        self.log.append(value)
        self.members.append(new)

    def _check_election(self, replica: Replica, ballot: Ballot) -> None:
        electors = self._electors[ballot]
        if not _is_majority(replica.members, electors):
            self.check_voter(replica)
        require(
            _is_majority(replica.members, {replica.me, *electors}), "a majority elects a leader"
        )
        self._promised[replica.disk.name] = ballot
        changes = {slot for slot, value in self._reported[ballot] if members_in(value)}
        if sum(slot > replica.decided for slot in changes) > 1:
            self._reached["elections with several undecided changes"] += 1

    # Messages.

    def check_message(self, replica: Replica, message: Message, is_elected: bool) -> None:
        """Check a message of a step. `is_elected` says whether the step has won an election."""
        match message:
            case Accept(ballot, slot, value):
                if ballot not in self._proposals[slot]:
                    self._proposals[slot][ballot] = value
                    self._check_proposal(replica, message, is_elected)
                require(self._proposals[slot][ballot] == value, "one value for a ballot and slot")
            case Accepted(ballot, slot):
                self._note_promise(replica, ballot)
                self._acceptors[slot, ballot].add(replica.me)
                self._votes[replica.disk.name][slot] = ballot
            case Prepare() if replica.me in replica.members.voters:  # it counts its own promise
                require(replica.ready, "only an admitted disk votes")
            case HeartbeatAck(ballot):
                self._note_promise(replica, ballot)
            case Promise(ballot, votes):
                self._note_promise(replica, ballot)
                self._electors[ballot].add(replica.me)
                self._reported[ballot].update((slot, vote.value) for slot, vote in votes)
            case Chosen(slot, value):
                require(self.log[slot - 1 : slot] == [value], "an acknowledged value is in the log")

    def _note_promise(self, replica: Replica, ballot: Ballot) -> None:
        require(
            ballot >= self._promised.get(replica.disk.name, ballot), "a voter keeps its promises"
        )
        self._promised[replica.disk.name] = ballot

    def _check_proposal(self, replica: Replica, m: Accept, is_elected: bool) -> None:
        require(m.ballot.proposer == replica.me, "a leader uses only its own ballot")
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
            # Otherwise majorities that are two changes apart could be active together.
            previous = self.members.index(replica.members)
            informed = {name for name in new.voters if self._learned[name] >= previous}
            joining = {*new.voters} - {*replica.members.voters}
            is_known = _is_majority(new, informed) and joining <= informed
            require(is_known, "the new voters know the previous change of members")

    def check_promise(self, replica: Replica, request: Prepare, promise: Promise) -> None:
        """Check that a promise reports all votes of its disk that the candidate has asked for."""
        reported = dict(promise.votes)
        asked = [slot for slot in self._votes[replica.disk.name] if slot > request.after]
        require(all(slot in reported for slot in asked), "a promise reports every vote")

    # States.

    def check_voter(self, replica: Replica) -> None:
        """Check a replica whose promise, vote or ballot is being counted."""
        members = replica.members
        require(replica.disk.name in _voting_disks(members), "only an admitted disk votes")
        require(replica.disk.name not in self.outdated_disks, "an outdated disk does not vote")
        require(members in self.members[replica.decided :], "a voter knows the members")
        promised = self._promised.get(replica.disk.name, Ballot())
        require(replica.promised >= promised, "a voter keeps its promises")
        for slot, ballot in self._votes[replica.disk.name].items():
            if slot > replica.decided:
                vote = replica.votes.get(slot)
                is_kept = vote and (
                    vote.ballot >= ballot or [vote.value] == self.log[slot - 1 : slot]
                )
                require(is_kept, "a voter keeps its votes")

    def check_confirmed(self, before: Replica, after: Replica, confirmers: set[NodeId]) -> None:
        """Check a step in which a replica on its original disk has become ready to vote."""
        versions = range(before.members.version, after.members.version + 1)
        known = [members for members in self.members if members.version in versions]
        is_confirmed = any(_is_majority(members, confirmers) for members in known)
        require(is_confirmed, "a majority confirms a disk after each start")

    def check_step(self, host: Host, before: Replica, after: Replica) -> None:
        """Check the state of a replica after a step whose outputs its host has handled."""
        require(after.promised >= before.promised, "the promised ballot never decreases")
        require(after.members.version >= before.members.version, "older members never return")
        require(
            before.decided <= after.decided <= host.applied.slot, "the host gets every decided slot"
        )
        require(after.snapshot.slot <= after.decided, "only decided slots are truncated")
        require(after.timeline.store_id == host.store_id, "the host knows its store")
        self._learned[after.me] = max(self._learned[after.me], after.decided)
        if after.members is not before.members:
            is_decided = after.members in (*self.members[: after.decided + 1], *self._joined)
            require(is_decided, "members take effect only after their slot")
            require(host.applied.state or not after.served, "the host knows the members")
        if after.snapshot is not before.snapshot and after.members.version:
            stored = members_in(after.snapshot.state)
            later = self.members[after.snapshot.slot :]
            is_true = stored in (later if stored in self._joined else later[:1])
            require(is_true, "a snapshot has its members")

    def check_direct_reads(self, replicas: list[Replica]) -> None:
        """Check each read in one round trip that these replicas would confirm at this moment."""
        for leader in replicas:
            if leader.reported_ballot is not None and leader.read_barrier is not None:
                supporters = {each.me for each in replicas if _report(each) == _report(leader)}
                if _is_majority(leader.members, supporters):
                    slot = max(leader.decided, leader.read_barrier)
                    require(slot >= self.last_write, "no stale read")

    @property
    def last_write(self) -> int:
        """The last slot with a client's value, which a read that begins now must see."""
        slots = range(len(self.log), 0, -1)
        return next((s for s in slots if self.log[s - 1] and not members_in(self.log[s - 1])), 0)


def _report(replica: Replica) -> tuple[int, Ballot | None]:
    return replica.timeline.store_id, replica.reported_ballot


def _voting_disks(members: Members) -> set[str]:
    return {member.disk for member in members.all if member.votes}


def _is_majority(members: Members, names: set[NodeId]) -> bool:
    return 2 * len(names.intersection(members.voters)) > len(members.voters)
