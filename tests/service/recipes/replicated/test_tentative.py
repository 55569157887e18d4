"""Tentative calls: offline, after restarts, and with directories that are misused."""

import asyncio
import os
import shutil
import sqlite3
import subprocess
import sys
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

import pytest
from msgspec.structs import replace

import quorate
from campaigns.offline import live, seeded
from quorate import AsyncReplicated, UsageError
from quorate.properties import convergence, sessions
from quorate.service.recipes.replicated import control, outcomes
from quorate.service.recipes.replicated.journal import CallJournal
from quorate.service.recipes.replicated.log import OriginProgress
from quorate.service.recipes.replicated.machine import ObjectMachine
from quorate.service.recipes.replicated.tentative import TentativeLog
from quorate.testing import run_seed, simulate
from support.meta.source import ROOT
from support.service.patches import Patch, nothing, patched, replaced_by
from support.service.recipes.objects import Site, on_site


class Taken(Exception):
    def __init__(self, *, hours: list[int]) -> None:
        super().__init__(f"{hours} are taken")
        self.hours = hours


@dataclass
class Room:
    booked: dict[int, str] = field(default_factory=dict)

    @quorate.command
    def book(self, who: str, *hours: int) -> int:
        for hour in hours:
            if self.booked.setdefault(hour, who) == who:
                return hour
        raise Taken(hours=list(hours))

    @quorate.command
    def draw(self) -> str:
        return f"{quorate.command_time()} {quorate.command_random().random()}"

    def bookings(self) -> dict[int, str]:
        return self.booked


class EditedRoom(Room):
    @quorate.command
    def book(self, who: str, *hours: int) -> int:
        return 0


async def open_room(
    site: Site, name: str = "a", *, online: bool, kind: type = Room
) -> AsyncReplicated:
    client = site.new_client(**({} if online else {"endpoints": "n1:1"}))
    room = client.replicated("bank", kind, directory=site.world.host("app").directory / name)
    return await room.__aenter__()


async def offline_room(site: Site) -> AsyncReplicated:
    await (await open_room(site, online=True)).close()
    return await open_room(site, online=False)


@on_site
async def test_offline_calls_are_merged_and_their_outcomes_outlive_restarts(site: Site) -> None:
    room = await offline_room(site)
    assert (await room.call_tentative(Room.book, "ada", 9, 10)).result() == 9
    await room.close()
    room = await open_room(site, online=False)
    assert (await room.call_tentative(Room.book, "bob", 9, 10)).result() == 10
    drawn = await room.call_tentative(Room.draw)
    assert await room.read_tentative(Room.bookings) == {9: "ada", 10: "bob"}
    assert await room.read_local(Room.bookings) == {}
    with pytest.raises(quorate.Unavailable):
        await room.call(Room.book, "eve", 11)
    with pytest.raises(TimeoutError):
        await room.wait_committed(1, wait=1)
    await room.forget_calls(3)
    await room.close()

    await (await site.open(Room)).call(Room.book, "grace", 9)
    room = await open_room(site, online=True)
    assert await room.read(Room.bookings) == {9: "grace", 10: "ada"}
    await room.close()

    room = await open_room(site, online=False)
    assert await room.read_tentative(Room.bookings) == {9: "grace", 10: "ada"}
    first, second, third = await room.tentative_calls()
    assert (first.is_committed, first.arguments, first.result()) == (True, ["ada", [9, 10]], 10)
    with pytest.raises(Taken, match="are taken") as caught:
        second.result()
    assert caught.value.hours == [9, 10]
    assert third.result() == drawn.result()
    await room.forget_calls(2)
    assert await room.tentative_calls() == [third]
    for number in (2, 4):
        with pytest.raises(quorate.InvalidValue):
            await room.wait_committed(number)


