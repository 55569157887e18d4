"""Measures ordinary methods on a replicated object, and the same methods on a plain instance.

The figures are the CPU time and the memory of the calling process, on a folder. Each kind of field
and of record is measured in a new process, which opens an object that another process has filled.

To run it: `make bench PART=objects-methods`. ARGS=--help lists the options.
"""

import argparse
import gc
import heapq
import itertools
import json
import logging
import multiprocessing
import os
import statistics
import sys
import tempfile
import time
from collections.abc import Callable, Iterable, MutableMapping
from concurrent.futures import ProcessPoolExecutor
from dataclasses import dataclass, field, replace
from functools import partial
from typing import Any, NamedTuple

import psutil

import quorate
from benchmarks.machine import describe_machine

SIZES = (50_000,)
FIELDS = {"plain": dict, "list": list, "dict": dict, "MutableMapping": MutableMapping}
SAMPLES_MIN, SAMPLES_MAX = 3, 1000
TIMEOUT_S = 120
KEY = 7

Run = Callable[[Callable[[Any], object]], object]
"""Applies a method to an object."""


@dataclass
class Task:
    """A record that is changed in place."""

    key: int
    title: str
    points: int
    owner: str | None = None
    tags: list[str] = field(default_factory=list)


@dataclass(frozen=True)
class FrozenTask:
    """A record that is replaced, because nothing in it can change."""

    key: int
    title: str
    points: int
    owner: str | None = None
    tags: tuple[str, ...] = ()


class Shape(NamedTuple):
    """The number of records, their kind, and the name of their container in FIELDS."""

    records: int
    is_frozen: bool
    field: str


def board_class(shape: Shape) -> Any:
    """Return a class that keeps its records in this shape."""
    container = FIELDS[shape.field]
    record, tags = (FrozenTask, tuple) if shape.is_frozen else (Task, list)
    is_list = container is list
    annotation = list[record] if is_list else container[int, record]

    @dataclass
    class Board:
        tasks: annotation = field(default_factory=list if is_list else dict)
        visits: int = 0

        @quorate.command
        def fill(self) -> None:
            keys = range(shape.records)
            tasks = [record(n, f"Task {n}", n % 97, f"u{n % 500}", tags(["a"])) for n in keys]
            self.tasks = tasks if is_list else dict(enumerate(tasks))

        @quorate.command
        def change_one(self) -> None:
            self._add_point(self.tasks[KEY])

        @quorate.command
        def change_another_field(self) -> None:
            self.visits += 1

        @quorate.command
        def search_and_change(self) -> None:
            self._add_point(min(self._all(), key=lambda task: task.points))

        def read_one(self) -> int:
            return self.tasks[KEY].points

        def best_ten(self) -> list[Any]:
            return heapq.nlargest(10, self._all(), key=lambda task: task.points)

        def _all(self) -> Iterable[Any]:
            return self.tasks if is_list else self.tasks.values()

        def _add_point(self, task: Any) -> None:
            if shape.is_frozen:
                self.tasks[task.key] = replace(task, points=task.points + 1)
            else:
                task.points += 1

    return Board


def resident_bytes() -> int:
    """Return the memory of this process. On Linux, this leaves out the code of libraries."""
    memory = psutil.Process().memory_info()
    return memory.rss - getattr(memory, "shared", 0)


