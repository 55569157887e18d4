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
from unittest import mock

import pytest
from msgspec.structs import replace

import quorate
from campaigns.offline import live, seeded
from quorate import AsyncReplicated, HealthReason, UsageError
from quorate.errors import StorageError
from quorate.properties import convergence, sessions
from quorate.service.recipes.replicated import control, outcomes
from quorate.service.recipes.replicated.appender import Appender
from quorate.service.recipes.replicated.follower import ObjectFollower
from quorate.service.recipes.replicated.journal import CallJournal
from quorate.service.recipes.replicated.log import ObjectLog, OriginProgress
from quorate.service.recipes.replicated.machine import ObjectMachine
from quorate.service.recipes.replicated.tentative import TentativeLog
from quorate.testing import run_seed, simulate
from support.meta.source import ROOT
from support.service.client.helpers import spy
from support.service.patches import Patch, nothing, patched, replaced_by
from support.service.recipes.bank import Bank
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


class FaultyRoom(Room):
    @quorate.command
    def locate(self) -> Path:
        return Path()

    @quorate.command
    def exhaust_memory(self) -> None:
        self.booked[0] = "half done"
        raise MemoryError


async def open_room(
    site: Site, name: str = "a", *, online: bool, kind: type = Room
) -> AsyncReplicated:
    client = site.new_client(**({} if online else {"endpoints": "n1:1"}))
    room = client.replicated("bank", kind, directory=site.world.host("app").directory / name)
    return await room.__aenter__()


async def after_a_second(work: Any) -> Any:
    await asyncio.sleep(1)
    return await work()


async def offline_room(site: Site) -> AsyncReplicated:
    await (await open_room(site, online=True)).close()
    return await open_room(site, online=False)


@on_site
async def test_a_call_fails_if_the_copy_is_closed_just_before_it_is_sent(site: Site) -> None:
    room = await open_room(site, online=True)
    drains = [room.close(), asyncio.sleep(0)]  # closing drains, too
    with (
        mock.patch.object(TentativeLog, "drain", mock.Mock(side_effect=drains)),
        pytest.raises(quorate.Unavailable, match="closed"),
    ):
        await asyncio.wait_for(room.call(Room.book, "ada", 9), 60)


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


@on_site
async def test_a_rejected_or_interrupted_call_leaves_no_trace(site: Site) -> None:
    room = await open_room(site, online=True, kind=FaultyRoom)
    with pytest.raises(quorate.InvalidType, match="Path"):
        await room.call_tentative(FaultyRoom.locate)
    with pytest.raises(MemoryError):
        await room.call_tentative(FaultyRoom.exhaust_memory)
    assert (await room.read_tentative(Room.bookings), await room.tentative_calls()) == ({}, [])


@on_site
async def test_an_ordinary_call_follows_the_tentative_ones(site: Site) -> None:
    room = await open_room(site, online=True)
    site.intercept_once(ObjectLog, "append", after_a_second)
    for hour in (8, 9):  # the second call waits for the batch of the first
        await room.call_tentative(Room.book, "ada", hour)
        await asyncio.sleep(0.1)
    assert await room.call(Room.book, "bob", 9, 10) == 10


@on_site
async def test_a_slow_rebuild_is_postponed_but_not_after_a_committed_read(site: Site) -> None:
    other, room = await site.open(Room), await open_room(site, online=True)
    clone = ObjectFollower.clone_machine
    site.patch(ObjectFollower, "clone_machine", lambda copy: after_a_second(lambda: clone(copy)))

    async def is_shown(hour: int) -> bool:
        return hour in await room.read_tentative(Room.bookings)

    assert not await is_shown(1)
    await other.call(Room.book, "bob", 1)
    await asyncio.sleep(1)
    assert not await is_shown(1)
    await asyncio.sleep(10)
    assert await is_shown(1)

    await other.call(Room.book, "bob", 2)
    await room.read(Room.bookings)
    assert await is_shown(2)

    await other.call(Room.book, "bob", 3)
    call = await room.call_tentative(Room.book, "ada", 3, 4)
    assert (call.result(), (await room.wait_committed(call.number)).result()) == (3, 4)
    assert await is_shown(4)


