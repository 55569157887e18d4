"""A signature is valid in one store only, although a rehearsal on copies has production's keys."""

import asyncio
from typing import Any

import pytest
from msgspec.structs import replace

from campaigns.wrong_volumes import PRODUCTION, Volume
from campaigns.wrong_volumes_pbft import PbftSite
from quorate import AsyncClient
from quorate.kernel import Message
from quorate.protocols.byzantine.pbft.messages import Commit, Decision, PrePrepare, Request
from quorate.store.api.pbft.labels import Stage, StoreLabel
from quorate.store.api.pbft.signed_config import new_private_key, signed_by
from quorate.store.replication.pbft.execution import NEW_ID_PREFIX
from support.system.liars.forgery import rewrites
from system.test_pbft_rejoining import replica
from system.test_pbft_volumes import on_site, purpose


async def start_copies(site: PbftSite, *, signed: bool = True) -> None:
    """Create the production store, and restart all replicas on copies of their volumes."""
    site.members = signed_by(new_private_key(), replace(site.members, signed=signed))
    site.store_id = await site.create_store(PRODUCTION)
    await asyncio.sleep(1)
    site.stop()
    site.copy_volumes()
    site.mount(site.names, Volume.COPY)


async def put(site: PbftSite, value: str) -> None:
    async with AsyncClient(site.members, timeout=20) as client:
        await client.put("purpose", value)


async def replay(site: PbftSite, name: str, message: Message) -> None:
    """Let a faulty replica send a message to all others, and wait for its effect."""

    async def send() -> None:
        transport = site.servers[name][site.mounted[name]].node.transport
        for peer in sorted(transport.peers):
            transport.send(peer, name, peer, message)
        transport.flush()

    await site.world.host(name).run(send)
    await asyncio.sleep(1)


def logged(site: PbftSite, name: str) -> list[Any]:
    """The requests in a replica's log, with their signatures or MACs."""
    return [sealed for batch in replica(site, name).batches.values() for sealed in batch]


@pytest.mark.parametrize("signed", [True, False])
def test_production_ignores_the_requests_of_a_rehearsal(signed: bool) -> None:
    """n4 keeps a client's write, and the requests of the other copies for a new id."""

    async def test(site: PbftSite) -> None:
        await start_copies(site, signed=signed)
        await put(site, "rehearsal")
        await asyncio.sleep(0.2)
        kept = [
            sealed
            for sealed in logged(site, "n4")
            if b"rehearsal" in sealed.content.op
            or (sealed.content.op.startswith(NEW_ID_PREFIX) and sealed.author != "n4")
        ]
        assert len(kept) > 1
        site.stop()
        site.mount(site.names, PRODUCTION)
        async with AsyncClient(site.members) as client:
            await client.put("other", "key")
            for sealed in kept:
                await replay(site, "n4", Request(sealed))
            assert await purpose(client) == PRODUCTION
        assert not {it.content for it in kept} & {it.content for it in logged(site, "n1")}

    on_site(test)()


@on_site
async def test_production_ignores_the_new_view_of_a_rehearsal(site: PbftSite) -> None:
    """That view would start without the writes that production has acknowledged since."""
    await start_copies(site)
    await put(site, "rehearsal")
    site.world.host("n1").crash()
    await put(site, "failover")
    kept = replica(site, "n2").new_view
    site.stop()
    site.mount(site.names, PRODUCTION)
    await put(site, "paid")
    await replay(site, "n2", kept)
    assert (kept.view, replica(site, "n3").view, replica(site, "n4").view) == (1, 0, 0)


@on_site
async def test_a_move_ends_although_its_primary_dies(site: PbftSite) -> None:
    """The batch that changes the id has not reached n4, and n1's commit has reached only n2. So n2
    has the new id, and needs the view changes of n3 and n4, which are still forks."""
    await start_copies(site)
    while Volume.COPY not in site.servers["n1"]:
        await asyncio.sleep(0.001)
    asking = set()

    def lose(to: str, m: Message) -> Message | None:
        if type(m) is PrePrepare:
            asking.update(it.author for it in m.batch if it.content.op.startswith(NEW_ID_PREFIX))
        lost = {"n2": [Decision], "n3": [Decision, Commit], "n4": [Decision, Commit, PrePrepare]}
        return None if len(asking) > 1 and type(m) in lost.get(to, ()) else m

    rewrites(site.servers["n1"][Volume.COPY], lose)
    while not site.label("n2").history.parent_id:
        await asyncio.sleep(0.0002)
    site.world.host("n1").crash()
    assert site.label("n3").stage is Stage.FORK
    await put(site, "moved")


@on_site
async def test_a_faulty_member_cannot_shut_out_the_last_fork(site: PbftSite) -> None:
    """The primary n1 leaves n4 out of the change of the id, and later sends nothing but its label.
    n2 restarts, so that n3 alone can report that batch. The next view then needs n4, although n2
    and n3 are connected to a quorum of members, and accept no fork's scope."""
    await start_copies(site)
    while Volume.COPY not in site.servers["n1"]:
        await asyncio.sleep(0.001)
    ignored = {"n4"}
    rewrites(
        site.servers["n1"][Volume.COPY],
        lambda to, m: None if to in ignored and type(m) is not StoreLabel else m,
    )
    while not site.label("n2").history.parent_id:
        await asyncio.sleep(0.0002)
    site.world.host("n4").crash()
    assert site.label("n4").stage is Stage.FORK
    await put(site, "moved")
    ignored.update(site.names)
    site.world.host("n2").crash()
    for name in ("n2", "n4"):
        site.world.host(name).restart()
    async with AsyncClient(site.members, timeout=20) as client:
        await client.put("other", "key")
        assert await purpose(client) == "moved"


@on_site
async def test_a_moved_cluster_restarts_from_a_log_with_former_signatures(site: PbftSite) -> None:
    """n4 has missed the last write before the move, whose signature no copy can verify."""
    site.members = signed_by(new_private_key(), replace(site.members, signed=True))
    await site.create_store(PRODUCTION)
    site.world.host("n4").crash()
    await put(site, "paid")
    site.stop()
    site.copy_volumes()
    site.mount(site.names, Volume.COPY)
    await asyncio.sleep(3)
    site.world.host("n3").crash()
    async with AsyncClient(site.members) as client:
        assert await purpose(client) == "paid"
