"""Simulated thread pools."""

from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from functools import partial
from typing import Any

from support.simulator.host_os import Machine


def settle(future: Any, result: Any, error: BaseException | None) -> None:
    """Give a future its result, or an error, unless it was cancelled."""
    if future.done():
        return
    if error is None:
        future.set_result(result)
    else:
        future.set_exception(error)


class Pools:
    """The thread pools of one process, with the time until which each thread is busy."""

    def __init__(self, host: Machine) -> None:
        self._host = host
        self._ends: dict[Any, list[float]] = {}

    def free_from(self, pool: Any, now: float) -> float:
        """Return the earliest time, from `now` on, at which `pool` has a free thread."""
        ends = self._ends.get(pool, [])
        ends[:] = sorted(end for end in ends if end > now)
        threads = getattr(pool, "_max_workers", len(ends) + 1)  # no limit: always one more
        return ends[-threads] if len(ends) >= threads else now

    def call(
        self, pool: Any, future: Any, func: Callable[..., Any], *args: Any, **options: Any
    ) -> Callable[[], None]:
        """Call `func` now, as if a thread of `pool` ran it.

        Returns a callback that passes the result or the exception of the call to `future`.
        """
        begins = pool not in self._ends
        ends = self._ends.setdefault(pool, [])
        try:
            if begins and isinstance(pool, ThreadPoolExecutor):
                pool._create_worker_context().initialize()
            return partial(settle, future, func(*args, **options), None)
        except BaseException as error:
            return partial(settle, future, None, error)
        finally:
            ends.append(self._host.now)
