"""A waiter wakes whenever its condition becomes true, and costs little until its data changes."""

import asyncio
import functools
from collections.abc import Callable, MutableMapping
from dataclasses import dataclass, field
from typing import Any

import pytest
from hypothesis import example, given, settings
from hypothesis import strategies as st

import quorate
from quorate.recipes.objects.calls import instance
from quorate.recipes.objects.commit.document import Document
from quorate.recipes.objects.fields import mapping_field
from support.client.helpers import spy
from support.recipes.object_faults import losing_writes, store_snapshot, without_watch
from support.recipes.objects import Site, copy_of, on_site
from support.recipes.releases import migrated


@dataclass
class Step:
    percent: int = 0


@dataclass
class Export:
    step: Step = field(default_factory=Step)
    files: list[int] = field(default_factory=list)


@quorate.schema_changes(renamed_fields={"total": "calls"})
@dataclass
class Exports:
    """A field of each kind. `calls` changes with every call, and is stored under another name."""

    calls: int = 0
    level: int = 0
    latest: Export = field(default_factory=Export)
    history: list[Step] = field(default_factory=list)
    plain: dict[int, int] = field(default_factory=dict)
    running: MutableMapping[int, Export] = field(default_factory=dict)

    @quorate.command
    def run(self, change: Callable[..., Any], *args: int) -> None:
        self.calls += 1
        change(self, *args)

    def percent(self, key: int) -> int | None:
        return self.running[key].step.percent if key in self.running else None

    def is_done(self) -> bool:
        return self.percent(1) == 100

    @property
    def is_high(self) -> bool:
        return self.level > 1


def advance(state: Exports, key: int, percent: int) -> None:
    state.running.setdefault(key, Export()).step.percent = percent


async def waiting(handle: Any, *conditions: Any) -> list[asyncio.Task[Any]]:
    """Start a waiter for each condition, and let each of them test the present state."""
    waiters = [asyncio.create_task(handle.wait_until(condition)) for condition in conditions]
    await asyncio.sleep(1)
    return waiters


# Waiters wake.

EXPRESSIONS = (
    "state.calls > 3",
    "state.level",
    "state.is_high",
    "state.latest.step.percent",
    "[step.percent for step in state.history]",
    "state.plain.get(1)",
    "len(state.plain)",
    "0 in state.running",
    "state.running.get(1) is None",
    "state.percent(2)",
    "state.percent(state.level)",
    "state.percent(0) or state.percent(1)",
    "state.running.get(1, Export()).files",
    "len(state.running)",
    "len(state.running) > 1 and state.percent(1)",
    "bool(state.running)",
    "list(state.running)",
    "next(reversed(state.running), None)",
    "any(export.step.percent for export in state.running.values())",
    "sum(state.percent(key) for key in state.running)",
    "getattr(state, 'level')",
    "Exports.percent(state, 0)",
)
"""What the conditions read. The last two hide from Quorate which fields they use."""

CHANGES: dict[str, Callable[[Exports, int, int], Any]] = {
    "nothing": lambda state, key, value: None,
    "level": lambda state, key, value: setattr(state, "level", value),
    "record": lambda state, key, value: setattr(state.latest.step, "percent", value),
    "list": lambda state, key, value: state.history.insert(key, Step(value)),
    "dict": lambda state, key, value: state.plain.update({key: value}),
    "dict deletion": lambda state, key, value: state.plain.pop(key, None),
    "item": advance,
    "part of an item": lambda state, key, value: state.running.get(key, Export()).files.append(1),
    "deletion": lambda state, key, value: state.running.pop(key, None),
    "move": lambda state, key, value: state.running.update({key: state.running.pop(key, Export())}),
    "clear": lambda state, key, value: state.running.clear(),
    "replacement": lambda state, key, value: setattr(state, "running", {key: Export(Step(value))}),
}
ROUTES = "entry", "entry", "entry", "snapshot", "migration"
"""How a change reaches the waiters. A migration precedes the change, and raises the level by 1."""

