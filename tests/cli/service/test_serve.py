"""`quorate up` and `quorate serve`."""

from __future__ import annotations

import signal
from signal import SIGHUP, SIGINT, SIGTERM

from support.cli.runner import Quorate


def test_up_does_not_end_with_its_terminal_under_nohup(quorate: Quorate) -> None:
    before = {number: signal.getsignal(number) for number in (SIGHUP, SIGINT, SIGTERM)}
    try:
        for handler in (signal.SIG_IGN, signal.SIG_DFL):
            signal.signal(SIGHUP, handler)
            quorate("up", "--dir", "/dev/null")
            assert (signal.getsignal(SIGHUP) == handler) is (handler == signal.SIG_IGN)
    finally:
        for number, former in before.items():
            signal.signal(number, former)
