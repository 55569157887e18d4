"""Run a scenario once for each seed, and report the first failure."""

from __future__ import annotations

import asyncio
import contextlib
import functools
import gc
import inspect
import os
import re
import shutil
import signal
import sys
import tempfile
import threading
import time
import traceback
from collections import Counter
from collections.abc import Callable, Iterable, Iterator
from pathlib import Path
from types import FrameType
from typing import Any, Generic, TypeVar, overload

import msgspec

from quorate.errors import UsageError
from quorate.testing import syscalls
from quorate.testing.faults import Fault
from quorate.testing.host import Program
from quorate.testing.kernel import Event, SimulationError
from quorate.testing.module_state import restored
from quorate.testing.world import SCENARIO, World

__tracebackhide__ = True  # pytest shows the user's code only
T = TypeVar("T")
SEEDS = 100
LIMIT_S = 3600.0
BLOCKED_S = 10.0  # the most processor time that a program may use without yielding
SHRINK_RUNS_MAX = 60
SHRINK_S = 120.0  # a program that blocks is found only after BLOCKED_S
EVENTS_SHOWN = 30
VARIABLE = "QUORATE_SEED"
_MEMORY = Path("/dev/shm")
_ALONE = threading.RLock()  # system calls are replaced for all threads at once
_NOT_OF_USERS = sys.stdlib_module_names | {"quorate"}


class Run(msgspec.Struct, Generic[T], frozen=True):
    """One run of a scenario: what it returned or raised, and what happened."""

    seed: int
    result: T | None
    error: BaseException | None
    seconds: float
    digest: str
    faults: list[Fault]
    struck: Counter[str]
    events: list[Event]


class Failed(AssertionError):
    """A scenario failed with some seed."""


def run_seed(
    scenario: Program[T],
    seed: int,
    only: frozenset[int] | None = None,
    limit_s: float = LIMIT_S,
) -> Run[T]:
    """Run a scenario with one seed. `only` limits the random faults to those numbers."""
    if _ALONE._is_owned():  # type: ignore[attr-defined]
        raise UsageError("a simulation cannot run within another")
    with _ALONE, _outside():
        where = _MEMORY if os.access(_MEMORY, os.W_OK) else None
        directory = Path(tempfile.mkdtemp(prefix="quorate-", dir=where))
        world = World(seed, directory, only)
        result, error, collects = None, None, gc.isenabled()
        gc.disable()  # it would run at different times in different runs
        try:
            with (
                contextlib.chdir("."), restored(scenario, world), syscalls.installed(world),
                contextlib.closing(world),
            ):  # fmt: skip
                try:
                    with _watched(world):
                        result = world.run(scenario, limit_s)
                except _failures() as raised:
                    if type(raised).__name__ == "XFailed":  # pytest.xfail, which is no failure
                        raise
                    error = raised
                return Run(
                    seed, result, error, world.now, world.digest(), world.faults, world.struck,
                    list(world.events),
                )  # fmt: skip
        finally:
            if collects:
                gc.enable()
            shutil.rmtree(directory, ignore_errors=True)


@contextlib.contextmanager
def _outside() -> Iterator[None]:
    """If a coroutine starts the simulation, leave its event loop until the simulation ends."""
    loop = asyncio._get_running_loop()
    task = None if loop is None else asyncio.current_task(loop)
    if loop is not None and task is not None:
        asyncio.tasks._leave_task(loop, task)
    asyncio._set_running_loop(None)
    try:
        yield
    finally:
        asyncio._set_running_loop(loop)
        if loop is not None and task is not None:
            asyncio.tasks._enter_task(loop, task)


def _failures() -> tuple[type[BaseException], ...]:
    """The exceptions that fail a scenario. Those of pytest.fail and pytest.raises are no subclass
    of Exception."""
    pytest = sys.modules.get("pytest")
    of_pytest = () if pytest is None else (pytest.fail.Exception,)
    return Exception, asyncio.CancelledError, *of_pytest


class _Blocked(BaseException):
    """Raised in a program that blocks. Not an Exception, so that few programs catch it."""


