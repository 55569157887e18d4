"""Which signals count as a request to stop."""

import signal
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from functools import partial
from signal import SIGINT, SIGTERM
from unittest import mock

import pytest

from quorate.recipes.jobs import signals


@pytest.mark.parametrize(
    ("arrivals", "requests"),
    [
        ([(0.0, SIGTERM), (0.01, SIGTERM)], 1),
        ([(0.0, SIGTERM), (0.01, SIGINT)], 2),
        ([(0.0, SIGINT), (0.3, SIGINT)], 2),
        ([(0.0, SIGINT), (0.15, SIGINT), (0.3, SIGINT)], 2),
    ],
)
def test_an_immediate_repeat_of_a_signal_does_not_count(
    arrivals: list[tuple[float, int]], requests: int
) -> None:
    on_signal = mock.Mock()
    handlers = signals.StopSignals(on_signal)
    with mock.patch.object(signals, "clock") as clock:
        for now, number in arrivals:
            clock.now.return_value = now
            handlers._handle(number, None)
    assert on_signal.call_count == requests


@pytest.fixture
def _default_handler() -> Iterator[None]:
    """Give SIGTERM its default handler, and restore the handler and the signal mask afterwards."""
    handler = signal.signal(SIGTERM, signal.SIG_DFL)
    mask = signal.pthread_sigmask(signal.SIG_UNBLOCK, [SIGTERM])
    yield
    signal.signal(SIGTERM, handler)
    signal.pthread_sigmask(signal.SIG_SETMASK, mask)


def is_handled() -> bool:
    return signal.getsignal(SIGTERM) is not signal.SIG_DFL


def is_blocked() -> bool:
    return SIGTERM in signal.pthread_sigmask(signal.SIG_BLOCK, ())


@pytest.mark.usefixtures("_default_handler")
def test_the_default_handler_is_replaced_within_the_block_and_only_in_the_main_thread() -> None:
    def is_handled_in_block() -> bool:
        with signals.StopSignals(mock.Mock()):
            return is_handled()

    assert (is_handled_in_block(), is_handled()) == (True, False)
    with ThreadPoolExecutor(1) as pool:
        assert not pool.submit(is_handled_in_block).result()


@pytest.mark.usefixtures("_default_handler")
def test_a_handler_of_the_program_is_never_replaced() -> None:
    own = partial(mock.Mock(), main_task=mock.Mock())  # resembles that of `asyncio.run`
    with signals.StopSignals(mock.Mock()):
        signal.signal(SIGTERM, own)
    with signals.StopSignals(mock.Mock()):
        assert signal.getsignal(SIGTERM) is own


@pytest.mark.usefixtures("_default_handler")
@pytest.mark.parametrize("is_child", [False, True])
def test_signals_are_blocked_during_a_fork_and_only_the_parent_keeps_the_handlers(
    is_child: bool,
) -> None:
    after_fork = signals._restore_handlers if is_child else signals._unblock_signals
    with signals.StopSignals(mock.Mock()):
        signals._block_signals()
        assert is_blocked()
        after_fork()
        assert (is_blocked(), is_handled()) == (False, not is_child)
    signals._block_signals()
    assert not is_blocked()
    after_fork()
