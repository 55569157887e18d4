"""`quorate simulate --scenario`: runs a scenario, and prints its story and its diagram."""

from bisect import bisect_right
from collections.abc import Mapping
from pathlib import Path
from typing import Any

import msgspec

from quorate._util import terminal
from quorate.errors import UsageError
from quorate.kernel import Trace, World
from quorate.kernel.formatting import brief
from quorate.protocols import build_world
from quorate.workbench import display
from quorate.workbench.sim import Faults, SimulationResult, simulate
from quorate.workbench.sim.campaigns import Task
from quorate.workbench.sim.fault_schedule import Scenario, read_scenario
from quorate.workbench.studies.scenarios.builtin import find_scenario, scenarios_of
from quorate.workbench.trace_world import world_of
from quorate.workbench.traces.diagram_model import build_diagram

LIST = "list"
SEEDS = 100
OUTPUTS_SHOWN = 3
LINES_DRAWN = 60
STEPS_AFTER = 30


def list_scenarios(protocol: str, json: bool) -> int:
    """Print the scenarios that fit a protocol."""
    found = scenarios_of(protocol, build_world(protocol))
    if json:
        terminal.print_json(
            [{"name": scenario.name, "shows": scenario.shows} for scenario in found]
        )
    else:
        terminal.entries({scenario.name: scenario.shows for scenario in found})
    return 0


def play(task: Task, name: str, seed: int | None, path: Path | None, json: bool) -> int:
    """Run a scenario, by name or from a file, and print its story and its diagram.

    The exit code is 0 if it shows what it is meant to show.
    """
    world = task.build()
    file = Path(name)
    scenario = read_scenario(file) if file.suffix else find_scenario(name, task.protocol, world)

    run = _played(task, world, scenario, seed)
    assert run.trace is not None  # a scenario is traced
    shown = (run.violated or "").partition(" (")[0] == scenario.violates
    instead = scenario.instead
    contrast = _run(task, world, scenario, run.seed, instead) if instead and shown else None

    if path is not None:
        display.write_trace(run.trace, path)
    if json:
        terminal.print_json(_data(scenario, run, shown, contrast))
    else:
        _tell(scenario, run, shown, contrast, run.trace)

    if not shown:
        return 2 if run.violated is None else 1
    return 0 if contrast is None or contrast.violated is None else 1


def _played(task: Task, world: World, scenario: Scenario, seed: int | None) -> SimulationResult:
    """Run a scenario with the given seed, or with seed 0 by default.

    If no seed is given and the scenario is meant to violate a property, return the first run that
    violates one, or else the last run that was tried.
    """
    if seed is not None or not scenario.violates:
        return _run(task, world, scenario, seed or 0, {})
    for candidate in range(SEEDS):
        run = _run(task, world, scenario, candidate, {})
        if run.violated is not None:
            return run
    return run


def _run(
    task: Task, world: World, scenario: Scenario, seed: int, more: Mapping[str, Any] = {}
) -> SimulationResult:
    mine = set(Faults.__struct_fields__)
    unknown = sorted(set(scenario.settings) - mine)
    if unknown:
        raise UsageError(f"unknown fault setting {unknown[0]!r} in the scenario")
    settings = {**scenario.settings, **task.fault_settings, **more}
    faults = Faults().with_settings(settings)
    return simulate(world, seed=seed, faults=faults, header=task.header(), acts=scenario.acts)


def _tell(
    scenario: Scenario,
    run: SimulationResult,
    shown: bool,
    contrast: SimulationResult | None,
    trace: Trace,
) -> None:
    terminal.say(f"{scenario.name}: {scenario.shows}")
    print()
    for at_us, text in _story(trace):
        print(terminal.wrapped(f"{at_us / 1_000_000:8.3f} s  {text}", " " * 12))

    print()
    _draw(trace)
    print()

    if run.violated:
        terminal.say(f"Seed {run.seed} violates: {run.violated}.")
    else:
        terminal.say(f"Seed {run.seed} holds: no property is violated.")
    if run.reached:
        terminal.say(f"It reached: {', '.join(run.reached)}.")
    if not shown and scenario.violates:
        terminal.say(f"None of {SEEDS} seeds violates: {scenario.violates}.")

    if contrast is not None:
        terms = ", ".join(f"{name}={value}" for name, value in scenario.instead.items())
        verdict = f"violates {contrast.violated}" if contrast.violated else "holds"
        terminal.say(f"With {terms} the same seed {verdict}.")
    if scenario.finds:
        print()
        for line in scenario.finds:
            terminal.say(line)


def _draw(trace: Trace) -> None:
    """Print the diagram of a scenario's run, cut off a few steps after the scripted actions."""
    times = [record.at_us for record in trace.records]
    ends = [bisect_right(times, note.at_us) for note in trace.notes]
    end = min(ends, default=0) + STEPS_AFTER
    end = max([end, *(step + STEPS_AFTER for step in ends if step < 2 * end)])
    shown = Trace(trace.header, trace.records[:end], trace.notes)
    display.print_diagram(shown, LINES_DRAWN)
    if end < len(times):
        terminal.say(f"… {len(times) - end} steps more; --trace FILE keeps them all")


def _story(trace: Trace) -> list[tuple[int, str]]:
    """Return the scenario's notes and some of the outputs between them, in time order."""
    told = [(note.at_us, note.note) for note in trace.notes]
    diagram = build_diagram(trace, world_of(trace.header).processes)
    emitted = [
        (step.at_us, f"{role}: {brief(output)}")
        for step in diagram.steps
        for role, output in step.outputs
    ]

    story: list[tuple[int, str]] = []
    edges = [0, *(at_us for at_us, _ in told), trace.records[-1].at_us + 1]
    for index in range(len(edges) - 1):
        if index:
            story.append(told[index - 1])
        between = [output for output in emitted if edges[index] <= output[0] < edges[index + 1]]
        story += between[:OUTPUTS_SHOWN]
        if len(between) > OUTPUTS_SHOWN:
            at_us, _ = between[-1]
            story.append((at_us, f"… {len(between) - OUTPUTS_SHOWN} more outputs up to here"))
    return story


def _data(
    scenario: Scenario, run: SimulationResult, shown: bool, contrast: SimulationResult | None
) -> dict[str, Any]:
    assert run.trace is not None
    return {
        "scenario": scenario.name,
        "shows": scenario.shows,
        "shown": shown,
        "seed": run.seed,
        "violated": run.violated,
        "reached": run.reached,
        "steps": run.steps,
        "trace_hash": run.trace_hash,
        "notes": msgspec.to_builtins(run.trace.notes),
        "instead": None
        if contrast is None
        else {**scenario.instead, "violated": contrast.violated},
        "finds": scenario.finds,
    }
