"""The threads of recovery repeat their tasks, report failures, and end with `stop`."""

import queue
import threading
from collections.abc import Iterator
from unittest import mock

import pytest

from quorate import HealthReason, Unavailable
from quorate.sql import ParticipantError
from quorate.sql.two_phase import background_threads
from quorate.sql.two_phase.background_threads import BackgroundThreads
from quorate.store.health.registry import HealthRegistry
from support.waiting import HANG_S


class Task:
    """A periodic task, each call of which lasts until the test ends it."""

    def __init__(self) -> None:
        self.health = HealthRegistry()
        self.threads = BackgroundThreads(self.health)
        self._callers = queue.SimpleQueue[threading.Thread]()
        self._errors = queue.SimpleQueue[Exception | None]()

    def start(self, *, is_quick: bool = False) -> None:
        self.threads.repeat("task", 0, self._step, is_quick=is_quick)
        self.thread = self._callers.get(timeout=HANG_S)
        self.next_call()

    def end_call(self, error: Exception | None = None) -> None:
        self._errors.put(error)

    def next_call(self, error: Exception | None = None) -> None:
        """End the current call, and wait until the next one has begun."""
        self.end_call(error)
        self._callers.get(timeout=HANG_S)

    def reasons(self) -> list[HealthReason]:
        return [problem.reason for problem in self.health.snapshot().problems]

    def _step(self) -> None:
        self._callers.put(threading.current_thread())
        if error := self._errors.get(timeout=HANG_S):
            raise error


@pytest.fixture
def task() -> Iterator[Task]:
    with mock.patch.multiple(background_threads, START_WAIT_S=0, STOP_WAIT_S=0):
        yield (task := Task())
        task.threads.stop()
    task.end_call()
    task.thread.join(HANG_S)
    assert not task.thread.is_alive()


@pytest.mark.parametrize(
    ("error", "reason"),
    [
        (Unavailable("no leader"), HealthReason.STORE_UNAVAILABLE),
        (OSError('relation "quorate_keys" does not exist'), HealthReason.MISSING_TABLE),
        (OSError("connection refused"), HealthReason.RECOVERY_FAILING),
    ],
)
def test_a_failure_is_reported_until_the_task_succeeds(
    task: Task, error: Exception, reason: HealthReason
) -> None:
    task.start()
    task.next_call(error)
    assert task.reasons() == [reason]
    task.next_call()
    assert task.reasons() == []


def test_a_failure_is_reported_only_if_its_run_began_after_the_installation(task: Task) -> None:
    """A slow database delays the installation of a participant until after a run of recovery."""
    task.start()
    with task.threads.installing():
        task.next_call(ParticipantError("not installed"))
    task.next_call(ParticipantError("not installed"))  # this run began within the block
    assert task.reasons() == []
    task.next_call(ParticipantError("not installed"))
    assert task.reasons() == [HealthReason.RECOVERY_FAILING]


def test_the_failure_of_a_participant_is_not_blamed_on_a_database(task: Task) -> None:
    task.start()
    task.next_call(ParticipantError("unreachable"))
    [problem] = task.health.snapshot().problems
    assert "quorate tx list" in problem.remedy


@pytest.mark.parametrize("is_quick", [False, True])
def test_only_a_quick_task_is_reported_when_it_hangs(task: Task, is_quick: bool) -> None:
    with mock.patch.object(background_threads, "STALL_S", -1):
        task.start(is_quick=is_quick)
    assert task.reasons() == [HealthReason.STALLED] * is_quick


def test_stop_ends_the_problems_of_a_thread_that_hangs_and_ignores_its_late_failure(
    task: Task, caplog: pytest.LogCaptureFixture
) -> None:
    task.start()
    task.next_call(OSError())
    task.threads.stop()
    assert task.reasons() == []
    caplog.clear()
    task.end_call(Unavailable("the client is closed"))
    task.thread.join(HANG_S)
    assert not caplog.records


def test_a_thread_ends_the_problems_that_it_has_reported_during_stop(task: Task) -> None:
    task.start()
    task.threads.stop()
    for indicator in task.threads._indicators:  # the thread had passed its check for `stop`
        indicator.report(HealthReason.STALLED, "cause", "remedy")
    task.end_call(OSError())  # a success would end one of the problems by itself
    task.thread.join(HANG_S)
    assert task.reasons() == []


def test_stop_waits_for_the_threads() -> None:
    threads = BackgroundThreads(HealthRegistry())
    with mock.patch.object(threading, "Thread") as thread:
        threads.repeat("task", HANG_S, print)
    threads.stop()
    thread().join.assert_called_once()


@pytest.mark.parametrize(
    ("results", "is_logged"),
    [
        ([None], False),
        ([True, True, False], False),
        ([OSError(), None], False),
        ([OSError()] * 2, True),
    ],
)
def test_a_task_runs_to_its_end_even_if_the_threads_are_stopped_at_once(
    results: list[object], is_logged: bool, caplog: pytest.LogCaptureFixture
) -> None:
    with mock.patch.object(background_threads, "START_WAIT_S", HANG_S):
        threads = BackgroundThreads(HealthRegistry())
    threads.repeat("task", HANG_S, step := mock.Mock(side_effect=results))
    threads.stop()
    assert step.call_count == len(results)
    assert ("left to the next coordinator" in caplog.text) == is_logged
