"""The guards of atomic commit: how to remove each, and a sequence of faults that needs it."""

from __future__ import annotations

import shutil
from collections.abc import Callable
from dataclasses import replace
from typing import Any, NamedTuple

import msgspec

import quorate
from quorate.service.client.operations import Key
from quorate.service.transactions import recovery
from quorate.service.transactions.collector import Collector
from quorate.service.transactions.commit import Commit
from quorate.service.transactions.dialects import MariaDb
from quorate.service.transactions.lanes import Decision, LaneRecord, Lanes
from quorate.service.transactions.recovery import Outcome
from service.transactions.harness.site import DECISION, LIMIT_S, STUCK_S, Servers, Site
from service.transactions.harness.steps import Step
from service.transactions.harness.teller import Settings, Teller

# No database ends an idle branch during a scenario, which would hide what recovery fails to do.
REMEMBERING = Settings(idle_timeout=600, store_timeout=3)
FORGETTING = replace(REMEMBERING, retention=2.0)

# Scenarios. When one returns, its transfers have ended, and some process runs recovery.


def finish(teller: Teller, step: Step) -> None:
    teller.release(step)
    teller.answer()


def recovery_aborts_first(site: Site) -> None:
    teller = site.teller_at(Step.PREPARED_BOTH)
    site.survivor()
    site.seconds_until_free()
    finish(teller, Step.PREPARED_BOTH)


def forgotten_at(step: Step) -> Callable[[Site], None]:
    def scenario(site: Site) -> None:
        teller = site.teller_at(step)
        site.survivor()
        site.wait_until_forgotten()
        finish(teller, step)

    return scenario


def decision_overtakes_recovery(site: Site) -> None:
    teller = site.teller_at(Step.PREPARED_BOTH)
    survivor = site.survivor(hold=[Step.CLOSING])
    survivor.wait_at(Step.CLOSING)
    teller.hold(Step.DECIDED)
    teller.release(Step.PREPARED_BOTH)
    teller.wait_at(Step.DECIDED)
    survivor.release(Step.CLOSING)
    site.seconds_until_free()
    finish(teller, Step.DECIDED)


def lose_answer_to_decision(site: Site) -> Teller:
    teller = site.teller_at(Step.PREPARED_BOTH)
    site.store_wires[0].cut_at(DECISION, arrives_s=0, stays_down=True)
    teller.hold(Step.UNANSWERED)
    teller.release(Step.PREPARED_BOTH)
    teller.wait_at(Step.UNANSWERED)
    site.store_wires[0].repair()
    site.survivor()
    return teller


def recovery_commits_unanswered(site: Site) -> None:
    teller = lose_answer_to_decision(site)
    site.seconds_until_free()
    finish(teller, Step.UNANSWERED)


def unanswered_is_forgotten(site: Site) -> None:
    teller = lose_answer_to_decision(site)
    site.wait_until_forgotten()
    finish(teller, Step.UNANSWERED)


def prepare_is_lost(site: Site) -> None:
    teller = site.teller_at(Step.WORKED)
    site.postgres_wire.cut_at(b"PREPARE TRANSACTION", arrives_s=None)
    finish(teller, Step.WORKED)
    site.survivor()


def prepare_arrives_after_next_transfer(site: Site) -> None:
    teller = site.teller_at(Step.WORKED)
    cut = site.postgres_wire.cut_at(b"PREPARE TRANSACTION", arrives_s=LIMIT_S)
    finish(teller, Step.WORKED)
    site.transfer(teller)
    cut.due.set()
    cut.ended.wait()
    site.survivor()
    site.seconds_until_free()


def collector_overtakes_recovery(site: Site) -> None:
    site.teller_at(Step.COMMITTED_ONE).kill()
    survivor = site.survivor(hold=[Step.SWEEPING, Step.COLLECTED])
    survivor.wait_at(Step.COLLECTED)
    survivor.release(Step.SWEEPING)


def coordinator_stays_paused(site: Site) -> None:
    site.teller_at(Step.DECIDED).pause()
    site.survivor()


def recovery_has_another_store(site: Site) -> None:
    teller = site.teller_at(Step.DECIDED)
    with quorate.LocalCluster(site.directory / "other", 1, 0) as other:
        stranger = site.survivor(store=other.endpoints)
        site.seconds_until_free(STUCK_S)
        stranger.kill()
    finish(teller, Step.DECIDED)
    site.survivor()