@on_site
async def test_what_was_read_or_called_survives_a_kill(site: Site) -> None:
    other = await site.open(Room)
    directory = site.world.host("app").directory / "a"
    for hour, step in enumerate(("read", "read_tentative", "call", "call_tentative")):
        client = site.new_client()
        room = await client.replicated("bank", Room, directory=directory).__aenter__()
        await asyncio.sleep(0.1)
        if step.startswith("read"):
            await other.call(Room.book, "ada", hour)
            await asyncio.sleep(0.1)
            assert hour in await getattr(room, step)(Room.bookings)
        else:
            await getattr(room, step)(Room.book, "ada", hour)
        assert not room._copies.get()._journal.is_dirty
        await client.close()
        room = await open_room(site, online=False)
        assert hour in await room.read_tentative(Room.bookings)
        await room.close()


@on_site
async def test_own_calls_neither_copy_the_state_nor_pile_up(site: Site) -> None:
    room = await open_room(site, online=True)
    await room.read_tentative(Room.bookings)
    site.patch(ObjectMachine, "clone", None)
    for hour in range(5):
        await room.wait_committed((await room.call_tentative(Room.book, "ada", hour)).number)
    await asyncio.sleep(8)
    copy = room._copies.get()
    assert [len(progress.outcomes) for progress in copy.follower.machine.origins.values()] == [1]
    assert copy._journal.saved_log().entries == []


@on_site
async def test_a_shared_or_copied_directory_is_an_error_and_loses_no_call(site: Site) -> None:
    folder = site.world.host("app").directory
    room = await offline_room(site)
    await room.call_tentative(Room.book, "both", 1)
    with pytest.raises(UsageError, match="in use"):
        await open_room(site, online=True)
    await room.close()
    with pytest.raises(UsageError, match="'bank'"):
        await site.client.replicated("other", Room, directory=folder / "a").read(Room.bookings)
    shutil.copytree(folder / "a", folder / "b")
    with pytest.raises(UsageError, match="identity"):
        await open_room(site, "b", online=False)

    (folder / "b/identity").unlink()  # like a cloned disk, which only the log can tell apart
    for hour, name in enumerate("ab", 2):
        room = await open_room(site, name, online=False)
        await room.call_tentative(Room.book, name, hour)
        await room.close()
    original = await open_room(site, "a", online=True)
    await original.wait_committed(2)
    clone = await open_room(site, "b", online=True)
    with pytest.raises(UsageError, match="copied"):
        await clone.wait_committed(2)
    kept = (await clone.tentative_calls())[-1]
    assert (kept.is_committed, kept.arguments) == (False, ["b", [3]])
    assert await original.read(Room.bookings) == {1: "both", 2: "a"}


@on_site
async def test_calls_of_an_edited_command_wait_and_stop_no_other_copy(site: Site) -> None:
    room = await offline_room(site)
    await room.call_tentative(Room.book, "ada", 9)
    await room.close()
    room = await open_room(site, online=True, kind=EditedRoom)
    for work in (room.read_tentative(Room.bookings), room.wait_committed(1)):
        with pytest.raises(quorate.IncompatibleVersion, match="replaces="):
            await work
    await asyncio.sleep(1)
    assert await (await site.open(EditedRoom)).read(Room.bookings) == {}


@on_site
async def test_pending_calls_go_on_after_the_store_has_lost_committed_ones(site: Site) -> None:
    room = await open_room(site, online=True)
    await room.wait_committed((await room.call_tentative(Room.book, "ada", 9)).number)
    await control.delete_object(site.log)
    await asyncio.sleep(0.1)
    await room.close()
    room = await open_room(site, online=True)
    await room.call_tentative(Room.book, "bob", 9)
    assert (await room.wait_committed(2)).result() == 9


