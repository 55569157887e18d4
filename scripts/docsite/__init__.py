"""Renders the generated pages, and adapts all pages to the documentation site."""

from pathlib import Path

ROOT = Path(__file__).parents[2]
DOCS = ROOT / "docs"
RESULTS = ROOT / "benchmarks" / "results"
TEMPLATES = Path(__file__).parent / "templates"
"""Has PAGE.md.jinja for each generated page. Its links are relative to docs/PAGE.md."""
