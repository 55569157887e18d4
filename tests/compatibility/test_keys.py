"""An idempotency key stops a repetition, whichever release has stored it.

The keys of 0.2.0 have only an untyped digest. If QUORATE_TEST_OLD names the Python of an earlier
release, the last test runs that release beside this one.
"""

import asyncio
import json
import os
import subprocess
import sys

import pytest

import quorate
from quorate.recipes.objects.calls import idempotency
from quorate.recipes.objects.calls.argument_digest import UNKNOWN, Digest
from quorate.sql.two_phase.ids import key_id
from quorate.sql.two_phase.keyed_call import KeyedCall
from support.compatibility.keyed_calls import Deposit, Till, call_object, call_sql, requests
from support.compatibility.versions import recorded
from support.paths import TESTS
from support.recipes.objects import copy_of
from support.waiting import HANG_S

pytestmark = pytest.mark.external

RECORDING = recorded("0.2.0", "keys.json")
REPEATED = dict.fromkeys(requests(), "repeated")
OTHER_REQUESTS = {"number": 30, "records": {"entries": [Deposit(5), Deposit(7)]}}
REJECTED = dict.fromkeys(OTHER_REQUESTS, "rejected")


@pytest.fixture
def cluster(tmp_path):
    with quorate.LocalCluster(tmp_path / "store", nodes=1, port=0) as cluster:
        yield cluster


@pytest.fixture
def client(cluster):
    with cluster.client(timeout=HANG_S) as client:
        yield client


async def untyped_digests(cluster):
    """Return what 0.2.0 reads as the digest of each key of the object."""
    async with (
        quorate.AsyncClient(cluster.endpoints, timeout=HANG_S) as client,
        client.replicated("till", Till) as till,
    ):
        document = copy_of(till).document
        tables = [name for name in document.fields if name.startswith(idempotency.KEY_TABLE_PREFIX)]
        return {
            key: json.loads(item)[3]
            for name in tables
            for key, item in document.table(name).items()
        }


def test_an_object_compares_the_keys_of_0_2_0_and_stores_digests_for_it(cluster, client):
    """0.2.0 takes a call for a retry if the stored digest is its own, or is UNKNOWN. Its own digest
    of a model that makes its id differs each time, so only UNKNOWN will do for that."""
    for key, value in RECORDING["object"].items():
        client.put(key, bytes.fromhex(value))
    assert call_object(client, "old ", requests()) == REPEATED
    assert call_object(client, "old ", OTHER_REQUESTS) == REJECTED

    assert set(call_object(client, "new ", requests()).values()) == {"ran"}
    digests = asyncio.run(untyped_digests(cluster))
    for name in requests():
        assert digests[f"new {name}"] in (digests[f"old {name}"], UNKNOWN)
    assert UNKNOWN not in [digests[f"new {name}"] for name in OTHER_REQUESTS]


def test_sql_compares_the_keys_of_0_2_0_and_stores_rows_for_it(client, postgres_server):
    """0.2.0 finds the key's own row, and then its own row of the call, or the one for UNKNOWN."""
    database = postgres_server.create_database()
    call_sql(client, database.url(), "", {})  # creates the tables
    database.sql(*(f"INSERT INTO quorate_keys VALUES ('{id}', 0)" for id in RECORDING["rows"]))
    assert call_sql(client, database.url(), "old ", requests()) == REPEATED
    assert call_sql(client, database.url(), "old ", OTHER_REQUESTS) == REJECTED

    database.sql("DELETE FROM quorate_keys")
    assert set(call_sql(client, database.url(), "old ", requests()).values()) == {"ran"}
    rows = {id for (id,) in database.sql("SELECT id FROM quorate_keys")}
    for name in requests():
        unknown = KeyedCall(f"old {name}", "sell", Digest())
        lowest, highest = unknown.id_range
        [old_row] = [id for id in RECORDING["rows"] if lowest <= id <= highest]
        assert key_id(unknown.key) in rows.intersection(RECORDING["rows"])
        assert old_row in rows or (unknown.id in rows and name not in OTHER_REQUESTS)


def test_the_typed_keys_of_0_3_0_stop_a_repetition(client, postgres_server):
    """The object's keys and the table's rows are those that 0.3.0 has stored for each request."""
    recording, database = recorded("0.3.0", "keys.json"), postgres_server.create_database()
    for key, value in recording["object"].items():
        client.put(key, bytes.fromhex(value))
    call_sql(client, database.url(), "", {})  # creates the tables
    database.sql(*(f"INSERT INTO quorate_keys VALUES ('{id}', 0)" for id in recording["rows"]))
    for calls, outcomes in (requests(), REPEATED), (OTHER_REQUESTS, REJECTED):
        assert call_object(client, "old ", calls) == outcomes
        assert call_sql(client, database.url(), "old ", calls) == outcomes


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
