"""`quorate lock` and `quorate locks` with a real cluster."""

import contextlib
import contextvars
import fcntl
import json
import os
import re
import shlex
import signal
import subprocess
import sys
import termios
from collections.abc import Iterator
from pathlib import Path
from typing import Any
from unittest import mock

import psutil
import pytest

from quorate._platform import watchdog
from quorate.cli import run
from quorate.cli.service.locks import LOST, NOT_FOUND, TAKEN, _Watchdog
from quorate.client.blocking.client import Client
from support.cli.service.processes import Spawn, first_line
from support.meta.source import ROOT
from support.servers.process import is_alive
from support.waiting import HANG_S, wait_until

pytestmark = pytest.mark.usefixtures("endpoints")


def test_a_command_gets_a_rising_token_and_its_exit_code_is_returned(
    capfd: pytest.CaptureFixture[str],
) -> None:
    for _ in range(2):
        assert run(["lock", "backup", "--", "sh", "-c", "echo $QUORATE_FENCING_TOKEN; exit 3"]) == 3
    first, second = map(int, capfd.readouterr().out.split())
    assert 0 < first < second


def test_a_shared_command_runs_beside_a_reader_and_gets_no_token(
    client: Client, capfd: pytest.CaptureFixture[str]
) -> None:
    command = ["--wait", "0", "--", "sh", "-c", "echo ${QUORATE_FENCING_TOKEN-none}"]
    with client.lock("catalog", shared=True):
        assert run(["lock", "catalog", *command]) == TAKEN
        # In this thread's context, the command would use the key of the reader.
        assert contextvars.Context().run(run, ["lock", "catalog", "--shared", *command]) == 0
        assert capfd.readouterr().out == "none\n"
        assert run(["locks"]) == 0
        assert "shared" in capfd.readouterr().out


def test_the_crontab_of_the_guide_is_silent_on_standby_and_keeps_the_exit_code(
    client: Client, capfd: pytest.CaptureFixture[str]
) -> None:
    guide = (ROOT / "docs/guides/frameworks.md").read_text()
    (line,) = re.findall(r"^0 3 \* \* \* \S*quorate (.*)$", guide, re.MULTILINE)
    line = line.replace("/opt/shop/report", "(exit 3)").replace("sleep 60", "true")
    with client.lock("report"):
        assert run(shlex.split(line)) == TAKEN
    assert capfd.readouterr() == ("", "")
    assert run(shlex.split(line)) == 3
    assert run(shlex.split(line.replace("sh -c", "no-such-shell"))) == NOT_FOUND
    assert "no-such-shell" in capfd.readouterr().err


def test_options_after_the_dashes_belong_to_the_command(capfd: pytest.CaptureFixture[str]) -> None:
    assert run(["lock", "backup", "--", "sh", "-c", "echo $0", "--help"]) == 0
    assert capfd.readouterr().out == "--help\n"


def test_a_missing_command_is_reported_and_the_lock_is_released(client: Client) -> None:
    assert run(["lock", "backup", "--", "no-such-command"]) == NOT_FOUND
    assert client.locks() == []


def test_a_lock_can_be_broken(client: Client, capsys: pytest.CaptureFixture[str]) -> None:
    assert client.lock("stuck", ttl=600).acquire()
    assert run(["locks", "--break", "stuck", "--json"]) == 0
    assert json.loads(capsys.readouterr().out) == {"lock": "stuck", "broken": True}
    assert run(["locks", "--break", "stuck"]) == 1
    assert "'stuck'" in capsys.readouterr().err


