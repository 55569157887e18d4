"""`quorate outbox`."""

import json
import os
from collections.abc import Iterator
from contextlib import closing
from pathlib import Path
from typing import Any
from unittest import mock

import pytest

from quorate.cli import BAD_ARGUMENTS
from quorate.cli.service.failures import NOT_FOUND, UNAVAILABLE, UNKNOWN
from quorate.sql import Outbox, create_outbox
from quorate.sql.connection import adapt
from quorate.sql.outbox import relay_connection
from quorate.sql.outbox.schema import now_ms
from quorate.sql.outbox.table import NEVER, MessageTable, Reservation
from support.cli.runner import Quorate
from support.servers.drivers import DRIVERS
from support.servers.marks import driver_cases
from support.sql.outbox.faulty_relay import connect

HOSTILE = "a\x1b[2J\x9b\x7f\N{RIGHT-TO-LEFT OVERRIDE}\rb"


@pytest.fixture
def ids(request: pytest.FixtureRequest, monkeypatch: pytest.MonkeyPatch) -> Iterator[Any]:
    """The ids of one message of each kind."""
    url = DRIVERS[getattr(request, "param", "sqlite3")].new_database(request)
    monkeypatch.setenv("QUORATE_OUTBOX_DATABASE", url)
    outbox = Outbox("mail")
    with closing(connect(url)) as database:
        create_outbox(database)
        found = {kind: outbox.send(database, HOSTILE, key=HOSTILE) for kind in ("dead", "failed")}
        found["reserved"] = outbox.send(database, {})
        found["later"] = outbox.send(database, {}, delay=3600)
        found["repeats"] = outbox.send(database, {}, repeat="@yearly", name=HOSTILE)
        Outbox("other").send(database, {})
        sql = adapt(database)
        table = MessageTable(sql, "mail")
        sql.run(table.postpone(found["dead"], HOSTILE, NEVER))
        sql.run(table.postpone(found["failed"], "busy", now_ms() + 3_600_000))
        sql.run(table.reserve([found["reserved"]], Reservation.SHARED))
        database.commit()
        yield found


def listed(quorate: Quorate, *options: str) -> list[dict[str, Any]]:
    return json.loads(quorate("outbox", "list", "mail", "--json", *options)[1])


@pytest.mark.parametrize("ids", driver_cases(["sqlite3", "psycopg", "pymysql"]), indirect=True)
def test_messages_are_listed_retried_and_discarded(quorate: Quorate, ids: dict[str, str]) -> None:
    states = ["dead", "waiting", "waiting", "scheduled", "repeating"]
    assert [(it["id"], it["state"]) for it in listed(quorate)] == list(
        zip(ids.values(), states, strict=True)
    )
    assert quorate("outbox", "retry", "other", ids["dead"])[0] == NOT_FOUND
    assert quorate("outbox", "retry", "mail", "--dead")[0] == 0
    assert quorate("outbox", "retry", "mail", ids["later"], ids["failed"])[0] == NOT_FOUND
    waiting = listed(quorate, "--state", "waiting")
    assert [(it["due"], it["failures"]) for it in waiting] == [(None, 0), (None, 1), (None, 0)]

    assert quorate("outbox", "discard", "other", *ids.values())[0] == NOT_FOUND
    code, out, _ = quorate("outbox", "discard", "mail", *list(ids.values())[:4], HOSTILE, "--json")
    results = [it["result"] for it in json.loads(out)]
    assert code == 0
    assert [result == results[0] for result in results] == [True, True, False, True, True]
    assert listed(quorate) == []


@pytest.mark.parametrize(
    "ids", driver_cases(["sqlite3", "psycopg", "pymysql", "pymysql-mysql"]), indirect=True
)
def test_all_messages_of_one_key_are_discarded(quorate: Quorate, ids: dict[str, str]) -> None:
    """MySQL's collations take "Tenant" for "tenant", and another outbox has the same key."""
    kinds: list[dict[str, Any]] = [{}, {}, {}, {"delay": 60}, {"repeat": 60}]
    with closing(connect(os.environ["QUORATE_OUTBOX_DATABASE"])) as database:
        selected, similar, other = (
            [
                Outbox(outbox).send(database, {}, key=key, name=kind.get("repeat") and name, **kind)
                for kind in kinds
            ]
            for outbox, key, name in [
                ("mail", "tenant", "a"), ("mail", "Tenant", "b"), ("news", "tenant", "a")
            ]
        )  # fmt: skip
        sql = adapt(database)
        sql.run(MessageTable(sql, "mail").postpone(selected[0], "gone", NEVER))
        sql.run(MessageTable(sql, "mail").reserve([selected[1]], Reservation.SHARED))
        database.commit()
    code, out, _ = quorate("outbox", "discard", "mail", "--key", "tenant", "--json")
    results = {it["id"]: it["result"] for it in json.loads(out)}
    assert (code, results.keys()) == (0, set(selected))
    assert [id for id in selected if results[id] != results[selected[0]]] == [selected[1]]
    assert {it["id"] for it in listed(quorate)} == {*ids.values(), *similar}
    assert quorate("outbox", "discard", "mail", "--key", "tenant")[0] == 0
    assert str(len(other)) in quorate("outbox", "discard", "news", "--key", "tenant")[1]


