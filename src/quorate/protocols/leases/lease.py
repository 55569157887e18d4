"""Lease: a lock that expires, granted by a majority, with fencing tokens for the resource.

One client at a time is the holder, although clients crash, pause and lose their connections. The
resource rejects writes with a token lower than one it has seen.

Source: Gray and Cheriton, Leases, SOSP 1989; Trencseni, Gazso and Reinhardt, PaxosLease: Diskless
Paxos for Leases, 2012; Burrows, The Chubby Lock Service, OSDI 2006, section 2.4 (sequencers).

Differences: one phase in place of PaxosLease's two, so that competing clients may split the
acceptors, and then release them and retry; a client renews a limited number of times.
"""

import msgspec

from quorate.kernel import (
    Actor,
    Ballot,
    Clocks,
    Context,
    Majority,
    Message,
    NodeId,
    Stable,
    Timed,
    World,
)
from quorate.kernel.cost import Cost
from quorate.kernel.parameters import require_at_least
from quorate.properties.lease import FENCED_LEASE, Acquired, Ledger, Used, Wanted, Written, lease_ms
from quorate.protocols import Protocol

TIMEOUT_MS = (150, 200)
RETRY_MS = (50, 400)
WORK_MS = (5, 20)
CLOCKS = Clocks(tick_ms=100, ticks=3, drift_ppm=250_000)  # of the small world


class Request(Message, frozen=True):
    """Client → acceptors: requests or renews the lease under this token."""

    token: Ballot
    asked_ms: int  # by the client's clock


class Grant(Message, frozen=True):
    """Acceptor → client: grants the lease for a term from the time of the request."""

    token: Ballot
    asked_ms: int


class Nack(Message, frozen=True):
    """Acceptor → client: refuses, since the lease was granted under this token."""

    token: Ballot


class Release(Message, frozen=True):
    """Client → acceptors: gives up the lease, or the attempt to get it, under this token."""

    token: Ballot


class Write(Message, frozen=True):
    """Client → resource: a write under this token."""

    token: Ballot


