"""The schedulers that choose the moves of a walk. They know nothing about any protocol.

Each walk draws its own probabilities, because no single mix finds all bugs.
Source: Groce et al., Swarm Testing, ISSTA 2012.
"""

import random
from collections.abc import Callable, Collection, Hashable
from operator import attrgetter
from typing import Any, NamedTuple

from quorate.kernel import Network, NodeId, World
from quorate.workbench.garbage_collection import gc_disabled
from quorate.workbench.sim.walk import Allowance, Armed, Link, Progress, Walk
from quorate.workbench.sim.wave_scheduler import GuessedRoles, waves

TICKS = 0.1
"""The probability that time passes before a move, in a world with clocks."""
SLOW_RARITY = 20
"""The rarity of a slow message. A move of rarity n beats one of rarity 1 once in n + 1 times."""


class _Offer(NamedTuple):
    """A possible move of a node, `move(argument)`, with its priority."""

    priority: float
    node: NodeId
    move: Callable[[Any], object]
    argument: Hashable


class _Cascades:
    """Delivers a cascade of messages: those that an event sends, their responses, and so on.

    A cascade often ends right after a new output, and a node often crashes right after a change.
    Messages that were not delivered stay on their links, and may arrive much later.
    """

    def __init__(self, walk: Walk, delay: float = 0.0) -> None:
        self._delay = delay  # the probability that a message stays on its link
        self._walk = walk
        self._crash = walk.draw.choice((0.03, 0.1, 0.3))
        self._stale = walk.draw.choice((0.0, 0.5))
        self._ends = {
            Progress.NONE: 0.0,
            Progress.CHANGE: walk.draw.choice((0.02, 0.1, 0.2)),
            Progress.OUTPUT: walk.draw.choice((0.2, 0.5, 0.8)),
        }

    def expire(self, armed: Armed) -> Progress:
        """Expire a timer, and sometimes schedule old messages to its node ahead of the new ones.

        A timeout often begins a new round. This tests that the node does not count a response from
        an earlier round.
        """
        walk = self._walk
        old = [link for link in walk.links if walk.node_of[link.receiver] == armed.node]
        progress = walk.expire(armed)
        if progress and old and walk.draw.random() < self._stale:
            walk.sent = dict.fromkeys(old)
        return progress

    def follow(self, node: NodeId, progress: Progress, present: Collection[NodeId]) -> bool:
        """Deliver the messages that `node` has just sent, and the messages that those cause.

        Only the nodes in `present` receive messages. Nodes may crash, and messages may be held
        back, at random. Returns True if delivery was stopped at random while messages remained.
        """
        walk, chance = self._walk, self._walk.draw.random
        while walk.is_running:
            if progress and node in walk.crashable and chance() < self._crash:
                walk.crash(node)
            links = [link for link in walk.sent if walk.node_of[link.receiver] in present]
            if not (links and walk.is_running):
                break
            if chance() < self._ends[progress]:
                return True
            link = walk.draw.choice(links)
            node, progress = walk.node_of[link.receiver], Progress.NONE
            if chance() < self._delay:
                del walk.sent[link]
            else:
                progress = walk.deliver(link)
        return False


