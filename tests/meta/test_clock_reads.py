"""The package reads clocks only in ways that simulated hosts replace.

The simulator replaces the attributes of the module `time` during a run. A reference that was taken
earlier still reads the real clock, and two runs of one seed would then differ. Ruff rejects
`datetime.now` and its relatives for the same reason.
"""

import ast
import inspect
import time

import pytest

from support.meta.source import files, label, tree

RECOGNIZE_CLOCKS = "workbench/lint/world_warnings.py", "recipes/objects/calls/variation.py"
"""These modules only recognize clocks in the code of users, and call none of them."""


def unreplaced_clocks(module: ast.Module) -> list[int]:
    """Return the lines that use a function of `time` other than by calling `time.name(…)`."""
    nodes = list(ast.walk(module))
    called = {node.func for node in nodes if isinstance(node, ast.Call)}
    lines = []
    for node in nodes:
        match node:
            case ast.ImportFrom(module="time") | ast.alias(name="time", asname=str()):
                lines.append(node.lineno)
            case ast.Attribute(value=ast.Name(id="time"), attr=name):
                if node not in called and inspect.isbuiltin(getattr(time, name, None)):
                    lines.append(node.lineno)
    return lines


def test_the_package_keeps_no_reference_to_a_clock() -> None:
    found = {label(path): lines for path in files() if (lines := unreplaced_clocks(tree(path)))}
    for name in RECOGNIZE_CLOCKS:
        del found[name]
    assert found == {}, "look the clock up on each call, as in `lambda: time.monotonic()`"


@pytest.mark.parametrize(
    "code",
    [
        "from time import monotonic",
        "import time as clocks",
        "at = field(default_factory=time.time)",
        "def wait(now=time.monotonic): ...",
    ],
)
def test_a_reference_to_a_clock_is_found(code: str) -> None:
    assert unreplaced_clocks(ast.parse(code)) == [1]
