"""The conditional deletion of an object, and what any deletion means for other processes."""

import asyncio
import itertools
import math
import time
from dataclasses import dataclass, field, make_dataclass
from typing import Any

import pytest

import quorate
from quorate import AsyncReplicated, ObjectDeleted
from quorate.client.async_client import core_of
from quorate.recipes.state_machines.follower import MachineFollower
from quorate.recipes.state_machines.log import MachineLog
from support.client.helpers import spy
from support.recipes.object_faults import (
    change_store_id,
    delayed,
    losing_writes,
    make_distant,
    without_watch,
)
from support.recipes.objects import Site, copy_of, on_site


@dataclass
class Room:
    host: str = ""
    players: list[str] = field(default_factory=list)
    pings: int = 0

    @quorate.command
    def join(self, player: str) -> str:
        self.players.append(player)
        return self.host

    @quorate.command
    def ping(self) -> None:
        self.pings += 1

    def is_empty(self) -> bool:
        return not self.players


def host_of(room: Room) -> str:
    return room.host


async def guest(site: Site, kind: type = Room, **options: Any) -> AsyncReplicated:
    """Open ada's room with `create=False` in a new client, and create the room if necessary."""
    await site.client.create_object("bank", Room("ada"))
    return await site.open(kind, create=False, **options)


async def replace_room(site: Site) -> None:
    """Delete ada's room, and create grace's under the same name."""
    await site.client.delete_object("bank")
    assert await site.client.create_object("bank", Room("grace"))


async def fill_store(site: Site) -> None:
    await site.client.put("ballast", bytes(50_000))
    await site.client.set_limits(quota_bytes=20_000)


# The conditional deletion.


@on_site
async def test_an_object_is_deleted_only_if_the_condition_holds(site: Site) -> None:
    """Only one call is told that it has deleted the object, and no key of the object is left."""
    room, other = await guest(site), await guest(site)
    await other.call(Room.join, "bob")
    assert await room.delete(when=Room.is_empty) is False
    assert await room.delete(when=lambda state: state.players) is True
    assert await site.count() == 0
    for handle in room, other, site.client.replicated("bank", Room):
        assert await handle.delete(when=bool) is False
    assert await site.count() == 0


@on_site
async def test_a_local_read_never_shows_what_its_own_copy_has_deleted(site: Site) -> None:
    """The watch delivers the deletion a second late."""
    room = await guest(site)
    site.intercept_once(MachineFollower, "_advance_batch", delayed(1))
    assert await room.delete(when=Room.is_empty)
    with pytest.raises(ObjectDeleted):
        await room.read_local(host_of)


@on_site
async def test_a_deletion_reports_lost_writes_instead_of_testing_the_old_state(site: Site) -> None:
    """The room is empty only because a restore has lost bob's call."""
    room = await guest(site)
    async with losing_writes(site, room):
        await room.call(Room.join, "bob")
    with pytest.raises(quorate.WritesLost):
        await room.delete(when=Room.is_empty)
    assert await site.client.object_exists("bank")


@on_site
async def test_the_condition_sees_a_call_that_a_lagging_copy_lacks(site: Site) -> None:
    """The copy gets no changes while bob joins, so its own state would make the condition false."""
    room, other = await guest(site), await guest(site)
    async with without_watch(site, room):
        await other.call(Room.join, "bob")
        deletion = asyncio.create_task(room.delete(when=lambda state: state.players))
        await asyncio.sleep(1)
    assert await deletion


@on_site
async def test_a_call_between_the_test_and_the_deletion_prevents_it(site: Site) -> None:
    """Bob joins after the room was found empty, and before the deletion reaches the store."""
    room, other = await guest(site), await guest(site)

    async def join_first(delete: Any) -> Any:
        await other.call(Room.join, "bob")
        return await delete()

    site.intercept_once(MachineLog, "delete_if_unchanged", join_first)
    assert not await room.delete(when=Room.is_empty)
    assert (await site.state())["players"] == ["bob"]


@on_site
async def test_a_deletion_that_another_has_overtaken_spares_the_next_object(site: Site) -> None:
    """Before the request arrives, the room is deleted, and in the second round created again."""
    for interfere, exists in (site.log.delete, False), (lambda: replace_room(site), True):
        room = await guest(site)

        async def overtake(delete: Any, interfere: Any = interfere) -> Any:
            await interfere()
            return await delete()

        site.intercept_once(MachineLog, "delete_if_unchanged", overtake)
        assert not await room.delete(when=Room.is_empty)
        assert await site.client.object_exists("bank") == exists


