"""Random sequences of calls get the same answers from our cluster and from Debian's etcd.

`make nightly PART=etcd` runs many more against the newest etcd.
"""

from collections import Counter
from collections.abc import Iterator
from typing import Any

import pytest
import uvloop

from campaigns.differential.comparison import Mismatch, comparison
from quorate.server.etcd import kv_commands, watch
from quorate.store.api.items import Change, KeyEvent
from quorate.store.state.transaction import TxnExecution

pytestmark = pytest.mark.external

SEEDS = range(25)


def compare() -> Counter[str]:
    async def check() -> Counter[str]:
        async with comparison(is_old=True) as servers:
            return await servers.check(SEEDS)

    return uvloop.run(check())


def test_responses_errors_and_events_are_those_of_etcd() -> None:
    counts = compare()
    assert counts["sequences"] == len(SEEDS)
    assert counts["calls"] // 2 > counts["errors"] > len(SEEDS)
    assert counts["events"] > 2 * len(SEEDS)


def without_previous_items(change: Change) -> Iterator[KeyEvent]:
    return (event._replace(previous=None) for event in change.events)


BUGS: dict[str, tuple[Any, str, Any, str]] = {
    "events": (watch, "_with_items_before", without_previous_items, "etcd: .*prev_kv"),
    "answers": (TxnExecution, "_holds", lambda *_: True, r"txn\(compare"),
    "errors": (kv_commands, "_WriteSet", lambda _: None, "etcd: .*duplicate key"),
}
"""An attribute, its faulty replacement, and a part of the report."""


@pytest.mark.nightly("answers", "errors")
@pytest.mark.parametrize("bug", BUGS)
def test_a_planted_bug_is_found_with_a_short_reproduction(
    bug: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    owner, name, replacement, report = BUGS[bug]
    monkeypatch.setattr(owner, name, replacement)
    with pytest.raises(Mismatch, match=rf"(?s)^seed \d+: .*{report}") as mismatch:
        compare()
    assert str(mismatch.value).count("\n  ") <= 8
