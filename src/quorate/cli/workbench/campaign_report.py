"""Runs many seeds for `quorate simulate`, for one protocol or for all, and prints the results."""

import sys
from collections.abc import Collection, Sequence
from concurrent.futures import Executor
from pathlib import Path
from typing import Any

import msgspec

from quorate._util import progress_display, terminal
from quorate._util.sizes import format_count
from quorate.cli.workbench.file_warnings import unchecked_in_file
from quorate.cli.workbench.shrink_report import print_shrunk, shrunk_as_data, try_to_shrink
from quorate.kernel import Kind
from quorate.kernel.handler_coverage import Noted
from quorate.workbench import display, listing
from quorate.workbench.bounded_runs import bound_reason, left_open
from quorate.workbench.lint.world_warnings import find_warnings
from quorate.workbench.sim import SimulationResult
from quorate.workbench.sim.campaigns import Campaign, Task, campaign
from quorate.workbench.sim.shrinker import Shrunk

FAILURES_SHOWN = 5
SEEDS_FOR_WARNINGS = 20
"""The number of seeds from which it is worth warning about something that no seed has done."""


def run_and_report(
    tasks: Sequence[Task],
    total: int,
    executor: Executor | None,
    keep_going: bool,
    shrinking: bool,
    path: Path | None,
    json: bool,
) -> int:
    """Simulate `total` seeds, split evenly among `tasks`, and print the results.

    Returns the exit code of the command.
    """
    results: list[tuple[Task, Campaign]] = []
    stops = False
    for number, task in enumerate(tasks):
        share = (total + len(tasks) - 1 - number) // len(tasks)
        if not share:
            continue
        label = f"{task.protocol}: " if len(tasks) > 1 else ""
        result = _run_seeds(task, share, executor, keep_going, label)
        results.append((task, result))
        stops = bool(result.failures) and not keep_going
        if stops or result.interrupted:
            break

    if not json:
        if len(tasks) == 1:
            _print_table(*results[0])
        else:
            _print_summary_table(results)
        if stops and sum(result.seeds for _, result in results) < total:
            terminal.say(f"Stopped at the first violation; --keep-going runs all {total:,} seeds.")
        sys.stdout.flush()  # shrinking takes a while, and a pipe would hold the verdict back

    shrunk = next(filter(None, (_shortest(*pair, shrinking, path) for pair in results)), None)
    if json:
        rows = [_as_data(task, result) for task, result in results]
        data = rows[0] if len(tasks) == 1 else {**_sums(results), "rows": rows}
        terminal.print_json({**data, "shrunk": shrunk and shrunk_as_data(shrunk)})
    elif shrunk is not None:
        print()
        print_shrunk(shrunk, path)

    if path is not None and not any(result.failures for _, result in results):
        terminal.warn(
            f"{path} was not written, because no seed failed; use --seed N to write the trace of "
            "any seed"
        )
    return _exit_code(results)


def _run_seeds(
    task: Task, total: int, executor: Executor | None, keep_going: bool, what: str
) -> Campaign:
    with progress_display.ticker() as tick:
        result = campaign(
            task,
            first=0,
            count=total,
            executor=executor,
            stop_at_failure=not keep_going,
            progress=lambda n: tick.show(f"{what}{n:,} of {total:,} seeds"),
        )
    if result.interrupted:
        text = f"interrupted after {result.seeds:,} of {total:,} seeds: {task.protocol}"
        if result.killed:
            text += "; a process was killed, maybe for lack of memory: try fewer --jobs"
        terminal.warn(text)
    return result


def _shortest(task: Task, result: Campaign, shrinking: bool, path: Path | None) -> Shrunk | None:
    """Shrink the shortest failing run if `shrinking` is true, and write it to `path` if given.

    The shortest run is the quickest to shrink, and its result is rarely larger than that of other
    runs. Returns the shrunk run, or None if no run was shrunk.
    """
    if not result.failures or not (shrinking or path):
        return None
    first = min(result.failures, key=lambda run: (run.steps, run.seed))
    trace = task.traced(first.seed)[1]
    shrunk = try_to_shrink(trace) if shrinking else None
    if path is not None:
        display.write_trace(shrunk.trace if shrunk else trace, path)
    return shrunk


def run_as_data(task: Task, run: SimulationResult) -> dict[str, Any]:
    """Convert the result of a simulated run to a dict for JSON output.

    The dict omits the trace, and includes the command line that reproduces the run.
    """
    data = msgspec.structs.asdict(run)
    del data["trace"]
    return {**data, "command": task.command(run.seed)}


def _unreached(task: Task, result: Campaign) -> list[str]:
    wanted = {prop.name for prop in task.build().properties if prop.kind is Kind.SOMETIMES}
    return sorted(wanted - set(result.reached))


