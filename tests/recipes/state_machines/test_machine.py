"""A state machine of the user: its errors, and copies that differ."""

import asyncio
import threading
from typing import Any

import pytest

import quorate
from quorate import Diverged, InvalidType, InvalidValue, OutcomeUnknown
from quorate.recipes.state_machines import log, snapshotter
from quorate.recipes.state_machines.machine import UserMachine
from support.recipes.bank import Counter
from support.recipes.object_faults import store_snapshot
from support.recipes.objects import Site, copy_of, on_site


def total(counter: Counter) -> int:
    return counter.total


class Odd(Counter):
    """A process in which one command fails, as if a module were missing."""

    def apply(self, command: bytes) -> bytes:
        if command == b"7":
            raise ImportError("no module named seven")
        return super().apply(command)


@on_site
async def test_an_exception_stops_only_its_copy_which_stores_no_snapshot(site: Site) -> None:
    odd, sound = await site.open_machine(Odd(), site.client), await site.open_machine(Counter())
    await odd.submit(b"1")
    assert await sound.submit(b"7") == b"8"
    for work in (odd.read(total), odd.read_local(total), odd.submit(b"1"), store_snapshot(odd)):
        with pytest.raises(Diverged, match=r"Odd\.apply.*seven"):
            await work
    assert not site.client.health().ok
    site.patch(snapshotter.Snapshotter, "_is_due", lambda it: it is copy._snapshotter)
    copy = copy_of(odd)
    await odd.close()
    assert await site.count("log/entries/") == 2
    assert await (await site.open_machine(Counter())).read(total) == 8


@on_site
async def test_a_command_that_stops_its_own_copy_has_an_unknown_outcome(site: Site) -> None:
    with pytest.raises(OutcomeUnknown, match="seven"):
        await (await site.open_machine(Odd())).submit(b"7")
    assert await (await site.open_machine(Counter())).read(total) == 7


@on_site
async def test_a_copy_whose_digest_differs_stops_until_it_is_opened_again(site: Site) -> None:
    machine = Counter()
    one, other = await site.open_machine(Counter()), await site.open_machine(machine, site.client)
    machine.total = 100
    await one.submit(b"1")
    await store_snapshot(one)
    await asyncio.sleep(0.1)
    for work in (other.read(total), other.read_local(total), other.submit(b"1")):
        with pytest.raises(Diverged, match="differs"):
            await work
    assert not site.client.health().ok
    await other.close()
    assert site.client.health().ok
    async with other:
        assert await other.read(total) == 1


@on_site
async def test_a_machine_that_cannot_be_encoded_is_reported_and_keeps_its_log(site: Site) -> None:
    class Unencodable(Counter):
        def snapshot(self) -> bytes:
            return "text" if self.total else super().snapshot()

    site.patch(snapshotter, "allowed_log_bytes", lambda *_, **__: 0)
    site.patch(snapshotter, "LOG_BYTES_MIN", 1)
    counter = await site.open_machine(Unencodable(), site.client)
    await counter.submit(b"1")
    await asyncio.sleep(1)
    assert "must return bytes" in site.client.health().problems[0].cause
    assert await counter.submit(b"1") == b"2"
    assert (await site.manifest()).position.entries == 0


@on_site
async def test_mistakes_are_rejected_before_they_reach_the_log(site: Site) -> None:
    class Forgetful(Counter):
        def restore(self, snapshot: bytes) -> None:
            raise KeyError("total")

    for machine, message in ((Counter, "instance"), (object(), "apply")):
        with pytest.raises(InvalidType, match=message):
            site.client.state_machine("bank", machine)
    counter = await site.open_machine(machine := Counter())
    with pytest.raises(InvalidValue, match="in use"):
        site.client.state_machine("other", machine)
    for command in ("1", b"1" * (log.VALUE_BYTES + 1)):
        with pytest.raises(quorate.UsageError, match="command must be"):
            await counter.submit(command)
    with pytest.raises(Diverged, match=r"Forgetful\.restore"):
        await site.open_machine(Forgetful())
    assert await site.count("log/entries/") == 0


def test_a_machine_is_not_restored_while_another_thread_encodes_it() -> None:
    class Slow(Counter):
        def snapshot(self) -> bytes:
            if self.total and threading.current_thread() is not loader:
                loader.start()
                loader.join(0.05)
            return super().snapshot()

    machine = UserMachine("visits", Slow())
    loader = threading.Thread(target=machine.restore, args=(b"2",))
    machine.apply(b"1")
    assert machine.snapshot() == [b"1"]
    loader.join()
    assert machine.instance.total == 2


def test_the_size_follows_the_state_and_no_snapshot_restores_the_initial_one() -> None:
    machine = UserMachine("visits", Counter())
    machine.apply(b"100")
    assert (machine.snapshot(), machine.size) == ([b"100"], 3)
    machine.restore(b"12")
    assert (machine.instance.total, machine.size) == (12, 2)
    machine.restore(None)
    assert (machine.instance.total, machine.size) == (0, 1)


def test_a_restore_that_leaves_the_instance_unchanged_is_rejected() -> None:
    """Each process would start from zero after the first snapshot, and then store that state."""

    class Factory(Counter):
        @classmethod
        def restore(cls, snapshot: bytes) -> Any:
            return cls()

    class Rebinding(Counter):
        def restore(self, snapshot: bytes) -> None:
            self = Counter()  # noqa: F841

    class Fluent(Counter):
        def restore(self, snapshot: bytes) -> Any:
            super().restore(snapshot)
            return self

    with pytest.raises(Diverged, match="must not return a new Factory"):
        UserMachine("name", Factory()).restore(None)
    source, target = Counter(), Fluent()
    source.apply(b"5")
    with pytest.raises(Diverged, match="self = "):
        UserMachine("name", Rebinding()).restore(source.snapshot())
    behind = UserMachine("name", Rebinding())  # a copy that has begun before the first snapshot
    behind.restore(None)
    behind.apply(b"1")
    with pytest.raises(Diverged, match="self = "):
        behind.restore(source.snapshot())
    UserMachine("name", target).restore(source.snapshot())
    assert target.total == 5


def test_an_old_encoding_of_the_present_state_is_accepted() -> None:
    """Each `restore` is correct, and yet changes nothing, because 00 is another spelling of 0."""

    class InPlace(Counter):
        def __init__(self) -> None:
            self.totals = [0]

        def snapshot(self) -> bytes:
            return b"%d" % self.totals[0]

        def restore(self, snapshot: bytes) -> None:
            self.totals[0] = int(snapshot)

    for instance in Counter(), InPlace():
        machine = UserMachine("name", instance)
        machine.restore(b"00")
        assert machine.snapshot() == [b"0"]
