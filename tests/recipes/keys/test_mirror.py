"""Mirrors, on simulated hosts that fail."""

import asyncio
import contextlib
import gc
import time
from collections import deque
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path
from typing import Annotated, Any
from unittest import mock
from weakref import WeakSet

import msgspec
import pytest

from quorate import HealthReason, Key, Mirror, PermissionDenied, UsageError
from quorate._util import clock
from quorate._util.fork import ProcessToken
from quorate.client.async_client import AsyncClient
from quorate.recipes.keys import mirror
from quorate.recipes.keys.core import TEST_STORE_VARIABLE
from quorate.recipes.keys.mirror import CONFIRM_S, STALE_S, Decoder, open_mirror, restart_mirrors
from quorate.recipes.keys.transaction import AsyncTransaction
from quorate.store.api import limits, messages
from quorate.store.api.errors import ServiceError, Unavailable
from quorate.store.api.items import Change, Item, KeyEvent
from quorate.store.api.values import decode
from quorate.store.health.registry import STALL_S, HealthRegistry
from quorate.store.state import history
from quorate.store.transports.native.dispatcher import TIMED_OUT
from quorate.store.transports.watch import LinkProgress, WatchBuffer, WatchSpec
from support.client.helpers import spy
from support.recipes.scripted_core import never
from support.simulator import World, simulate
from support.system.simulated import ENDPOINTS, NAMES, start_replicas

FAULTS_S = 30.0


@dataclass
class Settings:
    colour: str
    number: int = 0
    hosts: tuple[str, ...] = ()

    def __post_init__(self) -> None:
        if self.number < 0:
            raise ValueError("a number is 0 or more")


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
        mock.patch.object(limits, "PAGE_MAX", 2),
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
    watch.take(messages.Changes(1, 1, True, [(b"a", (b"1", 1, 1, 1, 0), 1, None)]))
    numbers = await open_mirror(store, b"", dict[str, int], None)
    await asyncio.sleep(3)
    assert numbers.age < 2
    watch.request(LinkProgress())
    watch.take(messages.Changes(1, 9, True, [(b"a", (b"2", 1, 8, 2, 0), 8, None)], True))
    await asyncio.sleep(3)
    assert (numbers.value, numbers.age > 2) == ({"a": 1}, True)
    watch.take(messages.Changes(1, 9, True, [(b"b", (b"3", 9, 9, 1, 0), 9, None)]))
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


# A mirror's value, age and health, against a scripted store.


async def settle() -> None:
    """Let all tasks that are ready run until they wait."""
    for _ in range(10):
        await asyncio.sleep(0)


def change(*, is_snapshot: bool = False, **values: object) -> Change:
    """A change that puts these keys, or deletes those whose value is None."""
    events = (
        KeyEvent(key, None if value is None else Item(key, str(value).encode(), 1, 1, 1))
        for key, value in zip(map(str.encode, values), values.values(), strict=True)
    )
    return Change(1, tuple(events), is_snapshot)


class ScriptedWatch:
    """Returns the changes, and raises the errors, that a test delivers."""

    is_catching_up = False

    def __init__(self) -> None:
        self.changes = deque[Change | Exception]()
        self._arrived = asyncio.Event()

    def deliver(self, change: Change | Exception) -> None:
        self.changes.append(change)
        self._arrived.set()

    async def next(self) -> Change:
        while not self.changes:
            self._arrived.clear()
            await self._arrived.wait()
        if isinstance(first := self.changes.popleft(), Exception):
            raise first
        return first


