"""Tentative calls: offline, after restarts, and with directories that are misused."""

import asyncio
import os
import shutil
import sqlite3
import subprocess
import sys
import threading
import time
from collections.abc import MutableMapping
from dataclasses import dataclass, field, make_dataclass
from enum import Enum
from pathlib import Path
from typing import Any
from unittest import mock
from uuid import uuid4

import pytest
from msgspec.structs import replace

import quorate
from quorate import AsyncReplicated, HealthReason, UsageError
from quorate.errors import StorageError
from quorate.recipes.objects.commit.document import Document
from quorate.recipes.objects.offline.journal import CallJournal
from quorate.recipes.objects.offline.tentative import TentativeLog
from quorate.recipes.objects.schema import outcomes
from quorate.recipes.state_machines.follower import SLICE_S, MachineFollower
from quorate.recipes.state_machines.local_copy import LocalCopy
from quorate.recipes.state_machines.log import MachineLog
from quorate.store.health.registry import HealthIndicator
from support.client.helpers import spy
from support.meta.source import ROOT
from support.recipes.bank import Bank
from support.recipes.object_faults import (
    back_up,
    balance,
    delayed,
    deposit,
    losing_writes,
    raising,
    restore,
    store_snapshot,
    with_directory,
    without_watch,
)
from support.recipes.objects import Site, copy_of, on_site
from support.recipes.releases import change_nothing, migrated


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
        return uuid4().hex

    def bookings(self) -> dict[int, str]:
        return self.booked


class EditedRoom(Room):
    draw = None

    @quorate.command
    def book(self, who: str, *hours: int) -> int:
        return super().book(who.upper(), *hours)


class FaultyRoom(Room):
    @quorate.command
    def locate(self) -> threading.Thread:
        return threading.Thread()

    @quorate.command
    def exhaust_memory(self) -> None:
        self.booked[0] = "half done"
        raise MemoryError


async def open_room(
    site: Site, name: str = "a", *, online: bool, kind: type = Room, **options: Any
) -> AsyncReplicated:
    client = site.new_client(**({} if online else {"endpoints": "n1:1"}))
    room = client.replicated(
        "bank", kind, offline_directory=site.world.host("app").directory / name, **options
    )
    return await room.__aenter__()


async def after_a_second(work: Any) -> Any:
    await asyncio.sleep(1)
    return await work()


async def offline_room(site: Site) -> AsyncReplicated:
    await (await open_room(site, online=True)).close()
    return await open_room(site, online=False)


def reasons_of(room: AsyncReplicated) -> list[HealthReason]:
    return [problem.reason for problem in copy_of(room).log.core.health.snapshot().problems]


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
    assert (first.is_committed, first.arguments, first.result()) == (
        True,
        {"who": "ada", "hours": [9, 10]},
        10,
    )
    with pytest.raises(Taken, match="are taken") as caught:
        second.result()
    assert caught.value.hours == [9, 10]
    assert third.result() != drawn.result()  # the command has run again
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
        room = await client.replicated("bank", Room, offline_directory=directory).__aenter__()
        await asyncio.sleep(0.1)
        if step.startswith("read"):
            await other.call(Room.book, "ada", hour)
            await asyncio.sleep(0.1)
            assert hour in await getattr(room, step)(Room.bookings)
        else:
            await getattr(room, step)(Room.book, "ada", hour)
        assert not room._handle.copies.get()._journal.is_dirty
        await client.close()
        room = await open_room(site, online=False)
        assert hour in await room.read_tentative(Room.bookings)
        await room.close()


@on_site
async def test_a_shared_or_copied_directory_is_an_error_and_loses_no_call(site: Site) -> None:
    folder = site.world.host("app").directory
    room = await offline_room(site)
    await room.call_tentative(Room.book, "both", 1)
    with pytest.raises(UsageError, match="in use"):
        await open_room(site, online=True)
    await room.close()
    with pytest.raises(UsageError, match="'bank'"):
        await site.client.replicated("other", Room, offline_directory=folder / "a").read(
            Room.bookings
        )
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
    await asyncio.sleep(1)
    assert reasons_of(clone) == [HealthReason.OBJECT_STOPPED]
    kept = (await clone.tentative_calls())[-1]
    assert (kept.is_committed, kept.arguments) == (False, {"who": "b", "hours": [3]})
    assert await original.read(Room.bookings) == {1: "both", 2: "a"}
    await original.call(Room.book, "a", 4)
    await asyncio.sleep(3)
    assert not copy_of(clone)._journal.is_dirty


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
    await other.call(Room.book, "bob", 9)
    await asyncio.sleep(3)
    assert not copy_of(room)._journal.is_dirty
    with pytest.raises(UsageError, match="offline_directory="):
        await other.call_tentative(Room.book, "ada", 9)


