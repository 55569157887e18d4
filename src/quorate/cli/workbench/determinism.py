"""The warning for a user's protocol that behaves differently in each process."""

import sys
from collections.abc import Iterator
from contextlib import contextmanager

from quorate._util import terminal
from quorate.workbench.sim.campaigns import Task
from quorate.workbench.sim.determinism import Divergence, comparing_processes


@contextmanager
def checking_determinism(task: Task, seed: int = 0) -> Iterator[None]:
    """Warn after a `with` block if a run of the user's protocol differs between processes.

    The other processes run while the block does. Raises ProtocolBug if the protocol behaves
    differently even within this process.
    """
    if not task.protocol.endswith(".py") or sys.flags.hash_randomization:
        # Built-in protocols have their own tests. And with randomized hashes, every process
        # differs.
        yield
        return
    with comparing_processes(task, seed) as find_divergence:
        yield
        divergence = find_divergence()
    if divergence is not None:
        _warn(divergence)


def _warn(divergence: Divergence) -> None:
    terminal.warn(
        "\nWarning: what a node does depends on the order of a set, which differs in each process. "
        "The same step, here and in another process:"
    )
    for line in (divergence.here, divergence.elsewhere):
        print(terminal.wrapped(f"  {line}", "      "), file=sys.stderr)
    sets = f" This node has {' and '.join(divergence.sets)}." if divergence.sets else ""
    terminal.warn(f"Sort a set before going through it, and do not use hash().{sets}")
