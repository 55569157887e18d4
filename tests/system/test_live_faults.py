"""Real replicas keep their promises under faults, and the test notices when they do not."""

import asyncio
import os
from dataclasses import replace
from pathlib import Path

import pytest

from campaigns import live_faults
from quorate.testing import FaultyCluster
from support.system.workload.setting import Violated

HAPPENED = (
    *("kill", "restart", "outage", "pause", "isolation", "one way partition"),
    *("member add", "member remove", "renewal", "backups", "leases", "locks", "transfers"),
    *("history holds", "watched revisions", "checked"),
    *("native changes of registers", "etcd changes of registers"),
    *("etcd reads", "etcd watched revisions"),
)


def test_real_replicas_keep_their_promises_through_each_kind_of_fault(tmp_path: Path) -> None:
    """However short the time, a run lasts until each kind has occurred."""
    plan = replace(live_faults.HARSH, pause_s=0.2, think_s=0.15, lasts_s=(0.1, 0.7, 1.5))
    cluster = live_faults.new_cluster(tmp_path, etcd=True)
    counts = live_faults.run(cluster, seconds=0, seed=0, plan=plan)
    assert [name for name in HAPPENED if not counts[name]] == []
    assert not counts["history unknown"]
    assert not counts["unchecked"]


def sabotaged(
    directory: Path, code: str, monkeypatch: pytest.MonkeyPatch, *, etcd: bool = False
) -> FaultyCluster:
    """A cluster whose processes run this code when they start."""
    (directory / "sitecustomize.py").write_text(code)
    monkeypatch.setenv("PYTHONPATH", str(directory), prepend=os.pathsep)
    return live_faults.new_cluster(directory / "cluster", etcd=etcd)


DROP_ONE_EVENT = """
from quorate.store.state.history import History

append = History.append
to_drop = {60}


def append_all_but_one(self, change, *args):
    revision = change[2]
    if revision in to_drop:
        to_drop.remove(revision)
    else:
        append(self, change, *args)


History.append = append_all_but_one
"""


def test_a_store_that_drops_one_event_is_caught(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    # The clients race for the revision. If the revision changes the keys of a lease, a watcher
    # first notices that one of those keys is missing.
    with pytest.raises(Violated, match=r"^((watch|mirror|snapshot): |lease: only some .* at 60$)"):
        live_faults.run(sabotaged(tmp_path, DROP_ONE_EVENT, monkeypatch), seconds=30, seed=0)


READ_FROM_A_CACHE = """
from quorate.server.etcd import kv

read_range = kv.read_range
cache = {}


async def read_or_remember(session, request):
    if request.range_end:
        return await read_range(session, request)
    if request.key in cache:
        return cache.pop(request.key)
    cache[request.key] = await read_range(session, request)
    return cache[request.key]


kv.read_range = read_or_remember
"""


@pytest.mark.nightly
def test_a_stale_read_through_etcds_api_is_caught(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """A history is checked when its run ends, and a short run on a slow machine may have no stale
    read. So runs follow each other until one has. The limit of 30 only ends a test that fails."""

    def run_until_violated() -> None:
        for seed in range(30):
            (folder := tmp_path / str(seed)).mkdir()
            cluster = sabotaged(folder, READ_FROM_A_CACHE, monkeypatch, etcd=True)
            live_faults.run(cluster, seconds=10, seed=seed)

    with pytest.raises(Violated, match=r"^history: "):
        run_until_violated()


NEVER_RELOAD = """
from quorate.server import tls

tls.RELOAD_S = 1e6
"""


@pytest.mark.nightly
def test_a_replica_that_keeps_its_old_certificate_is_caught(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(live_faults, "RENEWAL_MAX_S", 5.0)
    with pytest.raises(Violated, match=r"^renewal: "):
        live_faults.run(sabotaged(tmp_path, NEVER_RELOAD, monkeypatch), seconds=30, seed=0)


def test_a_replica_that_exits_by_itself_is_caught(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    with pytest.raises(Violated, match=r"^crash: n\d exited with 3"):
        live_faults.run(sabotaged(tmp_path, "import os; os._exit(3)", monkeypatch), 60, seed=0)


def test_a_traceback_in_any_log_is_caught(tmp_path: Path) -> None:
    with live_faults.logging_to(tmp_path / "clients.log"):
        loop = asyncio.new_event_loop()
        loop.call_soon(int, "no number")
        loop.run_until_complete(asyncio.sleep(0))
        loop.close()
    with pytest.raises(Violated, match=r"^crash: .*clients.log has a traceback"):
        live_faults.check_logs(tmp_path)
