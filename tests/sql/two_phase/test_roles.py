"""PostgreSQL lets only a superuser, or the role that prepared a branch, finish that branch."""

import contextlib
import logging
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import psycopg
import pytest

from quorate import Client, LocalCluster
from quorate.sql import Coordinator, DatabaseUnsuitable, FileDirectory
from quorate.store.health.problems import HealthReason
from support.servers.pgbouncer import PgBouncer
from support.servers.postgres import ROLE, Postgres, role_url
from support.sql.two_phase.accounts import Crash, after
from support.waiting import HANG_S, wait_until

pytestmark = pytest.mark.external


class Shop:
    """A database and a directory. The application's user is a member of the role `tenant`."""

    def __init__(
        self, server: Postgres, client: Client, folder: Path, stack: contextlib.ExitStack
    ) -> None:
        self.database = server.create_role_database()
        self.client = client
        self.url = role_url(self.database)
        self.tenant = f"tenant_of_{self.database.name}"
        self.uploads = FileDirectory(folder)
        self.stack = stack
        self.coordinator(self.url).install()
        self.database.sql(
            f"CREATE ROLE {self.tenant} ROLE {ROLE}",
            "CREATE TABLE entries (amount INT)",
            f"GRANT ALL ON ALL TABLES IN SCHEMA public TO {self.tenant}",
        )

    def coordinator(self, source: Any, **options: Any) -> Coordinator:
        options = {"recover": False, "participants": {"uploads": self.uploads}} | options
        coordinator = Coordinator(self.client, {"shop": source}, idle_timeout=HANG_S, **options)
        return self.stack.enter_context(coordinator)

    def upload(self, coordinator: Coordinator, *statements: str, url: str = "") -> None:
        connection = self.stack.enter_context(contextlib.closing(psycopg.connect(url or self.url)))
        with coordinator.transaction() as tx:
            tx.enlist(self.uploads).write("cat.txt", b"meow")
            for statement in "INSERT INTO entries VALUES (5)", *statements:
                tx.enlist(connection).execute(statement)

    def state(self) -> tuple[int, bool, int]:
        """The number of rows, whether the file exists, and the number of prepared branches."""
        [(rows, prepared)] = self.database.sql(
            "SELECT (SELECT count(*) FROM entries), count(*) FROM pg_prepared_xacts"
            " WHERE database = current_database()"
        )
        return rows, (self.uploads.path / "cat.txt").exists(), prepared


NOTHING, COMMITTED = (0, False, 0), (1, True, 0)


@pytest.fixture
def shop(postgres_server: Postgres, store: LocalCluster, tmp_path: Path) -> Iterator[Shop]:
    with Client(store.endpoints, timeout=HANG_S) as client, contextlib.ExitStack() as stack:
        client.delete_range(prefix="quorate/")
        yield Shop(postgres_server, client, tmp_path, stack)


@pytest.mark.parametrize("statement", ["SET LOCAL ROLE", "SET ROLE"])
def test_a_role_that_recovery_lacks_is_refused_before_anything_is_prepared(
    shop: Shop, statement: str
) -> None:
    """Being a member of the role is not enough. The remedy in the error must work."""
    coordinator = shop.coordinator(shop.url)
    with pytest.raises(DatabaseUnsuitable, match=f'{shop.tenant}.*SET LOCAL ROLE "{ROLE}"'):
        shop.upload(coordinator, f"{statement} {shop.tenant}")
    assert shop.state() == NOTHING
    shop.upload(coordinator, f"{statement} {shop.tenant}", f'SET LOCAL ROLE "{ROLE}"')
    assert shop.state() == COMMITTED


def test_a_superuser_recovers_any_role(shop: Shop) -> None:
    """The application's own connection loses the role at PREPARE, so the coordinator commits."""
    shop.upload(shop.coordinator(shop.database.url()), f"SET LOCAL ROLE {shop.tenant}")
    assert shop.state() == COMMITTED


