"""`create_object` has one winner, and a copy with `create=False` never creates an object."""

import asyncio
import random
from dataclasses import dataclass, field, make_dataclass
from pathlib import Path
from typing import Any

import attrs
import msgspec
import pydantic
import pytest

import quorate
from quorate.admin.objects.object_check import check_object
from quorate.admin.objects.object_export import export_object
from quorate.admin.objects.object_import import import_object
from quorate.recipes.objects import single_transaction
from quorate.recipes.objects.commit.document import Document
from quorate.recipes.objects.schema.definition import definition_of
from quorate.recipes.objects.single_transaction import commit_once
from quorate.recipes.state_machines.listing import ListedObject
from quorate.recipes.state_machines.local_copy import LocalCopy
from quorate.recipes.state_machines.log import VALUE_BYTES, MachineLog
from quorate.testing import temporary_store
from support.client.helpers import spy
from support.recipes.object_faults import raising
from support.recipes.objects import Site, copy_of, on_site
from support.simulator import World, simulate, start_service
from support.waiting import HANG_S


@dataclass
class Box[T]:
    content: T


@dataclass
class OpenRoom:
    password: str = ""

    @quorate.command
    def join(self, password: str) -> bool:
        return password == self.password


@dataclass
class Room:
    host: str
    guests: list[str] = field(default_factory=list)

    @quorate.command
    def join(self, guest: str) -> list[str]:
        self.guests.append(guest)
        return [self.host, *self.guests]


def room_with_topic(**default: Any) -> Any:
    return make_dataclass("Room", [("topic", str, field(kw_only=True, **default))], bases=(Room,))


def whole(state: Any) -> Any:
    return state


async def errors_of_check(site: Site, kind: type) -> list[str]:
    return (
        await check_object(ListedObject(site.log), definition_of(kind), skips_other_classes=False)
    ).errors


@pytest.mark.parametrize("padding", [0, VALUE_BYTES])
def test_one_creator_wins_although_responses_are_lost(padding: int) -> None:
    told_to_winners = set()

    async def create(world: World, host: str) -> bool | None:
        async with quorate.AsyncClient(timeout=10) as client:
            await client.put(host, "connected")
            await asyncio.sleep(5 - world.now)
            try:
                return await client.create_object("room", Room(host, [" " * padding]))
            except quorate.OutcomeUnknown:
                return None
            except quorate.RequestFailed:
                return False

    async def lose_responses(world: World, host: str) -> None:
        await asyncio.sleep(5 + random.uniform(0, 0.5 if padding else 0.02))
        world.link("n1", host).partition(one_way=True)
        await asyncio.sleep(random.choice([4, 30]))
        world.link("n1", host).heal()

    async def find_winner() -> str:
        async with quorate.AsyncClient() as client:
            is_late_winner = await client.create_object("room", Room("late"))
            host = (await client.replicated("room", Room, create=False).read(whole)).host
            assert is_late_winner == (host == "late")
            return host

    async def scenario(world: World) -> None:
        start_service(world, ["n1"])
        creators = [world.host(host).run(create, world, host) for host in "abc"]
        for host in "abc":
            world.link("n1", host).delay(0.01, 0.02)
        results = await asyncio.gather(*creators, *(lose_responses(world, host) for host in "abc"))
        told = dict(zip("abc", results, strict=False))
        winner = await world.host("guest").run(find_winner)
        if winner in told:
            told_to_winners.add(told.pop(winner))
        assert True not in told.values()

    simulate(scenario, seeds=12)
    assert told_to_winners >= ({True} if padding else {True, None})
    assert False not in told_to_winners


@on_site
async def test_the_creator_of_a_large_object_learns_of_its_win_from_the_log(site: Site) -> None:
    append = MachineLog.append

    async def lose_response(*args: Any) -> bool:
        await append(*args)
        raise quorate.OutcomeUnknown("the response was lost")

    site.patch(MachineLog, "append", lose_response)
    states = [Room(host, [" " * VALUE_BYTES]) for host in "abc"]
    results = await asyncio.gather(
        *(site.new_client().create_object("bank", state) for state in states)
    )
    assert sorted(results) == [False, False, True]
    assert Room(**await site.state()) == states[results.index(True)]
    assert await errors_of_check(site, Room) == []


