"""`quorate check` for specifications: files with a `Spec` instead of a world of actors."""

from collections.abc import Mapping
from pathlib import Path
from typing import Any

from quorate._util import progress_display, terminal
from quorate.cli.workbench.check_progress import progress_on
from quorate.cli.workbench.spec_target import SpecTarget
from quorate.errors import UsageError
from quorate.protocols import load_module, unknown
from quorate.workbench.spec import Spec, broken_property
lazy from quorate.workbench.modelcheck.specs.checker import check_spec
lazy from quorate.workbench.modelcheck.specs.result import print_spec_result
lazy from quorate.workbench.modelcheck.specs.trace import check_spec_trace_name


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
    """Check a specification, and print the result.

    Returns the exit code: 0 if all properties hold, 1 if one is violated, and 2 if that is unknown.
    """
    if trace is not None:
        check_spec_trace_name(trace)
    state = target.state()
    with progress_display.ticker() as tick:
        result = check_spec(state, progress=progress_on(tick), **options)
    if trace is not None:
        target.write_trace(trace, result.violation)

    if json:
        terminal.print_json(result.to_json())
        return result.exit_code
    terminal.say(target.title)
    print_spec_result(result)
    return result.exit_code
