"""Four mistakes in `released_lease` that were written after the last tuning of the search."""

from quorate.workbench import Context, NodeId, Stable
from quorate.workbench.labs.lease import LAB
from support.workbench.labs.students.lease import Acquire, Grant, Resource
from support.workbench.labs.students.released_lease import Acceptor, Client, Release


class KeepsOldGrants(Client):
    """An attempt that has failed passes its grants on to the next."""

    def on_timer(self, ctx: Context, timer: str) -> None:
        grants = frozenset() if self.until_ms is None else self.grants
        super().on_timer(ctx, timer)
        self.grants = grants


class ExtendsAtEachGrant(Client):
    """Each grant that arrives in time starts the lease again."""

    def on_grant(self, ctx: Context, src: NodeId, m: Grant) -> None:
        if m.token == self.token and self.until_ms is not None and ctx.at_ms < self.until_ms:
            self.until_ms = ctx.at_ms + self.lease_ms
        super().on_grant(ctx, src, m)


class ReleasesByRound(Acceptor):
    """A release ends the grant of another client whose token has the same round."""

    def on_release(self, ctx: Context, src: NodeId, m: Release) -> None:
        if m.token.round == self.highest.round:
            self.until_ms = ctx.at_ms


class WaitsOnlyAfterOneRestart(Acceptor):
    """A restart clears the stored flag of a grant, so a second restart ends the wait."""

    has_granted: Stable[bool] = False

    def on_start(self, ctx: Context, recovered: bool) -> None:
        super().on_start(ctx, self.has_granted)
        self.has_granted = False

    def on_acquire(self, ctx: Context, src: NodeId, m: Acquire) -> None:
        super().on_acquire(ctx, src, m)
        self.has_granted |= self.highest == m.token


WORLDS = LAB.solution(client=Client, acceptor=Acceptor, resource=Resource)
