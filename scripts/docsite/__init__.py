"""The parts of the documentation site that are generated from code, runs and measurements."""

from pathlib import Path

ROOT = Path(__file__).parents[2]
DOCS = ROOT / "docs"
