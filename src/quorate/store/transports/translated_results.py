"""Translates the result of a request that was rewritten before it was sent."""

import asyncio
import functools
from collections.abc import Callable
from typing import Any

from quorate.store.api.errors import OutcomeUnknown, outcome_of
from quorate.store.api.results import WriteResult


def translated_result[T](
    source: asyncio.Future[Any], translate: Callable[[Any], T]
) -> asyncio.Future[T]:
    """Return a future for the translated result of `source`. Cancelling it cancels `source`."""
    target: asyncio.Future[T] = source.get_loop().create_future()

    def finish(_: object) -> None:
        if source.cancelled():
            target.cancel()
            return
        error = source.exception()
        if target.done():
            return
        if isinstance(error, OutcomeUnknown):
            error = translated_error(error, translate)
        if error is not None:
            target.set_exception(error)
            return
        try:
            target.set_result(translate(source.result()))
        except Exception as malformed:  # otherwise the caller would wait forever
            target.set_exception(malformed)

    source.add_done_callback(finish)
    target.add_done_callback(lambda _: source.cancel())
    return target


def translated_error(error: OutcomeUnknown, translate: Callable[[Any], Any]) -> OutcomeUnknown:
    """Return a copy of an error, for which `resolve` translates the result, too."""
    return OutcomeUnknown(str(error), functools.partial(_resolve, error, translate))


async def _resolve(
    error: OutcomeUnknown, translate: Callable[[Any], Any], timeout_s: float | None
) -> WriteResult | None:
    try:
        result = await outcome_of(error, timeout_s)
    except OutcomeUnknown as again:
        raise translated_error(again, translate) from None
    return None if result is None else translate(result)
