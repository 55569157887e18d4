"""The tests that `make check` runs: those of the files that differ from the branch `main`."""

import re
import subprocess
from collections import defaultdict
from collections.abc import Iterable, Iterator
from functools import cache, cached_property
from pathlib import Path
from typing import NamedTuple

import pytest

from support.paths import ROOT, TESTS
from support.prerequisites import program
from support.tiers import Tier, Tiers

MAIN = ("origin/main", "main")
"""The first of these that exists is the base. The remote's comes first, so that commits to the
local `main` count as changes until they have been pushed."""

ALWAYS = TESTS / "meta"
"""The rules for the whole project, which any change can break."""

_FROM_IMPORT = re.compile(r"\bfrom ([\w.]+) import (\([^)]*\)|.*)")
_DOTTED_NAME = re.compile(r"\b(?:quorate|support|campaigns|benchmarks)(?:\.\w+)*")


def changed_files(repository: Path = ROOT) -> list[Path]:
    """The files that were changed, added or deleted since the branch left `main`, whether or not
    the change is committed.

    Raises:
        LookupError: If the repository has no `main`.
    """

    def git(*words: str, check: bool = True) -> str:
        command = [program("git"), *words]
        return subprocess.run(
            command, cwd=repository, capture_output=True, text=True, check=check
        ).stdout

    bases = (git("merge-base", "HEAD", main, check=False).strip() for main in MAIN)
    base = next(filter(None, bases), None)
    if base is None:
        raise LookupError("there is no branch main to compare with; run: git fetch origin main")
    names = git("diff", "--name-only", "--no-renames", "-z", base)
    names += git("ls-files", "--others", "--exclude-standard", "-z")
    return sorted(repository / name for name in names.split("\0") if name)


class Selection(NamedTuple):
    """The test files for a change.

    Attributes:
        closest: Those that were changed or are named for a changed module. All their tests run.
        related: The others. Only their quick tests run.
    """

    closest: frozenset[Path]
    related: frozenset[Path]


class ImportGraph:
    """Which file of the repository uses which module.

    The files are searched as text. That is much faster than parsing them, and it also finds the
    programs that a test keeps in strings and runs in other processes.
    """

    def select(self, changed: Iterable[Path]) -> Selection:
        """The tests of these files: those in the folder that mirrors each, and its nearest
        importers."""
        closest: set[Path] = set()
        related: set[Path] = set()
        for file in changed:
            mirrored = set(_mirror(file.parent).glob("test_*.py"))
            closest |= {test for test in mirrored if file.name in (test.name, test.name[5:])}
            related |= self.nearest_tests(file)
            if not _is_test(file):
                related |= mirrored
        return Selection(frozenset(closest), frozenset(related - closest))

    def nearest_tests(self, file: Path) -> set[Path]:
        """The tests that import a module or, if none does, those that import its importers, and so
        on. For a file of another kind, the tests that mention its name."""
        if file.suffix != ".py":
            return {
                test for test in filter(_is_test, self._texts) if file.name in self._texts[test]
            }
        seen, level = {file}, {file}
        while level:
            level = {user for each in level for user in self._users[_module(each)]} - seen
            if tests := set(filter(_is_test, level)):
                return tests
            seen |= level
        # A module that no test reaches by imports is loaded by name, as commands are.
        package = file.parents[file.name == "__init__.py"] / "__init__.py"
        return self.nearest_tests(package) if package in self._texts else set()

    @cached_property
    def _texts(self) -> dict[Path, str]:
        folders = (ROOT / "src", ROOT / "scripts", TESTS)
        return {file: file.read_text() for folder in folders for file in folder.rglob("*.py")}

    @cached_property
    def _users(self) -> defaultdict[str, set[Path]]:
        users = defaultdict[str, set[Path]](set)
        for file, text in self._texts.items():
            for module in _mentioned_modules(text):
                users[module].add(file)
        return users


class ChangedTests:
    """The plugin of `pytest --changed`, which leaves out the tests of what is unchanged."""

    def __init__(self, changed: list[Path], tiers: Tiers) -> None:
        self._tiers = tiers
        self._changed = changed
        self._closest, related = ImportGraph().select(changed)
        self._selected = {*self._closest, *related, *ALWAYS.glob("test_*.py")}

    def pytest_ignore_collect(self, collection_path: Path) -> bool | None:
        return True if _is_test(collection_path) and collection_path not in self._selected else None

    def pytest_collection_modifyitems(
        self, config: pytest.Config, items: list[pytest.Item]
    ) -> None:
        config.hook.pytest_deselected(items=[item for item in items if not self._runs(item)])
        items[:] = filter(self._runs, items)

    def _runs(self, item: pytest.Item) -> bool:
        if item.path in self._closest or self._tiers.of(item) is Tier.QUICK:
            return True
        # A slow test that has one case for each guide or example runs for those that have changed.
        arguments = item.callspec.params.values() if hasattr(item, "callspec") else ()
        return any(isinstance(each, Path) and each in self._changed for each in arguments)


def _mentioned_modules(text: str) -> Iterator[str]:
    """The dotted names in a program, among which are all our modules that it imports."""
    yield from _DOTTED_NAME.findall(text)
    for package, names in _FROM_IMPORT.findall(text):
        yield package
        yield from (f"{package}.{name}" for name in re.findall(r"\w+", names))


def _is_test(file: Path) -> bool:
    return file.name.startswith("test_") and file.suffix == ".py" and file.is_relative_to(TESTS)


@cache
def _module(file: Path) -> str:
    roots = (ROOT / "src", ROOT / "scripts", TESTS, ROOT)
    parts = file.relative_to(next(filter(file.is_relative_to, roots))).with_suffix("").parts
    return ".".join(parts).removesuffix(".__init__")


def _mirror(folder: Path) -> Path:
    """The folder of tests that has the name of a folder of the package or of the repository."""
    roots = (ROOT / "src/quorate", TESTS, ROOT)
    return TESTS / folder.relative_to(next(filter(folder.is_relative_to, roots)))
