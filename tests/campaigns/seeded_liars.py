"""The workload on four simulated replicas of PBFT, of which one lies, under faults of the others.

Seeds take the liars in turn. A seed also decides which replica lies, whether reads are ordered,
whether messages are signed, whether there are users, the skew of the clocks, and the faults. The
promises are those of the workload, and hold from the start: only progress waits for the last fault.

To find failing seeds: `PYTHONPATH=tests python -m campaigns.seeded_liars FROM TO`.
"""

import asyncio
import contextlib
import sys
import time
from collections.abc import Iterator
from dataclasses import dataclass, replace
from functools import partial
from typing import Any
from unittest import mock

from campaigns.verdict import conclude, summary
from quorate.admin.doctor.findings import FindingCode
from quorate.admin.store_admin import admin_of
from quorate.kernel import NodeId, Output
from quorate.protocols.byzantine.pbft.messages import ReadAccepted
from quorate.protocols.byzantine.pbft.shipped import TIMEOUT_DELAYS
from quorate.protocols.byzantine.pbft.state import Operation
from quorate.store.api import limits
from quorate.store.api.auth_tokens import new_token
from quorate.store.api.pbft import credentials
from quorate.store.config.files import Clocks
from quorate.store.replication.pbft import state_chunks
from quorate.store.replication.pbft.execution import Executor
from quorate.store.transports.kinds import find_target
from quorate.store.transports.pbft.quorum_connection import QuorumConnection
from support.simulator import FaultKind, SeedRun, World, run_seed
from support.system.liars import adversaries, forgery, operations, reads, state, watches
from support.system.liars import time as time_liars
from support.system.simulated_pbft import NAMES, SimulatedCluster, remembering_clients
from support.system.workload.clients import HOLDERS, WRITERS, Client, Workload
from support.system.workload.setting import Setting, Violated
from support.system.workload.witness import Tenant, Witness

LIARS = (
    adversaries.LIARS
    | time_liars.LIARS
    | watches.LIARS
    | reads.LIARS
    | state.LIARS
    | operations.LIARS
)
LIED = "lied: "
"""With the name of the liar, the count of a run in which it has lied."""

CLOCKS = Clocks(max_skew=0.1, max_delay=0.2)
"""Tighter than by default, so that leases end soon."""
LATE_S = 9 * CLOCKS.max_skew + (15 + TIMEOUT_DELAYS) * CLOCKS.max_delay
"""The promised bound for the end of a lease, with the time that it takes to replace the primary."""
INTERVAL = 4  # of checkpoints
CONNECT_S = 0.1
BUSY_S = 1.3
LONG_BUSY_S = 30.0
"""The duration of one seed in ten of a campaign, which sees many checkpoints and faults."""
THINK_S = 0.2
TIMEOUT_S = 2.0
WAIT_MAX_S = 10.0
TTLS_S = (0.2, 0.6)
LASTS_S = (0.05, 0.5, 1.5)
LEFT_OUT = (WRITERS[-1], HOLDERS[-1], "mirror")
"""Each client costs four handshakes, which is more than its requests do in so short a run."""
PAUSED = {"locks": HOLDERS[0], "registers": WRITERS[0]}
KINDS = (
    FaultKind.PAUSE,
    FaultKind.CRASH,
    FaultKind.POWER_LOSS,
    FaultKind.ISOLATION,
    FaultKind.PARTITION,
    FaultKind.ONE_WAY_PARTITION,
    FaultKind.DELAY,
    FaultKind.CONNECTION_DROP,
    FaultKind.CONNECTION_RESET,
    FaultKind.SLOW_DISK,
)
"""None loses synced data: a replica that did would be a second faulty one."""
RETURN: dict[str, Any] = {
    "faults": "absence",
    "absent": "n4",
    "parts": ("registers",),
}
"""The part of a plan that makes a replica fetch a checkpoint."""


@dataclass(frozen=True)
class Plan:
    """What happens in a run.

    Attributes:
        liar: Its name in LIARS.
        seat: The replica that lies. The first primary is n1.
        parts: Those of the workload. "leases" is the tenant, and "doctor" examines the cluster.
        absent: The correct replica that is away, if one is.
        faults: "none"; "random"; "absence", for a correct replica that misses checkpoints; or "new
            key", for one that also returns with another key.
        signed: Whether requests have signatures instead of MACs.
        has_users: Whether the cluster has an operator, and clients have a token.
        remembered: How many clients fit into the replicas' table of replies. The workload has too
            few clients to fill the real one.
        busy_s: For how long the clients work, and faults strike.
    """

    liar: str
    seat: str
    parts: tuple[str, ...]
    absent: str
    faults: str
    signed: bool
    has_users: bool
    remembered: int
    busy_s: float = BUSY_S


