"""How long should a proposer in Paxos wait before it starts another round?

With a short timeout, rival proposers interrupt each other's rounds; with a long one, nothing is
decided for a while after a leader has failed. Three proposers compete here, the leader stops, and
the time until some node decides is measured in virtual time, for many seeds of each timeout.

Source: Lampson, How to Build a Highly Available System Using Consensus, WDAG 1996.
Command: `quorate bench timeouts`.
"""

import statistics
from collections.abc import Iterator, Sequence

import msgspec

from quorate.kernel import GlobalState, Header, Trace, World, always
from quorate.properties.consensus import Decided
from quorate.protocols import build_world
from quorate.workbench.sim.fault_schedule import Act, Action
from quorate.workbench.sim.faults import Faults
from quorate.workbench.sim.single_run import SimulationResult, simulate

TIMEOUTS_MS = (20, 40, 60, 80, 120, 160, 240, 320, 640, 1_280, 2_560, 5_120)
DELAY_US = (5_000, 45_000)
DELAY_MS = sum(DELAY_US) / 2_000
LOSS = 0.1
LIMIT_MS = 10_000
STOP = Act(do=Action.STOP, at_ms=60, nodes=("p3",))
"""The proposer with the highest ballot stops after a majority has promised it."""
SEEDS = 100


class DecisionTimes(msgspec.Struct, frozen=True):
    """The virtual time until the first decision, for one timeout and over all seeds.

    A run without a decision counts as taking `LIMIT_MS`. `low_ms` and `high_ms` are the 10th and
    90th percentiles, and `deliveries` is the mean number of messages.
    """

    timeout_ms: int
    seeds: int
    decided: int
    median_ms: int
    low_ms: int
    high_ms: int
    deliveries: float


def _decided(state: GlobalState) -> bool:
    return any(state.outputs(Decided))


UNDECIDED = always("undecided", lambda state: not _decided(state))
"""An invariant that the first decision violates, so that the run ends there."""


def sweep(seeds: int = SEEDS, timeouts_ms: Sequence[int] = TIMEOUTS_MS) -> Iterator[DecisionTimes]:
    """Measure the time to a decision for each of the timeouts."""
    for timeout_ms in timeouts_ms:
        world = rivals(timeout_ms)
        runs = [_run(world, seed) for seed in range(seeds)]
        times = sorted(run.virtual_ms if run.violated else LIMIT_MS for run in runs)
        yield DecisionTimes(
            timeout_ms=timeout_ms,
            seeds=seeds,
            decided=sum(run.violated is not None for run in runs),
            median_ms=int(statistics.median(times)),
            low_ms=times[seeds // 10],
            high_ms=times[seeds - 1 - seeds // 10],
            deliveries=statistics.fmean(run.deliveries for run in runs),
        )


def rivals(timeout_ms: int) -> World:
    """Build three proposers and five acceptors, with timeouts of one to two times `timeout_ms`."""
    world = build_world("paxos", settings=_settings(timeout_ms))
    return msgspec.structs.replace(world, properties=(UNDECIDED,))


def traced_run(timeout_ms: int, seed: int = 0) -> Trace:
    """Return one of the runs that `sweep` measures, up to its first decision."""
    trace = _run(rivals(timeout_ms), seed).trace
    assert trace is not None  # a run with a header is traced
    header = Header(protocol="paxos", settings=_settings(timeout_ms), executor="sim", seed=seed)
    return msgspec.structs.replace(trace, header=header)


def _settings(timeout_ms: int) -> dict[str, int]:
    return {"proposers": 3, "acceptors": 5, "retry_ms": timeout_ms}


def _run(world: World, seed: int) -> SimulationResult:
    faults = Faults(drop=LOSS, delay_us=DELAY_US, unsafe_ms=LIMIT_MS, heal_ms=0)
    header = Header(protocol="paxos", executor="sim")
    return simulate(world, seed=seed, faults=faults, header=header, acts=(STOP,))
