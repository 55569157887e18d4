"""A program is told, once, that etcd has lost writes."""

import asyncio
import contextlib
import shutil
from collections.abc import Awaitable, Callable, Iterator
from typing import Any
from unittest import mock

import pytest

from quorate import AsyncClient, PermissionDenied, WritesLost
from quorate.client.async_client import core_of
from quorate.store.api.messages import RaiseTokens
from quorate.store.api.store_ids import fencing_token
from quorate.store.etcd.schema import Method
from quorate.store.transports.etcd.store_id import StoreIdentity
from support.servers.etcd import Etcd
from support.store.transports.etcd.tools import connect, losing_answers, run, transport_of
from support.waiting import HANG_S, eventually

pytestmark = pytest.mark.external

CALLS: dict[str, Callable[[AsyncClient], Awaitable[Any]]] = {
    "get": lambda client: client.get("n"),
    "range": lambda client: client.range(prefix="n"),
    "put": lambda client: client.put("n", "9"),
    "put with a ttl": lambda client: client.put("n", "9", ttl=600),
    "compare_and_set": lambda client: client.compare_and_set("n", None, "9"),
}


def wipe(etcd: Etcd) -> None:
    """Delete all keys. As after many writes to a new volume, the revision does not go back."""
    etcd.ctl("del", "--prefix", "")


def disconnect(client: AsyncClient) -> None:
    transport_of(client)._keys.channel.disconnect("etcd has stopped")


async def count(client: AsyncClient) -> int:
    return await client.update("n", lambda n: n + 1, 0)


@contextlib.contextmanager
def rolled_back(etcd: Etcd) -> Iterator[None]:
    """Lose the writes of the block, by returning to a copy of the volume."""
    (member,) = etcd.members
    data, backup = etcd.directory / member.name, etcd.directory / "backup"
    member.pause()
    shutil.copytree(data, backup)
    member.resume()
    yield
    member.kill()
    shutil.rmtree(data)
    backup.rename(data)
    member.start()


@run
async def test_a_counter_goes_back_only_after_an_error() -> None:
    """etcd returns to a copy in which the counter is 1, and later loses its volume."""
    with Etcd() as etcd:
        async with connect(etcd.url) as client, connect(etcd.url) as idle:
            await count(client)
            with rolled_back(etcd):
                assert [await count(client), await count(idle)] == [2, 3]
            with pytest.raises(WritesLost):
                await count(client)
            assert [await count(client) for _ in range(4)] == [2, 3, 4, 5]
            # The revision has passed the one that `idle` knows, so only the id shows the loss.
            with pytest.raises(WritesLost):
                await count(idle)

            etcd.rebuild()
            with pytest.raises(WritesLost):
                await count(client)
            assert await count(client) == 1


@pytest.mark.parametrize("call", CALLS)
@run
async def test_the_rejected_call_has_no_effect(etcd: Etcd, call: str) -> None:
    """The call begins without a connection, so the client notices the loss during the call."""
    async with connect(etcd.url) as client:
        await count(client)
        disconnect(client)
        wipe(etcd)
        with pytest.raises(WritesLost):
            await CALLS[call](client)
        assert await client.get("n") is None


@run
async def test_a_read_that_is_resent_to_another_store_is_rejected(etcd: Etcd) -> None:
    """etcd goes down while a read is in flight, and comes back empty."""

    def goes_down(method: Method, request: Any) -> bool:
        if is_chosen := method is Method.RANGE and request.key == b"n":
            wipe(etcd)
        return is_chosen

    async with connect(etcd.url) as client:
        await count(client)
        with losing_answers(goes_down), pytest.raises(WritesLost):
            await client.get("n")


@run
async def test_recipes_leave_the_only_error_to_the_program(
    etcd: Etcd, caplog: pytest.LogCaptureFixture
) -> None:
    """A mirror and a lock use the new store first. The mirror's read spans the reconnection."""
    async with connect(etcd.url) as client:
        await count(client)
        await client.put("m/a", "1")
        mirror = await client.mirror("m/", dict[str, int])
        identity = transport_of(client)._keys.identity
        former_id = identity.store_id
        identity.revision += 1000  # the store has lost these revisions
        disconnect(client)
        wipe(etcd)
        await eventually(lambda: mirror.value == {})
        async with client.lock("a", ttl=600):
            assert identity.store_id != former_id
        with pytest.raises(WritesLost):
            await count(client)
        assert await count(client) == 1
    assert caplog.text.count("restored or replaced while") == 1


