"""`quorate check` for specifications: files with a `Spec` instead of a world of actors."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import TYPE_CHECKING, Any

from quorate._util import terminal
from quorate.cli.workbench.check_output import (
    print_scope,
    print_verdicts,
    print_warnings,
    progress_on,
)
from quorate.cli.workbench.spec_target import SpecTarget
from quorate.errors import UsageError
from quorate.protocols import load_module, unknown
from quorate.workbench import display
from quorate.workbench.spec import Spec, broken_property

if TYPE_CHECKING:
    from quorate.workbench.modelcheck.specs.result import SpecVerdict, Step


def spec_in(target: str) -> type[Spec] | None:
    """Return the specification in FILE.py or FILE.py:Name; None if `target` is something else."""
    path, colon, name = target.partition(".py:")
    if not colon and not target.endswith(".py"):
        return None
    module = load_module(Path(path + ".py" if colon else path).resolve())
    known = {
        key: value
        for key, value in vars(module).items()
        if isinstance(value, type)
        and issubclass(value, Spec)
        and value.__module__ == module.__name__
    }
    if colon:
        if not known:
            raise UsageError(
                f"no specification found in {path}.py; to check its worlds, omit :{name}"
            )
        if name not in known:
            raise unknown("specification", name, known)
        return known[name]
    known = {key: value for key, value in known.items() if not broken_property(value)} or known
    if not known or hasattr(module, "world") or hasattr(module, "WORLDS"):
        return None
    if len(known) > 1:
        raise UsageError(
            f"{target} contains several specifications ({', '.join(known)}); select one, as "
            f"in {target}:{next(iter(known))}"
        )
    return next(iter(known.values()))


def check_spec_file(
    target: SpecTarget, options: Mapping[str, Any], trace: Path | None, json: bool
) -> int:
    """Check a specification, and report. Returns 0 if it holds, 1 if not, 2 if that is unknown."""
    # Imported here, because they load numpy.
    from quorate.workbench.modelcheck.specs.checker import check_spec
    from quorate.workbench.modelcheck.specs.trace import check_spec_trace_name

    if trace is not None:
        check_spec_trace_name(trace)
    state = target.state()
    with terminal.ticker() as tick:
        result = check_spec(state, progress=progress_on(tick) if tick else None, **options)
    if trace is not None:
        target.write_trace(trace, result.violation)
    if json:
        terminal.print_json(result.to_json())
        return result.exit_code
    folded = " up to symmetry" if options["symmetry"] else ""
    terminal.say(target.title)
    terminal.say(
        f"{result.distinct:,} distinct states{folded}, {result.generated:,} generated, "
        f"depth {result.depth}, {result.seconds:.1f} s"
        + (f"; cut off at {result.stop_reason}" if result.stop_reason else "")
    )
    print_verdicts(result.verdicts)
    print_scope(result)
    print_warnings(result)
    violation = result.violation
    if violation is not None and violation.steps:
        print_counterexample(violation, is_shortest=True)
    return result.exit_code


def print_counterexample(violation: SpecVerdict, is_shortest: bool) -> None:
    """Print how a property is violated."""
    count = len(violation.steps) - 1
    detail = f" in as few as {count} steps" if is_shortest else f" after {count} steps"
    if violation.loop is not None:
        detail = f", because steps {violation.loop} to {count} can repeat forever"
    elif violation.stutters:
        detail = f", because nothing has to happen after step {count}"
    headline = f"{violation.name} is violated{detail}:"
    print(f"\n{terminal.wrapped(headline)}\n")
    print_steps(violation.steps, violation.loop)


def print_steps(steps: Sequence[Step], loop: int | None) -> None:
    """Print a run, which repeats forever from step `loop` on."""
    from quorate.workbench.modelcheck.specs.trace import changes, narration

    image = None
    for number, (step, line) in enumerate(zip(steps, narration(steps), strict=True)):
        if number and number == loop:
            print("   ↻  from here on, forever")
        display.print_step(number, line)
        if step.image is not None and step.image != image:
            mapped = " | ".join(changes(image, step.image))
            print(terminal.wrapped(f"      as {type(step.image).__name__}: {mapped}", " " * 8))
        image = step.image
