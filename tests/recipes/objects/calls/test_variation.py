"""A read never shows a value that another process would not see, and changes nothing otherwise."""

import asyncio
import contextlib
import itertools
import logging
import os
import random
import re
import secrets
import sys
import threading
import time
from dataclasses import dataclass, field, make_dataclass
from datetime import UTC, date, datetime
from functools import partial
from types import SimpleNamespace
from typing import Any
from unittest import mock
from uuid import UUID, uuid4

import pytest

import quorate
from quorate.admin.objects.field_removal import delete_fields
from quorate.recipes.objects.calls.runner import Runner
from quorate.recipes.objects.calls.variation import varies
from quorate.recipes.objects.commit.document import Document
from quorate.recipes.objects.offline import tentative
from quorate.recipes.objects.schema.definition import definition_of
from quorate.recipes.objects.single_transaction import commit_once
from support.recipes.documents import Script
from support.recipes.object_faults import without_watch
from support.recipes.objects import copy_of, on_site
from support.recipes.releases import change_nothing, migrated, record
from support.waiting import HANG_S


def release(**fields):
    """Return a class with these annotations and default factories, and the command `run`."""
    specs = [(key, hint, field(default_factory=make)) for key, (hint, make) in fields.items()]
    return make_dataclass("Shop", [("visits", int, 0), *specs], namespace={"run": Script.run})


def visit(shop):
    shop.visits += 1


def age_in_years():
    return datetime.now(UTC).year - 1990


def usual_settings():
    return {"colour": "red"}


def log_progress():
    logging.getLogger(__name__).warning("migrating")


def read_clock_in_another_thread():
    thread = threading.Thread(target=lambda: time.time())
    thread.start()
    thread.join()


class Connection:
    """Reads the clock when it is collected, which may happen in the middle of any function."""

    def __del__(self):
        time.time()


@pytest.mark.parametrize(
    "compute",
    [
        lambda: date.today(),
        age_in_years,
        lambda: time.time() // 1e9,
        lambda: time.time_ns() // 10**18,
        lambda: time.strftime("%Y"),
        lambda: time.gmtime().tm_year,
        lambda: random.choice(["same", "same"]),
        lambda: random.random() < 2,
        lambda: secrets.randbelow(2) < 2,
        lambda: os.getpid(),
        uuid4,
        partial(next, itertools.count()),
    ],
)
def test_a_function_varies_if_it_reads_the_clock_or_is_random(compute):
    """Only the last two give different results in two runs."""
    assert varies(compute)


@pytest.mark.parametrize(
    "compute",
    [
        usual_settings,
        log_progress,
        read_clock_in_another_thread,
        lambda: Connection() is None,
        lambda: datetime.fromtimestamp(0, UTC).time(),
        lambda: date(2027, 1, 1).strftime("%Y"),
        lambda: time.strftime("%Y", time.gmtime(0)),
        lambda: random.Random(7).random(),
        lambda: time.perf_counter() < 0,
    ],
)
def test_a_function_does_not_vary_for_logging_or_for_converting_a_stored_time(compute):
    assert not varies(compute)


def test_observing_leaves_the_ids_of_other_tools_alone():
    tools = [sys.monitoring.get_tool(tool) for tool in range(6)]
    with pytest.raises(ZeroDivisionError):
        varies(lambda: varies(lambda: 1 / 0))
    assert [sys.monitoring.get_tool(tool) for tool in range(6)] == tools


def stamp(data):
    data["value"] = date.today().isoformat()


def number(data, numbers=itertools.count()):  # noqa: B008
    data["value"] = next(numbers)


def report(data):
    logging.getLogger(__name__).warning("migrating %d fields", len(data))


def to_orders(default):
    order = record("Order", id=(Any, default))
    return migrated(release(value=(list[order], list)), change_nothing)


OLD_ORDER = record("Order")
WITH_ORDER = release(value=(list[OLD_ORDER], lambda: [OLD_ORDER()]))


@dataclass
class Shop:
    visits: int = 0
    value: str = ""
    run = Script.run

    def __post_init__(self):
        self.value = date.today().isoformat()