@pytest.mark.parametrize("may_read_id", [True, False])
@run
async def test_a_loss_is_noticed_on_a_connection_that_outlives_it(
    etcd: Etcd, may_read_id: bool
) -> None:
    """As behind a proxy, a response is the first sign. A write has then taken effect already."""
    denial = mock.patch.object(StoreIdentity, "change", side_effect=PermissionDenied("denied"))
    with contextlib.nullcontext() if may_read_id else denial:
        async with connect(etcd.url) as client:
            await count(client)
            identity = transport_of(client)._keys.identity
            identity.revision += 1000  # the store has lost these revisions
            with pytest.raises(WritesLost):
                await client.get("n")
            assert await count(client) == 2

            identity.revision += 1000
            await client.put("n", "9")
            with pytest.raises(WritesLost):
                await client.get("n")
            assert await count(client) == 10


@pytest.mark.parametrize("sign", ["a lower revision", "another cluster id"])
@run
async def test_a_user_who_may_not_read_the_id_notices_a_loss_after_a_reconnection(
    etcd: Etcd, sign: str
) -> None:
    """Such a client has only the headers of responses, and compares them across connections."""
    with mock.patch.object(StoreIdentity, "change", side_effect=PermissionDenied("denied")):
        async with connect(etcd.url) as client:
            await count(client)
            disconnect(client)
            identity = transport_of(client)._keys.identity
            if sign == "a lower revision":
                identity.revision += 1000
            else:
                identity._cluster_id ^= 1
            await transport_of(client)._keys.channel.connect(
                asyncio.get_running_loop().time() + HANG_S
            )
            with pytest.raises(WritesLost):
                await client.get("n")
            assert await count(client) == 2


@run
async def test_a_reconnection_and_higher_tokens_are_no_loss(etcd: Etcd) -> None:
    """Another client changes the store's id with `quorate raise-tokens`."""
    async with connect(etcd.url) as client, connect(etcd.url) as operator:
        await count(client)
        former_id = transport_of(client).store_id
        await core_of(operator).write(RaiseTokens(fencing_token(former_id, 10**12)))
        disconnect(client)
        assert await count(client) == 2
        assert transport_of(client).store_id != former_id


@run
async def test_a_holder_from_before_higher_tokens_is_shown_without_a_token(etcd: Etcd) -> None:
    """etcd numbers its leases itself, so only revisions show which key is older than the id."""
    async with connect(etcd.url) as client, client.lock("old") as old:
        await core_of(client).write(RaiseTokens(old.token + 10**12))
        async with client.lock("new") as new:
            assert [(await it.state()).token for it in (new, old)] == [new.token, 0]
            assert [entry.token for entry in await client.locks()] == [new.token, 0]


@run
async def test_a_reader_sees_the_right_token_after_another_client_raises_them(etcd: Etcd) -> None:
    """Both readers have connected under the former id, and etcd does not tell them of the new."""
    async with (
        connect(etcd.url) as client,
        connect(etcd.url) as lister,
        connect(etcd.url) as follower,
        follower.lock("it").changes() as changes,
    ):
        assert (await anext(changes)).holder is None
        assert await lister.locks() == []
        await core_of(client).write(RaiseTokens(fencing_token(core_of(lister).store_id, 10**12)))
        async with client.lock("it") as lock:
            listed, followed = await lister.locks(), await anext(changes)
            assert (listed[0].token, followed.token) == (lock.token, lock.token)
        assert (await anext(changes)).holder is None


def test_a_client_remembers_the_store_on_its_next_event_loop(etcd: Etcd) -> None:
    """A script calls `asyncio.run` for each task, and etcd is replaced between two of them."""
    client = connect(etcd.url)
    asyncio.run(count(client))
    wipe(etcd)

    async def last_task() -> None:
        async with client:
            await count(client)

    with pytest.raises(WritesLost):
        asyncio.run(last_task())


@run
async def test_only_the_creator_of_a_store_prints_a_line(
    etcd: Etcd, capsys: pytest.CaptureFixture[str]
) -> None:
    """Two clients find etcd empty at the same time. A third one later changes the store's id."""
    async with connect(etcd.url) as first, connect(etcd.url) as second:
        await asyncio.gather(count(first), count(second))
        former_id = transport_of(first).store_id
    async with connect(etcd.url) as operator:
        await core_of(operator).write(RaiseTokens(fencing_token(former_id, 10**12)))
    assert capsys.readouterr().err == f"quorate: created a new, empty store in {etcd.url}\n"
