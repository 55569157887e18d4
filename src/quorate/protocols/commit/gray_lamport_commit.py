"""Gray and Lamport's two-phase commit: a participant begins, which saves one message.

Read `two_phase_commit` first. In this variant, any participant may prepare without a request, and
none sends a vote to abort unless it is asked. Paxos Commit and the other variants build on it.

Source: Gray and Lamport, Consensus on Transaction Commit, TODS 31(1) 2006, section 3; recovery:
Mohan, Lindsay and Obermarck, Transaction Management in R*, TODS 11(4) 1986 (presumed abort).

Differences: a participant that aborts reports it only when asked to prepare; one that lost the
outcome in a crash inquires again, so that the coordinator never forgets it.
"""

from quorate.kernel import Actor, Context, Message, NodeId, Stable, World, placed
from quorate.kernel.cost import Cost
from quorate.kernel.parameters import require_at_least
from quorate.properties import commit
from quorate.properties.commit import Began, Decided, Outcome
from quorate.protocols import Protocol

AT_ONCE = (0, 0)
INQUIRE_MS = (150, 300)
COORDINATOR_WAITS_MS = (500, 1_000)
PARTICIPANT_WORKS_MS = (1_000, 2_000)


class Prepare(Message, frozen=True):
    """Coordinator → participants: asks them to prepare."""


class Prepared(Message, frozen=True):
    """Participant → coordinator: it is prepared, and can both commit and abort."""


class Commit(Message, frozen=True):
    """Coordinator → participants: the transaction is committed."""


class Abort(Message, frozen=True):
    """Coordinator ↔ participants: the transaction is aborted."""


class Inquire(Message, frozen=True):
    """Participant → coordinator: it is prepared, and asks for the outcome."""


NOTIFICATIONS = {Outcome.COMMITTED: Commit(), Outcome.ABORTED: Abort()}


class Coordinator(Actor):
    """The transaction manager (TM): commits once all are prepared; may abort before that.

    `asked`: the participants that wait for `Prepare` before they prepare.
    """

    participants: frozenset[NodeId]
    asked: frozenset[NodeId] = frozenset()
    prepared: frozenset[NodeId] = frozenset()
    outcome: Stable[Outcome | None] = None  # otherwise it could reverse its decision in a restart

    def on_start(self, ctx: Context, recovered: bool) -> None:
        ctx.output(Began(self.participants))
        if self.outcome is not None:
            self.tell(ctx, self.outcome)  # again: it may have been lost in the crash
        elif recovered:
            self.decide(ctx, Outcome.ABORTED)  # presumed, since there is no record
        else:
            ctx.set_timer("abort", COORDINATOR_WAITS_MS)

    def on_prepared(self, ctx: Context, src: NodeId, m: Prepared) -> None:
        if self.outcome is not None:
            return ctx.ignore("already decided")
        self.prepared |= {src}
        if src not in self.asked:
            ctx.broadcast(self.asked - self.prepared, Prepare())
        if self.prepared == self.participants:
            ctx.set_timer("commit", AT_ONCE)

    def on_abort(self, ctx: Context, src: NodeId, m: Abort) -> None:
        if self.outcome is not None:
            return ctx.ignore("already decided")
        self.decide(ctx, Outcome.ABORTED)

    def on_timer(self, ctx: Context, timer: str) -> None:
        self.decide(ctx, Outcome.COMMITTED if timer == "commit" else Outcome.ABORTED)

    def decide(self, ctx: Context, outcome: Outcome) -> None:
        self.outcome = outcome
        ctx.cancel_timer("abort")
        ctx.cancel_timer("commit")
        self.tell(ctx, outcome)

    def tell(self, ctx: Context, outcome: Outcome) -> None:
        ctx.output(Decided(outcome))
        ctx.broadcast(self.participants, NOTIFICATIONS[outcome])

    def on_inquire(self, ctx: Context, src: NodeId, m: Inquire) -> None:
        if self.outcome is None:
            return self.on_prepared(ctx, src, Prepared())
        ctx.send(src, NOTIFICATIONS[self.outcome])


