"""SWIM: failure detection with constant load per node, and membership by gossip.

Each period, a node pings one other, directly and then through `proxies`. An unanswered node is
suspected, and declared faulty unless it refutes the suspicion.

Source: Das, Gupta and Motivala, SWIM: Scalable Weakly-consistent Infection-style Process Group
Membership Protocol, DSN 2002, sections 3 and 4.

Differences: a faulty node is still pinged, and may return with a higher incarnation number, of
which it is told; an incarnation number is the number of restarts, then of refuted suspicions;
suspicions last longer after a mistake; proxies are chosen in turn; the group is configured, so a
node outside it gets responses, but is not monitored.
"""

import enum

import msgspec

from quorate.errors import UsageError
from quorate.kernel import Context, Map, Message, NodeId, Threshold, Timer, World
from quorate.kernel.cost import Cost
from quorate.kernel.parameters import require_at_least
from quorate.properties.detection import EVENTUALLY_PERFECT
from quorate.protocols import Protocol
from quorate.protocols.detectors.failure_detector import Back, Monitor, Patience

SPREAD = 3  # times ⌈log2(nodes + 1)⌉: how often an update is gossiped
SUSPICION = "suspicion"  # the timeout after which a suspected node counts as faulty
NEWS_MAX = 6  # the freshest updates in a message, besides those about its sender and receiver


class Status(enum.IntEnum):
    """The state of a member, as others see it. Only faulty ones count as suspected."""

    ALIVE = 0
    SUSPECT = 1
    FAULTY = 2


class News(msgspec.Struct, frozen=True, order=True, cache_hash=True, gc=False):
    """A membership update. A higher incarnation overrides, and within one the worse status."""

    node: NodeId
    incarnation: int = 0
    refuted: int = 0
    status: Status = Status.ALIVE


class Ping(Message, frozen=True):
    """Node → node: a probe for `origin`. Like the next two, it carries membership updates."""

    number: int
    origin: NodeId  # the node that started the probe
    news: tuple[News, ...]


class PingReq(Message, frozen=True):
    """Node → proxies: asks them to ping a node that did not answer."""

    number: int
    node: NodeId
    news: tuple[News, ...]


class Ack(Message, frozen=True):
    """Node → node: answers a ping; a proxy forwards it to `origin`."""

    number: int
    origin: NodeId
    node: NodeId
    news: tuple[News, ...]


