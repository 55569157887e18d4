"""No record that a user can store breaks a listing, hides another, or controls the terminal."""

import asyncio
import json
import logging
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import msgspec
import pytest

from quorate import AsyncClient, LocalCluster
from quorate.admin.dashboard.views import VIEWS
from quorate.client.async_client import core_of
from quorate.recipes.state_machines.log import LogPosition, Manifest, ObjectKind
from quorate.store.api.messages import Put
from support.cli.runner import Quorate

TEXT = "\x1b[2J\x9b\x07\r\u202e[/bold]"
TIME = "2030-01-01T00:00:00Z"
VALUES: list[Any] = [
    *(None, [], "", TEXT, "../x", "Europe", "0 0 31 2 *"),
    *(0, -1, 1e-9, 1e18, 1e308, -1e308, 10**400, float("nan")),
    *("0001-01-01T00:00:00+23:00", "9999-12-31T23:59:59-23:00", "2030-01-01T00:00:00"),
]
GARBAGE = [b"", b"\xff", b'{"name": "\xff"}', b"[" * 5000]
DEFINITION = {"kind": "schedule", "cron": "* * * * *", "tz": "UTC", "interval_s": None}
STATE = {
    "name": "other",
    "definition": DEFINITION,
    "generation": 1,
    "cursor": 1e9,
    "streak_start": 1e9,
    "retry_at": 0,
    "failures": 2,
    "recorded": 1,
}
RUN = {"id": "", "scheduled": TIME, "started": TIME, "ended": TIME, "outcome": "failed"}
HOLDER = {"host": "h", "pid": 1, "since": 1e9, "permits": 1}
IN_DOUBT = {"type": "in-doubt", "name": "", "count": 1, "oldest": 1e9, "ids": [TEXT]}


def encoded(record: object) -> bytes:
    return json.dumps(record).encode()


def variants(record: dict[str, Any]) -> list[dict[str, Any]]:
    """The record with each value in each field."""
    return [record | {field: value} for field in record for value in VALUES]


def hostile_puts() -> Iterator[Put]:
    every = DEFINITION | {"interval_s": 60}
    definitions = [*variants(DEFINITION), *variants(every)]
    states = [*variants(STATE), *(STATE | {"definition": each} for each in definitions)]
    states += [STATE | {"definition": every, "cursor": value} for value in VALUES]
    states += [STATE | {"runs": [{"scheduled": value}]} for value in VALUES]
    jobs = [(encoded(state), encoded(RUN)) for state in states]
    jobs += [(encoded(STATE), encoded(run)) for run in variants(RUN | {"reason": ""})]
    jobs += [(each, each) for each in GARBAGE]
    for number, (state, run) in enumerate(jobs):
        yield Put(b"quorate/jobs/%d/state" % number, state)
        yield Put(b"quorate/runs/%d/0" % number, run)
    for name in (b"", b"%1B%5B2J", b"\xff" * 3000, b"payroll/x", b"%70ayroll"):
        yield Put(b"quorate/jobs/%s/state" % name, encoded(STATE))
    yield Put(b"quorate/jobs/payroll/state", encoded(STATE))
    yield Put(b"quorate/runs/payroll/0", b"\xff")
    yield Put(b"quorate/jobs/payroll/versions/1", b"\xff")
    for number, value in enumerate([*map(encoded, variants(HOLDER)), *GARBAGE]):
        yield Put(b"quorate/locks/%%1B%d/1" % number, value, ttl_ms=3_600_000)
    yield Put(b"quorate/locks/payroll/1", encoded(HOLDER), ttl_ms=3_600_000)
    for number, value in enumerate([*map(encoded, variants(IN_DOUBT)), *GARBAGE]):
        yield Put(b"quorate/status/%%1B%d/in-doubt" % number, value)
    yield Put(b"quorate/status/payroll/in-doubt", encoded(IN_DOUBT))
    manifest = Manifest("", ObjectKind.OBJECT, TEXT, LogPosition.first(), 1 << 62)
    for name in (b"", b"%1B%5B2J", b"\xff" * 3000, b"a-payroll"):
        yield Put(b"quorate/objects/%s/log/manifest" % name, msgspec.msgpack.encode(manifest))
        yield Put(b"quorate/objects/%s/log/head" % name, b"")
    yield Put(b"quorate/objects/a", b"")
    for number, value in enumerate(GARBAGE):
        yield Put(b"quorate/objects/%d/log/manifest" % number, value)
    for number, value in enumerate([*GARBAGE, b'"member"']):
        yield Put(b"quorate/groups/web/%d" % number, value, ttl_ms=3_600_000)


@pytest.fixture(scope="module")
def store(tmp_path_factory: pytest.TempPathFactory) -> Iterator[str]:
    async def fill(where: str) -> None:
        async with AsyncClient(where, timeout=60) as client:
            await asyncio.gather(*map(core_of(client).write, hostile_puts()))

    with LocalCluster(Path(tmp_path_factory.mktemp("hostile"), "cluster"), 1, 0) as cluster:
        asyncio.run(fill(cluster.endpoints[0]))
        yield cluster.endpoints[0]


@pytest.mark.parametrize(
    "command",
    [
        "jobs",
        "jobs show payroll",
        "locks",
        "doctor",
        "tx list",
        "lease list",
        "objects",
        "objects show a-payroll",
    ],
)
def test_commands_list_the_rest(quorate: Quorate, store: str, command: str) -> None:
    for options in ((), ("--json",)):
        code, out, err = quorate(*command.split(), *options, "--endpoints", store)
        assert code == (command == "doctor"), err[-500:]
        assert "payroll" in out or (options and command == "lease list")
        assert (out + err).replace("\n", "").isprintable()
    assert json.loads(out)


def test_the_dashboard_and_programs_list_the_rest(
    store: str, caplog: pytest.LogCaptureFixture
) -> None:
    async def read() -> None:
        async with AsyncClient(store, timeout=60) as client:
            for view in ("jobs", "locks", "objects", "transactions"):
                assert b"payroll" in msgspec.json.encode(await VIEWS[view](client, {}))
            assert [job.name for job in await client.jobs.list()].count("payroll") == 1
            assert await client.members("web") == ["member"]

    caplog.set_level(logging.WARNING)
    asyncio.run(read())
    assert caplog.messages
    assert all(message.isprintable() for message in caplog.messages)
