"""A note in the key of a lock does not overwrite what others write there, nor they the note."""

import asyncio
import json
import types

import pytest

from quorate._platform import process_info
from quorate.client.async_client import core_of
from quorate.recipes.jobs.operations.lock_notes import annotate
from quorate.recipes.locks import ancestors
from quorate.recipes.locks.lock_spec import LockSpec
from quorate.store.api.messages import Txn
from support.recipes.jobs.shards import JOB, Fleet
from support.simulator import World, simulate
from support.waiting import eventually


async def started_shard(world: World):
    fleet = Fleet(world)
    fleet.start("a", shards=1)
    await eventually(lambda: fleet.calls)
    await asyncio.sleep(3)  # until the worker watches its keys
    return fleet, fleet.calls[0].run, core_of(fleet.clients["a"])


async def fields_of(fleet: Fleet, lock: str) -> dict:
    core = core_of(fleet.operator)
    (item,) = (await core.read_queue(LockSpec(core, lock, 10).prefix, 9, None, None)).items
    return json.loads(item.value)


@simulate(seeds=1)
async def test_a_child_process_asks_for_another_key_than_the_one_with_the_notes(
    world: World, monkeypatch: pytest.MonkeyPatch, tmp_path
) -> None:
    """Both rewrite a whole value from their own copy. But a child asks only for shared keys, such
    as the worker's share of the job's lock, and only exclusive keys get notes."""
    monkeypatch.setattr("tempfile.tempdir", str(tmp_path))
    monkeypatch.setattr(process_info, "is_ancestor", lambda pid: True)
    monkeypatch.setattr(ancestors, "os", types.SimpleNamespace(getpid=lambda: -1))
    fleet, run, core = await started_shard(world)

    async def ask_and_note() -> None:
        prefixes = (LockSpec(core, name, 10).prefix for name in (JOB, run.name))
        searches = [ancestors.AncestorSearch(core, prefix).next_hold() for prefix in prefixes]
        await asyncio.gather(*searches, annotate(run._signal, obstacle="a fence"))

    await world.host("a").run(ask_and_note)
    added = {"is_wanted", "file", "obstacle"}
    assert added & set(await fields_of(fleet, JOB)) == {"is_wanted", "file"}
    assert added & set(await fields_of(fleet, run.name)) == {"obstacle"}


@pytest.mark.parametrize("first", ["note", "publication"])
@simulate(seeds=1)
async def test_a_note_and_a_publication_both_stay_if_one_overtakes_the_other(
    world: World, monkeypatch: pytest.MonkeyPatch, first: str
) -> None:
    """The first write takes 1 s to reach the store. If the second is the publication, its response
    takes 2 s. On etcd, concurrent writes can take effect in any order."""
    fleet, run, core = await started_shard(world)
    write, delays = core.write, [(1, 0), (0, 2 if first == "note" else 0)]

    async def delayed(*arguments):
        before_s, after_s = delays.pop(0) if delays else (0, 0)
        await asyncio.sleep(before_s)
        result = await write(*arguments)
        await asyncio.sleep(after_s)
        return result

    async def write_both() -> None:
        writes = [annotate(run._signal, obstacle="a fence"), run.publish_async("url")]
        await asyncio.gather(*(writes if first == "note" else reversed(writes)))

    def send(command, *rest):
        return (delayed if isinstance(command, Txn) else write)(command, *rest)

    monkeypatch.setattr(core, "write", send)
    await world.host("a").run(write_both)
    assert {"obstacle", "value"} <= set(await fields_of(fleet, run.name))
