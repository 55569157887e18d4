"""Clients of etcd's API and native ones share keys under faults, and see one history."""

from collections import Counter
from collections.abc import Callable
from functools import partial
from typing import Any

import pytest

from campaigns.seeded_faults import scenario
from quorate import Change, Item
from quorate.server.etcd import range_reader, watch
from quorate.server.etcd.api import EtcdApi
from quorate.store.etcd import schema
from quorate.store.etcd.schema import Method
from support.simulator import run_seed, simulate
from support.system.workload.setting import Violated

both_kinds = partial(scenario, etcd=True, faults_s=4.0, parts=["registers"])


@pytest.mark.nightly("100")
@pytest.mark.parametrize("count", [1, 100])
def test_both_kinds_of_clients_get_on_and_agree(count: int) -> None:
    runs = simulate(both_kinds, seeds=count)
    counts = sum((run.counts for run in runs), start=Counter[str]())
    for name in ("native changes of registers", "etcd changes of registers", "etcd reads"):
        assert counts[name] > 3 * count
    assert counts["etcd watched revisions"] > 10 * count
    assert counts["history holds"] >= count
    assert not counts["history unknown"]


def first_broken_promise(faulty: Callable[..., Any]) -> str:
    errors = (run_seed(faulty, seed).error for seed in range(30))
    error = next(filter(None, errors), None)
    assert isinstance(error, Violated)
    return error.promise


def test_a_replica_that_reads_its_own_store_is_caught(monkeypatch: pytest.MonkeyPatch) -> None:
    answer = EtcdApi._respond

    async def without_the_leader(self: EtcdApi, method: Method, request: Any, caller: Any) -> Any:
        if method is not Method.RANGE or request.range_end:
            return await answer(self, method, request, caller)
        found = schema.KeyValue()
        if (stored := self._replicator.machine.keyspace.get(request.key)) is None:
            return schema.RangeResponse()
        range_reader.fill(found, Item(request.key, *stored))
        return schema.RangeResponse(kvs=[found])

    monkeypatch.setattr(EtcdApi, "_respond", without_the_leader)
    assert first_broken_promise(partial(both_kinds, kinds=["cut off"], think_s=0.1)) == "history"


def test_a_watch_that_skips_a_revision_is_caught(monkeypatch: pytest.MonkeyPatch) -> None:
    wanted = watch._Watcher._wanted

    def all_but_one(self: watch._Watcher, changes: list[Change]) -> Any:
        return wanted(self, [change for change in changes if change.revision != 5])

    monkeypatch.setattr(watch._Watcher, "_wanted", all_but_one)
    assert first_broken_promise(both_kinds) == "watch"
