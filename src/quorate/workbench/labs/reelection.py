"""The stage in which a leader crashes, is elected again, and gets responses from its first term.

A leader must not count a response from an earlier term. Suppose that n1 sends the value A to n2,
and crashes before its own vote. Elected again by n3, n1 knows nothing of A, and proposes B for the
same slot. If n1 counts n2's delayed acceptance, it decides B, while n2 and n3 can still decide A.
Thousands of random walks did not contain this sequence, so the phases are fixed here, and only the
choices within them are random. The script chooses links and timers, and never reads a message.
"""

from __future__ import annotations

from collections.abc import Collection

from quorate.kernel import NodeId
from quorate.workbench.labs.stages import Walks
from quorate.workbench.sim.walk import Link, Walk

STEPS_MAX = 300
ELECTION_TIMEOUTS = 2
"""How often a candidate's timers expire. Its first ballot may be too low."""


def _reelect(walk: Walk) -> None:
    """Go through three terms, in a world of three replicas and at least two clients."""
    draw = walk.draw
    leader, *followers = draw.sample([node for node in walk.nodes if node not in walk.clients], 3)
    first_client, second_client = draw.sample(walk.clients, 2)

    # The first request reaches one follower. The responses stay on their links.
    _elect(walk, leader, draw.choice(followers))
    if request := _request(walk, first_client, leader):
        walk.deliver_and_crash(request)
    _deliver_sent(walk, followers[:1])

    # The second request reaches no follower, but the leader gets all delayed messages.
    _elect(walk, leader, draw.choice(followers))
    if request := _request(walk, second_client, leader):
        walk.deliver(request)
    walk.sent = {link: None for link in walk.links if link.sender in followers}
    _deliver_sent(walk, [leader, *walk.clients])

    # The followers serve the clients, which shows a lost write even without outputs `Decided`.
    successor, voter = draw.sample(followers, 2)
    _elect(walk, successor, voter)
    for client in walk.clients:
        if request := _request(walk, client, successor):
            walk.deliver(request)
        _deliver_sent(walk, [*followers, *walk.clients])


def _elect(walk: Walk, candidate: NodeId, voter: NodeId) -> None:
    """Let timers of `candidate` expire while it reaches only `voter`."""
    for _ in range(ELECTION_TIMEOUTS):
        walk.sent.clear()
        # Some designs count the ticks of one timer, and send nothing at most of them.
        while walk.is_running and not walk.sent and (timers := walk.timers(candidate)):
            walk.expire(walk.draw.choice(timers))
        _deliver_sent(walk, [candidate, voter])


def _request(walk: Walk, client: NodeId, replica: NodeId) -> Link | None:
    """Let `client` retry until it sends to `replica`. Return that link, or None if it stops."""
    walk.sent.clear()
    while walk.is_running and (timers := walk.timers(client)):
        walk.expire(timers[0])
        for link in walk.sent:
            if link.receiver == replica:
                return link
    return None


def _deliver_sent(walk: Walk, receivers: Collection[NodeId]) -> None:
    """Deliver to `receivers` the replicas' messages in `walk.sent`, and all that these cause."""
    while walk.is_running:
        links = [link for link in walk.sent if link.receiver in receivers]
        links = [link for link in links if link.sender not in walk.clients]
        if not links:
            return
        walk.deliver(walk.draw.choice(links))


class Reelection(Walks, frozen=True, kw_only=True):
    """A stage of walks that all follow the script of this module."""

    _schedulers = ((_reelect, (STEPS_MAX,)),)
