"""An exception counts as an interrupt if a signal handler has raised it."""

import functools
import signal
from typing import Any

import pytest

from quorate._util.interrupts import reraise_interrupt


def plain(_number: int, _frame: object) -> None:
    raise KeyError


def deleting(number: int, frame: object) -> None:
    del number, frame
    raise KeyError


@pytest.mark.parametrize("handler", [plain, deleting, functools.partial(plain), lambda *_: {}[0]])
def test_an_interrupt_is_raised_in_the_form_that_the_user_gave_it(handler: Any) -> None:
    def translate() -> None:
        try:
            signal.raise_signal(signal.SIGINT)
        except KeyError:
            raise IndexError from None

    former = signal.signal(signal.SIGINT, handler)
    try:
        with pytest.raises(IndexError) as caught:
            translate()
        with pytest.raises(IndexError):
            reraise_interrupt(caught.value)
    finally:
        signal.signal(signal.SIGINT, former)


@pytest.mark.parametrize("function", [plain, deleting])
def test_an_ordinary_error_is_not_raised(function: Any) -> None:
    with pytest.raises(KeyError) as caught:
        function(0, None)
    assert reraise_interrupt(caught.value) is None