def test_an_interrupted_discard_leaves_its_key_blocked(
    quorate: Quorate, ids: dict[str, str]
) -> None:
    """The key has a dead message and 1,001 behind it. The second batch of 1,000 fails.

    Had the dead message been in the first, the relay would deliver the two that are left."""
    with closing(connect(os.environ["QUORATE_OUTBOX_DATABASE"])) as database:
        for _ in range(1000):
            Outbox("mail").send(database, {}, key=HOSTILE)
        database.execute(
            "CREATE TRIGGER outage BEFORE DELETE ON quorate_outbox "
            "WHEN (SELECT count(*) FROM quorate_outbox) < 5 BEGIN SELECT RAISE(ABORT, 'down'); END"
        )
        database.commit()
        code, _, error = quorate("outbox", "discard", "mail", "--key", HOSTILE)
        assert (code, "1,000" in error) == (UNAVAILABLE, True)
        assert [it["id"] for it in listed(quorate)] == list(ids.values())
        database.execute("DROP TRIGGER outage")
        database.commit()
    assert quorate("outbox", "discard", "mail", "--key", HOSTILE)[1].strip().isprintable()
    assert [it["id"] for it in listed(quorate)] == list(ids.values())[2:]


@pytest.mark.usefixtures("ids")
def test_the_due_time_of_a_repeating_message_is_listed_in_utc(quorate: Quorate) -> None:
    with closing(connect(os.environ["QUORATE_OUTBOX_DATABASE"])) as database, database:
        Outbox("tokyo").send(database, {}, repeat="0 9 1 1 *", tz="Asia/Tokyo", name="greeting")
    assert "-01-01 00:00:00" in quorate("outbox", "list", "tokyo")[1]


def test_a_time_of_a_cancelled_message_is_not_retried(
    quorate: Quorate, ids: dict[str, str]
) -> None:
    with closing(connect(os.environ["QUORATE_OUTBOX_DATABASE"])) as database, database:
        database.execute("UPDATE quorate_outbox SET repeat_name = ?", [HOSTILE])
    assert quorate("outbox", "retry", "mail", ids["failed"])[0] == 0
    assert quorate("outbox", "discard", "mail", HOSTILE)[0] == 0
    assert quorate("outbox", "retry", "mail", ids["dead"])[0] == NOT_FOUND


def test_stored_text_is_escaped(quorate: Quorate, ids: dict[str, str]) -> None:
    for options in [], ["--json"]:
        out = quorate("outbox", "list", "mail", *options)[1]
        assert ids["repeats"] in out
        assert out.replace("\n", "").isprintable()
    assert listed(quorate)[0]["error"] == HOSTILE


@pytest.mark.usefixtures("ids")
def test_a_list_that_is_cut_short_says_so(quorate: Quorate) -> None:
    assert "--limit" in quorate("outbox", "list", "mail", "--limit", "1")[2]
    assert quorate("outbox", "list", "mail", "--limit", "2")[2] == ""


@pytest.mark.usefixtures("ids")
def test_a_failed_commit_is_reported_as_unknown(quorate: Quorate) -> None:
    transaction = relay_connection.RelayConnection.transaction

    class LostResponse:
        def __init__(self, connection: Any) -> None:
            self._inner = transaction(connection)

        async def __aenter__(self) -> None:
            await self._inner.__aenter__()

        async def __aexit__(self, *details: object) -> None:
            await self._inner.__aexit__(*details)
            raise TimeoutError

    with mock.patch.object(
        relay_connection.RelayConnection, "transaction", lambda self: LostResponse(self)
    ):
        assert quorate("outbox", "discard", "mail", "--dead")[0] == UNKNOWN


def test_mistakes_are_explained(quorate: Quorate, tmp_path: Path) -> None:
    (tmp_path / "empty").touch()
    for arguments, expected, hint in [
        (["list", "mail"], BAD_ARGUMENTS, "--database"),
        (["discard", "mail", "--database", "sqlite://"], BAD_ARGUMENTS, "--dead"),
        (["discard", "mail", "--key", "a", "--dead"], BAD_ARGUMENTS, "--key"),
        (["discard", "mail", "an-id", "--key", ""], BAD_ARGUMENTS, "--key"),
        (["list", "mail", "--database", "shop.db"], BAD_ARGUMENTS, "postgresql://"),
        (["list", "mail", "--database", f"sqlite:///{tmp_path}/typo"], BAD_ARGUMENTS, "typo"),
        (
            ["list", "a", "--database", f"sqlite:///{tmp_path}/empty"],
            BAD_ARGUMENTS,
            "create_outbox",
        ),
        (["list", "a", "--database", "postgresql://me:secret@127.0.0.1:1/a"], UNAVAILABLE, "127."),
    ]:
        code, _, error = quorate("outbox", *arguments)
        assert (code, hint in error, "secret" in error) == (expected, True, False), error
