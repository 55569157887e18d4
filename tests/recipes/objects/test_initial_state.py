"""An object can start with a given state, so that its fields need no defaults."""

import asyncio
from dataclasses import dataclass, field, make_dataclass
from pathlib import Path
from typing import Any

import attrs
import msgspec
import pydantic
import pytest

import quorate
from quorate.admin.object_check import check_object
from quorate.admin.object_export import export_object
from quorate.admin.object_import import import_object
from quorate.recipes.objects.calls.runner import Runner, WriteNeeded
from quorate.recipes.objects.commit.document import Document
from quorate.recipes.objects.schema.definition import definition_of
from quorate.testing import temporary_store
from support.recipes.objects import Site, on_site
from support.waiting import HANG_S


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
    return (await check_object(site.log, definition_of(kind), skips_other_classes=False)).errors


@on_site
async def test_one_of_several_initial_states_wins_everywhere(site: Site) -> None:
    states = [Room(host, [host]) for host in "abc"]
    rooms = await asyncio.gather(*(site.open(Room, initial=state) for state in states))
    winner = Room(**await site.state())
    assert winner in states
    for room in *rooms, await site.open(Room), await site.open(Room, initial=Room("late")):
        assert await room.read_local(whole) == winner
    assert await errors_of_check(site, Room) == []


def test_an_initial_state_is_not_shown_before_it_is_committed() -> None:
    definition = definition_of(Room)
    runner = Runner("room", definition, initial=definition.encode_state(Room("ada")))
    with pytest.raises(WriteNeeded):
        runner.read(Document(), whole, (), {})


@on_site
async def test_each_kind_of_class_can_have_an_initial_state(site: Site) -> None:
    for kind in (
        attrs.make_class("Attrs", {"host": attrs.field(type=str)}),
        msgspec.defstruct("Struct", [("host", str)]),
        pydantic.create_model("Model", host=(str, ...)),
    ):
        initial = kind(host="ada")
        room = site.client.replicated(kind.__name__, kind, initial=initial)
        initial.host = "changed too late"
        assert await room.read(whole) == kind(host="ada")


@on_site
async def test_an_object_without_a_valid_initial_state_is_not_created(site: Site) -> None:
    for initial in Room, Room(7), room_with_topic()("ada", topic="chess"):
        with pytest.raises(quorate.InvalidType, match="Room"):
            site.client.replicated("bank", Room, initial=initial)
    room = site.client.replicated("bank", Room)
    for attempt in room.read(whole), room.call(Room.join, "bob"):
        with pytest.raises(quorate.UsageError, match="initial="):
            await attempt
    assert await site.count() == 0

    await site.open(Room, initial=Room("ada"))
    assert await room.call(Room.join, "bob") == ["ada", "bob"]


@on_site
async def test_a_later_field_gets_its_default_and_not_its_initial_value(site: Site) -> None:
    await site.open(Room, initial=Room("ada"))
    newer = room_with_topic(default="none")
    room = await site.open(newer, initial=newer("bob", topic="chess"))
    assert await room.read(whole) == newer("ada", topic="none")


@on_site
async def test_a_later_field_without_a_default_needs_a_migration_that_sets_it(site: Site) -> None:
    def set_nothing(data: Any) -> None:
        pass

    def set_topic(data: Any) -> None:
        data["topic"] = "go"

    await site.open(Room, initial=Room("ada"))
    newer = room_with_topic()
    with pytest.raises(quorate.IncompatibleVersion, match=r"Room\.topic"):
        await site.open(newer, initial=newer("bob", topic="chess"))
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
    await site.open(Room, initial=Room("ada"))
    export = await export_object(site.log)
    await site.client.delete_object("bank")
    await import_object(site.log, export, force=False)
    assert await (await site.open(Room)).call(Room.join, "bob") == ["ada", "bob"]


def test_tentative_calls_build_on_the_initial_state(tmp_path: Path) -> None:
    with temporary_store(), quorate.Client(timeout=HANG_S) as client:
        with pytest.raises(quorate.UsageError, match="initial="):
            client.replicated("room", Room, offline_directory=tmp_path / "a").call_tentative(
                Room.join, "x"
            )
        assert not client.object_exists("room")

        expected = ["ada"]
        for initial in Room("ada"), None, Room("grace"):
            with client.replicated(
                "room", Room, initial=initial, offline_directory=tmp_path / "b"
            ) as room:
                call = room.call_tentative(Room.join, "bob")
                expected.append("bob")
                assert call.result() == room.wait_committed(call.number).result() == expected
