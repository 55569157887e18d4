"""Stores move from this release to the next one and back, under load and with held locks.

`support.compatibility.next_release` derives the next release from today's source. If
QUORATE_TEST_OLD names the Python of an environment with an earlier release, that is the old one.
"""

import contextlib
import itertools
import json
import os
import re
import subprocess
from collections.abc import Iterator, Sequence
from pathlib import Path

import pytest

import quorate
from campaigns.live_faults import check_logs
from quorate.cli.service.failures import UNAVAILABLE
from quorate.store.api.folder_layout import SOCKET
from quorate.store.state.backup_file import read_backup
from support.compatibility import shapes
from support.compatibility.deployments import Broken, Cluster, Deployment
from support.compatibility.next_release import (
    ADDITIONS,
    MARKS_KEY,
    NEXT_FORMAT,
    Release,
    build_next_release,
)
from support.paths import SUPPORT, TESTS
from support.servers.server import Database
from support.waiting import HANG_S, wait_until

WRITERS = 16 if "QUORATE_SEEDS" in os.environ else 2
NODES = {"multi_paxos": ["n1", "n2", "n3"], "pbft": ["n1", "n2", "n3", "n4"]}
ORDERS = [
    pytest.param(protocol, order, id="-".join((protocol, *order)))
    for protocol, nodes in NODES.items()
    for order in itertools.permutations(nodes)
]


@pytest.fixture(scope="module")
def old() -> Release:
    python = os.environ.get("QUORATE_TEST_OLD")
    if python is None:
        return Release(quorate.__version__, path=Path(quorate.__file__).parents[1])
    release = Release("", os.path.abspath(python))
    version = release.run("-c", "import quorate; print(quorate.__version__)").stdout.strip()
    return release._replace(version=version)


@pytest.fixture(scope="module")
def new(tmp_path_factory: pytest.TempPathFactory) -> Release:
    return build_next_release(tmp_path_factory.mktemp("next"))


@pytest.fixture(scope="module")
def ungated(tmp_path_factory: pytest.TempPathFactory) -> Release:
    return build_next_release(tmp_path_factory.mktemp("ungated"), is_gated=False)


@contextlib.contextmanager
def old_cluster(directory: Path, protocol: str, old: Release, new: Release) -> Iterator[Cluster]:
    """A cluster of the old release, which a program of each release uses."""
    with Cluster(directory, WRITERS, protocol, old) as cluster:
        for node in cluster.nodes:
            cluster.start_replica(node, old)
        assert cluster.command(old, "bootstrap").returncode == 0
        cluster.start_program("old", old)
        cluster.start_program("new", new)
        cluster.settle()
        yield cluster
        finish(cluster, new)
        cluster.check_digests()
    check_logs(directory)


@contextlib.contextmanager
def folder_in(directory: Path) -> Iterator[Deployment]:
    with Deployment(str(directory / "store"), directory, WRITERS) as folder:
        folder.callback(stop_server, folder)
        yield folder
    check_logs(directory)


def stop_server(folder: Deployment) -> None:
    Path(folder.where, SOCKET).unlink(missing_ok=True)


def finish(store: Deployment, new: Release) -> None:
    """Stop the programs, and check that the lock which they share has protected their counter."""
    for name in [*store.programs]:
        store.stop_program(name)
    assert store.number(new, "rounds") == store.finished_rounds


def assert_gate_is_closed(store: Deployment, program: str = "new") -> None:
    latest = store.latest_round(program)
    if latest.accepted:
        raise Broken("the new command was accepted before the format was raised")
    assert latest.rejected


def assert_format_cannot_rise(store: Deployment, new: Release, obstacle: str) -> None:
    def is_named() -> bool:  # on a busy machine, the member may at first count as not responding
        result = store.raise_format(new)
        assert result.returncode == UNAVAILABLE, result.stderr
        return obstacle in result.stderr

    wait_until(is_named)
    assert_gate_is_closed(store)


def raise_format(store: Deployment, new: Release, program: str = "new") -> None:
    assert_gate_is_closed(store, program)

    def is_raised() -> bool:
        result = store.raise_format(new)
        assert result.returncode == 0 or "not responding" in result.stderr, result.stderr
        return result.returncode == 0

    wait_until(is_raised)
    assert store.latest_round(program).accepted


def upgrade(cluster: Cluster, order: Sequence[str], new: Release) -> None:
    """Upgrade all replicas. The first one leads while the others are still old."""
    first, *others = order
    cluster.install(first, new)
    cluster.give_lead(first)
    assert_format_cannot_rise(cluster, new, others[-1])
    for node in others:
        cluster.install(node, new)


