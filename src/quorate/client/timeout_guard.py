"""Explains what to pass to a method that has no `timeout`, although most other methods do."""

import functools
import inspect
from collections.abc import Callable
from typing import Any, cast

from quorate.errors import InvalidType


def rejects_timeout[F: Callable[..., Any]](method: F) -> F:
    """Decorate a method with a `wait` parameter, so that the error for `timeout=` names it."""
    message = f"{method.__name__}() has no argument 'timeout'; pass wait= to limit the waiting time"
    if "ttl" in (method.__kwdefaults__ or ()):  # a signature would load the annotated classes
        message += ", or ttl= for the time after which the lock of a dead process expires"

    @functools.wraps(method)
    def call(*args: Any, **kwargs: Any) -> Any:
        if "timeout" in kwargs:
            raise InvalidType(message)
        try:
            return method(*args, **kwargs)
        except Exception as error:  # keep this frame out of the traceback of a user's condition
            error.__traceback__ = error.__traceback__ and error.__traceback__.tb_next
            raise

    return cast(
        "F", inspect.markcoroutinefunction(call) if inspect.iscoroutinefunction(method) else call
    )
