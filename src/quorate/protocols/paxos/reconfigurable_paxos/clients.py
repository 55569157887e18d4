"""The clients with which worlds test the reads of Reconfigurable Multi-Paxos."""

from __future__ import annotations

import enum

from quorate.kernel import Context, NodeId
from quorate.protocols.paxos.multi_paxos import Chosen, Client, ReadIndex


class Reader(Client):
    """Proposes values like `Client`, and reads after each of them has been acknowledged.

    The tag of a read is the slot of the client's last acknowledged write.
    """

    reads_at: tuple[NodeId, ...] = ()  # each read goes to any one of these replicas
    reads_first: bool = False  # also reads when it starts, without waiting for its first write
    acknowledged: int = 0  # the slot of its last acknowledged write, which may precede the run

    def on_start(self, ctx: Context, recovered: bool) -> None:
        if self.count:
            super().on_start(ctx, recovered)
        if self.reads_first:
            self.choose_replica(ctx)

    def on_chosen(self, ctx: Context, src: NodeId, m: Chosen) -> None:
        done = self.done
        super().on_chosen(ctx, src, m)
        if self.done > done and self.reads_at:
            self.acknowledged = m.slot
            self.choose_replica(ctx)

    def choose_replica(self, ctx: Context) -> None:
        """Begin a read at one of the replicas. The checker tries each of them."""
        if len(self.reads_at) == 1:
            return self.read(ctx, self.reads_at[0], self.acknowledged)
        ctx.choose(f"replica for read {self.done}", self.reads_at)

    def on_choice(self, ctx: Context, key: str, value: int | str) -> None:
        self.read(ctx, str(value), self.acknowledged)

    def read(self, ctx: Context, replica: NodeId, tag: int) -> None:
        """Begin a read at `replica`. The read must see the write in the slot `tag`."""
        ctx.send(replica, ReadIndex(tag))


class ReadPath(enum.StrEnum):
    """How the client of a world reads."""

    READ_INDEX = "read_index"
    """The leader asks a quorum to confirm that it still leads."""


READERS: dict[ReadPath, type[Reader]] = {ReadPath.READ_INDEX: Reader}
