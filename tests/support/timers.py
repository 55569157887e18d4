"""Counts the timers of an object, to show that they do not accumulate."""

import asyncio
from typing import Any


def count_timers(owner: object, loop: Any = None) -> int:
    """Count the pending timers that call a method of `owner`, by default in the running loop."""
    loop = loop or asyncio.get_running_loop()
    callbacks = [timer._callback for timer in loop._scheduled if not timer.cancelled()]
    return sum(getattr(callback, "__self__", None) is owner for callback in callbacks)