class ScriptedStore:
    """A client's core whose watches begin with a snapshot of `values`, unless that is None."""

    namespace = ""
    closed = False
    timeout_message = "timed out"
    awaits_bootstrap = False

    def __init__(self, **values: object) -> None:
        self.values: dict[str, Any] | None = values
        self.watches: list[ScriptedWatch] = []
        self.health = HealthRegistry()
        self.catch_up = mock.AsyncMock()
        self.end_watch = self.watches.remove

    def unavailable_after(self, _: object) -> Any:
        return contextlib.nullcontext()

    def begin_watch(self, _: object) -> ScriptedWatch:
        self.watches.append(ScriptedWatch())
        if self.values is not None:
            self.watches[-1].deliver(change(is_snapshot=True, **self.values))
        return self.watches[-1]

    async def mirror(self: Any, run_blocking: Any = None) -> Mirror[dict[str, int]]:
        return await open_mirror(self, b"", dict[str, int], None, run_blocking)

    async def deliver(self, change: Change | Exception) -> None:
        self.watches[-1].deliver(change)
        await settle()

    def change_on_confirmation(self, **values: object) -> None:
        """Let a change arrive only while the mirror is catching up."""
        self.catch_up.side_effect = lambda watch: watch.deliver(change(**values))

    @property
    def problems(self) -> list[HealthReason]:
        return [problem.reason for problem in self.health.snapshot().problems]


@pytest.fixture(autouse=True)
def no_other_mirrors(monkeypatch: pytest.MonkeyPatch) -> None:
    """Keep `restart_mirrors` away from the mirrors that other tests have left behind."""
    monkeypatch.setattr(mirror, "_live_mirrors", WeakSet())


@pytest.fixture
def runner(monkeypatch: pytest.MonkeyPatch) -> Iterator[asyncio.Runner]:
    """The event loop of a blocking client. It runs only while a call waits for it."""
    monkeypatch.setattr(mirror, "CONFIRM_S", 3600)  # real time must not cause a confirmation
    with asyncio.Runner() as runner:
        yield runner


def test_a_snapshot_drops_missing_keys_and_decodes_only_changed_ones() -> None:
    decoder = Decoder(b"", dict)
    decoder.apply(change(is_snapshot=True, kept=1, changed=1, deleted=1))
    decoder.build()
    decoder.apply(change(is_snapshot=True, kept=1, changed=2))
    with mock.patch.object(mirror, "decode", side_effect=decode) as decoded:
        assert decoder.build() == {"kept": "1", "changed": "2"}
    assert decoded.call_count == 1


@dataclass
class Bounds:
    low: int
    high: int

    def __post_init__(self) -> None:
        if self.low > self.high:
            raise ValueError("low must not exceed high")


def test_a_decoding_error_names_the_invalid_key_or_else_the_changed_keys() -> None:
    def suspects_after(**values: object) -> str:
        decoder.apply(change(**values))
        with pytest.raises((msgspec.ValidationError, ValueError, TypeError)):
            decoder.build()
        return decoder.suspect_keys()

    decoder = Decoder(b"", Bounds)
    decoder.apply(change(low=1, high=2))
    decoder.build()
    assert suspects_after(low=3) == "'low'"
    assert suspects_after(high="many") == "'high'"
    assert suspects_after(low=None, high=None) == "'low' or 'high'"


@simulate(seeds=1)
async def test_the_first_value_is_a_snapshot_that_the_store_has_confirmed(world: World) -> None:
    store = ScriptedStore()
    store.values = None
    opening = asyncio.create_task(store.mirror())
    await settle()
    assert not opening.done()
    store.change_on_confirmation(b=2)
    await store.deliver(change(is_snapshot=True, a=1))
    assert (await opening).value == {"a": 1, "b": 2}


@simulate(seeds=1)
async def test_a_mirror_that_cannot_be_opened_leaves_no_watch_or_problem(world: World) -> None:
    store = ScriptedStore()
    store.change_on_confirmation(a="many")
    with pytest.raises(msgspec.ValidationError) as raised:
        await store.mirror()
    assert (store.watches, store.problems) == ([], [])
    assert "--namespace" not in raised.value.__notes__[0]


