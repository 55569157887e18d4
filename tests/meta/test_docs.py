"""Everything that the documentation names exists. test_pages.py checks the links."""

import ast
import pkgutil
import re
import tomllib
from collections.abc import Callable, Iterable, Iterator
from pathlib import Path

import pytest

from quorate.cli.commands import all_commands, load
from support.meta.pages import generated_pages
from support.meta.source import BLOCK, PACKAGE, ROOT, tracked, tree

DOCS = ROOT / "docs"
PAGES = sorted([*ROOT.glob("*.md"), *DOCS.rglob("*.md")])
HISTORY = [ROOT / "CHANGELOG.md"]
"""Pages that list names which no longer exist."""
CREATED = {
    "NODE.toml",
    "solution.py",
    "./cluster",
    "./monday",
    "./saved",
    ".venv/bin/nox",
    ".venv/bin/python",
    ".venv/bin/quorate",
    "build/site",
    "cluster.toml",
    "n2.toml",
    "n4.toml",
    "run.json",
    "run.py",
    "tickets.py",
    "worker.py",
}
"""Files that pages mention, but that exist only after a command has run."""
KEY = re.compile(
    r"quorate/(store|retired|backup|(locks|groups|jobs|runs|status|token)/\w*)|billing/\w+"
)
"""Keys of the store, which look like paths."""
TELEMETRY = (PACKAGE / "contrib/opentelemetry.py").read_text()
"""Has the names of attributes and metrics, which look like Python's dotted names."""


type Offenders = Callable[[Callable[[Path, str], Iterable[str]]], list[str]]


@pytest.fixture(params=["committed", "generated"])
def offenders(request: pytest.FixtureRequest) -> Offenders:
    """Apply a rule to the path and the text of each page, and list what the rule finds."""
    if request.param == "generated":
        pages = generated_pages()
    else:
        pages = {page: page.read_text() for page in PAGES if page not in HISTORY}
    return lambda rule: [
        f"{page.relative_to(ROOT)}: {what}"
        for page, text in pages.items()
        for what in sorted(rule(page, text))
    ]


def code_words(text: str) -> set[str]:
    return {word for code in re.findall(r"`([^`\n]+)`", text) for word in code.split()}


def test_every_file_that_a_page_mentions_exists(offenders: Offenders) -> None:
    """Paths may be relative to any folder: `workbench/sim/engine.py` is a file of the package."""
    files = "".join(f"/{path.relative_to(ROOT)}/" for path in tracked())
    is_path = re.compile(r"[\w.-]+(/[\w.-]+)+/?|[\w-]+\.(py|toml|json)").fullmatch

    def missing(page: Path, text: str) -> list[str]:
        if page.parent == DOCS / "reference/api":  # docstrings name the files of a user's project
            return []
        if page == DOCS / "measurements/growth.md":  # its commands run in a temporary folder
            return []
        shown = {name for _, title, _ in BLOCK.findall(text) for name in title.split()}
        paths = filter(is_path, code_words(text) - CREATED - shown)
        missed = [path for path in paths if f"/{path.rstrip('/')}/" not in files]
        return [path for path in missed if not KEY.fullmatch(path)]

    assert offenders(missing) == []


def test_every_dotted_name_that_a_page_mentions_exists(offenders: Offenders) -> None:
    is_dotted_name = re.compile(r"quorate(?!\.quorate_)(\.\w+)+").fullmatch  # and not a table

    def missing(page: Path, text: str) -> Iterator[str]:
        for name in filter(is_dotted_name, code_words(text)):
            try:
                pkgutil.resolve_name(name)
            except ImportError, AttributeError:
                if f'"{name}"' not in TELEMETRY:
                    yield name

    assert offenders(missing) == []


def definitions(path: Path) -> Iterator[str]:
    """The classes, functions and methods of a file, methods as `Class.method`."""
    for node in tree(path).body:
        if isinstance(node, ast.ClassDef | ast.FunctionDef | ast.AsyncFunctionDef):
            yield node.name
            yield from (f"{node.name}.{getattr(each, 'name', '')}" for each in node.body)


def test_every_function_that_a_page_names_with_its_file_exists(offenders: Offenders) -> None:
    """Such as `runtime/wal.py:Wal.append`, relative to any folder of the package."""

    def missing(page: Path, text: str) -> Iterator[str]:
        for file, name in re.findall(r"`([\w/]+\.py):([\w.]+)`", text):
            if not any(name in definitions(path) for path in PACKAGE.rglob(file)):
                yield f"{file}:{name}"

    assert offenders(missing) == []


def test_every_test_behind_the_threat_model_exists() -> None:
    """A test that is renamed or deleted would leave its claim without evidence."""
    sources = "".join(path.read_text() for path in (ROOT / "tests").rglob("test_*.py"))
    defined = set(re.findall(r"^(?:async )?def (\w+)", sources, re.MULTILINE))
    claims = tomllib.loads(Path(__file__).with_name("threat_model.toml").read_text())
    named = {name for names in claims.values() for name in names}
    assert named
    assert named - defined == set()


def test_no_page_names_a_decision_record(offenders: Offenders) -> None:
    """The reasons are in docs/design, so a number such as "ADR 7" would lead nowhere."""
    assert offenders(lambda page, text: re.findall(r"\bADRs?\b", text)) == []


def test_every_quorate_command_that_a_page_shows_exists(offenders: Offenders) -> None:
    known = {command.split()[0] for command in all_commands()}
    shown = re.compile(r"(?:^(?:\$ )?(?:\.venv/bin/)?|`)quorate ([a-z][a-z-]*)", re.MULTILINE)
    assert offenders(lambda page, text: set(shown.findall(text)) - known) == []


def test_every_make_target_that_a_page_shows_exists(offenders: Offenders) -> None:
    targets = set(re.findall(r"\.PHONY:(.*)", (ROOT / "Makefile").read_text())[0].split())

    def missing(page: Path, text: str) -> set[str]:
        blocks = "".join(code for _, _, code in BLOCK.findall(text))
        inline = re.findall(r"`make ([a-z-]+)[` ]", text)
        return {*inline, *re.findall(r"^\$? ?make ([a-z-]+)", blocks, re.MULTILINE)} - targets

    assert offenders(missing) == []


def test_every_command_and_option_has_help() -> None:
    silent = []
    for name in all_commands():
        command = load(name)
        options = [each for each in command.params if each.param_type_name == "option"]
        silent += [f"{name}: {each.name}" for each in (command, *options) if not each.help]
    assert silent == []


def test_the_first_page_of_the_site_shows_the_first_program_of_the_readme() -> None:
    """The README's program is the one that other tests run, and from which the picture is made."""
    blocks = BLOCK.finditer((ROOT / "README.md").read_text())
    program = next(block[0] for block in blocks if block[1] == "python")
    assert program in (DOCS / "index.md").read_text()
