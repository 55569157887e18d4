"""`manage.py test` gives each test an empty store."""

import os
from pathlib import Path

import pytest

from support.contrib.django_project import manage, write_project

JOBS = """
from quorate.contrib.django import client

limits = client.mirror("limits/", dict[str, int])
"""
TESTS = """
from django.db import connection, transaction
from django.test import SimpleTestCase, TestCase, TransactionTestCase

import quorate
from quorate.contrib.django import client
from shop.jobs import limits

class Visits:
    def test_one(self):
        self.assertEqual(limits.value, {})
        with client.lock("visits") as lock:
            self.assertEqual(client.update("limits/visits", lambda n: n + 1, default=0), 1)
            if self.databases:
                with transaction.atomic():
                    quorate.fence(connection, lock)
        self.assertEqual(limits.value, {"visits": 1})
        client.close()

    test_two = test_one

class A(Visits, SimpleTestCase): pass
class B(Visits, TestCase): pass
class C(Visits, TransactionTestCase): pass
"""


@pytest.mark.nightly("spawn")
@pytest.mark.parametrize("start_method", ["serial", "fork", "spawn"])
def test_no_test_sees_another_or_the_configured_store(start_method: str, tmp_path: Path) -> None:
    write_project(tmp_path, jobs=JOBS, tests=TESTS)
    if start_method == "serial":
        output = manage(tmp_path, "test")
    else:
        environment = {**os.environ, "START_METHOD": start_method}
        output = manage(tmp_path, "test", "--parallel=2", env=environment)
    assert "Ran 6 tests" in output
    assert not (tmp_path / "store").exists()


def test_tests_run_without_the_connection_file_of_production(tmp_path: Path) -> None:
    write_project(
        tmp_path, 'QUORATE = {"ENDPOINTS": "./secrets/connection"}', jobs=JOBS, tests=TESTS
    )
    assert "Ran 1 test" in manage(tmp_path, "test", "shop.tests.A.test_one")
