"""Docstrings, class names and forbidden words."""

from __future__ import annotations

import ast
import importlib
import inspect
import re
from collections import defaultdict
from pathlib import Path

from support.meta.source import (
    NEED_A_PROJECT,
    PACKAGE,
    ROOT,
    SERVICE,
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


def test_everything_public_has_a_docstring() -> None:
    """Modules, classes, functions and methods. Exceptions are documented elsewhere: an override by
    the original, a message by the list of its protocol, a handler by its message.
    """
    paths = [path for path in files() if path.name != "__main__.py"]
    paths = [path for path in paths if module(path) not in NEED_A_PROJECT]
    assert [f"{label(path)}:{name}" for path in paths for name in undocumented(path)] == []


def undocumented(path: Path) -> list[str]:
    home = importlib.import_module(module(path))
    silent = []
    for name, thing in vars(home).items():
        if name.startswith("_") or getattr(thing, "__module__", None) != home.__name__:
            continue
        if inspect.isfunction(thing) and not thing.__doc__:
            silent.append(name)
        if inspect.isclass(thing):
            silent += [f"{name}.{method}" for method in silent_methods(path, thing)]
            if not (own_doc(thing) or is_said_elsewhere(path, thing)):
                silent.append(name)
    return silent


def own_doc(cls: type) -> bool:
    return bool(cls.__dict__.get("__doc__"))


def is_said_elsewhere(path: Path, cls: type) -> bool:
    from quorate.kernel import Message

    return is_of_a_protocol(path) and issubclass(cls, Message)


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


WORDS = re.compile(
    r"\bTODO\b(?!\(#\d+\))"  # known debt is allowed if it names its issue, as in TODO(#12)
    r"|\b(FIXME|XXX|HACK)\b|/(root|home|tmp)/\w+|\bnoqa: *$|https?://[^ ]*(pypi|proxy)"
)


def test_no_file_mentions_a_machine_or_unfinished_business() -> None:
    found = []
    for path in tracked():
        if path == Path(__file__) or not path.exists():
            continue
        try:
            text = path.read_text()
        except UnicodeDecodeError:
            continue
        for number, line in enumerate(text.splitlines(), start=1):
            if WORDS.search(line):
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


def test_a_class_name_occurs_once_in_the_service() -> None:
    """A search for a name, or a name in a traceback, then leads to one place."""
    places = defaultdict(list)
    for path in files():
        if label(path).startswith(SERVICE):
            for node in ast.walk(tree(path)):
                if isinstance(node, ast.ClassDef):
                    places[node.name].append(label(path))
    assert len(places.pop("StateMachine")) == 2  # the store's, and the interface for users
    assert {name: paths for name, paths in places.items() if len(paths) > 1} == {}
