"""Runs a scenario once for each seed, and reports the first seed that fails."""

import contextlib
import functools
import gc
import os
import sys
from collections.abc import Callable, Iterable, Iterator
from typing import Any, overload

from quorate._util.introspection import signature_of
from quorate.errors import UsageError
from support.simulator.event_queue import SimulationError
from support.simulator.programs import Program
from support.simulator.shrinker import shrink
from support.simulator.single_run import LIMIT_S, SeedRun, run_seed

__tracebackhide__ = True  # pytest shows the user's code only
SEEDS = 100
EVENTS_SHOWN = 30
SEED_VARIABLE = "QUORATE_SEED"


class Failed(AssertionError):
    """A scenario failed with some seed."""


@overload
def simulate[T](
    scenario: Program[T], *, seeds: int | Iterable[int] = SEEDS, limit_s: float = LIMIT_S
) -> list[SeedRun[T]]: ...


@overload
def simulate(
    scenario: None = None, *, seeds: int | Iterable[int] = SEEDS, limit_s: float = LIMIT_S
) -> Callable[[Program[object]], Callable[..., None]]: ...


def simulate[T](
    scenario: Program[T] | None = None,
    *,
    seeds: int | Iterable[int] = SEEDS,
    limit_s: float = LIMIT_S,
) -> Any:
    """Run a scenario once with each seed, or turn the scenario into a test that does so.

    If $QUORATE_SEED is set, as a failure report suggests, only that run is reproduced.

    Args:
        scenario: A coroutine function that takes a `World`. Leave it out to get a decorator.
        seeds: The seeds to run, or a number n for ``range(n)``.
        limit_s: Virtual seconds after which an unfinished scenario fails.

    Returns:
        The runs. Without `scenario`, a decorator that turns a scenario into a pytest test, whose
        parameters after `world` are fixtures.

    Raises:
        Failed: For the first seed with which the scenario, or a program in it, fails. The message
            lists the faults that cause the failure, and the command that reproduces it.
        UsageError: If `simulate` is used as a decorator without parentheses.

    Example:
        >>> import asyncio
        >>> from support.simulator import World, simulate
        >>> async def greet(reader, writer) -> None:
        ...     writer.write(b"hello")
        ...     writer.close()
        >>> async def serve() -> None:
        ...     server = await asyncio.start_server(greet, "0.0.0.0", 8080)
        ...     await server.serve_forever()
        >>> async def scenario(world: World) -> bytes:
        ...     world.host("server").run(serve)
        ...     await asyncio.sleep(1)
        ...     reader, writer = await asyncio.open_connection("server", 8080)
        ...     return await reader.read()
        >>> [run.result for run in simulate(scenario, seeds=2)]
        [b'hello', b'hello']
    """
    if scenario is None:
        return functools.partial(_as_test, seeds=seeds, limit_s=limit_s)
    if getattr(scenario, "__name__", "").startswith("test") and _collects_tests(scenario):
        raise UsageError(
            f"{scenario.__name__} must be decorated with `@simulate()`, with parentheses"
        )

    runs = []
    with _frozen_heap():
        for seed, only in _seeds_to_run(range(seeds) if isinstance(seeds, int) else seeds):
            run = run_seed(scenario, seed, only, limit_s)
            if run.error is not None:
                again = functools.partial(run_seed, scenario, seed, limit_s=limit_s)
                small, kept = shrink(again, run, only)
                why = small.error
                if isinstance(why, SimulationError):  # the report already includes it
                    why = why.__cause__
                raise Failed(_report(small, kept)) from why
            runs.append(run)
            gc.collect()
    return runs


def _collects_tests[T](scenario: Program[T]) -> bool:
    """Return whether pytest is importing the scenario's module in order to collect its tests."""
    is_collecting = "pytest" in sys.modules and "PYTEST_CURRENT_TEST" not in os.environ
    return is_collecting and scenario.__module__ != "__main__"  # pytest never collects a script


def _as_test[T](scenario: Program[T], **options: Any) -> Callable[..., None]:
    """Wrap a scenario as a test function or method. Parameters after `world` are fixtures."""

    @functools.wraps(scenario)
    def test(*self: Any, **fixtures: Any) -> None:
        simulate(functools.partial(scenario, *self, **fixtures), **options)

    signature = signature_of(scenario)
    names = getattr(getattr(scenario, "__code__", None), "co_names", ())
    if "caplog" in signature.parameters and "set_level" not in names:  # set_level has an effect
        raise UsageError("caplog cannot capture a simulation's log; use world.events instead")
    kept = list(signature.parameters.values())[1:]  # pytest itself drops the `self` of a method
    test.__signature__ = signature.replace(parameters=kept)  # type: ignore[attr-defined]
    return test


def _seeds_to_run(seeds: Iterable[int]) -> Iterator[tuple[int, frozenset[int] | None]]:
    """Yield each seed to run, with the numbers of the faults to inject, or None for all faults.

    If $QUORATE_SEED is set, it replaces `seeds`. Its format is `SEED` or `SEED:FAULT,FAULT,…`.
    """
    asked = os.environ.get(SEED_VARIABLE)
    if asked is None:
        yield from ((seed, None) for seed in seeds)
    else:
        seed, colon, kept = asked.partition(":")
        yield int(seed), frozenset(map(int, kept.split(",") if kept else ())) if colon else None


@contextlib.contextmanager
def _frozen_heap() -> Iterator[None]:
    """Speed up garbage collection between runs, by excluding all objects that already exist."""
    gc.freeze()
    try:
        yield
    finally:
        gc.unfreeze()


def _report[T](run: SeedRun[T], kept: frozenset[int]) -> str:
    lines = [f"seed {run.seed} fails after {run.seconds:.2f} s: {_describe(run.error)}"]
    if kept:
        lines.append("the faults that cause it:")
    lines += [f"  {fault.at_s:.4f} s  {fault}" for fault in run.faults if fault.number in kept]

    # A run that is being repeated is shown in full.
    events = run.events if SEED_VARIABLE in os.environ else run.events[-EVENTS_SHOWN:]
    lines += ["what happened last:", *(f"  {event}" for event in events)]

    seed = f"{run.seed}:{','.join(map(str, sorted(kept)))}" if run.faults else str(run.seed)
    test = os.environ.get("PYTEST_CURRENT_TEST", "").rpartition(" ")[0]
    command = f"python -m pytest '{test}'" if test else "and the same command"
    if sets := os.environ.get("PYTHONHASHSEED"):  # the hash seed determines the order of sets
        command = f"PYTHONHASHSEED={sets} {command}"
    return "\n".join([*lines, f"to reproduce: {SEED_VARIABLE}={seed} {command}"])


def _describe(error: BaseException | None) -> str:
    return str(error) if isinstance(error, SimulationError) else f"{type(error).__name__}: {error}"
