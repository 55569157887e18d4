"""Which parameter of a job's function receives the run."""

import functools
from collections.abc import Callable
from typing import Any

import pytest

from quorate import InvalidType, JobRun
from quorate.recipes.jobs.signature import accepts, bind_run, run_parameter

RUN = object()


def annotated(dry_run: bool = False, context: JobRun | None = None) -> object:
    return dry_run, context


def needs_days(days: int) -> object:
    return days


def named_run(run: bool = False) -> object:
    return run


def positional_decorator(function: Callable[..., object]) -> Callable[..., object]:
    return functools.wraps(function)(lambda *args: function(*args))


CALLS: dict[str, tuple[Callable[..., object], Any]] = {
    "none": (lambda: "called", "called"),
    "required": (lambda context: context, RUN),
    "required, then optional": (lambda context, limit=5: (context, limit), (RUN, 5)),
    "optional": (lambda dry_run=False: dry_run, False),
    "optional, named run": (lambda run=None: run, RUN),
    "optional flag, named run": (named_run, False),
    "optional flag without a type": (lambda run=False: run, False),
    "optional, annotated": (annotated, (False, RUN)),
    "keyword": (lambda *, run: run, RUN),
    "variadic": (lambda *names, **options: (names, options), ((), {})),
    "partial": (functools.partial(needs_days, days=7), 7),
    "decorated": (positional_decorator(lambda run: run), RUN),
    "decorated, optional": (positional_decorator(lambda dry_run=False: dry_run), False),
}


@pytest.mark.parametrize("case", CALLS)
def test_only_a_parameter_that_is_meant_for_the_run_receives_it(case: str) -> None:
    function, expected = CALLS[case]
    assert bind_run(function, run_parameter("job", function), RUN)() == expected


@pytest.mark.parametrize("function", [needs_days, lambda run, days: 0, lambda *, days: 0])
def test_another_required_parameter_is_rejected_by_name(function: Callable[..., object]) -> None:
    with pytest.raises(InvalidType, match="days"):
        run_parameter("job", function)


def test_a_function_accepts_only_as_many_arguments_as_it_has_parameters() -> None:
    assert [count for count in range(3) if accepts(needs_days, count)] == [1]
