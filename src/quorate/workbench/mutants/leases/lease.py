"""Mutants of leases."""

from functools import partial

import msgspec

from quorate.kernel import Ballot, Clocks, Context, NodeId, World
from quorate.properties.lease import Written
from quorate.protocols.leases import lease
from quorate.protocols.leases.lease import RETRY_MS, Acceptor, Client, Grant, Resource, Write
from quorate.workbench import mutants


def small_or_main(small: bool = True, acceptors: int = 1, crashes: str = "") -> World:
    """Build the protocol's small world, or its main world if `small` is false.

    In the small world, the node that `crashes` names may crash once.
    """
    if not small:
        return lease.world()
    base = lease.small(acceptors)
    if acceptors > 1:  # these mutants fail without clock drift, too
        base = msgspec.structs.replace(base, clocks=Clocks(tick_ms=100, ticks=3, drift_ppm=0))
    if crashes:
        base = msgspec.structs.replace(base, crashes=1, crashable=frozenset({crashes}))
    return base


mutant = partial(mutants.mutant, world=small_or_main, at_large={"small": False})


@mutant(breaks="no stale write")
class WithoutFencing(Resource):
    """The resource accepts every write, whatever its token."""

    def on_write(self, ctx: Context, src: NodeId, m: Write) -> None:
        ctx.output(Written(m.token))


@mutant(breaks="no stale write", crashes="r")
class ForgetsToken(Resource):
    """The latest token that the resource has seen does not survive a crash."""

    latest: Ballot = Ballot()


@mutant(breaks="no two holders")
class StartsTermAtGrant(Client):
    """A client counts its term from the grant, not from its request."""

    def on_grant(self, ctx: Context, src: NodeId, m: Grant) -> None:
        before = self.until_ms
        Client.on_grant(self, ctx, src, m)
        if self.until_ms != before:
            self.until_ms = ctx.at_ms + self.lease_ms


@mutant(breaks="no two holders")
class IgnoresLeaseExpiry(Client):
    """A client does not check whether its lease has expired."""

    def holds(self, ctx: Context) -> bool:
        return True


@mutant(breaks="no two holders", acceptors=2)
class NeedsNoMajority(Client):
    """A client holds the lease with a grant of one acceptor."""

    def on_grant(self, ctx: Context, src: NodeId, m: Grant) -> None:
        for node in self.quorum.nodes:
            Client.on_grant(self, ctx, node, m)


@mutant(
    breaks="every client gets its turn",
    found_by="seeds",
    world=lease.world,
    term_ms=3_000,
    at_large={},
)
class KeepsMinorityGrants(Client):
    """A client without a majority keeps its grants until they expire."""

    def give_up(self, ctx: Context) -> None:
        self.asked_ms = -1
        ctx.cancel_timer("give up")
        ctx.set_timer("seek", RETRY_MS)


@mutant(breaks="no two holders")
class CountsReleasedGrants(Client):
    """A client accepts a grant that it has released."""

    def give_up(self, ctx: Context) -> None:
        asked_ms = self.asked_ms
        Client.give_up(self, ctx)
        self.asked_ms = asked_ms


@mutant(breaks="no two holders", crashes="a1")
class SkipsWaitAfterRestart(Acceptor):
    """A restarted acceptor grants leases without waiting for earlier ones to expire."""

    def on_start(self, ctx: Context, recovered: bool) -> None:
        self.until_ms = ctx.at_ms


@mutant(breaks="no two holders", crashes="a1")
class ForgetsLastToken(Acceptor):
    """The latest token that an acceptor has granted does not survive a crash."""

    promised: Ballot = Ballot()
