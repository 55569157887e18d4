"""Which lines of the shipped code simulated seeds run: `python tests/campaigns/lines.py SEEDS`."""

from __future__ import annotations

import json
import sys
from collections.abc import Iterator
from functools import partial
from pathlib import Path
from types import CodeType, FrameType
from typing import Any

import quorate
from campaigns.seeded_faults import scenario
from support.simulator import run_seed

PACKAGE = Path(quorate.__file__).parent
SHIPPED = (
    "runtime",
    "store/api",
    "store/transports/native",
    "store/replication",
    "server",
    "store/state",
)
FILES = [path for folder in SHIPPED for path in sorted((PACKAGE / folder).glob("*.py"))]
# The other modules of the protocol hold its worlds, which no cluster runs.
FILES += [
    PACKAGE / "protocols/paxos/reconfigurable_paxos" / name
    for name in ("messages.py", "replica.py")
]


def functions(code: CodeType) -> Iterator[CodeType]:
    """The code of every function in a module, without the module's own code."""
    for constant in code.co_consts:
        if isinstance(constant, CodeType):
            if constant.co_flags & 0x2:  # CO_NEWLOCALS: a function, not the body of a class
                yield constant
            yield from functions(constant)


def lines_of(code: CodeType) -> set[int]:
    """The lines of a function except the first, which runs when the module is loaded."""
    return {line for _, _, line in code.co_lines() if line is not None} - {code.co_firstlineno}


class Lines:
    """The lines that have not run yet, by the location of each function."""

    def __init__(self) -> None:
        self.left: dict[tuple[str, int], set[int]] = {}
        for path in FILES:
            for code in functions(compile(path.read_text(), str(path), "exec")):
                self.left[str(path), code.co_firstlineno] = lines_of(code)
        self.count = sum(map(len, self.left.values()))

    def trace(self, frame: FrameType, event: str, _: Any) -> Any:
        """See sys.settrace. A function is no longer traced once all its lines have run."""
        code = frame.f_code
        left = self.left.get((code.co_filename, code.co_firstlineno))
        if not left:
            return None

        def line(frame: FrameType, event: str, _: Any) -> Any:
            left.discard(frame.f_lineno)
            return line

        return line


def main(seeds: int) -> None:
    """Print how many lines ran, and which did not, by file."""
    lines = Lines()
    sys.settrace(lines.trace)
    for seed in range(seeds):
        run_seed(partial(scenario, at_once=1 + seed % 2), seed)
    sys.settrace(None)
    missed: dict[str, list[int]] = {}
    for (name, _), left in sorted(lines.left.items()):
        missed.setdefault(str(Path(name).relative_to(PACKAGE)), []).extend(sorted(left))
    ran = lines.count - sum(map(len, missed.values()))
    print(json.dumps({"seeds": seeds, "lines": lines.count, "ran": ran, "missed": missed}))


if __name__ == "__main__":
    main(int(sys.argv[1]))
