"""Limits the CPU time that a tool spends on each object when it examines many users' objects.

Whoever may write an object can store any log and any schema. A megabyte of either can take hours to
interpret, and the operator would then learn nothing about the other objects.
"""

import asyncio
from collections.abc import Callable, Sequence
from typing import NamedTuple

from quorate._util.threads import THREADS
from quorate.errors import QuorateError
from quorate.recipes.objects.maintenance.cpu_limit import CpuLimitExceeded, call_with_cpu_limit
from quorate.store.api.items import Item


class CpuBudget(NamedTuple):
    """The CPU time for one object: a fixed part, and a part for each MiB that it stores."""

    base_s: float
    per_mib_s: float


REPLAY_BUDGET = CpuBudget(2.0, 0.1)
"""The budget for loading a snapshot, and applying the log."""


class ExaminationAborted(Exception):
    """An object could not be examined, which does not prove that it is damaged."""


async def examine[T](work: Callable[[], T], items: Sequence[Item], budget: CpuBudget | None) -> T:
    """Interpret the items of an object in a thread, so that the event loop keeps running.

    With a budget, this raises only QuorateError and ExaminationAborted.
    """
    loop = asyncio.get_running_loop()
    if budget is None:
        return await loop.run_in_executor(THREADS, work)
    size_mib = sum(len(item.value) for item in items) / 2**20
    limit_s = budget.base_s + budget.per_mib_s * size_mib
    return await loop.run_in_executor(THREADS, _call_within, work, limit_s)


def _call_within[T](work: Callable[[], T], limit_s: float) -> T:
    try:
        return call_with_cpu_limit(work, limit_s)
    except QuorateError:
        raise
    except CpuLimitExceeded:
        raise ExaminationAborted(f"it needs more than {limit_s:.1f} s of CPU time") from None
    except Exception as error:
        raise ExaminationAborted(f"reading it has raised {error!r:.200}") from error