@on_site
async def test_a_small_object_needs_one_write_and_can_replace_a_failed_creation(site: Site) -> None:
    site.intercept_once(MachineLog, "append", raising(quorate.PermissionDenied("denied")))
    assert await site.client.create_object("small", Room("ada"))
    with pytest.raises(quorate.PermissionDenied):
        await site.client.create_object("bank", Room("ada", [" " * VALUE_BYTES]))
    guest = site.client.replicated("bank", Room, create=False)
    with pytest.raises(quorate.ObjectNotFound):
        await guest.read(whole)
    assert await site.client.create_object("bank", Room("grace"))
    assert await guest.read(whole) == Room("grace")


@on_site
async def test_an_early_guest_neither_enters_nor_creates_the_room(site: Site) -> None:
    room = site.client.replicated("bank", OpenRoom, create=False)
    directory = site.world.host("app").directory / "calls"
    errors = await asyncio.gather(
        room.call(OpenRoom.join, ""),
        room.call_idempotent("key", OpenRoom.join, ""),
        room.read(whole),
        room.read_local(whole),
        room.wait_until(whole),
        anext(room.changes()),
        site.client.replicated("bank", OpenRoom, create=False).__aenter__(),
        site.open(OpenRoom, site.client, create=False, offline_directory=directory),
        return_exceptions=True,
    )
    assert {type(error) for error in errors} == {quorate.ObjectNotFound}
    with pytest.raises(quorate.ObjectNotFound):  # as for an entry that a restore has overtaken
        await copy_of(room).create(copy_of(room).follower.waiters.clock() + 5)
    assert await site.count() == 0
    assert not site.client.health().problems

    assert await site.new_client().create_object("bank", OpenRoom("sesame"))
    async with room:
        assert not await room.call(OpenRoom.join, "")
        await site.client.delete_object("bank")
        with pytest.raises(quorate.ObjectNotFound):
            await room.call(OpenRoom.join, "")
    with pytest.raises(quorate.ObjectNotFound):
        await room.__aenter__()
    assert await site.count() == 0


@on_site
async def test_a_generic_state_keeps_its_type_arguments(site: Site) -> None:
    await site.client.create_object("bank", Box[set[int]]({1}))
    assert await (await site.open(Box[set[int]])).read(whole) == Box({1})


@on_site
async def test_each_kind_of_class_can_have_an_initial_state(site: Site) -> None:
    for kind in (
        attrs.make_class("Attrs", {"host": attrs.field(type=str)}),
        msgspec.defstruct("Struct", [("host", str)]),
        pydantic.create_model("Model", host=(str, ...)),
    ):
        initial = kind(host="ada")
        assert await site.client.create_object(kind.__name__, initial)
        room = site.client.replicated(kind.__name__, kind)
        initial.host = "changed too late"
        assert await room.read(whole) == kind(host="ada")


@on_site
async def test_an_object_without_a_valid_initial_state_is_not_created(site: Site) -> None:
    for initial in Room, Room(7):
        with pytest.raises(quorate.InvalidType, match="Room"):
            await site.client.create_object("bank", initial)
    room = site.client.replicated("bank", Room)
    for attempt in room.read(whole), room.call(Room.join, "bob"):
        with pytest.raises(quorate.UsageError, match="create_object"):
            await attempt
    assert await site.count() == 0

    await site.client.create_object("bank", Room("ada"))
    assert await room.call(Room.join, "bob") == ["ada", "bob"]


@on_site
async def test_a_later_field_gets_its_default_and_not_its_initial_value(site: Site) -> None:
    await site.client.create_object("bank", Room("ada"))
    newer = room_with_topic(default="none")
    assert not await site.client.create_object("bank", newer("bob", topic="chess"))
    room = await site.open(newer)
    assert await room.read(whole) == newer("ada", topic="none")


@on_site
async def test_a_later_field_without_a_default_needs_a_migration_that_sets_it(site: Site) -> None:
    def set_nothing(data: Any) -> None:
        pass

    def set_topic(data: Any) -> None:
        data["topic"] = "go"

    await site.client.create_object("bank", Room("ada"))
    newer = room_with_topic()
    with pytest.raises(quorate.IncompatibleVersion, match=r"Room\.topic"):
        await site.open(newer)
    (error,) = await errors_of_check(site, newer)
    assert "Room.topic" in error

    room = await site.open(quorate.schema_changes(migrations=[set_nothing])(room_with_topic()))
    with pytest.raises(quorate.InvalidValue, match=r"Room\.topic"):
        await room.read(whole)
    room = await site.open(quorate.schema_changes(migrations=[set_topic])(room_with_topic()))
    assert await room.read(lambda state: (state.host, state.topic)) == ("ada", "go")


