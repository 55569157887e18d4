"""What students hand in: a correct solution of a lab, as it is or with one mistake.

The modules in `students` were written from the handouts. Each is a design, and a mistake is a
subclass of one of its roles. The textbook's design of a lab has the name of that lab.
"""

import importlib
from collections.abc import Mapping
from pathlib import Path
from types import ModuleType

from quorate.kernel import WorldMaker
from quorate.workbench.labs import NAMES, Lab

CORRECT = "correct"
HELD_OUT = ("later_paxos", "later_raft", "later_lease")
"""More mistakes in three of the designs, written after the last tuning of the search."""
DESIGNS = (
    *NAMES,
    "persistent_paxos",
    "viewstamped_replication",
    "paxos_lease",
    "batched_raft",
    "released_lease",
    *HELD_OUT,
)


def _module(design: str) -> ModuleType:
    return importlib.import_module(f"{__package__}.students.{design}")


def lab_of(design: str) -> Lab:
    """Return the lab that a design solves."""
    lab: Lab = _module(design).LAB
    return lab


def _roles(design: str) -> dict[str, type]:
    return {role: getattr(_module(design), role.title()) for role in lab_of(design).roles}


def mistakes(design: str) -> dict[str, type]:
    """Return the mistakes in a design, by the names of their classes."""
    roles = tuple(_roles(design).values())
    members = vars(_module(design)).items()
    return {name: kind for name, kind in members if getattr(kind, "__base__", None) in roles}


def submit(design: str, name: str) -> Mapping[str, WorldMaker]:
    roles = _roles(design)
    if name != CORRECT:
        mistake = mistakes(design)[name]
        roles = {
            role: mistake if issubclass(mistake, kind) else kind for role, kind in roles.items()
        }
    return lab_of(design).solution(**roles)


def write_submission(folder: Path, design: str, name: str) -> str:
    """Write a design with one of its `mistakes`, or as `CORRECT`, and return the path."""
    path = folder / f"{design}_{name}.py"
    path.write_text(f"from {__name__} import submit\n\nWORLDS = submit({design!r}, {name!r})\n")
    return str(path)
