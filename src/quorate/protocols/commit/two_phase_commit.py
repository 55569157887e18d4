"""Two-phase commit: all participants commit a transaction, or all abort it.

In phase 1, the coordinator asks each participant to prepare and vote. In phase 2, it commits if the
votes are unanimous, aborts otherwise, and notifies all. A prepared participant has to wait for the
outcome, and blocks if the coordinator does not recover. The numbers in the code are the steps and
the failures on the lecture's slides. In a run, the coordinator is tm (transaction manager), and the
participants are rm1… (resource managers). `gray_lamport_commit` is the variant with 3n - 1
messages.

Source: Gray, Notes on Data Base Operating Systems, 1978, section 5.8.3.3; Bernstein, Hadzilacos and
Goodman, Concurrency Control and Recovery in Database Systems, 1987, section 7.4.

Differences: since messages may be lost, a prepared participant repeats its vote until it learns the
outcome, and one that is never asked votes to abort; the coordinator never forgets the outcome.
"""

from msgspec.structs import replace

from quorate.kernel import Actor, Context, Lazy, Message, NodeId, Stable, World
from quorate.kernel.cost import Cost
from quorate.kernel.parameters import require_at_least
from quorate.properties import commit
from quorate.properties.commit import Began, Decided, Outcome, Prepared
from quorate.protocols import Protocol

VOTES_TIMEOUT_MS = (500, 1_000)
PREPARE_TIMEOUT_MS = (1_000, 2_000)
RESEND_MS = (150, 300)


class Prepare(Message, frozen=True):
    """Coordinator → participants: "commit or abort?"."""


class Vote(Message, frozen=True):
    """Participant → coordinator: "here's my vote", which is `yes` to commit."""

    yes: bool


class Commit(Message, frozen=True):
    """Coordinator → participants: "commit!"."""


class Abort(Message, frozen=True):
    """Coordinator → participants: "abort!"."""


NOTIFICATIONS = {Outcome.COMMITTED: Commit(), Outcome.ABORTED: Abort()}


class Coordinator(Actor):
    """The transaction manager (TM): collects the votes, decides, and notifies the participants."""

    participants: frozenset[NodeId]
    in_favour: frozenset[NodeId] = frozenset()
    outcome: Stable[Outcome | None] = None  # otherwise a restart could turn a commit into an abort

    def on_start(self, ctx: Context, recovered: bool) -> None:
        ctx.output(Began(self.participants))  # Step 1: the transaction requests to commit.
        if not recovered:
            ctx.broadcast(self.participants, Prepare())  # Step 2.
            ctx.set_timer("timeout", VOTES_TIMEOUT_MS)
        elif self.outcome is None:
            self.decide(ctx, Outcome.ABORTED)  # Failure 2: the coordinator had not committed.
        else:
            self.decide(ctx, self.outcome)  # Failure 3: carry out the logged decision.

    def on_vote(self, ctx: Context, src: NodeId, m: Vote) -> None:
        if self.outcome is not None:
            return ctx.send(src, NOTIFICATIONS[self.outcome])
        if not m.yes:
            return self.decide(ctx, Outcome.ABORTED)
        self.in_favour |= {src}
        if self.in_favour == self.participants:
            self.decide(ctx, Outcome.COMMITTED)

    def on_timer(self, ctx: Context, timer: str) -> None:
        self.decide(ctx, Outcome.ABORTED)  # Failure 1: a participant has not voted.

    def decide(self, ctx: Context, outcome: Outcome) -> None:
        self.outcome = outcome  # Step 4: this write to the log is the commit point.
        ctx.cancel_timer("timeout")
        ctx.output(Decided(outcome))
        ctx.broadcast(self.participants, NOTIFICATIONS[outcome])  # Step 5.