def test_a_superuser_that_has_assumed_a_role_has_only_that_role(shop: Shop) -> None:
    coordinator = shop.coordinator(f"{shop.database.url()}?options=-c%20role%3D{shop.tenant}")
    with pytest.raises(DatabaseUnsuitable, match=shop.tenant):
        shop.upload(coordinator)
    assert shop.state() == NOTHING
    shop.upload(coordinator, f"SET ROLE {shop.tenant}")  # another login, but the same role
    assert shop.state() == COMMITTED


def test_a_refusal_ends_as_soon_as_an_operator_has_removed_its_cause(shop: Shop) -> None:
    coordinator = shop.coordinator(f"{shop.url}?options=-c%20role%3D{shop.tenant}")
    with pytest.raises(DatabaseUnsuitable):
        shop.upload(coordinator)
    shop.database.sql(f"ALTER ROLE {shop.tenant} SUPERUSER")
    try:
        shop.upload(coordinator)
    finally:
        shop.database.sql(f"ALTER ROLE {shop.tenant} NOSUPERUSER")
    assert shop.state() == COMMITTED


def test_a_branch_that_is_not_prepared_may_have_any_role(shop: Shop) -> None:
    """The first transaction commits in one phase. The second only reads in the database."""
    coordinator = shop.coordinator(shop.url)
    with contextlib.closing(psycopg.connect(shop.url)) as connection:
        with coordinator.transaction() as tx:
            tx.enlist(connection).execute(f"SET LOCAL ROLE {shop.tenant}")
            connection.execute("INSERT INTO entries VALUES (5)")
        with coordinator.transaction() as tx:
            tx.enlist(connection).execute(f"SET LOCAL ROLE {shop.tenant}")
            tx.enlist(shop.uploads).write("cat.txt", b"meow")
    assert shop.state() == COMMITTED


@pytest.mark.parametrize("mode", ["session", "transaction"])
def test_the_roles_agree_through_a_pooler(shop: Shop, postgres_server: Postgres, mode: str) -> None:
    with PgBouncer(postgres_server, pool_mode=mode) as pooler:
        url = role_url(shop.database, pooler.port)
        shop.upload(shop.coordinator(url), url=url)
    assert shop.state() == COMMITTED


def test_a_key_is_found_through_a_pooler(shop: Shop, postgres_server: Postgres) -> None:
    """The key is inserted in the request that begins the branch. The second insertion fails."""
    repeated = []
    with PgBouncer(postgres_server, pool_mode="transaction") as pooler:
        url = role_url(shop.database, pooler.port)
        coordinator = shop.coordinator(url)
        with psycopg.connect(url) as connection:
            for key in "order 7", "order 7", "order 8":
                with coordinator.transaction(key=key) as tx:
                    tx.enlist(connection)
                repeated.append(tx.repeated)
    assert repeated == [False, True, False]


def test_recovery_that_is_denied_is_reported_until_the_branch_has_ended(
    shop: Shop, caplog: pytest.LogCaptureFixture
) -> None:
    """A program dies after its decision. Another program recovers, but with another role."""
    caplog.set_level(logging.WARNING, "quorate")

    def die() -> None:
        patch.setattr("quorate.sql.two_phase.commit.Commit._end_branch", lambda _, it: it.abandon())
        raise Crash

    own = shop.coordinator(shop.url)
    with pytest.MonkeyPatch.context() as patch, after("_decide", die), pytest.raises(Crash):
        shop.upload(own)
    other_role = f"{shop.url}?options=-c%20role%3D{shop.tenant}"
    shop.coordinator(other_role, recover=True, recovery_delay=0.1)
    [branch] = (branch for branch in own.in_doubt() if branch.database == "shop")
    wait_until(lambda: branch.name in caplog.text)
    [problem] = (it for it in shop.client.health().problems if branch.name in it.cause)
    assert problem.reason is HealthReason.RECOVERY_FAILING
    own.resolve(branch.id)
    wait_until(lambda: not shop.client.health().problems)
    assert shop.state() == COMMITTED