class Node(Monitor):
    """Pings one member each period, directly and through others, and gossips membership updates."""

    period_ms: int = 100
    ask_ms: int = 20
    proxies: int = 2
    in_turn: bool = True
    periods_max: int = 0
    periods: int = 0
    asked: NodeId = ""  # the node that has not answered in this period
    left: tuple[NodeId, ...] = ()  # nodes still to be pinged in this round
    refuted: int = 0
    known: Map[NodeId, News] = Map()
    fresh: Map[NodeId, int] = Map()  # fresh updates: how often each is still to be gossiped

    def __post_init__(self) -> None:
        super().__post_init__()
        require_at_least(2, nodes=len(self.group.nodes))
        require_at_least(0, proxies=self.proxies, periods_max=self.periods_max)
        if not 0 < self.ask_ms < self.period_ms:
            raise UsageError(
                f"ask_ms must be positive and less than period_ms ({self.period_ms}), "
                f"got {self.ask_ms}"
            )

    def begin(self, ctx: Context) -> None:
        self.known = Map((node, News(node)) for node in self.monitored())
        self.next(ctx)

    # Probing.

    def next(self, ctx: Context) -> None:
        self.asked = ""
        if self.periods_max and self.periods == self.periods_max:
            return ctx.ignore("no periods left")
        self.periods += 1
        ctx.set_timer("period", (self.period_ms, self.period_ms))
        ctx.choose("ask", self.left or self.monitored())

    def on_choice(self, ctx: Context, key: str, value: int | str) -> None:
        self.asked = str(value)
        rest = tuple(node for node in self.left or self.monitored() if node != value)
        self.left = rest if self.in_turn else ()
        ctx.send(self.asked, Ping(self.periods, self.me, self.news(self.asked)))
        ctx.set_timer("through others", (self.ask_ms, self.ask_ms))

    def on_timer(self, ctx: Context, timer: Timer) -> None:
        if timer == "through others":
            others = tuple(node for node in self.monitored() if node != self.asked)
            first = self.periods % max(len(others), 1)
            for node in (*others[first:], *others[:first])[: self.proxies]:
                ctx.send(node, PingReq(self.periods, self.asked, self.news(node)))
        elif timer == "period":
            ctx.cancel_timer("through others")
            if self.asked and self.known[self.asked].status is Status.ALIVE:
                self.take(ctx, self.asked, Status.SUSPECT)
            self.next(ctx)
        else:
            self.take(ctx, timer[1], Status.FAULTY)

    def on_ack(self, ctx: Context, src: NodeId, m: Ack) -> None:
        self.learn(ctx, m.news)
        if m.origin != self.me:
            return ctx.send(m.origin, m)
        if m.node not in self.watches:
            return ctx.ignore("an unknown node")
        watch = self.watches[m.node]
        if m.number > watch.number and not watch.suspected:
            self.note(m.node, number=m.number, answered=watch.answered + 1)
        if (m.number, m.node) != (self.periods, self.asked):
            return ctx.ignore("not the current probe")
        self.asked = ""
        ctx.cancel_timer("through others")

    # Answering.

    def on_ping(self, ctx: Context, src: NodeId, m: Ping) -> None:
        self.learn(ctx, m.news)
        ctx.send(src, Ack(m.number, m.origin, self.me, self.news(src)))

    def on_ping_req(self, ctx: Context, src: NodeId, m: PingReq) -> None:
        self.learn(ctx, m.news)
        ctx.send(m.node, Ping(m.number, src, self.news(m.node)))

    def on_back(self, ctx: Context, src: NodeId, m: Back) -> None:
        Monitor.on_back(self, ctx, src, m)
        self.learn(ctx, (News(src, m.incarnation),))

    # Gossip.

    def news(self, to: NodeId) -> tuple[News, ...]:
        """The updates to send to a node: about this node, about the receiver if it is suspected,
        and fresh ones."""
        nodes = sorted(self.fresh, key=lambda node: (-self.fresh[node], node))[:NEWS_MAX]
        for node in nodes:
            more = self.fresh[node] - 1
            self.fresh = self.fresh.put(node, more) if more else self.fresh.drop((node,))
        if to in self.known and self.known[to].status is not Status.ALIVE:
            nodes.append(to)
        own = News(self.me, self.incarnation, self.refuted)
        return (own, *(self.known[node] for node in sorted(set(nodes))))

    def learn(self, ctx: Context, news: tuple[News, ...]) -> None:
        for update in news:
            if update.node == self.me:
                if (update.incarnation, update.refuted) > (self.incarnation, self.refuted):
                    self.supersede(ctx, update.incarnation)
                self.refute(update)
            elif update.node in self.known and update > self.known[update.node]:
                self.believe(ctx, update)

    def refute(self, news: News) -> None:
        """Refute a suspicion of this node, by a higher incarnation number."""
        suspected = news.status is not Status.ALIVE
        if suspected and (news.incarnation, news.refuted) == (self.incarnation, self.refuted):
            self.refuted += 1

    def take(self, ctx: Context, node: NodeId, status: Status) -> None:
        self.believe(ctx, msgspec.structs.replace(self.known[node], status=status))

    def believe(self, ctx: Context, news: News) -> None:
        node = news.node
        self.known = self.known.put(node, news)
        self.fresh = self.fresh.put(node, SPREAD * len(self.group.nodes).bit_length())
        if news.status is not Status.FAULTY or news.incarnation > self.watches[node].incarnation:
            self.hear(ctx, node, news.incarnation)
        if news.status is Status.SUSPECT:
            return ctx.set_timer((SUSPICION, node), self.waits_ms(node))
        ctx.cancel_timer((SUSPICION, node))
        if news.status is Status.FAULTY and not self.suspects(node):
            self.suspect(ctx, node)


def world(
    nodes: int = 4,
    proxies: int = 2,
    patience: Patience = Patience.GROWS,
    suspicion_ms: int = 300,
    period_ms: int = 100,
    ask_ms: int = 20,
    in_turn: bool = True,
    periods: int = 0,
) -> World:
    """Nodes n1…, each of which pings one other every `period_ms`, after `ask_ms` through `proxies`.
    `suspicion_ms`: the initial time to refute a suspicion; `in_turn`: all nodes are pinged before
    any is pinged again; 0 `periods`: unlimited."""
    require_at_least(3, nodes=nodes)
    names = tuple(f"n{i}" for i in range(1, nodes + 1))
    first = Node(
        names[0],
        Threshold(names, 1),
        patience,
        suspicion_ms,
        period_ms=period_ms,
        ask_ms=ask_ms,
        proxies=proxies,
        in_turn=in_turn,
        periods_max=periods,
    )
    return World(
        processes=tuple(msgspec.structs.replace(first, me=name) for name in names),
        properties=EVENTUALLY_PERFECT,
        bounds=(f"each node asks in {periods} periods",) if periods else (),
    )


def small(periods: int = 1, crashes: int = 0) -> World:
    """One of three nodes has periods left, so that the checker can explore all states."""
    base = world(3, periods=periods)
    silent = (msgspec.structs.replace(other, periods=periods) for other in base.processes[1:])
    return msgspec.structs.replace(base, processes=(base.processes[0], *silent), crashes=crashes)


def cost(nodes: int) -> Cost:
    """for a period without timeouts"""
    return Cost(messages=2 * nodes, delays=2, forced_writes=nodes, write_delays=1)


PROTOCOL = Protocol(
    __name__,
    model="crash-recovery; fair-loss links; accurate once message delays are bounded",
    quorum="none",
    roles=(Node,),
    properties=EVENTUALLY_PERFECT,
    worlds={"main": world, "small": small},
    cost=cost,
    failure_free={"periods": 1},
)
