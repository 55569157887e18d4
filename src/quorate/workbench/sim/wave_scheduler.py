"""The scheduler that sends each wave of messages to a new bare quorum.

Nodes take turns as the leader. A turn consists of waves: the leader's messages reach some of their
receivers, the responses return, and the leader sends again. Many mistakes in a quorum protocol do
harm only if several turns in a row end half done, if their quorums barely overlap, and if a
response to an earlier wave arrives during a later one. Random delivery rarely combines these
events, and here they are the normal case. Complete turns then follow, which turn the damage into
outputs that a property can see.

The scheduler fits any design, because it never reads the fields of a message or an actor.
"""

from __future__ import annotations

import random
from collections.abc import Collection, Iterable, Sequence
from typing import NamedTuple

from quorate.kernel import NodeId
from quorate.workbench.sim.walk import Link, Progress, Walk

ATTEMPTS_MAX = 4
"""How often a leader may try to begin its turn. Its first ballots may be too low."""
ROUND_TRIPS_MAX = 6
"""The most round trips in which a leader may complete its work."""
TIMEOUTS_MAX = 2
"""How many of those round trips may begin with a timeout, as a retransmission does."""
RECENT = 6
"""Most late messages are drawn from this many of the newest that wait for a node."""


class _Mix(NamedTuple):
    """The probabilities of one walk. No single mix finds all bugs, so each walk draws its own."""

    new_quorum: float  # a wave gets another quorum than the wave before it
    least_overlap: float  # a quorum avoids the nodes at which the last turns ended
    large_quorum: float  # a wave reaches one node more than a bare quorum
    early_end: float  # a partial turn ends before its first responses arrive
    lost_wave: float  # the last wave of a partial turn reaches nobody
    last_responses: float  # the responses to that wave arrive
    resumption: float  # a turn begins with the messages that the leader's last turn left behind
    same_leader: float  # the leader of a partial turn also takes the next turn
    late_responses: float  # old messages reach the leader just before the current responses
    late_messages: float  # old messages reach some nodes before a turn
    request: float  # a client's request reaches the leader of a partial turn
    request_first: float  # a request comes before any timeout, so a deposed leader handles it
    crash: float  # nodes crash before a turn
    crash_at_request: float  # the leader crashes before it handles what it has sent to itself
    delay: float  # time passes before a turn
    punctuality: float  # the timers of the other nodes expire once they are due

    @classmethod
    def drawn(cls, draw: random.Random) -> _Mix:
        pick = draw.choice
        return cls(
            new_quorum=pick((0.3, 1.0)),
            least_overlap=pick((0.0, 0.7, 1.0)),
            large_quorum=pick((0.0, 0.2)),
            early_end=pick((0.0, 0.0, 0.2, 0.7)),
            lost_wave=pick((0.0, 0.4)),
            last_responses=pick((0.3, 0.9)),
            resumption=pick((0.0, 0.4, 0.9)),
            same_leader=pick((0.0, 0.2)),
            late_responses=pick((0.0, 0.4, 1.0)),
            late_messages=pick((0.0, 0.0, 0.3, 0.9)),
            request=pick((0.6, 1.0)),
            request_first=pick((0.0, 0.4)),
            crash=pick((0.0, 0.0, 0.3, 0.7)),
            crash_at_request=pick((0.0, 0.0, 0.7)),
            delay=pick((0.0, 0.3, 0.7)),
            punctuality=pick((0.7, 1.0)),
        )


def waves(walk: Walk) -> None:
    """Let leaders take a few partial turns and then complete ones, with a quorum for each wave."""
    draw = walk.draw
    mix = _Mix.drawn(draw)
    if draw.random() < 0.5:
        walk.duplicate_messages()
    leaders = _possible_leaders(walk)
    # An acceptor that may not crash is among `walk.clients`, but has no timer to send requests.
    clients = [node for node in walk.clients if node not in leaders and walk.timers(node)]
    if len(leaders) > 2 and draw.random() < 2 / 3:
        leaders = draw.sample(leaders, 2)
    turns = _Turns(walk, mix, leaders, clients)

    def successor(leader: NodeId) -> NodeId:
        rivals = [node for node in leaders if node != leader]
        return draw.choice([node for node in rivals if walk.timers(node)] or rivals or leaders)

    leader = draw.choice(leaders)
    while walk.is_running:
        for _ in range(draw.randint(1, 4)):
            if draw.random() < 0.15:
                turns.take_complete(leader, serves_clients=draw.random() < 0.5)
            elif turns.take_partial(leader):
                continue
            leader = successor(leader)
        # One leader finishes what the partial turns have left, and the next one may contradict it.
        for _ in range(draw.choice((0, 1, 1)) if clients else len(leaders) - 1):
            turns.take_complete(leader, serves_clients=False)
            leader = successor(leader)
        turns.take_complete(leader, serves_clients=True)
        leader = successor(leader)
        if not clients and draw.random() < 0.7:  # without new requests, little is left to decide
            return