@pytest.mark.nightly(except_for=["multi_paxos-n3-n1-n2"])
@pytest.mark.parametrize(("protocol", "order"), ORDERS)
def test_a_cluster_is_upgraded_in_any_order(
    protocol: str, order: Sequence[str], old: Release, new: Release, tmp_path: Path
) -> None:
    with old_cluster(tmp_path, protocol, old, new) as cluster:
        upgrade(cluster, order, new)
        raise_format(cluster, new)
        assert {report.format for report in cluster.settle().values()} == {NEXT_FORMAT}


@pytest.mark.nightly
@pytest.mark.parametrize("protocol", NODES)
def test_each_release_catches_up_from_the_other_and_backs_it_up(
    protocol: str, old: Release, new: Release, tmp_path: Path
) -> None:
    """A replica is down until the others have truncated their logs. The store has 30 chunks."""

    def back_up(release: Release) -> None:
        file = tmp_path / f"backup {len([*tmp_path.glob('backup *')])}"
        result = cluster.command(release, "backup", str(file), "--timeout", str(HANG_S))
        assert result.returncode == 0, result.stderr
        items = read_backup(file)[1].keyspace.items()
        assert {key: item[0] for key, item in items if key in values} == values

    def catch_up(release: Release) -> None:
        cluster.stop_replica(last)
        cluster.write_snapshots()
        cluster.start_replica(last, release)
        cluster.settle()

    values = {b"large/%d" % number: os.urandom(130_000) for number in range(90)}
    with old_cluster(tmp_path, protocol, old, new) as cluster:
        *others, last = cluster.nodes
        with quorate.Client(cluster.where, timeout=HANG_S) as client:
            for key, value in values.items():
                client.put(key, value)
        back_up(new)
        catch_up(new)
        for node in others:
            cluster.install(node, new)
            back_up(old if node == others[-1] else new)
        catch_up(old)


@pytest.mark.nightly
@pytest.mark.parametrize("protocol", NODES)
def test_a_cluster_can_go_back_until_its_format_is_raised(
    protocol: str, old: Release, new: Release, tmp_path: Path
) -> None:
    with old_cluster(tmp_path, protocol, old, new) as cluster:
        first, second, *_ = nodes = cluster.nodes
        upgrade(cluster, nodes, new)
        cluster.write_snapshots()
        for node in nodes:
            cluster.install(node, old)
            assert_format_cannot_rise(cluster, new, node)
        upgrade(cluster, nodes[::-1], new)

        cluster.stop_replica(first)
        assert_format_cannot_rise(cluster, new, "not responding")
        cluster.start_replica(first, new)
        cluster.give_lead(first)
        assert cluster.number(new, MARKS_KEY.decode()) == 0
        raise_format(cluster, new)
        cluster.give_lead(second)
        if protocol == "multi_paxos":  # PBFT has only one kind of entry
            assert cluster.number(new, MARKS_KEY.decode()) > 0

        # The old release now stops, both at the log and at a snapshot, and damages neither.
        for _ in ("log", "snapshot"):
            cluster.stop_replica(first)
            assert cluster.start_replica(first, old).wait() != 0
            assert "version" in cluster.replicas[first].output.rpartition("quorate: ")[2]
            cluster.start_replica(first, new)
            cluster.write_snapshots()


@pytest.mark.nightly("and-back")
@pytest.mark.parametrize("way", ["forward", "and-back"])
def test_a_folders_older_server_makes_way(
    way: str, old: Release, new: Release, tmp_path: Path
) -> None:
    with folder_in(tmp_path) as folder:

        def reported_versions() -> list[str]:
            # The old release asks, because this process would itself replace an older server.
            status = folder.command(old, "status", "--json").stdout
            return re.findall(r'"version": ?"([^"]+)"', status)

        def server_version() -> str:
            folder.wait_for_rounds()
            return wait_until(reported_versions)[0]

        folder.start_program("old", old)
        assert server_version() == old.version
        if way == "and-back":
            folder.start_program("withdrawn", new)
            wait_until(lambda: server_version() == new.version)
            assert_gate_is_closed(folder, "withdrawn")
            folder.stop_program("withdrawn")
            stop_server(folder)
            wait_until(lambda: server_version() == old.version)
        folder.start_program("new", new)
        # If its own server is slow to start, a program uses the older one in the meantime.
        wait_until(lambda: server_version() == new.version)
        raise_format(folder, new)
        folder.start_program("late", old)
        assert server_version() == new.version
        finish(folder, new)