SMALL = st.integers(0, 2)
STEPS = st.tuples(st.sampled_from(list(CHANGES)), SMALL, SMALL, st.sampled_from(ROUTES))


class Waiters:
    """For each expression, a task that waits until its value differs from that on a plain instance.

    Attributes:
        expected: The plain instance, on which each change is also made.
    """

    def __init__(self, site: Site) -> None:
        self.expected = Exports()
        self._site = site
        self._kind: type = Exports
        self._tasks: dict[str, tuple[Any, asyncio.Task[Any]]] = {}

    async def open(self) -> None:
        """Open a copy for the waiters, and another for the calls."""
        self._copy, self._writer = [await self._site.open(self._kind) for _ in range(2)]
        await self._start_missing()

    async def _start_missing(self) -> None:
        for expression in EXPRESSIONS:
            if expression not in self._tasks:
                condition = eval(f"lambda state: ({expression}) != {self._value(expression)!r}")
                waiter = asyncio.create_task(self._copy.wait_until(condition))
                self._tasks[expression] = condition, waiter
        await asyncio.sleep(1)

    def _value(self, expression: str) -> Any:
        return eval(f"lambda state: {expression}")(self.expected)

    async def change(self, name: str, key: int, value: int, route: str) -> None:
        """Make a change, and check that exactly the waiters with true conditions have returned."""
        if route == "migration":
            await self._migrate()
        self.expected.run(CHANGES[name], key, value)
        if route == "snapshot":
            reloads = copy_of(self._copy).document.reloads
            async with without_watch(self._site, self._copy):
                await self._writer.call(Exports.run, CHANGES[name], key, value)
                await store_snapshot(self._writer)
            assert copy_of(self._copy).document.reloads > reloads
        else:
            await self._writer.call(Exports.run, CHANGES[name], key, value)
        await asyncio.sleep(1)
        for expression, (condition, waiter) in list(self._tasks.items()):
            assert waiter.done() == condition(self.expected), expression
            if waiter.done():
                assert waiter.result() is True
                del self._tasks[expression]
        await self._start_missing()

    async def _migrate(self) -> None:
        """Start the waiters of a new release, and commit its migration, which ends the old ones."""

        def raise_level(data: dict[str, Any]) -> None:
            data["level"] += 1

        raise_level.__name__ = f"raise_level_{self.expected.calls}"
        await self._writer.call(Exports.run, lambda state: None)  # a new object is not migrated
        await asyncio.sleep(1)
        self.expected.calls += 1
        self.expected.level += 1
        self._kind = migrated(self._kind, raise_level)
        old = [waiter for _, waiter in self._tasks.values() if not waiter.done()]
        self._tasks = {}
        await self.open()
        assert not await self._writer.delete(when=lambda state: False)  # commits the migration
        await asyncio.sleep(1)
        assert old
        for waiter in old:
            assert isinstance(waiter.exception(), quorate.IncompatibleVersion)

    def cancel(self) -> None:
        for _, waiter in self._tasks.values():
            waiter.cancel()