@contextlib.contextmanager
def _watched(world: World) -> Iterator[None]:
    """End the run when a program blocks its event loop for BLOCKED_S, whether it is computing or
    waiting for something outside the simulation."""
    if threading.current_thread() is not threading.main_thread():
        yield  # only the main thread gets signals
        return
    timers = {signal.SIGVTALRM: signal.ITIMER_VIRTUAL}
    if not signal.getitimer(signal.ITIMER_REAL)[0]:  # otherwise the test has a timeout of its own
        timers[signal.SIGALRM] = signal.ITIMER_REAL
    seen = {int(number): (world.trail, 0.0) for number in timers}

    def look(number: int, frame: FrameType | None) -> None:
        host, spent_s, (trail, before_s) = world.current, time.process_time(), seen[number]
        seen[number] = world.trail, spent_s
        if number == signal.SIGALRM and (spent_s - before_s > BLOCKED_S / 10 or _debugs(frame)):
            return
        if host is not None and host.name != SCENARIO and world.trail == trail:
            where = f" at {frame.f_code.co_filename}:{frame.f_lineno}" if frame else ""
            world.fail(host.name, None, f"a program blocks its event loop{where}")
            raise _Blocked

    handlers = {number: signal.signal(number, look) for number in timers}
    for timer in timers.values():
        signal.setitimer(timer, BLOCKED_S, BLOCKED_S)
    try:
        yield
    except _Blocked:
        assert world.error is not None
        raise world.error from None
    finally:
        for number, timer in timers.items():
            signal.setitimer(timer, 0)
            signal.signal(number, handlers[number])


def _debugs(frame: FrameType | None) -> bool:
    """Whether a program is stopped in a debugger."""
    names = {each.f_globals.get("__name__") for each, _ in traceback.walk_stack(frame)}
    return not names.isdisjoint(("bdb", "pydevd"))


@overload
def simulate(
    scenario: Program[T], *, seeds: int | Iterable[int] = SEEDS, limit_s: float = LIMIT_S
) -> list[Run[T]]: ...


@overload
def simulate(
    scenario: None = None, *, seeds: int | Iterable[int] = SEEDS, limit_s: float = LIMIT_S
) -> Callable[[Program[object]], Callable[..., None]]: ...


def simulate(
    scenario: Program[T] | None = None,
    *,
    seeds: int | Iterable[int] = SEEDS,
    limit_s: float = LIMIT_S,
) -> Any:
    """Run `scenario(world)` once with each seed, and return the runs.

    Raises Failed for the first seed with which the scenario, or a program in it, fails. The error
    says which faults cause the failure, and how to repeat it. Without a scenario, returns a
    decorator that turns a scenario into a test.
    """
    if scenario is None:
        return functools.partial(_as_test, seeds=seeds, limit_s=limit_s)
    if getattr(scenario, "__name__", "").startswith("test") and _collects_tests(scenario):
        raise UsageError(f"{scenario.__name__} is not a test yet: put `@simulate()` before it")
    runs = []
    with _collected():
        for seed, only in _asked(range(seeds) if isinstance(seeds, int) else seeds):
            run = run_seed(scenario, seed, only, limit_s)
            if run.error is not None:
                again = functools.partial(run_seed, scenario, seed, limit_s=limit_s)
                small, kept = _shrink(again, run, only)
                why = small.error
                if isinstance(why, SimulationError):  # the report already includes it
                    why = why.__cause__
                raise Failed(_report(small, kept)) from why
            runs.append(run)
            gc.collect()
    return runs


def _collects_tests(scenario: Program[T]) -> bool:
    """Whether pytest looks for tests in the module of a scenario."""
    is_there = "pytest" in sys.modules and "PYTEST_CURRENT_TEST" not in os.environ
    return is_there and scenario.__module__ != "__main__"  # a script