@pytest.mark.external
@pytest.mark.nightly("waiting")
@pytest.mark.parametrize("grace", ["shortened", "waiting"])
def test_programs_on_postgresql_are_upgraded_one_by_one(
    grace: str, old: Release, new: Release, postgres: Database, tmp_path: Path
) -> None:
    with Deployment(postgres.url(), tmp_path, WRITERS) as store:
        store.start_program("new", new)  # even the store that it creates has the old format
        store.start_program("old", old)
        assert_format_cannot_rise(store, new, old.version)
        store.stop_program("old")
        if grace == "waiting":
            store.start_program("rolled-back", old)  # it loads all that the new one has written
            store.stop_program("rolled-back")
            assert_format_cannot_rise(store, new, old.version)
        else:
            postgres.sql("UPDATE quorate.quorate_head SET grace_ms = 1, txid = txid_current()")
        assert store.number(new, MARKS_KEY.decode()) == 0
        wait_until(lambda: store.raise_format(new).returncode == 0)
        assert store.latest_round("new").accepted
        assert store.number(new, MARKS_KEY.decode()) > 0
        excluded = store.command(old, "put", "key", "value")
        assert excluded.returncode == UNAVAILABLE
        assert f"format {NEXT_FORMAT}" in excluded.stderr
        finish(store, new)


@pytest.mark.nightly
@pytest.mark.parametrize(
    ("kind", "symptom"),
    [
        ("multi_paxos", "has exited"),
        ("pbft", "replicas differ|has exited"),
        ("folder", "another version"),
        ("postgres", "has exited"),
    ],
    ids=["multi_paxos", "pbft", "folder", "postgres"],
)
def test_without_the_gate_an_upgrade_breaks_the_store(
    kind: str, symptom: str, old: Release, ungated: Release, postgres: Database, tmp_path: Path
) -> None:
    def on_cluster() -> None:
        with old_cluster(tmp_path, kind, old, ungated) as cluster:
            cluster.install("n3", ungated)
            if kind == "multi_paxos":
                cluster.give_lead("n3")

    def on_folder() -> None:
        with folder_in(tmp_path) as folder:
            folder.start_program("new", ungated)
            folder.stop_program("new")
            stop_server(folder)
            if failure := folder.command(old, "get", "rounds", "--timeout", "20").stderr:
                raise Broken(failure)

    def on_postgres() -> None:
        with Deployment(postgres.url(), tmp_path, WRITERS) as store:
            store.start_program("old", old)
            store.start_program("new", ungated)
            # The old program may have completed its rounds while the new one was still starting.
            store.wait_for_rounds()

    with pytest.raises(Broken, match=symptom):
        {"folder": on_folder, "postgres": on_postgres}.get(kind, on_cluster)()


def test_the_shape_of_a_format_has_the_additions_of_the_next_release(new: Release) -> None:
    script = (
        f"import json, sys; sys.path.append({str(TESTS)!r})\n"
        "from support.compatibility.shapes import current_shape\n"
        "print(json.dumps(current_shape()))"
    )
    changed = shapes.differences(shapes.current_shape(), json.loads(new.run("-c", script).stdout))
    assert set(changed) == {*ADDITIONS, "Increment.key"}


def test_workers_of_both_releases_share_an_object_a_state_machine_and_jobs(old, tmp_path):
    """The old worker creates the store, and each worker then repeats the other's last order with
    its idempotency key. So two orders are stored, while the machine counts all four lines. Neither
    may see a changed class or job, even if the two run on different versions of Python."""
    store = tmp_path / "store"
    new = Release(quorate.__version__, path=Path(quorate.__file__).parents[1])

    def start(release):
        command = [release.python, "-P", SUPPORT / "compatibility/worker.py", store]
        pipes = {"stdin": subprocess.PIPE, "stdout": subprocess.PIPE, "text": True}
        return stack.enter_context(subprocess.Popen(command, env=release.environment(), **pipes))

    def ask(worker, order=""):
        print(order, file=worker.stdin, flush=True)
        while "created a new, empty store" in (line := worker.stdout.readline()):
            pass
        assert line.startswith("{"), f"the worker warns: {line}"
        return json.loads(line)

    with contextlib.ExitStack() as stack:
        stack.callback((store / SOCKET).unlink, missing_ok=True)
        first = start(old)
        assert ask(first, "a")["names"] == ["a"]
        second = start(new)
        for worker, order in (second, "a"), (second, "b"), (first, "b"):
            ask(worker, order)
        wait_until(lambda: ask(first)["shards"] == ask(second)["shards"] == 1)
        expected = {"names": ["a", "b"], "total": 4, "shards": 1, "problems": []}
        assert ask(first) == ask(second) == expected
