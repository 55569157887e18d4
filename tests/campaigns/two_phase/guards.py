"""The guards of atomic commit: how to remove each, and a sequence of faults that needs it."""

import shutil
from collections.abc import Callable
from dataclasses import replace
from functools import partial
from typing import Any, NamedTuple

import msgspec

import quorate
from campaigns.two_phase.bank import Order
from campaigns.two_phase.site import ACCOUNT, DECISION, LIMIT_S, STUCK_S, Servers, Site
from campaigns.two_phase.steps import Step
from campaigns.two_phase.teller import Settings, Teller
from quorate.client.operations import Key
from quorate.sql.two_phase import recovery, retries
from quorate.sql.two_phase.branch import Branch
from quorate.sql.two_phase.commit import Commit
from quorate.sql.two_phase.decision_log import CounterRecord, Decision, DecisionLog
from quorate.sql.two_phase.dialects import MariaDb
from quorate.sql.two_phase.garbage_collector import GarbageCollector
from quorate.sql.two_phase.recovery import Outcome
from support.servers.server import Server
from support.system.patches import Patch, nothing, patched, replaced_by, returns
from support.waiting import wait_until

# No database ends an idle branch during a scenario, which would hide what recovery fails to do.
REMEMBERING = Settings(idle_timeout=600, store_timeout=3)
FORGETTING = replace(REMEMBERING, retention=2.0)
WITH_KEYS = replace(REMEMBERING, keys=True, store_timeout=0.5)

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
    """The copy is older than the abort, so its counter is still open."""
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


def key_is_used_again(site: Site) -> None:
    teller = site.teller()
    for _ in range(2):
        teller.begin(Order(ACCOUNT, "key"))
        teller.answer()


def another_call_commits_the_key(site: Site) -> None:
    teller = site.teller()
    site.xa_wire.cut_at(b"ONE PHASE", arrives_s=None)
    teller.hold(Step.UNCONFIRMED)
    teller.begin(Order(ACCOUNT, "key", ("xa",)))
    teller.wait_at(Step.UNCONFIRMED)
    other = site.teller()
    other.begin(Order(ACCOUNT, "key", ("xa",)))
    other.answer()
    finish(teller, Step.UNCONFIRMED)


def retries_fail_after_a_commit(site: Site) -> None:
    teller = site.teller()
    site.xa_wire.cut_at(b"ONE PHASE", arrives_s=0, stays_down=True)
    teller.begin(Order(ACCOUNT, "key", ("xa",)))
    teller.answer()
    wait_until(lambda: site.bank.xa.sql("SELECT 1 FROM journal"))


# Mutations.


def takes_any_key_for_its_own(self: Commit, database: Any, own_key_id: str) -> bool:
    return database.has_key(self._key_id)


def forgets_doubts(update: Any) -> Any:
    def mutant(self: Any, *attempt: Any) -> None:
        self._doubts.clear()
        update(self, *attempt)

    return mutant


def exists(self: DecisionLog, key: Key, counter: Any) -> Any:
    return key.version > 0


def or_missing(is_open: Any) -> Any:
    def mutant(self: DecisionLog, key: Key, counter: Any) -> Any:
        is_missing = self._read(counter.next_id)[1] is None
        return key.version == 0 if is_missing else is_open(self, key, counter)

    return mutant


def to_any_store(write: Any) -> Any:
    return lambda self, *change: write(self, *change[:-1], self._learn_store_id())


def ignores_failure(prepare: Any) -> Any:
    def mutant(self: Commit, branch: Any) -> None:
        try:
            prepare(self, branch)
        except Exception:
            branch.abandon()

    return mutant


def closes_without_comparing(self: DecisionLog, item: Any, store_id: int) -> None:
    closed = msgspec.structs.replace(CounterRecord.of(item), closed=True)
    self._client.put(item.key, msgspec.json.encode(closed))


