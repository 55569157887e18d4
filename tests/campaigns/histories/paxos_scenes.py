"""The network and the timers of a history of Paxos, which has no clock.

A history is a sequence of *scenes*. In each scene, some hosts run and all others are paused, with
their messages held. So a candidate or a leader can sleep through several changes of members.
Labels are compared once for each connection, and send queues outlive connections, as in a cluster.
"""

import itertools
import random
from collections import defaultdict, deque
from collections.abc import Collection, Sequence
from typing import NamedTuple

from campaigns.histories.paxos_host import Host, Step
from quorate.kernel import Emit, Message, NodeId, Receive, Send

DELIVERIES_MAX = 400
"""How many messages arrive before timers expire again."""

Link = tuple[Host, Host]


class Scene(NamedTuple):
    """Which hosts run, for how many rounds of messages and timers, and what goes wrong.

    Attributes:
        held_share: The share of the links whose messages wait for a later scene.
        lost_share: The share of the messages that are lost, and of those that overtake others.
        lost_types: The types of the messages that are all lost.
        ends_at: A type of message or output. The scene ends right after a step that has one.
        has_timers: Whether timers expire. Otherwise the scene is too short for that.
    """

    hosts: Sequence[Host]
    rounds: int = 4
    held_share: float = 0.0
    lost_share: float = 0.0
    lost_types: Collection[type] = ()
    ends_at: type | None = None
    has_timers: bool = True


class Sent(NamedTuple):
    """A message, with the store to which its sender belonged."""

    store_id: int
    src: NodeId
    to: NodeId
    message: Message


class _Interrupted(Exception):
    """Ends a scene early."""


class Stage:
    """Runs scenes.

    Attributes:
        sent: All messages so far, by their type.
        interrupted: The host whose step has ended the latest scene early, if any has.
    """

    def __init__(self, draw: random.Random) -> None:
        self._draw = draw
        self.sent: dict[type, list[Sent]] = defaultdict(list)
        self.interrupted: Host | None = None
        self._ends_at: type | None = None
        self._remaining = 0  # how many steps with that type the scene still takes

    def on_step(self, step: Step) -> None:
        """Record the messages of a step, and end the scene if the step has the awaited type."""
        host = step.host
        is_awaited = False
        for effect in step.effects:
            if type(effect) is Send:
                kind = type(effect.msg)
                self.sent[kind].append(Sent(host.store_id, host.name, effect.to, effect.msg))
                is_awaited |= kind is self._ends_at
            elif type(effect) is Emit:
                is_awaited |= type(effect.output) is self._ends_at
        self._remaining -= is_awaited
        if is_awaited and not self._remaining:
            self.interrupted = host
            raise _Interrupted

    def run(self, scene: Scene) -> None:
        """Run a scene. A host may be left with messages to itself, which a crash would lose."""
        pairs = itertools.permutations(scene.hosts, 2)
        links = [pair for pair in pairs if self._draw.random() >= scene.held_share]
        self.interrupted = None
        self._ends_at, self._remaining = scene.ends_at, self._draw.choice((1, 1, 1, 2, 3, 5))
        try:
            for _ in range(scene.rounds):
                self._connect(links)
                self._deliver(scene, links)
                self._finish_fetches(scene.hosts, links)
                if scene.has_timers:
                    self._expire_timers(scene.hosts)
        except _Interrupted:
            pass
        finally:
            self._ends_at = None

    # Connections.

    def _connect(self, links: list[Link]) -> None:
        self._draw.shuffle(links)
        for one, other in links:
            is_new = one.name < other.name and one.connections.get(other.name) is not other
            if is_new and (other, one) in links and _may_connect(one, other):
                _shake_hands(one, other)

    def _deliver(self, scene: Scene, links: list[Link]) -> None:
        draw = self._draw
        for host in scene.hosts:
            _drain(host)
        inboxes = [
            (host, name, inbox)
            for host in scene.hosts
            for name, inbox in host.inboxes.items()
            if name not in host.connections or (host.connections[name], host) in links
        ]
        for _ in range(DELIVERIES_MAX):
            busy = [each for each in inboxes if each[2]]
            if not busy:
                return
            host, name, inbox = draw.choice(busy)
            if host.inboxes.get(name) is not inbox:  # the connection has been closed
                inbox.clear()
                continue
            index = draw.randrange(len(inbox)) if draw.random() < scene.lost_share else 0
            message = inbox[index]
            del inbox[index]
            if draw.random() < scene.lost_share or type(message) in scene.lost_types:
                continue
            if not host.actor.served or host.store_check.filter(name, [(name, host.name, message)]):
                receive(host, name, message)

    def _finish_fetches(self, hosts: Sequence[Host], links: list[Link]) -> None:
        for host in hosts:
            if host.fetch_source and self._draw.random() < 0.7:
                source = host.connections.get(host.fetch_source)
                host.finish_fetch(source if (source, host) in links else None)

    # Timers.

    def _expire_timers(self, hosts: Sequence[Host]) -> None:
        draw = self._draw
        for host in hosts:
            host.expire("heartbeat")
            host.expire("greet")
        if not any(host.leads for host in hosts):
            for host in draw.sample(hosts, len(hosts)):
                if host.actor.leader or draw.random() < 0.4:
                    miss_leader(host)
        elif draw.random() < 0.2:
            draw.choice(hosts).expire("election")


def receive(host: Host, src: NodeId, message: Message) -> None:
    """Let a replica handle a message, and its messages to itself before and after that."""
    _drain(host)
    host.take(Receive(src, message))
    _drain(host)


def miss_leader(host: Host) -> None:
    """Let the election timer expire until the replica no longer waits for its leader."""
    host.expire("election")
    if host.actor.leader:  # after the first timeout, the leader is only late
        host.expire("election")


def _drain(host: Host) -> None:
    while host.local:
        host.take(Receive(host.name, host.local.popleft()))


def _may_connect(one: Host, other: Host) -> bool:
    """Return whether one end dials, and each accepts the other: as a peer, or for lack of any."""
    ends = (one, other), (other, one)
    knows = [peer.name in host.actor.all_others for host, peer in ends]
    is_alone = [host.actor.all_others.isdisjoint(host.connections) for host, _ in ends]
    return any(knows) and all(map(any, zip(knows, is_alone, strict=True)))


def _shake_hands(one: Host, other: Host) -> None:
    """Compare the labels. A new connection displaces any earlier one to the same name."""
    ends = (one, other), (other, one)
    labels = {host: host.store_check.label() for host, _ in ends}
    is_open = True
    for host, peer in ends:
        if not host.actor.served or host.store_check.admits(peer.name, labels[host], labels[peer]):
            host.disconnect(peer.name)
        else:
            is_open = False
    if is_open:
        for host, peer in ends:
            host.connections[peer.name] = peer
            peer.inboxes[host.name] = deque(host.queues.pop(peer.name, ()))
    for host, _ in ends:
        _drain(host)