@on_site
async def test_a_lost_response_is_an_unknown_outcome_and_deletes_nothing_else(site: Site) -> None:
    """The deletion is applied. In the second round, an empty room then takes the name."""
    for is_created_again in False, True:
        room = await guest(site)

        async def lose_response(delete: Any, is_created_again: bool = is_created_again) -> None:
            assert await delete()
            if is_created_again:
                assert await site.client.create_object("bank", Room("grace"))
            raise quorate.OutcomeUnknown("the response was lost")

        site.intercept_once(MachineLog, "delete_if_unchanged", lose_response)
        with pytest.raises(quorate.OutcomeUnknown):
            await room.delete(when=Room.is_empty)
        assert bool(await site.count()) == is_created_again
    assert await room.read(host_of) == "grace"


@on_site
async def test_a_repeated_deletion_removes_the_keys_that_the_first_has_left(site: Site) -> None:
    """The first attempt has removed only the head, which makes the object count as deleted."""
    room = await guest(site)
    await site.client.delete(site.log.head_key)
    assert not await room.delete(when=Room.is_empty)
    assert await site.count() == 0


@on_site
async def test_a_deletion_ends_at_its_timeout_if_the_object_keeps_changing(site: Site) -> None:
    """A call that leaves the room empty overtakes each attempt, which takes 0.1 s."""
    room, other = await guest(site, timeout=2), await guest(site)
    delete = MachineLog.delete_if_unchanged

    async def ping_first(*args: Any) -> bool:
        await asyncio.gather(other.call(Room.ping), asyncio.sleep(0.1))
        return await delete(*args)

    site.patch(MachineLog, "delete_if_unchanged", ping_first)
    began_at = site.world.now
    with pytest.raises(quorate.Unavailable):
        await room.delete(when=Room.is_empty)
    assert 2 <= site.world.now - began_at < 2.5
    assert await site.client.object_exists("bank")


@on_site
async def test_a_deletion_is_tested_again_in_a_store_with_a_new_id(site: Site) -> None:
    """The id changes before the request arrives, as after a restore that has lost nothing."""
    room = await guest(site)

    async def change_id_first(delete: Any) -> Any:
        await change_store_id(site)
        return await delete()

    site.intercept_once(MachineLog, "delete_if_unchanged", change_id_first)
    assert await room.delete(when=Room.is_empty)


def room_with_a_time() -> Any:
    """Return a later release of `Room`, whose new field must be stored before it can be read."""
    fields = [("seen_at", float, field(default_factory=lambda: time.time()))]
    return make_dataclass("Room", fields, bases=(Room,))


@on_site
async def test_a_full_store_accepts_a_deletion_although_a_write_is_due(site: Site) -> None:
    """The store has no room for the new field, which a false condition would store."""
    room = await guest(site, room_with_a_time())
    await fill_store(site)
    with pytest.raises(quorate.StoreFull, match="seen_at"):  # a read cannot store that time either
        await room.read(lambda state: state.seen_at)
    assert not await room.delete(when=lambda state: state.seen_at < 0)
    assert await room.delete(when=lambda state: state.seen_at > 0)
    assert await site.count() == 0


@on_site
async def test_an_object_that_lacks_its_timestamp_still_becomes_old(site: Site) -> None:
    """Each attempt opens a new copy, as a job does. The first one stores the default."""
    for is_old in False, True:
        room = await guest(site, room_with_a_time())
        assert await room.delete(when=lambda state: time.time() > state.seen_at + 5) == is_old
        await asyncio.sleep(10)


@on_site
async def test_a_mistaken_condition_deletes_nothing(site: Site) -> None:
    """Each of these conditions, or its result, would count as true."""

    async def is_empty(state: Room) -> bool:
        return state.is_empty()

    room = await guest(site)
    functions = is_empty, lambda it: it.is_empty, lambda it: [it.join("eve")]
    for mistake in True, Room, Room.ping, *functions:
        with pytest.raises(quorate.UsageError):
            await room.delete(when=mistake)
    assert await room.read(host_of) == "ada"


@on_site
async def test_a_deletion_follows_the_tentative_calls_of_its_copy(site: Site) -> None:
    """Bob's call is still on its way to the store when the deletion begins."""
    room = await guest(site, offline_directory=site.world.host("app").directory / "calls")
    make_distant(site, room, 1)
    await room.call_tentative(Room.join, "bob")
    assert not await room.delete(when=Room.is_empty)


