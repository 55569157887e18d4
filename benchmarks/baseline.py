"""An earlier version of Quorate, which benchmarks run beside this one.

The environment variable BEFORE chooses another revision of this repository.
"""

from __future__ import annotations

import functools
import os
import subprocess
import sys
from pathlib import Path

ROOT = Path(__file__).parents[1]
REVISION = os.environ.get("BEFORE") or "a1ba35d9"
"""By default, a version from before ADRs 81 to 83, which changed the cost of jobs and locks."""


@functools.cache
def source() -> Path:
    """Unpack the earlier version into the build folder. Returns the folder to import it from."""
    git = ["git", "-C", str(ROOT)]
    commit = subprocess.check_output([*git, "rev-parse", "--verify", REVISION], text=True).strip()
    folder = ROOT / "build" / "baseline" / commit
    folder.mkdir(parents=True, exist_ok=True)
    archive = subprocess.check_output([*git, "archive", commit, "src"])
    subprocess.run(["tar", "-x", "-C", folder], input=archive, check=True)
    return folder / "src"


def environment() -> dict[str, str]:
    """The environment in which a new process imports the earlier version."""
    paths = [str(source()), os.environ.get("PYTHONPATH", "")]
    return {**os.environ, "PYTHONPATH": os.pathsep.join(filter(None, paths))}


def activate() -> None:
    """In a forked process: import the earlier version from now on."""
    sys.path.insert(0, str(source()))
    for name in [name for name in sys.modules if name.partition(".")[0] == "quorate"]:
        del sys.modules[name]
