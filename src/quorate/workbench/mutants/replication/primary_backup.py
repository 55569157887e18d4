"""Mutants of primary and backups."""

from functools import partial

from quorate.kernel import Context, NodeId
from quorate.protocols.replication import primary_backup
from quorate.protocols.replication.primary_backup import Answer, Call, Replica, State, View
from quorate.workbench import mutants

mutant = partial(
    mutants.mutant,
    world=primary_backup.world,
    nodes=2,
    calls=1,
    beats=False,
    views=2,
    crashes=1,
    at_large={"calls": 4, "beats": True, "views": 0},
)


@mutant(breaks="linearizable counter")
class RepliesBeforeReplicating(Replica):
    """The primary replies before all backups have the result."""

    def on_call(self, ctx: Context, src: NodeId, m: Call) -> None:
        before = self.ahead
        Replica.on_call(self, ctx, src, m)
        if self.ahead != before:
            ctx.send(src, self.ahead.answers[src])


@mutant(breaks="linearizable counter")
class ExecutesDuplicates(Replica):
    """A repeated request is executed again."""

    def on_call(self, ctx: Context, src: NodeId, m: Call) -> None:
        self.ahead = State(self.ahead.total, self.ahead.answers.drop([src]))
        Replica.on_call(self, ctx, src, m)


@mutant(breaks="linearizable counter", calls=2)
class ReadsWithoutBackups(Replica):
    """The primary serves reads without its backups, which may have replaced it."""

    def on_call(self, ctx: Context, src: NodeId, m: Call) -> None:
        if m.adds or self.view is None or self.view.members[0] != self.me:
            return Replica.on_call(self, ctx, src, m)
        ctx.send(src, Answer(m.number, self.kept.total))


@mutant(breaks="linearizable counter")
class NewPrimaryUsesStaleState(Replica):
    """A new primary continues from an outdated state."""

    def installed(self, ctx: Context, view: View) -> None:
        self.outbox = ()