def test_no_command_runs_if_the_variable_is_empty(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    monkeypatch.chdir(tmp_path)
    monkeypatch.setenv("QUORATE", "")
    assert run(["lock", "backup", "--", "touch", "ran"]) != 0
    assert "QUORATE is set but empty" in capsys.readouterr().err
    assert list(tmp_path.iterdir()) == []


def test_the_list_shows_the_holder_of_a_lock_and_the_waiters(
    client: Client, spawn: Spawn, capsys: pytest.CaptureFixture[str]
) -> None:
    with client.lock("a lock") as lock:
        assert run(["lock", "a lock", "--wait", "0", "--", "true"]) == TAKEN
        waiting = spawn("lock", "a lock", "--", "true")
        while len(client.locks()) < 2:
            assert waiting.poll() is None
        capsys.readouterr()
        assert run(["locks", "--json"]) == 0
        held, waits = json.loads(capsys.readouterr().out)
        assert (held["lock"], held["token"], held["holds"]) == ("a lock", lock.token, True)
        assert (waits["lock"], waits["holder"]["pid"], waits["holds"]) == (
            "a lock",
            waiting.pid,
            False,
        )
        assert run(["locks"]) == 0
        assert "a lock" in capsys.readouterr().out
        waiting.send_signal(signal.SIGINT)
        assert waiting.wait() == -signal.SIGINT
        assert len(client.locks()) == 1  # the waiter has left the queue


def test_signals_reach_the_command(spawn: Spawn) -> None:
    script = "trap 'exit 7' TERM; echo ready; while :; do sleep 0.05; done"
    process = spawn("lock", "backup", "--", "sh", "-c", script)
    assert first_line(process) == "ready"
    process.terminate()
    assert process.wait() == 7


def test_a_command_under_nohup_outlives_its_terminal(spawn: Spawn) -> None:
    former = signal.signal(signal.SIGHUP, signal.SIG_IGN)  # inherited by children
    try:
        process = spawn("lock", "backup", "--", "sh", "-c", "echo ready; sleep 0.3; echo done")
    finally:
        signal.signal(signal.SIGHUP, former)
    assert first_line(process) == "ready"
    process.send_signal(signal.SIGHUP)
    assert first_line(process) == "done"
    assert process.wait() == 0


@contextlib.contextmanager
def in_terminal(*words: str) -> Iterator[tuple[subprocess.Popen[str], int]]:
    """Run a command line in the foreground of a terminal, although its stdin is not one. Also
    yields a file descriptor for typing."""
    ours, terminal = os.openpty()
    process = subprocess.Popen(
        [sys.executable, "-m", "quorate", *words],
        stdin=subprocess.DEVNULL,
        stdout=subprocess.PIPE,
        text=True,
        start_new_session=True,
        preexec_fn=lambda: fcntl.ioctl(terminal, termios.TIOCSCTTY, 0),
    )
    with process:
        try:
            yield process, ours
        finally:
            process.kill()
            os.close(ours)
            os.close(terminal)


def test_a_command_that_reads_a_pipe_can_ask_the_terminal_for_a_password() -> None:
    script = "read word < /dev/tty; echo $word"
    with in_terminal("lock", "backup", "--", "sh", "-c", script) as (process, typing):
        os.write(typing, b"secret\n")
        assert process.communicate(timeout=HANG_S)[0] == "secret\n"


@pytest.mark.parametrize("end", [signal.SIGKILL, signal.SIGSTOP], ids=["killed", "paused"])
def test_children_of_a_command_in_a_terminal_are_stopped_with_it(
    client: Client, end: signal.Signals
) -> None:
    options = ("lock", "backup", "--ttl", "0.5", "--grace", "0.2", "--")
    child = """sh -c 'trap "" TERM; sleep 0.2; echo; sleep 99; sleep 99'"""
    with in_terminal(*options, "sh", "-c", f"{child} & wait") as (process, _):
        first_line(process)
        process.send_signal(end)
        with client.lock("backup"):
            process.send_signal(signal.SIGCONT)
            assert process.communicate(timeout=HANG_S)  # ends when all with its stdout have


def test_a_child_of_another_user_does_not_prevent_others_from_being_stopped(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    kill = mock.Mock(side_effect=[PermissionError, None])
    monkeypatch.setattr(os, "kill", kill)
    assert watchdog._send([2, 3], signal.SIGTERM)
    kill.assert_called_with(3, signal.SIGTERM)


def test_all_holders_of_a_semaphore_are_listed(client: Client) -> None:
    with client.semaphore("export", 2), client.semaphore("export", 2):
        assert [entry.holds for entry in client.locks()] == [True, True]


@pytest.mark.parametrize("trap", ["", "trap '' TERM;"], ids=["ends when asked", "has to be killed"])
def test_the_command_is_stopped_when_the_lock_is_lost_while_its_parent_is_paused(
    client: Client, spawn: Spawn, trap: str
) -> None:
    print_group = f"'{sys.executable}' -Sc 'import os; print(os.getpgrp())'"
    script = f"{trap} {print_group}; while :; do sleep 0.05; done"
    for ttl in ("0.5", "5", "50"):  # a short lease may end before the command has started
        process = spawn("lock", "backup", "--ttl", ttl, "--grace", "0.2", "--", "sh", "-c", script)
        if line := first_line(process):
            break
    group = int(line)
    process.send_signal(signal.SIGSTOP)
    with client.lock("backup"):  # after the lease has expired
        await_end_of_group(group)
        process.send_signal(signal.SIGCONT)
        assert process.wait() == LOST


def test_the_command_is_stopped_when_its_parent_is_killed(spawn: Spawn) -> None:
    words = ("lock", "backup", "--grace", "0.2", "--", "sh", "-c")
    process = spawn(*words, "sleep 99 & echo $$; wait")
    group = os.getpgid(int(first_line(process)))
    process.kill()
    await_end_of_group(group)


def await_end_of_group(number: int) -> None:
    """Wait until no process in a group is running."""
    wait_until(lambda: number not in running_groups())


def running_groups() -> Iterator[int]:
    """The group of every process that has not ended."""
    for pid in psutil.pids():
        with contextlib.suppress(OSError, psutil.AccessDenied):  # ended, or of another user
            if is_alive(pid):
                yield os.getpgid(pid)


LOCK = f"{shlex.quote(sys.executable)} -m quorate lock catalog"


def catalog_queue(client: Client) -> list[Any]:
    return [entry for entry in client.locks() if entry.lock == "catalog"]


def test_a_command_that_a_reader_starts_keeps_out_a_writer_that_it_has_overtaken(
    client: Client, spawn: Spawn, tmp_path: Path
) -> None:
    """The outer reader's script starts the inner one once a writer waits, and ends before it."""
    go, inside, stop = (tmp_path / name for name in ("go", "inside", "stop"))
    until = "until [ -e {} ]; do sleep 0.05; done".format
    inner = f"{LOCK} --shared -- sh -c 'touch {inside}; {until(stop)}'"
    script = f"{until(go)}; {inner} & {until(inside)}"
    reader = spawn("lock", "catalog", "--shared", "--ttl", "600", "--", "sh", "-c", script)
    wait_until(lambda: catalog_queue(client))
    writer = spawn("lock", "catalog", "--", "true")
    wait_until(lambda: len(catalog_queue(client)) == 2)
    go.touch()
    try:
        assert reader.wait(HANG_S) == 0
        assert [it.holder.shared for it in catalog_queue(client)] == [True, False]
    finally:
        stop.touch()
    assert writer.wait(HANG_S) == 0, "long before the reader's ttl"


def test_the_command_of_a_writer_may_read_but_does_not_wait_for_itself(
    client: Client, capfd: pytest.CaptureFixture[str], tmp_path: Path
) -> None:
    script = f"{LOCK} --shared -- echo read; {LOCK} -- echo wrote; {LOCK}2 -- echo other"
    with mock.patch("tempfile.tempdir", str(tmp_path)):
        assert run(["lock", "catalog", "--", "sh", "-c", script]) == 0
    out, err = capfd.readouterr()
    assert (out.split(), "`quorate lock`" in err) == (["read", "other"], True)
    assert (catalog_queue(client), list(tmp_path.glob("quorate-lock-*"))) == ([], [])


def test_a_command_runs_where_no_temporary_file_can_be_written(tmp_path: Path) -> None:
    with mock.patch("tempfile.tempdir", str(tmp_path / "missing")):
        assert run(["lock", "backup", "--", "true"]) == 0


def test_the_watchdog_is_fed_before_a_shorter_lease_ends() -> None:
    """A nested command with `--ttl 600` has the lease of the outer one, with 9 s left."""
    dog = mock.Mock(_lock=mock.Mock(expires_in=9))
    with mock.patch("asyncio.sleep", side_effect=EOFError) as sleep, pytest.raises(EOFError):
        _Watchdog.feed(dog, 1, interval_s=600 / 20).send(None)
    assert sleep.call_args.args[0] < 9 / 2
