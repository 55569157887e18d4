"""An idempotency key stops a repetition, whichever release has stored it.

The arguments are not compared with a key of a release up to 0.3.0. If QUORATE_TEST_OLD names the
Python of the previous release, the last test runs it beside this one.
"""

import json
import os
import subprocess
import sys

import pytest

import quorate
from support.compatibility.keyed_calls import Deposit, call_object, call_sql, requests
from support.compatibility.versions import recorded
from support.paths import TESTS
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


@pytest.mark.parametrize(
    ("version", "of_others"),
    [
        ("0.2.0", "repeated"),
        ("0.3.0", "repeated"),
        ("0.3.0+6eca920ed", "repeated"),
        ("0.4.0", "rejected"),
        ("0.4.0+7be705b01", "rejected"),
        ("0.5.0", "rejected"),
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
