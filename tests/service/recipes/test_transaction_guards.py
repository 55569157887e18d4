"""What a transaction reads, commits and raises, against a scripted store."""

from __future__ import annotations

import asyncio
import contextvars
from typing import Any
from unittest import mock

import pytest

from quorate import AsyncTransaction, Item, OutcomeUnknown, Unavailable, UsageError
from quorate.service.recipes.transaction import run_atomically, writable_key
from support.service.client.helpers import on_a_loop

REVISION = 4


def store_with(value: bytes = b"1", commits: tuple[object, ...] = (True,)) -> Any:
    """A client's core in which each key has this value, and whose commits have these outcomes."""
    get = mock.AsyncMock(return_value=Item(b"", value, REVISION, REVISION, 1))
    return mock.Mock(store_id=7, get=get, commit=mock.AsyncMock(side_effect=commits))


@on_a_loop
async def test_a_transaction_reads_each_key_once_and_never_one_that_it_has_written() -> None:
    async def function(t: AsyncTransaction) -> list[object]:
        t.put("written", 2)
        return [await t.get("written", 0), await t.get("null", None), await t.get("null", None)]

    core = store_with(b"null")
    assert await run_atomically(core, function) == [2, None, None]
    core.get.assert_called_once_with(b"null")


@on_a_loop
async def test_a_commit_names_the_store_of_its_first_read_and_keeps_no_deleted_lease() -> None:
    """Revisions of a restored store may equal those of the original by chance."""

    async def function(t: AsyncTransaction) -> None:
        t.put("kept", await t.get("kept", 0))
        core.store_id += 1
        value = await t.get("replaced", 0)
        t.delete("replaced")
        t.put("replaced", value)

    core = store_with()
    await run_atomically(core, function)
    reads = {b"kept": REVISION, b"replaced": REVISION}
    core.commit.assert_called_once_with(reads, dict.fromkeys(reads, b"1"), 7, {b"kept"})


@on_a_loop
async def test_an_atomic_function_of_another_client_commits_to_its_own_store() -> None:
    async def inner(t: AsyncTransaction) -> None:
        t.put("inner", 1)

    core, other = store_with(), store_with()
    await run_atomically(core, lambda _: run_atomically(other, inner))
    assert [each.commit.call_args.args[1] for each in (core, other)] == [{}, {b"inner": b"1"}]


@on_a_loop
async def test_an_error_that_follows_inconsistent_reads_causes_a_retry() -> None:
    async def function(t: AsyncTransaction) -> str:
        await t.get("a", 0)
        await t.get("b", 0)
        if not core.commit.called:
            raise ValueError("the accounts do not add up")
        return "retried"

    core = store_with(commits=(False, True))
    assert await run_atomically(core, function) == "retried"


@on_a_loop
async def test_a_read_only_commit_without_a_response_raises_unavailable() -> None:
    core = store_with(commits=(OutcomeUnknown("scripted"), True))
    with pytest.raises(Unavailable):
        await run_atomically(core, lambda t: t.get("a", 0))


@on_a_loop
async def test_an_error_of_the_store_ends_the_transaction_without_a_retry() -> None:
    function = mock.AsyncMock(side_effect=[Unavailable("scripted"), None])
    with pytest.raises(Unavailable):
        await run_atomically(store_with(), function)
    with pytest.raises(UsageError):
        function.call_args.args[0].put("a", 1)


@on_a_loop
async def test_a_write_during_the_commit_is_rejected_rather_than_lost() -> None:
    function = mock.AsyncMock()
    core = store_with()
    core.commit.side_effect = lambda *_: function.call_args.args[0].put("late", 1) or True
    with pytest.raises(UsageError):
        await run_atomically(core, function)


@on_a_loop
async def test_a_finished_transaction_restricts_no_task_and_stays_in_no_context() -> None:
    async def write_later() -> bytes:
        await has_ended.wait()
        return writable_key(core, "a")

    async def function(t: AsyncTransaction) -> asyncio.Task[bytes]:
        await t.get("a", 0)
        return asyncio.create_task(write_later())

    core = store_with()
    has_ended = asyncio.Event()
    context = dict(contextvars.copy_context())
    left_running = await run_atomically(core, function)
    has_ended.set()
    assert await left_running == b"a"
    assert dict(contextvars.copy_context()) == context
