"""The threads in which a coordinator runs recovery and garbage collection."""

from __future__ import annotations

import threading
import time
from collections.abc import Callable

from quorate.service.api.errors import ServiceError
from quorate.service.health.problems import HealthReason, missing_table_remedy
from quorate.service.health.registry import STALL_S, HealthIndicator, HealthRegistry
from quorate.service.sql.two_phase.errors import ParticipantError

STOP_WAIT_S = 2.0
REMEDY = "check the database with `quorate doctor URL`, and the store with `quorate doctor`"


class BackgroundThreads:
    """Runs periodic tasks, each in its own thread, so that one that hangs cannot delay another."""

    def __init__(self, health: HealthRegistry) -> None:
        self._health = health
        self._indicators: list[HealthIndicator] = []
        self._stopped = threading.Event()
        self._threads: list[threading.Thread] = []

    def repeat(
        self, name: str, interval_s: float, step: Callable[[], object], *, is_quick: bool = False
    ) -> None:
        """Call `step` every `interval_s` seconds until `stop`, and report its failures.

        With `is_quick`, a call that takes longer than STALL_S is reported, too.
        """
        failure, progress = self._health.indicator(name), self._health.indicator(name)
        self._indicators += failure, progress

        def loop() -> None:
            while not self._stopped.wait(interval_s):
                if is_quick:
                    cause = "a database, a participant or the store does not respond"
                    progress.expect_progress(
                        HealthReason.STALLED, cause, REMEDY, interval_s + STALL_S
                    )
                self._attempt(step, failure)
                self._health.review()
            failure.close()  # `stop` may have given up waiting for this thread
            progress.close()

        thread = threading.Thread(target=loop, name=f"quorate {name}", daemon=True)
        self._threads.append(thread)
        thread.start()

    def stop(self) -> None:
        """Stop the threads, and wait at most `STOP_WAIT_S` for any that hang in a database."""
        self._stopped.set()
        deadline = time.monotonic() + STOP_WAIT_S
        for thread in self._threads:
            thread.join(max(0, deadline - time.monotonic()))
        for indicator in self._indicators:
            indicator.close()

    def _attempt(self, step: Callable[[], object], failure: HealthIndicator) -> None:
        try:
            step()
        except Exception as error:
            if self._stopped.is_set():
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
