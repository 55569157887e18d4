"""Options and fixtures that every test may use."""

import contextlib
import functools
import gc
import logging
import os
import shutil
import signal
from collections.abc import Callable, Generator, Iterator
from pathlib import Path
from typing import TYPE_CHECKING, Any
from unittest import mock

import pytest
from hypothesis import settings

import quorate
from quorate.admin.setup import local_cluster_configs, supervisor
from quorate.protocols import names
from quorate.store.config.files import ETCD_PORT_OFFSET
from quorate.store.replication import audit_log
from support.cases import case_of, is_marked
from support.changes import ChangedTests, changed_files
from support.divided_files import DividedFiles, FilesOfWorker
from support.left_out import LeftOutTests
from support.prerequisites import program
from support.recorded_times import TimeRecorder, read_times
from support.servers.ports import WORKERS_MAX, own_block
from support.store.audit_events import AuditEvents
from support.tiers import Tier, Tiers, TierTests
from support.waiting import HANG_S

if TYPE_CHECKING:
    from playwright.sync_api import Browser

    from support.servers.server import Database, Server

# The same examples in every run, and no time limit for each: a loaded machine or an unlucky draw
# must not decide whether a change passes. `make nightly` draws new ones, and more.
settings.register_profile("gate", deadline=None, derandomize=True)
settings.register_profile("nightly", deadline=None, max_examples=2_000, print_blob=True)
settings.load_profile("nightly" if "QUORATE_SEEDS" in os.environ else "gate")

pytest.register_assert_rewrite("support.system.conformance")  # before any test imports it

os.environ["container"] = ""  # noqa: SIM112 (programs must print the same in and outside containers)
# Tests of the default folder need the real one, in a directory of their own.
os.environ.pop("QUORATE_TEST_DEFAULT_FOLDER", None)

SEEDS = int(os.environ.get("QUORATE_SEEDS", "0"))
TRACES = Path(__file__).parent / "golden"
TIMES = Path(__file__).parent / "times.json"


def _plugins(config: pytest.Config) -> Iterator[object]:
    """Yield the plugins that the options ask for."""
    yield LeftOutTests()
    worker, recording = getattr(config, "workerinput", {}), config.getoption("--record-times")
    # Without any times, each test that is not marked `external` is quick, and so gets a new time.
    tiers = functools.cache(lambda: Tiers({} if recording == "all" else read_times(TIMES)))
    if config.getoption("--changed"):
        try:
            yield ChangedTests(changed_files(), tiers())
        except LookupError as error:
            raise pytest.UsageError(error) from error
    if tier := config.getoption("--tier"):
        yield TierTests(Tier(tier), tiers())
    if worker.get("divides_files"):
        yield FilesOfWorker(config, tiers().quick_times)
    elif config.getoption("dist", None) == "each":
        yield DividedFiles(config)
    if recording and not worker:
        yield TimeRecorder(TIMES, replaces=recording == "all")


def pytest_configure(config: pytest.Config) -> None:
    for plugin in _plugins(config):
        config.pluginmanager.register(plugin)
    # Hypothesis looks for a reference to its own random generator. On newer Pythons, `gc.freeze`
    # below hides that reference, and the false warning would fail the first test with `@given`.
    config.addinivalue_line("filterwarnings", "ignore:It looks like `register_random`")
    # A shell starts background commands with SIGINT ignored. The processes that tests start would
    # inherit that, and a test that presses Ctrl-C would wait forever.
    if signal.getsignal(signal.SIGINT) is signal.SIG_IGN:
        signal.signal(signal.SIGINT, signal.default_int_handler)


@pytest.fixture(scope="session", autouse=True)
def _ports_of_this_worker() -> Iterator[None]:
    """Let a cluster with `port=0` choose ports that no other process of the tests does."""
    ports = own_block().for_clusters[:-ETCD_PORT_OFFSET]
    with mock.patch.object(local_cluster_configs, "FREE_PORTS", ports):
        yield


@pytest.fixture(scope="session", autouse=True)
def _time_for_an_election() -> Iterator[None]:
    """On a busy machine, the replicas of a `LocalCluster` can take long to start."""
    with mock.patch.object(supervisor, "LEADER_TIMEOUT_S", HANG_S):
        yield


@pytest.fixture(autouse=True)
def _log_level_of_this_test() -> Iterator[None]:
    """Undo the level that a command such as `serve` sets, or later tests would see more records."""
    logger = logging.getLogger("quorate")
    level = logger.level
    yield
    if logger.level != level:
        logger.setLevel(level)


@pytest.hookimpl(optionalhook=True)
def pytest_xdist_auto_num_workers(config: pytest.Config) -> int:
    """One worker for each core. `-n auto` adds one, because some tests wait for other processes."""
    cores = len(os.sched_getaffinity(0)) if hasattr(os, "sched_getaffinity") else os.cpu_count()
    return min((cores or 1) + (config.option.numprocesses == "auto"), WORKERS_MAX)


def pytest_addoption(parser: pytest.Parser) -> None:
    parser.addoption("--rewrite", action="store_true", help="rewrite the golden files")
    parser.addoption("--changed", action="store_true", help="test only what differs from main")
    parser.addoption("--tier", choices=list(map(str, Tier)), help="run only one tier of the tests")
    parser.addoption("--record-times", choices=["new", "all"], help="update tests/times.json")


