"""The threads in which a coordinator runs recovery and garbage collection."""

from __future__ import annotations

import logging
import threading
import time
from collections.abc import Callable

log = logging.getLogger("quorate")

STOP_WAIT_S = 2.0


class BackgroundThreads:
    """Runs periodic tasks, each in its own thread, so that one that hangs cannot delay another."""

    def __init__(self) -> None:
        self._stopped = threading.Event()
        self._threads: list[threading.Thread] = []

    def repeat(self, name: str, interval_s: float, step: Callable[[], object]) -> None:
        """Call `step` every `interval_s` seconds until `stop`, even if it raises."""
        thread = threading.Thread(
            target=self._loop, args=(name, interval_s, step), name=f"quorate {name}", daemon=True
        )
        self._threads.append(thread)
        thread.start()

    def stop(self) -> None:
        """Stop the threads, and wait at most `STOP_WAIT_S` for any that hang in a database."""
        self._stopped.set()
        deadline = time.monotonic() + STOP_WAIT_S
        for thread in self._threads:
            thread.join(max(0, deadline - time.monotonic()))

    def _loop(self, name: str, interval_s: float, step: Callable[[], object]) -> None:
        is_failing = False
        while not self._stopped.wait(interval_s):
            try:
                step()
            except Exception as error:
                if not (is_failing or self._stopped.is_set()):
                    log.warning("%s failed and will be retried: %s", name, error)
                is_failing = True
            else:
                is_failing = False
