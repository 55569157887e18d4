"""Mirrors, on simulated hosts that fail."""

from __future__ import annotations

import asyncio
import time
from dataclasses import dataclass
from pathlib import Path
from typing import Annotated, Any
from unittest import mock

import msgspec
import pytest

from quorate._util import clock
from quorate.service.api import messages
from quorate.service.api.errors import ServiceError, Unavailable
from quorate.service.api.items import Change, Item, KeyEvent
from quorate.service.api.values import decode
from quorate.service.client.async_client import AsyncClient
from quorate.service.recipes import mirror
from quorate.service.recipes.mirror import Decoder, open_mirror
from quorate.service.recipes.transaction import AsyncTransaction
from quorate.service.store import history
from quorate.service.transports.native.dispatcher import TIMED_OUT
from quorate.service.transports.watch import LinkProgress, WatchBuffer, WatchSpec
from quorate.testing import World, simulate
from support.service.client.helpers import spy
from support.service.simulated import ENDPOINTS, NAMES, start_replicas

FAULTS_S = 30.0


@dataclass
class Settings:
    colour: str
    number: int = 0
    hosts: tuple[str, ...] = ()

    def __post_init__(self) -> None:
        if self.number < 0:
            raise ValueError("a number is 0 or more")


@pytest.mark.slow
@simulate(seeds=3)
async def test_a_mirror_is_as_current_as_it_says(world: World) -> None:
    start_replicas(world)
    written: list[tuple[float, int]] = []
    seen: list[tuple[float, float, int]] = []

    async def write() -> None:
        async with AsyncClient(ENDPOINTS, timeout=1) as client:
            for number in range(1, 1_000_000):
                try:
                    await client.put("config/number", str(number))
                    written.append((world.now, number))
                except ServiceError:
                    pass
                await asyncio.sleep(0.05)

    async def look() -> None:
        async with AsyncClient(ENDPOINTS) as client:
            await client.put("config/colour", "green")
            config = await client.mirror("config/", Settings)
            while True:
                seen.append((world.now, config.age, config.value.number))
                await asyncio.sleep(0.07)

    world.host("writer").run(write)
    world.host("reader").run(look)
    await asyncio.sleep(2)
    kinds = ["pause", "crash", "isolation", "partition", "one-way partition"]
    world.random_faults([*NAMES, "reader"], FAULTS_S, [kind for kind in kinds if kind != "crash"])
    await asyncio.sleep(FAULTS_S + 5)
    for now, age, number in seen:
        known = max((n for at, n in written if at < now - age - 0.001), default=0)
        assert number >= known, f"at {now:.3f} s, {age:.3f} s old"
    assert max(age for now, age, _ in seen if now > world.now - 2) < 1.5
    assert seen[-1][2] >= written[-3][1]


@simulate(seeds=1)
async def test_a_mirror_keeps_the_latest_value_that_fits(world: World) -> None:
    start_replicas(world)
    async with AsyncClient(ENDPOINTS) as client:
        with pytest.raises(TypeError, match="colour"):
            await client.mirror("config/", Settings)
        await client.put("config/colour", "12")
        await client.put("config/hosts", '["a", "b"]')
        await client.put("config/of another version", "?")
        config = await client.mirror("config/", Settings)
        counts = await client.mirror("config/", dict[str, str])
        assert config.value == Settings("12", 0, ("a", "b"))
        await client.put("config/number", "many")
        await client.delete("config/hosts")
        await asyncio.sleep(1)
        assert config.value == Settings("12", 0, ("a", "b"))
        await client.put("config/number", "-1")
        await asyncio.sleep(1)
        await client.put("config/number", "3")
        await asyncio.sleep(1)
        assert config.value == Settings("12", 3)
        assert set(counts.value) == {"colour", "number", "of another version"}
        config.close()
        await client.put("config/number", "4")
        await asyncio.sleep(1)
        assert config.value.number == 3


@simulate(seeds=1)
async def test_a_mirror_with_keys_that_are_not_text_continues_after_an_invalid_value(
    world: World,
) -> None:
    start_replicas(world)
    async with AsyncClient(ENDPOINTS) as client:
        numbers = await client.mirror(b"\xff/", dict[str, int])
        for value in ("many", "3"):
            await client.put(b"\xff/a", value)
            await asyncio.sleep(0.1)
        assert numbers.value == {"a": 3}


@simulate(seeds=1)
async def test_following_an_unreachable_store_raises_unavailable(world: World) -> None:
    async with AsyncClient(ENDPOINTS, timeout=1) as client:
        for follow in (client.mirror("config/", Settings), anext(client.watch("config/"))):
            with pytest.raises(Unavailable, match=TIMED_OUT):
                await asyncio.wait_for(follow, 5)


@simulate(seeds=1)
async def test_many_changes_at_once_cause_few_new_values(world: World) -> None:
    """Otherwise, a mirror of many keys would block the program whenever they change."""
    start_replicas(world)
    async with AsyncClient(ENDPOINTS, timeout=10) as client:
        config = await client.mirror("config/", dict[str, str])
        with spy(Decoder, "build") as decoded:
            await asyncio.gather(*(client.put(f"config/{n}", "") for n in range(1000)))
            await asyncio.sleep(2)
        assert len(config.value) == 1000
        assert decoded.call_count < 20


