"""The ways to support a claim: all schedules of a world, many seeds, or one scripted run."""

from collections.abc import Mapping
from functools import partial
from typing import Any

import msgspec

from quorate._platform import shell
from quorate.kernel import Header, Kind, Network, NodeId, Trace, World
from quorate.protocols import configured
from quorate.workbench.modelcheck import check
from quorate.workbench.mutants import build_world, find_mutant
from quorate.workbench.sim.campaigns import CHUNK, Task, campaign
from quorate.workbench.sim.editable_trace import violation_kind
from quorate.workbench.sim.fault_script import Crash, Fault, Moment, run_scripted
from quorate.workbench.studies.flp.trilemma import flp
from quorate.workbench.studies.lecture import commit_outcomes, examples
from quorate.workbench.studies.lecture.claim import Finding

CONTROL_STATES = 20_000
"""The real protocol is searched for this many more states than it took to catch its mutant."""
POSSIBLE = "can happen"
"""The result for a satisfied `sometimes` property. "holds" would suggest "in every run"."""
MUTANT_VIOLATES = "the mutant violates the property"


def checked(
    what: str,
    protocol: str,
    judged: str,
    expected: str,
    *,
    world: str = "small",
    settings: Mapping[str, Any] = {},
    mutant: str | None = None,
    crashes: int | None = None,
    network: Network | None = None,
) -> Finding:
    """Check the property named `judged` in all schedules of a world.

    A mutant's violation counts only if none is found for the real protocol in the same world.
    """
    header = Header(
        protocol=protocol,
        world="main" if mutant else world,
        mutant=mutant,
        settings=dict(settings),
        executor="check",
    )
    built = build_world(protocol, header.world, header.settings, mutant)
    search = partial(check, crashes=crashes, network=network)
    result = search(_with_only(built, judged), header=header)

    verdict = next(verdict for verdict in result.verdicts if verdict.name == judged)
    found: str = verdict.verdict
    if found == "holds" and verdict.kind == Kind.SOMETIMES.value and expected == POSSIBLE:
        found = POSSIBLE
    detail = f"{result.distinct:,} states"
    if verdict.trace is not None:
        detail = f"in as few as {len(verdict.trace.records)} steps"
    elif result.bounds:
        detail += f"; {', '.join(result.bounds)}"

    if found == "violated" and mutant:
        detail = f"{MUTANT_VIOLATES} {'' if verdict.trace else 'within '}{detail}"
    if found == "violated" and mutant and (control := _control(protocol, mutant, settings, built)):
        real = search(_with_only(control, judged), states_max=result.distinct + CONTROL_STATES)
        if any(
            verdict.verdict == "violated" for verdict in real.verdicts if verdict.name == judged
        ):
            found = "violated by the real protocol, too"
        else:
            extent = "the first" if real.stop_reason else "any of its"
            detail += (
                f"; the real protocol does not violate it in {extent} {real.distinct:,} states"
            )

    words = ["quorate", "check", protocol]
    words += ["--mutant", mutant] if mutant else [] if world == "small" else ["--world", world]
    words += [word for key, value in settings.items() for word in ("--set", f"{key}={value}")]
    words += [] if crashes is None else ["--crashes", str(crashes)]
    words += [] if network is None else ["--network", network.value]

    return Finding(
        what=f"{what}: {judged}",
        expected=expected,
        found=found,
        detail=detail,
        command=shell.join(words),
        trace=verdict.trace,
        example=examples.one_schedule(header),
    )


def _with_only(world: World, judged: str) -> World:
    """Return a copy of the world with only the property named `judged`.

    Another property may be violated after just as few steps, and would be reported instead.
    """
    only = tuple(prop for prop in world.properties if prop.name == judged)
    return msgspec.structs.replace(world, properties=only)


def _control(protocol: str, mutant: str, settings: Mapping[str, Any], built: World) -> World | None:
    """Build a world that runs the correct protocol in a mutant's configuration, for comparison.

    Returns None if that world has the same processes as the mutant's world, `built`. In that case,
    the mutant's only mistake is its configuration.
    """
    maker = find_mutant(protocol, mutant).control
    control = configured(maker, settings)
    return None if control.processes == built.processes else control


