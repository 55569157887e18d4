"""The logs of Multi-Paxos and PBFT replicas as a table, with a column for each slot."""

import enum
from collections.abc import Iterator

import msgspec

from quorate.kernel import Crash, Emit, NodeId, Output
from quorate.kernel.node_state import by_role
from quorate.kernel.process import roles_of
from quorate.properties.log import Decided
from quorate.properties.replication import Committed, Learned
from quorate.protocols.byzantine import pbft
from quorate.protocols.byzantine.pbft.messages import Batch
from quorate.protocols.byzantine.pbft.state import NULL
from quorate.protocols.paxos import multi_paxos
from quorate.workbench.playground.forgery import Liar
from quorate.workbench.playground.session import Session
from quorate.workbench.traces.diagram_model import Step
from quorate.workbench.traces.notation import SLOTS_MAX, Notation


class SlotStatus(enum.Enum):
    """What a replica knows about a slot. Only PBFT has the status `PREPARED`."""

    EMPTY = "empty"
    ACCEPTED = "accepted"
    PREPARED = "prepared"
    DECIDED = "decided"
    COMPACTED = "compacted"


class LogCell(msgspec.Struct, frozen=True):
    """One slot at one replica. `vote` names the ballot or the view in which it was accepted."""

    status: SlotStatus
    value: str = ""
    vote: str = ""


class LogRow(msgspec.Struct, frozen=True):
    """The log of one replica. `leads` is the replica's own belief, which may be outdated."""

    name: NodeId
    role: str
    leads: bool
    cells: list[LogCell]


class LogTable(msgspec.Struct, frozen=True):
    """The latest slots of all replicas. `legend` has the protocol's words for each status."""

    slots: list[int]
    rows: list[LogRow]
    legend: dict[SlotStatus, str]
    note: str


def log_table(session: Session, show: Notation) -> LogTable | None:
    """Describe the logs of a session's replicas. Returns None if it has no such replicas."""
    logs: list[tuple[_PaxosLog | _PbftLog, bool]] = []
    all_steps = [step for step in session.log if isinstance(step, Step)]
    batches = _batches_in(all_steps)
    for lane, node in enumerate(session.nodes):
        steps = [step for step in all_steps if step.node == lane]
        for role in roles_of(node.actor):
            if isinstance(role, multi_paxos.Replica):
                logs.append((_PaxosLog(role, steps, show), node.up))
            elif isinstance(role, pbft.Replica):
                logs.append((_PbftLog(role, steps, batches, show), node.up))
    if not logs:
        return None

    last = max(SLOTS_MAX, *(log.last for log, _ in logs))
    slots = list(range(last - SLOTS_MAX + 1, last + 1))
    rows = [
        LogRow(log.name, log.role if up else "down", up and log.leads, list(map(log.cell, slots)))
        for log, up in logs
    ]
    notes = (*_explain_fetched_slots(rows, logs[0][0].saved_state), _explain_repeated_value(rows))
    return LogTable(slots, rows, logs[0][0].legend, " ".join(filter(None, notes)))


def _batches_in(steps: list[Step]) -> dict[bytes, Batch]:
    """Return the batches that replicas of PBFT have had after any of these steps, by digest."""
    return {
        digest: batch
        for step in steps
        for role in roles_of(step.after)
        if isinstance(role, pbft.Replica)
        for digest, batch in role.batches.items()
    }


def _outputs_of(me: NodeId, steps: list[Step]) -> Iterator[Output]:
    """Yield the outputs of a role, including those that were withheld because it is a traitor."""
    for step in steps:
        effects = step.effects
        if isinstance(step.before, Liar) and not isinstance(step.event, Crash) and not step.failed:
            effects = step.before.honest_effects(step.event)
        for role, effect in by_role(step.role, effects):
            if role == me and isinstance(effect, Emit):
                yield effect.output


def _explain_fetched_slots(rows: list[LogRow], saved_state: str) -> Iterator[str]:
    """Say why replicas have decided slots without a value."""
    decided = (SlotStatus.DECIDED, SlotStatus.COMPACTED)
    for row in rows:
        if any(cell.status in decided and not cell.value for cell in row.cells):
            yield (
                f"{row.name} has installed another replica's {saved_state}, so it has never seen "
                "the values of its blank slots."
            )


