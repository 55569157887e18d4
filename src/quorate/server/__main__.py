"""`python -m quorate.server FILE` runs `quorate serve --config FILE` for LocalCluster.

This entry point starts in half the time, because it does not import the command line interface. The
process exits when its stdin is closed.
"""

import sys

if __name__ == "__main__":
    if not sys.flags.safe_path:  # as in quorate/__main__.py
        sys.path.append(sys.path.pop(0))
    from pathlib import Path

    from quorate.errors import QuorateError
    from quorate.server.main import run_replica

    try:
        run_replica(Path(sys.argv[1]), with_parent=True)
    except QuorateError as error:
        sys.exit(f"quorate: {error}")
