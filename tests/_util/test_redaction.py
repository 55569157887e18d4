"""No struct shows its secrets, in a log or in a traceback."""

import ast

import pytest
from rich.pretty import pretty_repr

from quorate._util.redaction import SECRET_FIELDS
from quorate.admin.setup.cluster_init import NewCluster
from quorate.client.async_users import NewToken
from quorate.runtime import Cluster
from quorate.store.api.messages import ForwardedIdentity, Hello
from quorate.store.config.connection_string import ConnectionString
from quorate.store.config.files import Members
from quorate.store.transports.etcd.url import EtcdUrl
from support.meta.source import SERVICE, files, label, tree

SECRET = "open-sesame-0123456789"
MEMBERS = Members(cluster="orders", replicas={})


@pytest.mark.parametrize(
    "holder",
    [
        ConnectionString.parse(f"quorate://{SECRET}@host1/orders"),
        EtcdUrl.parse(f"etcd://orders:{SECRET}@localhost"),
        NewCluster(MEMBERS, [MEMBERS.of("n1", SECRET)], SECRET),
        Hello(token=SECRET, forwarded_identity=ForwardedIdentity("", "orders", SECRET.encode())),
        NewToken("orders", SECRET),
        Cluster("orders", SECRET.encode()),
    ],
    ids=lambda holder: type(holder).__name__,
)
def test_a_struct_shows_all_but_its_secrets(holder: object) -> None:
    for shown in (repr(holder), pretty_repr(holder)):
        assert "orders" in shown
        assert SECRET not in shown


def test_each_class_with_a_secret_field_is_redacted() -> None:
    offenders = [
        f"{label(file)}: {node.name}"
        for file in files()
        # The classes in schema.py are replaced with those of protobuf.
        if label(file).startswith((*SERVICE, "runtime/")) and file.name != "schema.py"
        for node in tree(file).body
        if isinstance(node, ast.ClassDef) and "Redacted" not in map(ast.unparse, node.bases)
        for field in node.body
        if isinstance(field, ast.AnnAssign)
        and ast.unparse(field.target) in SECRET_FIELDS
        and ast.unparse(field.annotation) in ("str", "bytes")
    ]
    assert offenders == []