@simulate(seeds=1)
async def test_a_mirror_never_shows_a_part_of_a_transaction(world: World) -> None:
    """Not even if it takes many pages, or the mirror has to begin again with a snapshot."""
    sums = set()
    build = Decoder.build

    def checked(decoder: Decoder[Any]) -> Any:
        accounts = build(decoder)
        sums.add(sum(accounts.values()))
        return accounts

    async def follow() -> None:
        async with AsyncClient(ENDPOINTS) as client:
            bank = await client.mirror("bank/", dict[str, int])
            while bank.value.get("0") != 6:
                await asyncio.sleep(0.1)

    with (
        mock.patch.object(messages, "PAGE_MAX", 2),
        mock.patch.object(history, "HISTORY_MAX", 30),
        mock.patch.object(Decoder, "build", checked),
    ):
        start_replicas(world)
        async with AsyncClient(ENDPOINTS) as client, asyncio.timeout(60):

            @client.atomic
            async def pay(transaction: AsyncTransaction, amount: int) -> None:
                transaction.put("bank/payer", -20 * amount)
                for payee in range(20):
                    transaction.put(f"bank/{payee}", amount)

            await pay(0)
            following = world.host("reader").run(follow)
            for amount in range(1, 7):
                await asyncio.sleep(2)
                if amount == 3:
                    world.host("reader").isolate()
                await pay(amount)
            await asyncio.sleep(5)
            world.host("reader").heal()
            await following
    assert sums == {0}


class Crowd(dict[str, bytes]):
    def items(self) -> Any:
        raise AssertionError("went through all keys")


def test_reading_a_mirror_that_no_longer_follows_the_store_logs_a_warning(
    tmp_path: Path, caplog: pytest.LogCaptureFixture
) -> None:
    client = AsyncClient(tmp_path / "folder", timeout=30)
    config = asyncio.run(client.mirror("config/", dict[str, str]))
    with mock.patch.object(clock, "now", return_value=clock.now() - config.age):
        assert config.value == {}  # a read soon afterwards causes no warning
    assert not caplog.records
    with mock.patch.object(clock, "now", return_value=clock.now() + 10):
        assert config.value == config.value == {}
    assert ["quorate.Client" in record.message for record in caplog.records] == [True]


def test_a_change_of_one_key_does_not_decode_all_others() -> None:
    """Otherwise, a mirror of thousands of keys would block the program with each change."""
    numbers = Decoder(b"", dict[str, int])
    items = [Item(b"%d" % number, b"1", 1, 1, 1) for number in range(100)]
    numbers.apply(Change(1, tuple(KeyEvent(item.key, item) for item in items), is_snapshot=True))
    numbers.build()
    numbers._raw = Crowd(numbers._raw)
    with mock.patch.object(mirror, "decode", side_effect=decode) as decoded:
        numbers.apply(Change(2, (KeyEvent(b"7", items[7]._replace(value=b"2")),)))
        value = numbers.build()
    assert value == {str(number): 1 for number in range(100)} | {"7": 2}
    assert decoded.call_count == 1


class Address(msgspec.Struct):
    port: Annotated[int, msgspec.Meta(ge=1)] = 80


@simulate(seeds=1)
async def test_a_value_that_violates_a_field_constraint_is_not_used(world: World) -> None:
    start_replicas(world)
    async with AsyncClient(ENDPOINTS) as client:
        address = await client.mirror("address/", Address)
        for port in ("443", "0"):
            await client.put("address/port", port)
            await asyncio.sleep(1)
        assert address.value == Address(443)


@simulate(seeds=1)
async def test_a_mirror_is_not_current_before_it_is_complete(world: World) -> None:
    """A new leader may send a large store in many pieces, and answer reads in between."""
    watch = WatchBuffer(1, WatchSpec(b"", b""))
    store = mock.MagicMock(begin_watch=lambda *_: watch, catch_up=mock.AsyncMock(), timeout=5)
    watch.take(messages.Changes(1, 1, True, [(b"a", (b"1", 1, 1, 1), 1, None)]))
    numbers = await open_mirror(store, b"", dict[str, int], None)
    await asyncio.sleep(3)
    assert numbers.age < 2
    watch.request(LinkProgress())
    watch.take(messages.Changes(1, 9, True, [(b"a", (b"2", 1, 8, 2), 8, None)], True))
    await asyncio.sleep(3)
    assert (numbers.value, numbers.age > 2) == ({"a": 1}, True)
    watch.take(messages.Changes(1, 9, True, [(b"b", (b"3", 9, 9, 1), 9, None)]))
    await asyncio.sleep(3)
    assert (numbers.value, numbers.age < 2) == ({"a": 2, "b": 3}, True)
    awake = time.clock_gettime
    with mock.patch.object(time, "clock_gettime", lambda which: awake(which) + 3600):
        assert numbers.age > 3600, "the age must include the time during which the machine slept"


@pytest.mark.parametrize("kind", [str, list, int])
def test_a_type_that_cannot_hold_keys_is_rejected_for_a_mirror(kind: Any) -> None:
    """Such a mirror would stay empty forever, whatever the keys contain."""
    with pytest.raises(TypeError, match="fields"):
        asyncio.run(AsyncClient("nowhere").mirror("config/", kind))


@simulate(seeds=1)
async def test_the_remedy_for_an_invalid_value_names_the_namespace(world: World) -> None:
    start_replicas(world)
    async with AsyncClient(ENDPOINTS, namespace="staging") as client:
        await client.mirror("address/", Address)
        await client.put("address/port", "many")
        await asyncio.sleep(1)
        (problem,) = client.health().problems
        assert "--namespace staging" in problem.remedy
        with pytest.raises(msgspec.ValidationError, match=r"address/port.*--namespace staging"):
            await client.mirror("address/", Address)
