"""A stand-in for the Quorate service, so that its configuration of PBFT runs in the workbench.

The stub keeps a counter where the service keeps a store. Like the service, it takes time to execute
a batch or to restore a checkpoint, loses its state in a crash, serves reads with a version, and
requests ticks. It only calls the handlers that the service reaches by messages, and changes none of
the replica's rules. The digest of its state is the counter itself, so it needs no state transfer
of its own. It never replaces a key.
"""

from collections.abc import Hashable

from quorate.kernel import Context, GlobalState, NodeId, Output, always
from quorate.properties.linearizable import Returned
from quorate.properties.replication import Requested
from quorate.protocols.byzantine.pbft.client import Client
from quorate.protocols.byzantine.pbft.messages import (
    Answered,
    Executed,
    Invoke,
    Read,
    ReadReply,
    Restored,
    Tick,
)
from quorate.protocols.byzantine.pbft.replica import TimedReplica
from quorate.protocols.byzantine.pbft.state import NULL, READ_ONLY, Operation, Snapshot

HOST_MS = (0, 20)
"""How long the stub takes to execute a batch or to restore a checkpoint."""
TICK_MS = (100, 3_000)
"""How long after each start the stub requests a tick, as if a lease were due."""


class Applied(Output, frozen=True):
    """The host has applied an operation at this agreed time, and its counter is now `count`."""

    operation: Operation
    time_ms: int
    count: int


class StubReplica(TimedReplica):
    """A replica as the Quorate service runs it, with a counter in place of the store."""

    counter: int = 0
    time_ms: int = 0  # the stamp of the batch that the host is executing

    def on_start(self, ctx: Context, recovered: bool) -> None:
        super().on_start(ctx, recovered)
        ctx.set_timer("tick", TICK_MS)

    def on_timer(self, ctx: Context, timer: str) -> None:
        if timer == "tick":
            self.on_tick(ctx, self.me, Tick())
        elif timer != "host":
            super().on_timer(ctx, timer)
        elif self.host.restoring:
            self.counter = int(self.state.service)
            self.on_restored(ctx, self.me, Restored(self.host.request_id))
        elif self.host.running is not None:
            self.on_executed(ctx, self.me, self.apply(ctx, self.host.running))

    def restore(self, ctx: Context, snapshot: Snapshot) -> None:
        super().restore(ctx, snapshot)
        if self.host.restoring:
            ctx.set_timer("host", HOST_MS)

    def execute_batch(self, ctx: Context, chosen: bytes) -> None:
        super().execute_batch(ctx, chosen)
        if self.host.running is not None:
            self.time_ms = self.stamps[chosen].time_ms if self.host.running else 0
            ctx.set_timer("host", HOST_MS)

    def apply(self, ctx: Context, operations: tuple[Operation, ...]) -> Executed:
        """Execute a batch as the host, and take a checkpoint if one is due."""
        results = []
        for operation in operations:
            # A replica's request only advances the time, whatever a faulty one puts into it.
            if operation.op != READ_ONLY and operation.client not in self.group.nodes:
                self.counter += 1
                ctx.output(Applied(operation, self.time_ms, self.counter))
            results.append(b"%d" % self.counter)
        is_due = (self.state.seq + 1) % self.group.interval == 0
        checkpoint = b"%d" % self.counter if is_due else NULL
        return Executed(self.host.request_id, tuple(results), checkpoint)

    def serve_read(self, ctx: Context, client: NodeId, read: Read) -> None:
        super().serve_read(ctx, client, read)
        reply = ReadReply(read.timestamp, b"%d" % self.counter, version=self.counter)
        self.on_answered(ctx, self.me, Answered(client, reply))


class BoundedReplica(StubReplica):
    """A `StubReplica` with fewer timers, so that the model checker can finish its search.

    The checker may let any running timer expire at any time, so each timer multiplies the number
    of states. This replica cancels the timers with which it would request ticks and check the
    primary's throughput. In the last view that `Group.views_max` allows, it sets no view timer.
    """

    def on_start(self, ctx: Context, recovered: bool) -> None:
        super().on_start(ctx, recovered)
        ctx.cancel_timer("tick")
        ctx.cancel_timer("throughput")

    def start_timer(self, ctx: Context) -> None:
        if self.view < self.group.views_max:
            super().start_timer(ctx)


class StubClient(Client):
    """A client as the Quorate service runs it. Every second read also needs its version."""

    def invoke(self, ctx: Context, m: Invoke) -> None:
        super().invoke(ctx, Invoke(m.timestamp, m.op, m.read_only, m.timestamp % 4 == 0))

    def finish(self, ctx: Context, timestamp: int, result: bytes) -> None:
        if self.group.reads:
            ctx.output(Returned(int(result)))
        super().finish(ctx, timestamp, result)


# A served replica leaves the content of operations out of its own outputs, so these two properties
# are judged by the outputs of the host.


def _count(output: Output) -> Hashable:
    return output.count if type(output) is Applied else None


def _client(output: Output) -> Hashable:
    if type(output) is Applied:
        return output.operation.client
    return output.client if type(output) is Requested else None


def _is_unique(state: GlobalState) -> bool:
    return len({applied for _, applied in state.outputs(Applied)}) < 2


def _is_requested(state: GlobalState) -> bool:
    requested = {
        Operation(requested.client, requested.timestamp, requested.op)
        for _, requested in state.outputs(Requested)
    }
    # A client without outputs is Byzantine, and may have requested anything.
    return not requested or all(
        applied.operation in requested for _, applied in state.outputs(Applied)
    )


applied_in_one_order = always("one order", _is_unique, per=_count, nodes=False)
"""All correct hosts apply the same operation at each position, and at the same agreed time."""

applied_as_requested = always("request validity", _is_requested, per=_client, nodes=False)
"""An operation applied for a correct client was requested by it."""
