"""The playground as a part of the site: the page of `quorate play`, with Python in the browser."""

import shutil
import tarfile
import zipfile
from html import escape
from pathlib import Path

import fetch_pyodide
from docsite import DOCS, ROOT
from quorate.workbench.playground.server import STATIC

PYODIDE_FILES = (
    "pyodide.mjs",
    "pyodide.asm.mjs",
    "pyodide.asm.wasm",
    "pyodide-lock.json",
    "python_stdlib.zip",
)
LEFT_OUT = {"admin", "cli", "client", "recipes", "server", "sql", "store", "studies", "testing"}
"""The folders of the package that the playground does not import."""
LAZY_EXPORTS = {"quorate/__init__.py", "quorate/workbench/__init__.py"}
"""These consist of lazy imports, which Pyodide's Python cannot parse. The playground imports each
name from its own module, so it gets them as empty files."""


def install(folder: Path) -> None:
    """Create `folder`, with the page and everything that it loads."""
    shutil.copytree(STATIC, folder)
    shutil.copytree(DOCS / "playground", folder, dirs_exist_ok=True)
    python = folder / "python"
    python.mkdir()
    with tarfile.open(fetch_pyodide.pyodide()) as package:
        for name in PYODIDE_FILES:
            member = package.extractfile(f"package/{name}")
            assert member is not None  # it is a regular file
            (python / name).write_bytes(member.read())
    for name in fetch_pyodide.WHEELS:
        shutil.copy(fetch_pyodide.wheel(name), python / f"{name}.zip")
    with zipfile.ZipFile(python / "quorate.zip", "w", zipfile.ZIP_DEFLATED) as archive:
        for source in sorted((ROOT / "src/quorate").rglob("*.py")):
            relative = source.relative_to(ROOT / "src")
            if relative.as_posix() in LAZY_EXPORTS:
                archive.writestr(relative.as_posix(), "")
            elif LEFT_OUT.isdisjoint(relative.parts):
                archive.write(source, relative)


def play_link(label: str, fragment: str) -> str:
    """A link to a run, for a page one folder deep. In Markdown, it would count as a dead anchor."""
    return f'<a class="play" href="../playground/index.html#{escape(fragment)}">{escape(label)}</a>'
