"""One run of the CAP experiment, and what is measured in its outputs.

The network is cut between the first two sites and the third, and healed later. Clients then go on,
and only read at the end. Outputs are evaluated in the same way whether the run was simulated or
took place on real processes.
"""

import random
from collections import Counter
from collections.abc import Iterable, Sequence

import msgspec

from quorate.kernel import NodeId, Observer, Output, World
from quorate.properties.convergence import Dot, Held
from quorate.properties.history.linearizability import check_history
from quorate.properties.history.models import RecordedOperation, Register, Value
from quorate.properties.history.sequential import check_sequential
from quorate.properties.linearizable import Called, History, Returned
from quorate.properties.register import Conflict
from quorate.properties.sessions import Sessions
from quorate.protocols.replication import bayou
from quorate.workbench.sim import Faults
from quorate.workbench.sim.engine import Simulation
from quorate.workbench.sim.partitions import split
from quorate.workbench.studies.cap.stores import WARM_MS, Store, Task

SITES = 3
SIDES = {"majority": ("c1", "c2"), "minority": ("c3",)}
KEYS = ("x", "y", "z")
NETWORK = "network"
STEPS_MAX = 1_000_000
BEFORE = "before"
DURING = "during"
AFTER = "after"
PHASES = BEFORE, DURING, AFTER
SATISFIED = "linearizable", "sequential", "sessions", "converged"

Transcript = tuple[tuple[NodeId, Output], ...]
"""The outputs of a run, in order."""


class Partitioned(Output, frozen=True):
    """An output that marks the moment at which the network partition begins."""


class Healed(Output, frozen=True):
    """An output that marks the moment at which the network partition ends."""


class Transcriber(Observer, frozen=True):
    """Records every output."""

    transcript: Transcript = ()

    def see(self, node: NodeId, output: Output) -> Transcriber:
        """Return a copy of this observer with the output appended to its transcript."""
        return Transcriber(self.me, (*self.transcript, (node, output)))


class Plan(msgspec.Struct, frozen=True, kw_only=True):
    """Each client makes `calls` calls, one every `pace_ms`, of which the last `reads` are reads.

    The network is cut before call number `cut`, counted from 0, and healed before `mend`.
    """

    calls: int = 60
    cut: int = 15
    mend: int = 30
    reads: int = 15
    pace_ms: int = 100

    def tasks(self, seed: int) -> tuple[tuple[Task, ...], ...]:
        """Return a random sequence of reads and writes for each client, determined by `seed`."""
        draw = random.Random(f"{seed}/cap")
        return tuple(self._tasks(draw, f"c{site}") for site in range(1, SITES + 1))

    def _tasks(self, draw: random.Random, client: NodeId) -> tuple[Task, ...]:
        tasks: list[Task] = []
        for number in range(self.calls):
            if number < self.calls - self.reads:
                writes = draw.random() < 0.5
                tasks.append((draw.choice(KEYS), f"{client}.{number}" if writes else None))
            else:
                tasks.append((KEYS[number % len(KEYS)], None))
        return tuple(tasks)


class Call(msgspec.Struct, frozen=True):
    """A client's call, with the phase of the network in which it was made.

    `served` says whether the response arrived before the client's next call. If the phase changed
    while the call was open, a call without a response counts as made during the partition, and a
    call with a response counts as made outside the partition.
    """

    client: NodeId
    number: int
    phase: str
    served: bool


def calls_of(transcript: Transcript) -> list[Call]:
    """Return all calls that the clients made in a run."""
    phase = BEFORE
    calls = list[Call]()
    made: Counter[NodeId] = Counter()
    begun: dict[NodeId, str] = {}

    def end(client: NodeId, served: bool) -> None:
        phases = begun.pop(client), phase
        met = next((phase for phase in phases if (phase == DURING) != served), phase)
        calls.append(Call(client, made[client] - 1, met, served))

    for node, output in transcript:
        if isinstance(output, Partitioned | Healed):
            phase = DURING if isinstance(output, Partitioned) else AFTER
        elif isinstance(output, Called | Returned) and node in begun:
            end(node, isinstance(output, Returned))
        if isinstance(output, Called):
            made[node] += 1
            begun[node] = phase

    for client in tuple(begun):
        end(client, False)
    return calls


def history_of(transcript: Transcript) -> tuple[RecordedOperation, ...]:
    """Return the clients' operations in the form that the consistency checkers read."""
    history = History("history")
    for node, output in transcript:
        history = history.see(node, output)
    return history.operations


class Guarantees(msgspec.Struct, frozen=True, kw_only=True):
    """The verdicts on one run, each of which is "holds", "violated" or "unknown".

    `moved` counts the acknowledged writes that were reordered, and `lost` those that were lost.
    """

    linearizable: str
    sequential: str
    sessions: str
    converged: str
    moved: int
    lost: int


def guarantees(transcript: Transcript) -> Guarantees:
    """Check which consistency guarantees held in one run."""
    operations = history_of(transcript)
    lost = {(f.key, value) for _, f in transcript if isinstance(f, Conflict) for value in f.lost}
    return Guarantees(
        linearizable=check_history(operations, Register()).verdict,
        sequential=check_sequential(operations).verdict,
        sessions=_verdict(_session_guarantees_hold(transcript)),
        converged=_verdict(_has_converged(operations)),
        moved=_moved(transcript),
        lost=len(lost),
    )


def _verdict(holds: bool) -> str:
    return "holds" if holds else "violated"