# A handle with `create=False` follows its name.


@on_site
async def test_each_use_of_a_guest_reaches_the_next_object(site: Site) -> None:
    """Tasks that find the deletion together share one new copy, and the old one is closed."""
    room, creator = await guest(site), await site.open(Room)
    old_copy = copy_of(room)
    await site.client.delete_object("bank")
    for _ in range(2):
        with pytest.raises(ObjectDeleted):
            await room.call(Room.join, "bob")
    await site.client.create_object("bank", Room("grace"))
    with spy(MachineLog, "read_snapshot") as read_snapshot:
        hosts = await asyncio.gather(
            room.read(host_of),
            room.read_local(host_of),
            room.call(Room.join, "bob"),
            room.wait_until(host_of),
        )
    assert (hosts, read_snapshot.call_count) == (["grace"] * 4, 1)
    assert (await anext(room.changes())).state == Room("grace", ["bob"])
    assert not old_copy.is_current
    with pytest.raises(ObjectDeleted):  # a copy that may create the object stays stopped
        await creator.read(host_of)


@on_site
async def test_a_read_reaches_the_next_object_although_its_copy_lags(site: Site) -> None:
    """The copy learns of the deletion only while the read waits for it to catch up."""
    room = await guest(site)
    async with without_watch(site, room):
        await replace_room(site)
        read = asyncio.create_task(room.read(host_of))
        await asyncio.sleep(1)
    assert await read == "grace"


@on_site
async def test_a_deletion_tests_the_next_object_although_its_copy_lags(site: Site) -> None:
    """Grace's room exists throughout the call, and meets the condition, so False would be wrong."""
    room = await guest(site)
    async with without_watch(site, room):
        await replace_room(site)
        deletion = asyncio.create_task(room.delete(when=lambda state: state.host == "grace"))
        await asyncio.sleep(1)
    assert await deletion
    assert not await site.client.object_exists("bank")


@on_site
async def test_a_copy_that_does_not_follow_its_name_cannot_test_the_next_object(site: Site) -> None:
    """The first deletion begins on a lagging copy, and the second on a copy that has stopped."""
    await guest(site)
    creator = await site.open(Room)
    async with without_watch(site, creator):
        await replace_room(site)
        lagging = asyncio.create_task(creator.delete(when=Room.is_empty))
        await asyncio.sleep(1)
    for deletion in lagging, creator.delete(when=Room.is_empty):
        with pytest.raises(ObjectDeleted):
            await deletion
    assert await site.client.object_exists("bank")


@on_site
async def test_a_stopped_copy_deletes_nothing_if_its_name_has_no_object(site: Site) -> None:
    room, creator = await guest(site), await site.open(Room)
    await creator.read(host_of)
    assert await room.delete(when=bool)
    await asyncio.sleep(1)
    assert await creator.delete(when=bool) is False


@on_site
async def test_a_waiter_sees_a_call_that_arrives_together_with_the_deletion(site: Site) -> None:
    """The copy applies nothing for 1 s, in which bob joins and the room is deleted.

    A waiter whose condition is false for that last state learns of the deletion.
    """
    room, other = await guest(site), await guest(site)
    for_bob = asyncio.create_task(room.wait_until(lambda state: state.players))
    for_eve = asyncio.create_task(room.wait_until(lambda state: "eve" in state.players))
    await asyncio.sleep(0.1)
    follower = copy_of(room).follower

    async def advance_late(*args: Any) -> None:
        await asyncio.sleep(1)
        follower._slice_ends_at = math.inf  # no other task runs between the two changes
        del follower._advance_batch
        await follower._advance_batch(*args)

    follower._advance_batch = advance_late
    await other.call(Room.join, "bob")
    assert await other.delete(when=bool)
    assert await for_bob == ["bob"]
    for waiter in for_eve, room.wait_until(lambda state: state.players):
        with pytest.raises(ObjectDeleted):
            await waiter


@on_site
async def test_an_idempotency_key_ends_with_its_object(site: Site) -> None:
    """The retry of a call on ada's room runs again in grace's room."""
    room = await guest(site)
    assert await room.call_idempotent("key", Room.join, "bob") == "ada"
    await replace_room(site)
    await room.read(host_of)
    assert await room.call_idempotent("key", Room.join, "bob") == "grace"


