"""`quorate replay` for the trace of a specification."""

from pathlib import Path

from quorate._util import terminal
from quorate.cli.workbench.check_spec import spec_in
from quorate.cli.workbench.spec_target import SpecTarget
from quorate.errors import UsageError
from quorate.protocols import allowed_file
from quorate.workbench.listing import print_replay
from quorate.workbench.modelcheck.specs.replay import replay_spec
from quorate.workbench.modelcheck.specs.steps import print_spec_steps
from quorate.workbench.modelcheck.specs.trace import SpecTrace, read_spec_trace


def replay_spec_file(path: Path, imports: list[str], written: Path | None, json: bool) -> int:
    """Replay the trace of a specification, and print the result.

    Returns the exit code: 2 if a step differs, 1 if a property is violated, and otherwise 0.
    """
    trace = read_spec_trace(path)
    target = _target_of(trace, imports)
    steps, difference, violation = replay_spec(target.state(), trace)
    if written is not None:
        target.write_trace(written, violation, steps)

    if json:
        terminal.print_json(
            {
                "specification": trace.specification,
                "steps": max(len(steps) - 1, 0),
                "difference": difference,
                "violated": violation.name if violation else None,
            }
        )
    else:
        print_spec_steps(steps, trace.loop)
        print_replay(len(steps) - 1, difference, violation.name if violation else None)

    if difference:
        return 2
    return 1 if violation else 0


def _target_of(trace: SpecTrace, imports: list[str]) -> SpecTarget:
    """Load the specification of a trace from the file that the user has named with --import."""
    recorded, _, name = trace.specification.rpartition(":")
    file = allowed_file(recorded, imports)
    spec = spec_in(f"{file}:{name}")
    if spec is None:
        raise UsageError(f"{file} must be a Python file with the specification {name}")
    return SpecTarget(file, spec, trace.settings, trace.mutant)