class Meter:
    """Measures the time of methods, and by how much this process has grown."""

    def __init__(self, seconds: float) -> None:
        gc.freeze()  # a collection must not spend its time on the imported modules
        self._seconds = seconds
        self._first_bytes = resident_bytes()

    def measure(self, kind: Any, call: Run, read: Run) -> dict[str, Any]:
        """Measure the methods that use one record, and then those that search."""
        change = partial(call, kind.change_one)
        read_one, best_ten = partial(read, kind.read_one), partial(read, kind.best_ten)
        cpu_ms = {
            "change one record": self._cpu_ms(change),
            "change another field": self._cpu_ms(partial(call, kind.change_another_field)),
            "read one record": self._cpu_ms(read_one),
            "read one record after a call": self._cpu_ms(read_one, change),
        }
        memory_mb = {"before any search": self._growth_mb()}
        cpu_ms["search and change"] = self._cpu_ms(partial(call, kind.search_and_change))
        cpu_ms["read the best ten"] = self._cpu_ms(best_ten)
        cpu_ms["read the best ten after a call"] = self._cpu_ms(best_ten, change)
        memory_mb["after the searches"] = self._growth_mb()
        return {"cpu_ms": cpu_ms, "memory_mb": memory_mb}

    def _cpu_ms(
        self, action: Callable[[], object], before_each: Callable[[], object] = lambda: None
    ) -> float:
        """Return the mean, which includes occasional work such as garbage collection."""
        action()
        samples: list[float] = []
        ends_at = time.monotonic() + self._seconds
        while len(samples) < SAMPLES_MIN or time.monotonic() < ends_at:
            before_each()
            began_s = time.process_time()
            action()
            samples.append(time.process_time() - began_s)
            if len(samples) == SAMPLES_MAX:
                break
        return round(1000 * statistics.fmean(samples), 4)

    def _growth_mb(self) -> float:
        gc.collect()
        return round((resident_bytes() - self._first_bytes) / 1e6, 1)


def measure_plain(shape: Shape, seconds: float) -> dict[str, Any]:
    """Measure an instance without Quorate."""

    def run(method: Callable[[Any], object]) -> object:
        return method(board)

    board = board_class(shape)()
    meter = Meter(seconds)
    board.fill()
    return meter.measure(type(board), run, run)


def fill(folder: str, name: str, shape: Shape) -> None:
    """Replace an object with one of this shape."""
    kind = board_class(shape)
    with quorate.Client(folder, timeout=TIMEOUT_S) as client:
        client.delete_object(name)
        with client.replicated(name, kind) as board:
            board.call(kind.fill)


def measure_replicated(folder: str, shape: Shape, seconds: float) -> dict[str, Any]:
    """Measure the object "board", which must have this shape."""
    fill(folder, "small", shape._replace(records=1))  # Quorate's code must not count as memory
    kind = board_class(shape)
    with quorate.Client(folder, timeout=TIMEOUT_S) as client:
        meter = Meter(seconds)
        board = client.replicated("board", kind)
        return meter.measure(kind, board.call, board.read_local)


def in_new_process(function: Callable[..., Any], *args: Any) -> Any:
    """Call a function in a child process, and return its result."""
    with ProcessPoolExecutor(1, multiprocessing.get_context("fork")) as pool:
        return pool.submit(function, *args).result()


def main() -> None:
    """Print a row for each shape as JSON."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--records", type=int, nargs="+", default=SIZES)
    parser.add_argument("--seconds", type=float, default=0.2, help="the time for each figure")
    options, began_at = parser.parse_args(), time.monotonic()
    logging.disable(logging.WARNING)  # large fields are slow on purpose here
    output = {"machine": describe_machine(), "load_before": round(os.getloadavg()[0], 1)}
    rows = []
    with tempfile.TemporaryDirectory(prefix="methods-") as folder:
        fill(folder, "small", Shape(1, False, "dict"))  # the children inherit the imports
        for shape in map(Shape._make, itertools.product(options.records, (False, True), FIELDS)):
            if shape.field == "plain":
                figures = in_new_process(measure_plain, shape, options.seconds)
            else:
                in_new_process(fill, folder, "board", shape)
                figures = in_new_process(measure_replicated, folder, shape, options.seconds)
            numbers = *figures["cpu_ms"].values(), *figures["memory_mb"].values()
            print(f"{time.monotonic() - began_at:3.0f} s", *shape, *numbers, file=sys.stderr)
            rows.append(shape._asdict() | figures)
    output |= {"rows": rows, "total_s": round(time.monotonic() - began_at)}
    print(json.dumps(output, indent=1))


if __name__ == "__main__":
    main()