@on_site
async def test_what_began_on_the_old_object_does_not_continue_on_the_next(site: Site) -> None:
    """One call is on its way for 2 s, and another is queued, while a read replaces the copy.

    Both calls are known to have had no effect, so neither may get an unknown outcome.
    """
    room = await guest(site)
    changes = room.changes()
    await anext(changes)
    make_distant(site, room, 2)
    begun = []
    for work in (
        room.wait_until(lambda state: state.host == "grace"),
        room.call(Room.join, "sent"),
        room.call(Room.join, "queued"),
    ):
        begun.append(asyncio.create_task(work))
        await asyncio.sleep(0.1)
    await replace_room(site)
    assert await room.read(host_of) == "grace"
    errors = await asyncio.gather(*begun, anext(changes), return_exceptions=True)
    assert [type(error) for error in errors] == [ObjectDeleted] * 4
    assert await room.read(Room.is_empty)


@on_site
async def test_tentative_calls_are_not_committed_to_the_next_object(site: Site) -> None:
    """The call is delayed by 2 s, in which the room is replaced. It stays in the directory."""
    room = await guest(site, offline_directory=site.world.host("app").directory / "calls")
    make_distant(site, room, 2)
    await room.call_tentative(Room.join, "bob")
    await replace_room(site)
    await asyncio.sleep(5)
    for use in room.read(host_of), room.call_tentative(Room.join, "eve"), room.wait_committed(1):
        with pytest.raises(ObjectDeleted):
            await use
    assert [call.is_committed for call in await room.tentative_calls()] == [False]
    assert (await site.state())["players"] == []


# A deletion disturbs nobody else.


@on_site
async def test_a_late_request_of_a_clean_up_spares_the_next_object(site: Site) -> None:
    """Each write of the clean-up in turn reaches the store only after the name was created again.

    Any check that the deleting client has made before that write is out of date by then.
    """
    deleter = site.new_client()
    core = core_of(deleter)
    write = type(core).write

    async def write_late(sender: Any, *args: Any) -> Any:
        if sender is core and next(writes) == late_write:
            assert await site.client.create_object("bank", Room("grace"))
        return await write(sender, *args)

    site.patch(type(core), "write", write_late)
    for late_write in 1, 2:  # write 0 deletes the head, 1 the only segment, and 2 all other keys
        writes = itertools.count()
        await site.client.delete_object("bank")
        await (await guest(site)).call(Room.ping)
        await deleter.delete_object("bank")
        assert next(writes) > late_write
        assert (await site.state())["host"] == "grace"


@on_site
async def test_a_first_call_creates_the_log_again_if_it_was_deleted_at_once(site: Site) -> None:
    """The caller's copy never sees the first log, and must not wait for it until the timeout."""
    room = site.client.replicated("bank", Room)
    await room.read(host_of)

    async def delete_at_once(create: Any) -> bool:
        async with without_watch(site, room):
            assert await create()
            assert await site.log.delete()
        return True

    site.intercept_once(MachineLog, "create", delete_at_once)
    await room.call(Room.join, "bob")
    assert (await site.state())["players"] == ["bob"]


@on_site
async def test_an_object_that_is_replaced_while_it_is_opened_is_not_damaged(site: Site) -> None:
    """The snapshot that follows the listing is that of the next room, or is missing."""

    async def read_after_creation(read: Any) -> Any:
        await replace_room(site)
        return await read()

    async def read_before_creation(read: Any) -> Any:
        await site.client.delete_object("bank")
        try:
            return await read()
        finally:
            await site.client.create_object("bank", Room("grace"))

    for interfere in read_after_creation, read_before_creation:
        await site.client.delete_object("bank")
        site.intercept_once(MachineLog, "read_snapshot", interfere)
        assert await (await guest(site)).read(host_of) == "grace"


@on_site
async def test_an_object_whose_import_has_only_begun_is_not_damaged(site: Site) -> None:
    """The room is deleted after the listing. An import has since stored only the same manifest."""

    async def begin_import(read: Any) -> Any:
        manifest = await site.client.get(site.log.watched + b"manifest")
        await site.client.delete_object("bank")
        await site.client.put(manifest.key, manifest.value)
        return await read()

    site.intercept_once(MachineLog, "read_snapshot", begin_import)
    with pytest.raises(quorate.ObjectNotFound):
        await guest(site)
