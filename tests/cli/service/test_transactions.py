"""`quorate tx` and `quorate doctor DSN`, with real databases and a coordinator that was killed."""

import json
from collections.abc import Iterator
from pathlib import Path

import pytest

from campaigns.two_phase.site import Servers, Site
from campaigns.two_phase.steps import Step
from campaigns.two_phase.teller import Settings
from quorate import Client
from quorate.cli import BAD_ARGUMENTS
from quorate.cli.service.failures import UNAVAILABLE
from support.cli.runner import Quorate
from support.servers.marks import database_cases
from support.servers.mysql import with_password
from support.servers.server import Database, Server
from support.waiting import wait_until


@pytest.fixture(params=database_cases(["mariadb", "mysql"]))
def site(
    request: pytest.FixtureRequest, postgres_server: Server, monkeypatch: pytest.MonkeyPatch
) -> Iterator[Site]:
    server = request.getfixturevalue(f"{request.param}_server")
    settings = Settings(idle_timeout=60, store_timeout=60)
    with Site(Servers(postgres_server, server), settings) as site:
        monkeypatch.setenv("QUORATE", site.store.endpoints[0])
        monkeypatch.setenv("LEDGER", site.bank.xa.url())
        orders = site.bank.postgres.url()
        monkeypatch.setenv("QUORATE_DATABASES", f"orders={orders} ledger=env:LEDGER")
        yield site


def branches(quorate: Quorate, *options: str) -> list[dict[str, str]]:
    return json.loads(quorate("tx", "list", "--json", *options)[1])


def test_an_operator_finishes_what_a_dead_coordinator_began(quorate: Quorate, site: Site) -> None:
    for step, before, after in (
        (Step.PREPARED_BOTH, "unknown", "aborted"),
        (Step.DECIDED, "committed", "committed"),
    ):
        site.teller_at(step).kill()
        listed = branches(quorate)
        id = listed[0]["id"]
        assert {(each["database"], each["id"]) for each in listed} == {
            ("orders", id),
            ("ledger", id),
        }
        assert id in quorate("tx", "list")[1]
        assert json.loads(quorate("tx", "show", id, "--json")[1])["outcome"] == before
        assert branches(quorate)[0]["outcome"] == before  # looking has decided nothing

        assert after in quorate("tx", "resolve", id)[1]
        assert after in quorate("tx", "show", id)[1]
        code, output, _ = quorate("tx", "list")
        assert (code, id in output, branches(quorate)) == (0, False, [])
    assert site.audit().problems == []


def test_a_transaction_of_another_store_must_be_adopted(
    quorate: Quorate, site: Site, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    site.teller_at(Step.PREPARED_BOTH).kill()
    with Client(tmp_path) as client:
        client.put("new", "store")
        monkeypatch.setenv("QUORATE", str(tmp_path))
        assert "foreign" in quorate("tx", "list")[1]
        id = branches(quorate)[0]["id"]
        code, _, error = quorate("tx", "resolve", id)
        assert code == 1
        assert "--adopt" in error
        assert "aborted" in quorate("tx", "resolve", id, "--adopt")[1]
    assert site.audit().problems == []


def test_without_databases_the_reports_of_recovery_are_listed(
    quorate: Quorate, site: Site, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.delenv("QUORATE_DATABASES")
    assert "--database" in quorate("tx", "list")[1]
    assert json.loads(quorate("tx", "list", "--json")[1]) == []
    site.survivor()
    wait_until(lambda: "postgres" in quorate("tx", "list")[1])
    assert quorate("tx", "resolve", "q1.1.1.1")[0] == BAD_ARGUMENTS


@pytest.mark.parametrize("kind", database_cases(["mariadb", "mysql"]))
def test_doctor_names_what_to_change(
    quorate: Quorate, kind: str, request: pytest.FixtureRequest, monkeypatch: pytest.MonkeyPatch
) -> None:
    database: Database = request.getfixturevalue(kind)
    monkeypatch.setenv("LEDGER", database.url())
    assert quorate("doctor", "env:LEDGER")[0] == 0
    database.sql("CREATE TABLE old (n INT) ENGINE = MyISAM")
    code, output, _ = quorate("doctor", "env:LEDGER", "--json")
    assert code == 1
    assert "ENGINE = InnoDB" in json.loads(output)[0]["remedy"]
    assert "outbox" in quorate("doctor", "sqlite:///shop.db")[1]
    assert quorate("doctor", "env:NO_SUCH_VARIABLE")[0] == BAD_ARGUMENTS


@pytest.mark.nightly
def test_commands_name_the_privilege_that_mysql_requires(
    quorate: Quorate, mysql: Database, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    url = with_password(mysql)
    monkeypatch.setenv("QUORATE", str(tmp_path))
    with Client(tmp_path) as client:
        client.put("new", "store")
        for command in ("doctor", url), ("tx", "list", "--database", f"ledger={url}"):
            code, output, error = quorate(*command)
            assert code != 0
            assert "XA_RECOVER_ADMIN" in output + error


@pytest.mark.parametrize(
    "url",
    [
        "postgresql://app:hunter2@127.0.0.1:1/shop",
        "postgresql://app:hunter2%zz@127.0.0.1:1/shop",
        "postgresql://app:hunter2@[::1/shop",
        "postgresql://127.0.0.1:1/shop?password=hunter2%zz",
        "mariadb://app:hunter2/x@127.0.0.1:1/shop",
        "oracle://app:hunter2@127.0.0.1:1/shop",
    ],
)
def test_a_password_is_never_printed(quorate: Quorate, url: str) -> None:
    for command in ("doctor", url), ("tx", "list", "--database", url):
        code, output, error = quorate(*command)
        assert code in (UNAVAILABLE, BAD_ARGUMENTS)
        assert error
        assert "hunter2" not in output + error
