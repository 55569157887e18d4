"""The loop behind `Coordinator.retrying`: calls a function until its transaction commits."""

from __future__ import annotations

import asyncio
import functools
import inspect
import time
from collections.abc import Callable
from typing import Any

from quorate._util.backoff import Backoff
from quorate.service.sql.two_phase.errors import (
    Aborted,
    DatabaseUnsuitable,
    HeuristicMixed,
    InDoubt,
)
from quorate.service.sql.two_phase.global_transaction import (
    GlobalTransaction,
    has_inserted_key,
)

DELAY_MAX_S = 2.0


class _Attempts:
    """The retry state of one call of a decorated function."""

    def __init__(self, limit: int, backoff_s: float, key: str | None) -> None:
        self.key = key
        self._left = limit
        self._backoff = Backoff(2 * backoff_s, DELAY_MAX_S, jitter=(0, 1))  # `backoff_s` on average
        self._doubt: InDoubt | None = None

    def delay_after(self, error: Exception, transaction: GlobalTransaction) -> float:
        """Return the seconds to wait before the next attempt, or raise the call's final error."""
        self._left -= 1
        if has_inserted_key(transaction):
            self._doubt = None
        if isinstance(error, InDoubt):
            self._doubt = error
        if self._left and self._is_worth_retrying(error):
            return self._backoff.next_delay_s()
        if self._doubt in (None, error) or isinstance(error, HeuristicMixed):
            raise error
        raise self._doubt from error  # this attempt failed, but an earlier one may commit

    def _is_worth_retrying(self, error: Exception) -> bool:
        if isinstance(error, DatabaseUnsuitable | HeuristicMixed):
            return False
        if self._doubt is not None:
            # An earlier attempt may have committed. Without a key, a retry could apply it twice.
            return self.key is not None
        return isinstance(error, Aborted)


def with_retries(
    function: Callable[..., Any],
    begin: Callable[..., GlobalTransaction],
    limit: int,
    backoff_s: float,
    key_of: Callable[..., str] | None,
) -> Callable[..., Any]:
    """Wrap a function or coroutine function whose first parameter is the transaction."""

    def attempts_for(*args: Any, **kwargs: Any) -> _Attempts:
        return _Attempts(limit, backoff_s, key_of(*args, **kwargs) if key_of else None)

    def call(*args: Any, **kwargs: Any) -> Any:
        attempts = attempts_for(*args, **kwargs)
        while True:
            transaction = begin(key=attempts.key)
            result = None
            try:
                with transaction:
                    result = function(transaction, *args, **kwargs)
            except Exception as error:
                time.sleep(attempts.delay_after(error, transaction))
            else:
                return None if transaction.repeated else result

    async def call_async(*args: Any, **kwargs: Any) -> Any:
        attempts = attempts_for(*args, **kwargs)
        while True:
            transaction = begin(key=attempts.key)
            result = None
            try:
                async with transaction:
                    result = await function(transaction, *args, **kwargs)
            except Exception as error:
                await asyncio.sleep(attempts.delay_after(error, transaction))
            else:
                return None if transaction.repeated else result

    return functools.wraps(function)(call_async if inspect.iscoroutinefunction(function) else call)