@simulate(seeds=1)
async def test_the_age_counts_from_when_the_confirmation_was_requested(world: World) -> None:
    async def slow(_: object) -> None:
        await asyncio.sleep(30)

    store = ScriptedStore()
    store.catch_up.side_effect = slow
    assert (await store.mirror()).age >= 29


@simulate(seeds=1)
async def test_the_age_grows_for_as_long_as_a_key_is_invalid(world: World) -> None:
    store = ScriptedStore(a=1)
    numbers = await store.mirror()
    await store.deliver(change(a="many"))
    await asyncio.sleep(2 * STALE_S)
    assert (numbers.value, numbers.age > STALE_S) == ({"a": 1}, True)
    assert store.problems == [HealthReason.INVALID_VALUE]
    await store.deliver(change(a=2))
    await asyncio.sleep(2 * CONFIRM_S)
    assert (numbers.value, numbers.age < 2 * CONFIRM_S) == ({"a": 2}, True)
    assert store.problems == []


@simulate(seeds=1)
async def test_an_idle_mirror_stays_healthy_and_builds_no_new_value(world: World) -> None:
    store = ScriptedStore(a=1)
    numbers = await store.mirror()
    first = numbers.value
    await asyncio.sleep(STALL_S + CONFIRM_S)
    with mock.patch.object(HealthRegistry, "_log_problem") as logged:
        await asyncio.sleep(STALL_S)
    assert numbers.value is first
    logged.assert_not_called()


@pytest.mark.parametrize("error", [PermissionDenied, Unavailable])
@simulate(seeds=1)
async def test_a_mirror_whose_watch_has_failed_reports_that_and_ages(
    world: World, error: type[Exception]
) -> None:
    store = ScriptedStore()
    numbers = await store.mirror()
    await store.deliver(error("scripted"))
    await asyncio.sleep(4 * CONFIRM_S)
    assert numbers.age > 3 * CONFIRM_S
    assert len(store.problems) == 1


@simulate(seeds=1)
async def test_an_outage_is_a_problem_until_it_ends_or_the_client_is_closed(world: World) -> None:
    store = ScriptedStore()
    await store.mirror()
    for error, is_closed, problems in (
        (Unavailable("scripted"), False, [HealthReason.STORE_UNAVAILABLE]),
        (None, False, []),
        (Unavailable("scripted"), True, []),
    ):
        store.catch_up.side_effect = error
        store.closed = is_closed
        await asyncio.sleep(2 * CONFIRM_S)
        assert store.problems == problems
    await store.deliver(change(a="many"))
    await store.deliver(Unavailable("closed"))
    assert store.problems == []


@simulate(seeds=1)
async def test_closing_a_mirror_ends_its_watch_its_requests_and_its_problems(world: World) -> None:
    store = ScriptedStore()
    numbers = await store.mirror()
    store.catch_up.side_effect = Unavailable("scripted")
    await store.deliver(change(a="many"))
    await asyncio.sleep(2 * CONFIRM_S)
    assert len(store.problems) == 2
    store.watches[0].deliver(change(b="many"))  # its error is reported before the tasks stop
    numbers.close()
    assert store.problems == []
    store.catch_up.reset_mock()
    await asyncio.sleep(2 * CONFIRM_S)
    assert (store.watches, store.problems, store.catch_up.called) == ([], [], False)
    with mock.patch.object(store, "end_watch") as end_watch:
        numbers.close()
        await settle()
    end_watch.assert_not_called()


@simulate(seeds=1)
async def test_a_stale_mirror_does_not_blame_an_event_loop_that_runs(world: World) -> None:
    store = ScriptedStore()
    numbers = await store.mirror()
    store.catch_up.side_effect = never
    await asyncio.sleep(STALE_S + CONFIRM_S)
    assert (numbers.value, store.problems) == ({}, [])


