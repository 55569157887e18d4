"""Any exception becomes text, and one that a lost lock has replaced is found again."""

import asyncio
from unittest import mock

import pytest

from quorate import Fenced, LockLost
from quorate.recipes.jobs.running import failure as failure_module
from quorate.recipes.jobs.running.failure import Failure, describe


class BrokenText(str):
    __slots__ = ()

    def __format__(self, spec: str) -> str:
        raise ZeroDivisionError


@pytest.mark.parametrize(
    ("to_text", "expected"),
    [
        (lambda _: "row 17", "Odd: row 17"),
        (lambda _: "", "Odd"),
        (lambda _: 402, "Odd: <exception str() failed>"),
        (mock.Mock(side_effect=SystemExit), "Odd: <exception str() failed>"),
        (lambda error: str(error), "Odd: <exception str() failed>"),
        (lambda _: BrokenText("row 17"), "Odd: row 17"),
        (lambda _: "a\0b\ud800", "Odd: ab?"),  # PostgreSQL rejects both characters
    ],
)
def test_an_exception_has_a_text_whatever_its_str_does(to_text: object, expected: str) -> None:
    assert describe(type("Odd", (Exception,), {"__str__": to_text})()) == expected


def chain(*errors: BaseException) -> BaseException:
    """Raise each exception while the one before is being handled, and return the last."""
    try:
        raise_in_turn(*errors)
    except BaseException as error:
        return error
    raise AssertionError


def raise_in_turn(first: BaseException, *others: BaseException) -> None:
    try:
        raise first
    finally:
        if others:
            raise_in_turn(*others)


def test_the_error_behind_any_number_of_losses_is_found() -> None:
    error = ValueError("row 17")
    failure = Failure(chain(error, Fenced("first"), LockLost("second")))
    assert failure.hidden.error is error
    assert "row 17" in failure.text
    assert Failure(chain(error, OSError())).hidden is None  # that is a failure in its own right


def test_an_error_that_was_being_handled_at_a_cancellation_is_no_failure() -> None:
    """`except OSError: await asyncio.sleep(1)` is an ordinary retry, and may be cancelled."""
    error = OSError()
    failure = Failure(chain(error, asyncio.CancelledError(), LockLost("in a finally")))
    assert (failure.hidden, failure.unhandled.error) == (None, error)


def test_a_cycle_of_contexts_ends_the_search() -> None:
    first, second = LockLost("first"), LockLost("second")
    first.__context__, second.__context__ = second, first
    assert Failure(first).hidden is None


def test_an_exception_that_is_being_handled_around_the_function_is_not_its_error() -> None:
    try:
        raise_in_turn(SystemExit())
    except SystemExit:
        assert Failure(chain(LockLost("lost"))).hidden is None


def test_a_false_exception_is_logged_once_with_its_traceback() -> None:
    """An exception that collects a list of problems may have a length of 0."""
    error = type("Problems", (Exception,), {"__len__": lambda _: 0})()
    failure = Failure(error)
    with mock.patch.object(failure_module.log, "handle") as handle:
        failure.log("first")
        failure.log("second")
    assert [call.args[0].exc_info[1] for call in handle.mock_calls] == [error]


@pytest.mark.parametrize("error", [None, asyncio.CancelledError(), OSError("row 17")])
def test_a_time_limit_has_what_the_function_raised_as_its_cause(
    error: BaseException | None,
) -> None:
    """Only an error is in the text, because a cancellation is how the limit is enforced."""
    failure = Failure.of_time_limit("too slow", error and Failure(error))
    assert failure.error.__cause__ is error
    assert (type(error).__name__ in failure.text) == isinstance(error, OSError)
