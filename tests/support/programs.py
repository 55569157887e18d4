"""Programs that a user starts in a terminal and stops with Ctrl-C, on any operating system."""

import contextlib
import os
import re
import signal
import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path

import psutil

from support.waiting import HANG_S, wait_until

PRESS_CTRL_C = """
import ctypes, sys
kernel = ctypes.windll.kernel32
kernel.FreeConsole()
assert kernel.AttachConsole(int(sys.argv[1])), ctypes.WinError()
kernel.SetConsoleCtrlHandler(None, True)
assert kernel.GenerateConsoleCtrlEvent(0, 0), ctypes.WinError()
"""
"""Windows sends Ctrl-C only to the caller's own console, so another process has to join that."""
QUORATE = ("-m", "quorate")
TIMEOUT = ("--timeout", str(HANG_S))


def with_descendants(pid: int) -> list[psutil.Process]:
    """On Windows, the Python of a virtual environment is a launcher, whose child does the work."""
    process = psutil.Process(pid)
    return [process, *process.children(recursive=True)]


def is_running(process: psutil.Process) -> bool:
    try:
        return process.is_running() and process.status() != psutil.STATUS_ZOMBIE
    except psutil.NoSuchProcess:
        return False


class Program:
    """A Python program with a console of its own. Its output goes to a file."""

    def __init__(self, words: tuple[str, ...], log: Path) -> None:
        self._log = log
        if sys.platform == "win32":
            import ctypes

            # A CI runner may ignore Ctrl-C, which children would inherit.
            ctypes.windll.kernel32.SetConsoleCtrlHandler(None, False)
        with log.open("wb") as file:
            self.process = subprocess.Popen(
                [sys.executable, "-u", *words],
                cwd=log.parent,
                stdin=subprocess.PIPE,
                stdout=file,
                stderr=file,
                start_new_session=True,
                creationflags=getattr(subprocess, "CREATE_NO_WINDOW", 0),
            )

    @property
    def output(self) -> str:
        """All that the program has printed."""
        return self._log.read_text(errors="replace")

    def wait_for(self, pattern: str) -> str:
        """Wait until the output matches a regular expression, and return the match."""
        wait_until(lambda: re.search(pattern, self.output) or self.process.poll() is not None)
        match = re.search(pattern, self.output)
        assert match, self.output
        return match[0]

    def wait(self) -> int:
        """Wait for the program's end, and return its exit code."""
        return self.process.wait(HANG_S)

    def press_ctrl_c(self) -> int:
        """Interrupt the program and its children, and return its exit code."""
        if sys.platform == "win32":
            command = [sys.executable, "-c", PRESS_CTRL_C, str(self.process.pid)]
            done = subprocess.run(command, input=b"", capture_output=True, check=False)
            assert done.returncode == 0, done.stderr
        else:
            os.killpg(self.process.pid, signal.SIGINT)
        return self.wait()


@contextlib.contextmanager
def running(directory: Path, *words: str) -> Iterator[Program]:
    """Run Python with these arguments in a directory, and kill the program after the block."""
    program = Program(words, directory / f"output-{len([*directory.glob('output-*')])}")
    with program.process as process:
        try:
            yield program
        finally:
            if process.poll() is None:
                for each in with_descendants(process.pid):
                    with contextlib.suppress(psutil.NoSuchProcess):
                        each.kill()


def output_of(directory: Path, *words: str, code: int = 0) -> str:
    """Run Python with these arguments to its end, which must have this exit code."""
    with running(directory, *words) as program:
        assert program.process.wait(5 * HANG_S) == code, program.output
        return program.output