def store_is_restored(site: Site) -> None:
    """The copy is older than the abort, so its lane is still open."""
    teller = site.teller_at(Step.PREPARED_BOTH)
    store = site.store
    backup = site.directory / "backup"
    store.stop()
    shutil.copytree(store.directory, backup)
    store.start()
    site.survivor()
    site.seconds_until_free()
    store.stop()
    shutil.rmtree(store.directory)
    backup.rename(store.directory)
    store.start()
    finish(teller, Step.PREPARED_BOTH)


# Mutations. Each runs in a teller's process.


def decide_in_closed_lane() -> None:
    Lanes._is_open = lambda self, key, lane: key.version > 0


def decide_in_missing_lane() -> None:
    is_open = Lanes._is_open

    def is_open_or_missing(self: Lanes, key: Key, lane: Any) -> Any:
        exists = self._read(lane.next_id)[1] is not None
        return is_open(self, key, lane) if exists else key.version == 0

    Lanes._is_open = is_open_or_missing


def decide_in_any_store() -> None:
    write = Lanes._write
    Lanes._write = lambda self, *change: write(self, *change[:-1], self._learn_store_id())


def ignore_failed_prepare() -> None:
    prepare = Commit._prepare_branch

    def prepare_or_not(self: Commit, branch: Any) -> None:
        try:
            prepare(self, branch)
        except Exception:
            branch.abandon()

    Commit._prepare_branch = prepare_or_not


def abort_without_closing() -> None:
    Lanes.settle = Lanes.read


def close_without_comparing() -> None:
    def close(self: Lanes, item: Any, store_id: int) -> None:
        closed = msgspec.structs.replace(LaneRecord.of(item), closed=True)
        self._client.put(item.key, msgspec.json.encode(closed))

    Lanes.close = close


def abort_without_answer() -> None:
    Commit._outcome_of_unanswered_decision = lambda self: Outcome.ABORTED


def call_forgotten_aborted() -> None:
    recovery.OUTCOMES[Decision.FORGOTTEN] = Outcome.ABORTED


def reuse_lane_after_abort() -> None:
    Commit.release_lane = lambda self: self._lanes.give_back(self._lane)


def trust_any_store() -> None:
    Lanes._is_foreign = lambda self, id, store_id: False


def forget_without_receipts() -> None:
    Collector._has_committed = lambda self, database, id: True


def spare_owner() -> None:
    MariaDb._kill = lambda self, connection_id: None


def alarm_without_store() -> None:
    Commit._is_remembered = lambda self: True


class Guard(NamedTuple):
    """A guard, the mutation that removes it, and the scenario that needs it."""

    rule: str
    mutate: Callable[[], None]
    scenario: Callable[[Site], None]
    settings: Settings = REMEMBERING

    def problems(self, servers: Servers, *, is_removed: bool) -> list[str]:
        """Run the scenario, and return what the audit finds."""
        settings = replace(self.settings, mutate=self.mutate if is_removed else None)
        with Site(servers, settings, limit_s=2 * STUCK_S if is_removed else LIMIT_S) as site:
            self.scenario(site)
            return site.audit().problems


GUARDS = (
    Guard("The decision needs every vote", ignore_failed_prepare, prepare_is_lost),
    Guard("The decision needs an open lane", decide_in_closed_lane, recovery_aborts_first),
    Guard(
        "The decision needs a lane that exists",
        decide_in_missing_lane,
        forgotten_at(Step.PREPARED_BOTH),
        FORGETTING,
    ),
    Guard("The decision names its store", decide_in_any_store, store_is_restored),
    Guard("Recovery closes a lane before it aborts", abort_without_closing, recovery_aborts_first),
    Guard(
        "A lane is closed by compare-and-set", close_without_comparing, decision_overtakes_recovery
    ),
    Guard("No answer does not mean aborted", abort_without_answer, recovery_commits_unanswered),
    Guard(
        "Forgotten does not mean aborted",
        call_forgotten_aborted,
        unanswered_is_forgotten,
        FORGETTING,
    ),
    Guard("An abort retires its lane", reuse_lane_after_abort, prepare_arrives_after_next_transfer),
    Guard("Branches of other stores are left alone", trust_any_store, recovery_has_another_store),
    Guard(
        "Forgetting needs all receipts",
        forget_without_receipts,
        collector_overtakes_recovery,
        FORGETTING,
    ),
    Guard("Recovery kills the owner of a MariaDB branch", spare_owner, coordinator_stays_paused),
    Guard(
        "`Damaged` needs the store's word",
        alarm_without_store,
        forgotten_at(Step.DECIDED),
        FORGETTING,
    ),
)
