"""`quorate check` for worlds of actors."""

from collections.abc import Mapping
from pathlib import Path
from typing import Any

import msgspec

from quorate._util import progress_display, terminal
from quorate.cli.workbench.check_progress import progress_on
from quorate.cli.workbench.determinism import checking_determinism
from quorate.cli.workbench.file_warnings import unchecked_in_file
from quorate.kernel import Header, Trace, World
from quorate.protocols import worlds_of
from quorate.workbench import display
from quorate.workbench.modelcheck import Result, Status, Verdict, check
from quorate.workbench.modelcheck.report import print_headline
from quorate.workbench.modelcheck.result import print_summary
from quorate.workbench.mutants import build_world
from quorate.workbench.sim.campaigns import Task
from quorate.workbench.traces.export import is_replayable
lazy from quorate.workbench.playground.trace_import import run_of


def header_of(
    protocol: str, world: str | None, mutant: str | None, settings: Mapping[str, str]
) -> Header:
    """Return the header for the traces of a check."""
    usual = "small" if mutant is None and "small" in worlds_of(protocol) else "main"
    return Header(
        protocol=protocol,
        world=world or usual,
        mutant=mutant,
        settings=dict(settings),
        executor="check",
    )


def check_world(header: Header, options: Mapping[str, Any], path: Path | None, json: bool) -> int:
    """Check a world, and print the result.

    Returns the exit code: 0 if all properties hold, 1 if one is violated, and 2 if that is unknown.
    """
    world = build_world(header.protocol, header.world, header.settings, header.mutant)
    with checking_determinism(Task.of(header)), progress_display.ticker() as tick:
        result = check(world, header=header, progress=progress_on(tick), **options)
    unchecked = unchecked_in_file(header.protocol, world)
    untimely = _synchrony_warnings(world, result)
    result = msgspec.structs.replace(result, warnings=(*result.warnings, *unchecked, *untimely))

    violation = result.violation
    if path is not None and violation is not None and violation.trace is not None:
        display.write_trace(violation.trace, path)
    elif path is not None:
        terminal.warn(f"{path} was not written, because no violation was found")

    if json:
        terminal.print_json(result.to_json())
    else:
        _report(header, result)
        if violation is not None and violation.trace is not None:
            print_counterexample(violation, violation.trace, path, result.reduced)
    return result.exit_code


def _synchrony_warnings(world: World, result: Result) -> tuple[str, ...]:
    """Return a warning if the counterexample cannot happen while the world is synchronous."""
    trace = result.violation and result.violation.trace
    if not (world.synchronous and trace and run_of(trace).header.synchronous is False):
        return ()
    return (
        "the counterexample needs a late or lost message, which this synchronous world rules out. "
        "The checker keeps to synchrony only on the network ROUNDS: check a world with that "
        "network, or use `quorate simulate`",
    )


def _report(header: Header, result: Result) -> None:
    if result.violation is not None and not header.protocol.endswith(".py"):
        terminal.say(f"The checker has found a run that violates “{result.violation.name}”.")
        print()
    name = (header.mutant and f"mutant {header.mutant}") or f"world {header.world}"
    terminal.say(
        f"{header.protocol}, {name}: network {result.network}, crashes {result.crashes}"
        + "".join(f"; {bound}" for bound in result.bounds)
    )
    print_summary(result)
    if _is_too_large(result):
        print()
        terminal.say(
            "There are too many states: make the world smaller" + _reduce_advice(result) + "."
        )


def _is_too_large(result: Result) -> bool:
    """Return whether a search reached a limit, although no part of the state keeps growing.

    A limit on the depth does not count, because there is one only if the user has set it.
    """
    stop_reason = result.stop_reason not in (None, f"depth {result.depth}")
    return stop_reason and result.exit_code == 2 and not result.growing


def _reduce_advice(result: Result) -> str:
    """Return the advice to use --reduce, unless that cannot help.

    The reduction does not help with properties of whole runs.
    """
    is_open = any(v.verdict is Status.UNKNOWN and v.kind != "eventually" for v in result.verdicts)
    helps = is_open and not (result.reduced or result.symmetry)
    return ", or add --reduce, which leaves out what nobody can observe" if helps else ""


def print_counterexample(verdict: Verdict, trace: Trace, path: Path | None, reduced: bool) -> None:
    """Print a counterexample of the checker. If `reduced` is true, a shorter one may exist."""
    print_headline(verdict, trace, reduced)
    # Show all fields only for the user's own protocol, whose author knows and needs them.
    display.print_run(trace, concise=not trace.header.protocol.endswith(".py"))
    if path is None:
        replay = f"quorate replay {display.trace_arguments('T.json', trace.header)}"
        print("\nTo save this run, add --trace T.json; to repeat it:")
        display.print_command(replay)
    elif is_replayable(path):
        replay = f"quorate replay {display.trace_arguments(path, trace.header)}"
        print()
        display.offer_command("Run it again", replay)
