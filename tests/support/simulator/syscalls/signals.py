"""Replacements for the functions that start, signal, identify or end a process."""

import os
import signal
import subprocess
from collections.abc import Iterator
from typing import Any

from support.simulator.loop import CANNOT_SPAWN
from support.simulator.process import Process
from support.simulator.run_state import Simulation
from support.simulator.syscalls.patches import Patch, dispatch, refusal

_SPAWNERS = (
    (os, ("system", "fork", "forkpty", "posix_spawn", "posix_spawnp", "execv", "execve")),
    (subprocess.Popen, ("_execute_child",)),
)


def spawn_patches(simulation: Simulation) -> Iterator[Patch]:
    """Yield patches that forbid real subprocesses, which would ignore virtual time and faults."""
    import _posixsubprocess  # multiprocessing calls it; Windows lacks it

    for holder, names in (*_SPAWNERS, (_posixsubprocess, ("fork_exec",))):
        for name in names:
            yield holder, name, refusal(simulation, getattr(holder, name), CANNOT_SPAWN)


def process_patches(simulation: Simulation) -> Iterator[Patch]:
    """Yield patches that apply signals and exits to the simulated process, not to the test."""

    def handler(process: Process, number: int) -> Any:
        return process.signal_handlers.get(number, (signal.SIG_DFL,))[0]

    def handle(process: Process, number: int, by: Any) -> Any:
        former = handler(process, number)
        process.signal_handlers[number] = by, (number, None)
        if by == signal.SIG_DFL:
            del process.signal_handlers[number]
        return former

    def exit_now(process: Process, code: int) -> None:
        exited = SystemExit(code)
        process.exit(exited)
        raise exited

    yield signal, "signal", dispatch(simulation, signal.signal, handle)
    yield signal, "getsignal", dispatch(simulation, signal.getsignal, handler)
    yield os, "getpid", dispatch(simulation, os.getpid, lambda process: process.pid)
    yield (
        os,
        "kill",
        dispatch(simulation, os.kill, lambda process, *args: process.send_signal(*args)),
    )
    # Servers such as uvicorn exit by raising the signal that they caught.
    raised = dispatch(
        simulation, signal.raise_signal, lambda process, sig: process.send_signal(process.pid, sig)
    )
    yield signal, "raise_signal", raised
    yield os, "_exit", dispatch(simulation, os._exit, exit_now)
