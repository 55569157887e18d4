"""Running a recorded trace again: `quorate replay`."""

from pathlib import Path
from typing import Annotated

from msgspec.structs import replace

from quorate._util import terminal
from quorate._util.parameters import Argument, Json, Option
from quorate.cli.workbench.determinism import checking_determinism
from quorate.errors import UsageError
from quorate.kernel import Header
from quorate.workbench import display, listing
from quorate.workbench.explanation import explained_diagram
from quorate.workbench.sim.campaigns import Task
from quorate.workbench.sim.replayer import load_recording, replay
from quorate.workbench.trace_world import open_trace
from quorate.workbench.traces.diagram_model import build_diagram
from quorate.workbench.traces.export import write_trace
from quorate.workbench.traces.merge import merge, starts_of
from quorate.workbench.traces.notation import Notation
from quorate.workbench.traces.reader import is_spec_trace, read_header
from quorate.workbench.traces.step_descriptions import headline
from quorate.workbench.traces.text_diagram import text_diagram
from quorate.workbench.traces.text_explanation import step_text
lazy from quorate.cli.workbench.log_validation import follow_log
lazy from quorate.cli.workbench.replay_spec import replay_spec_file

STEPS_SHOWN = 60
LINES_DRAWN = 40

Model = Annotated[
    str | None,
    Option(metavar="FILE.py", help="Check a log against this specification."),
]
Unlogged = Annotated[
    list[str],
    Option(metavar="ACTION", help="An action that may be missing from the log. Can be repeated."),
]


def replay_command(
    traces: Annotated[
        list[Path],
        Argument(metavar="TRACE…", help="A trace, recordings of live nodes, or a log."),
    ],
    everything: Annotated[
        bool, Option("--all", help=f"Print every step, not only the last {STEPS_SHOWN}.")
    ] = False,
    step: Annotated[
        int | None,
        Option(min=1, metavar="N", help="Print only step N, with the source of its handler."),
    ] = None,
    written: display.TraceFile = None,
    imports: display.Imports = [],  # noqa: B006 - the parser copies it
    model: Model = None,
    settings: display.Settings = [],  # noqa: B006 - the parser copies it
    unlogged: Unlogged = [],  # noqa: B006
    json: Json = False,
) -> int:
    """Replay a recorded trace, and report the first step that differs, if any.

    A trace from the simulator or the model checker is executed again, and every effect is compared
    with the recorded one. Recordings of live nodes, from quorate.runtime or `quorate serve
    --record`, are merged first; pass one file for each start of a node. The trace of a
    specification is checked against the current version of that specification.

    A trace contains only data, and no code. If it was recorded from your own file, name that file
    with --import.

    With --model, the command validates a log against a specification. The log can come from any
    system, and must be in JSON lines. The exit code is 0 if the specification allows every line, 1
    if it does not, and 2 if the result is unknown.
    """
    if step is not None and (model or json or len(traces) > 1 or not _is_of_world(traces[0])):
        raise UsageError(
            "--step requires one trace of actors from check or simulate, without --model or --json"
        )

    if model is not None:
        if len(traces) > 1 or written is not None:
            raise UsageError(
                "--model requires exactly one log, in chronological order, and cannot be "
                "combined with --trace"
            )
        return follow_log(traces[0], model, settings, unlogged, everything, json)
    if settings or unlogged:
        raise UsageError("--set and --unlogged require --model")

    if len(traces) == 1 and is_spec_trace(traces[0]):
        return replay_spec_file(traces[0], imports, written, json)

    headers = [read_header(path) for path in traces]
    if all(header.executor == "runtime" for header in headers):
        return _replay_recordings(traces, imports, everything, written, json)
    if len(traces) > 1:
        raise UsageError(
            "only recordings of live nodes can be merged; replay other traces one at a time"
        )
    return _replay_trace(traces[0], headers[0], imports, everything, step, written, json)


def _is_of_world(path: Path) -> bool:
    return not is_spec_trace(path) and read_header(path).executor != "runtime"


def _replay_trace(
    trace: Path,
    header: Header,
    imports: list[str],
    everything: bool,
    step: int | None,
    written: Path | None,
    json: bool,
) -> int:
    if not header.protocol:
        raise UsageError(
            f"{trace} does not name its protocol; in Python, pass "
            f'header=Header(protocol="FILE.py", executor="{header.executor}") to check() or '
            "simulate()"
        )

    world, recorded = open_trace(trace, imports)
    header = recorded.header
    outcome = replay(world, recorded)
    if outcome.difference:
        with checking_determinism(Task.of(header)):
            pass  # warn about nondeterminism, which may have caused the difference

    # Properties that apply to the end of a run (progress, a state at rest) were checked when the
    # run was recorded. If all steps are equal, the end is equal too, so that verdict still holds.
    violated = outcome.violated or header.violated
    judged = replace(recorded, header=replace(header, violated=violated))
    if step is not None and step > len(recorded.records):
        raise UsageError(f"--step must be at most {len(recorded.records)}, got {step}")
    if written is not None:
        display.write_trace(recorded, written)

    if json:
        terminal.print_json(
            {
                "protocol": header.protocol,
                "steps": outcome.steps,
                "difference": outcome.difference,
                "violated": None if outcome.difference else violated,
            }
        )
    else:
        shown = None if everything else STEPS_SHOWN
        if outcome.difference:
            listing.print_steps(outcome.lines, shown, "--all prints them", header.loop)
        elif step is not None:
            print(step_text(explained_diagram(judged, world), step - 1, terminal.width()))
        else:
            display.print_run(judged, 0 if everything else LINES_DRAWN, shown, "--all prints them")
        listing.print_replay(outcome.steps, outcome.difference, violated)

    if outcome.difference:
        return 2
    return 1 if violated else 0


def _replay_recordings(
    paths: list[Path], imports: list[str], everything: bool, written: Path | None, json: bool
) -> int:
    """Replay recordings of live nodes as one run, and draw it as far as possible."""
    recordings = [load_recording(path, imports) for path in paths]
    nodes = starts_of(recordings)
    merged, departure = merge(recordings)
    where = None
    if departure is not None:
        event = recordings[departure.recording][1].records[departure.step].event
        what = headline(event, recordings[departure.recording][0].me)
        where = f"{paths[departure.recording]}, step {departure.step + 1}: {departure.why} ({what})"

    if written is not None:
        write_trace(merged, nodes, written)
    if json:
        protocol = merged.header.protocol
        steps = len(merged.records)
        terminal.print_json({"protocol": protocol, "steps": steps, "difference": where})
        return 1 if where else 0

    lines = 0 if everything else LINES_DRAWN
    print(text_diagram(build_diagram(merged, nodes, Notation()), terminal.width(), lines))
    print()
    if where:
        terminal.say(f"This is not what the actors do. {where}")
    else:
        terminal.say(f"All {len(merged.records)} steps are what the actors do.")
    return 1 if where else 0
