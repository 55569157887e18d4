"""What students hand in: the textbook's solution of each lab, as it is or with one mistake.

The modules in `students` were written from the handouts. A mistake is a subclass of one role.
"""

from __future__ import annotations

import importlib
from collections.abc import Mapping
from pathlib import Path

from quorate.kernel import WorldMaker
from quorate.workbench.labs import find_lab

TEXTBOOK = "textbook"


def _roles(lab: str) -> dict[str, type]:
    module = importlib.import_module(f"{__package__}.students.{lab}")
    return {role: getattr(module, role.title()) for role in find_lab(lab).roles}


def mistakes(lab: str) -> dict[str, type]:
    """The mistakes of a lab, by the names of their classes."""
    roles = tuple(_roles(lab).values())
    members = vars(importlib.import_module(roles[0].__module__)).items()
    return {name: kind for name, kind in members if getattr(kind, "__base__", None) in roles}


def submit(lab: str, name: str) -> Mapping[str, WorldMaker]:
    roles = _roles(lab)
    if name != TEXTBOOK:
        mistake = mistakes(lab)[name]
        roles = {
            role: mistake if issubclass(mistake, kind) else kind for role, kind in roles.items()
        }
    return find_lab(lab).solution(**roles)


def write_submission(folder: Path, lab: str, name: str) -> str:
    """Write the solution with one of `mistakes`, or `TEXTBOOK`, and return its path."""
    path = folder / f"{lab}_{name}.py"
    path.write_text(f"from {__name__} import submit\n\nWORLDS = submit({lab!r}, {name!r})\n")
    return str(path)
