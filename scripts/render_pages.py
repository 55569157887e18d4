"""Writes the recorded results of benchmarks into the committed pages: `make pages`.

The pages of docs/measurements and the README's figures are made from the templates in
scripts/docsite/templates, and from benchmarks/results. Nothing is measured. The other generated
pages are not committed, and scripts/docs.py builds them.
"""

from collections.abc import Mapping
from pathlib import Path

import readme_figures
from docsite import DOCS, ROOT, measurements
from docsite.markup import NOTICE_START


def stale_files(files: Mapping[str, str], folder: Path) -> list[str]:
    """List the files in `folder` that differ from `files`, are missing, or are left over."""
    present = {
        path.relative_to(folder).as_posix(): path.read_text() for path in folder.rglob("*.md")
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
    for name in update(measurements.pages(), DOCS):
        print(f"Updated {(DOCS / name).relative_to(ROOT)}")
