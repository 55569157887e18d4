"""`quorate up` and `quorate serve`."""

import re
import shlex
import signal
import stat
import subprocess
import sys
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from signal import SIGHUP, SIGINT, SIGTERM

import pytest

from quorate import Client, Unauthenticated, UsageError
from quorate.admin.setup.local_cluster_configs import prepare
from support.cli.runner import Quorate
from support.waiting import HANG_S, wait_until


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


@contextmanager
def up(directory: Path, *options: str) -> Iterator[tuple[str, list[str]]]:
    """Run `quorate up > log`, and yield the printed value of QUORATE and the bare addresses."""
    log = directory / "log"
    command = [sys.executable, "-m", "quorate", "up", "--port", "0", *options]
    with log.open("w") as output:
        log.chmod(0o644)
        with subprocess.Popen(command, cwd=directory, stdout=output) as process:
            try:
                wait_until(lambda: "Ctrl-C" in log.read_text() or process.poll() is not None)
                text = log.read_text()
                assert stat.S_IMODE(log.stat().st_mode) == 0o600  # it has the dashboard's secret
                (value,) = shlex.split(*re.findall("QUORATE=(.+)", text))
                yield value, re.findall(r"n\d +(\S+) +pid", text)
            finally:
                process.terminate()


def test_a_new_cluster_serves_only_clients_with_the_printed_value(tmp_path: Path) -> None:
    """Another account of the machine can connect to the port, but cannot read the files."""
    with up(tmp_path, "--nodes", "1") as (value, addresses):
        with Client(value, timeout=HANG_S) as owner:
            owner.put("api-key", "sesame")
        with Client(addresses, timeout=HANG_S) as other, pytest.raises(Unauthenticated):
            other.get("api-key")
    # The option must not seem to have worked on a cluster that still requires its token.
    with pytest.raises(UsageError, match="without --insecure"):
        prepare(tmp_path / "quorate-data", 0, None, None, signed=False, token=True, insecure=True)


def test_a_cluster_without_a_token_keeps_that_setting(tmp_path: Path) -> None:
    """The second start has no option, like that of a directory from release 0.1.0."""
    for options in ["--nodes", "1", "--insecure"], []:
        with up(tmp_path, *options) as (value, addresses), Client(value, timeout=HANG_S) as client:
            assert [value] == addresses
            client.put("colour", "green")