VARYING = {
    "a random default": (release(), release(value=(UUID, uuid4))),
    "a default of today": (release(), release(value=(date, date.today))),
    "a default and a migration": (
        release(),
        migrated(release(value=(UUID, uuid4)), change_nothing),
    ),
    "a migration of today": (release(), migrated(release(value=(str, str)), stamp)),
    "a migration that counts": (release(), migrated(release(value=(int, int)), number)),
    "a random default in a record": (WITH_ORDER, to_orders(uuid4)),
    "a default of today in a record": (WITH_ORDER, to_orders(date.today)),
    "a new object": (None, release(value=(UUID, uuid4))),
    "a constructor of today": (None, Shop),
}
CONSTANT = {
    "a default from a function": (release(), release(value=(dict, usual_settings))),
    "a default from a function in a record": (WITH_ORDER, to_orders(usual_settings)),
    "a migration that logs": (
        release(id=(UUID, uuid4)),
        migrated(release(id=(UUID, uuid4), value=(int, lambda: 1)), report),
    ),
    "a new object": (None, release(value=(dict, usual_settings))),
}


def value_of(shop):
    return shop.value


async def first_change(shop):
    async with shop.changes() as changes:
        return (await anext(changes)).state.value


READS = {
    "read": lambda shop: shop.read(value_of),
    "read_local": lambda shop: shop.read_local(value_of),
    "read_tentative": lambda shop: shop.read_tentative(value_of),
    "wait_until": lambda shop: shop.wait_until(value_of),
    "changes": first_change,
}


async def two_readers(site, old, new, *, has_directory=False):
    """Let the old release make a call, and return two copies of the new release."""
    if old is not None:
        await (await site.open(old)).call(Script.run, visit)
    directory = site.world.host("app").directory
    return [
        await site.open(new, offline_directory=directory / name if has_directory else None)
        for name in "ab"
    ]


def is_stored(shop):
    """Check whether the store has the field `value` in the form of this copy's release."""
    copy = copy_of(shop)
    return bool(copy.runner.resolve(copy.document)) and copy.document.json("value") is not None


async def is_changed_by(site, work):
    before = (await site.client.info()).revision
    await work()
    return (await site.client.info()).revision != before


@pytest.mark.parametrize(
    ("edit", "way"),
    [(edit, "read") for edit in VARYING]
    + [
        (edit, way) for way in [*READS][1:] for edit in ("a random default", "a migration of today")
    ],
)
def test_the_first_read_stores_a_value_that_varies(monkeypatch, edit, way):
    """Two processes read at the same moment, so one of their transactions conflicts."""
    old, new = VARYING[edit]

    async def work(site):
        one, other = await two_readers(site, old, new, has_directory=way == "read_tentative")
        assert not is_stored(one)
        first, second = await asyncio.gather(READS[way](one), READS[way](other))
        assert is_stored(one)
        assert first == second == await (await site.open(new)).call(Script.run, value_of)

    on_site(work)(monkeypatch)


@pytest.mark.parametrize("edit", CONSTANT)
def test_any_other_read_changes_nothing(monkeypatch, edit):
    async def work(site):
        shop, _ = await two_readers(site, *CONSTANT[edit])
        await asyncio.sleep(1)
        for way in READS.keys() - {"read_tentative"}:
            assert not await is_changed_by(site, partial(READS[way], shop))

    on_site(work)(monkeypatch)


@pytest.mark.parametrize(
    "edit", ["a random default", "a random default in a record", "a new object"]
)
def test_a_read_of_other_fields_changes_nothing(monkeypatch, edit):
    async def work(site):
        shop, _ = await two_readers(site, *VARYING[edit])
        assert await shop.read(lambda it: it.visits) in (0, 1)
        assert not is_stored(shop)

    on_site(work)(monkeypatch)


@on_site
async def test_the_old_release_keeps_working_and_keeps_the_stored_default(site):
    old, new = VARYING["a random default"]
    shop, _ = await two_readers(site, old, new)
    shown = await shop.read(value_of)
    await (await site.open(old)).call(Script.run, visit)
    assert await (await site.open(new)).read(lambda it: (it.visits, it.value)) == (2, shown)