def pytest_collection_modifyitems(config: pytest.Config, items: list[pytest.Item]) -> None:
    """Skip tests that only `make nightly` runs."""
    if "QUORATE_SEEDS" in os.environ:
        return
    config.hook.pytest_deselected(items=[item for item in items if is_marked(item, "nightly")])
    items[:] = [item for item in items if not is_marked(item, "nightly")]


@pytest.hookimpl(wrapper=True)
def pytest_pycollect_makeitem() -> Generator[None, Any, Any]:
    """Reject a mark that keeps a case which does not exist: a tier would silently lose the test."""
    made = yield
    if isinstance(made, list) and made:
        for mark in made[0].iter_markers():
            unknown = set(mark.kwargs.get("except_for", ())) - set(map(case_of, made))
            assert not unknown, f"{made[0].originalname} has no cases {unknown}"
    return made


def pytest_runtest_setup() -> None:
    """Exempt from garbage collection what earlier tests have left alive: modules, caches and
    thousands of tests. Each simulation ends with a collection, and scanning all of that took
    twenty times as long as a short simulation."""
    gc.collect()
    gc.freeze()


@pytest.hookimpl(wrapper=True)
def pytest_runtest_teardown(item: pytest.Item) -> Generator[None]:
    """Keep pytest from reusing the name of a `tmp_path` that it has removed after a passed test.

    The background process of a folder, or a cache of imports, may still refer to that path.
    """
    path = (getattr(item, "funcargs", None) or {}).get("tmp_path")
    yield
    if path is not None:
        path.mkdir(exist_ok=True)


@pytest.fixture(scope="session", autouse=True)
def _heap_stays_frozen() -> Iterator[None]:
    """`simulate` freezes the heap for its runs and unfreezes all of it afterwards, which would
    undo the freezing above for all later tests."""
    with mock.patch("support.simulator.campaigns._frozen_heap", contextlib.nullcontext):
        yield


@pytest.fixture
def seeds() -> Callable[[int], int]:
    """The number of seeds to run: `enough` for a change, and many more in `make nightly`."""
    return lambda enough: max(enough, SEEDS // len(names()))  # each protocol has its share


@pytest.fixture(scope="module")
def browser() -> Iterator[Browser]:
    """Headless Chromium."""
    from playwright.sync_api import expect, sync_playwright

    expect.set_options(timeout=60_000)  # the machine may be overloaded
    chromium = program("chromium")
    with sync_playwright() as playwright:
        opened = playwright.chromium.launch(
            executable_path=chromium, args=["--no-sandbox", "--disable-gpu"]
        )
        yield opened
        opened.close()


@pytest.fixture
def golden(request: pytest.FixtureRequest) -> Callable[[str, str], None]:
    """Compares text with the file of that name in tests/golden; with --rewrite, writes the file."""

    def compare(name: str, text: str) -> None:
        path = TRACES / name
        if request.config.getoption("--rewrite"):
            path.parent.mkdir(parents=True, exist_ok=True)
            path.write_text(text)
        assert path.exists(), f"{path} is missing; create it with pytest --rewrite"
        assert text == path.read_text(), f"{path} differs; if intended, run pytest --rewrite"

    return compare


@pytest.fixture(scope="session")
def postgres_server() -> Iterator[Server]:
    """The PostgreSQL server of this pytest worker. It starts when a test first needs it."""
    from support.servers.postgres import Postgres  # importing a driver takes time

    with Postgres() as server:
        yield server


@pytest.fixture(scope="session")
def mariadb_server() -> Iterator[Server]:
    """The MariaDB server of this pytest worker. It starts when a test first needs it."""
    from support.servers.mariadb import MariaDB

    with MariaDB() as server:
        yield server


@pytest.fixture(scope="session")
def mysql_server() -> Iterator[Server]:
    """The MySQL server of this pytest worker. It starts when a test first needs it."""
    from support.servers.mysql import MySQL

    with MySQL() as server:
        yield server


@pytest.fixture
def postgres(postgres_server: Server) -> Database:
    """An empty PostgreSQL database."""
    return postgres_server.create_database()


@pytest.fixture
def mariadb(mariadb_server: Server) -> Database:
    """An empty MariaDB database."""
    return mariadb_server.create_database()


@pytest.fixture
def mysql(mysql_server: Server) -> Database:
    """An empty MySQL database."""
    return mysql_server.create_database()


@pytest.fixture
def folder(tmp_path: Path) -> Iterator[Path]:
    """A folder that no process serves after the test."""
    yield tmp_path / "folder"
    shutil.rmtree(tmp_path, ignore_errors=True)


@pytest.fixture(scope="module")
def endpoints(tmp_path_factory: pytest.TempPathFactory) -> Iterator[str]:
    """The address of a replica in a process of its own, which the tests of a module share."""
    with quorate.LocalCluster(tmp_path_factory.mktemp("replica"), nodes=1, port=0) as cluster:
        yield ",".join(cluster.endpoints)


@pytest.fixture
def audit_events(caplog: pytest.LogCaptureFixture) -> Iterator[AuditEvents]:
    """The audit events of the replicas that run in this process."""
    caplog.set_level(logging.INFO, audit_log.log.name)
    audit_log.log.addHandler(events := AuditEvents())
    yield events
    audit_log.log.removeHandler(events)
