"""`quorate check` for specifications: files with a `Spec` instead of a world of actors."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from pathlib import Path
from typing import TYPE_CHECKING, Any

from quorate._util import terminal
from quorate.cli.workbench.check_output import print_warnings, progress_on
from quorate.errors import UsageError
from quorate.kernel import Map, brief
from quorate.protocols import configured, load_module, unknown
from quorate.workbench import display
from quorate.workbench.spec import Spec, variables_of

if TYPE_CHECKING:
    from quorate.workbench.modelcheck.specs.result import Verdict


def spec_in(target: str) -> type[Spec] | None:
    """The specification in FILE.py or FILE.py:Name; None if `target` is something else."""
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
            raise UsageError(f"{path}.py has no specification: for its worlds, leave out :{name}")
        if name not in known:
            raise unknown("specification", name, known)
        return known[name]
    if not known or hasattr(module, "world") or hasattr(module, "WORLDS"):
        return None
    if len(known) > 1:
        raise UsageError(
            f"{target} has several specifications: name one, as in {target}:{next(iter(known))}; "
            f"it has {', '.join(known)}"
        )
    return next(iter(known.values()))


def check_spec_file(
    target: str,
    spec: type[Spec],
    settings: Mapping[str, str],
    options: dict[str, Any],
    has_world_options: bool,
    json: bool,
) -> int:
    """Check a specification, and report. Returns 0 if it holds, 1 if not, 2 if that is unknown.

    `has_world_options`: whether there are options that only make sense for actors. This is an
    error.
    """
    others = [options["network"], options["crashes"] is not None, options["reduce"]]
    if has_world_options or any(others) or options["engine"] != "auto":
        raise UsageError(
            "a specification takes only --set, --keep-going, --symmetry and the limits"
        )
    options = {
        name: options[name]
        for name in ("states_max", "depth_max", "memory_max_bytes", "keep_going", "symmetry")
    }
    from quorate.workbench.modelcheck.specs.checker import check_spec  # which loads numpy

    state: Any = configured(spec, settings)  # type: ignore[arg-type]
    with terminal.ticker() as tick:
        result = check_spec(state, progress=progress_on(tick) if tick else None, **options)
    if json:
        terminal.print_json(result.to_json())
        return result.exit_code
    path = target.removesuffix(f":{spec.__name__}")
    folded = " up to symmetry" if options["symmetry"] else ""
    constants = (f"; {name}={value}" for name, value in settings.items())
    terminal.say(f"{path}, {spec.__name__}" + "".join(constants))
    terminal.say(
        f"{result.distinct:,} distinct states{folded}, {result.generated:,} generated, "
        f"depth {result.depth}, {result.seconds:.1f} s"
        + (f"; cut off at {result.stop_reason}" if result.stop_reason else "")
    )
    if result.verdicts:
        print()
        rows = [(v.name, v.kind, v.verdict, v.reason) for v in result.verdicts]
        terminal.table(("property", "kind", "verdict", ""), rows)
    if result.scope:
        print()
    for sentence in result.scope:
        terminal.say(sentence)
    print_warnings(result)
    violation = result.violation
    if violation is not None and violation.steps:
        _print_counterexample(violation)
    return result.exit_code


def _print_counterexample(violation: Verdict) -> None:
    count = len(violation.steps) - 1
    detail = f" in as few as {count} steps"
    if violation.loop is not None:
        detail = f", because steps {violation.loop} to {count} can repeat forever"
    elif violation.stutters:
        detail = f", because nothing has to happen after step {count}"
    print(f"\n{violation.name} is violated{detail}:\n")
    before = None
    image = None
    for number, step in enumerate(violation.steps):
        if number and number == violation.loop:
            print("   ↻  from here on, forever")
        changed = " | ".join(changes(before, step.state))
        display.print_step(number, f"{step.action} | {changed}" if step.action else changed)
        if step.image is not None and step.image != image:
            mapped = " | ".join(changes(image, step.image))
            print(terminal.wrapped(f"      as {type(step.image).__name__}: {mapped}", " " * 8))
        before = step.state
        image = step.image


def changes(before: Spec | None, after: Spec) -> Iterator[str]:
    """The differences between two states, entry by entry; all of `after` if it is the first."""
    for name, now in variables_of(after).items():
        if before is None:
            yield f"{name} {_format(now)}"
            continue
        was = getattr(before, name)
        if was == now:
            continue
        if type(was) is type(now) is Map:
            for key in sorted({*was.keys(), *now.keys()}, key=str):
                if key not in was or key not in now or was[key] != now[key]:
                    yield f"{name}[{brief(key)}] {_entry(was, key)}→{_entry(now, key)}"
        elif type(was) is type(now) is frozenset:
            signs = (("+", now - was), ("−", was - now))
            yield f"{name} " + " ".join(
                sign + each for sign, some in signs for each in sorted(map(brief, some))
            )
        elif type(was) is type(now) is tuple and len(was) == len(now):
            for place, (old, new) in enumerate(zip(was, now, strict=True)):
                if old != new:
                    yield f"{name}[{place}] {_format(old)}→{_format(new)}"
        else:
            yield f"{name} {_format(was)}→{_format(now)}"


def _entry(entries: Map[Any, Any], key: Any) -> str:
    return _format(entries[key]) if key in entries else "gone"


def _format(value: Any) -> str:
    if isinstance(value, Map):
        entries = (f"{brief(key)}:{brief(item)}" for key, item in value.items())
        return "{" + " ".join(entries) + "}"
    return brief(value)
