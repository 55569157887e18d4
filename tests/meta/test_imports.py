"""The directions of imports between the parts of the package."""

import ast
import importlib
import subprocess
import sys
from collections.abc import Iterable
from graphlib import CycleError, TopologicalSorter
from pathlib import Path

import pytest

from support.meta.source import NEED_A_PROJECT, ROOT, files, label, module, tree

IMPURE = {
    "asyncio", "datetime", "logging", "os", "random", "secrets", "socket", "threading", "time",
    "uuid",
}  # fmt: skip
MODULES = {module(path): path for path in files()}


def imports(nodes: Iterable[ast.AST]) -> set[str]:
    """The modules that the import statements among `nodes` name."""
    found: set[str] = set()
    for node in nodes:
        if isinstance(node, ast.Import):
            found.update(alias.name for alias in node.names)
        elif isinstance(node, ast.ImportFrom):
            assert not node.level, "imports are absolute"
            for alias in node.names:
                submodule = f"{node.module}.{alias.name}"
                found.add(submodule if submodule in MODULES else str(node.module))
    return found


@pytest.mark.external
def test_the_contracts_of_import_linter_are_kept() -> None:
    program = Path(sys.executable).with_name("lint-imports")
    result = subprocess.run([program, "--no-cache"], cwd=ROOT, capture_output=True, text=True)
    assert result.returncode == 0, result.stdout + result.stderr


def test_no_module_imports_itself_through_others() -> None:
    """Imports within functions count, too, and so do those for type checkers."""
    graph = {name: imports(ast.walk(tree(path))) & MODULES.keys() for name, path in MODULES.items()}
    try:
        TopologicalSorter(graph).prepare()
    except CycleError as error:
        pytest.fail(" imports ".join(reversed(error.args[1])))


def test_kernel_and_protocols_use_no_clock_randomness_or_io() -> None:
    offenders = []
    for path in files():
        if not label(path).startswith(("kernel/", "protocols/")):
            continue
        nodes = list(ast.walk(tree(path)))
        used = {name.partition(".")[0] for name in imports(nodes)} & IMPURE
        called = {
            node.func.id
            for node in nodes
            if isinstance(node, ast.Call) and isinstance(node.func, ast.Name)
        }
        used |= called & {"open", "print", "input", "eval", "exec"}
        if label(path) == "kernel/actor.py":
            used.discard("exec")  # it generates the step function of each actor class
        offenders += [f"{label(path)} uses {name}" for name in sorted(used)]
    assert offenders == []


def test_every_module_can_be_imported_and_has_a_docstring() -> None:
    names = [name for name in MODULES.keys() - NEED_A_PROJECT if not name.endswith("__main__")]
    assert [name for name in names if not importlib.import_module(name).__doc__] == []