class Client(Timed):
    """Acquires and renews the lease, and writes only while it has not expired by its own clock."""

    quorum: Majority
    resource: NodeId
    lease_ms: int  # shorter than the term by the maximum clock drift
    renewals: int
    tries_max: int = 0
    looks: bool = True  # whether it checks its clock again immediately before a write
    round: Stable[int] = 0  # otherwise two of its leases could have one token
    tries: int = 0
    asked_ms: int = -1  # by its own clock; -1: no request is open
    grants: frozenset[NodeId] = frozenset()
    until_ms: int = 0  # by its own clock; 0: it does not hold the lease
    renewed: int = 0

    @property
    def token(self) -> Ballot:
        return Ballot(self.round, self.me)

    def on_start(self, ctx: Context, recovered: bool) -> None:
        ctx.output(Wanted())
        ctx.set_timer("seek", RETRY_MS)

    def on_timer(self, ctx: Context, timer: str) -> None:
        if timer == "seek":
            self.round += 1
            self.tries += 1
            self.ask(ctx)
            ctx.set_timer("give up", TIMEOUT_MS)
        elif timer == "give up":
            self.give_up(ctx)
        elif timer == "renew":
            self.renewed += 1
            self.ask(ctx)
        elif self.holds(ctx) or (timer == "write" and not self.looks):
            self.use(ctx, timer)
        else:
            self.end(ctx)

    def ask(self, ctx: Context) -> None:
        """Ask all acceptors to grant or renew the lease, and record the time of the request."""
        self.asked_ms = ctx.at_ms
        self.grants = frozenset()
        ctx.broadcast(self.quorum.nodes, Request(self.token, self.asked_ms))

    def on_grant(self, ctx: Context, src: NodeId, m: Grant) -> None:
        if (m.token, m.asked_ms) != (self.token, self.asked_ms):
            return ctx.ignore("not the current request")
        self.grants |= {src}
        until_ms = self.asked_ms + self.lease_ms  # the term cannot have started before the request
        if not self.quorum.won(self.grants) or ctx.at_ms >= until_ms:
            return
        begins = not self.until_ms
        self.until_ms = until_ms
        if begins:
            self.renewed = 0
            ctx.output(Acquired(self.token))
            ctx.cancel_timer("give up")
            ctx.set_timer("work", WORK_MS)
        if self.renewed < self.renewals:
            ctx.set_timer("renew", (self.lease_ms // 3, self.lease_ms // 2))

    def holds(self, ctx: Context) -> bool:
        """Return whether the lease is still valid by this client's clock."""
        return ctx.at_ms < self.until_ms

    def use(self, ctx: Context, timer: str) -> None:
        """Write to the resource if `timer` is "write". Work and writes are scheduled in turn."""
        if timer == "write":
            ctx.output(Used(self.token))
            ctx.send(self.resource, Write(self.token))
        ctx.set_timer("write" if timer == "work" else "work", WORK_MS)

    def end(self, ctx: Context) -> None:
        """Stop using a lease that has expired, and schedule the next attempt."""
        self.until_ms = 0
        self.asked_ms = -1
        ctx.cancel_timer("renew")
        self.pause(ctx)

    def pause(self, ctx: Context) -> None:
        """Schedule the next attempt to acquire the lease, unless all attempts are used up."""
        if not self.tries_max or self.tries < self.tries_max:
            ctx.set_timer("seek", RETRY_MS)

    def on_nack(self, ctx: Context, src: NodeId, m: Nack) -> None:
        if self.until_ms or self.asked_ms < 0 or m.token < self.token:
            return ctx.ignore("not about a current request")
        self.give_up(ctx)
        self.round = m.token.round

    def give_up(self, ctx: Context) -> None:
        """Abandon this attempt, release its grants, and retry later.

        Competing clients may each have grants from some acceptors, so that none has a majority.
        """
        self.asked_ms = -1
        ctx.broadcast(self.quorum.nodes, Release(self.token))
        ctx.cancel_timer("give up")
        self.pause(ctx)


class Acceptor(Timed):
    """Grants the lease to one client at a time, for a term by its own clock."""

    term_ms: int
    promised: Stable[Ballot] = Ballot()  # otherwise a later lease could have a lower token
    until_ms: int = 0

    def on_start(self, ctx: Context, recovered: bool) -> None:
        if recovered:  # the grant is forgotten, and may have up to a term left
            self.until_ms = ctx.at_ms + self.term_ms

    def on_request(self, ctx: Context, src: NodeId, m: Request) -> None:
        # A higher token has to wait until the current grant expires. Otherwise c2 could collect a
        # majority while c1 still relied on its lease. The same token is a renewal.
        is_outdated = m.token < self.promised
        is_taken = m.token > self.promised and ctx.at_ms < self.until_ms
        if is_outdated or is_taken:
            return ctx.send(src, Nack(self.promised))
        self.promised = m.token
        self.until_ms = ctx.at_ms + self.term_ms
        ctx.send(src, Grant(m.token, m.asked_ms))

    def on_release(self, ctx: Context, src: NodeId, m: Release) -> None:
        if m.token != self.promised:
            return ctx.ignore("granted to another")
        self.until_ms = ctx.at_ms


class Resource(Actor):
    """Performs writes, except those with a lower token than an earlier write."""

    latest: Stable[Ballot] = Ballot()  # otherwise it could accept a write of a former holder

    def on_write(self, ctx: Context, src: NodeId, m: Write) -> None:
        if m.token < self.latest:
            return ctx.ignore("fenced off")
        self.latest = m.token
        ctx.output(Written(m.token))


def world(
    clients: int = 3,
    acceptors: int = 3,
    term_ms: int = 200,
    drift_ppm: int = 20_000,
    renewals: int = 2,
    tries: int = 0,
    looks: bool = True,
) -> World:
    """Build clients c1…, acceptors a1… and the resource r.

    `drift_ppm` is the maximum clock drift that the clients allow for. `tries` limits the attempts
    of each client, and 0 means no limit. With `looks`, a client checks its clock again immediately
    before it writes.
    """
    require_at_least(1, clients=clients, acceptors=acceptors)
    quorum = Majority(tuple(f"a{i}" for i in range(1, acceptors + 1)))
    settings = (quorum, "r", lease_ms(term_ms, drift_ppm), renewals, tries, looks)
    rivals = (Client(f"c{i}", *settings) for i in range(1, clients + 1))
    grantors = (Acceptor(name, term_ms) for name in quorum.nodes)
    processes = (*rivals, *grantors, Resource("r"))
    bounds = (f"each client stops after attempt {tries}",) if tries else ()
    return World(
        processes=processes, observers=(Ledger("ledger"),), properties=FENCED_LEASE, bounds=bounds
    )


def small(acceptors: int = 1, drift_ppm: int = CLOCKS.drift_ppm, looks: bool = True) -> World:
    """Build two clients with one attempt each.

    `drift_ppm` is the drift that the clients allow for. The actual drift is that of `CLOCKS`.
    """
    base = world(2, acceptors, 250, drift_ppm, renewals=0, tries=1, looks=looks)
    clocks = msgspec.structs.replace(CLOCKS, assumed_ppm=drift_ppm)
    return msgspec.structs.replace(base, clocks=clocks)


def cost(acceptors: int) -> Cost:
    """until a client holds it"""
    return Cost(
        messages=2 * acceptors,
        delays=2,
        forced_writes=acceptors + 1,
        write_delays=2,
        counted=(Request, Grant),
    )


PROTOCOL = Protocol(
    __name__,
    model=(
        "clocks of bounded drift, not synchronized; otherwise asynchronous; crash-recovery; "
        "fair-loss links; n = 2f + 1 acceptors"
    ),
    quorum="a majority of acceptors",
    roles=(Client, Acceptor, Resource),
    properties=FENCED_LEASE,
    worlds={"main": world, "small": small},
    cost=cost,
    failure_free={"clients": 1, "renewals": 0, "tries": 1},
)
