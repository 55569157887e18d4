"""Cooperative termination: two-phase commit whose participants ask each other for the outcome.

Fewer participants block than with plain two-phase commit: a prepared participant waits only if none
that it can reach knows the outcome or has yet to vote.

Source: Bernstein, Hadzilacos and Goodman, Concurrency Control and Recovery in Database Systems,
1987, section 7.4.

Differences: participants know each other from the start, not from the request to prepare.
"""

import msgspec

from quorate.kernel import Actor, Context, NodeId, Stable, World, placed
from quorate.kernel.cost import Cost
from quorate.kernel.parameters import require_at_least
from quorate.properties.commit import Decided, Outcome, informed, nonblocking
from quorate.protocols import Protocol
from quorate.protocols.commit import gray_lamport_commit
from quorate.protocols.commit.gray_lamport_commit import NOTIFICATIONS, Coordinator, Inquire


class Participant(gray_lamport_commit.Participant, kw_only=True):
    """A participant of two-phase commit that also asks the other participants."""

    others: frozenset[NodeId]
    outcome: Stable[Outcome | None] = None  # otherwise it could not answer others after a restart

    def on_start(self, ctx: Context, recovered: bool) -> None:
        if self.outcome is not None:
            return ctx.output(Decided(self.outcome))
        gray_lamport_commit.Participant.on_start(self, ctx, recovered)

    def inquire(self, ctx: Context) -> None:
        ctx.broadcast(self.others, Inquire())
        gray_lamport_commit.Participant.inquire(self, ctx)

    def on_inquire(self, ctx: Context, src: NodeId, m: Inquire) -> None:
        if self.outcome is None and self.prepared:
            return ctx.ignore("as uncertain as the sender")
        if self.outcome is None:
            self.abort(ctx)  # it has not voted, so that nobody can have committed
        ctx.send(src, NOTIFICATIONS[self.outcome or Outcome.ABORTED])


PROPERTIES = (*gray_lamport_commit.PROPERTIES, informed)


def world(
    participants: int = 3,
    crashes: int = 0,
    spontaneous: bool = False,
    colocated: bool = False,
) -> World:
    """Coordinator tm, and participants rm1…, of which the first prepares without a request.

    `spontaneous`: all prepare without a request; `colocated`: tm shares a node with rm1.
    """
    require_at_least(1, participants=participants)
    names = tuple(f"rm{i}" for i in range(1, participants + 1))
    every = frozenset(names)
    asked = frozenset() if spontaneous else frozenset(names[1:])
    works = (Participant(rm, "tm", rm not in asked, True, others=every - {rm}) for rm in names)
    roles: tuple[Actor, ...] = (Coordinator("tm", every, asked), *works)
    return World(
        processes=placed(roles, gray_lamport_commit.beside) if colocated else roles,
        properties=PROPERTIES,
        crashes=crashes,
    )


def small(participants: int = 2, crashes: int = 1) -> World:
    """One node crashes, and may recover."""
    return world(participants, crashes)


def blocking(participants: int = 2) -> World:
    """The coordinator may stop while all participants are uncertain: asking each other does not
    help."""
    return msgspec.structs.replace(
        world(participants, crashes=1),
        properties=(*PROPERTIES, nonblocking),
        crashable=frozenset({"tm"}),
    )


def cost(participants: int, colocated: bool) -> Cost:
    """until all participants have ended"""
    return Cost(
        messages=3 * participants - 1 - 2 * colocated,
        delays=4 - colocated,
        forced_writes=participants + 1 + colocated,  # rm1 writes the outcome before it sends it on
        write_delays=3,
        spontaneous_write_delays=2,
    )


PROTOCOL = Protocol(
    __name__,
    model=(
        "asynchronous; crash-recovery; fair-loss links; blocks if the coordinator stops while all"
        " reachable participants are uncertain"
    ),
    quorum="all participants to commit; one that knows the outcome to terminate",
    roles=(Coordinator, Participant),
    properties=PROPERTIES,
    worlds={"main": world, "small": small, "blocking": blocking},
    cost=cost,
)
