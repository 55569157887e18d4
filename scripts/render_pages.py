"""Renders the generated pages of docs/, which are committed: `make pages`.

They are made from the templates in scripts/docsite/templates, from docstrings, and from the
recorded results in benchmarks/results. This takes a few seconds, because it measures nothing.
The README's figures are updated too.
"""

from collections.abc import Mapping
from pathlib import Path

import readme_figures
from docsite import DOCS, ROOT, api, catalogue, lecture, measurements, reference
from docsite.markup import NOTICE_START


def generated_files() -> dict[str, str]:
    """Render all pages and their diagrams, by their paths in docs/, in the order of reading."""
    return {
        **catalogue.pages(),
        **catalogue.diagrams(),
        **api.pages(),
        **reference.pages(),
        **measurements.pages(),
        **lecture.pages(),
    }


def stale_files(files: Mapping[str, str], folder: Path) -> list[str]:
    """List the files in `folder` that differ from `files`, are missing, or are left over."""
    present = {
        path.relative_to(folder).as_posix(): path.read_text()
        for pattern in ("*.md", "*.svg")
        for path in folder.rglob(pattern)
    }
    generated = {name for name, text in present.items() if text.startswith(NOTICE_START)}
    return sorted(name for name in generated | files.keys() if present.get(name) != files.get(name))


def update(files: Mapping[str, str], folder: Path) -> list[str]:
    """Write or delete the stale files in `folder`, and return their names."""
    stale = stale_files(files, folder)
    for name in stale:
        path = folder / name
        if name in files:
            path.parent.mkdir(parents=True, exist_ok=True)
            path.write_text(files[name])
        else:
            path.unlink()
    return stale


if __name__ == "__main__":
    readme_figures.update()
    for name in update(generated_files(), DOCS):
        print(f"Updated {(DOCS / name).relative_to(ROOT)}")
