"""Mutants of Ricart and Agrawala's mutual exclusion."""

from functools import partial

from quorate.kernel import Context, NodeId
from quorate.protocols.leases.ricart_agrawala import Node, Reply, Request
from quorate.workbench import mutants

mutant = partial(mutants.mutant, at_large={"nodes": 3, "turns": 4})


@mutant(breaks="mutual exclusion")
class NeverDefersReplies(Node):
    """A node replies at once, even if its own request is earlier."""

    def on_request(self, ctx: Context, src: NodeId, m: Request) -> None:
        self.clock = max(self.clock, m.time)
        ctx.send(src, Reply(m.time))


@mutant(breaks="timestamp order", turns=2)
class IgnoresClocks(Node):
    """The timestamp of a request does not advance the receiver's clock."""

    def on_request(self, ctx: Context, src: NodeId, m: Request) -> None:
        clock = self.clock
        Node.on_request(self, ctx, src, m)
        self.clock = clock


@mutant(breaks="mutual exclusion", turns=2)
class ComparesNamesOnly(Node):
    """Requests are ordered by node name, not by timestamp."""

    def on_request(self, ctx: Context, src: NodeId, m: Request) -> None:
        if self.asked is not None and self.me < src:
            self.waiting |= {(m.time, src)}
        else:
            self.clock = max(self.clock, m.time)
            ctx.send(src, Reply(m.time))


@mutant(breaks="mutual exclusion", nodes=3)
class EntersAfterOneReply(Node):
    """A node enters after the reply of a single other node."""

    def on_reply(self, ctx: Context, src: NodeId, m: Reply) -> None:
        others = self.others
        self.others = (src,)
        Node.on_reply(self, ctx, src, m)
        self.others = others


@mutant(breaks="mutual exclusion", turns=2)
class CountsStaleReplies(Node):
    """Replies to earlier requests count."""

    def on_reply(self, ctx: Context, src: NodeId, m: Reply) -> None:
        if self.asked is not None:
            Node.on_reply(self, ctx, src, Reply(self.asked))


@mutant(breaks="starvation freedom")
class DropsDeferredRequests(Node):
    """A node never replies to the requests that it has deferred."""

    def leave(self, ctx: Context) -> None:
        self.waiting = frozenset()
        Node.leave(self, ctx)

    def on_request(self, ctx: Context, src: NodeId, m: Request) -> None:
        known = self.clock >= m.time
        if not known:
            Node.on_request(self, ctx, src, m)


@mutant(breaks="a node enters")
class NeverEnters(Node):
    """Replies are ignored."""

    def on_reply(self, ctx: Context, src: NodeId, m: Reply) -> None:
        ctx.ignore("not for the current request")