class Participant(Actor):
    """A resource manager (RM): works, prepares, then ends as decided; may abort while it works.

    `begins`: it prepares without being asked.
    """

    coordinator: NodeId
    begins: bool = True
    inquires: bool = False
    prepared: Stable[bool] = False  # otherwise it could abort alone after it voted to commit
    outcome: Outcome | None = None

    def on_start(self, ctx: Context, recovered: bool) -> None:
        if self.prepared:
            ctx.output(commit.Prepared())
            self.inquire(ctx)
        elif recovered:
            self.abort(ctx)  # its work is lost
        else:
            ctx.set_timer("abort", PARTICIPANT_WORKS_MS)
            if self.begins:
                ctx.set_timer("prepare", AT_ONCE)

    def on_timer(self, ctx: Context, timer: str) -> None:
        if timer == "prepare":
            self.prepare(ctx)
        elif timer == "inquire":
            self.inquire(ctx)
        else:
            self.abort(ctx)

    def on_prepare(self, ctx: Context, src: NodeId, m: Prepare) -> None:
        if self.prepared:
            return ctx.ignore("already prepared")
        if self.outcome is not None:
            return ctx.send(src, Abort())
        self.prepare(ctx)

    def prepare(self, ctx: Context) -> None:
        self.prepared = True
        ctx.cancel_timer("abort")
        ctx.output(commit.Prepared())
        self.vote(ctx)
        self.wait(ctx)

    def vote(self, ctx: Context) -> None:
        ctx.send(self.coordinator, Prepared())

    def abort(self, ctx: Context) -> None:
        self.end(ctx, Outcome.ABORTED)

    def inquire(self, ctx: Context) -> None:
        ctx.send(self.coordinator, Inquire())
        self.wait(ctx)

    def wait(self, ctx: Context) -> None:
        if self.inquires:
            ctx.set_timer("inquire", INQUIRE_MS)

    def on_commit(self, ctx: Context, src: NodeId, m: Commit) -> None:
        self.end(ctx, Outcome.COMMITTED)

    def on_abort(self, ctx: Context, src: NodeId, m: Abort) -> None:
        self.end(ctx, Outcome.ABORTED)

    def end(self, ctx: Context, outcome: Outcome) -> None:
        if outcome is self.outcome:
            return ctx.ignore("already ended")
        self.outcome = outcome
        for timer in ("inquire",) if self.prepared else ("abort", "prepare"):
            ctx.cancel_timer(timer)
        ctx.output(Decided(outcome))


PROPERTIES = commit.CONDITIONS


def beside(role: NodeId) -> NodeId:
    """The node of each role, if the coordinator shares one with the first participant."""
    return "n1" if role in ("tm", "rm1") else role


def world(
    participants: int = 3,
    crashes: int = 0,
    inquires: bool = True,
    spontaneous: bool = False,
    colocated: bool = False,
) -> World:
    """Coordinator tm, and participants rm1…, of which the first prepares without a request.

    `inquires`: a prepared participant repeats its inquiry, since messages may be lost.
    `spontaneous`: all prepare without a request; `colocated`: tm shares a node with rm1.
    """
    require_at_least(1, participants=participants)
    names = tuple(f"rm{i}" for i in range(1, participants + 1))
    asked = frozenset() if spontaneous else frozenset(names[1:])
    alike = names if spontaneous and not colocated else names[1:]
    works = (Participant(name, "tm", name not in asked, inquires) for name in names)
    roles: tuple[Actor, ...] = (Coordinator("tm", frozenset(names), asked), *works)
    return World(
        processes=placed(roles, beside) if colocated else roles,
        properties=PROPERTIES,
        crashes=crashes,
        symmetry=(tuple((name,) for name in alike),),
    )


def small(participants: int = 2, crashes: int = 1) -> World:
    """Inquiries are not repeated, so that the checker can explore all states."""
    return world(participants, crashes, inquires=False)


def tla(participants: int = 3) -> World:
    """The specification in the paper's appendix: all prepare without a request, no crashes."""
    return world(participants, inquires=False, spontaneous=True)


def blocking(participants: int = 2) -> World:
    """The coordinator may stop permanently while participants are prepared, and blocks them."""
    return World(
        processes=tla(participants).processes,
        properties=(*PROPERTIES, commit.nonblocking),
        crashes=1,
        crashable=frozenset({"tm"}),
    )


def cost(participants: int, colocated: bool) -> Cost:
    """until all participants have ended"""
    return Cost(
        messages=3 * participants - 1 - 2 * colocated,
        delays=4 - colocated,
        forced_writes=participants + 1,
        write_delays=3,
        spontaneous_write_delays=2,
    )


PROTOCOL = Protocol(
    __name__,
    model="asynchronous; crash-recovery; fair-loss links",
    quorum="all participants",
    roles=(Coordinator, Participant),
    properties=PROPERTIES,
    worlds={"main": world, "small": small, "tla": tla, "blocking": blocking},
    cost=cost,
)
