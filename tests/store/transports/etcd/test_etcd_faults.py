"""The client while members of etcd are paused, killed, rebuilt and restored."""

import asyncio
import contextlib
import shutil
from collections.abc import Iterator
from typing import Any
from unittest import mock

import pytest

import quorate
from quorate.admin.store_admin import admin_of
from quorate.client.async_client import core_of
from quorate.store.api.messages import RaiseTokens
from quorate.store.etcd.schema import Method
from quorate.store.transports.etcd.member_connection import ResponseStream
from quorate.store.transports.etcd.watches import WatchFeeder
from support.servers.etcd import Etcd, Member
from support.store.transports.etcd.tools import connect, run
from support.waiting import HANG_S, eventually

pytestmark = pytest.mark.external


def member_of(client: quorate.AsyncClient, etcd: Etcd) -> Member:
    backend: Any = core_of(client)._transport
    endpoint = backend._keys.channel._connections[-1].endpoint
    return next(member for member in etcd.members if member.endpoint == endpoint)


async def set_once(client: quorate.AsyncClient, key: str) -> None:
    while not await client.get(key):
        with contextlib.suppress(quorate.OutcomeUnknown):
            await client.compare_and_set(key, None, "", timeout=2)


async def next_token(client: quorate.AsyncClient) -> int:
    async with client.lock("a", ttl=600) as lock:
        return lock.token


@run
async def test_a_watch_and_a_lock_outlast_a_silent_member_and_a_killed_leader() -> None:
    with Etcd(3) as etcd:
        async with connect(etcd.url) as watcher, connect(etcd.url) as writer:
            changes = watcher.watch("k/")
            await anext(changes)
            follower = next(each for each in etcd.members if each is not etcd.leader())
            with mock.patch("quorate.admin.status.ETCD_TIMEOUT_S", HANG_S):
                target = core_of(connect(etcd.url_for(members=[follower]))).target
                assert (await admin_of(target).status()).is_available  # as through a proxy
            async with writer.lock("a", ttl=600) as lock:
                silent = member_of(watcher, etcd)
                silent.pause()
                await set_once(writer, "k/1")
                seen = [await anext(changes)]  # the watcher makes no call that could time out
                silent.resume()
                await set_once(writer, "k/2")
                etcd.leader().kill()
                await set_once(writer, "k/3")
                seen += [await anext(changes), await anext(changes)]
                assert [entry.token for entry in await watcher.locks()] == [lock.token]
            keys = [[event.key for event in change.events] for change in seen]
            assert keys == [[b"k/1"], [b"k/2"], [b"k/3"]]

            # The last member has no majority, and a write that was never sent is not in doubt.
            etcd.leader().kill()
            async with quorate.AsyncClient(etcd.url, timeout=1) as late:
                with pytest.raises(quorate.Unavailable, match=r"etcd .*127\.0\.0\.1:\d+"):
                    await late.put("k/4", "")


@run
async def test_tokens_rise_and_watches_notice_when_etcd_is_restored_or_rebuilt() -> None:
    with Etcd() as etcd:
        (member,) = etcd.members
        data, backup = etcd.directory / member.name, etcd.directory / "backup"
        async with connect(etcd.url) as client:
            tokens = [await next_token(client)]
            member.pause()
            shutil.copytree(data, backup)
            member.resume()
            tokens += [await next_token(client) for _ in range(3)]
            await client.put("k/lost", "1")
            mirror = await client.mirror("k/", dict[str, int])
            changes = client.watch("k/")
            await anext(changes)

            member.kill()
            shutil.rmtree(data)
            backup.rename(data)
            member.start()
            tokens.append(await next_token(client))
            with pytest.raises(quorate.Compacted):
                await anext(changes)
            await eventually(lambda: mirror.value == {})

        etcd.rebuild()
        async with connect(etcd.url) as client:
            tokens.append(await next_token(client))
        assert tokens == sorted(set(tokens))


@run
async def test_clients_agree_on_tokens_after_the_id_of_the_store_has_changed(etcd: Etcd) -> None:
    async with connect(etcd.url) as old, connect(etcd.url) as new:
        tokens = [await next_token(old)]
        await core_of(new).write(RaiseTokens(tokens[0] + 10**12))
        tokens += [tokens[0] + 10**12, await next_token(new), await next_token(old)]
        assert tokens == sorted(set(tokens))


@run
async def test_a_renewal_from_an_earlier_term_does_not_count(etcd: Etcd) -> None:
    receive = ResponseStream.receive
    renewals = []

    async def from_a_deposed_leader(stream: ResponseStream) -> Any:
        response = await receive(stream)
        if stream.method is Method.LEASE_KEEP_ALIVE:
            renewals.append(response)
            if len(renewals) == 1:
                response.TTL = 600
                response.header.raft_term -= 1
        return response

    async with connect(etcd.url) as client:
        lease = client.lease(600)
        await lease.grant()
        await lease.revoke()
        with (
            mock.patch.object(ResponseStream, "receive", from_a_deposed_leader),
            pytest.raises(quorate.LeaseExpired),
        ):
            await lease.keep_alive()


@contextlib.contextmanager
def delaying_events() -> Iterator[None]:
    held: list[tuple[WatchFeeder, Any]] = []
    with mock.patch.object(WatchFeeder, "_take", lambda *both: held.append(both)):
        yield
    for follower, response in held:
        follower._take(response)


@pytest.mark.parametrize("change", ["put", "delete"])
@run
async def test_a_mirror_does_not_count_as_current_while_it_lacks_a_change(
    etcd: Etcd, change: str
) -> None:
    with mock.patch("quorate.recipes.keys.mirror.CONFIRM_S", 0.01):
        async with connect(etcd.url) as client:
            await client.put("k/a", "1")
            mirror = await client.mirror("k/", dict[str, int])
            with delaying_events():
                await (client.put("k/a", "2") if change == "put" else client.delete("k/a"))
                await asyncio.sleep(0.3)
                assert mirror.value == {"a": 1}
                assert mirror.age > 0.29
            await client.put("other", "")
            await eventually(lambda: mirror.value != {"a": 1})
            await asyncio.sleep(0.3)
            await eventually(lambda: mirror.age < 0.29)  # although its own keys are quiet
