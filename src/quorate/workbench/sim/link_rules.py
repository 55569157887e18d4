"""Decides whether an edited run has only the faults of links that its world allows.

Dropping a step can skip a message of a FIFO link, deliver another message twice, or remove the
crash that has lost a message. The run may then fail for a reason that its world rules out.
"""

from collections import Counter, defaultdict

from quorate.kernel import Crash, Network, NodeId, Start, Trace, World
from quorate.kernel.events import core
from quorate.kernel.trace import message_digest
from quorate.workbench.sim.editable_trace import CausalRun, Ref, refs_of
from quorate.workbench.sim.fair_suffix import Lost
from quorate.workbench.sim.quiescence import Envelope
from quorate.workbench.traces.step_descriptions import arrival_of, handled


def lost_in(world: World, trace: Trace, whole: CausalRun) -> Lost:
    """Return the messages and nodes that a trace has lost. `whole` is the run of all its steps.

    On reliable links, a message that has not arrived yet still will, unless the trace records its
    loss or its receiver has crashed.
    """
    arrived = {entry.cause for entry in whole.entries}
    missing = {ref for ref in whole.refs if ref not in arrived and ref[2] in whole.execution.hosts}
    if world.has_reliable_links:
        digests = {ref: message_digest(*whole.refs[ref][1:]) for ref in missing}
        recorded = {ref for ref in missing if digests[ref] in trace.records[ref[0]].lost}
        missing &= recorded | _Links(world, whole).hit
    processes = whole.execution.processes.values()
    stopped = (process.initial.me for process in processes if process.started and not process.up)
    return Lost(frozenset(missing), frozenset(stopped))


def keeps_to_links(world: World, run: CausalRun, lost: Lost | None) -> bool:
    """Return whether the links of `world` allow a run.

    `lost` has what never arrives. It is None if the run ends with its last step.
    """
    if not world.has_reliable_links:
        return True
    links = _Links(world, run)
    missing = links.skipped if lost is None else lost.messages & run.refs.keys()
    # As in the checker, each crash may lose one message. A node that has stopped loses all.
    losses = Counter(links.receiver(ref) for ref in missing)
    for node in lost.nodes if lost else ():
        del losses[node]
    return (
        not links.duplicates and links.skipped <= missing <= links.hit and losses <= links.crashes
    )


class _Links:
    """What happened on the links of a run.

    Attributes:
        duplicates: Whether a message arrived twice, although the network makes no copies.
        skipped: The messages that a later one has passed, although the network keeps the order.
        hit: The messages that were in flight while their receiver was down.
        crashes: How often each node has crashed.
    """

    def __init__(self, world: World, run: CausalRun) -> None:
        self._run = run
        self._network = world.network
        self._waiting: dict[NodeId, list[Ref]] = defaultdict(list)  # by receiver, oldest first
        self.duplicates = False
        self.skipped: set[Ref] = set()
        self.hit: set[Ref] = set()
        self.crashes = Counter(step.node for step in run.steps if isinstance(step.event, Crash))

        for entry, step in zip(run.entries, run.steps, strict=True):
            event = handled(step.event)
            if envelope := arrival_of(event, step.node):
                self._take(self._waiting[step.node], envelope)
            elif core(event) == Start(recovered=True):
                self.hit.update(self._waiting[step.node])
            for ref in refs_of(entry.number, step.node, step.left):
                if ref[2] in run.execution.hosts:
                    self._waiting[self.receiver(ref)].append(ref)
        for node, process in run.execution.processes.items():
            if process.started and not process.up:
                self.hit.update(self._waiting[node])

    def receiver(self, ref: Ref) -> NodeId:
        """Return the node to which a message was sent."""
        return self._run.execution.hosts[ref[2]].initial.me

    def _take(self, waiting: list[Ref], envelope: Envelope) -> None:
        """Remove the oldest copy of a message that has arrived from those that are `waiting`."""
        ref = next((ref for ref in waiting if self._run.refs[ref] == envelope), None)
        if ref is None:
            self.duplicates |= self._network is not Network.SET
            return
        if self._network in (Network.FIFO, Network.ROUNDS):
            ahead = [other for other in waiting[: waiting.index(ref)] if other[1:3] == ref[1:3]]
            self.skipped.update(ahead)
            waiting[:] = [other for other in waiting if other not in ahead]
        waiting.remove(ref)
