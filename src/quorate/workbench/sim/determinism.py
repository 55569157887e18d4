"""Tests whether a protocol behaves the same in every Python process.

Python hashes text differently in each process, which changes the iteration order of sets. So a few
short runs are repeated here, and in processes with other hash seeds.
"""

import os
import pickle
import random
import subprocess
import sys
from collections.abc import Callable, Iterator
from contextlib import ExitStack, contextmanager

import msgspec

from quorate._platform.signals import limit_processor_time
from quorate._util.type_preparation import prepared
from quorate.errors import ProtocolBug, UsageError
from quorate.kernel import Record
from quorate.kernel.actor import hints_of
from quorate.kernel.process import roles_of
from quorate.workbench.lint.shared_state import shared_state_warnings
from quorate.workbench.sim.campaigns import Task

HASH_SEEDS = ("1", "2")
SEEDS = 2
STEPS_MAX = 300
REPETITIONS_MAX = 20
LIMIT_S = 5.0  # of CPU time
_CODE = "from quorate.workbench.sim.determinism import main; main()"

Steps = list[tuple[str, str, str]]
"""The node of each step, a digest of its effects, and the step in words."""


class Divergence(msgspec.Struct, frozen=True):
    """A step whose result depends on how Python hashes strings.

    Attributes:
        here: The description of the step in this process.
        elsewhere: The description of the step in a process with another hash seed.
        sets: The fields of the node that may hold sets, which are the likely cause.
    """

    here: str
    elsewhere: str
    sets: tuple[str, ...]


@contextmanager
def comparing_processes(task: Task, seed: int = 0) -> Iterator[Callable[[], Divergence | None]]:
    """Run the protocol here and in processes with other hash seeds, and compare the steps.

    Yields a function that returns the first step that differs there, if any. Raises ProtocolBug if
    two runs differ in this process, and UsageError if the protocol sends mutable values such as
    lists.
    """
    with ExitStack() as others:
        started = [
            others.enter_context(_start_process(task, seed, hash_seed)) for hash_seed in HASH_SEEDS
        ]
        for other in started:
            others.callback(other.kill)  # the caller may never ask for the result

        try:
            records = _records(task, seed)
        except UsageError:  # if the error matters, the caller's own run will raise it too
            yield lambda: None
            return

        steps = _summaries(records)
        for _ in range(REPETITIONS_MAX):
            drawn = random.getstate()
            if different := _first_difference(steps, _steps(task, seed)):
                usual = "use ctx.set_timer and ctx.choose instead of clocks and randomness"
                raise ProtocolBug(
                    f"runs must be deterministic, but the same seed gave {different[0][2]}, and "
                    f"then {different[1][2]}; {next(shared_state_warnings(task.build()), usual)}"
                )
            if random.getstate() == drawn:  # otherwise the runs may be equal by chance
                break

        yield lambda: next(
            filter(None, (_divergence(task, steps, other) for other in started)), None
        )


def _divergence(task: Task, steps: Steps, other: subprocess.Popen[bytes]) -> Divergence | None:
    lines = other.communicate()[0].splitlines()
    if other.returncode or not lines:
        return None
    different = _first_difference(steps, msgspec.json.decode(lines[-1], type=prepared(Steps)))
    return different and Divergence(
        different[0][2], different[1][2], _fields_with_sets(task, different[0][0])
    )


def _fields_with_sets(task: Task, node: str) -> tuple[str, ...]:
    """Return the fields of a node's roles that may hold sets."""
    roles = [
        role
        for process in task.build().processes
        if process.me == node
        for role in roles_of(process)
    ]
    kinds = sorted({type(role) for role in roles}, key=lambda kind: kind.__name__)
    return tuple(
        f"{kind.__name__}.{name}"
        for kind in kinds
        for name, hint in hints_of(kind).items()
        if "frozenset" in str(hint)
    )


def main() -> None:
    """Run the task that the parent process sends on stdin, and write its steps to stdout."""
    limit_processor_time(LIMIT_S)  # in case a handler never ends
    task, seed = pickle.load(sys.stdin.buffer)
    sys.stdout.write("\n" + msgspec.json.encode(_steps(task, seed)).decode())


def _start_process(task: Task, seed: int, hash_seed: str) -> subprocess.Popen[bytes]:
    other = subprocess.Popen(
        [sys.executable, "-c", _CODE],
        env=os.environ | {"PYTHONHASHSEED": hash_seed},
        stdin=subprocess.PIPE,
        stdout=subprocess.PIPE,
        stderr=subprocess.DEVNULL,
    )
    assert other.stdin is not None
    other.stdin.write(pickle.dumps((task, seed)))  # a file name may not be valid text
    other.stdin.close()
    other.stdin = None  # otherwise `communicate` would close it again
    return other


def _steps(task: Task, seed: int) -> Steps:
    return _summaries(_records(task, seed))


def _records(task: Task, seed: int) -> list[Record]:
    short = msgspec.structs.replace(task, steps_max=STEPS_MAX, walks=False)
    traces = [short.traced(run_seed)[1] for run_seed in range(seed, seed + SEEDS)]
    return [record for trace in traces for record in trace.records]


def _summaries(records: list[Record]) -> Steps:
    for record in records:
        try:
            hash(record.event)
        except TypeError as error:
            raise UsageError(
                f"messages must be immutable, got {record.line} ({error}): use tuple, frozenset or "
                "Map"
            ) from error
    return [(record.node, record.digest, record.line) for record in records]


def _first_difference(
    some: Steps, others: Steps
) -> tuple[tuple[str, str, str], tuple[str, str, str]] | None:
    return next((pair for pair in zip(some, others, strict=False) if pair[0] != pair[1]), None)
