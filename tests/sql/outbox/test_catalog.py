"""`quorate doctor` finds the messages for which no relay exists."""

import json
import sqlite3
from contextlib import closing
from pathlib import Path
from typing import Any
from unittest import mock

import pytest

from quorate import Client, cli
from quorate.admin.doctor.findings import FindingCode
from quorate.admin.doctor.outboxes import examine_outboxes
from quorate.recipes.locks.fencing.tokens import storage_name
from quorate.sql import Outbox, create_outbox
from quorate.sql.outbox.catalog import NAMESPACE_SUFFIX, namespace_id
from support.servers.drivers import DRIVERS
from support.servers.marks import driver_cases
from support.sql.outbox.faulty_relay import connect, execute
from support.waiting import HANG_S


@pytest.mark.parametrize("driver", driver_cases(["sqlite3", "psycopg", "pymysql"]))
def test_an_outbox_is_reported_unless_some_namespace_relays_it(driver: str, request: Any) -> None:
    url = DRIVERS[driver].new_database(request)
    assert examine_outboxes(url, [], "") == []
    with closing(connect(url)) as database:
        create_outbox(database)
        for name in "shop.mail", "shop.mial", "search":
            Outbox(name).send(database, {})
            Outbox(name).send(database, {}, delay=60)
        owner = storage_name("search") + NAMESPACE_SUFFIX, namespace_id("other")
        execute(database, "INSERT INTO quorate_fence VALUES (?, ?)", *owner)
        database.commit()
    relay = mock.Mock(schedule=None)
    relay.name = "shop.mail"
    [finding] = examine_outboxes(url, [relay], "")
    assert "'shop*mial' has 2" in finding.problem


def test_a_database_that_cannot_be_read_is_reported(tmp_path: Path) -> None:
    [finding] = examine_outboxes(f"sqlite:///{tmp_path}", [], "")
    assert finding.code is FindingCode.OUTBOXES_UNAVAILABLE


def test_the_command_reads_the_given_database(
    tmp_path: Path, capsys: Any, monkeypatch: Any
) -> None:
    with closing(sqlite3.connect(tmp_path / "db")) as database, database:
        create_outbox(database)
        Outbox("mail").send(database, {})
    monkeypatch.setenv("QUORATE", str(tmp_path / "store"))
    with Client(timeout=HANG_S) as client:
        client.put("key", "value")
        assert cli.run(["doctor", "--json", "--database", f"sqlite:///{tmp_path}/db"]) == 1
    codes = [finding["code"] for finding in json.loads(capsys.readouterr().out)]
    assert FindingCode.OUTBOX_WITHOUT_RELAY in codes
