"""`quorate up` and `quorate serve`."""

from __future__ import annotations

import signal
import subprocess
import sys
from signal import SIGHUP, SIGINT, SIGTERM

import pytest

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


@pytest.mark.parametrize(("pid", "status"), [(1, 0), (2, -SIGTERM)])
def test_pid_1_handles_sigterm_before_it_imports_the_server(pid: int, status: int) -> None:
    """Linux would discard the signal. `make nightly PART=containers` tests that for real."""
    program = f"""
import os, signal, sys, types
import quorate.__main__

os.getpid = lambda: {pid}
quorate.cli = types.SimpleNamespace(main=lambda: signal.raise_signal(signal.SIGTERM) or sys.exit(9))
quorate.__main__.main()
"""
    assert subprocess.call([sys.executable, "-c", program, "serve"]) == status
