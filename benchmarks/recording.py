"""Records a result in benchmarks/results, with the commit and the date of its run.

    python -m benchmarks.recording [--trial] NAME COMMAND...

The command prints one JSON object, which becomes benchmarks/results/NAME.json. The output of a
trial, or of a command that fails, stays in the build folder.
"""

from __future__ import annotations

import argparse
import enum
import json
import subprocess
import sys
from datetime import UTC, datetime
from pathlib import Path
from typing import Any

ROOT = Path(__file__).resolve().parents[1]
RESULTS = Path("benchmarks/results")
OUTPUTS = RESULTS.as_posix(), "docs", "*.md"
"""The paths that recording and rendering change, and on which no figure depends."""


class Source(enum.StrEnum):
    """How the code that produced a result relates to the commit that the result names."""

    EXACT = "exact"
    MODIFIED = "modified"
    """The working tree differed from the commit."""
    EARLIER = "earlier"
    """The run noted no commit. The named commit already had the result's figures."""


class Recording:
    """One run of a benchmark or a campaign. Create it before the run begins.

    Args:
        name: The name of the result's file, without its suffix.
        root: The checkout whose code runs.
    """

    def __init__(self, name: str, root: Path = ROOT) -> None:
        self.path = root / RESULTS / f"{name}.json"
        self._root = root
        self._commit = self._git("rev-parse", "--short=8", "HEAD")
        self._was_modified = self._is_modified()

    def resume(self) -> dict[str, Any]:
        """Return the recorded result, which this run extends. The result keeps its commit."""
        result: dict[str, Any] = json.loads(self.path.read_text("utf-8"))
        origin = result.pop("origin")
        self._commit = origin["commit"]
        self._was_modified = origin["source"] != Source.EXACT or self._is_modified()
        return result

    def save(self, result: dict[str, Any]) -> None:
        """Write the result, which gains the field `origin`."""
        # A run starts new processes for many minutes. If the source was edited, or another commit
        # was checked out in the meantime, some of them ran code that the commit does not have.
        is_modified = self._was_modified or self._is_modified()
        origin = {
            "commit": self._commit,
            "date": datetime.now(UTC).date().isoformat(),
            "source": Source.MODIFIED if is_modified else Source.EXACT,
        }
        text = json.dumps({"origin": origin} | result, indent=1, ensure_ascii=False)
        self.path.write_text(text + "\n", "utf-8")

    def _is_modified(self) -> bool:
        paths = "--", ".", *(f":(exclude){path}" for path in OUTPUTS)
        changed = self._git("diff", "--name-only", self._commit, *paths)
        return bool(changed or self._git("ls-files", "--others", "--exclude-standard", *paths))

    def _git(self, *arguments: str) -> str:
        ran = subprocess.run(
            ["git", *arguments], cwd=self._root, capture_output=True, text=True, check=False
        )
        if ran.returncode:
            sys.exit(f"a result must name its commit, but git failed: {ran.stderr.strip()}")
        return ran.stdout.strip()


def main() -> None:
    """Run a command, and record what it prints."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--trial", action="store_true", help="do not replace the recorded result")
    parser.add_argument("name")
    parser.add_argument("command", nargs=argparse.REMAINDER)
    options = parser.parse_args()
    recording = Recording(options.name)
    output = ROOT / "build" / recording.path.name
    output.parent.mkdir(exist_ok=True)
    with output.open("w") as file:
        if status := subprocess.call(options.command, stdout=file):
            sys.exit(status)
    if not options.trial:
        recording.save(json.loads(output.read_bytes()))
        output = recording.path
    print(f"Wrote {output.relative_to(ROOT)}", file=sys.stderr)


if __name__ == "__main__":
    main()
