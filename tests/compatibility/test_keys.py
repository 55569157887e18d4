"""An idempotency key stops a repetition, whichever release has stored it.

The arguments are compared only if neither call comes from a release up to 0.3.0. If
QUORATE_TEST_OLD names the Python of an earlier release, the last test runs it beside this one.
"""

import asyncio
import json
import os
import subprocess
import sys

import pytest

import quorate
from quorate.recipes.objects.calls import idempotency
from quorate.sql.two_phase.ids import key_id
from support.compatibility.keyed_calls import Deposit, Till, call_object, call_sql, requests
from support.compatibility.versions import recorded
from support.paths import TESTS
from support.recipes.objects import copy_of
from support.waiting import HANG_S

pytestmark = pytest.mark.external

OTHER_REQUESTS = {"number": 30, "records": {"entries": [Deposit(5), Deposit(7)]}}


@pytest.fixture
def cluster(tmp_path):
    with quorate.LocalCluster(tmp_path / "store", nodes=1, port=0) as cluster:
        yield cluster


@pytest.fixture
def client(cluster):
    with cluster.client(timeout=HANG_S) as client:
        yield client


async def stored_records(cluster):
    """Return the JSON that the object has stored for each key."""
    async with (
        quorate.AsyncClient(cluster.endpoints, timeout=HANG_S) as client,
        client.replicated("till", Till) as till,
    ):
        document = copy_of(till).document
        tables = [name for name in document.fields if name.startswith(idempotency.KEY_TABLE_PREFIX)]
        return [json.loads(item) for name in tables for item in document.table(name).values()]


@pytest.mark.parametrize(
    ("version", "of_others"),
    [
        ("0.2.0", "repeated"),
        ("0.3.0", "repeated"),
        ("0.3.0+6eca920ed", "repeated"),
        ("0.4.0", "rejected"),
        ("0.4.0+7be705b01", "rejected"),
    ],
)
def test_the_keys_of_a_release_stop_each_call(client, postgres_server, version, of_others):
    """The object's keys and the table's rows are those that the release has stored.

    A call with other arguments must not run either. It is rejected if the digests can be compared.
    """
    recording, database = recorded(version, "keys.json"), postgres_server.create_database()
    for key, value in recording["object"].items():
        client.put(key, bytes.fromhex(value))
    call_sql(client, database.url(), "", {})  # creates the tables
    database.sql(*(f"INSERT INTO quorate_keys VALUES ('{id}', 0)" for id in recording["rows"]))
    for calls, outcome in (requests(), "repeated"), (OTHER_REQUESTS, of_others):
        assert call_object(client, "old ", calls) == dict.fromkeys(calls, outcome)
        assert call_sql(client, database.url(), "old ", calls) == dict.fromkeys(calls, outcome)


def test_an_earlier_release_finds_a_digest_that_matches_each_call(cluster, client, postgres_server):
    """Those releases compare the fields 3, 5 and 6 of an object's record. In SQL, they compare the
    rows that begin like their own, but for the 13 digits of the digest. 0 matches each call."""
    call_object(client, "old ", requests())
    records = asyncio.run(stored_records(cluster))
    assert [[it[3], it[5], it[6]] for it in records] == [[0, [], []]] * len(requests())

    database = postgres_server.create_database()
    call_sql(client, database.url(), "old ", requests())
    rows = {id for (id,) in database.sql("SELECT id FROM quorate_keys")}
    old_rows = recorded("0.3.0", "keys.json")["rows"]
    keys = {key_id(f"old {name}") for name in requests()}
    assert keys <= rows.intersection(old_rows)
    beginnings = {id[:-13] for id in old_rows if id not in keys}
    assert [id[-13:] for id in rows if id[:-13] in beginnings] == ["0" * 13] * len(requests())


@pytest.mark.nightly
def test_two_releases_repeat_each_others_calls(cluster, postgres_server):
    old, database = (
        os.environ.get("QUORATE_TEST_OLD", sys.executable),
        postgres_server.create_database(),
    )

    def outcomes(python, prefix):
        arguments = [",".join(cluster.endpoints), database.url(), prefix]
        output = subprocess.check_output(
            [python, "-m", "support.compatibility.keyed_calls", *arguments],
            env=os.environ | {"PYTHONPATH": str(TESTS)},
            timeout=HANG_S,
        )
        return {outcome for of_kind in json.loads(output) for outcome in of_kind.values()}

    for prefix, first, second in ("a", old, sys.executable), ("b", sys.executable, old):
        assert [outcomes(first, prefix), outcomes(second, prefix)] == [{"ran"}, {"repeated"}]
