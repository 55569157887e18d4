"""The job of same_job.py on systems that survive the loss of a machine."""

import sys
from pathlib import Path

PEERS = Path(__file__).resolve().parents[1] / "peers"
"""The folder into which scripts/cluster-peers installs servers and clients."""
sys.path.append(str(PEERS / "clients"))
