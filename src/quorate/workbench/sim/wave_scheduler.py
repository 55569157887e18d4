"""The scheduler that sends each wave of messages to a new bare quorum.

Nodes take turns as the leader. A turn consists of waves: the leader's messages reach some of their
receivers, the responses return, and the leader sends again. Many mistakes in a quorum protocol do
harm only if several turns in a row end half done, if their quorums barely overlap, and if a
response to an earlier wave arrives during a later one. Random delivery rarely combines these
events, and here they are the normal case. Each decision is probed at once, which turns the
damage into outputs that a property can see.

The scheduler never reads the fields of a message or an actor. It guesses the leaders and the voters
from who sends messages and sets timers, and the guess can be wrong: in a CASPaxos whose proposers
act only on request, it takes the clients for the leaders. The walks are then still valid runs, but
they are unlikely to find a bug in the use of quorums.
"""

import random
from collections.abc import Collection, Sequence
from typing import NamedTuple

from quorate.kernel import NodeId
from quorate.workbench.sim.probes import Prober
from quorate.workbench.sim.walk import Link, Walk

TURNS = (1, 2, 3, 3, 3, 4, 4, 5)
"""The lengths from which a series of turns is drawn. Only its last turn is complete."""
CONTINUATION = 0.5
"""The probability that a walk goes on after a decision, if the leader has anything left to do."""
ATTEMPTS_MAX = 4
"""How often a leader may try to begin its turn. Its first ballots may be too low."""
ROUND_TRIPS_MAX = 4
"""The most round trips in which a leader may complete its work."""
RECENT = 6
"""Late responses are drawn from this many of the newest messages that wait for a node."""


class _Mix(NamedTuple):
    """The probabilities with which the wave scheduler makes its random choices in one walk.

    No single set of probabilities finds all bugs, so each walk draws its own.
    """

    burst: int  # how many requests of clients reach a leader at once
    pipelined: int  # after how many round trips of a turn the leader gets further requests
    new_quorum: float  # a wave gets another quorum than the wave before it
    least_overlap: float  # a quorum avoids the nodes at which the last turns ended
    large_quorum: float  # a wave reaches one node more than a bare quorum
    early_end: float  # a turn ends before the responses to its first or second wave arrive
    resumption: float  # a turn begins with the messages that the leader's last turn left behind
    late_responses: float  # old messages reach the leader just before the current responses
    restart: float  # a leader restarts and goes on: at a request, or else after its turn
    crash: float  # the last quorum crashes before a turn
    delay: float  # time passes before a wave arrives, or before its responses do

    @classmethod
    def drawn(cls, draw: random.Random) -> _Mix:
        pick = draw.choice
        return cls(
            burst=pick((1, 1, 3, 5, 7)),
            pipelined=pick((0, 0, 0, 0, 4)),
            new_quorum=pick((0.3, 1.0)),
            least_overlap=pick((0.0, 0.7, 1.0)),
            large_quorum=pick((0.0, 0.0, 0.7)),
            early_end=pick((0.0, 0.0, 0.6)),
            resumption=pick((0.0, 0.4, 0.9)),
            late_responses=pick((0.0, 0.4, 1.0)),
            restart=pick((0.0, 0.0, 0.0, 0.6)),
            crash=pick((0.0, 0.0, 0.5)),
            delay=pick((0.0, 0.2, 0.5)),
        )


class GuessedRoles(NamedTuple):
    """The nodes that the scheduler took for possible leaders and for voters in one walk."""

    leaders: list[NodeId]
    voters: list[NodeId]


def waves(walk: Walk) -> GuessedRoles:
    """Run a walk in which leaders take turns, and their messages reach only a minimal quorum.

    After a decision, other quorums try to contradict it. Returns the nodes that the scheduler has
    guessed to be leaders and voters.
    """
    draw = walk.draw
    mix = _Mix.drawn(draw)
    walk.skip_codec_checks()
    if draw.random() < 0.5:
        walk.duplicate_messages()

    leaders = _possible_leaders(walk)
    # An acceptor that may not crash is among `walk.clients`, but has no timer to send requests.
    clients = [node for node in walk.clients if node not in leaders and walk.timers(node)]

    turns = _Turns(walk, mix, leaders, clients)
    _take_turns(walk, mix, turns, leaders, has_clients=bool(clients))
    return GuessedRoles(leaders, [node for node in walk.nodes if node in turns.prober.voters])


def _take_turns(
    walk: Walk, mix: _Mix, turns: _Turns, leaders: list[NodeId], has_clients: bool
) -> None:
    """Choose the leader of each turn, until the walk ends."""
    draw = walk.draw
    if len(leaders) > 2 and draw.random() < 2 / 3:
        leaders = draw.sample(leaders, 2)
    leader = draw.choice(leaders)
    while walk.is_running:
        for turns_left in reversed(range(draw.choice(TURNS))):
            has_decided = turns.take(leader, is_complete=not turns_left)
            if not has_clients and leader in walk.crashable and walk.happens(mix.restart):
                turns.crash(leader)  # the leader continues, and may reuse an earlier ballot
                continue
            # The probes have tried what may follow a decision, so a new walk often finds more.
            if has_decided and not (walk.timers(leader) and walk.happens(CONTINUATION)):
                return
            leader = draw.choice([node for node in leaders if node != leader] or leaders)