@on_site
async def test_a_rejected_or_interrupted_call_leaves_no_trace(site: Site) -> None:
    room = await open_room(site, online=True, kind=FaultyRoom)
    with pytest.raises(quorate.InvalidType, match="Thread"):
        await room.call_tentative(FaultyRoom.locate)
    with pytest.raises(MemoryError):
        await room.call_tentative(FaultyRoom.exhaust_memory)
    assert (await room.read_tentative(Room.bookings), await room.tentative_calls()) == ({}, [])


@on_site
async def test_an_ordinary_call_follows_the_tentative_ones(site: Site) -> None:
    room = await open_room(site, online=True)
    site.intercept_once(MachineLog, "append", after_a_second)
    for hour in (8, 9):  # the second call waits for the batch of the first
        await room.call_tentative(Room.book, "ada", hour)
        await asyncio.sleep(0.1)
    assert await room.call(Room.book, "bob", 9, 10) == 10


@on_site
async def test_a_slow_rebuild_is_postponed_but_not_after_a_committed_read(site: Site) -> None:
    other, room = await site.open(Room), await open_room(site, online=True)
    clone = Document.clone
    site.patch(Document, "clone", lambda document: time.sleep(1) or clone(document))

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


@pytest.mark.parametrize("asks", ["wait_committed", "read_tentative", "tentative_calls"])
def test_a_call_is_committed_as_soon_as_the_log_has_it(
    asks: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    async def work(site: Site) -> None:
        async def submit_without_result(submit: Any) -> None:
            await submit()
            await asyncio.Future()

        room = await open_room(site, online=True, kind=Bank)
        site.intercept_once(LocalCopy, "submit", submit_without_result)
        await room.call_tentative(Bank.deposit, "ada", 9)
        if asks == "wait_committed":
            await asyncio.wait_for(asyncio.gather(*map(room.wait_committed, (1, 1))), 0.3)
        await asyncio.sleep(0.3)
        if asks == "read_tentative":
            assert await room.read_tentative(Bank.balance, "ada") == 9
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
    room = await site.client.replicated("bank", Room, offline_directory=directory).__aenter__()
    await site.client.set_limits(quota_bytes=1)
    await room.call_tentative(Room.book, "ada", 9)
    with pytest.raises(quorate.StoreFull):
        await room.wait_committed(1, wait=2)
    reasons = [problem.reason for problem in site.client.health().problems]
    assert reasons == [HealthReason.STORE_FULL]
    with pytest.raises(quorate.StoreFull):
        await room.wait_committed(1, wait=2)
    await asyncio.sleep(5)
    assert len(copy_of(room)._journal.attempts) <= 1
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


def test_a_stored_exception_runs_no_code() -> None:
    outcome = outcomes.outcome_of_error(ValueError(Path("true")))
    for name in (("os", "system"), ("subprocess", "Popen"), ("this", "Error")):
        with pytest.raises(RuntimeError, match=": true"):
            outcomes.unwrap(None, replace(outcome, error_class=name))


@on_site
async def test_pending_calls_run_with_todays_code_and_a_removed_one_blocks_nothing(
    site: Site,
) -> None:
    room = await offline_room(site)
    await room.call_tentative(Room.draw)
    await room.call_tentative(Room.book, "ada", 9)
    await room.close()
    room = await open_room(site, online=True, kind=EditedRoom)
    assert await room.read(Room.bookings) == {9: "ADA"}
    with pytest.raises(UsageError, match="no longer has the command 'draw'"):
        (await room.wait_committed(1)).result()


@on_site
async def test_the_store_keeps_no_results_and_one_record_for_each_directory(site: Site) -> None:
    room = await open_room(site, online=True)
    for _ in range(3):
        call = await room.wait_committed((await room.call_tentative(Room.draw)).number)
    assert not any(call.result().encode() in item.value for item in await back_up(site))
    assert copy_of(room).document.length("$directories") == 1
    await store_snapshot(room)
    await room.read(Room.bookings)
    assert copy_of(room)._journal.saved_log().entries == []


@pytest.mark.parametrize("arrives", ["before the restart", "during the retry", "after the retry"])
def test_an_attempt_in_doubt_counts_once_with_the_result_that_has_committed(
    arrives: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    class Lottery(Room):
        @quorate.command
        def draw(self) -> str:
            return self.booked.setdefault(len(self.booked), uuid4().hex)

    async def work(site: Site) -> None:
        async def hold(*args: Any) -> None:
            held.append(args[1:])
            await asyncio.Event().wait()

        async def overtake(retry: Any) -> bool:
            assert await site.log.append(*held[0])
            return await retry()

        held, append = [], MachineLog.append
        room = await open_room(site, online=True, kind=Lottery)
        site.patch(MachineLog, "append", hold)
        await room.call_tentative(Lottery.draw)
        await asyncio.sleep(0.1)
        copy_of(room)._stop()  # as if the process were killed
        site.patch(MachineLog, "append", append)
        if arrives == "before the restart":
            assert await site.log.append(*held[0])
        elif arrives == "during the retry":
            site.intercept_once(MachineLog, "append", overtake)
        room = await open_room(site, online=True, kind=Lottery)
        result = (await room.wait_committed(1, wait=5)).result()
        if arrives == "after the retry":
            assert await site.log.append(*held[0])
        assert await room.read(Room.bookings) == {0: result}

    on_site(work)(monkeypatch)


@on_site
async def test_a_directory_keeps_its_calls_from_an_object_that_is_not_its_own(site: Site) -> None:
    room = await offline_room(site)
    await room.call_tentative(Room.book, "ada", 9)
    await room.close()
    right = await back_up(site)
    await site.log.delete()
    site.intercept_once(MachineFollower, "_follow", delayed(1))
    with (
        mock.patch.object(CallJournal, "saved_log", return_value=None),
        pytest.raises(UsageError, match="right store"),
    ):
        await site.open(Room, site.client, offline_directory=site.world.host("app").directory / "a")
    assert not await site.log.exists()
    for has_other_object in (False, True):
        if has_other_object:
            await site.open(Room)
        room = await open_room(site, online=True)
        with pytest.raises(UsageError, match="right store"):
            await room.wait_committed(1, wait=5)
        await room.close()
        assert await site.count("log/entries/") == 0
    await restore(site, right)
    assert (await (await open_room(site, online=True)).wait_committed(1)).result() == 9


@on_site
async def test_calls_go_on_after_the_store_has_lost_committed_ones(site: Site) -> None:
    room = await open_room(site, online=True)
    async with losing_writes(site, room):
        await room.wait_committed((await room.call_tentative(Room.book, "ada", 9)).number)
    with pytest.raises(quorate.WritesLost):
        await room.read(Room.bookings)
    await room.call_tentative(Room.book, "bob", 9)
    assert (await room.wait_committed(2)).result() == 9


@on_site
async def test_a_restart_while_a_restored_object_is_loaded_does_not_damage_it(site: Site) -> None:
    room = await open_room(site, online=True)
    backup = await back_up(site)
    await room.wait_committed((await room.call_tentative(Room.book, "ada", 9)).number)
    await room.close()
    await restore(site, backup)
    site.intercept_once(MachineLog, "read_snapshot", delayed(60))
    room = await open_room(site, online=True)
    await asyncio.sleep(2)
    await room.close()

    site.intercept_once(MachineFollower, "_follow", delayed(1))
    room = await site.open(
        Room, site.client, offline_directory=site.world.host("app").directory / "a"
    )
    await room.call_tentative(Room.book, "bob", 10)
    await room.wait_committed(2, wait=5)
    assert await (await site.open(Room)).read(Room.bookings) == {10: "bob"}


@on_site
async def test_a_migration_that_raises_is_reported_to_those_who_wait(site: Site) -> None:
    def migrate(data: dict[str, Any]) -> None:
        if problems:
            raise KeyError(problems[0])

    problems = ["rooms"]
    await (await site.open(Room)).call(Room.book, "bob", 8)
    room = await offline_room(site)
    await room.call_tentative(Room.book, "ada", 9)
    await room.close()
    room = await open_room(site, online=True, kind=migrated(Room, migrate))
    with pytest.raises(UsageError, match="rooms"):
        await room.wait_committed(1, wait=5)
    problems.clear()
    assert (await room.wait_committed(1, wait=5)).result() == 9


@on_site
async def test_a_call_is_not_listed_as_committed_before_its_snapshot_is_saved(site: Site) -> None:
    def restore_slowly(document: Document, snapshot: bytes) -> None:
        real_restore(document, snapshot)
        time.sleep(1)

    room, other, real_restore = (
        await open_room(site, online=True),
        await site.open(Room),
        Document.restore,
    )
    site.intercept_once(MachineLog, "append", after_a_second)
    await room.call_tentative(Room.book, "ada", 9)
    async with without_watch(site, room):
        await other.wait_until(Room.bookings)
        await store_snapshot(other)
        site.patch(Document, "restore", restore_slowly)
    assert [call.is_committed for call in await room.tentative_calls()] == [False]
    assert (await room.wait_committed(1)).result() == 9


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


@on_site
async def test_a_batch_that_is_interrupted_commits_each_call_once(site: Site) -> None:
    def run(log: TentativeLog, workspace: Any, name: str, arguments: bytes) -> Any:
        if b"20" in arguments and interruptions:
            raise interruptions.pop()
        return real_run(log, workspace, name, arguments)

    await (await open_room(site, online=True, kind=Bank)).close()
    bank = await open_room(site, online=False, kind=Bank)
    for amount in 1, 20, 300:
        await bank.call_tentative(Bank.deposit, "a", amount)
    await bank.close()
    real_run, interruptions = TentativeLog._run, [MemoryError()]
    site.patch(TentativeLog, "_run", run)
    bank = await open_room(site, online=True, kind=Bank)
    await asyncio.sleep(5)
    assert not interruptions
    assert await bank.read(Bank.balance, "a") == 321
    assert [call.result() for call in await bank.tentative_calls()] == [1, 21, 321]


@on_site
async def test_a_call_that_is_always_interrupted_is_reported_and_sends_nothing(site: Site) -> None:
    room = await offline_room(site)
    await room.call_tentative(Room.draw)
    await room.close()
    site.patch(TentativeLog, "_run", mock.Mock(side_effect=MemoryError))
    room = await open_room(site, online=True)
    with pytest.raises(UsageError, match="MemoryError"):
        await room.wait_committed(1, wait=5)
    assert await site.count("log/entries/") == 0


@pytest.mark.parametrize(("command_s", "entries"), [(0, 1), (2 * SLICE_S, 3)])
def test_pending_calls_share_an_entry_unless_the_event_loop_must_run_between_them(
    command_s: float, entries: int, monkeypatch: pytest.MonkeyPatch
) -> None:
    class SlowRoom(Room):
        @quorate.command
        def draw(self) -> None:
            events.append("command")
            asyncio.get_running_loop().call_soon(events.append, "loop")
            time.sleep(command_s)

    async def work(site: Site) -> None:
        room = await offline_room(site)
        for _ in range(3):
            await room.call_tentative(Room.draw)
        await room.close()
        for online in (False, True):  # the calls run for the tentative state, and then to commit
            events.clear()
            room = await open_room(site, online=online, kind=SlowRoom)
            await (asyncio.sleep(1) if online else room.read_tentative(Room.bookings))
            await room.close()
            assert events == (["command"] * (3 // entries) + ["loop"] * (3 // entries)) * entries
        assert await site.count("log/entries/") == entries

    events: list[str] = []
    on_site(work)(monkeypatch)


@on_site
async def test_a_result_outlives_its_command(site: Site) -> None:
    room = await open_room(site, online=True)
    drawn = await room.wait_committed((await room.call_tentative(Room.draw)).number)
    await room.close()
    room = await open_room(site, online=True, kind=EditedRoom)
    assert (await room.wait_committed(1)).result() == drawn.result()


@on_site
async def test_an_outdated_release_lists_its_calls_but_takes_no_more(site: Site) -> None:
    room = await open_room(site, online=True)
    await room.wait_committed((await room.call_tentative(Room.draw)).number)
    await (await site.open(migrated(Room, change_nothing))).call(Room.book, "bob", 9)
    await asyncio.sleep(0.1)
    await room.close()
    room = await open_room(site, online=False)
    with pytest.raises(quorate.IncompatibleVersion):
        await room.call_tentative(Room.book, "ada", 9)
    assert [call.command for call in await room.tentative_calls()] == ["draw"]


@on_site
async def test_a_deleted_object_takes_no_more_calls_and_is_reported_once(site: Site) -> None:
    room = await open_room(site, online=True)
    site.intercept_once(MachineLog, "append", after_a_second)
    await room.call_tentative(Room.draw)
    await site.log.delete()
    await asyncio.sleep(3)
    with pytest.raises(quorate.ObjectDeleted):
        await room.call_tentative(Room.draw)
    assert reasons_of(room) == [HealthReason.OBJECT_STOPPED]


@on_site
async def test_a_commit_without_a_response_is_reported_as_an_outage(site: Site) -> None:
    room = await open_room(site, online=True)
    site.intercept_once(LocalCopy, "submit", raising(quorate.OutcomeUnknown("no response")))
    with spy(HealthIndicator, "report_error") as report:
        await room.wait_committed((await room.call_tentative(Room.draw)).number)
    assert [type(call.args[1]) for call in report.call_args_list] == [quorate.Unavailable]


def survey_release(entry: Any, new_entry: Any) -> Any:
    @dataclass
    class Survey:
        entries: MutableMapping[int, entry] = field(default_factory=dict)
        visits: list[int] = field(default_factory=list)

        @quorate.command
        def visit(self, house: int) -> bool:
            is_first = self.entries.get(house) is None
            self.entries[house] = new_entry()
            self.visits.append(house)
            return is_first

    return Survey


async def check_calls_wait_for_an_upgrade(site: Site, old: Any, new: Any) -> None:
    """The old release can run its first call, but not the second one in the same batch."""
    await (await open_room(site, online=True, kind=old)).close()
    laptop = await open_room(site, online=False, kind=old)
    for house in 1, 2, 3:
        await laptop.call_tentative(old.visit, house)
    await laptop.close()
    await (await site.open(new)).call(new.visit, 2)

    laptop = await open_room(site, online=True, kind=old)
    with pytest.raises(quorate.IncompatibleVersion):
        await laptop.wait_committed(3)
    with pytest.raises(quorate.IncompatibleVersion):
        await laptop.call_tentative(old.visit, 4)
    assert [call.is_committed for call in await laptop.tentative_calls()] == [True, False, False]
    assert reasons_of(laptop) == [HealthReason.INCOMPATIBLE_VERSION]
    await laptop.close()

    laptop = await open_room(site, online=True, kind=new)
    assert await laptop.read(lambda state: state.visits) == [2, 1, 2, 3]


@on_site
async def test_calls_stay_pending_while_their_release_cannot_read_a_value(site: Site) -> None:
    old, new = Enum("Season", "SUMMER"), Enum("Season", "SUMMER WINTER")
    await check_calls_wait_for_an_upgrade(
        site, survey_release(old, lambda: old.SUMMER), survey_release(new, lambda: new.WINTER)
    )


@on_site
async def test_calls_stay_pending_while_they_would_lose_an_unknown_field(site: Site) -> None:
    old, new = make_dataclass("Entry", []), make_dataclass("Entry", [("note", str, "")])
    await check_calls_wait_for_an_upgrade(
        site, survey_release(old, old), survey_release(new, lambda: new("dog"))
    )


@on_site
async def test_the_tentative_state_is_rebuilt_only_after_a_commit(site: Site) -> None:
    async with with_directory(site, site.client) as bank:
        await deposit(bank)
        with spy(Document, "clone") as clone:
            for _ in range(2):
                assert await bank.read_tentative(balance) == await bank.read(balance) == 1
        assert clone.call_count == 1


@on_site
async def test_no_tentative_call_is_accepted_on_a_state_that_cannot_be_migrated(site: Site) -> None:
    def drop_motto(data: dict[str, Any]) -> None:
        del data["motto"]

    async with with_directory(site, site.client, migrated(Bank, drop_motto)) as bank:
        assert await bank.read_tentative(balance) == 0
        await deposit(await site.open())
        await asyncio.sleep(0.1)
        for _ in range(2):
            with pytest.raises(KeyError, match="motto"):
                await bank.call_tentative(Bank.deposit, "a", 1)
        assert await bank.tentative_calls() == []
