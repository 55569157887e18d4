"""Which definition of a job is active, and what a worker writes for its own."""

import asyncio
from unittest import mock

import msgspec
import pytest

from quorate import Item, JobKind
from quorate.recipes.jobs.fleet.roster import Roster, Version
from quorate.recipes.jobs.fleet.versions import JobVersions
from quorate.recipes.jobs.storage.state import Definition, JobState
from support.recipes.jobs.memory_store import MemoryStore

MINE, OTHER, THIRD = (Definition(JobKind.SCHEDULE, interval_s=each) for each in (1.0, 2.0, 3.0))


class KnownVersions:
    """What a worker of the program "me" knows of a job whose active definition has generation 3."""

    def __init__(self, active: Definition = OTHER) -> None:
        self.store = MemoryStore(JobState("job", active, 3, 0.0, 0.0))
        self.roster = Roster("")
        self.job = JobVersions(self.store.repository, Version("me", "job", MINE), self.roster)
        self.apply("state", self.store.state)

    def apply(self, path: str, value: object) -> None:
        """Report a write at revision 7, or with None a deletion."""
        key = self.store.repository.prefix + path.encode()
        item = None if value is None else Item(key, msgspec.json.encode(value), 1, 7, 1)
        self.job.apply(key, item)

    def add(
        self, program: str, definition: Definition, generation: int, *, is_alive: bool = True
    ) -> None:
        """Report a version with code of its own. Its module and its worker have its name."""
        version = Version(program, "job", definition, generation, program, sum(program.encode()))
        self.apply(f"versions/{program}", version)
        self.roster.apply(f"quorate/jobs/job/workers/{program}/{program}/1".encode(), is_alive)

    def writes(self) -> dict[bytes, int]:
        """The last part of each key to write, with the revision on which the write depends."""
        return {each.key.split(b"/")[-1]: each.mod_revision for each in self.job.writes(0)}

    def chosen_generation(self) -> int:
        self.job.choose_generation()
        return self.job._mine.generation


@pytest.mark.parametrize(("is_alive", "generation"), [(True, 2), (False, 4)])
def test_a_worker_joins_its_live_peers_and_is_otherwise_the_newest(
    is_alive: bool, generation: int
) -> None:
    known = KnownVersions()
    known.add("peer", MINE, 2, is_alive=is_alive)
    assert known.chosen_generation() == generation
    known.add("later", THIRD, 9)
    assert known.chosen_generation() == generation  # as after an outage


def test_a_definition_is_activated_only_while_it_is_stored_and_the_newest_alive() -> None:
    known = KnownVersions()
    needs = [known.job.must_activate]
    known.add("me", MINE, 4)
    for is_alive in True, False:
        known.add("later", THIRD, 5, is_alive=is_alive)
        needs.append(known.job.must_activate)
    assert needs == [False, False, True]


@pytest.mark.parametrize(("stored", "expected"), [(OTHER, MINE), (THIRD, THIRD)])
def test_a_late_activation_does_not_replace_a_third_definition(
    stored: Definition, expected: Definition
) -> None:
    known = KnownVersions(stored)
    known.apply("state", KnownVersions(OTHER).store.state)
    asyncio.run(known.job.activate(mock.Mock(now=lambda: 0.0)))
    assert known.store.state.definition == expected


@pytest.mark.parametrize(("active", "may_run"), [(MINE, True), (OTHER, False)])
def test_only_a_worker_with_the_active_definition_sees_a_state(
    active: Definition, may_run: bool
) -> None:
    known = KnownVersions(active)
    assert known.job.is_active(known.store.state) == bool(known.job.state) == may_run


@pytest.mark.parametrize(("generation", "writes"), [(3, {b"me": 7}), (4, {}), (5, {})])
def test_a_worker_raises_the_generation_of_its_record_and_never_deletes_the_record(
    generation: int, writes: dict[bytes, int]
) -> None:
    known = KnownVersions()
    assert known.chosen_generation() == 4
    known.add("me", MINE, generation, is_alive=False)
    assert known.writes() == writes


def test_only_the_records_of_dead_versions_are_deleted() -> None:
    known = KnownVersions()
    known.add("alive", OTHER, 1)
    known.add("dead", OTHER, 1, is_alive=False)
    known.apply("unrelated", Version("dead", "job", OTHER))
    assert known.writes() == {b"me": 0, b"dead": 7}


@pytest.mark.parametrize("by_snapshot", [False, True])
def test_deleted_keys_are_created_again_but_a_malformed_state_is_kept(by_snapshot: bool) -> None:
    known = KnownVersions()
    known.add("me", MINE, 1)
    known.apply("state", "malformed")
    assert (known.job.stored_state, known.writes()) == (None, {})
    if by_snapshot:
        known.job.clear()
    else:
        known.apply("state", None)
        known.apply("versions/me", None)
    assert known.writes() == {b"me": 0, b"state": 0}


def test_only_live_workers_with_the_same_definition_are_peers() -> None:
    known = KnownVersions()
    known.add("me", MINE, 1)
    known.add("other", OTHER, 2)
    known.add("peer", MINE, 1, is_alive=False)
    assert known.job.modules == {"me", "other"}
    assert (known.job.peers(), known.job.has_mixed_code) == ({"me"}, False)
    known.add("peer", MINE, 1)
    assert (known.job.peers(), known.job.has_mixed_code) == ({"me", "peer"}, True)


def test_a_change_wakes_the_current_waiters_and_the_monitor() -> None:
    job = KnownVersions().job
    job.on_change = on_change = mock.Mock()
    changed = job.changed
    job.notify()
    assert (changed.is_set(), job.changed.is_set(), on_change.call_count) == (True, False, 1)
