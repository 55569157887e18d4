"""etcd's Lease service."""

import asyncio

from quorate.store.api import messages
from quorate.store.etcd import schema
from quorate.store.etcd.errors import EtcdError
from quorate.store.etcd.schema import Method
from support.server.etcd_api import Etcd, refused, simulated


@simulated()
async def test_a_lease_lasts_while_it_is_renewed(etcd: Etcd) -> None:
    assert await etcd.grant(0, ID=-7) == -7
    with refused(EtcdError.LEASE_EXISTS):
        await etcd.grant(ID=-7)
    with refused(EtcdError.TTL_TOO_LARGE):
        await etcd.grant(1 << 40)
    await etcd.put(b"a", lease=-7)
    await etcd.call(Method.DELETE_RANGE, key=b"a")  # the lease outlives its last key
    await etcd.put(b"b", lease=-7)
    async with etcd.stream(Method.LEASE_KEEP_ALIVE) as stream:
        for _ in range(2):
            await asyncio.sleep(1.2)
            for id in (-7, 8):
                stream.requests.put_nowait(schema.LeaseKeepAliveRequest(ID=id))
            answers = [await stream.next(), await stream.next()]
            assert [(it.ID, it.TTL) for it in answers] == [(-7, 2), (8, 0)]
        stream.requests.put_nowait(None)
        await stream.served
    left = await etcd.call(Method.LEASE_TIME_TO_LIVE, ID=-7, keys=True)
    assert (left.TTL, left.grantedTTL, left.keys) == (1, 2, [b"b"])
    assert [lease.ID for lease in (await etcd.call(Method.LEASE_LEASES)).leases] == [-7]
    await asyncio.sleep(2.5)
    assert await etcd.keys() == []
    assert (await etcd.call(Method.LEASE_TIME_TO_LIVE, ID=-7)).TTL == -1
    with refused(EtcdError.LEASE_NOT_FOUND):
        await etcd.call(Method.LEASE_REVOKE, ID=-7)


@simulated()
async def test_a_chosen_id_neither_revives_a_native_lease_nor_is_given_out(etcd: Etcd) -> None:
    async with etcd.native() as client:
        write = client._core.write
        ended = (await write(messages.Grant(9_000))).lease
        await write(messages.Revoke(ended))
        await etcd.grant(ID=ended)
        await etcd.grant(ID=ended + 1)
        assert not (await write(messages.KeepAlive(ended))).succeeded
        assert (await write(messages.Grant(9_000))).lease == ended + 2
