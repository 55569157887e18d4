"""Records a result in benchmarks/results, with the date of its run.

    python -m benchmarks.recording [--trial] NAME COMMAND...

The command prints one JSON object, which becomes benchmarks/results/NAME.json. The output of a
trial, or of a command that fails, stays in the build folder.
"""

import argparse
import json
import subprocess
import sys
from datetime import UTC, datetime
from pathlib import Path

ROOT = Path(__file__).resolve().parents[1]


def main() -> None:
    """Run a command, and record what it prints."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--trial", action="store_true", help="do not replace the recorded result")
    parser.add_argument("name")
    parser.add_argument("command", nargs=argparse.REMAINDER)
    options = parser.parse_args()
    output = ROOT / "build" / f"{options.name}.json"
    output.parent.mkdir(exist_ok=True)
    with output.open("w") as file:
        if status := subprocess.call(options.command, stdout=file):
            sys.exit(status)
    if not options.trial:
        result = {"date": datetime.now(UTC).date().isoformat()} | json.loads(output.read_bytes())
        output = ROOT / "benchmarks/results" / output.name
        output.write_text(json.dumps(result, indent=1, ensure_ascii=False) + "\n", "utf-8")
    print(f"Wrote {output.relative_to(ROOT)}", file=sys.stderr)


if __name__ == "__main__":
    main()