@on_site
async def test_a_stream_stores_the_id_of_a_record_that_arrives_later(site):
    """Without any order, the migration makes no id. Each wait of the reader is cut short."""
    old = release(value=(list[OLD_ORDER], list))
    shop, other = await two_readers(site, old, to_orders(uuid4))
    changes = shop.changes()
    assert (await anext(changes)).state.value == []
    await (await site.open(old)).call(Script.run, lambda it: it.value.append(OLD_ORDER()))
    for _ in range(10_000):
        with contextlib.suppress(TimeoutError):
            change = await asyncio.wait_for(anext(changes), 0.0002)
            break
    assert change.state.value == await other.read(value_of) != []


@on_site
async def test_a_stream_stores_a_default_again_after_an_operator_has_deleted_its_field(site):
    old, new = VARYING["a random default"]
    shop, other = await two_readers(site, old, new)
    changes = other.changes()
    await shop.read(value_of)
    await anext(changes)
    unknown = Runner("bank", definition_of(old)).resolve(copy_of(shop).document).unknown_fields
    await commit_once(site.log, Document(), lambda workspace: delete_fields(workspace, unknown))
    change = await anext(changes)
    assert change.state.value == await (await site.open(new)).read(value_of)


@on_site
async def test_a_read_whose_write_is_not_confirmed_shows_nothing(site):
    shop, other = await two_readers(site, *VARYING["a random default"])
    async with without_watch(site, shop):
        with pytest.raises(quorate.Unavailable, match=r"Shop\.value"):
            await shop.read_local(value_of)
    assert await shop.read(value_of) == await other.read(value_of)


@on_site
async def test_an_offline_copy_shows_only_stored_ids(site):
    """A new directory stores the id of its new object. The next release adds another id."""
    directory, first = site.world.host("app").directory / "laptop", release(id=(UUID, uuid4))
    second = release(id=(UUID, uuid4), value=(UUID, uuid4))
    async with site.client.replicated("bank", first, offline_directory=directory):
        pass
    offline = site.new_client(endpoints="n1:1")
    async with offline.replicated("bank", second, offline_directory=directory) as shop:
        shown = await shop.read_tentative(lambda it: it.id)
        with pytest.raises(quorate.Unavailable, match=r"Shop\.value"):
            await shop.read_tentative(value_of)
    assert await (await site.open(first)).read(lambda it: it.id) == shown


@on_site
async def test_a_tentative_state_gives_up_the_id_that_it_has_made(site):
    """Another process stores the id while a slow rebuild of the tentative state is postponed."""
    site.patch(tentative, "REBUILD_SHARE", 1e-9)
    laptop, other = await two_readers(site, *VARYING["a random default"], has_directory=True)
    slow_loop = SimpleNamespace(time=partial(next, itertools.count(1)))
    with mock.patch.object(copy_of(laptop).tentative, "_loop", slow_loop):
        await laptop.read_tentative(lambda it: it.visits)
    stored = await other.read(value_of)
    await asyncio.sleep(2)
    assert await laptop.read_tentative(value_of) == stored


def test_threads_store_a_value_and_a_reader_that_may_not_write_is_told_what_to_do(tmp_path):
    """A blocking read of a loaded copy runs in its caller's thread, which cannot store anything."""
    old, new = VARYING["a random default"]
    with (
        quorate.LocalCluster(tmp_path, 1, 0, secure=True) as cluster,
        cluster.client(timeout=HANG_S) as root,
    ):
        root.replicated("shop", old).call(Script.run, visit)
        root.users.set_role("viewer", read=["shop"])
        root.users.set("ada", roles=["viewer"])
        secret = root.users.create_token("ada").secret
        where = re.sub("//.*@", f"//{secret}@", cluster.connection_string)
        with quorate.Client(where, timeout=HANG_S) as ada, ada.replicated("shop", new) as viewer:
            for read in viewer.read, viewer.read_local, viewer.wait_until:
                with pytest.raises(quorate.PermissionDenied, match=r"Shop\.value"):
                    read(value_of)
                assert read(lambda it: it.visits) == 1
            with root.replicated("shop", new) as writer:
                assert writer.read_local(value_of) == viewer.read(value_of)
            assert not ada.health().problems
