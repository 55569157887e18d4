"""Spreads work over the processes of this machine or of a Dask cluster.

Results come in the order of the work, so nothing depends on which process did what, or when.
"""

import importlib
import multiprocessing
import os
import signal
import threading
from collections.abc import Callable, Generator, Iterator, Sequence
from concurrent.futures import BrokenExecutor, Executor, Future, ProcessPoolExecutor
from contextlib import contextmanager
from typing import Any
from weakref import WeakSet

from quorate._util import terminal
from quorate.errors import UsageError

CONNECT_S = 5
AHEAD = 64
"""The most pieces of work that are submitted ahead. A small number keeps cancellation quick."""

_failed_executors: WeakSet[Executor] = WeakSet()
"""The executors about which the user has been warned."""


def spread[W, R](
    function: Callable[[W], R], work: Sequence[W], executor: Executor | None
) -> Generator[R]:
    """Apply `function` to each piece of work, in order; without an executor, in this process.

    Work that fails in another process is repeated in this one, with a warning if it then succeeds.
    Closing the generator cancels the work that has not begun.
    """
    if executor is None:
        yield from map(function, work)
        return
    futures: list[Future[R]] = []
    try:
        for at in range(len(work)):
            while len(futures) < min(at + AHEAD, len(work)):
                futures.append(executor.submit(function, work[len(futures)]))
            try:
                result = futures[at].result()
            except Exception as error:
                if isinstance(error, BrokenExecutor) and error.__cause__ is None:
                    raise  # a process was killed
                # An error in the work itself is raised again here, with its line in the traceback.
                result = function(work[at])
                _warn_once(executor, error)
            yield result
    finally:
        for future in futures:
            future.cancel()


def _warn_once(executor: Executor, error: Exception) -> None:
    if executor not in _failed_executors:
        _failed_executors.add(executor)
        terminal.warn(
            f"A worker failed with {type(error).__name__}: {error}. The work that fails on a "
            "worker is run in this process instead, which is slower. Check that each worker has "
            "the same version of Quorate, and a copy of your files in its current directory."
        )


@contextmanager
def executor_for(
    jobs: int = 1, dask: str | None = None, begin: Callable[[], object] = int
) -> Iterator[Executor | None]:
    """Start processes for `campaign`, for the duration of a `with` block.

    Args:
        jobs: The number of local processes.
        dask: The address of the scheduler of a Dask cluster, to use instead of local processes.
        begin: Called first in each local process.

    Yields:
        The executor, or None for a single job.

    Raises:
        UsageError: If Dask is not installed, or there is no such cluster.
    """
    if dask is not None:
        with _cluster(dask) as cluster:
            yield cluster
    elif jobs > 1:
        count = min(jobs, 4 * (os.cpu_count() or 1))  # the pool starts them all at once
        pool = ProcessPoolExecutor(count, initializer=_begin, initargs=(begin,))
        try:
            yield pool
        finally:
            pool.shutdown(cancel_futures=True)
    else:
        yield None


def _begin(begin: Callable[[], object]) -> None:
    """Make this process end with its parent. Only the parent handles interruptions."""
    signal.signal(signal.SIGINT, signal.SIG_IGN)
    threading.Thread(target=_end_with_parent, daemon=True).start()
    begin()


def _end_with_parent() -> None:
    parent = multiprocessing.parent_process()
    assert parent is not None
    parent.join()
    os._exit(1)


@contextmanager
def _cluster(address: str) -> Iterator[Executor]:
    try:
        distributed: Any = importlib.import_module("distributed")
    except ImportError:
        raise UsageError("a Dask cluster requires dask: pip install 'quorate[dask]'") from None
    try:
        client = distributed.Client(address, timeout=CONNECT_S)
    except (OSError, ValueError) as error:
        raise UsageError(f"cannot connect to a Dask scheduler at {address}: {error}") from None
    with client:
        if not client.scheduler_info()["workers"]:
            raise UsageError(
                f"the Dask scheduler at {address} has no workers: start one with `dask worker "
                f"{address}`"
            )
        yield client.get_executor(pure=False)
