"""Imitates a machine that has just woken from sleep."""

from contextlib import AbstractContextManager
from unittest import mock

from quorate._util import clock


def after_sleep(seconds: float) -> AbstractContextManager[object]:
    """Advance the boot clock, but not the clock of event loops, for a `with` block."""
    now = clock.now
    return mock.patch.object(clock, "now", side_effect=lambda: now() + seconds)
