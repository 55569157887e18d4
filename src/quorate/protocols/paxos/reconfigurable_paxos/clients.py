"""The clients with which worlds test the reads of Reconfigurable Multi-Paxos."""

import enum

from quorate.kernel import Ballot, Context, Majority, Message, NodeId
from quorate.protocols.paxos.multi_paxos import Chosen, Client, ReadIndex, ReadIndexReady


class Reader(Client):
    """Proposes values like `Client`, and reads after each of them has been acknowledged.

    The tag of a read is the slot of the client's last acknowledged write.
    """

    reads_at: tuple[NodeId, ...] = ()  # each read goes to any one of these replicas
    reads_first: bool = False  # also reads when it starts, without waiting for its first write
    acknowledged: int = 0  # the slot of its last acknowledged write, which may precede the run

    def on_start(self, ctx: Context, recovered: bool) -> None:
        if self.count:
            super().on_start(ctx, recovered)
        if self.reads_first:
            self.choose_replica(ctx)

    def on_chosen(self, ctx: Context, src: NodeId, m: Chosen) -> None:
        done = self.done
        super().on_chosen(ctx, src, m)
        if self.done > done and self.reads_at:
            self.acknowledged = m.slot
            self.choose_replica(ctx)

    def choose_replica(self, ctx: Context) -> None:
        """Begin a read at one of the replicas. The checker tries each of them."""
        if len(self.reads_at) == 1:
            return self.read(ctx, self.reads_at[0], self.acknowledged)
        ctx.choose(f"replica for read {self.done}", self.reads_at)

    def on_choice(self, ctx: Context, key: str, value: int | str) -> None:
        self.read(ctx, str(value), self.acknowledged)

    def read(self, ctx: Context, replica: NodeId, tag: int) -> None:
        """Begin a read at `replica`. The read must see the write in the slot `tag`."""
        ctx.send(replica, ReadIndex(tag))


class UnconfirmedRead(Message, frozen=True):
    """Client → leader: respond to the read `tag` at once, without asking the followers."""

    tag: int


class GetBallot(Message, frozen=True):
    """Client → replica: asks for the highest ballot that it has promised, to confirm a read."""

    tag: int


class BallotReport(Message, frozen=True):
    """Voter → client: the id of its disk, its store and its ballot. The response to
    `UnconfirmedRead` also has the ids of the leader's `voters`, and the `slot` of the read."""

    tag: int
    acceptor: NodeId
    store_id: int
    ballot: Ballot
    voters: tuple[NodeId, ...] = ()
    slot: int | None = None


class ConfirmingReader(Reader):
    """Reads in one round trip: it asks the followers for their ballots while the leader responds.

    A served client asks only as many followers as it needs. This client asks all, and any of their
    reports may be delayed forever, so the checker tries every such choice. A test compares the rule
    in this class with that of the served client, which cannot import a protocol.
    """

    cluster: tuple[NodeId, ...] = ()  # the replicas that it can reach
    reports: frozenset[BallotReport] = frozenset()

    def read(self, ctx: Context, replica: NodeId, tag: int) -> None:
        ctx.send(replica, UnconfirmedRead(tag))
        ctx.broadcast([name for name in self.cluster if name != replica], GetBallot(tag))

    def on_ballot_report(self, ctx: Context, src: NodeId, m: BallotReport) -> None:
        self.reports |= {m}
        for leader in sorted(self.reports, key=lambda each: (each.acceptor, each.tag)):
            if leader.slot is not None and self.is_confirmed(leader):
                ctx.output(ReadIndexReady(leader.tag, leader.slot))

    def is_confirmed(self, leader: BallotReport) -> bool:
        """Return whether a majority of the leader's voters supports the leader's response."""
        # A successor needs the promise of one of them, which would then report a higher ballot. A
        # removed member or a replaced disk may still have the leader's ballot, but a successor does
        # not need their promises.
        supporters = {report.acceptor for report in self.reports if self.supports(report, leader)}
        return Majority(leader.voters).won(frozenset(supporters).intersection(leader.voters))

    def supports(self, report: BallotReport, leader: BallotReport) -> bool:
        """Return whether a report shows that its sender had promised nothing to a successor of the
        leader when the read began."""
        # A report for an earlier read may be from before an election. A replica of another store
        # may have the same name and the same ballot, but knows nothing of this store's promises.
        return (
            report.tag == leader.tag
            and report.ballot == leader.ballot
            and report.store_id == leader.store_id
        )


class ReadPath(enum.StrEnum):
    """How the client of a world reads."""

    READ_INDEX = "read_index"
    """The leader asks a quorum to confirm that it still leads."""
    ONE_ROUND_TRIP = "one_round_trip"
    """The leader responds at once, and the client asks the followers to confirm the response."""


READERS: dict[ReadPath, type[Reader]] = {
    ReadPath.READ_INDEX: Reader,
    ReadPath.ONE_ROUND_TRIP: ConfirmingReader,
}