@on_site
async def test_a_call_that_is_committed_during_a_rebuild_counts_once(site: Site) -> None:
    other, bank = await site.open(), await open_room(site, online=True, kind=Bank)
    await bank.call_tentative(Bank.deposit, "ada", 1)
    await other.call(Bank.deposit, "ada", 10)
    await bank.read(Bank.balance, "ada")
    site.intercept_once(ObjectLog, "append", after_a_second)
    await bank.call_tentative(Bank.deposit, "ada", 100)
    await other.call(Bank.deposit, "ada", 1000)
    await asyncio.sleep(0.5)
    site.intercept_once(ObjectFollower, "clone_machine", after_a_second)
    with spy(ObjectMachine, "clone") as clone:
        assert await bank.read_tentative(Bank.balance, "ada") == 1111
    assert clone.call_count == 1


@pytest.mark.parametrize("asks", ["wait_committed", "tentative_calls"])
def test_a_call_is_committed_as_soon_as_the_log_has_it(
    asks: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    async def work(site: Site) -> None:
        def submit_without_result(*args: Any, **kwargs: Any) -> Any:
            submit(*args, **kwargs)
            return asyncio.get_running_loop().create_future()

        room, submit = await open_room(site, online=True), Appender.submit
        site.patch(Appender, "submit", submit_without_result)
        await room.call_tentative(Room.book, "ada", 9)
        if asks == "wait_committed":
            await asyncio.wait_for(room.wait_committed(1), 0.3)
        await asyncio.sleep(0.3)
        assert [call.is_committed for call in await room.tentative_calls()] == [True]

    on_site(work)(monkeypatch)


@on_site
async def test_forgetting_is_durable_and_the_calls_of_others_share_a_write(site: Site) -> None:
    other, room = await site.open(Room), await open_room(site, online=True)
    await room.wait_committed((await room.call_tentative(Room.draw)).number)
    with spy(CallJournal, "_write") as write:
        await room.forget_calls(1)
        assert write.call_count == 1
        for hour in range(5):
            await other.call(Room.book, "bob", hour)
        await asyncio.sleep(1.5)
    assert write.call_count == 2


@on_site
async def test_a_full_store_keeps_calls_tentative_and_is_reported_until_it_has_room(
    site: Site,
) -> None:
    directory = site.world.host("app").directory / "a"
    room = await site.client.replicated("bank", Room, directory=directory).__aenter__()
    await site.client.set_limits(quota_bytes=1)
    await room.call_tentative(Room.book, "ada", 9)
    with pytest.raises(quorate.StoreFull):
        await room.wait_committed(1, wait=2)
    reasons = [problem.reason for problem in site.client.health().problems]
    assert reasons == [HealthReason.STORE_FULL]
    with pytest.raises(quorate.StoreFull):
        await room.wait_committed(1, wait=2)
    await site.client.set_limits(quota_bytes=1 << 20)
    assert (await room.wait_committed(1)).result() == 9
    await asyncio.sleep(1)
    assert site.client.health().ok
    await room.call_tentative(Room.book, "bob", 9, 10)
    assert (await room.wait_committed(2)).result() == 10


@on_site
async def test_each_wait_reports_a_directory_that_has_failed(site: Site) -> None:
    room = await open_room(site, online=True)
    with (
        mock.patch.object(CallJournal, "_write", side_effect=StorageError("disk full")),
        pytest.raises(StorageError),
    ):
        await room.call_tentative(Room.book, "ada", 9)
    for _ in range(2):
        with pytest.raises(StorageError, match="disk full"):
            await room.wait_committed(1, wait=2)


@on_site
async def test_a_stopped_copy_serves_nothing_tentative_and_goes_on_once_it_can(site: Site) -> None:
    room, edited = await open_room(site, online=True), await site.open(EditedRoom)

    async def stop_the_copy(_append: Any) -> None:
        await edited.call(EditedRoom.book, "eve", 9)
        raise quorate.Unavailable

    site.intercept_once(ObjectLog, "append", stop_the_copy)
    await room.call_tentative(Room.book, "ada", 9)
    await asyncio.sleep(0.1)
    with pytest.raises(quorate.IncompatibleVersion):
        await room.read_tentative(Room.bookings)
    _, [call] = await control.inspect_object(site.log)
    await control.skip_call(site.log, call.id, force=True)
    await asyncio.sleep(0.1)
    assert (await room.wait_committed(1)).result() == 9


@on_site
async def test_a_directory_takes_no_call_once_a_clone_has_committed_in_its_place(
    site: Site,
) -> None:
    room = await open_room(site, online=True)
    await room.wait_committed((await room.call_tentative(Room.book, "ada", 9)).number)
    [progress] = room._copies.get().follower.machine.origins.values()
    progress.nonce = "the clone's"  # the store has lost call 1, and then got that of the clone
    with pytest.raises(UsageError, match="copied"):
        await room.call_tentative(Room.book, "ada", 10)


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
