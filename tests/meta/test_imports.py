"""The directions of imports between the parts of the package."""

from __future__ import annotations

import ast
import importlib
from collections.abc import Iterable
from graphlib import CycleError, TopologicalSorter
from pathlib import Path

import pytest

from support.meta.source import NEED_A_PROJECT, files, label, module, tree

EVERYWHERE = {"_platform", "_util", "_version", "errors"}
CATALOGUE = {"kernel", "properties", "protocols"}
CORE = {*CATALOGUE, "runtime"}
CONFIG = {
    "service.addresses",
    "service.config",
    "service.connection_string",
    "service.etcd_url",
    "service.location",
    "service.postgres_url",
}
API = {*CONFIG, "service.api"}

MAY_IMPORT: dict[str, set[str]] = {
    "": {"service"},
    "__main__": {"cli"},
    "_platform": set(),
    "_util": set(),
    "_version": set(),
    "contrib": {
        *("cli", "service.api", "service.client", "service.location", "service.sql"),
        "testing.isolation",
    },
    "errors": set(),
    "kernel": set(),
    "properties": {"kernel"},
    "protocols": {"kernel", "properties"},
    "runtime": {"kernel"},
    "service": set(),
    "sql": {"service.sql"},
    "service.addresses": {"service.api.auth_tokens"},
    "service.config": {"service.addresses", "service.api.auth_tokens", "service.environment"},
    "service.environment": set(),
    "service.connection_string": {"service.addresses", "service.config"},
    "service.etcd_url": {"service.addresses"},
    "service.postgres_url": set(),
    "service.trust": {"service.config"},
    "service.location": {*CONFIG, "service.api.auth_tokens"},
    "service.api": {"service.config"},
    "service.api.pbft": {*API, *CORE},
    "service.client": {*API, "service.targets"},
    "service.client.etcd": {*API, "service.client.rpc", "service.etcd"},
    # Each client of a database runs the state machine, and serves its own reads and watches.
    "service.client.postgres": {
        *API, "service.client.rpc", "service.replication.read_responder",
        "service.replication.requester", "service.replication.watchers", "service.store",
    },
    "service.client.fencing": API,
    "service.client.health": API,
    "service.client.recipes": {
        *API, "service.client.rpc.watch", "service.client.core", "service.client.health",
    },
    "service.client.jobs": {*API, "service.client"},
    "service.client.rpc": API,
    # Only the client of a Byzantine cluster runs a protocol. Other clients load no kernel.
    "service.client.rpc.pbft": {*API, *CORE, "service.client.rpc"},
    "service.client.core": {
        *API, "service.client.health", "service.client.namespaces", "service.client.rpc",
        "service.targets",
    },
    "service.client.namespaces": {*API, "service.client.rpc"},
    "service.targets": {
        *API, "service.client.etcd", "service.client.health", "service.client.postgres",
        "service.client.rpc", "service.etcd",
    },
    "service.etcd": API,
    "service.sql": {*API, "service.client", "service.postgres_url"},
    "service.dashboard": {
        *API, "service.admin.store_admin", "service.client", "service.sql.status",
        "service.targets",
    },
    "service.store": {*API, *CATALOGUE},
    "service.replication": {*API, *CORE, "service.store"},
    "service.server": {
        *API, *CORE, "service.etcd", "service.store", "service.replication", "service.trust",
    },
    # The front end reaches the leader as a native client does.
    "service.server.data_directory": {
        *API, *CORE, "service.admin.backup_file", "service.replication", "service.store",
    },
    "service.server.generation_check": {*API, "service.client.rpc", "service.server"},
    "service.server.etcd": {
        *API, *CORE, "service.client.rpc", "service.etcd", "service.replication", "service.server",
        "service.client.fencing",
    },
    "service.conditions": {*API, "service.sql.status"},
    "service.server.metrics": {
        *API, "service.conditions", "service.server", "service.sql.status",
    },
    "service.admin": {*CORE, "service"},
    "workbench": CORE,
    "workbench.adversary": {"kernel"},
    "workbench.lint": {"kernel", "properties"},
    "workbench.equal_values": {"kernel"},
    "workbench.spec": {"kernel", "workbench.equal_values"},
    "workbench.history": {"properties"},
    "workbench.traces": {"kernel", "properties"},
    "workbench.mutants": CATALOGUE,
    "workbench.modelcheck": {
        "kernel", "properties", "workbench.adversary", "workbench.lint", "workbench.spec",
        "workbench.equal_values", "workbench.traces",
    },
    # A simulated disk holds a log in the format of the runtime.
    "workbench.sim": {
        *CORE, "workbench.adversary", "workbench.lint", "workbench.mutants", "workbench.traces",
    },
    "workbench.display": {
        *CATALOGUE, "workbench.explanation", "workbench.trace_world", "workbench.traces",
    },
    "workbench.explanation": {
        "kernel", "workbench.adversary", "workbench.lint", "workbench.mutants", "workbench.sim",
        "workbench.trace_world", "workbench.traces",
    },
    "workbench.trace_world": {
        *CATALOGUE, "workbench.adversary", "workbench.mutants", "workbench.traces",
    },
    "workbench.labs": {*CORE, "workbench"},
    "workbench.playground": {*CATALOGUE, "workbench"},
    "workbench.studies": {*CORE, "workbench"},
    "testing": {"kernel", "runtime", "service"},
    "cli": {*CORE, "service", "testing", "workbench"},
}  # fmt: skip
"""What each part may import, besides itself and EVERYWHERE. The most specific entry applies."""

IMPURE = {
    "asyncio", "datetime", "logging", "os", "random", "secrets", "socket", "threading", "time",
    "uuid",
}  # fmt: skip
MODULES = {module(path): path for path in files()}


def within(name: str, part: str) -> bool:
    return name == part or name.startswith(f"{part}.")


def relative(name: str) -> str:
    return name.removeprefix("quorate").removeprefix(".")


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


def own_imports(path: Path) -> set[str]:
    """The modules of the package that a file imports anywhere, relative to the package."""
    return {relative(name) for name in imports(ast.walk(tree(path))) if name in MODULES}


def test_each_part_imports_only_what_it_may() -> None:
    offenders = []
    for name, path in MODULES.items():
        part = max((each for each in MAY_IMPORT if within(relative(name), each)), key=len)
        allowed = {part, *EVERYWHERE, *MAY_IMPORT[part]}
        offenders += [
            f"{label(path)} imports {other}"
            for other in sorted(own_imports(path))
            if not any(within(other, each) for each in allowed)
        ]
    assert offenders == []


@pytest.mark.parametrize(("half", "other"), [("service", "workbench"), ("workbench", "service")])
def test_no_rule_lets_one_half_import_the_other(half: str, other: str) -> None:
    allowed = set().union(*(may for part, may in MAY_IMPORT.items() if within(part, half)))
    assert not [part for part in allowed if part.partition(".")[0] in (other, "testing", "cli")]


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
