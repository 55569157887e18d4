"""The package as source text, for the tests that read it."""

import ast
import importlib.util
import re
import subprocess
from collections.abc import Iterator
from functools import cache
from pathlib import Path
from types import ModuleType

from pathspec import GitIgnoreSpec

from support.paths import ROOT
from support.prerequisites import PACKAGE_OF

PACKAGE = ROOT / "src" / "quorate"
SERVICE = ("admin/", "client/", "recipes/", "server/", "sql/", "store/")
"""The folders of the package that make up the service."""
BLOCK = re.compile(r"^```(\w+)([^\n]*)\n(.*?)^```$", re.MULTILINE | re.DOTALL)
"""A code block in Markdown: its language, the rest of its first line, and its text."""
NEED_A_PROJECT = {f"quorate.contrib.django.{name}" for name in ("admin", "models")}
"""The modules that only a configured Django project can import, as those of tests/contrib do."""


def files() -> list[Path]:
    """Every module of the package, sorted."""
    return sorted(PACKAGE.rglob("*.py"))


def label(path: Path) -> str:
    """The name of a path in test ids: relative to the package."""
    return path.relative_to(PACKAGE).as_posix()


def module(path: Path) -> str:
    """The dotted name of a file of the package."""
    parts = path.relative_to(PACKAGE.parent).with_suffix("").parts
    return ".".join(parts[:-1] if parts[-1] == "__init__" else parts)


@cache
def tracked() -> list[Path]:
    """The files under version control, and new files. This also works without a git checkout."""
    git = PACKAGE_OF["git"].find("git")
    if not git or not (ROOT / ".git").exists():
        return list(unignored_files(ROOT))
    listed = subprocess.run(
        [git, "ls-files", "--cached", "--others", "--exclude-standard", "-z"],
        cwd=ROOT,
        capture_output=True,
        text=True,
        check=True,
    ).stdout
    return [ROOT / name for name in listed.split("\0") if name]


def unignored_files(folder: Path, *rules: tuple[Path, GitIgnoreSpec]) -> Iterator[Path]:
    """List the files that no `.gitignore` excludes. `rules` are those of the parent folders."""
    if (file := folder / ".gitignore").exists():
        rules += ((folder, GitIgnoreSpec.from_lines([".git", *file.read_text().splitlines()])),)
    for path in sorted(folder.iterdir()):
        slash = "/" if path.is_dir() else ""
        if any(spec.match_file(f"{path.relative_to(base)}{slash}") for base, spec in rules):
            continue
        if path.is_dir():
            yield from unignored_files(path, *rules)
        else:
            yield path


@cache
def tree(path: Path) -> ast.Module:
    """The syntax tree of a file."""
    return ast.parse(path.read_text(), str(path))


def script(name: str) -> ModuleType:
    """A program of scripts/, as a module."""
    spec = importlib.util.spec_from_file_location(f"script_{name}", ROOT / "scripts" / f"{name}.py")
    assert spec is not None
    assert spec.loader is not None
    module = importlib.util.module_from_spec(spec)
    spec.loader.exec_module(module)
    return module
