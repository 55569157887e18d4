"""On Windows and macOS, CI installs only Quorate and the dependency group `platforms`."""

import ast
import sys
import tomllib
from collections.abc import Iterator
from importlib.metadata import packages_distributions
from pathlib import Path

from packaging.requirements import Requirement
from packaging.utils import canonicalize_name

from support.meta.source import tree
from support.paths import ROOT, TESTS


def imported_modules(file: Path) -> Iterator[str]:
    """Yield the names that a file always imports. Some of them may not be modules."""
    for statement in tree(file).body:
        if isinstance(statement, ast.Import):
            yield from (alias.name for alias in statement.names)
        elif isinstance(statement, ast.ImportFrom):
            yield str(statement.module)
            yield from (f"{statement.module}.{alias.name}" for alias in statement.names)


def libraries_of_the_tests() -> set[str]:
    """Return the libraries that `tests/platforms` imports, directly or through its helpers."""
    files = list((TESTS / "platforms").glob("*.py"))
    libraries = set()
    for file in files:  # the list grows as helpers are found
        for module in imported_modules(file):
            package = module.partition(".")[0]
            helper = TESTS / f"{module.replace('.', '/')}.py"
            if not (TESTS / package).is_dir():
                libraries.add(package)
            elif helper.exists() and helper not in files:
                files.append(helper)
    return libraries - {"quorate", *sys.stdlib_module_names}


def test_the_tests_of_other_platforms_import_only_what_is_installed_there() -> None:
    settings = tomllib.loads((ROOT / "pyproject.toml").read_text())
    requirements = settings["dependency-groups"]["platforms"] + settings["project"]["dependencies"]
    for extra in ("lab", "server", "postgres", "etcd"):
        requirements += settings["project"]["optional-dependencies"][extra]
    installed = {canonicalize_name(Requirement(text).name) for text in requirements}

    providers = packages_distributions()
    missing = [
        library
        for library in libraries_of_the_tests()
        if installed.isdisjoint(map(canonicalize_name, providers.get(library, [library])))
    ]
    assert missing == []
