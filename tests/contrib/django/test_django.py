"""The Django app. tests/contrib/frameworks runs a whole project with it."""

import contextlib
import os
import subprocess
import sys
from pathlib import Path
from types import SimpleNamespace

import pytest
from django.core.exceptions import ImproperlyConfigured

from quorate import Client, UsageError
from quorate.contrib.django import conf
from support.contrib.django_project import manage, write_project
from support.servers.server import Database

SETUP = """
import django
from django.conf import settings

database = {"ENGINE": "django.db.backends.sqlite3", "NAME": "db", "CONN_MAX_AGE": None}
settings.configure(
    INSTALLED_APPS=["quorate.contrib.django"],
    DATABASES={"default": database},
    QUORATE={"ENDPOINTS": "./store", "TIMEOUT": 60},
)
django.setup()
"""


def run_with_django(program: str, folder: Path) -> list[str]:
    """Return the lines that a program prints. A process can set up Django only once."""
    environment = {**os.environ, "QUORATE": "./overridden-by-the-setting"}
    command = [sys.executable, "-c", SETUP + program]
    ran = subprocess.run(
        command, cwd=folder, env=environment, capture_output=True, text=True, timeout=120
    )
    assert ran.returncode == 0, ran.stderr
    return ran.stdout.splitlines()