def _session_guarantees_hold(transcript: Transcript) -> bool:
    """Return whether the four session guarantees held in a run.

    Bayou's replicas report the writes that they hold, so the guarantees are checked directly. In
    the other stores, a guarantee is violated if a client reads a key after a conflict has discarded
    a value of that key that the client had read or written.
    """
    if any(isinstance(output, Held) for _, output in transcript):
        sessions = Sessions("sessions")
        for node, output in transcript:
            sessions = sessions.see(node, output)
        return not sessions.broken.intersection(guarantee.name for guarantee in bayou.SESSIONS)

    saw: dict[NodeId, set[tuple[Value, Value]]] = {}
    lost: set[tuple[Value, Value]] = set()
    called: dict[NodeId, Called] = {}
    for node, output in transcript:
        if isinstance(output, Conflict):
            lost |= {(output.key, value) for value in output.lost}
        elif isinstance(output, Called):
            called[node] = output
        elif isinstance(output, Returned):
            key = called[node].key
            written = called[node].argument
            mine = saw.setdefault(node, set())
            if written is None and any(observed[0] == key for observed in mine & lost):
                return False
            mine.add((key, output.result if written is None else written))
    return True


def _has_converged(operations: Iterable[RecordedOperation]) -> bool:
    """Return whether all clients got the same value from their last read of each key."""
    reads = [op for op in operations if op.name == "read" and op.returned is not None]
    last = {(op.process, op.key): op.result for op in reads}
    return len({(key, result) for (_, key), result in last.items()}) == len(KEYS)


def _moved(transcript: Transcript) -> int:
    """Count the writes that at least one replica reordered after the partition had healed."""
    held: dict[NodeId, tuple[Dot, ...]] = {}
    moved: set[Dot] = set()
    healed = False
    for node, output in transcript:
        healed |= isinstance(output, Healed)
        if isinstance(output, Held):
            before = held.get(node, ())
            held[node] = output.writes
            pairs = enumerate(zip(before, output.writes, strict=False))
            first = next((at for at, (old, new) in pairs if old != new), len(before))
            moved.update(before[first:] if healed else ())
    return len(moved)


def simulate_store(store: Store, plan: Plan, seed: int) -> Transcript:
    """Run a store in virtual time, with no fault but the partition."""
    world = World(
        processes=store.sites(plan.tasks(seed), plan.pace_ms),
        properties=(),
        observers=(Transcriber("transcriber"),),
    )
    simulation = Simulation(world, seed, Faults())
    simulation.start()

    def until(call: int) -> None:
        simulation.run(round((WARM_MS + (call - 0.2) * plan.pace_ms) * 1_000), STEPS_MAX)

    until(plan.cut)
    simulation.nemesis.set_cut(split([0, 1], [2]))
    simulation.monitor.output(NETWORK, Partitioned())
    until(plan.mend)
    simulation.nemesis.set_cut(frozenset())
    simulation.monitor.output(NETWORK, Healed())
    until(plan.calls + 1)
    (transcriber,) = simulation.monitor.global_state().roles(Transcriber)
    return transcriber.transcript


class StoreResult(msgspec.Struct, frozen=True, kw_only=True):
    """The combined results of all runs of one store in the CAP experiment.

    `served` is the fraction of calls that were served, for each side of the partition and each
    phase. `series` is the same fraction for each side and each call number. For each guarantee,
    `holds` counts the runs in which it held, and `unknown` counts the runs without a verdict.
    """

    kind: str
    protocol: str
    served: dict[str, dict[str, float]]
    holds: dict[str, int]
    unknown: dict[str, int]
    moved: int
    lost: int
    series: dict[str, list[float]]

    def is_as_expected(self, runs: int) -> bool:
        """Return whether the store behaved as its kind predicts.

        A consistent store rejects the minority's calls during the partition, and stays
        linearizable. The AP and CA stores serve those calls, and lose linearizability. Of these
        two, only the AP store keeps the session guarantees.
        """
        rejects = self.served["minority"][DURING] == 0
        if self.kind in ("AP", "CA"):
            kept = self.holds["sessions"] == runs
            return not rejects and self.holds["linearizable"] < runs and kept == (self.kind == "AP")
        return rejects and self.holds["linearizable"] == runs


def summed_up(store: Store, runs: Sequence[Transcript]) -> StoreResult:
    """Summarize a store's runs: the share of calls served, and how often each guarantee held."""
    calls = [call for run in runs for call in calls_of(run)]
    found = [guarantees(run) for run in runs]
    counts = {
        verdict: {name: sum(getattr(one, name) == verdict for one in found) for name in SATISFIED}
        for verdict in ("holds", "unknown")
    }
    by_side = {
        side: [call for call in calls if call.client in clients] for side, clients in SIDES.items()
    }

    return StoreResult(
        kind=store.kind,
        protocol=store.protocol,
        served={
            side: {
                phase: _share(call for call in operations if call.phase == phase)
                for phase in PHASES
            }
            for side, operations in by_side.items()
        },
        holds=counts["holds"],
        unknown=counts["unknown"],
        moved=sum(one.moved for one in found),
        lost=sum(one.lost for one in found),
        series={
            side: [
                _share(call for call in side_calls if call.number == number)
                for number in range(max(call.number for call in side_calls) + 1)
            ]
            for side, side_calls in by_side.items()
        },
    )


def _share(calls: Iterable[Call]) -> float:
    served = [call.served for call in calls]
    return round(sum(served) / len(served), 4) if served else 0.0
