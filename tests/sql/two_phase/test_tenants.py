"""Tenants that share a store cannot change, or act on, each other's commit decisions."""

import contextlib
import re
from collections.abc import Iterator
from pathlib import Path
from typing import Any
from unittest import mock

import pytest

from quorate import Client, LocalCluster, PermissionDenied
from quorate.cli import run
from quorate.cli.service.transactions import CANNOT_RESOLVE
from quorate.sql import Coordinator, DatabaseUnsuitable, FileDirectory, Outcome
from quorate.sql.two_phase.ids import TransactionId
from sql.two_phase.test_participant import Ledger, collect, record
from support.waiting import HANG_S


@pytest.fixture(scope="module")
def tenants(tmp_path_factory: pytest.TempPathFactory) -> Iterator[dict[str, str]]:
    """The connection strings of two users, each of which is confined to its namespace."""
    with (
        LocalCluster(tmp_path_factory.mktemp("tenants"), 1, 0, secure=True) as cluster,
        cluster.client(timeout=HANG_S) as root,
    ):
        connections = {}
        root.users.set_role("shared", lock=["transactions"])
        for name in "billing", "search":
            root.users.set_role(name, namespace=name)
            root.users.set(name, roles=[name, "shared"])
            secret = root.users.create_token(name).secret
            connections[name] = re.sub("//.*@", f"//{secret}@", cluster.connection_string)
        yield connections


@contextlib.contextmanager
def coordinator_of(
    connection: str, ledgers: list[Ledger], namespace: str, **options: Any
) -> Iterator[Coordinator]:
    named = {f"p{index}": ledger for index, ledger in enumerate(ledgers)}
    with (
        Client(connection, namespace=namespace, timeout=HANG_S) as client,
        Coordinator(client, participants=named, recover=False, **options) as coordinator,
    ):
        yield coordinator


@pytest.fixture
def half_committed(tenants: dict[str, str]) -> tuple[str, list[Ledger]]:
    """A transaction of billing that is committed in one ledger, and only prepared in the other."""
    ledgers = [Ledger(), Ledger("commit")]
    with coordinator_of(tenants["billing"], ledgers, "billing") as coordinator:
        tx = record(coordinator, *ledgers)
    assert (tx.outcome, tx.pending) == (Outcome.COMMITTED, ["p1"])
    ledgers[1].failing.clear()
    return tx.id, ledgers


def test_a_tenant_cannot_split_the_committed_transaction_of_another(
    tenants: dict[str, str], half_committed: tuple[str, list[Ledger]]
) -> None:
    id, ledgers = half_committed
    with Client(tenants["billing"], timeout=HANG_S) as billing:
        counters = billing.range(prefix="quorate/decisions/billing%2F")
    assert counters
    with Client(tenants["search"], namespace="search", timeout=HANG_S) as search:
        search.delete_range(prefix="quorate/decisions/")
    with Client(tenants["search"], timeout=HANG_S) as search:
        for counter in counters:
            with pytest.raises(PermissionDenied):
                search.delete(counter.key)
            with pytest.raises(PermissionDenied):
                search.put(counter.key, '{"count": 0, "closed": true}')
    with coordinator_of(tenants["billing"], ledgers, "billing") as coordinator:
        assert coordinator.resolve(id) is Outcome.COMMITTED
    assert [ledger.committed for ledger in ledgers] == [[7], [7]]


@pytest.mark.parametrize(("user", "log"), [("search", "transactions"), ("billing", "refunds")])
def test_recovery_leaves_the_branch_of_another_decision_log_prepared(
    tenants: dict[str, str], half_committed: tuple[str, list[Ledger]], user: str, log: str
) -> None:
    id, ledgers = half_committed
    with coordinator_of(tenants[user], ledgers, user, decision_log=log) as other:
        services = other._services()
        services.recovery.delay_s = 0
        services.recovery.sweep(services.participants[1])
        collect(other)
        assert [branch.foreign for branch in other.in_doubt()] == [True]
        assert other.outcome(id) is Outcome.UNKNOWN
        with pytest.raises(DatabaseUnsuitable, match="another decision log"):
            other.resolve(id, adopt=True)
    # Without a namespace, the full name denotes the same log.
    full_name = "billing/transactions"
    with coordinator_of(tenants["billing"], ledgers, "", decision_log=full_name) as coordinator:
        assert coordinator.resolve(id) is Outcome.COMMITTED
    assert [ledger.committed for ledger in ledgers] == [[7], [7]]


def test_the_command_resolves_only_with_the_namespace_and_the_log_of_the_program(
    tenants: dict[str, str], tmp_path: Path
) -> None:
    files, ledger = FileDirectory(tmp_path), Ledger()
    participants: dict[str, Any] = {"files": files, "ledger": ledger}
    with (
        Client(tenants["billing"], namespace="billing", timeout=HANG_S) as client,
        Coordinator(
            client, participants=participants, decision_log="refunds", recover=False
        ) as coordinator,
        mock.patch.object(files, "commit", side_effect=TimeoutError),
    ):
        coordinator.install()
        with coordinator.transaction() as tx:
            tx.enlist(files).write("receipt", b"7")
            tx.enlist(ledger).append(7)
    command = ["tx", "resolve", tx.id, f"--directory=files={tmp_path}", "--namespace=billing"]
    command += ["--endpoints", tenants["billing"]]
    assert run(command) == CANNOT_RESOLVE
    assert run([*command, "--decision-log=refunds"]) == 0
    assert (tmp_path / "receipt").read_bytes() == b"7"


def test_a_tagged_branch_fits_the_limits_of_the_databases(
    half_committed: tuple[str, list[Ledger]],
) -> None:
    id = TransactionId.parse(half_committed[0])
    assert id is not None
    longest = id._replace(store_id=2**64 - 1, number=10**12 - 1)
    assert len(longest.branch_name(999)) <= 64  # MySQL's limit
    assert len(longest.counter_name) <= 48  # the column in quorate_markers
