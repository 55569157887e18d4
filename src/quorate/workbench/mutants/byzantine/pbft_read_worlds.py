"""Worlds in which the checker tests PBFT's unordered reads and its forwarding of decisions.

r1 is a Byzantine primary. The view never changes, because r1 serves enough of the backups.
"""

from itertools import product

from msgspec.structs import replace

from quorate.kernel import (
    Actor,
    Context,
    GlobalState,
    Message,
    NodeId,
    Signed,
    World,
    always,
    sometimes,
)
from quorate.properties.linearizable import History, linearizable_counter
from quorate.properties.replication import Accepted, Learned, replica_agreement, replica_progress
from quorate.protocols.byzantine.pbft.client import Client
from quorate.protocols.byzantine.pbft.messages import (
    Commit,
    Decision,
    Invoke,
    PrePrepare,
    Read,
    ReadAccepted,
    ReadReply,
    Reply,
    Request,
    group_of,
)
from quorate.protocols.byzantine.pbft.replica import Replica
from quorate.protocols.byzantine.pbft.state import Operation, batch_digest

GROUP = replace(group_of(4, True, 4, 4, 1, False), reads=True)
BACKUPS = GROUP.nodes[1:]
OTHER = (Signed("r1", Operation("r1", 1, b"a")),)
BOUNDS = ("view 0 alone", "one sequence number")

Lies = tuple[tuple[NodeId, Message], ...]


class TrustingReplica(Replica):
    """A replica that never suspects the primary."""

    def start_timer(self, ctx: Context) -> None:
        pass


class DecisionFetcher(TrustingReplica):
    """A replica that periodically asks for decisions if it has stalled, and resends nothing."""

    def on_start(self, ctx: Context, recovered: bool) -> None:
        self.send_status(ctx)

    def send_status(self, ctx: Context) -> None:
        if not self.state.seq:
            self.ask_if_stalled(ctx)
            ctx.set_timer("status", (1, 1))


class Reader(Client):
    """A client that never retries, and that abandons a read instead of having it ordered."""

    def invoke(self, ctx: Context, m: Invoke) -> None:
        Client.invoke(self, ctx, m)
        ctx.cancel_timer("retry")

    def send_request(self, ctx: Context, operation: Operation, to: tuple[NodeId, ...]) -> None:
        if not self.is_reading:
            Client.send_request(self, ctx, operation, to)


class IsolatingPrimary(Actor):
    """A primary that orders the first request without r4, and then tells its `lies`."""

    lies: Lies

    def on_request(self, ctx: Context, src: NodeId, m: Request) -> None:
        batch = (m.sealed,)
        ctx.broadcast(("r2", "r3"), PrePrepare(0, 1, batch_digest(batch), batch))
        ctx.broadcast(("r2", "r3"), Commit(0, 1, batch_digest(batch)))
        for to, lie in self.lies:
            ctx.send(to, lie)


def stale_reads() -> World:
    """Build a world in which c1 increments a counter and then reads it.

    r1 may claim that the counter is 0 or 1. r2 may crash, and so forget that it has executed the
    increment.
    """
    replies = Reply(0, 1, b"1"), ReadReply(2, b"0"), ReadReply(2, b"1")
    primary = IsolatingPrimary("r1", tuple(("c1", reply) for reply in replies))
    return World(
        processes=(
            primary,
            *(TrustingReplica(name, GROUP) for name in BACKUPS),
            Reader("c1", GROUP, 2),
        ),
        properties=(linearizable_counter, read_returns),
        observers=(History("history"),),
        crashes=1,
        crashable=frozenset({"r2"}),
        bounds=BOUNDS,
    )


read_returns = sometimes(
    "a read returns without being ordered",
    lambda state: any(accepted.timestamp == 2 for _, accepted in state.outputs(Accepted)),
)


def isolation() -> World:
    """Build a world in which r1 excludes r4, sends it a false decision, and never replies to c1."""
    primary = IsolatingPrimary("r1", (("r4", Decision(1, OTHER)),))
    backups = (
        TrustingReplica("r2", GROUP),
        TrustingReplica("r3", GROUP),
        DecisionFetcher("r4", GROUP),
    )
    return World(
        processes=(primary, *backups, Reader("c1", GROUP, 1)),
        properties=(replica_agreement, decision_learned, replica_progress),
        delivers=True,
        bounded=lambda state: False,  # only r4 would suspect r1, and one is too few
        bounds=BOUNDS,
    )


decision_learned = sometimes("a decision is forwarded", lambda state: bool(state.outputs(Learned)))


# The client's choice of a version. A key is absent, except at version 1.

RESULTS = (b"absent", b"present", b"absent", b"absent")
COMMITTED = 2
"""The version when the read begins."""


class Store(Actor):
    """A replica that replies to one read, at any version from `oldest` on."""

    oldest: int
    has_responded: bool = False

    def on_read(self, ctx: Context, src: NodeId, m: Read) -> None:
        if not self.has_responded:
            self.has_responded = True
            ctx.choose("version", tuple(range(self.oldest, len(RESULTS))))

    def on_choice(self, ctx: Context, key: str, value: int | str) -> None:
        version = int(value)
        ctx.send("c1", ReadReply(1, RESULTS[version], version))


class VersionReader(Reader):
    """A client that reads once, and also asks for the version of the result."""

    def on_start(self, ctx: Context, recovered: bool) -> None:
        self.invoke(ctx, Invoke(1, b"get", read_only=True, needs_version=True))


def versions() -> World:
    """Build a world in which the replicas reply to a read at different versions.

    r2 and r3 are up to date, and r4 may be at any version. r1 may claim any result at any version.
    """
    claims = product(sorted(set(RESULTS)), range(len(RESULTS) + 1))
    stores = (Store(name, 0 if name == "r4" else COMMITTED) for name in GROUP.nodes)
    return World(
        processes=(*stores, VersionReader("c1", replace(GROUP, served=True), 0)),
        properties=(true_version, fresh_version, version_accepted),
        byzantine={"r1": tuple(("c1", ReadReply(1, *claim)) for claim in claims)},
    )


def _accepted(state: GlobalState) -> list[ReadAccepted]:
    return [read for _, read in state.outputs(ReadAccepted)]


true_version = always(
    "a result holds at its version",
    lambda state: all(
        RESULTS[accepted.version : accepted.version + 1] == (accepted.result,)
        for accepted in _accepted(state)
    ),
)
fresh_version = always(
    "a version is not stale",
    lambda state: all(accepted.version >= COMMITTED for accepted in _accepted(state)),
)
version_accepted = sometimes("a version is accepted", lambda state: bool(_accepted(state)))
