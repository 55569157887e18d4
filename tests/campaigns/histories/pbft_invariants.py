"""The invariants from which the safety of PBFT follows, checked after each step of a history.

A mistake seldom makes two replicas execute different batches, because the faulty replica must also
tell just the right lies. So these checks assume that it has voted for everything. They compare
each correct replica with a record of all that the correct replicas have ever sent.
"""

from collections import Counter, defaultdict

from campaigns.histories.history import require
from quorate.kernel import Message, NodeId, Output
from quorate.properties.replication import Committed, Learned
from quorate.protocols.byzantine.pbft import messages as m
from quorate.protocols.byzantine.pbft.checkpoint_votes import CheckpointId, checkpoint_id
from quorate.protocols.byzantine.pbft.replica import Replica
from quorate.protocols.byzantine.pbft.state import Snapshot, Vote, batch_digest

STAMP_ERROR_MAX_MS = 120_000
"""More than a history lasts, and far less than the adversary's false stamps are off."""


class Ledger:
    """What the correct replicas have voted for and executed. One replica is faulty."""

    def __init__(self, group: m.Group, faulty: NodeId, reached: Counter[str]) -> None:
        self._group = group
        self._faulty = faulty
        self._reached = reached
        # The correct replicas in a quorum, computed without the code that is being tested.
        self._quorum = (len(group.nodes) + 1) // 2
        self._accepted: dict[tuple[int, int], dict[NodeId, bytes]] = defaultdict(dict)
        self._prepares: dict[NodeId, set[tuple[int, bytes]]] = defaultdict(set)
        self._committers: dict[tuple[int, Vote], set[NodeId]] = defaultdict(set)
        self._chosen: dict[int, Vote] = {}  # the first vote for which a quorum may have commits
        self._commits: dict[NodeId, dict[int, Vote]] = defaultdict(dict)  # the latest of each
        self._views = Counter[NodeId]()  # the highest view that each replica has been in
        self.view_changes: dict[int, dict[NodeId, m.ViewChangeBody]] = defaultdict(dict)
        self._starts: dict[tuple[NodeId, int], m.ViewStart] = {}
        self._states = {0: Snapshot()}
        self._holders: dict[CheckpointId, set[NodeId]] = defaultdict(set)
        self._read_floors: dict[tuple[NodeId, NodeId, int], int] = {}

    def note_read(self, replica: NodeId, client: NodeId, read: m.Read) -> None:
        """Note the last committed batch that a replica has prepared when a read arrives."""
        committed = [seq for seq in self._commits[replica] if seq in self._chosen]
        self._read_floors.setdefault((replica, client, read.timestamp), max(committed, default=0))

    def forget_disk(self, name: NodeId) -> None:
        """Expect nothing more of a replica's log. All that it has sent still counts."""
        self._views[name] = 0
        self._prepares[name].clear()
        self._commits[name].clear()
        for replica, view in list(self._starts):
            if replica == name != self._group.primary(view):
                del self._starts[replica, view]

    def note_abstainer(self, name: NodeId, message: Message) -> None:
        """Note a message of a replica that abstains, whose log need not be complete."""
        if isinstance(message, m.Checkpoint):
            self._holders[message.seq, message.digest].add(name)
        elif isinstance(message, m.ViewChange):
            body = message.sealed.content
            self.view_changes[body.view].setdefault(name, body)

    def admit_disk(self, replica: Replica) -> None:
        """Count the votes that a replica has logged while it abstained, as it does from now on."""
        for seq, votes in replica.pre_prepared.sorted():
            for vote in votes:
                self._check_vote(replica.me, seq, vote)
        for seq, vote in replica.prepared.sorted():
            self._check_commit(replica.me, seq, vote)

    def check_output(self, output: Output) -> None:
        """Check an output of a correct replica."""
        if isinstance(output, Committed | Learned):
            chosen = self._chosen.get(output.seq)
            require(chosen and chosen.digest == output.digest, "only a committed batch is executed")

    def check_message(self, replica: Replica, to: NodeId, message: Message) -> None:
        """Check a message of the step that has led to the state `replica`."""
        match message:
            case m.PrePrepare(view, seq, digest) | m.Prepare(view, seq, digest):
                self._prepares[replica.me].add((seq, digest))
                self._check_vote(replica.me, seq, Vote(view, digest))
            case m.Commit(view, seq, digest):
                self._check_commit(replica.me, seq, Vote(view, digest))
            case m.NewView(view, _, start):
                for seq, digest in enumerate(start.digests, start.seq + 1):
                    self._check_vote(replica.me, seq, Vote(view, digest))
            case m.ViewChange(sealed):
                self._check_view_change(replica.me, sealed.content)
            case m.Checkpoint(seq, digest):
                self._holders[seq, digest].add(replica.me)
            case m.ReadReply(timestamp, result) if result is not None:
                floor = self._read_floors.get((replica.me, to, timestamp))
                is_fresh = floor is not None and replica.state.seq >= floor
                require(is_fresh and not replica.host.restoring, "no stale read")

    def _check_vote(self, name: NodeId, seq: int, vote: Vote) -> None:
        require(vote.view >= self._views[name], "no vote in a view that was left")
        first = self._accepted[vote.view, seq].setdefault(name, vote.digest)
        require(first == vote.digest, "one vote for a view and sequence number")
        primary = self._group.primary(vote.view)
        is_proposed = self._accepted[vote.view, seq].get(primary) == vote.digest
        require(is_proposed or primary == self._faulty, "only the primary proposes")
        chosen = self._chosen.get(seq)
        if chosen is not None and vote.view > chosen.view:
            require(vote.digest == chosen.digest, "later views keep a committed batch")

    def _check_commit(self, name: NodeId, seq: int, vote: Vote) -> None:
        self._check_vote(name, seq, vote)
        votes = list(self._accepted[vote.view, seq].values()).count(vote.digest)
        require(votes >= self._quorum, "a quorum has voted for a prepared batch")
        self._commits[name][seq] = vote
        self._committers[seq, vote].add(name)
        if len(self._committers[seq, vote]) >= self._quorum:
            require(self._chosen.setdefault(seq, vote).digest == vote.digest, "replica agreement")

    def _check_view_change(self, name: NodeId, body: m.ViewChangeBody) -> None:
        self.view_changes[body.view].setdefault(name, body)  # the oldest is the most dangerous
        prepared = {each for each in self._commits[name].items() if each[0] > body.stable}
        require(prepared == {*body.prepared}, "a view change reports every prepared batch")
        reported = {(seq, vote.digest) for seq, vote in body.pre_prepared}
        voted = {(seq, digest) for seq, digest in self._prepares[name] if seq > body.stable}
        require(voted <= reported, "a view change reports every vote")

    def check_step(self, before: Replica, after: Replica) -> None:
        """Check the state of a correct replica after a step."""
        require(after.view >= self._views[after.me], "the view never decreases")
        self._views[after.me] = after.view
        if after.state is not before.state:
            self.check_state(after.state)
        if after.stable_seq != before.stable_seq:
            holders = self._holders[checkpoint_id(after.checkpoints[after.stable_seq])]
            require(len(holders) >= self._quorum, "a quorum has a stable checkpoint")
        if after.view and not after.leaving:
            if (after.me, after.view) not in self._starts:
                self._check_view_start(after)
            start = self._starts.setdefault((after.me, after.view), after.view_start)
            require(start == after.view_start, "a view starts once")
        if after.batches is not before.batches:
            self._check_batches(before, after)

    def check_state(self, state: Snapshot) -> None:
        """Check the state that a correct replica has reached."""
        require(not state.seq or state.seq in self._chosen, "agreement on states")
        require(self._states.setdefault(state.seq, state) == state, "agreement on states")

    def _check_view_start(self, replica: Replica) -> None:
        start = replica.view_start
        primary = self._group.primary(replica.view)
        is_proposed = self._starts.get((primary, replica.view)) == start
        require(is_proposed or primary in (self._faulty, replica.me), "only the primary proposes")
        self.check_start(replica.view, start)
        if start.seq > replica.state.seq:
            self._reached["views that start from a missing checkpoint"] += 1
        if any(seq > start.seq and v.view < replica.view - 1 for seq, v in self._chosen.items()):
            self._reached["committed batches that outlast several views"] += 1

    def check_start(self, view: int, start: m.ViewStart) -> None:
        """Check a start of a view that a correct replica accepts."""
        require(len(self.view_changes[view]) >= self._quorum, "a quorum asks for a new view")
        is_true = (
            start.checkpoint == m.ViewStart().checkpoint
            or self._holders[start.seq, start.checkpoint]
        )
        require(is_true, "a view starts from a true checkpoint")
        digests = dict(enumerate(start.digests, start.seq + 1))
        for seq, vote in self._chosen.items():
            if seq > start.seq and vote.view < view:
                require(digests.get(seq) == vote.digest, "later views keep a committed batch")

    def _check_batches(self, before: Replica, after: Replica) -> None:
        for name in after.batches.keys() - before.batches.keys():
            stamp = after.stamps.get(name)
            require(batch_digest(after.batches[name], stamp) == name, "a batch matches its digest")
            if clock := self._group.clock:
                is_true = (
                    stamp is not None
                    and stamp == clock.stamp(stamp.time_ms, stamp.extension_ms)
                    and abs(stamp.time_ms) + stamp.extension_ms < STAMP_ERROR_MAX_MS
                )
                require(is_true, "a batch has a true stamp")