def _possible_leaders(walk: Walk) -> list[NodeId]:
    """Guess which nodes can lead: those that have sent a message or set a timer at the start.

    Clients are included only if fewer than two other nodes qualify.
    """
    senders = [node for node in walk.nodes if walk.links_from(node)]
    active = [node for node in walk.nodes if node in senders or walk.timers(node)]
    for nodes in (senders, active):
        if len(servers := [node for node in nodes if node not in walk.clients]) > 1:
            return servers
    return active or walk.nodes


class _Quorums:
    """Chooses the nodes that receive each wave, which is one batch of the leader's messages.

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
        """Choose just enough of `receivers` for a quorum, plus `extra` nodes.

        A negative `extra` gives fewer nodes than a quorum needs.
        """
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
        """Mark `leader` and its last quorum as recently used, so that later quorums avoid them."""
        self._preferred = []
        for node in (*self.latest, leader):
            self._least_recent_first.remove(node)
            self._least_recent_first.append(node)


class _Turns:
    """Runs the turns of a walk. A turn is a period in which one node acts as the leader.

    During a turn, `walk.sent` holds the current *wave*: the batch of messages to deliver next.
    """

    def __init__(
        self, walk: Walk, mix: _Mix, leaders: Sequence[NodeId], clients: Sequence[NodeId]
    ) -> None:
        self._walk = walk
        self._mix = mix
        self._clients = clients
        self._followers = [node for node in walk.nodes if node not in (*leaders, *clients)]
        self._quorums = _Quorums(walk.nodes, mix, walk.draw)
        self.prober = Prober(walk, leaders, clients)
        self._leader = leaders[0]
        self._first_waves = {node: walk.links_from(node) for node in leaders}
        self._left_behind: dict[NodeId, list[Link]] = {node: [] for node in leaders}
        self._has_decided = False
        walk.sent.clear()

    def take(self, leader: NodeId, is_complete: bool) -> bool:
        """Let `leader` lead for one turn, and return whether a decision was reached.

        If `is_complete` is false, the turn is deliberately cut off with its work half done.
        """
        walk, mix = self._walk, self._mix
        self._begin(leader)

        undelivered = []
        if not is_complete and walk.happens(mix.early_end):
            if walk.happens(0.5):
                self._round_trip()
            self._time_out()
            undelivered = self._send()
        else:
            if not (walk.sent and self._clients):
                self._elect()
            if walk.sent and walk.timers(leader) and not walk.may_tick:
                self._has_decided = False  # an output such as "elected" is not the end of the work
            self._restart_at_request()
            self._submit_requests(walk.draw.choice((0, mix.burst, mix.burst)))
            for _ in range(mix.pipelined if self._clients else 0):
                self._pipeline()
            if is_complete:
                self._complete()
            else:
                undelivered = self._send(extra=-1)
                self._respond()

        self._left_behind[leader] = [*walk.sent, *undelivered]
        walk.sent.clear()
        self._quorums.end_turn(leader)
        return self._has_decided

    def _begin(self, leader: NodeId) -> None:
        """Start a turn of `leader`, and choose the pending messages that it delivers first.

        The nodes of the previous quorum are sometimes crashed and restarted beforehand.
        """
        walk = self._walk
        self._leader = leader
        self._has_decided = False
        walk.wait()
        if walk.happens(self._mix.crash):
            for node in self._quorums.latest:
                self.crash(node)
        wave, self._first_waves[leader] = self._first_waves[leader], []
        if not wave and walk.happens(self._mix.resumption):
            wave = self._left_behind[leader]
        walk.sent = {link: None for link in wave if link in walk.links}

    def crash(self, node: NodeId) -> None:
        """Crash and restart `node` between two turns, if it is allowed to crash.

        If the node is a possible leader, the messages that it sends on restart are saved for the
        beginning of its next turn.
        """
        walk = self._walk
        if walk.is_running and node in walk.crashable:
            walk.crash(node)
            if walk.sent and node in self._first_waves:
                self._first_waves[node] = list(walk.sent)
            walk.sent.clear()

    def _elect(self) -> None:
        """Let the leader exchange messages with a quorum until it appears to be elected.

        It appears to be elected once there is a decision, or once it sends further messages and
        accepts requests. At most ATTEMPTS_MAX round trips are made.
        """
        for _ in range(ATTEMPTS_MAX):
            self._round_trip()
            if self._has_decided or (self._walk.sent and self._accepts_requests()):
                return

    def _accepts_requests(self) -> bool:
        """Test in a fork whether the leader reacts to a client's request.

        A node that has won only a pre-vote does not react, and must continue its election.
        """
        if not self._clients:
            return True
        fork = self._walk.fork(len(self._walk.nodes))
        fork.sent.clear()
        requests = fork.request(self._clients[0], self._leader)
        return not requests or bool(fork.deliver(requests[0]) or fork.sent)

    def _restart_at_request(self) -> None:
        """Sometimes crash the leader just after it receives a request, and then elect it again.

        The crash happens before the leader handles the messages that it has sent to itself.
        """
        walk, leader = self._walk, self._leader
        if not (self._clients and leader in walk.crashable and walk.happens(self._mix.restart)):
            return
        if requests := walk.request(walk.draw.choice(self._clients), leader):
            walk.deliver_and_crash(requests[0])
            self._send()  # the restarted leader may mistake the responses for later ones
            walk.sent.clear()
            self._quorums.end_turn(leader)
            self._elect()

    def _submit_requests(self, count: int) -> None:
        """Deliver some requests of clients to the leader."""
        walk, leader = self._walk, self._leader
        if self._has_decided or not self._clients:
            return
        requests: list[Link] = []
        for _ in range(count):
            # A duplicate of the last request takes fewer steps than a retry.
            if not (requests and requests[0] in walk.links and walk.happens(0.7)):
                requests = walk.request(walk.draw.choice(self._clients), leader)
            walk.deliver_all(requests)

    def _pipeline(self) -> None:
        """Let the leader exchange messages with one quorum, and then give it more requests.

        Messages to the nodes outside that quorum are kept for the next exchange. Responses to
        clients are withheld, so that the clients' retries fill logs and batches.
        """
        walk = self._walk
        self._time_out()
        backlog = self._send()
        walk.deliver_all(walk.sent_to([self._leader]))
        self.prober.probe(self._leader)
        self._quorums.end_turn(self._leader)
        responses = walk.sent_to(self._clients)
        walk.sent = {link: None for link in (*backlog, *walk.sent) if link not in responses}
        self._submit_requests(walk.draw.choice((1, 1, 3, 5)))

    def _complete(self) -> None:
        """Let the leader exchange messages with quorums until a decision is reached.

        At most ROUND_TRIPS_MAX round trips are made.
        """
        for _ in range(ROUND_TRIPS_MAX):
            # The holder of a lease may use it only after a timer.
            if self._has_decided and (self._walk.sent or not self._walk.may_tick):
                return
            self._round_trip()

    def _round_trip(self) -> None:
        self._time_out()
        self._send(extra=int(self._walk.happens(self._mix.large_quorum)))
        self._respond()

    def _time_out(self) -> None:
        """Expire the leader's timers to make it send, unless new messages are already waiting."""
        if not self._walk.sent:
            self.prober.checkpoint()
            self._walk.time_out(self._leader)
            self._has_decided |= self.prober.probe(self._leader)

    def _send(self, extra: int = 0) -> list[Link]:
        """Deliver the leader's new messages to clients, and to a quorum plus `extra` nodes.

        Returns the links to the other receivers, whose messages stay in transit.
        """
        walk = self._walk
        wave = {link: walk.node_of[link.receiver] for link in walk.sent}
        if walk.happens(self._mix.delay):
            walk.pass_time()
        walk.expire_due(self._followers)

        walk.sent = {link: None for link, node in wave.items() if node == self._leader}
        receivers = set(wave.values()).difference(self._clients, [self._leader])
        reached = {*self._quorums.choose(receivers, extra), *self._clients}
        walk.deliver_all(link for link, node in wave.items() if node in reached)
        return [link for link, node in wave.items() if node in receivers - reached]

    def _respond(self) -> None:
        """Deliver the responses to the leader, and then the leader's responses to its clients."""
        walk = self._walk
        responses = walk.sent_to([self._leader])
        if walk.happens(self._mix.delay):
            walk.pass_time()
        if walk.happens(self._mix.late_responses):
            responses = [*self._late_responses(like=responses), *responses]
        if responses:
            self.prober.checkpoint()
        walk.deliver_all(responses)
        walk.deliver_all(walk.sent_to(self._clients))
        self._has_decided |= self.prober.probe(self._leader)

    def _late_responses(self, like: Collection[Link]) -> list[Link]:
        """Choose some old messages for the leader, most often of the same types as `like`."""
        walk = self._walk
        old = walk.old_links_to([self._leader])
        old = [link for link in old if walk.node_of[link.sender] not in self._clients]
        if like and walk.happens(0.8):  # a node can mistake only what it is waiting for
            types = {type(link.message) for link in like}
            old = [link for link in old if type(link.message) in types]
        old = old[-RECENT:]
        return walk.draw.sample(old, min(len(old), walk.draw.choice((1, 2, 3, RECENT))))
