"""`quorate lock`: runs a command while holding a lock."""

from __future__ import annotations

import asyncio
import contextlib
import os
import signal
import subprocess
import sys
import time
from collections.abc import Iterator
from typing import Annotated

import typer

from quorate.cli.service import watchdog
from quorate.cli.service.cluster import DEFAULT, Endpoints, TimeoutS, there
from quorate.errors import UsageError
from quorate.service.api.errors import LockLost, ServiceError
from quorate.service.client.async_client import AsyncClient
from quorate.service.client.recipes.lock import Lock

NO_SERVICE, TAKEN, LOST, NOT_EXECUTABLE, NOT_FOUND = 69, 75, 76, 126, 127
"""Exit codes of `quorate lock` besides those of the command. The first three follow sysexits.h, the
last two follow shells."""
PASSED_ON = [
    signal.Signals[name]
    for name in ("SIGTERM", "SIGINT", "SIGHUP", "SIGQUIT", "SIGUSR1", "SIGUSR2")
    if name in signal.Signals.__members__  # Windows has two of them
]


def lock_command(
    name: Annotated[str, typer.Argument(help="The name of the lock.")],
    command: Annotated[list[str], typer.Argument(metavar="-- COMMAND", help="What to run.")],
    ttl: Annotated[
        float, typer.Option(min=0.1, help="Seconds until others get the lock if this host fails.")
    ] = 10.0,
    wait: Annotated[
        float | None,
        typer.Option(
            min=0, help="Seconds to wait for the lock; 0 tries once.", show_default="no limit"
        ),
    ] = None,
    grace: Annotated[
        float, typer.Option(min=0, help="Seconds between SIGTERM and SIGKILL if the lock is lost.")
    ] = 5.0,
    endpoints: Endpoints = DEFAULT,
    timeout: TimeoutS = 5.0,
) -> int:
    """Run a command while holding a lock, which only one process in the cluster can hold at a time.

    The environment variable QUORATE_TOKEN has the fencing token of the lock. It rises from holder
    to holder, so a database can refuse late writes by former holders. Signals are passed on to the
    command, and its exit code is returned. If the lock is lost or this process is killed, the
    command is stopped.

    Other exit codes: 75, the lock was not free within --wait; 76, it was lost; 69, no cluster
    answers; 126 and 127, the command cannot be run.
    """
    if not hasattr(signal, "pthread_sigmask"):
        raise UsageError("Windows cannot run this; a program in Python can hold the lock there")
    client = AsyncClient(there(endpoints, new=True), timeout)
    return asyncio.run(_Holding(command, grace).run(client, name, ttl, wait))


class _Holding:
    """A command that runs while a lock is held."""

    def __init__(self, command: list[str], grace_s: float) -> None:
        self._command, self._grace_s = command, grace_s
        # Without a terminal, the command is in the group of its guard, so that signals reach its
        # children, too. With one, it must stay in this group to be able to read from the terminal.
        self._grouped = not (sys.stdin.isatty() or _in_foreground())
        self._guard: subprocess.Popen[bytes]
        self._process: asyncio.subprocess.Process | None = None
        self._signal = 0

    async def run(self, client: AsyncClient, name: str, ttl: float, wait: float | None) -> int:
        """Wait for the lock, run the command, and return the exit code."""
        loop, task = asyncio.get_running_loop(), asyncio.current_task()
        assert task is not None
        for each in PASSED_ON:
            if signal.getsignal(each) == signal.SIG_IGN:
                continue  # such as under nohup: the command ignores it, too
            loop.add_signal_handler(each, self._take, each, task)
        try:
            async with client, client.lock(name, ttl, wait) as lock:
                return await self._hold(lock, ttl)
        except asyncio.CancelledError:
            return 128 + self._signal
        except TimeoutError:
            return _say(f"lock {name!r} is held by another process", TAKEN)
        except LockLost as error:
            return _say(str(error), LOST)
        except UsageError:
            raise
        except ServiceError as error:
            return _say(f"{error}; the command was not run", NO_SERVICE)

    def _take(self, number: int, task: asyncio.Task[int]) -> None:
        """Pass a signal on to the command; if it was not started yet, stop waiting for the lock."""
        self._signal = number
        if self._process is None:
            task.cancel()
        elif self._grouped or number != signal.SIGINT:  # a terminal sends Ctrl-C to both
            self._send(number)

    def _send(self, number: int) -> None:
        if self._process is not None and self._process.returncode is None:
            os.kill(-self._guard.pid if self._grouped else self._process.pid, number)

    async def _hold(self, lock: Lock, ttl: float) -> int:
        with _guarding(lock, self._grace_s) as self._guard:
            try:
                process = self._process = await asyncio.create_subprocess_exec(
                    *self._command,
                    env={**os.environ, "QUORATE_TOKEN": str(lock.token)},
                    process_group=self._guard.pid if self._grouped else None,
                )
            except OSError as error:
                code = NOT_FOUND if isinstance(error, FileNotFoundError) else NOT_EXECUTABLE
                return _say(f"{self._command[0]}: {error.strerror}", code)
            target = 0 if self._grouped else process.pid
            renewing = asyncio.create_task(_renew(self._guard, target, lock, ttl))
            try:
                code = await process.wait()
            except asyncio.CancelledError:  # the lock is lost
                _order(self._guard, target, 0.0)
                await process.wait()
                if self._grouped:  # otherwise the guard stops what the command has left behind
                    os.killpg(self._guard.pid, signal.SIGKILL)
                raise
            finally:
                renewing.cancel()
        return code if code >= 0 else 128 - code


def _in_foreground() -> bool:
    """Whether this process may read from a terminal: a command may ask for a password there, even
    if stdin is something else."""
    try:
        terminal = os.open("/dev/tty", os.O_RDWR)
    except OSError:
        return False
    try:
        return os.tcgetpgrp(terminal) == os.getpgrp()
    finally:
        os.close(terminal)


@contextlib.contextmanager
def _guarding(lock: Lock, grace_s: float) -> Iterator[subprocess.Popen[bytes]]:
    """A process that stops the command when the lock is lost, even if this process cannot."""
    until = time.monotonic() + lock.expires_in
    mask = signal.pthread_sigmask(signal.SIG_BLOCK, PASSED_ON)  # the guard gets its signals, too
    try:
        process = subprocess.Popen(
            [sys.executable, "-IS", watchdog.__file__, str(until), str(grace_s)],
            bufsize=0,
            stdin=subprocess.PIPE,
            stdout=subprocess.DEVNULL,
            stderr=subprocess.DEVNULL,
            process_group=0,
        )
    finally:
        signal.pthread_sigmask(signal.SIG_SETMASK, mask)
    with process:
        try:
            yield process
        finally:
            _order(process, 0, watchdog.NEVER)


async def _renew(process: subprocess.Popen[bytes], target: int, lock: Lock, ttl: float) -> None:
    """Let the command run for as long as the lock is certainly held."""
    while True:
        _order(process, target, time.monotonic() + lock.expires_in)
        await asyncio.sleep(ttl / 20)


def _order(process: subprocess.Popen[bytes], target: int, until: float) -> None:
    assert process.stdin is not None
    with contextlib.suppress(BrokenPipeError):  # it has stopped the command
        process.stdin.write(watchdog.ORDER.pack(target, until))


def _say(text: str, code: int) -> int:
    print(f"quorate: {text}", file=sys.stderr)
    return code