def _occasion(liar: str) -> dict[str, Any]:
    """What a plan needs for this liar to have something to lie about."""
    if liar == "starves a client":
        return {"seat": "n1", "parts": ("registers",)}
    if liar in time_liars.LIARS:
        return {"seat": "n1", "parts": ("leases",)}
    if liar in ("isolates_a_replica", "forwards_false_decisions", "replays requests"):
        return {"seat": "n1"}
    if liar == "reads_at_false_revisions":
        return {"parts": ("bank",)}
    if liar in reads.LIARS:
        return {"parts": ("registers",)}
    if liar == "offers a false backup":
        return {"has_users": True, "parts": ("backups", "registers")}
    if liar == "corrupts pieces":  # sources take turns, and the items come third
        return RETURN | {"seat": "n3"}
    if "pieces" in liar or liar == "claims a false state":
        return dict(RETURN)
    if "roster" in liar:
        return {"has_users": True, "faults": "new key"}
    if liar == "corruptor":  # its view changes have MACs of its own
        return {"seat": "n3", "absent": "n1", "faults": "absence"}
    if liar == "steals tickets":
        return {"has_users": True}
    if liar == "reorders_events":
        return {"parts": ("leases",)}
    return {"has_users": True, "parts": ("doctor",)} if liar.startswith("reports") else {}


