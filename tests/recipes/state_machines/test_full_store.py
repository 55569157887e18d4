"""Objects and state machines in a store that has reached its quota."""

import asyncio
import contextlib
import random
from collections.abc import MutableMapping
from dataclasses import dataclass, field
from typing import Any

import pytest

import quorate
from quorate.recipes.state_machines.log import MachineLog
from quorate.store.state import quotas
from support.recipes.bank import Counter
from support.recipes.object_faults import raising, store_snapshot
from support.recipes.objects import Site, copy_of, on_site

QUOTA = 2 << 20
PAGE = "x" * 100_000


@dataclass
class Book:
    pages: MutableMapping[int, str] = field(default_factory=dict)

    @quorate.command
    def write(self, number: int, text: str) -> None:
        self.pages[number] = text

    @quorate.command
    def remove(self, number: int) -> None:
        del self.pages[number]

    @quorate.command
    def clear(self) -> None:
        self.pages.clear()


async def used_bytes(site: Site) -> int:
    return (await site.client.info()).used_bytes


async def filled_by_its_state(site: Site) -> tuple[Any, int]:
    """Return a book that is too large for a snapshot, and the number of its pages."""
    site.patch(quotas, "COMPACTION_RESERVE_BYTES_MAX", QUOTA // 2)
    await site.client.set_limits(quota_bytes=QUOTA)
    book = await site.open(Book)
    for number in range(100):
        try:
            await book.call(Book.write, number, PAGE)
        except quorate.StoreFull:
            assert number * len(PAGE) > 0.8 * QUOTA
            return book, number
    pytest.fail("the object has grown beyond the quota")


async def fill_with_other_keys(site: Site) -> None:
    await site.client.put("ballast", bytes(500_000))
    await site.client.set_limits(quota_bytes=400_000)


async def seconds_until_rejected(call: Any) -> float:
    began_at = asyncio.get_running_loop().time()
    with pytest.raises(quorate.StoreFull):
        await call
    return asyncio.get_running_loop().time() - began_at


@on_site
async def test_an_object_whose_log_fills_the_store_keeps_serving(site: Site) -> None:
    await site.client.set_limits(quota_bytes=20_000)  # less than the size of a due log

    async def write(book: Any, number: int) -> None:
        for count in range(40):
            await book.call(Book.write, number, str(count))

    books = [await site.open(Book) for _ in range(3)]
    await asyncio.gather(*map(write, books, range(3), strict=False))
    assert await books[0].read(lambda book: list(book.pages.values())) == ["39"] * 3
    assert (await site.manifest()).position.entries > 80


@on_site
async def test_a_machine_whose_log_fills_the_store_keeps_serving(site: Site) -> None:
    await site.client.set_limits(quota_bytes=20_000)
    counters = [await site.open_machine(Counter()) for _ in range(3)]
    for _ in range(40):
        await asyncio.gather(*(counter.submit(b"1") for counter in counters))
    assert await counters[0].read(lambda counter: counter.total) == 120
    assert (await site.manifest()).position.entries > 80


@on_site
async def test_entries_that_a_snapshot_covers_but_has_left_are_deleted(site: Site) -> None:
    counter = await site.open_machine(Counter())
    for has_writer_died in (False, True):
        await site.client.set_limits(quota_bytes=QUOTA)
        for _ in range(30):
            await counter.submit(b"1")
        if has_writer_died:
            site.intercept_once(MachineLog, "delete_covered_segments", raising(EOFError()))
            with pytest.raises(EOFError):
                await store_snapshot(counter)
        else:
            await store_snapshot(counter, ends_segment=False)
        await site.client.set_limits(quota_bytes=await used_bytes(site) - 1)
        await counter.submit(b"1")
        assert await site.count("log/entries/") == 1


@on_site
async def test_clearing_a_state_that_fills_the_store_frees_the_space(site: Site) -> None:
    book, _ = await filled_by_its_state(site)
    await (await site.open(Book)).call(Book.clear)
    await asyncio.sleep(0.5)
    assert await used_bytes(site) < len(PAGE)
    await book.call(Book.write, 0, PAGE)


@on_site
async def test_single_deletions_free_the_space_too(site: Site) -> None:
    book, count = await filled_by_its_state(site)
    for number in range(count - 2):
        await book.call(Book.remove, number)
        await asyncio.sleep(0.05)
    await asyncio.sleep(0.5)
    assert await used_bytes(site) < QUOTA / 3
    await book.call(Book.write, 0, PAGE)


@on_site
async def test_all_processes_are_rejected_promptly_and_spare_the_reserve(site: Site) -> None:
    await filled_by_its_state(site)
    books, entries = [await site.open(Book) for _ in range(3)], await site.count("log/entries/")
    for _ in range(5):
        calls = (book.call(Book.write, -1, "more") for book in books)
        assert max(await asyncio.gather(*map(seconds_until_rejected, calls))) < 1
    assert await site.count("log/entries/") <= entries + 2


@on_site
async def test_a_snapshot_that_did_not_fit_is_stored_after_the_quota_is_raised(site: Site) -> None:
    await filled_by_its_state(site)
    manifest = await site.manifest()
    await site.client.set_limits(quota_bytes=4 * QUOTA)
    await asyncio.sleep(60)
    assert (await site.manifest()).size > manifest.size


@on_site
async def test_beside_other_keys_an_object_can_shrink_but_not_grow(site: Site) -> None:
    book = await site.open(Book)
    for number in range(3):
        await book.call(Book.write, number, PAGE)
    await fill_with_other_keys(site)
    before = await used_bytes(site)
    rejected, _ = await asyncio.gather(
        seconds_until_rejected(book.call(Book.write, 3, PAGE * 2)), book.call(Book.remove, 0)
    )
    assert rejected < 1
    await book.call(Book.clear)
    await asyncio.sleep(3)
    assert await seconds_until_rejected(book.call(Book.write, 3, "more")) < 1
    assert await used_bytes(site) < before - 2.9 * len(PAGE)
    await seconds_until_rejected(site.client.replicated("new", Book).call(Book.write, 0, ""))
    assert await site.client.list_objects() == ["bank"]


@on_site
async def test_beside_other_keys_a_machine_is_rejected_until_they_are_deleted(site: Site) -> None:
    counters = [await site.open_machine(Counter()) for _ in range(3)]
    await counters[0].submit(b"1")
    await fill_with_other_keys(site)
    for _ in range(3):
        commands = (counter.submit(b"1") for counter in counters)
        assert max(await asyncio.gather(*map(seconds_until_rejected, commands))) < 1
    await site.client.delete("ballast")
    assert await counters[1].submit(b"1") == b"2"


@dataclass
class Shelf:
    mapping: MutableMapping[int, str] = field(default_factory=dict)
    table: dict[int, str] = field(default_factory=dict)
    text: str = ""

    @quorate.command
    def add(self, name: str, number: int) -> None:
        page = random.Random(number).randbytes(50_000).hex()
        if name == "text":
            self.text += page
        else:
            getattr(self, name)[number] = page

    @quorate.command
    def remove(self, sixteenths: int) -> None:
        self.text = self.text.translate(dict.fromkeys(b"0123456789abcdef"[:sixteenths]))
        for pages in self.mapping, self.table:
            for number in list(pages)[: len(pages) * sixteenths // 16]:
                del pages[number]


async def full_shelf(site: Site, name: str) -> Any:
    await site.client.set_limits(quota_bytes=QUOTA)
    shelf = await site.open(Shelf)
    with contextlib.suppress(quorate.StoreFull):
        for number in range(30):
            await shelf.call(Shelf.add, name, number)
    assert await used_bytes(site) > QUOTA
    return shelf


@pytest.mark.parametrize("name", ["mapping", "table", "text"])
@pytest.mark.parametrize("deletions", [[1], [11], [1, 2, 3]], ids=str)
def test_deleting_any_share_of_any_field_makes_room_for_a_put(
    monkeypatch: pytest.MonkeyPatch, name: str, deletions: list[int]
) -> None:
    async def work(site: Site) -> None:
        shelf = await full_shelf(site, name)
        for sixteenths in deletions:
            await shelf.call(Shelf.remove, sixteenths)
        await asyncio.sleep(4)
        assert await used_bytes(site) < QUOTA
        await site.client.put("key", "value")

    on_site(work)(monkeypatch)


@on_site
async def test_a_deletion_that_does_not_fit_says_what_helps_and_leaves_no_parts(site: Site) -> None:
    shelf = await full_shelf(site, "text")
    site.patch(quotas, "COMPACTION_RESERVE_BYTES_MAX", QUOTA // 2)
    with pytest.raises(quorate.StoreFull, match="delete_object"):
        await shelf.call(Shelf.remove, 1)
    await asyncio.sleep(1)
    assert not copy_of(shelf).document.queue
    await site.client.delete_object("bank")
    await site.client.put("key", "value")