def bursts(walk: Walk) -> None:
    """Follow the consequences of one timer, or of some old messages, among random nodes.

    So a node gets just far enough with a bare quorum and then falls silent, several times in a row.
    Source: Drăgoi et al., Testing Consensus Implementations Using Communication Closure, OOPSLA
    2020. Bursts stand in for its rounds, which need annotations.
    """
    pick, chance = walk.draw.choice, walk.draw.random
    absent, old = pick((0.15, 0.3, 0.5)), pick((0.1, 0.3, 0.6))
    cascades = _Cascades(walk, delay=pick((0.0, 0.15, 0.3)))

    while walk.is_running:
        walk.sent.clear()
        present = {node for node in walk.nodes if chance() >= absent}
        timers = [armed for node in walk.nodes for armed in walk.timers(node)]
        node = pick(walk.nodes)
        if walk.may_tick and chance() < TICKS:
            walk.tick()

        if walk.lies[node] and chance() < 0.5:
            cascades.follow(node, walk.lie(pick(walk.lies[node])), {node, *present})
        elif walk.links and (not timers or chance() < old):
            first = pick(list(walk.links))
            if first.message is None or chance() < 1 / 3:
                walk.sent |= {link: None for link in walk.links if link.receiver == first.receiver}
            else:  # one broadcast, or equal responses
                walk.sent |= {link: None for link in walk.links if link.message == first.message}
            present |= {walk.node_of[first.sender], walk.node_of[first.receiver]}
            cascades.follow(node, Progress.NONE, present)
        elif timers:
            armed = pick(timers)
            cascades.follow(armed.node, cascades.expire(armed), {armed.node, *present})
        else:
            walk.wait()


def duel(walk: Walk) -> None:
    """Let two nodes that cannot reach each other take turns, as two leaders do in a partition.

    In its turn, a node handles several timers and requests of clients. The turn often ends right
    after a request, which leaves that request half done for the rival to find.
    """
    pick, chance = walk.draw.choice, walk.draw.random
    active = [node for node in walk.nodes if walk.timers(node)]
    servers = [node for node in active if node not in walk.clients]
    rivals = servers if len(servers) > 1 else active
    if len(rivals) < 2:
        return bursts(walk)

    node, rival = walk.draw.sample(rivals, 2)
    absent, requests = pick((0.0, 0.0, 0.3)), pick((0.2, 0.4))
    cascades = _Cascades(walk)

    while walk.is_running:
        present = {other for other in walk.nodes if other == node or chance() >= absent} - {rival}
        while walk.is_running:
            walk.sent.clear()
            timers = walk.timers(node)
            if chance() < requests and (link := _request_for(walk, node)):
                walk.sent.clear()
                progress = walk.deliver(link)
                if progress and chance() < 0.6:
                    break
            elif walk.lies[node] and chance() < 0.5:
                progress = walk.lie(pick(walk.lies[node]))
            elif timers:
                progress = cascades.expire(pick(timers))
            else:
                walk.wait()
                break
            if cascades.follow(node, progress, present) or chance() < 0.15:
                break
        node, rival = rival, node


def _request_for(walk: Walk, node: NodeId) -> Link | None:
    """Return a link that holds a message from a client to `node`, or None.

    If there is no such message yet, the clients first get a few chances to retry.
    """
    clients = [client for client in walk.clients if client != node]
    for _ in walk.nodes:
        links = [
            link
            for link in walk.links
            if walk.node_of[link.receiver] == node and walk.node_of[link.sender] in clients
        ]
        if links:
            return walk.draw.choice(links)
        timers = [armed for client in clients for armed in walk.timers(client)]
        if not timers:
            break
        walk.expire(walk.draw.choice(timers))
    return None


