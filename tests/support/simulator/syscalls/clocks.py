"""Replacements for the functions of `time`."""

import time
from collections.abc import Callable, Iterator
from functools import partial
from typing import Any

from quorate._util import clock
from quorate.errors import UsageError
from support.simulator.process import Process
from support.simulator.run_state import Simulation
from support.simulator.syscalls.patches import CANNOT_WAIT, Patch, dispatch


def _at(convert: Callable[[float], Any], process: Process, seconds: float | None = None) -> Any:
    return convert(process.wall() if seconds is None else seconds)


def clock_patches(simulation: Simulation) -> Iterator[Patch]:
    """Yield patches that read the clocks of the calling host, and sleep in virtual time."""

    def nanoseconds(read: Callable[[Process], float]) -> Callable[[Process], int]:
        return lambda process: int(read(process) * 1e9)

    def monotonic(process: Process) -> float:
        return process.monotonic()

    def wall(process: Process) -> float:
        return process.wall()

    def by_number(process: Process, number: int) -> float:
        return process.wall() if number == time.CLOCK_REALTIME else process.monotonic()

    for name, read in (("monotonic", monotonic), ("perf_counter", monotonic), ("time", wall)):
        yield time, name, dispatch(simulation, getattr(time, name), read)
        in_ns = f"{name}_ns"
        yield time, in_ns, dispatch(simulation, getattr(time, in_ns), nanoseconds(read))
    if hasattr(time, "clock_gettime"):  # Windows has none
        yield time, "clock_gettime", dispatch(simulation, time.clock_gettime, by_number)
        in_ns = dispatch(
            simulation, time.clock_gettime_ns, lambda *args: int(by_number(*args) * 1e9)
        )
        yield time, "clock_gettime_ns", in_ns

    yield time, "thread_time", dispatch(simulation, time.thread_time, Process.thread_time)

    for name in ("localtime", "gmtime", "ctime"):  # their default is the current time
        at = partial(_at, getattr(time, name))
        yield time, name, dispatch(simulation, getattr(time, name), at)
    local = time.localtime
    text = time.strftime
    formatted = dispatch(
        simulation, text, lambda process, form, at=None: text(form, at or _at(local, process))
    )
    yield time, "strftime", formatted

    def boot_id(process: Process) -> str:
        return f"{process.name} {process.machine.power_losses}"

    yield clock, "boot_id", dispatch(simulation, clock.boot_id, boot_id)

    def sleep(process: Process, seconds: float) -> None:
        if seconds < 0:
            raise ValueError("sleep length must be non-negative")
        process.machine.spend(seconds)
        if (
            process.in_thread and process.machine.now > simulation.queue.limit_s
        ):  # the thread is polling for something that cannot happen
            simulation.queue.fail(process.name, None, CANNOT_WAIT)
            raise UsageError(CANNOT_WAIT)

    yield time, "sleep", dispatch(simulation, time.sleep, sleep)