def crash(node: str, event: str, nth: int = 1, **how: Any) -> Crash:
    """Return a crash of `node` at its `nth` such event. `how` sets other fields of `Crash`."""
    return Crash(at=Moment(node=node, event=event, nth=nth), **how)


def scripted(
    what: str,
    protocol: str,
    expected: str,
    *faults: Fault,
    settings: Mapping[str, Any] = {},
    shown: bool = False,
) -> Finding:
    """Run a commit protocol with faults at chosen moments, and report how the run ends.

    The finding says whether the transaction commits, aborts or ends inconsistently, and which
    participants wait. With `shown`, the finding includes the trace.
    """
    header = Header(protocol=protocol, settings=dict(settings), executor="sim")
    ran = run_scripted(build_world(protocol, settings=settings), faults, header=header)
    state = ran.monitor.global_state()
    # Later steps are only repeated questions of blocked participants.
    steps = [step for step in ran.trace.records if step.at_us <= ran.changed_ms * 1_000]

    return Finding(
        what=what,
        expected=expected,
        found=commit_outcomes.summary(state),
        rows=commit_outcomes.rows(state),
        trace=Trace(header, tuple(steps)) if shown else None,
        example=examples.recorded(Trace(header, tuple(steps)), "this run"),
    )


def simulated(
    what: str,
    protocol: str,
    seeds: int,
    *,
    world: str = "main",
    settings: Mapping[str, Any] = {},
    mutant: str | None = None,
    breaks: str = "",
    adversaries: Mapping[NodeId, str] = {},
    faults: Mapping[str, Any] = {},
) -> Finding:
    """Simulate many seeds with temporary random faults, and report whether all properties hold.

    If `breaks` names a property, some seed must violate that property instead. `adversaries` maps
    nodes to their strategies, and `faults` has fault settings that apply to every seed.
    """
    task = Task(
        protocol=protocol,
        world=world,
        settings=dict(settings),
        mutant=mutant,
        adversaries=tuple(adversaries.items()),
        fault_settings=dict(faults),
    )

    broken: dict[str, int] = {}  # the first seed that violates each property
    bounded = 0
    for first in range(0, seeds, CHUNK):
        result = campaign(task, first=first, count=min(CHUNK, seeds - first))
        for run in result.failures:
            if run.violated:
                broken.setdefault(violation_kind(run.violated), run.seed)
        bounded += result.bounded + len(result.undecided)
        if breaks in broken:
            break

    if breaks:
        found = "violated" if breaks in broken else "holds"
    else:
        found = "violated" if broken else "unknown" if bounded else "holds"

    detail = f"{seeds} seeds" if breaks or not broken else ", ".join(sorted(broken))
    if mutant and breaks in broken:
        detail = f"{MUTANT_VIOLATES} within {detail}"

    # The command of seed 0, changed to run all seeds.
    command = task.command(0).replace("--seed 0", f"--seeds {seeds}")
    if breaks and next(iter(broken), breaks) != breaks:
        command += " --keep-going"  # an earlier seed violates another property

    return Finding(
        what=f"{what}: {breaks}" if breaks else what,
        expected="violated" if breaks else "holds",
        found=found,
        detail=detail,
        command=command,
        example=examples.seeded(task, broken.get(breaks, 0)),
    )


def gives_up(what: str, protocol: str, world: str, expected: str, **settings: int) -> Finding:
    """Return what a protocol gives up: safety, fault tolerance or termination."""
    header = Header(protocol=protocol, world=world, settings=dict(settings), executor="check")
    worlds = {world: build_world(protocol, world, settings)}
    violation = flp(worlds, headers={world: header}).given_up
    return Finding(
        what=what,
        expected=expected,
        found=violation.name if violation else "nothing",
        command=" ".join(
            [f"quorate flp {protocol} --world {world}"]
            + [f"--set {name}={value}" for name, value in settings.items()]
        ),
        trace=violation.trace if violation else None,
    )
