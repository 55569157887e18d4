"""A process that runs single tests, with or without a mutant.

A worker is forked from the process that has collected the tests, so it starts in milliseconds.
"""

import contextlib
import enum
import multiprocessing
import os
import signal
import traceback
from collections.abc import Mapping
from multiprocessing.connection import Connection
from typing import Any, NamedTuple

import psutil
import pytest
from _pytest.runner import runtestprotocol
from _pytest.warnings import catch_warnings_for_item

from campaigns.mutation.injection import Probes, SourceFile
from campaigns.mutation.mutants import Mutant

POLL_S = 0.25


class Outcome(enum.StrEnum):
    """How a test has ended."""

    PASSED = "passed"
    FAILED = "failed"
    HUNG = "hung"


class Result(NamedTuple):
    """One run of one test.

    Attributes:
        outcome: How it has ended.
        cpu_s: The processor time of the worker, without that of servers which it has started.
        idle_s: The time for which the worker had nothing to do.
        reached: With probes, the versions of the mutants that could have made a difference.
    """

    outcome: Outcome
    cpu_s: float
    idle_s: float
    reached: frozenset[str] = frozenset()


class Worker:
    """Runs tests in a child process, which it starts again after `stop` or a hang.

    Fixtures of a module or of the session, such as a database server, stay up between tests.
    """

    def __init__(self, items: Mapping[str, pytest.Item], files: Mapping[str, SourceFile]) -> None:
        self._items = items
        self._files = files
        self._child: tuple[psutil.Process, Connection] | None = None

    @property
    def is_running(self) -> bool:
        """Whether the child process exists."""
        return self._child is not None

    def run(self, test: str, change: Mutant | type[Probes] | None, limit: Result) -> Result:
        """Run a test. It counts as hung once it has used more time of either kind than `limit`."""
        process, connection = self._child = self._child or self._start()
        connection.send((test, change))
        connection.recv()  # raises if the injection has failed, which must not count as a catch
        cpu_before_s, idle_s = _cpu_s(process), 0.0
        outcome, reached = Outcome.HUNG, frozenset[str]()
        while _cpu_s(process) - cpu_before_s < limit.cpu_s and idle_s < limit.idle_s:
            if connection.poll(POLL_S):
                outcome = Outcome.FAILED
                with contextlib.suppress(EOFError):  # the test has ended the process
                    outcome, reached = connection.recv()
                    return Result(outcome, _cpu_s(process) - cpu_before_s, idle_s, reached)
                break
            # Time spent waiting for a busy processor is not idle, so load does not cause a hang.
            idle_s += POLL_S * _is_idle(process)
        result = Result(outcome, _cpu_s(process) - cpu_before_s, idle_s)
        self.stop(grace_s=0)
        return result

    def stop(self, grace_s: float = 30) -> None:
        """End the child process and the servers that it has started."""
        if self._child is None:
            return
        (process, connection), self._child = self._child, None
        servers = process.children(recursive=True)
        with contextlib.suppress(OSError):
            connection.send(None)
            connection.poll(grace_s)
        for each in (process, *servers):
            with contextlib.suppress(psutil.NoSuchProcess):
                each.kill()
        process.wait()
        connection.close()

    def _start(self) -> tuple[psutil.Process, Connection]:
        ours, theirs = multiprocessing.Pipe()
        if pid := os.fork():
            theirs.close()
            return psutil.Process(pid), ours
        try:
            ours.close()
            signal.signal(signal.SIGINT, signal.default_int_handler)
            self._serve(theirs)
        except Exception:
            traceback.print_exc()
        finally:
            os._exit(0)

    def _serve(self, connection: Connection) -> None:
        fixtures = next(iter(self._items.values())).session._setupstate
        probes, active = Probes(), None
        with contextlib.ExitStack() as stack:
            for test, change in iter(connection.recv, None):
                if change != active:
                    stack.close()
                    active = change
                    if isinstance(change, Mutant):
                        stack.enter_context(self._files[change.file].with_mutant(change))
                    elif change is Probes:
                        stack.enter_context(probes.installed(list(self._files.values())))
                connection.send("injected")
                item: Any = self._items[test]
                item.config.option.tbstyle = "short" if change is Probes else "no"
                fixtures.teardown_exact(item)  # those of another module
                probes.reached.clear()
                with catch_warnings_for_item(item.config, item.ihook, "runtest", item):
                    reports = runtestprotocol(item, log=False, nextitem=item.parent)
                has_passed = all(report.passed for report in reports)
                if change is Probes and not has_passed:  # nothing is mutated, so show the cause
                    print(*(report.longreprtext for report in reports), sep="\n", flush=True)
                outcome = Outcome.PASSED if has_passed else Outcome.FAILED
                connection.send((outcome, frozenset(probes.reached)))
        fixtures.teardown_exact(None)


def _is_idle(worker: psutil.Process) -> bool:
    """Whether neither a worker nor any server that it has started can run."""
    if worker.status() == psutil.STATUS_RUNNING:
        return False
    for server in worker.children(recursive=True):
        with contextlib.suppress(psutil.NoSuchProcess):
            if server.status() in (psutil.STATUS_RUNNING, psutil.STATUS_DISK_SLEEP):
                return False
    return True


def _cpu_s(process: psutil.Process) -> float:
    times = process.cpu_times()
    return float(times.user + times.system)