@settings(max_examples=settings().max_examples // 4)
@given(steps=st.lists(STEPS, min_size=4, max_size=12), is_cached=st.booleans())
@example(steps=[(name, 1, 2, "entry") for name in CHANGES] * 2, is_cached=True)
@example(steps=[("item", key, 1, route) for key, route in enumerate(ROUTES[2:])], is_cached=False)
def test_a_waiter_wakes_when_its_condition_becomes_true(steps: list[Any], is_cached: bool) -> None:
    """With `is_cached`, even these small fields are read through the caches of large ones."""

    async def work(site: Site) -> None:
        if is_cached:
            site.patch(instance, "CACHED_FIELD_BYTES", 1)
            site.patch(mapping_field, "UNCACHED_ITEMS_MAX", 1)
        waiters = Waiters(site)
        await waiters.open()
        for step in steps:
            await waiters.change(*step)
        waiters.cancel()

    with pytest.MonkeyPatch.context() as monkeypatch:
        on_site(work)(monkeypatch)


@on_site
async def test_a_waiter_sees_a_call_that_commits_while_its_test_waits_for_the_disk(
    site: Site,
) -> None:
    """With a directory, the call arrives after the test, and before its reads are watched."""

    async def commit_first(flush: Any) -> None:
        await other.call(Exports.run, advance, 1, 100)
        await asyncio.sleep(1)
        await flush()

    other = await site.open(Exports)
    await other.call(Exports.run, advance, 1, 0)
    exports = await site.open(Exports, offline_directory=site.world.host("app").directory / "calls")
    site.intercept_once(type(copy_of(exports).tentative), "note_committed_read", commit_first)
    assert await exports.wait_until(Exports.is_done, wait=5)


@on_site
async def test_a_waiter_is_told_of_lost_writes_although_its_data_is_the_same(site: Site) -> None:
    """The lost call has changed item 2, and the condition reads only item 1."""
    exports = await site.open(Exports)
    await exports.call(Exports.run, advance, 1, 0)
    (waiter,) = await waiting(exports, Exports.is_done)
    async with losing_writes(site, exports):
        await exports.call(Exports.run, advance, 2, 0)
    assert isinstance(waiter.exception(), quorate.WritesLost)


# Waiters cost little.


@on_site
async def test_a_condition_is_not_tested_for_changes_that_it_has_not_read(site: Site) -> None:
    """Ten calls change the counter and item 0, but neither item 1, the length nor the level."""
    exports = await site.open(Exports)
    await exports.call(Exports.run, advance, 0, 0)
    conditions = Exports.is_done, Exports.is_high, lambda state: len(state.running) > 1
    waiters = await waiting(exports, *conditions)
    with spy(type(copy_of(exports).runner), "read") as tests:
        for percent in range(1, 11):
            await exports.call(Exports.run, advance, 0, percent)
        await asyncio.sleep(1)
    assert tests.call_count == 0
    await exports.call(Exports.run, advance, 1, 100)
    await exports.call(Exports.run, CHANGES["level"], 0, 2)
    assert await asyncio.gather(*waiters) == [True] * 3


@on_site
async def test_a_condition_with_unknown_uses_wakes_for_any_field(site: Site) -> None:
    """Quorate cannot tell that this `partial` uses the counter."""
    exports = await site.open(Exports)
    await exports.call(Exports.run, advance, 0, 0)
    (waiter,) = await waiting(exports, functools.partial(lambda limit, it: it.calls > limit, 1))
    await exports.call(Exports.run, advance, 0, 0)
    assert await waiter


@on_site
async def test_a_call_compares_no_reads_of_waiters_on_other_items(site: Site) -> None:
    """The one comparison is that of the call's own transaction. Ended waiters leave nothing."""
    exports = await site.open(Exports)
    await exports.call(Exports.run, advance, 0, 0)
    conditions = [lambda state, key=key: state.percent(key) for key in range(1, 51)]
    waiters = await waiting(exports, *conditions)
    with spy(Document, "first_conflict") as comparisons:
        await exports.call(Exports.run, advance, 0, 1)
        await asyncio.sleep(1)
    assert comparisons.call_count == 1
    for waiter in waiters:
        waiter.cancel()
    await asyncio.wait(waiters)
    assert not copy_of(exports).document.listeners


@on_site
async def test_a_condition_is_not_tested_while_a_thread_uses_the_state(site: Site) -> None:
    """A worker thread decodes a snapshot for 1 s, so the state may be only half restored."""
    exports, tested = await site.open(Exports), list[Any]()
    await exports.call(Exports.run, advance, 1, 0)
    with copy_of(exports).follower.waiters.paused():
        waiter = asyncio.create_task(copy_of(exports).wait_until(tested.append, None))
        await asyncio.sleep(1)
        assert tested == []
    copy_of(exports).follower.waiters.notify()
    await asyncio.sleep(0.1)
    assert tested
    waiter.cancel()
