"""Which parameter of a job's function receives the run."""

import functools
from collections.abc import Callable
from typing import Any

import pytest

from quorate import AsyncClient, InvalidType, JobRun, ShardRun
from quorate.recipes.jobs.signature import accepts, bind_run, run_parameter
from quorate.testing import shard_run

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


def annotated_shard(shard: ShardRun) -> None: ...


DECORATORS: dict[str, Callable[[AsyncClient], Any]] = {
    "sharded": lambda client: client.sharded("job", shards=4),
    "scheduled": lambda client: client.every(60, name="job"),
    "singleton": lambda client: client.singleton("job"),
}


@pytest.mark.parametrize(
    ("kind", "function", "name"),
    [
        ("sharded", lambda shard: None, "shard"),
        ("sharded", lambda shards: None, "shards"),
        ("sharded", lambda shard_id: None, "shard_id"),
        ("sharded", lambda run, shard=0: None, "shard"),
        ("sharded", lambda run, *, num_shards=16: None, "num_shards"),
        ("scheduled", lambda scheduled: None, "scheduled"),
        ("scheduled", lambda attempt: None, "attempt"),
        ("scheduled", lambda last_success: None, "last_success"),
        ("singleton", lambda should_stop: None, "should_stop"),
    ],
)
def test_a_parameter_that_is_named_after_a_value_of_the_run_is_rejected(
    kind: str, function: Callable[..., object], name: str
) -> None:
    with pytest.raises(InvalidType, match=repr(name)):
        DECORATORS[kind](AsyncClient("127.0.0.1:1"))(function)


@pytest.mark.parametrize(
    ("kind", "function"),
    [
        ("sharded", annotated_shard),
        ("sharded", lambda shard_run, shard_size=100, attempt=1: None),
        ("sharded", functools.partial(lambda run, shards: None, shards=4)),
        ("sharded", lambda run, shards=4: None),
        ("scheduled", lambda context, shard=3: None),
        ("scheduled", lambda attempt=1: None),
        ("scheduled", lambda scheduled=True: None),
    ],
)
def test_a_name_that_promises_nothing_else_is_accepted(
    kind: str, function: Callable[..., object]
) -> None:
    """An annotation, `partial` or a right default gives the value, or the job has no such value."""
    assert DECORATORS[kind](AsyncClient("127.0.0.1:1"))(function) is function


def test_a_run_that_is_taken_for_the_number_of_its_shard_fails() -> None:
    """No name gives `def index(n)` away, and `item % 4 == n` would be false for every item."""
    run = shard_run(shard=1, shards=4)
    with pytest.raises(InvalidType, match="shard"):
        assert run == 5 % 4
    assert run in {run}
    assert run not in (None, False, shard_run(shard=1, shards=4))