@on_site
async def test_an_object_without_calls_fits_a_class_that_needs_an_initial_state(site: Site) -> None:
    await site.open(make_dataclass("Room", []))
    assert await errors_of_check(site, Room) == []


@on_site
async def test_an_imported_object_needs_no_initial_state(site: Site) -> None:
    await site.client.create_object("bank", Room("ada"))
    export = await export_object(site.log)
    await site.client.delete_object("bank")
    await import_object(site.log, export, force=False)
    assert await (await site.open(Room)).call(Room.join, "bob") == ["ada", "bob"]


def test_tentative_calls_build_on_the_initial_state(tmp_path: Path) -> None:
    with temporary_store(), quorate.Client(timeout=HANG_S) as client:
        with pytest.raises(quorate.UsageError, match="create_object"):
            client.replicated("room", Room, offline_directory=tmp_path / "a").call_tentative(
                Room.join, "x"
            )
        assert not client.object_exists("room")

        expected = ["ada"]
        client.create_object("room", Room("ada"))
        for create in False, True, False:
            with client.replicated(
                "room", Room, create=create, offline_directory=tmp_path / "b"
            ) as room:
                call = room.call_tentative(Room.join, "bob")
                expected.append("bob")
                assert call.result() == room.wait_committed(call.number).result() == expected


@on_site
async def test_a_required_field_that_an_import_has_left_out_is_reported(site: Site) -> None:
    await site.client.create_object("bank", Room("ada"))
    await commit_once(site.log, Document(), lambda workspace: workspace.set_field("host", None))
    with pytest.raises(quorate.SchemaMismatch, match=r"Room\.host"):
        await site.open(Room)
    (error,) = await errors_of_check(site, Room)
    assert "Room.host" in error


@on_site
async def test_a_failed_entry_does_not_keep_the_copy_open(site: Site) -> None:
    room = site.client.replicated("bank", Room, create=False)
    with pytest.raises(quorate.ObjectNotFound):
        await room.__aenter__()
    await site.client.create_object("bank", Room("ada"))
    async with room:
        copy = copy_of(room)
    assert not copy.is_current


@on_site
async def test_a_directory_for_a_missing_object_gets_the_same_error(site: Site) -> None:
    directory = site.world.host("app").directory / "calls"
    with pytest.raises(quorate.ObjectNotFound):
        await site.open(Room, create=False, offline_directory=directory)


@on_site
async def test_a_missing_object_does_not_close_the_copy_that_other_tasks_share(site: Site) -> None:
    room = site.client.replicated("bank", Room, create=False)
    with spy(LocalCopy, "load") as load:
        for _ in range(2):
            with pytest.raises(quorate.ObjectNotFound):
                await room.read(whole)
    assert load.call_count == 1


@on_site
async def test_an_object_is_not_called_missing_while_a_thread_decodes_its_state(site: Site) -> None:
    room = site.client.replicated("bank", Room, create=False)
    with pytest.raises(quorate.ObjectNotFound):
        await room.read(whole)
    with copy_of(room).follower.waiters.paused():
        check = asyncio.create_task(copy_of(room).require_object())
        await asyncio.sleep(1)
        assert not check.done()
    check.cancel()


@on_site
async def test_a_creation_reclaims_space_but_a_tool_leaves_other_objects_alone(site: Site) -> None:
    await site.client.create_object("bank", Room("ada"))
    await site.client.set_limits(quota_bytes=(await site.client.info()).used_bytes - 1)
    with spy(single_transaction, "reclaim_space") as reclaim:
        with pytest.raises(quorate.StoreFull):
            await commit_once(
                site.log, Document(), lambda it: it.set_field("host", b'"a longer name"')
            )
        assert not reclaim.called
        with pytest.raises(quorate.StoreFull):
            await site.client.create_object("other", Room("bob"))
        assert reclaim.called
