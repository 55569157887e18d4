"""Which idempotency keys lose their results or their hashes while room is short."""

import asyncio
from collections.abc import Callable
from typing import Any

import msgspec
import pytest

from quorate.recipes.objects.calls import idempotency, key_hashes
from quorate.recipes.objects.commit.document import Document
from quorate.recipes.objects.commit.transactions import ObjectTransaction, new_version
from quorate.recipes.objects.commit.workspace import Workspace
from quorate.recipes.objects.maintenance import key_trimming
from quorate.recipes.objects.maintenance.key_limits import KeyLimits
from quorate.recipes.state_machines.machine import CommandOutcome

NOW = 40_000 * idempotency.DEFAULT_PERIOD_S
EXPIRY = NOW + idempotency.DEFAULT_RETENTION_S + idempotency.DEFAULT_MARK_S
TABLE = f"$keys/{EXPIRY}"
OLD_S, YOUNG_S = 700, 10
"""The ages of results that may go, and of those that stay unless a call needs their room."""


class Keys:
    """An object with a key of about 1050 bytes for each age. It is its own committer and clock.

    Attributes:
        after_commit: What another process does after each change of `trim`.
    """

    def __init__(self, ages_s: list[int]) -> None:
        self.document = Document()
        self.after_commit: Callable[[Workspace], None] = lambda _: None
        result = msgspec.Raw(b"1" * 1000)
        records = (idempotency.KeyRecord("sell", result, stored_at=NOW - age) for age in ages_s)
        table = {str(key): msgspec.json.encode(record) for key, record in enumerate(records)}
        self.change(lambda it: it.set_field(idempotency.INDEX_FIELD, b"[%d]" % EXPIRY))
        self.change(lambda it: it.set_field(TABLE, table))

    def change(self, work: Callable[[Workspace], None]) -> None:
        work(workspace := Workspace(self.document))
        self.document.commit(ObjectTransaction(new_version(), {}, workspace.writes()[0]))

    async def submit(self, work: Callable[[Workspace], None], **_: Any) -> CommandOutcome:
        self.change(work)
        self.change(self.after_commit)
        return CommandOutcome(None)

    def now(self) -> float:
        return NOW

    async def time_for_deletion(self) -> float:
        return NOW

    def trim(self, limits: KeyLimits, **options: Any) -> str:
        """Trim the keys, and return those that still have their results."""
        asyncio.run(key_trimming.trim_keys(self.document, self, self, limits, **options))
        return "".join(self.document.table(TABLE))


@pytest.mark.parametrize(
    ("old_keys", "exhausted_bytes", "is_urgent", "kept"),
    [
        pytest.param(2, 9000, False, "234567", id="the-oldest-quarter"),
        pytest.param(1, 9000, False, "01234567", id="less-than-a-quarter-is-old"),
        pytest.param(0, 7000, False, "01234567", id="no-call-needs-the-room"),
        pytest.param(0, 9000, True, "01234567", id="the-call-has-room"),
        pytest.param(0, 7000, True, "234567", id="the-call-needs-the-room"),
    ],
)
def test_a_young_result_stays_unless_a_call_would_be_rejected(
    old_keys, exhausted_bytes, is_urgent, kept
):
    """Eight keys use 8400 bytes, and room is short above 1000."""
    keys = Keys([OLD_S] * old_keys + [YOUNG_S] * (8 - old_keys))
    assert keys.trim(KeyLimits(1000, exhausted_bytes), is_urgent=is_urgent) == kept


def test_a_result_that_another_process_discards_between_two_transactions_is_skipped(monkeypatch):
    monkeypatch.setattr(key_trimming, "TRANSACTION_KEYS_MAX", 1)
    keys = Keys([OLD_S] * 2 + [YOUNG_S] * 6)
    keys.after_commit = lambda it: idempotency.discard_results([(TABLE, "1")], it, NOW)
    assert keys.trim(KeyLimits(1000, 9000), is_urgent=False) == "234567"


@pytest.mark.parametrize(("retention_s", "is_kept"), [(None, True), (7200, True), (1800, False)])
def test_a_hash_goes_early_only_if_it_is_older_than_the_chosen_retention(retention_s, is_kept):
    """The call ran an hour ago. Without its hash, a retry would run again."""
    keys = Keys([3600])
    assert keys.trim(KeyLimits(0, 0), is_urgent=False, retention_s=retention_s) == ""
    assert key_hashes.contains(Workspace(keys.document), "0", NOW) is is_kept
