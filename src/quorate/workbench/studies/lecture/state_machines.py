"""Three key-value state machines on one replicated log, of which one is cut off for a while."""

import msgspec

from quorate._util.type_preparation import prepared
from quorate.kernel import Actor, Context, NodeId, Output, World
from quorate.properties.log import Decided
from quorate.workbench.sim import Faults
from quorate.workbench.sim.engine import Simulation
from quorate.workbench.sim.partitions import split
from quorate.workbench.studies.cap.stores import WARM_MS, Command, Machine, Store, Task, consistent
from quorate.workbench.studies.lecture.claim import Finding

PACE_MS = 2_000
STEPS_MAX = 100_000
WRITES = ((("x", "1"), ("y", "4")), (("x", "2"), ("x", "5")), (("x", "3"),))
"""The commands of each client, one every `PACE_MS`."""

EQUAL = "the same commands in the same order, and so the same state"
BEHIND = "a state machine is behind, but has applied nothing out of order"


class RecordingMachine(Machine):
    """A state machine that also keeps the commands that it has applied."""

    applied: tuple[str, ...] = ()

    def on_instance_output(self, ctx: Context, role: NodeId, output: Output) -> None:
        Machine.on_instance_output(self, ctx, role, output)
        if isinstance(output, Decided) and output.value:
            write = msgspec.msgpack.decode(output.value, type=prepared(Command)).ask
            self.applied += (f"{write.key}={write.value}",)


def _roles(tasks: tuple[tuple[Task, ...], ...], pace_ms: int) -> list[Actor]:
    return [
        RecordingMachine(role.me, role.replicas) if isinstance(role, Machine) else role
        for role in consistent(tasks, pace_ms)
    ]


def replicated_states() -> tuple[Finding, ...]:
    """Compare the state machines before, during and after a partition."""
    sites = Store("CP", "multi_paxos", _roles).sites(WRITES, PACE_MS)
    simulation = Simulation(World(processes=sites, properties=()), 0, Faults())
    simulation.start()

    phases = (
        ("three clients write x at once, each at another state machine", split([0, 1, 2]), EQUAL),
        ("s3 is cut off, and two more commands arrive", split([0, 1], [2]), BEHIND),
        ("s3 is reachable again, and catches up from the log", split([0, 1, 2]), EQUAL),
    )

    findings = []
    for number, (what, cut, expected) in enumerate(phases):
        simulation.nemesis.set_cut(cut)
        simulation.run((WARM_MS + number * PACE_MS + PACE_MS // 4) * 1_000, STEPS_MAX)
        machines = list(simulation.monitor.global_state().roles(RecordingMachine))
        rows = tuple(map(_row, machines))
        findings.append(Finding(what=what, expected=expected, found=_compare(machines), rows=rows))
    return tuple(findings)


def _compare(machines: list[RecordingMachine]) -> str:
    if len({(machine.applied, machine.items) for machine in machines}) == 1:
        return EQUAL
    longest = max((machine.applied for machine in machines), key=len)
    are_prefixes = all(longest[: len(machine.applied)] == machine.applied for machine in machines)
    return BEHIND if are_prefixes else "the state machines have diverged"


def _row(machine: RecordingMachine) -> str:
    log = "".join(f"[{command}]" for command in machine.applied)
    state = ", ".join(f"{key}={value}" for key, value in machine.items.sorted())
    return f"{machine.me}  log {log:<25}  state {state}"