def _explain_repeated_value(rows: list[LogRow]) -> str:
    """Say why a replica has decided one value in several slots. Returns "" if none has."""
    for row in rows:
        decided = (SlotStatus.DECIDED, SlotStatus.COMPACTED)
        values = [cell.value for cell in row.cells if cell.status in decided]
        for value in values:
            if value not in ("", "no-op") and values.count(value) > 1:
                return (
                    f"{value} fills more than one slot. A client without a response retries, and "
                    "each copy of a request can get a slot. A state machine must skip the copies."
                )
    return ""


class _PaxosLog:
    """Reads the log of a Multi-Paxos replica for display in the playground.

    Values that the replica has already truncated are recovered from its earlier steps.
    """

    saved_state = "snapshot"

    def __init__(self, replica: multi_paxos.Replica, steps: list[Step], show: Notation) -> None:
        self.name = replica.me
        self.role = replica.state.value
        self.leads = replica.state is multi_paxos.ReplicaState.LEADER
        self.last = max((replica.snapshot.slot, *replica.votes))
        self.legend = {
            SlotStatus.ACCEPTED: "accepted",
            SlotStatus.DECIDED: "decided",
            SlotStatus.COMPACTED: "decided, in a snapshot",
        }
        self._replica = replica
        self._show = show
        self._decided = {
            output.slot: output.value
            for output in _outputs_of(replica.me, steps)
            if isinstance(output, Decided)
        }

    def cell(self, slot: int) -> LogCell:
        """Return the status and the text with which the playground shows a slot of the log."""
        if slot <= self._replica.snapshot.slot:
            return LogCell(SlotStatus.COMPACTED, self._text(self._decided.get(slot)))
        vote = self._replica.votes.get(slot)
        if vote is None:
            return LogCell(SlotStatus.EMPTY)
        status = SlotStatus.DECIDED if slot <= self._replica.decided else SlotStatus.ACCEPTED
        return LogCell(status, self._text(vote.value), f"ballot {self._show(vote.ballot)}")

    def _text(self, value: bytes | None) -> str:
        if value is None:  # the replica has installed another replica's snapshot
            return ""
        return self._show(value) if value else "no-op"


class _PbftLog:
    """Reads the log of a PBFT replica for display in the playground.

    Batches that the replica has already truncated are recovered from its earlier steps.
    """

    saved_state = "checkpoint"

    def __init__(
        self, replica: pbft.Replica, steps: list[Step], batches: dict[bytes, Batch], show: Notation
    ) -> None:
        self.name = replica.me
        self.role = "primary" if replica.leads else "view change" if replica.leaving else "backup"
        self.leads = replica.leads
        self.last = max((replica.stable_seq, replica.state.seq, *replica.pre_prepared))
        self.legend = {
            SlotStatus.ACCEPTED: "accepted",
            SlotStatus.PREPARED: "prepared",
            SlotStatus.DECIDED: "decided",
            SlotStatus.COMPACTED: "decided, in a checkpoint",
        }
        self._replica = replica
        self._show = show
        self._decided = {
            output.seq: output.digest
            for output in _outputs_of(replica.me, steps)
            if isinstance(output, Committed | Learned)
        }
        # A replica can receive a batch, execute it and truncate it within one step, so the batch
        # may show only in the other replicas. Its own come first: in a mutant, they may differ.
        self._batches = batches | _batches_in(steps)

    def cell(self, slot: int) -> LogCell:
        """Return the status and the text that the playground shows for one sequence number.

        If the replica has voted on it in several views, the vote of the latest view is shown.
        """
        replica = self._replica
        if slot <= replica.stable_seq:
            return LogCell(SlotStatus.COMPACTED, self._text(self._decided.get(slot)))
        if slot <= replica.state.seq:
            return LogCell(SlotStatus.DECIDED, self._text(self._decided.get(slot)))
        vote = max(replica.pre_prepared.get(slot) or (), default=None)
        if vote is None:
            return LogCell(SlotStatus.EMPTY)
        status = SlotStatus.PREPARED if replica.prepared.get(slot) == vote else SlotStatus.ACCEPTED
        return LogCell(status, self._text(vote.digest), f"view {vote.view}")

    def _text(self, digest: bytes | None) -> str:
        if digest is None:  # the replica has fetched another replica's checkpoint
            return ""
        if digest == NULL:
            return "no-op"
        operations = (sealed.content.op for sealed in self._batches.get(digest, ()))
        return " ".join(map(self._show, operations)) or self._show(digest)