def draw_plan(world: World, liar: str = "") -> Plan:
    """The plan of a seed."""
    draw = world.draw
    liar = liar or list(LIARS)[world.seed % len(LIARS)]
    occasion = _occasion(liar)
    needed = occasion.pop("parts", ())
    drawn = draw.choice((["registers"], ["registers", "leases"], ["locks"], ["bank"], ["leases"]))
    if needed and draw.random() < 0.7:
        drawn = []
    seats = [name for name in ("n1", *NAMES) if name != occasion.get("absent")]
    seat = occasion.pop("seat", draw.choice(seats))
    plan = Plan(
        liar,
        seat,
        parts=tuple(sorted({*needed, *drawn})),
        absent=draw.choice([name for name in ("n1", *NAMES[1:] * 2) if name != seat]),
        faults=draw.choice(("none", "random", "random", "absence")),
        signed=draw.random() < 0.05,
        has_users=draw.random() < 0.05,
        remembered=(256, 1, 3)[world.seed // len(LIARS) % 3],
    )
    return replace(plan, **occasion)


async def scenario(world: World, liar: str = "", **changes: Any) -> int:
    """Run the plan of a seed, with these changes. Returns how many steps of clients succeeded."""
    plan = replace(draw_plan(world, liar), **changes)
    witness = Witness(lambda: world.now)
    with _small_scale(), remembering_clients(plan.remembered), _counting(world, plan):
        _set_clocks(world)
        cluster = SimulatedCluster(
            world,
            dict.fromkeys(NAMES, witness.attach) | {plan.seat: LIARS[plan.liar]},
            root_token=new_token() if plan.has_users else "",
            signed=plan.signed,
            clocks=CLOCKS,
        )
        where = cluster.connection() if plan.has_users else cluster.members
        setting = Setting(
            where,
            cluster.connection(),
            lambda: world.now,
            world.counts,
            timeout_s=TIMEOUT_S,
            wait_max_s=WAIT_MAX_S,
            think_s=THINK_S,
            backup_s=plan.busy_s / 2,
            until_s=CONNECT_S + plan.busy_s,
        )
        await asyncio.sleep(CONNECT_S)
        workload = _workload(world, plan, setting, witness)
        faults = _strike(world, plan, cluster)
        await workload.run_clients(lambda name, program: world.host(name).run(program), faults)
        await witness.converged(setting)
        _check_no_theft(cluster, plan)
    world.counts["view changes"] += witness.view
    world.counts["state transfers"] += witness.transfers
    return sum(map(len, setting.successes.values()))


@contextlib.contextmanager
def _small_scale() -> Iterator[None]:
    """Checkpoints are frequent, a transfer takes several answers, and all else is small."""
    with (
        mock.patch.multiple(credentials, CHECKPOINT_INTERVAL=INTERVAL, WINDOW=2 * INTERVAL),
        mock.patch.object(state_chunks, "RESPONSE_BYTES", 1_000),
        mock.patch.object(limits, "PAGE_MAX", 4),
        mock.patch.object(operations, "REPLAY_AFTER_S", 0.5),
        mock.patch.object(state_chunks, "BUDGET_BYTES_MIN", 100_000),
    ):
        yield


@contextlib.contextmanager
def _counting(world: World, plan: Plan) -> Iterator[None]:
    """Count the reads that clients accept without ordering, the operations that a replica executes
    again because it has forgotten their client, and the run if the liar lies in it."""
    on_output, execute = QuorumConnection._on_output, Executor.execute
    executed = set()

    def count_repetitions(self: Executor, operation: Operation) -> bytes:
        world.counts["repeated operations"] += (self, operation) in executed
        executed.add((self, operation))
        return execute(self, operation)

    def count_reads(self: QuorumConnection, role: NodeId, output: Output) -> None:
        world.counts["fast reads"] += type(output) is ReadAccepted
        on_output(self, role, output)

    def note_lie() -> None:
        world.counts[LIED + plan.liar] = 1

    with (
        mock.patch.object(QuorumConnection, "_on_output", count_reads),
        mock.patch.object(Executor, "execute", count_repetitions),
        mock.patch.object(forgery, "note_lie", note_lie),
    ):
        yield


def _set_clocks(world: World) -> None:
    """Let the clocks of the replicas differ by anything up to the bound, and often by just that."""
    half_s = CLOCKS.max_skew / 2 - 0.001  # clocks are read in milliseconds
    for name in NAMES:
        offset_s = world.draw.choice((-half_s, half_s, world.draw.uniform(-half_s, half_s)))
        clocks = world.host(name).clocks
        clocks.jump(time.time() + offset_s - clocks.wall())


def _workload(world: World, plan: Plan, setting: Setting, witness: Witness) -> Workload:
    others: dict[str, Client] = {}
    if "leases" in plan.parts:
        late_s = LATE_S if plan.faults == "none" else plan.busy_s + WAIT_MAX_S
        others["tenant"] = Tenant(setting, witness, TTLS_S, late_s).work
    if "doctor" in plan.parts:
        others["doctor"] = partial(_examine, setting, plan)
    parts = [part for part in plan.parts if part != "leases"]
    watches_bank = "bank" in parts or plan.liar in watches.LIARS
    without = LEFT_OUT if watches_bank else (*LEFT_OUT, "watcher2")
    backup_file = world.host("archivist").directory / "backup"
    return Workload(setting, backup_file, parts=parts, others=others, without=without)


async def _examine(setting: Setting, plan: Plan, _: str) -> None:
    """Raise Violated if `quorate doctor` calls a correct replica faulty."""
    await asyncio.sleep(plan.busy_s)
    findings = (await admin_of(find_target(setting.admin)).examine()).findings
    for finding in findings:
        if finding.code is FindingCode.FAULTY_REPLICA and not finding.problem.startswith(plan.seat):
            raise Violated("doctor", finding.problem)


async def _strike(world: World, plan: Plan, cluster: SimulatedCluster) -> None:
    correct = [name for name in NAMES if name != plan.seat]
    if plan.faults == "random":
        world.random_faults(correct, plan.busy_s, KINDS, 0.2, LASTS_S)
        clients = ["watcher1", *(PAUSED[part] for part in plan.parts if part in PAUSED)]
        world.random_faults(clients, plan.busy_s, [FaultKind.PAUSE], 0.5, LASTS_S)
    elif plan.faults != "none":
        absent = world.host(plan.absent)
        await asyncio.sleep(world.draw.uniform(0, plan.busy_s / 5))
        absent.crash()
        await asyncio.sleep(plan.busy_s * 3 / 4)
        if plan.faults == "new key":
            cluster.replace_key(absent.name)
        absent.restart()


def _check_no_theft(cluster: SimulatedCluster, plan: Plan) -> None:
    correct = next(name for name in NAMES if name != plan.seat)
    if cluster.replicator(correct).machine.keyspace.get(operations.STOLEN) is not None:
        raise Violated("credentials", f"{plan.seat} has written in the name of a client")


def campaign(first: int, end: int) -> dict[str, Any]:
    """Run these seeds, and return the results. Failures are also printed to standard error."""

    def run(seed: int) -> SeedRun[int]:
        # Every tenth seed would always be even or odd, and so miss half of the liars.
        is_long = seed % 10 == seed // 10 % 10
        return run_seed(partial(scenario, busy_s=LONG_BUSY_S if is_long else BUSY_S), seed)

    return summary(map(run, range(first, end)))


if __name__ == "__main__":
    conclude(campaign(*map(int, sys.argv[1:3])))
