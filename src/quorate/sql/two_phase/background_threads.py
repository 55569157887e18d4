"""The threads in which a coordinator runs recovery and garbage collection."""

import contextlib
import logging
import math
import threading
import time
from collections.abc import Callable, Iterator

from quorate._util.backoff import Backoff
from quorate.sql.two_phase.errors import ParticipantError
from quorate.store.api.errors import ServiceError
from quorate.store.health.problems import HealthReason, missing_table_remedy
from quorate.store.health.registry import STALL_S, HealthIndicator, HealthRegistry

log = logging.getLogger("quorate")

START_WAIT_S = 3.0
"""How long after their start the first runs of the tasks may delay the program."""
STOP_WAIT_S = 2.0
REMEDY = "check the database with `quorate doctor URL`, and the store with `quorate doctor`"


class BackgroundThreads:
    """Runs periodic tasks, each in its own thread, so that one that hangs cannot delay another.

    Each task also runs at the start, because a process may end before any interval has passed.
    """

    def __init__(self, health: HealthRegistry) -> None:
        self._health = health
        self._indicators: list[HealthIndicator] = []
        self._stopped = threading.Event()
        self._threads: list[threading.Thread] = []
        self._first_runs: list[threading.Event] = []
        self._start_deadline = time.monotonic() + START_WAIT_S
        self._installed_at = -math.inf

    def repeat(
        self, name: str, interval_s: float, step: Callable[[], object], *, is_quick: bool = False
    ) -> None:
        """Call `step` now and every `interval_s` seconds until `stop`, and report its failures.

        At the start, `step` is called again for as long as it returns True, up to START_WAIT_S.
        With `is_quick`, a call that takes longer than STALL_S is reported, too.
        """
        failure, progress = self._health.indicator(name), self._health.indicator(name)
        self._indicators += failure, progress

        first_run = threading.Event()
        self._first_runs.append(first_run)

        def expect_progress() -> None:
            if is_quick:
                cause = "a database, a participant or the store does not respond"
                progress.expect_progress(HealthReason.STALLED, cause, REMEDY, interval_s + STALL_S)

        def loop() -> None:
            expect_progress()
            is_owed = not self._run_first(name, step)
            first_run.set()
            while not self._stopped.wait(interval_s):
                is_owed = False
                expect_progress()
                self._attempt(step, failure)
                self._health.review()
            if is_owed:
                self._run_last(name, step)
            failure.close()  # `stop` may have given up waiting for this thread
            progress.close()

        thread = threading.Thread(target=loop, name=f"quorate {name}", daemon=True)
        self._threads.append(thread)
        thread.start()

    @contextlib.contextmanager
    def installing(self) -> Iterator[None]:
        """Report no failure of a run that overlaps this block, which creates what it may miss."""
        try:
            self._installed_at = math.inf
            yield
        finally:
            self._installed_at = time.monotonic()

    def wait_for_first_runs(self) -> None:
        """Wait until each task has run once, but at most until START_WAIT_S after the start."""
        for first_run in self._first_runs:
            first_run.wait(max(0, self._start_deadline - time.monotonic()))

    def stop(self) -> None:
        """Stop the threads after their first runs. Wait only briefly for any that hang."""
        self._stopped.set()
        deadline = max(time.monotonic() + STOP_WAIT_S, self._start_deadline)
        for thread in self._threads:
            thread.join(max(0, deadline - time.monotonic()))
        for indicator in self._indicators:
            indicator.close()

    def _run_first(self, name: str, step: Callable[[], object]) -> bool:
        """Run a task at the start, and return whether that has succeeded."""
        backoff = Backoff(0.02, 0.2)
        try:
            while step() is True and time.monotonic() < self._start_deadline:
                time.sleep(backoff.next_delay_s())
        except Exception as error:
            # This is not a problem yet, because the program may be about to call `install`.
            log.debug("%s failed at the start, and will be retried: %s", name, error)
            return False
        return True

    def _run_last(self, name: str, step: Callable[[], object]) -> None:
        """Retry a task that failed at the start, in a process that ends before the next run."""
        try:
            step()
        except Exception as error:
            log.warning("%s failed, and is left to the next coordinator: %s", name, error)

    def _attempt(self, step: Callable[[], object], failure: HealthIndicator) -> None:
        began_at = time.monotonic()
        try:
            step()
        except Exception as error:
            if self._stopped.is_set() or began_at < self._installed_at:
                return
            cause = f"failed and will be retried: {error}"
            if isinstance(error, ServiceError):
                failure.report_error(error, "failed and will be retried")
            elif isinstance(error, ParticipantError):
                remedy = "repair the participant; `quorate tx list` shows what waits for it"
                failure.report(HealthReason.RECOVERY_FAILING, cause, remedy)
            elif how_to_create := missing_table_remedy(error):
                failure.report(HealthReason.MISSING_TABLE, cause, how_to_create)
            else:
                failure.report(HealthReason.RECOVERY_FAILING, cause, REMEDY)
        else:
            failure.recover()
