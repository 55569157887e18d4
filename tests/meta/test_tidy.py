"""The rules of tidiness that ruff cannot check."""

import ast
import importlib
import inspect
import re
from pathlib import Path

from support.meta.source import (
    NEED_A_PROJECT,
    PACKAGE,
    ROOT,
    files,
    label,
    module,
    tracked,
    tree,
)
from support.paths import CAMPAIGNS, SUPPORT, TESTS

CATALOGUE = PACKAGE / "protocols"


def is_of_a_protocol(path: Path) -> bool:
    """Whether a file belongs to a protocol, which is one file or a package of several."""
    return CATALOGUE in path.parents and path != CATALOGUE / "__init__.py"


def test_each_public_method_has_a_docstring() -> None:
    """An override is documented by the original, which ruff's rule for methods does not know."""
    paths = [path for path in files() if path.name != "__main__.py"]
    paths = [path for path in paths if module(path) not in NEED_A_PROJECT]
    assert [f"{label(path)}:{name}" for path in paths for name in undocumented(path)] == []


def undocumented(path: Path) -> list[str]:
    home = importlib.import_module(module(path))
    # The `__module__` of an error names its public package, so only the source shows its home.
    defined = {node.name for node in ast.walk(tree(path)) if isinstance(node, ast.ClassDef)}
    return [
        f"{name}.{method}"
        for name, cls in vars(home).items()
        if not name.startswith("_") and issubclass(type(cls), type)  # evaluates no lazy object
        if name in defined
        for method in silent_methods(path, cls)
    ]


def silent_methods(path: Path, cls: type) -> list[str]:
    if is_of_a_protocol(path) or "mutants" in path.parts:
        return []  # handlers and helpers, named as in the paper
    return [
        name
        for name, method in vars(cls).items()
        if not name.startswith("_")
        and (inspect.isfunction(method) or isinstance(method, property))
        and not method.__doc__
        and not any(hasattr(base, name) for base in cls.__mro__[1:])
    ]


LOCAL_ADDRESS = re.compile(r"/(root|home|tmp)/\w+|https?://[^ ]*(pypi|proxy)")


def test_no_file_mentions_a_machine() -> None:
    found = []
    for path in tracked():
        if path == Path(__file__) or not path.exists():
            continue
        try:
            text = path.read_text()
        except UnicodeDecodeError:
            continue
        for number, line in enumerate(text.splitlines(), start=1):
            if LOCAL_ADDRESS.search(line):
                found.append(f"{path.relative_to(ROOT)}:{number}: {line.strip()}")
    assert not found


def test_helpers_are_not_among_the_tests() -> None:
    """Helpers belong in tests/support, and runs that last minutes in tests/campaigns.

    A solution of a lab is no helper: nothing imports it, and the tests beside it grade the file.
    """
    modules = [path for path in tracked() if path.suffix == ".py" and TESTS in path.parents]
    modules = [path for path in modules if "\nWORLDS = LAB.solution(" not in path.read_text()]
    among_tests = [path for path in modules if {SUPPORT, CAMPAIGNS}.isdisjoint(path.parents)]
    assert among_tests
    assert [path for path in among_tests if not path.name.startswith(("test_", "conftest"))] == []


def test_the_package_tells_type_checkers_that_it_is_typed() -> None:
    assert (PACKAGE / "py.typed").exists()