def warnings_in(task: Task, noted: Collection[Noted], seeds: int = 1) -> tuple[str, ...]:
    """Return warnings about likely mistakes in a task's world, based on what its seeds have done.

    There are no warnings if the task has adversaries.
    """
    if task.adversaries:
        return ()
    world = task.build()
    mistakes = find_warnings(world, noted, seeds >= SEEDS_FOR_WARNINGS)
    return (*mistakes, *unchecked_in_file(task.protocol, world))


def _as_data(task: Task, result: Campaign) -> dict[str, Any]:
    data = msgspec.structs.asdict(result)
    del data["noted"]
    data["warnings"] = warnings_in(task, result.noted, result.seeds)
    data["failures"] = [run_as_data(task, run) for run in result.failures]
    named = {"protocol": task.protocol, "world": task.world, "mutant": task.mutant}
    data["bounds"] = task.build().bounds
    return {**named, **data, "missed": _unreached(task, result)}


def _sums(results: Sequence[tuple[Task, Campaign]]) -> dict[str, Any]:
    names = ("asked", "seeds", "steps", "deliveries", "walks", "bounded", "seconds", "cpu_seconds")
    sums: dict[str, Any] = {
        name: sum(getattr(result, name) for _, result in results) for name in names
    }
    return {**sums, "failures": sum(len(result.failures) for _, result in results)}


def _exit_code(results: Sequence[tuple[Task, Campaign]]) -> int:
    if any(result.failures for _, result in results):
        return 1
    short = (result.bounded or result.interrupted for _, result in results)
    return 2 if any(short) or any(_unreached(*result) for result in results) else 0


def _print_table(task: Task, result: Campaign) -> None:
    what = f"mutant {task.mutant}" if task.mutant else f"world {task.world}"
    world = task.build()
    failing = f", network {world.network.value}, crashes {world.crashes}"
    if world.unlimited_faults:
        failing = ", unlimited faults, beyond those of `quorate check`" if task.is_own else ""
    cut = f"after {task.steps_max:,} steps, before a verdict"
    walks = f"{result.walks:,} walks, " if result.walks else ""
    terminal.say(
        f"{task.protocol}, {what}{failing}: {format_count(result.seeds, 'seed')}, "
        f"{result.steps:,} steps, {result.deliveries:,} deliveries, {walks}{result.seconds:.1f} s"
        + (f"; {result.bounded} seeds cut off {cut}" if result.bounded else "")
    )
    print()

    broken = [run.violated for run in result.failures]
    rows = []
    for prop in world.properties:
        count = broken.count(prop.name)
        verdict = "violated" if count else "unknown" if result.bounded else "holds"
        note = f"by {format_count(count, 'seed')}" if count else ""
        if prop.kind is Kind.EVENTUALLY and not count:
            note = "once faults cease"
            if prop.name in result.undecided:
                verdict = "unknown"
                note = bound_reason(world)
        if prop.kind is Kind.SOMETIMES and prop.name not in result.reached:
            verdict = "unknown"
            note = "no seed reached it"
        rows.append((prop.name, prop.kind.value, verdict, note))

    terminal.table(("property", "kind", "verdict in these runs", ""), rows)
    if result.undecided and not result.failures:
        terminal.say(left_open(result.undecided))
    listing.print_warnings(warnings_in(task, result.noted, result.seeds))
    _print_failures(task, result)


def _print_failures(task: Task, result: Campaign) -> None:
    for run in result.failures[:FAILURES_SHOWN]:
        display.offer_command(f"seed {run.seed} violates {run.violated}", task.command(run.seed))
    if len(result.failures) > FAILURES_SHOWN:
        print(f"… and {len(result.failures) - FAILURES_SHOWN} more; --json lists them all")


def _print_summary_table(results: Sequence[tuple[Task, Campaign]]) -> None:
    rows = []
    for task, result in results:
        code = _exit_code([(task, result)])
        verdict = ("holds", "violated", "unknown")[code]
        note = format_count(len(result.failures), "seed") if result.failures else ""
        if code == 2:
            note = "cut off" if result.bounded or result.interrupted else "a goal is not reached"
        elif code == 0 and result.undecided:
            verdict = "unknown"
            note = bound_reason(task.build())
        figures = (f"{result.seeds:,}", f"{result.deliveries:,}", f"{result.cpu_seconds:,.1f}")
        rows.append((task.protocol, *figures, verdict, note))

    sums = _sums(results)
    figures = (f"{sums['seeds']:,}", f"{sums['deliveries']:,}", f"{sums['cpu_seconds']:,.1f}")
    rows.append(("together", *figures, "", ""))
    terminal.table(("protocol", "seeds", "deliveries", "CPU s", "verdict", ""), rows)
    for task, result in results:
        _print_failures(task, result)