@pytest.mark.parametrize(
    ("setting", "message"),
    [
        ("host1,host2", "QUORATE.*dict.*str"),
        ({"endpoints": "host1"}, "'endpoints'.*ENDPOINTS, "),
        ({"ENDPOINTS": "host1:port"}, "QUORATE.*host1:port"),
        ({"NAMESPACE": "a/b"}, "QUORATE.*namespace.*'a/b'"),
    ],
)
def test_a_wrong_setting_is_explained(
    setting: object, message: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(conf, "settings", SimpleNamespace(QUORATE=setting))
    with pytest.raises(ImproperlyConfigured, match=message):
        conf.create_client()


def test_an_option_that_is_written_as_a_setting_of_its_own_is_rejected(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    settings = SimpleNamespace(QUORATE={"ENDPOINTS": "host1"}, QUORATE_NAMESPACE="staging")
    monkeypatch.setattr(conf, "settings", settings)
    with pytest.raises(ImproperlyConfigured, match=r'QUORATE_NAMESPACE.*"NAMESPACE"'):
        conf.create_client()
    settings.QUORATE["NAMESPACE"] = settings.QUORATE_NAMESPACE
    assert conf.create_client().namespace == "staging"


@pytest.mark.parametrize(
    ("setting", "expected"),
    [
        ({}, ("from-shell", "shell")),
        ({"ENDPOINTS": Path("/srv/store"), "NAMESPACE": "staging"}, ("/srv/store", "staging")),
        ({"ENDPOINTS": ["host1", "host2"], "NAMESPACE": ""}, ("host1,host2", None)),
    ],
)
def test_the_setting_overrides_the_environment_of_commands(
    setting: object, expected: object, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("QUORATE", "from-shell")
    monkeypatch.setenv("QUORATE_NAMESPACE", "shell")
    monkeypatch.setattr(conf, "settings", SimpleNamespace(QUORATE=setting))
    conf.export_settings()
    assert (os.environ["QUORATE"], os.environ.get("QUORATE_NAMESPACE")) == expected


def test_a_command_uses_the_store_and_the_namespace_of_the_project(tmp_path: Path) -> None:
    write_project(tmp_path, 'QUORATE["NAMESPACE"] = "staging"', urls="raise RuntimeError")
    manage(tmp_path, "quorate", "put", "colour", "green", "--timeout", "60")
    with Client(tmp_path / "store", timeout=60) as client:
        assert [item.key for item in client.range()] == [b"staging/colour"]


MIGRATIONS = """
from django.core.management import call_command
from django.db import connection

for target in ("0001", "zero", "0001"):
    call_command("migrate", "quorate", target, verbosity=0)
    print("quorate_fence" in connection.introspection.table_names())
"""


def test_the_migration_creates_and_drops_the_table_of_the_fence(tmp_path: Path) -> None:
    assert run_with_django(MIGRATIONS, tmp_path) == ["True", "False", "True"]


ON_MYSQL = """
import pymysql
import quorate.sql
from django.core.management import call_command
from django.db import connections
from django.db.utils import ConnectionHandler
from quorate.contrib.django import client

pymysql.install_as_MySQLdb()
address = {{"HOST": "127.0.0.1", "PORT": {port}, "USER": "root", "NAME": "{name}"}}
database.update(address, ENGINE="django.db.backends.mysql")
connections["default"] = connection = ConnectionHandler({{"default": database}})["default"]
for target in ([], ["zero"], []):
    call_command("migrate", "quorate", *target, verbosity=0)
    print("quorate_keys" in connection.introspection.table_names())
with quorate.sql.Coordinator(client, {{"shop": "default"}}, idle_timeout=60) as coordinator:
    with coordinator.transaction(key="order 7") as tx:
        tx.enlist("default")
        quorate.sql.Outbox("orders").send(connection, "paid")
print(tx.outcome.value)
"""


@pytest.mark.nightly
def test_the_migration_creates_all_tables_in_mysql(tmp_path: Path, mysql: Database) -> None:
    program = ON_MYSQL.format(port=mysql.server.port, name=mysql.name)
    assert run_with_django(program, tmp_path) == ["True", "False", "True", "committed"]
    assert mysql.sql("SELECT count(*) FROM quorate_outbox") == [(1,)]


JOBS = """
import queue
from django.db import connections
from quorate.contrib.django import client

used = queue.Queue()

def query():
    connections["default"].cursor().execute("SELECT 1")
    used.put(connections["default"])

@client.singleton("returns")
def returns():
    query()

@client.singleton("raises")
def raises():
    query()
    raise RuntimeError

client.start()
wrappers = [used.get(), used.get()]
client.close()
print([wrapper.connection for wrapper in wrappers])
"""


def test_connections_are_closed_when_a_job_returns_or_raises(tmp_path: Path) -> None:
    assert run_with_django(JOBS, tmp_path) == ["[None, None]"]
    assert {path.name for path in tmp_path.iterdir()} == {"db", "store"}


COROUTINES = """
import asyncio, threading
import quorate
import quorate.sql
from asgiref.sync import sync_to_async
from django.core.management import call_command
from django.db import connection, connections, transaction
import aiosqlite

call_command("migrate", "quorate", verbosity=0)
client, outbox, used = quorate.AsyncClient("./store", timeout=60), quorate.sql.Outbox("mail"), {}

@sync_to_async
def query(place):
    connection.cursor().execute("SELECT 1")
    used.setdefault(place, connections["default"])

async def alert(run, error):
    await query("on_failure")

@client.every(86400, run_at_start=True, attempts=1, on_failure=alert)
async def report():
    await query("job")
    raise OSError

client.singleton("decorated")(lambda: query("decorated"))

@outbox.relay(client, lambda: aiosqlite.connect("db"), poll=0.01)
async def send(message):
    await query("handler")

async def main():
    async with client.lifespan():
        while len(used) < 4 or any(it.connection for it in used.values()):
            await asyncio.sleep(0.01)

with transaction.atomic():
    outbox.send(connection, "paid")
asyncio.run(main())
print(len(set(used.values())))
"""


def test_each_coroutine_has_its_own_connection_which_is_closed_afterwards(tmp_path: Path) -> None:
    """The program ends once all four are closed, although the client is not that of the app."""
    assert run_with_django(COROUTINES, tmp_path) == ["4"]


AT_EXIT = """
import asyncio, logging, sys, threading
from asgiref.sync import sync_to_async
from quorate.contrib.django import client

logging.basicConfig(stream=sys.stdout, level=logging.ERROR)
started = threading.Event()

@client.singleton("consumer")
async def consume():
    await sync_to_async(started.set)()
    try:
        await asyncio.Event().wait()
    finally:
        print("stopped")

client.start()
started.wait()
"""


def test_a_coroutine_that_stops_at_exit_does_not_fail_for_lack_of_a_thread(tmp_path: Path) -> None:
    """Python ends the threads of executors before the jobs are stopped."""
    assert run_with_django(AT_EXIT, tmp_path) == ["stopped"]


OUTBOX = """
import queue
import quorate
import quorate.sql
from django.core.management import call_command
from django.db import connection, transaction
from quorate.contrib.django import client

for target in ("0001", "zero", "0001"):
    call_command("migrate", "quorate", target, verbosity=0)
outbox = quorate.sql.Outbox("orders")
received = queue.Queue()

@outbox.relay(client, "default", poll=0.01)
def receive(message):
    with transaction.atomic():
        is_new = quorate.sql.record_once(connection, message.id)
    received.put((message.payload, is_new))

with transaction.atomic():
    outbox.send(connection, "paid", key="order-7")
client.start()
print(*received.get())
client.close()
print(connection.cursor().execute("SELECT id FROM quorate_outbox").fetchall())
"""


def test_an_outbox_works_with_the_tables_of_the_migration(tmp_path: Path) -> None:
    assert run_with_django(OUTBOX, tmp_path) == ["paid True", "[]"]


COORDINATOR = """
from django.core.exceptions import ImproperlyConfigured
from quorate.contrib.django import client, conf, coordinator

print(coordinator.in_doubt())  # SQLite is left out
for settings.QUORATE_COORDINATOR in {"DATABASES": ["ledger"]}, {"RECOVERY_DELAY": 0}, {"CLIENT": 1}:
    try:
        conf.create_coordinator(client)
    except ImproperlyConfigured as error:
        print(error)
"""


def test_the_coordinator_follows_the_settings(tmp_path: Path) -> None:
    default, alias, value, key = run_with_django(COORDINATOR, tmp_path)
    assert default == "[]"
    assert "'ledger'" in alias
    assert "recovery_delay" in value
    assert "'CLIENT'" in key
    assert "DATABASES, PARTICIPANTS, DECISION_LOG, IDLE_TIMEOUT, " in key


def test_a_script_with_the_argument_test_keeps_its_real_store(tmp_path: Path) -> None:
    program = "import sys; sys.argv[1:] = ['test']" + SETUP
    program += "from quorate.contrib.django import client; client.put('stage', 'test')"
    subprocess.run([sys.executable, "-c", program], cwd=tmp_path, check=True, timeout=120)
    with Client(tmp_path / "store", timeout=60) as client:
        assert client.get("stage") is not None


OVERRIDE = """
from django.test import override_settings
from quorate.contrib.django import client

client.put("colour", "green")
with override_settings(QUORATE={"ENDPOINTS": "./store", "NAMESPACE": "other", "TIMEOUT": 59}):
    print(client.get("colour"), "timeout=59>" in repr(client))
with override_settings(QUORATE={"ENDPOINTS": "./another", "TIMEOUT": 60}):
    print(client.get("colour"))
print(client.get("colour").value.decode())
"""


def test_the_client_follows_override_settings(tmp_path: Path) -> None:
    assert run_with_django(OVERRIDE, tmp_path) == ["None True", "None", "green"]


IN_BASE_DIR = """
import os, sys, django
from django.conf import settings

settings.configure(INSTALLED_APPS=["quorate.contrib.django"], BASE_DIR=sys.argv[1])
django.setup()
from quorate.contrib.django import client, conf

conf.export_settings()
print(client, os.environ["QUORATE"])
"""


def test_the_default_store_is_in_base_dir_whatever_the_working_directory(tmp_path: Path) -> None:
    environment = {name: value for name, value in os.environ.items() if name != "QUORATE"}
    command = [sys.executable, "-c", IN_BASE_DIR, tmp_path / "shop"]
    printed = subprocess.check_output(command, cwd=tmp_path, env=environment, text=True)
    assert printed.count(str(tmp_path / "shop" / ".quorate")) == 2


def test_quorate_worker_names_the_command_for_django(tmp_path: Path) -> None:
    (tmp_path / "jobs.py").write_text("from django.contrib.auth.models import User")
    command = [sys.executable, "-m", "quorate", "worker", "jobs:client"]
    ran = subprocess.run(command, cwd=tmp_path, capture_output=True, text=True)
    assert "quorate_worker" in ran.stderr
    assert "Traceback" not in ran.stderr


REPORTS = """
from django.test import RequestFactory
from django.views.debug import ExceptionReporter

secret = "sword" + "fish"
for url in "quorate+embedded://qrt_{}@host/shop", "postgresql://app:{}@host/shop":
    settings.QUORATE = {"ENDPOINTS": url.format(secret)}
    request = RequestFactory().get("/", QUORATE=url.format(secret))

    def view(environ):
        try:
            raise ValueError
        except ValueError as error:
            return ExceptionReporter(request, ValueError, error, error.__traceback__)

    reporter = view(request.environ)
    for report in reporter.get_traceback_text(), reporter.get_traceback_html():
        print(secret in report, "***@host/shop" in report)
"""


def test_error_reports_show_no_secret_in_settings_requests_or_variables(tmp_path: Path) -> None:
    setup = "settings.SECRET_KEY = 'x'; settings.ROOT_URLCONF = '__main__'; urlpatterns = []"
    assert run_with_django(setup + REPORTS, tmp_path) == ["False True"] * 4


def test_a_misspelled_setting_is_rejected(monkeypatch: pytest.MonkeyPatch) -> None:
    """Django accepts any name, so staging would silently use the namespace of production."""
    for name in "QUORATE_SETTINGS", "QUOROTE":
        monkeypatch.setattr(conf, "settings", SimpleNamespace(**{name: {"NAMESPACE": "staging"}}))
        with pytest.raises(ImproperlyConfigured, match=f"{name} has no effect"):
            conf.create_client()
    unrelated = SimpleNamespace(QUORATE_COORDINATOR={"DATABASES": []}, QUOTE={"LIMIT": 1})
    monkeypatch.setattr(conf, "settings", unrelated)
    assert conf.create_client().namespace == ""


@pytest.mark.parametrize(
    ("values", "message"),
    [
        ({"QUORATE": {"ENDPOINTS": "host1"}}, "django import client"),
        ({"QUORATE": {"DATABASE": "default"}}, "django import client"),
        ({"QUORATE_URL": "host1"}, '"ENDPOINTS": QUORATE_URL'),
        ({"QUORATE": {"ENDPOINTS": None}}, "ENDPOINTS.* is None"),
        ({"QUORATE": {"DATABASE": None}}, "DATABASE.* is None"),
        ({"QUORATE": {"ENDPOINTS": None}, "DEBUG": True}, None),
        ({"QUORATE": {"ENDPOINTS": "host1"}, "DEBUG": True}, "django import client"),
        ({"QUORATE": {"ENDPOINTS": "./.quorate", "DATABASE": None}}, None),
        ({"QUORATE": {"TIMEOUT": 9}, "QUORATE_URL": None, "QUORATE_LOCK": "mine"}, None),
    ],
)
def test_the_default_folder_is_rejected_if_the_settings_name_another_store(
    values: dict[str, object], message: str | None, monkeypatch: pytest.MonkeyPatch
) -> None:
    """Each machine would have a store of its own, and all would get the same lock."""
    monkeypatch.setattr(conf, "settings", SimpleNamespace(**{"DEBUG": False} | values))
    with pytest.raises(UsageError, match=message) if message else contextlib.nullcontext():
        conf.reject_other_store(Path(".quorate").absolute())


def test_a_relative_path_names_one_store_from_every_directory(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """The command starts outside the project, as under cron."""
    project = tmp_path / "project"
    monkeypatch.chdir(tmp_path)

    def store_of(endpoints: object, variable: str = "other") -> str:
        monkeypatch.setenv("QUORATE", variable)
        values = SimpleNamespace(QUORATE={"ENDPOINTS": endpoints}, BASE_DIR=project)
        monkeypatch.setattr(conf, "settings", values)
        conf.export_settings()
        return os.environ["QUORATE"]

    assert store_of("./store") == store_of(Path("store")) == str(project / "store")
    for unchanged in "host1:7001", "postgresql://host1/shop", str(tmp_path):
        assert store_of(unchanged) == unchanged
    assert store_of("./store", variable="./store") == "./store"
    (tmp_path / "store").mkdir()  # an earlier release may have kept the data here
    with pytest.raises(UsageError, match="write the full path"):
        store_of("./store")


PLAIN_CLIENT = """
import os, quorate
os.environ.pop("QUORATE")
os.environ.pop("QUORATE_TEST_DEFAULT_FOLDER", None)
try:
    quorate.Client().get("key")
except quorate.UsageError as error:
    print(error)
"""


def test_a_plain_client_gets_no_second_store_in_a_project(tmp_path: Path) -> None:
    """The folder is rejected even if the same mistake has created it earlier."""
    (tmp_path / ".quorate").mkdir()
    [error] = run_with_django(PLAIN_CLIENT, tmp_path)
    assert "does not read settings.QUORATE" in error
