"""The setting DATABASE, which keeps the store in one of Django's databases."""

import os
import subprocess
import sys
from pathlib import Path
from urllib.parse import quote

import pytest

import quorate
from support.contrib.django_project import manage, write_project
from support.servers.pgbouncer import PgBouncer
from support.servers.ports import HOST
from support.servers.postgres import PASSWORD, ROLE, Postgres, role_url
from support.servers.server import Database
from support.waiting import HANG_S

ROLLBACK = """
from django.db import transaction
from quorate.contrib.django import client

with transaction.atomic():
    client.put("colour", "green")
    transaction.set_rollback(True)
print(client)
"""
TESTS = """
import django
django.setup()

from django.test import SimpleTestCase
from quorate.contrib.django import client

class Visits(SimpleTestCase):
    def test_one(self):
        client.put("visits", "1")
"""
MISTAKES = """
import django
from django.conf import settings
from django.core.exceptions import ImproperlyConfigured
from quorate.contrib.django.conf import create_client

settings.configure(DATABASES={"default": {"ENGINE": "django.db.backends.sqlite3"}})
for settings.QUORATE in (
    {"DATABASE": "postgresql://shop:secret@db/shop"},
    {"DATABASE": "default"},
    {"DATABASE": "default", "ENDPOINTS": "./store"},
):
    try:
        create_client()
    except ImproperlyConfigured as error:
        print(error)
"""


@pytest.fixture
def database(postgres_server: Postgres, tmp_path: Path) -> Database:
    database = postgres_server.create_role_database()
    default = {
        "ENGINE": "django.db.backends.postgresql",
        "NAME": database.name,
        "HOST": HOST,
        "PORT": postgres_server.port,
        "USER": ROLE,
        "PASSWORD": PASSWORD,
        "OPTIONS": {"sslmode": "prefer", "server_side_binding": True, "assume_role": ROLE},
    }
    settings = f"DATABASES = {{'default': {default!r}}}\nQUORATE = {{'DATABASE': 'default'}}"
    write_project(tmp_path, settings, tests=TESTS)
    return database


@pytest.mark.external
def test_the_store_is_in_the_database_but_outside_its_transactions(
    database: Database, tmp_path: Path
) -> None:
    manage(tmp_path, "migrate")
    assert database.sql("SELECT to_regnamespace('quorate')") == [(None,)]
    assert PASSWORD not in manage(tmp_path, "shell", "-c", ROLLBACK)
    assert manage(tmp_path, "quorate", "get", "colour") == "green\n"
    assert database.sql("SELECT store FROM quorate.quorate_head") == [("default",)]


@pytest.mark.external
def test_tests_do_not_reach_the_database(database: Database, tmp_path: Path) -> None:
    assert "Ran 1 test" in manage(tmp_path, "test")
    variables = {"DJANGO_SETTINGS_MODULE": "settings", "PYTEST_DISABLE_PLUGIN_AUTOLOAD": "1"}
    subprocess.run(
        [sys.executable, "-m", "pytest", "--assert=plain", "shop/tests.py"],
        env=os.environ | variables,
        cwd=tmp_path, check=True, timeout=HANG_S,
    )  # fmt: skip
    assert database.sql("SELECT to_regclass('quorate.quorate_head')") == [(None,)]


def test_a_wrong_alias_or_engine_is_explained() -> None:
    printed = subprocess.check_output([sys.executable, "-c", MISTAKES], text=True, timeout=HANG_S)
    alias, engine, both = printed.splitlines()
    assert "'default'" in alias
    assert "secret" not in alias
    assert "django.db.backends.sqlite3" in engine
    assert "ENDPOINTS and DATABASE" in both


@pytest.mark.external
def test_assume_role_passes_a_pooler(postgres_server: Postgres) -> None:
    """PgBouncer rejects a role among the parameters of a login, so the store must use SET ROLE."""
    database = postgres_server.create_role_database()
    owner = f"Owner of {database.name}"
    database.sql(
        f'CREATE ROLE "{owner}" ROLE {ROLE}',
        f'GRANT CREATE ON DATABASE {database.name} TO "{owner}"',
    )
    with PgBouncer(postgres_server, pool_mode="session") as pooler:
        url = f"{role_url(database, pooler.port)}?assume_role="
        with quorate.Client(url + quote(owner), timeout=HANG_S) as client:
            client.put("key", "value")
        with (
            quorate.Client(url + "missing", timeout=HANG_S) as client,
            pytest.raises(quorate.Unauthenticated, match="assume_role"),
        ):
            client.get("key")
    owners = database.sql("SELECT DISTINCT tableowner FROM pg_tables WHERE schemaname = 'quorate'")
    assert owners == [(owner,)]
