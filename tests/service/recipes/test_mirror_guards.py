"""A mirror's value, age and health, against a scripted store."""

from __future__ import annotations

import asyncio
import contextlib
from collections import deque
from collections.abc import Iterator
from dataclasses import dataclass
from typing import Any
from unittest import mock
from weakref import WeakSet

import msgspec
import pytest

from quorate import HealthReason, Mirror, PermissionDenied, Unavailable, UsageError
from quorate._util.fork import ProcessToken
from quorate.service.api.items import Change, Item, KeyEvent
from quorate.service.api.values import decode
from quorate.service.health.registry import STALL_S, HealthRegistry
from quorate.service.recipes import mirror
from quorate.service.recipes.core import TEST_STORE_VARIABLE
from quorate.service.recipes.mirror import (
    CONFIRM_S,
    STALE_S,
    Decoder,
    open_mirror,
    restart_mirrors,
)
from quorate.testing import World, simulate
from support.service.recipes.scripted_core import never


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
