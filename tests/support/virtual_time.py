"""Runs a test of a single object with timers, at once and without depending on the machine."""

import functools
from collections.abc import Callable, Coroutine
from typing import Any

from support.simulator import World, run_seed


def in_virtual_time(test: Callable[..., Coroutine[Any, Any, None]]) -> Callable[..., None]:
    """Turn a coroutine function into a test, whose parameters are fixtures.

    This is for tests without hosts or faults. Unlike `simulate`, it does not collect the garbage of
    the whole process, which takes far longer than such a test.
    """

    @functools.wraps(test)
    def run(**fixtures: Any) -> None:
        async def scenario(world: World) -> None:
            await test(**fixtures)

        if (error := run_seed(scenario, 0).error) is not None:
            raise error

    return run