def with_forgotten_as_aborted(outcomes: Any) -> Any:
    return outcomes | {Decision.FORGOTTEN: Outcome.ABORTED}


def reuses_the_counter(self: Commit) -> None:
    self._decisions.release(self._counter)


class Guard(NamedTuple):
    """How a guard is removed, and the scenario that needs it, on all servers or `only_on` one."""

    patch: Patch
    scenario: Callable[[Site], None]
    settings: Settings = REMEMBERING
    only_on: str | None = None


GUARDS = {
    "The decision needs every vote": Guard(
        (Commit, "_wait_for_vote", ignores_failure), prepare_is_lost
    ),
    "The decision needs an open counter": Guard(
        (DecisionLog, "_is_open", replaced_by(exists)), recovery_aborts_first
    ),
    "The decision needs a counter that exists": Guard(
        (DecisionLog, "_is_open", or_missing), forgotten_at(Step.PREPARED_BOTH), FORGETTING
    ),
    "The decision names its store": Guard((DecisionLog, "_write", to_any_store), store_is_restored),
    "Recovery closes a counter before it aborts": Guard(
        (DecisionLog, "settle", replaced_by(DecisionLog.read)), recovery_aborts_first
    ),
    "A counter is closed by compare-and-set": Guard(
        (DecisionLog, "close", replaced_by(closes_without_comparing)), decision_overtakes_recovery
    ),
    "No response does not mean aborted": Guard(
        (Commit, "_resolve_unconfirmed_decision", returns(Outcome.ABORTED)),
        recovery_commits_unanswered,
    ),
    "Forgotten does not mean aborted": Guard(
        (recovery, "OUTCOMES", with_forgotten_as_aborted), unanswered_is_forgotten, FORGETTING
    ),
    "An abort retires its counter": Guard(
        (Commit, "release_counter", replaced_by(reuses_the_counter)),
        prepare_arrives_after_next_transfer,
    ),
    "Branches of other stores are left alone": Guard(
        (DecisionLog, "_is_foreign", returns(False)), recovery_has_another_store
    ),
    "Forgetting needs all commit markers": Guard(
        (GarbageCollector, "_has_committed", returns(True)),
        collector_overtakes_recovery,
        FORGETTING,
    ),
    "Recovery kills the owner of a MariaDB branch": Guard(
        (MariaDb, "_kill", nothing), coordinator_stays_paused, only_on="mariadb"
    ),
    "`HeuristicMixed` needs the store's word": Guard(
        (Commit, "_is_remembered", returns(True)), forgotten_at(Step.DECIDED), FORGETTING
    ),
    "A committed key is not applied again": Guard(
        (Branch, "key_insertion", returns("DELETE FROM quorate_keys WHERE false")),
        key_is_used_again,
        WITH_KEYS,
    ),
    "A committed key may be another call's": Guard(
        (Commit, "_has_committed_key", replaced_by(takes_any_key_for_its_own)),
        another_call_commits_the_key,
        WITH_KEYS,
    ),
    "A failed retry does not end a doubt": Guard(
        (retries._Attempts, "_update_doubts", forgets_doubts),
        retries_fail_after_a_commit,
        WITH_KEYS,
    ),
}


def is_needed(name: str, server: Server) -> bool:
    """Whether the scenario of a guard fails on this kind of server if the guard is removed."""
    return GUARDS[name].only_on in (None, server.scheme)


def remove(name: str) -> None:
    """Remove a guard for the life of this process, which is a teller."""
    patched(GUARDS[name].patch).start()


def problems(name: str, servers: Servers, *, is_removed: bool) -> list[str]:
    """Run the scenario of a guard, and return what the audit finds."""
    guard = GUARDS[name]
    settings = replace(guard.settings, mutate=partial(remove, name) if is_removed else None)
    with Site(servers, settings, limit_s=2 * STUCK_S if is_removed else LIMIT_S) as site:
        guard.scenario(site)
        return site.audit().problems
