"""`quorate lock` runs a command while holding a lock; `quorate locks` lists the locks."""

import asyncio
import contextlib
import math
import os
import signal
import sys
import time
from functools import partial
from typing import Annotated, Self

from quorate._platform import signals, watchdog
from quorate._util import terminal
from quorate._util.escaping import escaped
from quorate._util.parameters import Argument, Json, Option
from quorate.cli.service.connection import connect
from quorate.cli.service.failures import fail
from quorate.cli.service.options import (
    Endpoints,
    Namespace,
    Store,
    Timeout,
    require_store,
)
from quorate.cli.units import time_option
from quorate.client.async_client import AsyncClient
from quorate.client.blocking.client import Client
from quorate.errors import UsageError
from quorate.recipes.locks.async_lock import AsyncLock
from quorate.recipes.locks.lock_base import command_environment
from quorate.recipes.locks.lock_queue import GracePeriod
from quorate.recipes.locks.queue_entries import QueueEntry
from quorate.store.api.errors import LockLost, ServiceError

# The exit codes of `quorate lock` itself. The first three follow sysexits.h, and the others follow
# the convention of shells.
NO_SERVICE = 69
TAKEN = 75
LOST = 76
NOT_EXECUTABLE = 126
NOT_FOUND = 127

FORWARDED_SIGNALS = (
    *signals.STOP_SIGNALS,
    *signals.existing("SIGHUP", "SIGQUIT", "SIGUSR1", "SIGUSR2"),
)
KEYBOARD_SIGNALS = signals.existing("SIGINT", "SIGBREAK")


def lock_command(
    name: Annotated[str, Argument(help="The name of the lock.")],
    command: Annotated[list[str], Argument(metavar="-- COMMAND", help="The command to run.")],
    shared: Annotated[
        bool, Option("--shared", help="Hold the lock together with other shared holders.")
    ] = False,
    ttl: Annotated[
        float, time_option("The lock expires after this time if this host fails.", least_s=0.1)
    ] = 10.0,
    wait: Annotated[
        float | None,
        time_option("How long to wait for the lock; 0 tries once.", show_default="no limit"),
    ] = None,
    quiet: Annotated[
        bool, Option("--quiet", help="Print no message if --wait times out, as suits a crontab.")
    ] = False,
    grace: Annotated[
        float, time_option("The time between SIGTERM and SIGKILL if the lock is lost.")
    ] = 5.0,
    endpoints: Endpoints = "",
    namespace: Namespace = None,
    timeout: Timeout = 5.0,
) -> int:
    """Run a command while holding a cluster-wide lock.

    Only one process holds the lock at a time, or any number of processes with --shared. Unless the
    lock is shared, the command receives the lock's fencing token in the environment variable
    QUORATE_FENCING_TOKEN. The token increases with each holder, so a database can reject late
    writes from former holders.

    The command counts as the holder. If it asks for the same lock, it gets the shared lock at once,
    and an error instead of the exclusive one.

    Signals are forwarded to the command, and its exit code is returned. If the lock is lost or this
    process is killed, the command is terminated. On Windows, the command gets no grace period.

    Other exit codes: 75 if --wait timed out; 76 if the lock was lost; 69 if the store is
    unavailable; 126 if the command is not executable; 127 if it was not found.
    """
    require_store(endpoints, may_create=True)
    client = AsyncClient(endpoints, namespace=namespace, timeout=timeout)
    lock = client.lock(name, shared=shared, ttl=ttl, wait=wait)
    return asyncio.run(_LockedCommand(command, grace, quiet).run(client, lock, ttl))


def locks_command(
    to_break: Annotated[
        str | None,
        Option("--break", metavar="NAME", help="Take this lock away from its current holder."),
    ] = None,
    store: Store = Store(),
    json: Json = False,
) -> int:
    """List the processes that hold or are waiting for a lock, in queue order.

    The column `since` shows when a process requested the lock, according to that process's clock.
    The column `token` shows the fencing token. A shared lock or a semaphore can have several
    holders.

    With --break, the next waiter acquires the lock immediately, although the former holder may
    still be running. Breaking a lock is therefore safe only if you use fencing. Exits with 1 if the
    lock was not held.
    """
    with connect(store, writes=to_break is not None) as client:
        if to_break is not None:
            return _break(client, to_break, json)
        entries = client.locks()
    if json:
        terminal.print_json(entries)
    else:
        terminal.table(("lock", "state", "process", "since", "token"), map(_row, entries))
    return 0


def _break(client: Client, name: str, json: bool) -> int:
    was_held = client.break_lock(name)
    if json:
        terminal.print_json({"lock": name, "broken": was_held})
    elif was_held:
        print(f"Lock {name!r} was broken.")
    return 0 if was_held else fail(f"lock {name!r} is not held", 1)


def _row(entry: QueueEntry) -> tuple[str, ...]:
    holder = entry.holder
    since = time.strftime("%Y-%m-%d %H:%M:%S", time.localtime(holder.since))
    state = ("holding" if entry.holds else "waiting") + (" (shared)" if holder.shared else "")
    return escaped(entry.lock), state, escaped(str(holder)), since, str(entry.token or "unknown")


async def _acquire(stack: contextlib.AsyncExitStack, lock: AsyncLock) -> AsyncLock:
    """Acquire a lock, and hold it until `stack` closes.

    The grace period after a failover does not count towards the time limit of --wait.
    """
    # A nightly command with --wait 0 may be the first client since the database failed over. If it
    # gave up during the grace period that it has started, the command would run on no host.
    while True:
        try:
            return await stack.enter_async_context(lock)
        except GracePeriod as grace:
            print(f"quorate: {grace}; waiting", file=sys.stderr)
            await asyncio.sleep(grace.remaining_s)


