"""Viewstamped Replication with stable storage, and five mistakes in it.

The view determines the primary, so the replica whose timer expires is often not the next leader.
Source: Liskov and Cowling, Viewstamped Replication Revisited, 2012.
"""

from quorate.properties.log import Decided
from quorate.workbench import Actor, Context, Map, Message, NodeId, Stable
from quorate.workbench.labs.replicated_store import LAB, ClientRequest, ClientResponse

Log = tuple[ClientRequest, ...]


class StartViewChange(Message, frozen=True):
    view: int


class DoViewChange(Message, frozen=True):
    view: int
    normal_view: int
    log: Log


class StartView(Message, frozen=True):
    view: int
    log: Log


class Prepare(Message, frozen=True):
    view: int
    after: int
    requests: Log


class PrepareOk(Message, frozen=True):
    view: int
    length: int


class Replica(Actor):
    replicas: tuple[NodeId, ...]
    view: Stable[int] = 0
    normal_view: Stable[int] = 0
    log: Stable[Log] = ()
    acknowledged: Map[NodeId, int] = Map()
    applied: int = 0
    values: Map[str, str] = Map()
    responses: Map[NodeId, ClientResponse] = Map()

    def primary(self) -> NodeId:
        return self.replicas[self.view % len(self.replicas)]

    def peers(self) -> list[NodeId]:
        return [replica for replica in self.replicas if replica != self.me]

    def leads(self) -> bool:
        return self.normal_view == self.view and self.primary() == self.me

    def on_start(self, ctx: Context, recovered: bool) -> None:
        self.wait(ctx)

    def wait(self, ctx: Context) -> None:
        ctx.set_timer("tick", 100 if self.leads() else (300, 600))

    def on_timer(self, ctx: Context, timer: str) -> None:
        if self.leads():
            return self.replicate(ctx)
        ctx.broadcast(self.peers(), StartViewChange(self.view + 1))
        self.change_view(ctx, self.view + 1)

    def on_start_view_change(self, ctx: Context, src: NodeId, m: StartViewChange) -> None:
        if m.view > self.view:
            self.change_view(ctx, m.view)

    def change_view(self, ctx: Context, view: int) -> None:
        self.view = view
        if self.primary() != self.me:
            ctx.send(self.primary(), DoViewChange(view, self.normal_view, self.log))
        self.wait(ctx)

    def on_do_view_change(self, ctx: Context, src: NodeId, m: DoViewChange) -> None:
        if m.view < self.view or m.view == self.normal_view:
            return
        if (m.normal_view, len(m.log)) > (self.normal_view, len(self.log)):
            self.log = m.log  # the sender and this replica are a majority of three
        self.view, self.normal_view, self.acknowledged = m.view, m.view, Map()
        self.replicate(ctx)

    def on_request(self, ctx: Context, src: NodeId, m: ClientRequest) -> None:
        if self.leads():
            self.log += (m,)
            self.replicate(ctx)

    def replicate(self, ctx: Context) -> None:
        for peer in self.peers():
            if (after := self.acknowledged.get(peer)) is None:
                ctx.send(peer, StartView(self.view, self.log))
            else:
                ctx.send(peer, Prepare(self.view, after, self.log[after:]))
        self.wait(ctx)

    def on_start_view(self, ctx: Context, src: NodeId, m: StartView) -> None:
        if m.view >= self.view and m.view != self.normal_view:
            self.view, self.normal_view = m.view, m.view
            self.adopt(m.log)
        self.on_prepare(ctx, src, Prepare(m.view, 0, m.log))

    def adopt(self, log: Log) -> None:
        self.log = log

    def on_prepare(self, ctx: Context, src: NodeId, m: Prepare) -> None:
        if self.follows(m.view) and m.after <= len(self.log):
            self.log += m.requests[len(self.log) - m.after :]
            ctx.send(src, PrepareOk(m.view, len(self.log)))
            self.wait(ctx)

    def follows(self, view: int) -> bool:
        return view == self.view == self.normal_view

    def on_prepare_ok(self, ctx: Context, src: NodeId, m: PrepareOk) -> None:
        if m.view != self.view or not self.leads():
            return
        length = max(m.length, self.acknowledged.get(src, 0))
        self.acknowledged = self.acknowledged.put(src, length)
        for request in self.log[self.applied : length]:
            self.applied += 1
            ctx.output(Decided(self.applied, repr(request).encode()))
            if request.number > self.responses.get(request.client, ClientResponse(0)).number:
                value = self.values.get(request.key, "") + request.text
                self.values = self.values.put(request.key, value)
                response = ClientResponse(request.number, value)
                self.responses = self.responses.put(request.client, response)
            ctx.send(request.client, self.responses[request.client])


class KeepsItsLongerLog(Replica):
    """A backup that joins a view keeps the entries beyond the end of the new primary's log."""

    def adopt(self, log: Log) -> None:
        self.log = log + self.log[len(log) :]


class PreparesDuringAViewChange(Replica):
    """A backup follows the old primary until the next view has started."""

    def follows(self, view: int) -> bool:
        return view == self.normal_view


class StartsAViewTwice(Replica):
    """A delayed `StartView` of the current view replaces the log, with its later entries."""

    def on_start_view(self, ctx: Context, src: NodeId, m: StartView) -> None:
        if self.follows(m.view):
            self.adopt(m.log)
        super().on_start_view(ctx, src, m)


class ForgetsTheViewChange(Replica):
    """A replica restarts in its last normal view, although it has sent `DoViewChange`."""

    def on_start(self, ctx: Context, recovered: bool) -> None:
        self.view = self.normal_view
        super().on_start(ctx, recovered)


class CountsOldViewChanges(Replica):
    """The primary of a new view counts a `DoViewChange` for an earlier view."""

    def on_do_view_change(self, ctx: Context, src: NodeId, m: DoViewChange) -> None:
        view = max(m.view, self.view) if self.primary() == self.me else m.view
        super().on_do_view_change(ctx, src, DoViewChange(view, m.normal_view, m.log))


WORLDS = LAB.solution(replica=Replica)
