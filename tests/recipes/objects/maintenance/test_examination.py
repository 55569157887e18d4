"""One hostile object does not keep an operator from the others. CPU limits need real clocks."""

import asyncio
import contextlib
import tracemalloc
from collections.abc import Iterator
from typing import Any

import msgspec
import pytest

from quorate import AsyncClient, IncompatibleVersion
from quorate.admin.dashboard import views
from quorate.admin.doctor.objects import diagnose_objects, read_usages
from quorate.admin.objects.object_check import CheckStatus, check_object
from quorate.client.async_client import core_of
from quorate.recipes.codec.compatibility import SchemaMerge
from quorate.recipes.codec.schema import Class, ClassRef, Schema
from quorate.recipes.objects.commit.document import Document
from quorate.recipes.objects.commit.transactions import ObjectTransaction, Request, SetValue
from quorate.recipes.objects.maintenance import control, examination
from quorate.recipes.objects.maintenance.cpu_limit import call_with_cpu_limit
from quorate.recipes.objects.schema.definition import definition_of
from quorate.recipes.objects.schema.stored_schema import SCHEMA_FIELD, StoredSchema
from quorate.recipes.state_machines.listing import ListedObject
from quorate.recipes.state_machines.log import MachineLog
from quorate.testing import temporary_store
from support.recipes.bank import Bank
from support.recipes.objects import Site, append_request, on_site


def never_return(*_: object) -> None:
    while True:
        with contextlib.suppress(Exception):
            any(True for _ in range(2))


def overflow(*_: object) -> None:
    raise OverflowError


async def check(log: MachineLog, *, is_listed: bool = True) -> Any:
    bank = definition_of(Bank)
    return await check_object(
        ListedObject(log), bank, skips_other_classes=False, is_listed=is_listed
    )


async def store_field(site: Site, name: str, json: bytes) -> None:
    transaction = ObjectTransaction(1, {}, {name: SetValue(json)})
    await append_request(await site.open(), Request(1, transaction))


@contextlib.contextmanager
def memory_below(bytes_max: int) -> Iterator[None]:
    tracemalloc.start()
    try:
        yield
        assert tracemalloc.get_traced_memory()[1] < bytes_max
    finally:
        tracemalloc.stop()


@pytest.mark.parametrize("fault", [never_return, overflow])
def test_each_tool_gives_up_on_an_object_and_goes_on(
    monkeypatch: pytest.MonkeyPatch, fault: Any
) -> None:
    async def body() -> None:
        async with AsyncClient(timeout=60) as client:
            for name in ("hostile", "other"):
                async with client.replicated(name, Bank) as bank:
                    await bank.call(Bank.deposit, "ada", 1)
            await client.delete("quorate/objects/other/snapshots/manifest")
            log = MachineLog(core_of(client), "hostile", None)
            assert (await check(log)).status is CheckStatus.FITS
            monkeypatch.setattr(
                examination,
                "call_with_cpu_limit",
                lambda work, limit_s: call_with_cpu_limit(work, limit_s / 50),
            )
            monkeypatch.setattr(SchemaMerge, "__init__", fault)
            assert (await check(log)).status is CheckStatus.FAILS

            monkeypatch.setattr(Document, "restore", fault)
            assert (await check(log)).status is CheckStatus.FAILS
            codes = [it.code for it in diagnose_objects(await read_usages(client, verifies=True))]
            assert (codes[0], codes[-1]) == ("object_unverified", "object_damaged")
            listed = await control.list_with_current_classes(log.core)
            assert [bool(summary.damage) for summary in listed] == [False, True]
            hostile, other = await views.objects(client, {"open": "hostile"})
            assert (list(hostile["state"]), len(other["findings"])) == (["note"], 1)

    with temporary_store():
        asyncio.run(body())


@on_site
async def test_a_named_object_has_no_limit(site: Site) -> None:
    await (await site.open()).call(Bank.deposit, "ada", 1)
    site.patch(examination, "call_with_cpu_limit", overflow)
    assert not (await control.summarize(site.log)).unverified
    assert (await check(site.log, is_listed=False)).status is CheckStatus.FITS


@on_site
async def test_long_names_in_a_schema_are_neither_multiplied_nor_shown(site: Site) -> None:
    name = "x" * 100_000
    types = Schema({"balances": [ClassRef("a") for _ in range(300)]}, {"a": Class([name], {})})
    await store_field(site, SCHEMA_FIELD, StoredSchema(["Bank", name], [], types).encode())
    with memory_below(20 << 20):
        result = await check(site.log)
    assert "balances" in result.errors[0]
    summaries = await control.list_with_current_classes(site.log.core)
    assert len(msgspec.json.encode([result, summaries])) < 3000


@on_site
async def test_long_texts_in_a_manifest_or_an_error_are_not_shown(site: Site) -> None:
    await store_field(site, SCHEMA_FIELD, b'[{"%s":1}]' % (b"x" * 100_000))
    manifest = msgspec.structs.replace(await site.manifest(), class_name="x" * 100_000)
    for prefix in (site.log.watched, site.log.snapshots):
        await site.client.put(prefix + b"manifest", msgspec.msgpack.encode(manifest))
    summary = await control.summarize(site.log)
    assert summary.damage
    shown = await views.objects(site.client, {"open": "bank"})
    assert len(msgspec.json.encode([summary, shown])) < 4000


@on_site
async def test_a_deeply_nested_state_is_not_indented_as_a_whole(site: Site) -> None:
    await store_field(site, "balances", b"[" * 400 + b"0," * 50_000 + b"0" + b"]" * 400)
    with memory_below(4 << 20):
        text, is_truncated = await control.state_preview(site.log, 20_000)
    assert (len(text), is_truncated) == (20_000, True)


@on_site
async def test_the_commands_of_a_log_are_not_in_memory_together(site: Site) -> None:
    await site.open(client=(writer := site.new_client()))
    await writer.close()
    entry = msgspec.msgpack.encode([1.0, 0, [b"ab"] * 2000])
    for number in range(40):
        await site.client.put(b"%s0000000000/%d" % (site.log.entries, number), entry)
    items = await site.log.read_items(site.log.prefix)
    with memory_below(1 << 20), pytest.raises(IncompatibleVersion, match="Request"):
        control.contents_of(site.log, items)
