"""Mutants of available copies (read one, write all)."""

from quorate.kernel import Context, Map, NodeId
from quorate.properties.register import noticed
from quorate.protocols.replication import read_one_write_all
from quorate.protocols.replication.read_one_write_all import Client, Copy, Replica
from quorate.workbench.mutants import mutant


@mutant(breaks="atomic", tasks="wr wr")
class WaitsForOneReplica(Client):
    """An operation ends with the first reply, although other replicas are available."""

    def hear(self, ctx: Context, src: NodeId) -> None:
        self.awaited = frozenset({src})
        Client.hear(self, ctx, src)


@mutant(breaks="atomic", tasks="w rr", replicas=3, votes=2, at_large={"tasks": "wwww rrrr rrrr"})
class ReadsSkipWriteBack(Client):
    """With quorum voting, a read returns a value without storing it at a quorum."""

    def advance(self, ctx: Context) -> None:
        if self.tasks[self.number - 1][1] is None:
            self.copy = max(self.found)
            return self.end(ctx)
        Client.advance(self, ctx)


@mutant(breaks="atomic", tasks="wr", replicas=3, votes=2)
class ReadsOldestVersion(Client):
    """The earliest of several versions is used."""

    def advance(self, ctx: Context) -> None:
        self.found = frozenset({min(self.found, default=Copy())})
        Client.advance(self, ctx)


@mutant(breaks="atomic", tasks="wwr", replicas=1)
class CountsStaleAcks(Client):
    """Replies to earlier stores count."""

    def on_stored(self, ctx: Context, src: NodeId, m: read_one_write_all.Stored) -> None:
        Client.on_stored(self, ctx, src, read_one_write_all.Stored(self.number))


@mutant(breaks="no conflict", tasks="wwr", crashes=1, crashable=frozenset({"s2"}), returning=True)
class VectorOmitsUnavailableReplicas(Client):
    """A version vector omits replicas that were not available."""

    def settle(self, ctx: Context) -> None:
        self.found = frozenset()
        Client.settle(self, ctx)


@mutant(
    breaks="a conflict is noticed",
    tasks="w wr",
    crashes=2,
    properties=(noticed,),
    synchronous=False,
)
class VectorCountsUnacknowledgedWrites(Client):
    """A version vector includes replicas that never acknowledged the version."""

    def settle(self, ctx: Context) -> None:
        heard = self.heard
        self.heard = frozenset(self.quorum.nodes)
        Client.settle(self, ctx)
        self.heard = heard


@mutant(breaks="atomic", tasks="wwr", replicas=1)
class OverwritesNewerVersion(Replica):
    """A replica replaces its value by one with an earlier version."""

    def keep(self, file: str, copy: Copy) -> None:
        self.copies = self.copies.put(file, copy)


@mutant(breaks="atomic", tasks="wr", replicas=1, crashes=1)
class ForgetsValue(Replica):
    """A replica's value does not survive a crash."""

    copies: Map[str, Copy] = Map()
