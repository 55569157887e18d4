"""Graded labs. Each lab has a task, a skeleton solution, and stages that test a solution.

Quorate ships nine labs. To add a lab, define a `Lab` in a separate file.

To study the source, read `lab` first.
"""

import importlib
from pathlib import Path

from quorate.errors import UsageError
from quorate.protocols import full_name, load_module, unknown
from quorate.workbench.labs.fault_models import crashing, lossy, no_faults
from quorate.workbench.labs.harness import Stopped, limited, stopping, with_inputs
from quorate.workbench.labs.lab import Lab, Roles
from quorate.workbench.labs.outages import Outages
from quorate.workbench.labs.sockets import OnSockets
from quorate.workbench.labs.stages import (
    Case,
    Exhaustive,
    MessageCost,
    Simulated,
    Walks,
    Waves,
    combinations,
)

__all__ = [
    "Case", "Exhaustive", "Lab", "MessageCost", "OnSockets", "Outages", "Roles", "Simulated",
    "Stopped", "Walks", "Waves", "combinations", "crashing", "limited", "lossy", "no_faults",
    "stopping", "with_inputs",
]  # fmt: skip

NAMES = (
    "reliable_link",
    "causal_multicast",
    "failure_detector",
    "two_phase_commit",
    "paxos",
    "replicated_store",
    "lease",
    "generals",
    "pbft",
)
"""The modules of the labs that ship with Quorate, in the order of the lecture."""


def all_labs() -> tuple[Lab, ...]:
    """Load the labs that ship with Quorate.

    Returns:
        The labs, in the order of the lecture.
    """
    return tuple(map(find_lab, NAMES))


def find_lab(name: str) -> Lab:
    """Load one lab.

    Args:
        name: The name of a lab that ships with Quorate, or the path of a Python file that defines
            `LAB`.

    Returns:
        The lab.

    Raises:
        UsageError: If there is no such lab, or the file cannot be imported.

    Example:
        >>> from quorate.workbench.labs import find_lab
        >>> find_lab("paxos").roles
        ('proposer', 'acceptor')
    """
    name = full_name(name)
    if name.endswith(".py"):
        module = load_module(Path(name).resolve())
    elif name in NAMES:
        module = importlib.import_module(f"{__name__}.{name}")
    else:
        raise unknown("lab", name, NAMES)
    lab = getattr(module, "LAB", None)
    if not isinstance(lab, Lab):
        raise UsageError(f"{name} must define LAB = Lab(…), got {type(lab).__name__}")
    return lab
