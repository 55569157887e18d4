"""Only `store/transports` and `admin/store_admin` decide what to do by the kind of store."""

from __future__ import annotations

import ast
import re
from collections import Counter
from collections.abc import Iterator

import pytest

from support.meta.source import files, label, tree

SCOPE = (
    "cli/",
    "contrib/",
    "admin/",
    "client/",
    "recipes/",
    "sql/",
)
KIND_TEST = re.compile(
    r"""
    (==|!=|\ in)\ .?'(pbft|multi_paxos)'
    | \.operator$
    | ^isinstance\(.*\b(Folder|PaxosCluster|PbftCluster|EtcdCluster|NativeTarget|EtcdUrl)\b
    | ^isinstance\(.*\b(PostgresDatabase|PostgresUrl)\b
    | ^isinstance\((locate|find_target)\(
    | \bis_path\b
    | startswith\(.*(SCHEME|etcd://|quorate://)
    """,
    re.VERBOSE,
)
ALLOWED = {
    # These write a replica's configuration or certificate, and use no store.
    "cli/service/backup.py": 3,
    "cli/service/certs.py": 2,
    "cli/service/init.py": 1,
    "cli/service/rotation.py": 1,
    "cli/service/serve.py": 1,
    "admin/directory_rebuild.py": 1,
    "admin/local_cluster_configs.py": 3,
    "admin/cluster_init.py": 5,
    "admin/local_cluster.py": 1,
    "admin/pbft_rekey.py": 1,
    "admin/restore.py": 1,
    "admin/rotation.py": 1,
    # A local Byzantine cluster has no operator key, and is examined like a Paxos cluster.
    "admin/store_admin.py": 1,
    # The source of `quorate import` must be etcd.
    "cli/service/etcd_import.py": 1,
}
"""How many tests of the kind each file may have. Add a method to a target or its admin instead."""


def kind_tests(module: ast.AST) -> Iterator[str]:
    """Yield the comparisons, calls and conditions that tell kinds of store apart."""
    for node in ast.walk(module):
        if isinstance(node, ast.If | ast.IfExp | ast.While):
            parts = [node.test]
        elif isinstance(node, ast.BoolOp):
            parts = node.values
        elif isinstance(node, ast.UnaryOp):
            parts = [node.operand]
        else:
            parts = []
        suspects: list[ast.AST] = [part for part in parts if isinstance(part, ast.Attribute)]
        if isinstance(node, ast.Compare) and isinstance(
            node.comparators[0], ast.Constant | ast.Tuple
        ):
            suspects.append(node)
        if isinstance(node, ast.Call) and re.search(
            r"(isinstance|is_path|startswith|filter)$", ast.unparse(node.func)
        ):
            suspects.append(node)
        yield from filter(KIND_TEST.search, map(ast.unparse, suspects))


def test_only_targets_test_the_kind_of_store() -> None:
    found = Counter(
        label(path)
        for path in files()
        if label(path).startswith(SCOPE)
        for _ in kind_tests(tree(path))
    )
    assert dict(found) == ALLOWED


@pytest.mark.parametrize(
    "condition",
    [
        "members.protocol == 'pbft'",
        "members.protocol in ('pbft',)",
        "credentials.operator",
        "ready and not credentials.operator",
        "isinstance(core.target, EtcdCluster | Folder)",
        "isinstance(locate(where), str)",
        "any(filter(is_path, endpoints))",
        "where.startswith('etcd://')",
    ],
)
def test_each_way_to_test_the_kind_is_detected(condition: str) -> None:
    assert len(list(kind_tests(ast.parse(f"if {condition}: pass")))) == 1
