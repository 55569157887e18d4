"""Generated pages are up to date, and everything that the documentation names exists."""

from __future__ import annotations

import ast
import pkgutil
import re
from pathlib import Path

import pytest

from meta.source import PACKAGE, ROOT, script, tracked, tree
from quorate.cli.commands import all_commands

MAKERS = script("docs").makers()


KEPT = "docs/reference/"
"""Generated pages under version control. The others are built by `make docs`."""


@pytest.mark.parametrize("name", sorted(name for name in MAKERS if name.startswith(KEPT)))
def test_a_generated_page_is_up_to_date(name: str) -> None:
    assert (ROOT / name).read_text() == MAKERS[name](), "make docs"


@pytest.mark.parametrize("name", sorted(name for name in MAKERS if not name.startswith(KEPT)))
def test_an_uncommitted_page_can_be_built(name: str) -> None:
    assert MAKERS[name]().startswith("# ")


def test_every_command_is_documented_with_help_for_each_option() -> None:
    commands = script("docs").commands()
    page = MAKERS["docs/reference/cli.md"]()
    assert commands
    for name, command in commands.items():
        assert f"## quorate {name}\n" in page
        assert command.help, name
        options = [p for p in command.params if p.param_type_name == "option"]
        silent = [option.name for option in options if not option.help]
        assert not silent, name


def pages_by_hand() -> list[str]:
    return sorted(str(path.relative_to(ROOT)) for path in ROOT.glob("*.md")) + sorted(
        str(path.relative_to(ROOT)) for path in (ROOT / "docs").rglob("*.md")
    )


@pytest.mark.parametrize("name", pages_by_hand())
def test_every_relative_link_leads_somewhere(name: str) -> None:
    page = ROOT / name
    for target in re.findall(r"\]\((?!https?:|#)([^)#]+)[^)]*\)", page.read_text()):
        assert (page.parent / target).exists(), target


MADE = {
    "./cluster",
    "./monday",
    "./saved",
    "n2.toml",
    "n4.toml",
    "cluster.toml",
    "run.json",
    "worker.py",
    ".venv/bin/python",
    ".venv/bin/quorate",
}
"""Files that pages mention, but that exist only after a command has run."""


@pytest.mark.parametrize("name", pages_by_hand())
def test_every_file_and_module_that_a_page_mentions_exists(name: str) -> None:
    """Paths may be relative to any folder: `workbench/sim/engine.py` is a file of the package."""
    words = {
        word
        for code in re.findall(r"`([^`\n]+)`", (ROOT / name).read_text())
        for word in code.split()
    }
    paths = {w for w in words if re.fullmatch(r"[\w.-]+(/[\w.-]+)+/?|[\w-]+\.(py|toml|json)", w)}
    files = "".join(f"/{path.relative_to(ROOT)}/" for path in tracked())
    missing = {path for path in paths - MADE if f"/{path.rstrip('/')}/" not in files}
    for word in words:
        if re.fullmatch(r"quorate(\.\w+)+", word):
            try:
                pkgutil.resolve_name(word)
            except (ImportError, AttributeError):
                missing.add(word)
    assert not missing


def defined(path: Path) -> set[str]:
    """The classes, functions and methods of a file, methods as `Class.method`."""
    found = set()
    for node in tree(path).body:
        if isinstance(node, ast.ClassDef | ast.FunctionDef | ast.AsyncFunctionDef):
            found.add(node.name)
            found |= {f"{node.name}.{getattr(each, 'name', '')}" for each in node.body}
    return found


@pytest.mark.parametrize("name", pages_by_hand())
def test_every_function_that_a_page_names_with_its_file_exists(name: str) -> None:
    """Such as `workbench/modelcheck/checker.py:check`, relative to the package."""
    named = re.findall(r"`([\w/]+\.py):([\w.]+)`", (ROOT / name).read_text())
    assert not [f"{file}:{what}" for file, what in named if what not in defined(PACKAGE / file)]


@pytest.mark.parametrize("name", pages_by_hand())
def test_every_quorate_command_that_a_page_shows_exists(name: str) -> None:
    known = {command.split()[0] for command in all_commands()}
    text = (ROOT / name).read_text()
    shown = re.findall(r"^(?:\$ )?(?:\.venv/bin/)?quorate ([a-z][a-z-]*)", text, re.MULTILINE)
    assert set(shown) <= known


def test_every_make_target_that_a_page_shows_exists() -> None:
    makefile = (ROOT / "Makefile").read_text()
    targets = set(re.findall(r"^([a-z]+):", makefile, re.MULTILINE))
    for name in pages_by_hand():
        shown = re.findall(r"`make ([a-z]+)`|^\$? ?make ([a-z]+)", (ROOT / name).read_text(), re.M)
        assert {a or b for a, b in shown} <= targets, name
