"""How soon does a failure detector notice a failure, and how often is it wrong?

Five nodes watch each other. In some runs nobody fails, and every suspicion is a mistake; in others
one node stops. A detector that is quick to suspect makes more mistakes or sends more messages.

Source: Chen, Toueg and Aguilera, On the Quality of Service of Failure Detectors, IEEE Transactions
on Computers 51(5) 2002, section 2.
"""

import random
from collections.abc import Iterable, Iterator, Mapping
from statistics import fmean
from typing import Any

import msgspec

from quorate._util import terminal
from quorate.kernel import NodeId, Output, World
from quorate.properties.detection import Suspected, Trusted
from quorate.protocols import build_world
from quorate.protocols.detectors.failure_detector import REST_MS, TRIES
from quorate.workbench.sim.fault_options import Timing
from quorate.workbench.sim.faults import Faults
from quorate.workbench.studies.output_recorder import recorded

NODES = 5
SEEDS = 10
WARM_UP_MS = 5_000  # adaptive detectors learn first; mistakes until then do not count
WATCHED_MS = 30_000  # how long mistakes are counted
AFTER_MS = 10_000  # the longest detection time
STEPS_MAX = 10_000_000
DELAY_MS = 2  # the longest delay of a message without faults


class Detector(msgspec.Struct, frozen=True):
    """A failure detector with its settings, and its longest detection time without faults."""

    name: str
    protocol: str
    settings: Mapping[str, Any]
    bound_ms: int | None
    world: str = "main"

    def build(self) -> World:
        """Build the detector's world, without any properties to check."""
        world = build_world(self.protocol, self.world, {"nodes": NODES, **self.settings})
        return msgspec.structs.replace(world, properties=())


PING_MS = 20
BEAT_WAIT_MS = 250
SUSPICION_MS = 300
PERIOD_MS = 100
PINGS_MS = REST_MS[1] + TRIES * PING_MS + DELAY_MS
ROUNDS_MS = 2 * (NODES - 1) * PERIOD_MS + SUSPICION_MS  # SWIM, section 4.3: within two rounds
FIXED = {"patience": "fixed"}

DETECTORS = (
    Detector("ping, fixed", "failure_detector", FIXED | {"wait_ms": PING_MS}, PINGS_MS),
    Detector("ping, growing", "failure_detector", {"wait_ms": PING_MS}, PINGS_MS),
    Detector(
        "heartbeat, fixed",
        "heartbeat",
        FIXED | {"wait_ms": BEAT_WAIT_MS},
        BEAT_WAIT_MS + DELAY_MS,
    ),
    Detector("heartbeat, growing", "heartbeat", {"wait_ms": BEAT_WAIT_MS}, BEAT_WAIT_MS + DELAY_MS),
    Detector("phi = 3", "phi_accrual", {"threshold": 3}, None),
    Detector("phi = 8", "phi_accrual", {"threshold": 8}, None),
    Detector("SWIM, fixed", "swim", FIXED | {"suspicion_ms": SUSPICION_MS}, ROUNDS_MS),
    Detector("SWIM, growing", "swim", {"suspicion_ms": SUSPICION_MS}, ROUNDS_MS),
)

NO_FAULTS = "no faults"
FAULTS: Mapping[str, Faults] = {
    NO_FAULTS: Faults(),
    "loss 10 %": Faults(drop=0.1),
    "10 % late by up to 300 ms": Faults(delay=0.1, extra_delay_us=300_000),
    "asynchronous": Faults(timing=Timing.ASYNCHRONOUS),
}
"""The kinds of fault under which the detectors are compared."""


class Metric(msgspec.Struct, frozen=True, kw_only=True):
    """One measurement of a failure detector, such as its detection time, under one fault model.

    `bound` is the largest value allowed or, for a mean, the expected value.
    """

    detector: str
    faults: str
    quantity: str
    measured: float
    unit: str
    bound: float | None = None

    @property
    def limit(self) -> float | None:
        """The largest value that is allowed, if there is one."""
        return self.bound if self.unit == "ms" else None


class Suspicion(msgspec.Struct, frozen=True):
    """A period in which `by` suspected `node`. `until_us` is None if the suspicion never ended."""

    by: NodeId
    node: NodeId
    since_us: int
    until_us: int | None = None


def suspicions(outputs: list[tuple[int, NodeId, Output]]) -> Iterator[Suspicion]:
    """Yield every period of suspicion in the outputs of a run."""
    since: dict[tuple[NodeId, NodeId], int] = {}
    for at_us, by, output in outputs:
        if isinstance(output, Suspected):
            since.setdefault((by, output.node), at_us)
        elif isinstance(output, Trusted) and (by, output.node) in since:
            yield Suspicion(by, output.node, since.pop((by, output.node)), at_us)
    for (by, node), at_us in since.items():
        yield Suspicion(by, node, at_us)


def _mistakes(detector: Detector, faults: Faults, seeds: int) -> tuple[list[float], float, float]:
    """Measure the false suspicions in runs in which no node fails.

    Returns the duration of each mistake in ms, the number of mistakes per minute that one node
    makes about another, and the number of messages per second that one node sends.
    """
    durations: list[float] = []
    messages = 0
    end_us = (WARM_UP_MS + WATCHED_MS) * 1000
    for seed in range(seeds):
        simulation, recorder = recorded(detector.build(), seed, faults)
        simulation.run(end_us, STEPS_MAX)
        messages += simulation.deliveries + simulation.lost
        durations += [
            ((suspicion.until_us or end_us) - suspicion.since_us) / 1000
            for suspicion in suspicions(recorder.outputs)
            if suspicion.since_us >= WARM_UP_MS * 1000
        ]

    pairs = NODES * (NODES - 1)
    rate = len(durations) / seeds / pairs / (WATCHED_MS / 60_000)
    return durations, rate, messages / seeds / NODES / (end_us / 1e6)


