"""The search for a seed that breaks a promise once a guard is removed.

The guards are listed in `guards`, `pbft_guards`, `job_guards`, `lock_guards` and `postgres.guards`.
Each of these is a program that prints the first such seed for each:
`PYTHONPATH=tests python -m campaigns.guards [SEEDS [NAME…]]`.
"""

import json
import sys
from collections.abc import Callable, Mapping
from typing import Any, NamedTuple

from quorate.errors import DataLost, ProtocolBug
from support.simulator import SimulationError, run_seed
from support.system.patches import Patch, patched
from support.system.workload.setting import Violated

SEEDS = 1_000


class Guard(NamedTuple):
    """A check or a step that a promise needs.

    Attributes:
        patch: Removes it.
        scenario: The simulation that misses it. None if a test of its own does.
        seed: One with which the scenario does.
        promise: The one that must be broken; all other failures are then passed over.
    """

    patch: Patch
    scenario: Callable[..., Any] | None = None
    seed: int = 0
    promise: str = ""


def search(guard: Guard, seeds: range) -> tuple[int, str]:
    """The first of these seeds that reveals the missing guard, and the promise that it breaks.
    Raises LookupError if no seed does."""
    assert guard.scenario is not None
    with patched(guard.patch):
        for seed in seeds:
            error = run_seed(guard.scenario, seed).error
            if isinstance(error, SimulationError):
                error = error.__cause__ or error  # of a program on some host
            if isinstance(error, Violated) and guard.promise in ("", error.promise):
                return seed, error.promise
            if isinstance(error, ProtocolBug | DataLost) and not guard.promise:
                return seed, "invariants"  # a replica has stopped instead of diverging
            if error is not None and not guard.promise:
                raise error
    raise LookupError(f"{seeds} show nothing")


def main(guards: Mapping[str, Guard]) -> None:
    """Print how many seeds it takes to miss each guard that the command line names."""
    most = int(sys.argv[1]) if len(sys.argv) > 1 else SEEDS
    for name, guard in guards.items():
        if guard.scenario and (len(sys.argv) < 3 or any(word in name for word in sys.argv[2:])):
            seed, promise = search(guard, range(most))
            print(json.dumps({"guard": name, "broken": promise, "seeds": seed + 1}), flush=True)
