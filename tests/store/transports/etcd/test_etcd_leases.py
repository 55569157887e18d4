"""The client leaves no leases behind in etcd, and revokes none that is still in use."""

from collections.abc import Awaitable, Callable
from unittest import mock

import pytest

import quorate
from quorate import AsyncClient, Key
from quorate.client.async_client import core_of
from quorate.store.api import messages
from quorate.store.etcd.errors import EtcdError
from quorate.store.etcd.schema import Method
from support.servers.etcd import Etcd
from support.store.transports.etcd.tools import (
    connect,
    editing_responses,
    losing_answers,
    puts,
    run,
    transport_of,
)
from support.waiting import HANG_S, eventually

pytestmark = pytest.mark.external

Change = Callable[[AsyncClient], Awaitable[object]]
CHANGES: dict[str, Change] = {
    "refresh": lambda client: client.put("k/a", "", ttl=3600),
    "overwrite": lambda client: client.put("k/a", ""),
    "update": lambda client: client.update("k/a", lambda n: n + 1, 0),
    "delete": lambda client: client.delete("k/a"),
    "delete_range": lambda client: client.delete_range(prefix="k/"),
    "other_branch": lambda client: client.txn(
        Key("k/a").version == 0, then=[Key("k/a").put("", ttl=3600)], otherwise=[Key("k/b").put("")]
    ),
}


def leases_in(etcd: Etcd) -> set[int]:
    return {int(line, 16) for line in etcd.ctl("lease", "list").splitlines()[1:]}


async def finish_cleanup(client: AsyncClient) -> None:
    transport = transport_of(client)
    await eventually(lambda: transport._tasks == {transport._lifetime})


@pytest.mark.parametrize("change", CHANGES)
@run
async def test_only_the_leases_of_existing_keys_remain(etcd: Etcd, change: str) -> None:
    before = leases_in(etcd)
    async with connect(etcd.url) as first, connect(etcd.url) as second:
        await first.put("k/a", "1", ttl=3600)
        await CHANGES[change](second)
        await finish_cleanup(second)
        items = await second.range(prefix="k/")
    assert (b"k/a" in [item.key for item in items]) == (not change.startswith("delete"))
    assert leases_in(etcd) - before == {item.lease for item in items if item.lease}


@run
async def test_a_rejected_write_leaves_no_lease(etcd: Etcd) -> None:
    before = leases_in(etcd)
    async with connect(etcd.url) as client:
        with pytest.raises(quorate.WrongStore):
            await client.txn(then=[Key("a").put("", ttl=3600)], store_id=7)
        await finish_cleanup(client)
    assert leases_in(etcd) <= before


@run
async def test_leases_that_are_still_in_use_are_not_revoked(etcd: Etcd) -> None:
    async with connect(etcd.url) as client, client.lease(3600) as explicit:
        await client.put("explicit", "", lease=explicit)
        await client.delete("explicit")

        await client.put("first", "", ttl=3600)
        (first,) = await client.range(prefix="first")
        etcd.ctl("put", "second", "1", f"--lease={first.lease:x}")
        await client.delete("first")

        with losing_answers(puts(b"unknown")), pytest.raises(quorate.OutcomeUnknown):
            await client.put("unknown", "", ttl=3600)

        await finish_cleanup(client)
        await explicit.keep_alive()
        assert await client.get("second")
        assert await client.get("unknown")


@run
async def test_a_put_that_keeps_its_lease_does_not_wait_for_a_cleanup(etcd: Etcd) -> None:
    async with connect(etcd.url) as client:
        await client.put("a", "", ttl=3600)
        (item,) = await client.range(prefix="a")
        with mock.patch.object(transport_of(client)._leases, "clean_up") as clean_up:
            await client.put("a", "", lease=item.lease)
            await core_of(client).write(messages.Put(b"a", b"", previous=True, keep_lease=True))
        clean_up.assert_not_called()


@run
async def test_the_write_that_crosses_the_quota_keeps_its_lease(etcd: Etcd) -> None:
    def report_no_space(_: object) -> None:
        raise EtcdError.NO_SPACE.error()

    async with connect(etcd.url) as client:
        await client.put("a", "old")
        with editing_responses(Method.TXN, report_no_space), pytest.raises(quorate.StoreFull):
            await client.put("a", "new", ttl=3600)
        await finish_cleanup(client)
        assert [item.value for item in await client.range(prefix="a")] == [b"new"]


@run
async def test_a_user_with_narrow_permissions_can_write_and_leaves_no_lease() -> None:
    with Etcd(auth=True) as etcd:
        etcd.add_user("app", "secret", "quorate/store")
        etcd.ctl("role", "grant-permission", "app", "--prefix", "write", "drop/")
        async with connect(etcd.url_for("app:secret")) as client:
            await client.put("drop/a", "")
            assert await client.delete("drop/a")
            for call in (client.put("other", "", ttl=3600), client.lock("a", ttl=3600).acquire()):
                with pytest.raises(quorate.PermissionDenied):
                    await call
            await finish_cleanup(client)
        assert leases_in(etcd) == set()


@run
async def test_an_update_rejects_a_window_below_the_minimum_of_etcd() -> None:
    """etcd's minimum is one and a half election timeouts, so 2,000 ms make it 3 s."""

    def add(number: int) -> int:
        return number + 1

    with Etcd(election_timeout=2000) as etcd:
        async with AsyncClient(etcd.url, namespace="shop", timeout=HANG_S) as client:

            @client.atomic
            async def count(t: quorate.AsyncTransaction, ttl: float) -> int:
                return await t.update("k/a", add, 0, ttl=ttl)

            grants: list[object] = []
            with editing_responses(Method.LEASE_GRANT, grants.append):
                for call in client.update("k/a", add, 0, ttl=2.9), count(1), count(2):
                    with pytest.raises(quorate.InvalidValue, match="3 seconds"):
                        await call
            assert (len(grants), await client.get("k/a")) == (1, None)
            assert await client.update("k/b", add, 0, ttl=3) == await count(3) == 1