class _LockedCommand:
    """A command that runs while a lock is held."""

    def __init__(self, command: list[str], grace_s: float, is_quiet: bool) -> None:
        self._command = command
        self._is_quiet = is_quiet
        self._grace_s = grace_s
        # Without a terminal, the command joins the watchdog's process group, so that signals reach
        # its children, too. With one, it must stay in this group to read from the terminal.
        self._joins_watchdog = not watchdog.shares_terminal()
        self._process: asyncio.subprocess.Process | None = None
        self._signal_target = 0  # for os.kill: the command, or its negated group
        self._last_signal = 0

    async def run(self, client: AsyncClient, lock: AsyncLock, ttl: float) -> int:
        """Wait for the lock, run the command, and return the exit code."""
        task = asyncio.current_task()
        assert task is not None
        for number in FORWARDED_SIGNALS:
            if signal.getsignal(number) != signal.SIG_IGN:  # under nohup, the command ignores it
                signals.add_handler(number, partial(self._forward, number, task))

        try:
            async with client, contextlib.AsyncExitStack() as stack:
                lock = await _acquire(stack, lock)
                with _Watchdog(lock, self._grace_s, in_its_group=self._joins_watchdog) as dog:
                    return await self._run_command(lock, ttl, dog)
        except asyncio.CancelledError:
            return 128 + self._last_signal
        except TimeoutError:
            if self._is_quiet:
                return TAKEN
            return fail(f"lock {lock.name!r} is held by another process", TAKEN)
        except LockLost as error:
            return fail(str(error), LOST)
        except UsageError:
            raise
        except ServiceError as error:
            return fail(f"{error}; the command was not run", NO_SERVICE)

    def _forward(self, number: int, task: asyncio.Task[int]) -> None:
        """Forward a signal to the command or, before it has started, stop waiting for the lock."""
        self._last_signal = number
        got_it_from_terminal = number in KEYBOARD_SIGNALS and not self._joins_watchdog
        if self._process is None:
            task.cancel()
        elif self._process.returncode is None and not got_it_from_terminal:
            os.kill(self._signal_target, number)

    async def _run_command(self, lock: AsyncLock, ttl: float, dog: _Watchdog) -> int:
        # Readers that passed their tokens to a fence would reject each other.
        token = {} if lock.shared else {"QUORATE_FENCING_TOKEN": str(lock.token)}
        try:
            process = await asyncio.create_subprocess_exec(
                *watchdog.resolve(self._command),
                env={**os.environ, **token, **command_environment(lock)},
                process_group=dog.pid if self._joins_watchdog else None,
            )
        except OSError as error:
            code = NOT_FOUND if isinstance(error, FileNotFoundError) else NOT_EXECUTABLE
            return fail(f"{self._command[0]}: {error.strerror}", code)

        self._process = process
        self._signal_target = -dog.pid if self._joins_watchdog else process.pid
        guarded = watchdog.OWN_GROUP if self._joins_watchdog else process.pid
        feeding = asyncio.create_task(dog.feed(guarded, interval_s=ttl / 20))

        try:
            code = await process.wait()
        except asyncio.CancelledError:  # the lock is lost
            dog.set_deadline(guarded, 0.0)
            await process.wait()
            if self._joins_watchdog:  # otherwise the watchdog stops what the command left behind
                os.killpg(dog.pid, signal.SIGKILL)
            raise
        finally:
            feeding.cancel()
        return code if code >= 0 else 128 - code  # as shells report a signal


class _Watchdog:
    """A process that terminates the command when the lock may have expired.

    This process cannot be relied on to do that. Suppose it is suspended or killed at 0 s while the
    command keeps running. Nothing renews the lease, so it expires at 10 s, and another host
    acquires the lock and starts a second copy of the command. The watchdog prevents this: it sends
    SIGTERM at the last deadline that it was given, unless this process keeps extending it.
    """

    def __init__(self, lock: AsyncLock, grace_s: float, *, in_its_group: bool) -> None:
        self._lock = lock
        # A command outside the watchdog's group is unknown to the watchdog until `feed` names it.
        # If a deadline passed before that, the watchdog would exit, and nothing would ever stop
        # the command.
        deadline = self._lease_end() if in_its_group else math.inf
        # The watchdog inherits this mask, so it survives signals sent to the command's group.
        with signals.blocked(FORWARDED_SIGNALS):
            self._process = watchdog.start(deadline, grace_s)
        self.pid = self._process.pid

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *_: object) -> None:
        with self._process:  # closes the pipe, and waits for the process
            self.set_deadline(watchdog.OWN_GROUP, watchdog.NEVER)

    async def feed(self, pid: int, interval_s: float) -> None:
        """Keep extending the deadline to the time until which the lock is certainly held."""
        while True:
            self.set_deadline(pid, self._lease_end())
            # The lease may be shorter than --ttl, as that of an outer `quorate lock` may be.
            await asyncio.sleep(min(interval_s, self._lock.expires_in / 10) or interval_s)

    def set_deadline(self, pid: int, deadline: float) -> None:
        """Tell the watchdog to terminate `pid` at `deadline`, a time on the monotonic clock."""
        assert self._process.stdin is not None
        with contextlib.suppress(OSError):  # the watchdog has already fired and exited
            self._process.stdin.write(watchdog.MESSAGE.pack(pid, deadline))

    def _lease_end(self) -> float:
        return time.monotonic() + self._lock.expires_in