def test_a_blocking_read_asks_the_store_only_in_tests(
    runner: asyncio.Runner, monkeypatch: pytest.MonkeyPatch
) -> None:
    store = ScriptedStore(a=1)
    numbers = runner.run(store.mirror(runner.run))
    store.change_on_confirmation(a=2)
    assert numbers.value == {"a": 1}
    monkeypatch.setenv(TEST_STORE_VARIABLE, "/folder")
    restart_mirrors(eagerly=True)
    assert numbers.value == {"a": 2}
    store.change_on_confirmation(a=3)
    assert (numbers.value, len(store.watches)) == ({"a": 3}, 2)
    numbers.close()
    runner.run(settle())
    restart_mirrors(eagerly=True)
    store.change_on_confirmation(a=4)
    assert (numbers.value, len(store.watches)) == ({"a": 3}, 1)


def inherited(runner: asyncio.Runner, store: ScriptedStore, run_blocking: Any) -> Mirror[Any]:
    """A mirror as a forked child finds it."""
    parent = ProcessToken(0)
    parent.is_known_ancestor = True
    with mock.patch.object(mirror, "this_process", return_value=parent):
        return runner.run(store.mirror(run_blocking))


@pytest.mark.parametrize("attribute", ["value", "age"])
def test_a_blocking_mirror_resumes_once_when_a_forked_child_reads_it(
    runner: asyncio.Runner, attribute: str
) -> None:
    store = ScriptedStore(a=1)
    numbers = inherited(runner, store, runner.run)
    store.change_on_confirmation(a=2)
    getattr(numbers, attribute)
    assert len(store.watches) == 2
    assert numbers.value == {"a": 2}
    runner.run(store.deliver(change(a=3)))
    assert (numbers.value, len(store.watches)) == ({"a": 3}, 2)


def test_a_forked_child_that_cannot_block_resumes_in_the_background(runner: asyncio.Runner) -> None:
    def reject(coroutine: Any) -> None:
        coroutine.close()
        raise UsageError("cannot block the client's own event loop")

    async def job() -> None:
        assert numbers.value == {"a": 1}
        await settle()
        await store.deliver(change(b=3))
        assert numbers.value == {"a": 2, "b": 3}

    store = ScriptedStore(a=1)
    numbers = inherited(runner, store, reject)
    store.values = {"a": 2}
    runner.run(job())


def test_only_open_asyncio_mirrors_of_this_process_restart_eagerly(
    runner: asyncio.Runner, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv(TEST_STORE_VARIABLE, "/folder")
    store, others = ScriptedStore(a=1), ScriptedStore()
    numbers = runner.run(store.mirror())
    unaffected = [runner.run(others.mirror(blocking)) for blocking in (None, runner.run)]
    unaffected[0].close()
    unaffected.append(inherited(runner, others, None))
    with asyncio.Runner(loop_factory=asyncio.new_event_loop) as ended:
        unaffected.append(ended.run(others.mirror()))
    watches = list(others.watches)
    store.values = {"a": 2}
    for eagerly, value in (False, 1), (True, 2):
        restart_mirrors(eagerly=eagerly)
        runner.run(settle())
        assert (numbers.value, others.watches) == ({"a": value}, watches)


@simulate(seeds=1)
async def test_a_mirror_creates_only_one_event_of_its_snapshot_at_a_time(world: World) -> None:
    """The garbage collector would scan the events of all 300 keys again and again. They are counted
    when the mirror has reached the last key."""
    start_replicas(world)
    counts, name_of = [], Decoder._name

    def counting(decoder: Decoder[Any], key: bytes) -> str:
        if key == b"many/299":
            events = [it for it in gc.get_objects() if type(it) is KeyEvent]
            counts.append(sum(event.key.startswith(b"many/") for event in events))
        return name_of(decoder, key)

    async with AsyncClient(ENDPOINTS) as client:
        await client.txn(then=[Key(f"many/{n:03}").put(str(n)) for n in range(300)])
        with mock.patch.object(Decoder, "_name", counting):
            many = await client.mirror("many/", dict[str, int])
        assert many.value == {f"{n:03}": n for n in range(300)}
    assert max(counts) == 1