def _detection_times(detector: Detector, faults: Faults, seeds: int) -> list[float]:
    """Stop a node, and return how many ms each other node takes to suspect it permanently."""
    times = []
    for seed in range(seeds):
        draw = random.Random(f"{seed}/failure")
        at_us = (WARM_UP_MS + draw.randrange(1_000)) * 1000 + draw.randrange(1_000)
        simulation, recorder = recorded(detector.build(), seed, faults)
        simulation.run(at_us, STEPS_MAX)

        failed = simulation.nodes[-1]
        failed.gone = True
        simulation.crash(failed)
        simulation.run(at_us + AFTER_MS * 1000, STEPS_MAX)

        times += [
            max(suspicion.since_us - at_us, 0) / 1000
            for suspicion in suspicions(recorder.outputs)
            if suspicion.node == failed.me
            and suspicion.by != failed.me
            and suspicion.until_us is None
        ]

    if len(times) < seeds * (NODES - 1):  # the mean would leave out the slowest
        raise AssertionError(f"{detector.name} did not detect a crash within {AFTER_MS} ms")
    return times


def grade(detector: Detector, kind: str, seeds: int = SEEDS) -> Iterator[Metric]:
    """Yield a failure detector's quality metrics, measured under the faults `FAULTS[kind]`."""
    faults = FAULTS[kind]
    detections = _detection_times(detector, faults, seeds)
    durations, rate, messages = _mistakes(detector, faults, seeds)
    bound = detector.bound_ms if kind == NO_FAULTS else None
    accuracy = 1 - rate * fmean(durations or [0]) / 60_000

    def metric(quantity: str, measured: float, unit: str, bound: float | None = None) -> Metric:
        return Metric(
            detector=detector.name,
            faults=kind,
            quantity=quantity,
            measured=round(measured, 6),
            unit=unit,
            bound=bound,
        )

    yield metric("detection time T_D, mean", fmean(detections), "ms")
    yield metric("detection time T_D, most", max(detections), "ms", bound)
    yield metric("mistake rate λ_M", rate, "1/min")
    if durations:
        yield metric("mistake duration T_M, mean", fmean(durations), "ms")
    yield metric("query accuracy P_A", accuracy, "")
    yield metric("messages", messages, "1/s")


def periods_to_ask(nodes: int, periods: int) -> list[int]:
    """Measure how many periods pass until SWIM pings a failed node, if targets are random.

    The run lasts for `periods` periods. The result has one entry for each period in which some node
    pings the failed node.
    """
    world = build_world("swim", settings={"nodes": nodes, "in_turn": False})
    simulation, _ = recorded(msgspec.structs.replace(world, properties=()), 0, Faults())
    failed = simulation.nodes[-1]
    failed.gone = True
    simulation.crash(failed)

    waits = []
    wait = 0
    for period in range(periods):
        simulation.run((period * PERIOD_MS + PERIOD_MS // 2) * 1000, STEPS_MAX)
        wait += 1
        live: list[Any] = [node.actor for node in simulation.nodes if node is not failed]
        if any(actor.asked == failed.me for actor in live):
            waits.append(wait)
            wait = 0
    return waits


def first_ask(nodes: int, periods: int = 2_000) -> Metric:
    """Measure SWIM's mean wait until a failed node is pinged, and compare it with the paper's."""
    return Metric(
        detector=f"SWIM, not in turn, {nodes} nodes",
        faults=NO_FAULTS,
        quantity="periods until a failed node is asked, mean",
        measured=round(fmean(periods_to_ask(nodes, periods)), 6),
        unit="periods",
        bound=round(1 / (1 - (1 - 1 / (nodes - 1)) ** (nodes - 1)), 6),
    )


COLUMNS = {
    "detection time T_D, mean": "T_D ms, mean",
    "detection time T_D, most": "max",
    "mistake rate λ_M": "λ_M /min",
    "mistake duration T_M, mean": "T_M ms",
    "query accuracy P_A": "P_A",
    "messages": "messages /s",
}


def show_quality(metrics: Iterable[Metric]) -> None:
    """Print a table of the failure detectors' metrics for each fault model.

    A final table shows how many periods SWIM takes to ping a failed node.
    """
    cells: dict[str, dict[str, dict[str, str]]] = {}
    asked = []
    for metric in metrics:
        if metric.unit == "periods":
            asked.append((metric.detector, f"{metric.measured:.3f}", f"{metric.bound:.3f}"))
        else:
            rows = cells.setdefault(metric.faults, {})
            rows.setdefault(metric.detector, {})[metric.quantity] = _figure(metric)

    for faults, rows in cells.items():
        terminal.table(
            (faults, *COLUMNS.values()),
            [(name, *(row.get(key, "–") for key in COLUMNS)) for name, row in rows.items()],
        )
        print()
    terminal.table(("SWIM, periods until a failed node is asked", "mean", "expected"), asked)


def _figure(metric: Metric) -> str:
    digits = {"1/min": 2, "": 4}.get(metric.unit, 0)
    limit = f"≤{metric.limit:.0f}" if metric.limit else ""
    return f"{metric.measured:,.{digits}f}{limit}"
