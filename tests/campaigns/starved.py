"""Repeats a tier of tests on starved cores: `python -m campaigns.starved TIER RUNS [OPTION...]`.

The tests share two cores with two busy loops, as on a slow or crowded machine. A test that fails
only here depends on the machine's speed, or has found a race in the product. The options are those
of pytest, such as `-k folder`.
"""

import contextlib
import os
import subprocess
import sys
import time
from collections.abc import Iterator

from campaigns.verdict import conclude

CORES = 2
BUSY_LOOP = "import os, sys\nwhile os.getppid() == int(sys.argv[1]): pass"
"""It also ends if this process is killed."""


@contextlib.contextmanager
def starved_cores() -> Iterator[None]:
    """Confine this process and its children to two cores, and keep both cores busy."""
    if hasattr(os, "sched_setaffinity"):
        os.sched_setaffinity(0, sorted(os.sched_getaffinity(0))[:CORES])
    with contextlib.ExitStack() as stack:
        for _ in range(CORES):
            command = [sys.executable, "-Sc", BUSY_LOOP, str(os.getpid())]
            stack.callback(stack.enter_context(subprocess.Popen(command)).kill)
        yield


def main(tier: str, runs: str, *options: str) -> None:
    mode = "each" if tier == "quick" else "worksteal"  # as in the Makefile
    command = [sys.executable, "-m", "pytest", "-q", "-n", "auto", "--dist", mode]
    seconds, failures = [], []
    with starved_cores():
        for run in range(1, int(runs) + 1):
            began = time.monotonic()
            if status := subprocess.call([*command, "--tier", tier, *options]):
                failures.append(f"run {run}: pytest has exited with {status}")
            seconds.append(round(time.monotonic() - began))
    conclude({"seconds": seconds, "failures": failures})


if __name__ == "__main__":
    main(*sys.argv[1:])
