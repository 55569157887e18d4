"""`interrupt_everywhere` raises where Python runs the handler of a real signal, and nowhere else.

The C library's `raise` returns with the signal pending. So the handler runs at the first point at
which Python looks for signals after that call, on every run and at any speed.
"""

import ctypes
import functools
import json
import signal
import subprocess
import sys
import threading

import pytest

from support.interrupts import TimeLimit, interrupt_everywhere, raise_time_limit
from support.paths import TESTS

send_signal = functools.partial(ctypes.CDLL(None)["raise"], signal.SIGUSR1)


@pytest.fixture(autouse=True)
def _handler():
    former = signal.signal(signal.SIGUSR1, raise_time_limit)
    yield
    signal.signal(signal.SIGUSR1, former)


def test_a_signal_during_a_built_in_enter_is_handled_inside_the_block():
    """If the handler ran before the block, `with mutex:` could leave the mutex locked. The loop
    runs often enough for Python to specialize the call."""

    class Signalling:
        __enter__ = staticmethod(send_signal)

        def __exit__(self, kind, *_):
            exits.append(kind)
            return True

    exits = []
    for _ in range(100):
        with Signalling():
            raise_time_limit()
    assert exits == [TimeLimit] * 100


def test_a_signal_during_any_other_built_in_is_handled_at_its_return():
    """This is why `mutex.acquire()`, followed by `try`, can leave the mutex locked."""

    def acquire_by_hand():
        send_signal()
        steps[0] = "the next statement"

    steps = [None]
    with pytest.raises(TimeLimit):
        acquire_by_hand()
    assert steps == [None]


def test_the_model_tells_the_same_two_cases_apart():
    """No point leaves the mutex of a `with` statement locked, and one point that of `acquire`."""

    def in_a_block():
        with mutex:
            pass

    def by_hand():
        mutex.acquire()
        try:
            pass
        finally:
            mutex.release()

    for action, expected in (in_a_block, 0), (by_hand, 1):
        mutex, leaks = threading.Lock(), 0
        for _ in interrupt_everywhere(action):
            leaks += mutex.locked()
            mutex = threading.Lock()
        assert leaks == expected


def test_real_signals_leave_no_lock_held_and_no_thread_waiting():
    """This is a short form of `make nightly PART=signals`, which sends 10,000 signals."""
    command = [sys.executable, "-m", "campaigns.signals", "300"]
    ran = subprocess.run(command, cwd=TESTS, capture_output=True, text=True)
    assert ran.returncode == 0, ran.stdout + ran.stderr
    assert json.loads(ran.stdout)["counts"].keys() >= {"lock", "fenced write", "call"}
