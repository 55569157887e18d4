"""A program that finds no store in a database creates one, which may be a mistake."""

import subprocess
from collections.abc import Iterator

import pytest

from quorate import Client, Unavailable
from quorate.cli import run as quorate
from support.prerequisites import program
from support.servers.postgres import Postgres, dump
from support.waiting import HANG_S, wait_until

pytestmark = pytest.mark.external


@pytest.fixture(scope="module")
def server() -> Iterator[Postgres]:
    with Postgres() as server:
        yield server


def write(url: str, count: int) -> None:
    with Client(url, timeout=HANG_S) as client:
        client.get("invoice")
        for number in range(count):
            client.put("invoice", str(number))


def test_only_the_creator_of_a_store_prints_a_line(
    server: Postgres, capsys: pytest.CaptureFixture[str]
) -> None:
    """Two clients use a new database, one after the other."""
    database = server.create_database()
    for _ in range(2):
        write(database.url(), 1)
    (line,) = capsys.readouterr().err.splitlines()
    assert line.startswith("quorate: created a new, empty store in ")
    assert database.name in line


def test_a_dump_that_arrives_after_the_first_program_is_an_error(
    server: Postgres, capsys: pytest.CaptureFixture[str], caplog: pytest.LogCaptureFixture
) -> None:
    """PostgreSQL rejects the dump's head row, because the early program has created one."""
    old, new = server.create_database(), server.create_database()
    write(old.url(), 20)
    write(new.url(), 0)
    restoring = [program("pg_restore"), "-d", new.url(), str(dump(old))]
    assert subprocess.run(restoring, capture_output=True, check=False).returncode != 0

    def error() -> str:
        with Client(new.url(), timeout=1) as client, pytest.raises(Unavailable) as raised:
            client.get("invoice")
        return str(raised.value)

    wait_until(lambda: "three" in error())  # a slow machine may time out before it connects
    assert not [record for record in caplog.records if record.levelname == "ERROR"]
    assert quorate(["doctor", "--endpoints", new.url()]) != 0
    assert "three" in "".join(capsys.readouterr())
