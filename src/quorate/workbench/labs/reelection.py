"""The stages in which the leader changes at the worst moments.

Thousands of random walks did not contain these sequences, so the phases are fixed here, and only
the choices within them are random. The scripts choose links and timers, and never read a message.
"""

from __future__ import annotations

from collections.abc import Collection

from quorate.kernel import NodeId
from quorate.workbench.labs.stages import Walks
from quorate.workbench.sim.walk import Link, Progress, Walk

STEPS_MAX = 300
ATTEMPTS_MAX = 6
ROUND_TRIPS_MAX = 8
PREVOTE_SHARE = 0.25
"""The share of walks that allow an election two round trips, as a design with a pre-vote needs."""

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


def _alternate(walk: Walk) -> None:
    """Let two rivals lead twice each, with the votes of the third replica."""
    draw = walk.draw
    first, second, voter = draw.sample([node for node in walk.nodes if node not in walk.clients], 3)
    has_prevote = draw.random() < PREVOTE_SHARE

    # Each rival gets a request, which usually stays in its own log.
    for leader, client in zip((first, second), draw.sample(walk.clients, 2), strict=True):
        _take_over(walk, leader, voter, has_prevote)
        _serve(walk, client, leader, voter, round_trips=draw.choice((0, 0, 0, 1, 2)))

    # The first rival returns, and is cut off as soon as it has committed something.
    _take_over(walk, first, voter, has_prevote)
    _replicate(walk, first, voter, ROUND_TRIPS_MAX)

    # The second one serves the clients, which shows a lost write even without outputs `Decided`.
    _take_over(walk, second, voter, has_prevote)
    for client in walk.clients * 2:
        _deliver_sent(walk, [second, voter, *walk.clients])
        _serve(walk, client, second, voter, round_trips=2)


def _depose(walk: Walk) -> None:
    """Replace a leader without its knowledge, and let a client ask a replica that is behind."""
    draw = walk.draw
    old, new, voter = draw.sample([node for node in walk.nodes if node not in walk.clients], 3)
    first_client, second_client, last_client = draw.sample(walk.clients, 3)
    _elect(walk, old, new)  # only a replica that has the first request can succeed `old`
    _serve(walk, first_client, old, new, ROUND_TRIPS_MAX)
    if draw.random() < 0.5:
        _elect(walk, new, voter)
        _serve(walk, second_client, new, voter, ROUND_TRIPS_MAX)
        behind = old
    else:  # the new leader has yet to learn that the request was committed
        _take_over(walk, new, voter, has_prevote=draw.random() < PREVOTE_SHARE)
        behind = new
    _serve(walk, last_client, behind, voter, round_trips=0)
    _deliver_sent(walk, walk.clients)


def _serve(walk: Walk, client: NodeId, leader: NodeId, voter: NodeId, round_trips: int) -> None:
    """Deliver a request of `client` to `leader`, which reaches only `voter`."""
    if request := _request(walk, client, leader):
        walk.deliver(request)
    _replicate(walk, leader, voter, round_trips)


def _take_over(walk: Walk, candidate: NodeId, voter: NodeId, has_prevote: bool) -> None:
    """Let `candidate` try until a response of `voter` makes it send more, as a new leader does."""
    if walk.is_running and candidate in walk.crashable and walk.draw.random() < 0.3:
        walk.crash(candidate)
    for _ in range(ATTEMPTS_MAX):
        _time_out(walk, candidate)
        for _ in range(1 + has_prevote):
            _round_trip(walk, candidate, voter)
        if _sent_between(walk, candidate, voter):
            return


def _replicate(walk: Walk, leader: NodeId, voter: NodeId, round_trips: int) -> None:
    """Let `leader` and `voter` exchange messages, but only until the leader commits something."""
    for _ in range(round_trips):
        if not _sent_between(walk, leader, voter):
            _time_out(walk, leader)
        if _round_trip(walk, leader, voter) is Progress.OUTPUT:
            return


def _round_trip(walk: Walk, leader: NodeId, voter: NodeId) -> Progress:
    """Deliver from `leader` to `voter`, back, and on to the clients. Returns the best progress."""
    progress = Progress.NONE
    for hop in ((leader, voter), (voter, leader), *((leader, client) for client in walk.clients)):
        for link in _sent_between(walk, *hop):
            if walk.is_running:
                progress = max(progress, walk.deliver(link))
    return progress


def _sent_between(walk: Walk, sender: NodeId, receiver: NodeId) -> list[Link]:
    return [link for link in walk.sent if (link.sender, link.receiver) == (sender, receiver)]


def _elect(walk: Walk, candidate: NodeId, voter: NodeId) -> None:
    """Let timers of `candidate` expire while it reaches only `voter`."""
    for _ in range(ELECTION_TIMEOUTS):
        _time_out(walk, candidate)
        _deliver_sent(walk, [candidate, voter])


def _time_out(walk: Walk, replica: NodeId) -> None:
    """Let timers of `replica` expire until it sends something, which is then in `walk.sent`."""
    walk.sent.clear()
    # Some designs count the ticks of one timer, and send nothing at most of them.
    while walk.is_running and not walk.sent and (timers := walk.timers(replica)):
        walk.expire(walk.draw.choice(timers))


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
    """Walks in which a leader crashes, is elected again, and gets responses from its first term.

    A leader must not count such a response. Suppose that n1 sends the value A to n2, and crashes
    before its own vote. Elected again by n3, n1 knows nothing of A, and proposes B for the same
    slot. If n1 counts n2's delayed acceptance, it decides B, while n2 and n3 can still decide A.
    """

    _schedulers = ((_reelect, (STEPS_MAX,)),)


class Alternation(Walks, frozen=True, kw_only=True):
    """Walks with four terms of two rivals, as in figure 8 of the paper on Raft.

    A majority of copies does not commit an entry of an earlier term. Suppose that only n1 has A
    from term 1, and only n2 has B from term 2. In term 3, n1 copies A to n3. If n1 now decides A,
    n3 still elects n2 in term 4, because B is newer, and n2 replaces A with B.
    """

    _schedulers = ((_alternate, (STEPS_MAX,)),)


class StaleReads(Walks, frozen=True, kw_only=True):
    """Walks in which a client reads at a leader that has been replaced, or only just elected."""

    _schedulers = ((_depose, (STEPS_MAX,)),)