def _possible_leaders(walk: Walk) -> list[NodeId]:
    """Return the nodes that act of their own accord. Clients count only if too few others do."""
    senders = [node for node in walk.nodes if _sent_by(walk, node)]
    active = [node for node in walk.nodes if node in senders or walk.timers(node)]
    for nodes in (senders, active):
        if len(servers := [node for node in nodes if node not in walk.clients]) > 1:
            return servers
    return active or walk.nodes


def _sent_by(walk: Walk, node: NodeId) -> list[Link]:
    return [link for link in walk.links if walk.node_of[link.sender] == node]


class _Quorums:
    """Chooses the nodes that a wave reaches.

    Attributes:
        latest: The nodes of the last wave that reached any.
    """

    def __init__(self, nodes: Sequence[NodeId], mix: _Mix, draw: random.Random) -> None:
        self._mix = mix
        self._draw = draw
        self._least_recent_first = draw.sample(nodes, len(nodes))
        self._preferred: list[NodeId] = []
        self.latest: list[NodeId] = []

    def choose(self, receivers: Collection[NodeId], extra: int) -> list[NodeId]:
        """Return a bare quorum of the receivers, with `extra` more or fewer nodes."""
        if not self._preferred or self._draw.random() < self._mix.new_quorum:
            self._preferred = list(self._least_recent_first)
            if self._draw.random() >= self._mix.least_overlap:
                self._draw.shuffle(self._preferred)
        # Half of the receivers, rounded up, is a majority of three acceptors. Of the two peers of a
        # replica it is one, which is a majority together with the replica itself.
        size = max((len(receivers) + 1) // 2 + extra, 0)
        chosen = [node for node in self._preferred if node in receivers][:size]
        self.latest = chosen or self.latest
        return chosen

    def end_turn(self, leader: NodeId) -> None:
        """Note which nodes know the most about a turn, so that the next quorums can avoid them."""
        self._preferred = []
        for node in (*self.latest, leader):
            self._least_recent_first.remove(node)
            self._least_recent_first.append(node)


class _Turns:
    """The turns of one walk. During a turn, `walk.sent` holds the current wave."""

    def __init__(
        self, walk: Walk, mix: _Mix, leaders: Sequence[NodeId], clients: Sequence[NodeId]
    ) -> None:
        self._walk = walk
        self._mix = mix
        self._clients = clients
        self._followers = [node for node in walk.nodes if node not in (*leaders, *clients)]
        self._quorums = _Quorums(walk.nodes, mix, walk.draw)
        self._leader = leaders[0]
        self._first_waves = {node: _sent_by(walk, node) for node in leaders}
        self._left_behind: dict[NodeId, list[Link]] = {node: [] for node in leaders}
        self._has_restarted = False
        walk.sent.clear()

    def take_partial(self, leader: NodeId) -> bool:
        """Take a turn whose last wave is cut short. Returns whether the leader should go on."""
        walk, mix = self._walk, self._mix
        may_crash, self._has_restarted = not self._has_restarted, False
        self._begin(leader)
        if not walk.sent and self._happens(mix.request_first):
            self._request(self._clients, may_crash)
        if self._happens(mix.early_end):
            if not walk.sent:
                self._time_out()
            undelivered = self._send(extra=0)
        else:
            if not (walk.sent and self._clients):
                self._take_over()
                if self._happens(mix.request):
                    self._request(self._clients, may_crash)
            undelivered = self._send_last_wave()
        self._end(undelivered)
        # A restarted leader goes on, because it may mistake the responses to its earlier life.
        return self._happens(0.8 if self._has_restarted else mix.same_leader)

    def take_complete(self, leader: NodeId, serves_clients: bool) -> None:
        """Take a turn in which the leader completes its work, and perhaps serves each client."""
        walk = self._walk
        self._has_restarted = False
        self._begin(leader)
        if self._clients and not walk.sent and self._happens(self._mix.request_first):
            self._request(self._clients)
            self._complete()
        has_result = not (walk.sent and self._clients) and self._take_over() is Progress.OUTPUT
        if self._clients or not (has_result and self._stops_at_result()):
            self._complete()
        if serves_clients:
            for client in walk.draw.sample(self._clients, len(self._clients)):
                self._request([client])
                self._complete()
        self._end(undelivered=())
        # A leader that restarts after its result may repeat a ballot with another result. With
        # clients there is no last result, and `crash_at_request` restarts the leader instead.
        if not self._clients and leader in walk.crashable and self._happens(self._mix.crash / 2):
            self._crash(leader)
            self.take_complete(leader, serves_clients)

    def _begin(self, leader: NodeId) -> None:
        """Cause the faults between two turns, and choose the messages that the turn begins with."""
        walk, mix = self._walk, self._mix
        self._leader = leader
        walk.wait()
        if self._happens(mix.crash):
            for node in self._victims():
                self._crash(node)
        if self._happens(mix.late_messages):
            for node in self._victims():
                self._deliver_late(node)
        if self._happens(mix.delay):
            self._pass_time()
        self._expire_due_timers()
        wave = self._first_waves[leader]
        if not wave and self._happens(mix.resumption):
            wave = self._left_behind[leader]
        self._first_waves[leader] = []
        walk.sent = {link: None for link in wave if link in walk.links}

    def _victims(self) -> list[NodeId]:
        """Choose the nodes for a fault between two turns: the last quorum, or any one node."""
        draw = self._walk.draw
        return draw.choice((self._quorums.latest, [draw.choice(self._walk.nodes)]))

    def _end(self, undelivered: Iterable[Link]) -> None:
        self._left_behind[self._leader] = [*self._walk.sent, *undelivered]
        self._walk.sent.clear()
        self._quorums.end_turn(self._leader)

    def _take_over(self) -> Progress:
        """Let the leader try until responses make it send more, as those of an election do."""
        for _ in range(ATTEMPTS_MAX):
            if not self._walk.sent:
                self._time_out()
            progress = self._round_trip()
            if progress is Progress.OUTPUT or self._walk.sent:
                break
        return progress

    def _complete(self) -> None:
        """Make round trips until the leader has a result, or has nothing left to send."""
        walk, timeouts = self._walk, 0
        for _ in range(ROUND_TRIPS_MAX):
            if not walk.sent:
                if timeouts == TIMEOUTS_MAX:
                    return
                timeouts += 1
                self._time_out()
            if self._round_trip() is Progress.OUTPUT and self._stops_at_result():
                return

    def _stops_at_result(self) -> bool:
        """Decide whether a leader that has just caused a new output does nothing more."""
        if self._clients:
            return True
        if self._walk.sent:  # an announcement of a wrong result would keep others from differing
            return self._happens(0.6)
        return not self._walk.may_tick  # the holder of a lease may use it only after a timer

    def _round_trip(self) -> Progress:
        self._send(extra=int(self._happens(self._mix.large_quorum)))
        if self._happens(self._mix.delay / 2):
            self._pass_time()
        return self._respond()

    def _send_last_wave(self) -> list[Link]:
        """Deliver a wave to too few nodes, as a rule. Returns the links that were left out."""
        walk, mix = self._walk, self._mix
        if self._has_restarted:
            return self._send(extra=0)
        if self._happens(mix.lost_wave):
            undelivered = self._send(extra=-len(walk.nodes))
        else:
            # With clocks, it also matters how long the responses of a whole quorum are held back.
            is_short = self._happens(0.4 if walk.may_tick else 0.85)
            undelivered = self._send(extra=-1 if is_short else 0)
            if walk.may_tick and not is_short:
                return undelivered
        if self._happens(mix.last_responses):
            self._respond()
        elif self._happens(mix.late_responses):
            self._deliver_late(self._leader, like=list(walk.sent))
        return undelivered

    def _send(self, extra: int) -> list[Link]:
        """Deliver the wave to a quorum and to clients. Returns the links that were left out."""
        walk = self._walk
        wave = {link: walk.node_of[link.receiver] for link in walk.sent}
        walk.sent = {link: None for link, node in wave.items() if node == self._leader}
        receivers = set(wave.values()).difference(self._clients, [self._leader])
        left_out = receivers.difference(self._quorums.choose(receivers, extra))
        self._deliver(link for link, node in wave.items() if node not in (self._leader, *left_out))
        return [link for link, node in wave.items() if node in left_out]

    def _respond(self) -> Progress:
        """Deliver the responses to the leader, and then the leader's responses to its clients."""
        responses = self._sent_to([self._leader])
        progress = Progress.NONE
        if self._happens(self._mix.late_responses):
            progress = self._deliver_late(self._leader, like=responses)
        progress = max(progress, self._deliver(responses))
        return max(progress, self._deliver(self._sent_to(self._clients)))

    def _deliver_late(self, node: NodeId, like: Collection[Link] = ()) -> Progress:
        """Deliver some old messages to a node, most often of the same types as `like`."""
        walk = self._walk
        old = [
            link
            for link in walk.links
            if walk.node_of[link.receiver] == node and link not in walk.sent
        ]
        if like and self._happens(0.8):  # a node can mistake only what it is waiting for
            types = {type(link.message) for link in like}
            old = [link for link in old if type(link.message) in types]
        elif node == self._leader:
            old = [link for link in old if walk.node_of[link.sender] not in self._clients]
        if self._happens(0.8):
            old = old[-RECENT:]
        count = walk.draw.choice((1, 2, 3, RECENT))
        return self._deliver(walk.draw.sample(old, min(len(old), count)))

    def _deliver(self, links: Iterable[Link]) -> Progress:
        """Deliver the messages of some links, among lies. Returns the best progress."""
        walk, progress = self._walk, Progress.NONE
        for link in links:
            if (lies := walk.lies[walk.node_of[link.receiver]]) and self._happens(0.3):
                walk.lie(walk.draw.choice(lies))
            # On a FIFO link, the message of this wave waits behind those of earlier waves.
            for _ in range(len(walk.links.get(link, ())) if link.message is None else 1):
                if walk.is_running and link in walk.links:
                    progress = max(progress, walk.deliver(link))
        return progress

    def _time_out(self) -> None:
        """Let timers of the leader expire until it sends something, which begins a wave."""
        walk = self._walk
        if self._leader in walk.crashable and self._happens(self._mix.crash / 3):
            walk.crash(self._leader)
        # Some designs count the ticks of one timer, and send nothing at most of them.
        while walk.is_running and not walk.sent and (timers := walk.timers(self._leader)):
            walk.draw.shuffle(timers)
            walk.expire(min(timers, key=walk.ticks_until) if self._happens(0.8) else timers[0])
        self._expire_due_timers()

    def _request(self, clients: Sequence[NodeId], may_crash: bool = False) -> None:
        """Let one of `clients` retry until it sends to the leader, and deliver that request."""
        walk = self._walk
        if not clients:
            return
        client, wave = walk.draw.choice(clients), walk.sent
        requests: list[Link] = []
        for _ in walk.nodes:
            if not requests and walk.is_running and (timers := walk.timers(client)):
                walk.sent = {}
                walk.expire(walk.draw.choice(timers))
                requests = self._sent_to([self._leader])
        walk.sent = wave
        may_crash &= self._leader in walk.crashable
        if requests and may_crash and self._happens(self._mix.crash_at_request):
            walk.deliver_and_crash(requests[0])
            self._has_restarted = True
        else:
            self._deliver(requests)

    def _crash(self, node: NodeId) -> None:
        """Crash a node between two turns. A leader's next turn begins with what it then sends."""
        walk = self._walk
        if walk.is_running and node in walk.crashable:
            walk.crash(node)
            if walk.sent and node in self._first_waves:
                self._first_waves[node] = list(walk.sent)
            walk.sent.clear()

    def _pass_time(self) -> None:
        """Let time pass until a timer is due, or for a part of that time."""
        walk = self._walk
        timers = (armed for node in walk.nodes for armed in walk.timers(node))
        if walk.may_tick and (due := [ticks for ticks in map(walk.ticks_until, timers) if ticks]):
            part = round(max(due) ** walk.draw.random())
            walk.tick(walk.draw.choice((min(due), walk.draw.choice(due), part)))

    def _expire_due_timers(self) -> None:
        """Let the timers of the followers expire if their time has come, as that of a lease."""
        walk = self._walk
        if not (walk.may_tick and self._happens(self._mix.punctuality)):
            return
        wave, walk.sent = walk.sent, {}
        for node in self._followers:
            for armed in walk.timers(node):
                if walk.is_running and armed in walk.timers(node) and not walk.ticks_until(armed):
                    walk.expire(armed)
        walk.sent = wave

    def _sent_to(self, nodes: Collection[NodeId]) -> list[Link]:
        return [link for link in self._walk.sent if self._walk.node_of[link.receiver] in nodes]

    def _happens(self, probability: float) -> bool:
        """Draw whether an event happens. Nothing happens once the walk has ended."""
        return self._walk.draw.random() < probability and self._walk.is_running