def partial_order(walk: Walk) -> None:
    """Give each possible move a random priority, and make the one with the highest.

    Only the moves of the node that has moved get new priorities, so an unlucky message stays behind
    for a long time.
    Source: Yuan, Yang and Gu, Partial Order Aware Concurrency Sampling, CAV 2018.
    """
    pick, chance = walk.draw.choice, walk.draw.random
    timer_rarity, crash_rarity, lie_rarity = pick((1, 3, 10)), pick((3, 10, 30)), pick((1, 3, 10))
    told, slow = pick((0.3, 0.6, 1.0)), pick((0.0, 0.15, 0.3))
    lies = {node: [lie for lie in walk.lies[node] if chance() < told] for node in walk.nodes}
    link_rarity: dict[Link, int] = {}
    offers: dict[Hashable, _Offer] = {}

    def offer(node: NodeId, move: Callable[[Any], object], what: Hashable, rarity: int) -> None:
        if what not in offers:
            offers[what] = _Offer(chance() ** rarity, node, move, what)

    moved = walk.nodes
    while walk.is_running:
        link_rarity |= {link: SLOW_RARITY if chance() < slow else 1 for link in walk.sent}
        walk.sent.clear()
        for link in walk.links:
            offer(walk.node_of[link.receiver], walk.deliver, link, link_rarity[link])
        for node in moved:
            for armed in walk.timers(node):
                offer(node, walk.expire, armed, 1 if walk.is_immediate(armed) else timer_rarity)
            for armed in lies[node]:
                offer(node, walk.lie, armed, lie_rarity)
            if node in walk.crashable:
                offer(node, walk.crash, node, crash_rarity)

        if not offers:
            return
        if walk.may_tick and chance() < TICKS:
            walk.tick()

        _, node, move, what = max(offers.values(), key=attrgetter("priority"))
        if what == node and node not in walk.crashable:  # other nodes have used up the crashes
            del offers[what]
            continue
        move(what)

        if isinstance(what, Link) and what.message is not None:
            link_rarity[what] = SLOW_RARITY  # the message can now arrive only as a duplicate
        offers = {key: offer for key, offer in offers.items() if offer.node != node}
        moved = [node]


def lockstep(walk: Walk) -> None:
    """Deliver each round's messages and some lies in random order, and then end the round.

    No message is delivered between the timers of two nodes, so each arrives in its own round.
    """
    pick, chance = walk.draw.choice, walk.draw.random
    lying = pick((0.2, 0.5, 0.8))
    while walk.is_running:
        node = pick(walk.nodes)
        if chance() < lying:
            if walk.lies[node]:
                walk.lie(pick(walk.lies[node]))
        elif walk.links:
            walk.deliver(pick(list(walk.links)))
        elif timers := [armed for node in walk.nodes for armed in walk.timers(node)]:
            # The round ends for every role. If it ended for only one role of each node, the others
            # would take messages of the next round for timely, and correct generals would disagree.
            for role in dict.fromkeys(armed.role for armed in timers):
                walk.expire(pick([armed for armed in timers if armed.role == role]))
        else:
            return


ROUNDS_STEPS_MAX = 500
Schedulers = tuple[tuple[Callable[[Walk], object], tuple[int, ...]], ...]
SCHEDULERS: Schedulers = (
    (bursts, (25, 50, 150)),
    (partial_order, (25, 50, 150)),
    (duel, (60, 120, 200)),
)
"""The schedulers, which take turns, and the numbers of steps from which each draws its limit."""
WAVE_STEPS_MAX = 250
WAVES: Schedulers = ((waves, (WAVE_STEPS_MAX,)),)
"""The wave scheduler alone."""


def guess_roles(world: World, allowance: Allowance, walks: int) -> GuessedRoles:
    """Guess which nodes of a world are leaders and which are voters.

    Each of `walks` sample runs of the wave scheduler makes a guess, and the guess with the most
    voters is returned.
    """
    samples = (Walk(world, random.Random(seed), allowance, WAVE_STEPS_MAX) for seed in range(walks))
    return max(map(waves, samples), key=lambda roles: len(roles.voters))


def take_walk(
    world: World, seed: int, allowance: Allowance, schedulers: Schedulers = SCHEDULERS
) -> Walk:
    """Take the walk that a seed determines. `is_walkable(world)` must be true."""
    draw = random.Random(f"{seed}/walk")
    scheduler, lengths = schedulers[seed % len(schedulers)]
    if world.network is Network.ROUNDS:
        scheduler, lengths = lockstep, (ROUNDS_STEPS_MAX,)
    with gc_disabled():  # a walk makes few cycles; collecting takes a sixth of its time
        walk = Walk(world, draw, allowance, draw.choice(lengths))
        scheduler(walk)
    return walk
