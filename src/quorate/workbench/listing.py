"""Prints lists of steps and of warnings on a terminal."""

from collections.abc import Iterable, Mapping, Sequence

from quorate._util.terminal import say, wrapped


def print_steps(
    lines: Sequence[str],
    last: int | None,
    hint: str,
    loop: int | None = None,
    marks: Mapping[int, str] = {},
) -> None:
    """Print the numbered steps of a run.

    If `last` is given, only that many steps from the end are printed, and `hint` tells the reader
    how to see the others. `loop` is the index of the first step that repeats forever. `marks` maps
    the index of a step to a symbol that is printed next to its number.
    """
    first = 0 if last is None else max(0, len(lines) - last)
    if first:
        print(f"      … {first} earlier steps; {hint}")
    for number, line in enumerate(lines[first:], start=first + 1):
        if number - 1 == loop:
            print("   ↻  from here on, forever")
        print_step(number, line, marks.get(number - 1, " "))


def print_step(number: int, line: str, mark: str = " ") -> None:
    """Print one step of a narration."""
    print(wrapped(f"{number:4}{mark} {line}", " " * 8))


def print_replay(steps: int, difference: str | None, violated: str | None) -> None:
    """Print the outcome of a replay, below its steps."""
    print()
    if difference:
        say(f"The replay differs from the trace at {difference}")
    else:
        say(f"All {steps} steps have the recorded results: {violated or 'nothing'} is violated")


def print_warnings(warnings: Iterable[str]) -> None:
    """Print likely mistakes in a world, below a report on stdout."""
    for number, warning in enumerate(warnings):
        print(("" if number else "\n") + wrapped(f"Warning: {warning}", "  "))
