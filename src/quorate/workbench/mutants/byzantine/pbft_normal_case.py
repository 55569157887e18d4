"""Mutants of PBFT's normal case."""

from collections.abc import Iterable
from itertools import product

from msgspec.structs import replace

from quorate.kernel import Context, Message, Network, NodeId, Signed, World
from quorate.properties import ordering
from quorate.protocols.byzantine.pbft_normal_case import (
    Client,
    Commit,
    Operation,
    Prepare,
    PrePrepare,
    Replica,
    Reply,
    world,
)
from quorate.workbench.mutants import mutant


def _attacked(base: World, **lies: Iterable[tuple[NodeId, Message]]) -> World:
    """Make the nodes in `lies` Byzantine, and require only the invariants of the world."""
    return replace(
        base,
        properties=ordering.invariants(faults=1),
        network=Network.SET,
        byzantine={name: tuple(messages) for name, messages in lies.items()},
    )


def forging_primary() -> World:
    """Build a world in which the primary proposes an operation that it has signed itself."""
    messages = PrePrepare(1, Signed("r1", Operation("forged"))), Commit(1, "forged")
    return _attacked(world(clients=1), r1=product(("r2", "r3"), messages))


def false_primary() -> World:
    """Build a world in which the backup r4 colludes with the clients, and poses as the primary."""
    lies = (
        (to, message)
        for to, i in (("r2", 1), ("r3", 2))
        for message in (PrePrepare(1, Signed(f"c{i}", Operation(f"op{i}"))), Prepare(1, f"op{i}"))
    )
    return _attacked(world(), r4=lies, c1=(), c2=())


def false_reply() -> World:
    """Build a world in which the backup r4 replies with a false result."""
    return _attacked(world(clients=1), r4=[("c1", Reply(2))])


@mutant(breaks="prepared agreement")
class AcceptsTwoRequests(Replica):
    """A backup accepts a second request for a sequence number."""

    def on_pre_prepare(self, ctx: Context, src: NodeId, m: PrePrepare) -> None:
        if self.is_valid(m.operation) and m.seq not in self.prepared:
            self.accepted = self.accepted.drop([m.seq])
        Replica.on_pre_prepare(self, ctx, src, m)


@mutant(breaks="prepared agreement", world=false_primary)
class AcceptsPrePrepareFromBackup(Replica):
    """A backup accepts a pre-prepare from any sender."""

    def on_pre_prepare(self, ctx: Context, src: NodeId, m: PrePrepare) -> None:
        Replica.on_pre_prepare(self, ctx, self.primary, m)


@mutant(breaks="prepared agreement")
class SkipsThePreparePhase(Replica):
    """A backup is prepared as soon as it has the pre-prepare."""

    def is_prepared(self, seq: int) -> bool:
        return self.me != self.primary or Replica.is_prepared(self, seq)


@mutant(breaks="prepared agreement")
class CountsAnyPrepare(Replica):
    """A replica counts the prepares for a sequence number, whichever operation they name."""

    def is_prepared(self, seq: int) -> bool:
        backups = {node for node, vote in self.votes if type(vote) is Prepare and vote.seq == seq}
        return self.quorum.won(frozenset({*backups, self.primary}))


@mutant(breaks="prepared before it is executed")
class SkipsTheCommitPhase(Replica):
    """A replica executes an operation as soon as it is prepared."""

    def is_committed(self, seq: int) -> bool:
        return True


@mutant(breaks="prepared before it is executed")
class CommitsWithFewVotes(Replica):
    """A replica executes an operation after f + 1 commits."""

    def is_committed(self, seq: int) -> bool:
        return len(self.voters(Commit(seq, self.accepted[seq].content.name))) > self.quorum.faults


@mutant(breaks="one order", found_by="seeds", world=world)
class ExecutesOutOfOrder(Replica):
    """A replica executes a committed operation although an earlier one is missing."""

    done: frozenset[int] = frozenset()

    def advance(self, ctx: Context, seq: int) -> None:
        Replica.advance(self, ctx, seq)
        if seq in self.prepared and self.is_committed(seq):
            self.execute(ctx, seq)

    def execute(self, ctx: Context, seq: int) -> None:
        if seq not in self.done:
            self.done |= {seq}
            Replica.execute(self, ctx, seq)


@mutant(breaks="at most once", found_by="seeds", numbers=2)
class AcceptsARequestTwice(Replica):
    """A backup accepts one request for two sequence numbers."""

    def is_valid(self, operation: Signed[Operation]) -> bool:
        return Replica.is_valid(self, operation) or (
            self.me != self.primary and operation.signer in self.clients
        )


@mutant(breaks="request validity", world=forging_primary)
class AcceptsAnySigner(Replica):
    """A replica accepts an operation that no client has signed."""

    def is_valid(self, operation: Signed[Operation]) -> bool:
        return operation not in self.accepted.values()


@mutant(breaks="true results", world=false_reply)
class BelievesOneReply(Client):
    """A client accepts the first reply."""

    def on_reply(self, ctx: Context, src: NodeId, m: Reply) -> None:
        for replica in self.quorum.nodes[: self.quorum.faults + 1]:
            Client.on_reply(self, ctx, replica, m)