def _as_test(scenario: Program[T], **options: Any) -> Callable[..., None]:
    """A test function or method that simulates a scenario. Parameters after `world` are
    fixtures."""

    @functools.wraps(scenario)
    def test(*self: Any, **fixtures: Any) -> None:
        simulate(functools.partial(scenario, *self, **fixtures), **options)

    signature = inspect.signature(scenario)
    names = getattr(getattr(scenario, "__code__", None), "co_names", ())
    if "caplog" in signature.parameters and "set_level" not in names:  # set_level has an effect
        raise UsageError("caplog does not see a simulation's log: use world.events, or the report")
    kept = list(signature.parameters.values())[1:]  # pytest itself drops the `self` of a method
    test.__signature__ = signature.replace(parameters=kept)  # type: ignore[attr-defined]
    return test


def _asked(seeds: Iterable[int]) -> Iterator[tuple[int, frozenset[int] | None]]:
    """The seeds to run: those given, or the one in $QUORATE_SEED."""
    asked = os.environ.get(VARIABLE)
    if asked is None:
        yield from ((seed, None) for seed in seeds)
    else:
        seed, colon, kept = asked.partition(":")
        yield int(seed), frozenset(map(int, kept.split(",") if kept else ())) if colon else None


@contextlib.contextmanager
def _collected() -> Iterator[None]:
    """Speed up garbage collection between runs: it skips all objects that existed before."""
    gc.collect()
    gc.freeze()
    try:
        yield
    finally:
        gc.unfreeze()


def _shrink(
    again: Callable[..., Run[T]], run: Run[T], only: frozenset[int] | None
) -> tuple[Run[T], frozenset[int]]:
    """Find a run that fails in the same way with as few random faults as possible."""
    kept = frozenset(fault.number for fault in run.faults)
    if only is not None:
        return run, only & kept
    size, runs, until = max(len(kept) // 2, 1), 0, time.monotonic() + SHRINK_S
    while kept and runs < SHRINK_RUNS_MAX:
        before, order = kept, sorted(kept, reverse=True)
        for start in range(0, len(order), size):
            if time.monotonic() > until:
                return run, kept
            fewer, runs = kept - set(order[start : start + size]), runs + 1
            smaller = again(fewer)
            if _kind(smaller.error) == _kind(run.error):
                run, kept = smaller, fewer
        if size == 1 and kept == before:
            break
        size = max(size // 2, 1)
    return run, kept


def _kind(error: BaseException | None) -> object:
    """What distinguishes failures: the type of the error, and the line of the test or program."""
    if isinstance(error, SimulationError):
        if error.__cause__ is None:  # it has not ended, or a program blocks
            return re.sub(r"[\d.]+", "", str(error))
        error = error.__cause__
    while isinstance(error, BaseExceptionGroup):  # otherwise all errors from a TaskGroup look alike
        error = error.exceptions[0]
    trace = None if error is None else error.__traceback__
    lines = [
        (frame.f_code.co_filename, line)
        for frame, line in traceback.walk_tb(trace)
        if frame.f_globals.get("__name__", "").partition(".")[0] not in _NOT_OF_USERS
    ]
    return type(error), lines[-1:]


def _report(run: Run[T], kept: frozenset[int]) -> str:
    lines = [f"seed {run.seed} fails after {run.seconds:.2f} s: {_name(run.error)}"]
    lines += ["the faults that cause it:"] * bool(kept)
    lines += [f"  {fault.at_s:.4f} s  {fault}" for fault in run.faults if fault.number in kept]
    # A run that is being repeated is shown in full.
    events = run.events if VARIABLE in os.environ else run.events[-EVENTS_SHOWN:]
    lines += ["what happened last:", *(f"  {event}" for event in events)]
    seed = f"{run.seed}:{','.join(map(str, sorted(kept)))}" if run.faults else str(run.seed)
    test = os.environ.get("PYTEST_CURRENT_TEST", "").rpartition(" ")[0]
    command = f"python -m pytest '{test}'" if test else "and the same command"
    if sets := os.environ.get("PYTHONHASHSEED"):  # it decides the order of sets
        command = f"PYTHONHASHSEED={sets} {command}"
    return "\n".join([*lines, f"to repeat it: {VARIABLE}={seed} {command}"])


def _name(error: BaseException | None) -> str:
    return str(error) if isinstance(error, SimulationError) else f"{type(error).__name__}: {error}"
