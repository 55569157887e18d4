"""How commands end: crashes, Ctrl-C, and output that cannot be written."""

import subprocess
import sys
from pathlib import Path
from signal import SIGINT
from typing import Any

import pytest

import quorate.cli.workbench.protocols as protocols_module
from quorate.cli import CRASH, INTERRUPTED
from support.cli.runner import Quorate


def explode(*_: Any) -> None:
    raise RuntimeError("boom")


def test_an_unexpected_error_is_one_line_and_shows_a_traceback_only_on_request(
    quorate: Quorate, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(protocols_module, "families", explode)
    code, _, err = quorate("protocols")
    assert code == CRASH
    assert "boom" in err
    assert "Traceback" not in err
    code, _, err = quorate("--debug", "protocols")
    assert code == CRASH
    assert "Traceback" in err


def interrupt(*_: Any) -> None:
    raise KeyboardInterrupt


def test_an_interrupted_command_says_so(quorate: Quorate, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(protocols_module, "families", interrupt)
    code, _, err = quorate("protocols")
    assert (code, err.split()[-1]) == (INTERRUPTED, "interrupted")


def test_ctrl_c_ends_the_script_that_runs_a_command() -> None:
    """Shells continue after a command that exits by itself, whatever its exit code."""
    program = """
import os, signal
from quorate import cli
cli.load = lambda name: os.killpg(0, signal.SIGINT)  # as a terminal does
cli.main()"""
    script = f"{sys.executable} -c '{program}' protocols; echo gone on"
    ran = subprocess.run(["bash", "-c", script], capture_output=True, process_group=0, text=True)
    said = (ran.returncode, ran.stdout, ran.stderr)
    assert said == (-SIGINT, "", "quorate: interrupted\n")


def test_ctrl_c_while_a_command_is_loaded_shows_no_traceback() -> None:
    program = """
import signal, sys
from quorate.__main__ import main
class Finder:
    def find_spec(name, *_):
        if name == "quorate.cli":
            signal.raise_signal(signal.SIGINT)
sys.meta_path.insert(0, Finder)
main()"""
    ran = subprocess.run([sys.executable, "-c", program], capture_output=True)
    assert (ran.returncode, ran.stderr) == (-SIGINT, b"")


def test_a_caller_may_have_closed_the_standard_files() -> None:
    """Otherwise, a connection would get the file descriptor of stdout, and receive the output."""
    command = f"{sys.executable} -m quorate protocols <&- >&-"
    ran = subprocess.run(command, shell=True, stderr=subprocess.PIPE)
    assert (ran.returncode, ran.stderr) == (0, b"")


def test_a_closed_pipe_for_the_output_does_not_look_like_success() -> None:
    command = [sys.executable, "-m", "quorate", "protocols"]
    with subprocess.Popen(command, stdout=subprocess.PIPE) as process:
        assert process.stdout is not None
        process.stdout.close()
    assert process.returncode == 141


def test_output_to_a_full_disk_ends_with_a_clear_message() -> None:
    """A crash would suggest that a write failed when only its revision could not be printed."""
    command = f"{sys.executable} -m quorate protocols >/dev/full"
    ran = subprocess.run(command, shell=True, stderr=subprocess.PIPE, text=True)
    [line] = ran.stderr.splitlines()
    assert (ran.returncode, "No space left on device" in line) == (141, True)


def test_output_that_is_cut_off_by_a_limit_is_reported(tmp_path: Path) -> None:
    """This happens at a disk quota. The file would look complete."""
    command = f"ulimit -f 0; {sys.executable} -Bm quorate protocols >{tmp_path / 'list'}"
    ran = subprocess.run(command, shell=True, stderr=subprocess.PIPE, text=True)
    [line] = ran.stderr.splitlines()
    assert (ran.returncode, "File too large" in line) == (141, True)


@pytest.mark.parametrize("stderr", ["&-", "/dev/full"])
def test_a_closed_or_full_stderr_changes_no_exit_code(stderr: str) -> None:
    command = f"{sys.executable} -m quorate get a --endpoints 127.0.0.1:1 --timeout 0.1"
    assert subprocess.run(f"{command} 2>{stderr}", shell=True).returncode == 3
