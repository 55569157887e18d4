"""The steps of a run of a specification, and their descriptions."""

from collections.abc import Iterator, Sequence
from typing import Any

import msgspec

from quorate._util import terminal
from quorate.kernel import Map
from quorate.kernel.formatting import brief
from quorate.workbench import listing
from quorate.workbench.spec import Spec, variables_of


class Step(msgspec.Struct, frozen=True):
    """One state of a counterexample.

    Attributes:
        action: The action that led to the state, with its arguments; empty for an initial state.
        state: The values of the variables.
        image: For a refinement, the abstract state that `state` maps to; otherwise None.
    """

    action: str
    state: Spec
    image: Spec | None = None


def print_spec_steps(steps: Sequence[Step], loop: int | None) -> None:
    """Print a run, which repeats forever from step `loop` on."""
    image = None
    for number, (step, line) in enumerate(zip(steps, narration(steps), strict=True)):
        if number and number == loop:
            print("   ↻  from here on, forever")
        listing.print_step(number, line)
        if step.image is not None and step.image != image:
            mapped = " | ".join(changes(image, step.image))
            print(terminal.wrapped(f"      as {type(step.image).__name__}: {mapped}", " " * 8))
        image = step.image


def narration(steps: Sequence[Step]) -> Iterator[str]:
    """Yield a line for each step, with its action and what the action changed."""
    before = None
    for step in steps:
        yield " | ".join(filter(None, (step.action, *changes(before, step.state))))
        before = step.state


def changes(before: Spec | None, after: Spec) -> Iterator[str]:
    """Describe each difference between two states, or all of `after` if `before` is None."""
    for name, now in variables_of(after).items():
        if before is None:
            yield f"{name} {format_value(now)}"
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
                sign + text for sign, some in signs for text in sorted(map(brief, some))
            )
        elif type(was) is type(now) is tuple and len(was) == len(now):
            for place, (old, new) in enumerate(zip(was, now, strict=True)):
                if old != new:
                    yield f"{name}[{place}] {format_value(old)}→{format_value(new)}"
        else:
            yield f"{name} {format_value(was)}→{format_value(now)}"


def _entry(entries: Map[Any, Any], key: Any) -> str:
    return format_value(entries[key]) if key in entries else "gone"


def format_value(value: Any) -> str:
    """Format the value of a variable."""
    if isinstance(value, Map):
        entries = (f"{brief(key)}:{brief(item)}" for key, item in value.items())
        return "{" + " ".join(entries) + "}"
    return brief(value)
