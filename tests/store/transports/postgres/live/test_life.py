"""`campaigns.postgres.life`: a short form for the gate, each event, and a control per remedy."""

import asyncio
import contextlib
from collections import defaultdict
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest

from campaigns.postgres import programs
from campaigns.postgres.deployment import EVENTS
from campaigns.postgres.life import Life, live
from quorate.sql import DatabaseUnsuitable, urls
from quorate.sql.outbox import schema
from quorate.sql.two_phase import dialects
from quorate.sql.two_phase.decision_log import DecisionLog
from quorate.store.transports.postgres import follower, link, sql_table
from quorate.store.transports.postgres.sql_table import SqlTable
from quorate.store.transports.postgres.store_copy import StoreCopy
from support.system.patches import Patch, nothing, patched, replaced_by
from support.system.workload.setting import Violated
from support.waiting import HANG_S

pytestmark = pytest.mark.external


def without_marks(initialize: Any) -> Any:
    def replacement(table: Any, *arguments: Any) -> None:
        initialize(table, *arguments)
        table._mark = table._mark._replace(with_clause="")
        table._restarts.naming = "SELECT"

    return replacement


IN_THE_GATE = ["lossy_promotion", "read_only_primary", "base_backup", "dump_in_place"]
ALWAYS_WRITABLE = replaced_by(defaultdict(lambda: "true"))
NO_MARK: Patch = SqlTable, "__init__", without_marks
CONTROLS: dict[str, tuple[Patch, str, str]] = {
    "a base backup changes the epoch": (NO_MARK, "base_backup", "tokens"),
    "a disk snapshot changes the epoch": (NO_MARK, "disk_snapshot", "tokens"),
    "a clean start raises the tokens": (NO_MARK, "copy_of_stopped_server", "tokens"),
    "an epoch has a new id": (
        (StoreCopy, "_apply_epoch_change", nothing),
        "lossy_promotion",
        "tokens",
    ),
    "a clean restart loses no decision": (
        (DecisionLog, "_is_foreign", replaced_by(lambda _, id, present: id.store_id != present)),
        "clean_restart",
        "recovery",
    ),
    "a clean restart is no failover": (
        (SqlTable, "restarted_instance", replaced_by(lambda _: asyncio.sleep(0))),
        "clean_restart",
        "unharmed",
    ),
    "a complete id is served": (
        (link.DatabaseConnector, "present_id", replaced_by(lambda _, store_id: store_id)),
        "clean_restart",
        "unharmed",
    ),
    "a reader leaves a read-only server": (
        (sql_table, "POSTGRES_IS_WRITABLE", replaced_by("true")),
        "read_only_primary",
        "stale",
    ),
    "a relay leaves a read-only server": (
        (schema, "IS_WRITABLE", ALWAYS_WRITABLE),
        "read_only_primary",
        "outbox",
    ),
    "a coordinator leaves a read-only server": (
        (dialects, "IS_WRITABLE", ALWAYS_WRITABLE),
        "read_only_primary",
        "hidden",
    ),
    "a coordinator leaves a standby": (
        (dialects, "IS_WRITABLE", ALWAYS_WRITABLE),
        "name_leads_to_standby",
        "hidden",
    ),
}
"""For each remedy: the patch that removes it, an event, and the promise that must then break."""
PATIENCE_S = HANG_S / 3
"""How long a control waits for what never happens."""


class TestOneLife:
    """The events follow each other on the same servers, and the programs run throughout."""

    @pytest.fixture(scope="class")
    @classmethod
    def life(cls, tmp_path_factory: pytest.TempPathFactory) -> Iterator[Life]:
        with contextlib.ExitStack() as stack:
            yield Life(tmp_path_factory.mktemp("life"), stack, HANG_S)

    @pytest.mark.nightly(except_for=IN_THE_GATE)
    @pytest.mark.parametrize("event", EVENTS)
    def test_programs_keep_their_promises(self, life: Life, event: str) -> None:
        before = life.summary()
        life.undergo(event)
        assert all(life.summary()[it] > before[it] for it in ("holds", "messages", "checked facts"))


@pytest.mark.nightly
@pytest.mark.parametrize("remedy", CONTROLS)
def test_a_promise_breaks_without_its_remedy(remedy: str, tmp_path: Path) -> None:
    patch, event, promise = CONTROLS[remedy]
    with patched(patch), pytest.raises(Violated) as caught:
        live(tmp_path, [event], PATIENCE_S)
    assert caught.value.promise == promise, caught.value


@pytest.mark.nightly
def test_a_lock_has_two_holders_without_the_grace_period(tmp_path: Path) -> None:
    """With so long a period, the lost holder relies on its lock however slow the machine is."""
    with (
        patched((programs, "GRACE_S", replaced_by(HANG_S))),
        patched((follower, "_with_grace", replaced_by(lambda _, results, __: results))),
        pytest.raises(Violated, match="exclusion"),
    ):
        live(tmp_path, ["lossy_promotion"])


@pytest.mark.nightly
def test_a_coordinator_fails_if_it_takes_the_first_of_two_hosts(tmp_path: Path) -> None:
    first_host = urls, "_POSTGRESQL_DEFAULTS", replaced_by({"target_session_attrs": "any"})
    with patched(first_host), pytest.raises(DatabaseUnsuitable, match="standby"):
        live(tmp_path, [])