@on_site
async def test_a_call_that_cannot_be_saved_is_not_sent(site: Site) -> None:
    def fail(*_: object) -> None:
        raise sqlite3.OperationalError("database or disk is full")

    room = await open_room(site, online=True)
    await room.read(Room.bookings)
    site.patch(CallJournal, "_write", fail)
    with pytest.raises(quorate.StorageError, match="full"):
        await room.call_tentative(Room.book, "ada", 9)
    await asyncio.sleep(2)
    other = await site.open(Room)
    assert await other.read(Room.bookings) == {}
    with pytest.raises(UsageError, match="directory="):
        await other.call_tentative(Room.book, "ada", 9)


def test_a_stored_exception_runs_no_code() -> None:
    outcome = outcomes.outcome_of_error(ValueError(Path("true")))
    for name in (("os", "system"), ("subprocess", "Popen"), ("this", "Error")):
        with pytest.raises(RuntimeError, match=": true"):
            outcomes.unwrap(None, replace(outcome, error_class=name))


def test_the_properties_of_bayou_hold_under_faults() -> None:
    assert [run.result for run in simulate(seeded.scenario, seeds=6)] == [set()] * 6


def without_deduplication(real: Any) -> Any:
    def commit(machine: ObjectMachine, call: Any, origin: Any, invocation: Any) -> None:
        after = machine.origins.get(origin.directory, OriginProgress()).nonce
        real(machine, call, replace(origin, after=after), invocation)

    return commit


def keeping_the_tentative_outcome(real: Any) -> Any:
    return lambda journal, sql, *values: "SET outcome" in sql or real(journal, sql, *values)


NO_WAIT = replaced_by(lambda _: asyncio.sleep(0))
MUTANTS: dict[str, tuple[Patch, int]] = {
    convergence.ONE_ORDER: ((ObjectMachine, "_commit_tentative", without_deduplication), 5),
    convergence.FOR_GOOD: ((CallJournal, "save_entry", nothing), 0),
    convergence.converged.name: ((TentativeLog, "run", NO_WAIT), 0),
    sessions.READ_YOUR_WRITES: (
        (
            ObjectMachine,
            "run_tentative",
            lambda real: lambda machine, *args: real(machine.clone(), *args),
        ),
        0,
    ),
    sessions.MONOTONIC_READS: ((CallJournal, "save_entry", nothing), 0),
    sessions.MONOTONIC_WRITES: ((TentativeLog, "drain", NO_WAIT), 4),
    sessions.WRITES_FOLLOW_READS: ((TentativeLog, "drain", NO_WAIT), 4),
    seeded.OUTCOMES: ((CallJournal, "_queue", keeping_the_tentative_outcome), 0),
}
"""For each promise, a patch that breaks it, and the seed at which to begin the search."""


@pytest.mark.parametrize("promise", MUTANTS)
def test_each_promise_has_a_mutant_that_breaks_it(promise: str) -> None:
    patch, first = MUTANTS[promise]
    with patched(patch):
        runs = (run_seed(seeded.scenario, seed) for seed in range(first, first + 60))
        seed = next(run.seed for run in runs if promise in (run.result or ()))
    assert run_seed(seeded.scenario, seed).result == set()


@pytest.mark.slow
def test_real_programs_that_are_killed_lose_and_double_no_call(tmp_path: Path) -> None:
    assert live.campaign(tmp_path, 50, kills=1, nodes=1)["committed"] == 150


@pytest.mark.slow
def test_the_example_moves_a_booking_that_was_made_offline(tmp_path: Path) -> None:
    def rooms(store: str, *words: str) -> str:
        command = [sys.executable, ROOT / "examples/meeting_rooms/rooms.py", *words]
        return subprocess.check_output(
            command, cwd=tmp_path, env=os.environ | {"QUORATE": store}, text=True
        )

    rooms("./office", "ada", "--wait", "60")
    assert "9:00 (tentative)" in rooms("127.0.0.1:1", "ada", "9", "10", "--wait", "0")
    assert "9:00 (final)" in rooms("./office", "grace", "9", "--wait", "60")
    assert "10:00 (final)" in rooms("./office", "ada", "--wait", "60")