class Participant(Actor):
    """A resource manager (RM): validates, prepares and votes, and then waits for the outcome.

    `can_commit`: whether the transaction is valid at this site.
    """

    coordinator: NodeId
    can_commit: bool = True
    prepared: Stable[bool] = False  # otherwise it could abort alone after it has voted to commit
    outcome: Lazy[Outcome | None] = None  # if it is lost, the coordinator repeats it

    def on_start(self, ctx: Context, recovered: bool) -> None:
        if not recovered:
            ctx.set_timer("timeout", PREPARE_TIMEOUT_MS)
        elif self.outcome is not None:
            ctx.output(Decided(self.outcome))
        elif self.prepared:
            self.vote_to_commit(ctx)  # Failure 3: the coordinator responds with the outcome.
        else:
            self.vote_to_abort(ctx)  # Failure 1: the updates were lost in the crash.

    def on_prepare(self, ctx: Context, src: NodeId, m: Prepare) -> None:
        if self.prepared or self.outcome is not None:
            return ctx.ignore("already voted")
        if self.can_commit:  # Step 3: validate, prepare and vote.
            self.vote_to_commit(ctx)
        else:
            self.vote_to_abort(ctx)

    def vote_to_commit(self, ctx: Context) -> None:
        self.prepared = True
        ctx.output(Prepared())
        self.wait(ctx)

    def vote_to_abort(self, ctx: Context) -> None:
        self.end(ctx, Outcome.ABORTED)  # without its vote, nobody can commit
        ctx.send(self.coordinator, Vote(yes=False))

    def wait(self, ctx: Context) -> None:
        # This is where the protocol blocks. A prepared participant cannot abort, because the
        # coordinator may have committed, and cannot commit, because another may have voted no.
        ctx.send(self.coordinator, Vote(yes=True))
        ctx.set_timer("timeout", RESEND_MS)

    def on_timer(self, ctx: Context, timer: str) -> None:
        if self.prepared:
            self.wait(ctx)
        else:
            self.vote_to_abort(ctx)

    def on_commit(self, ctx: Context, src: NodeId, m: Commit) -> None:
        self.end(ctx, Outcome.COMMITTED)

    def on_abort(self, ctx: Context, src: NodeId, m: Abort) -> None:
        self.end(ctx, Outcome.ABORTED)

    def end(self, ctx: Context, outcome: Outcome) -> None:
        if outcome is self.outcome:
            return ctx.ignore("already ended")
        self.outcome = outcome  # Step 5: log the outcome, and release the transaction's resources.
        ctx.cancel_timer("timeout")
        ctx.output(Decided(outcome))


PROPERTIES = commit.CONDITIONS


def world(participants: int = 3, crashes: int = 0) -> World:
    """Coordinator tm, and participants rm1…, all of which can commit."""
    require_at_least(1, participants=participants)
    names = tuple(f"rm{i}" for i in range(1, participants + 1))
    return World(
        processes=(Coordinator("tm", frozenset(names)), *(Participant(rm, "tm") for rm in names)),
        properties=PROPERTIES,
        crashes=crashes,
        symmetry=(tuple((name,) for name in names),),
    )


def small(participants: int = 2, crashes: int = 1) -> World:
    """One node crashes, and may recover."""
    return world(participants, crashes)


def veto(participants: int = 2, crashes: int = 1) -> World:
    """The last participant votes to abort, so no run commits."""
    *others, last = world(participants).processes
    return World(
        processes=(*others, Participant(last.me, "tm", can_commit=False)),
        properties=(commit.agreement, commit.stability, commit.unanimity, commit.termination),
        crashes=crashes,
    )


def blocking(participants: int = 2) -> World:
    """The coordinator may stop permanently while participants are prepared, and blocks them."""
    return replace(
        world(participants, crashes=1),
        properties=(*PROPERTIES, commit.nonblocking),
        crashable=frozenset({"tm"}),
    )


def cost(participants: int) -> Cost:
    """until all participants have ended"""
    return Cost(messages=3 * participants, delays=3, forced_writes=participants + 1, write_delays=2)


PROTOCOL = Protocol(
    __name__,
    model="asynchronous; crash-recovery; fair-loss links",
    quorum="all participants",
    roles=(Coordinator, Participant),
    properties=PROPERTIES,
    worlds={"main": world, "small": small, "veto": veto, "blocking": blocking},
    cost=cost,
)
