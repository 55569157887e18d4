"""The status of each member of an etcd cluster."""

from __future__ import annotations

import asyncio

import msgspec

from quorate.service.api.errors import ServiceError
from quorate.service.client.etcd.channel import Channel, Exchange
from quorate.service.etcd import schema
from quorate.service.etcd.schema import Method
from quorate.service.etcd_url import EtcdUrl


class MemberStatus(msgspec.Struct, frozen=True):
    """What a member says about itself.

    Attributes:
        member: Its id in hexadecimal, as etcdctl shows it.
        leader: The id of its leader; "" if it knows none.
        version: Its version of etcd.
        term: Its term in Raft.
        revision: The revision of its store.
        size_bytes: The size of its database file.
        errors: Its alarms and other complaints.
    """

    member: str
    leader: str
    version: str
    term: int
    revision: int
    size_bytes: int
    errors: list[str]

    @property
    def leads(self) -> bool:
        """Whether it takes itself for the leader."""
        return self.member == self.leader


async def survey(url: EtcdUrl, timeout_s: float) -> dict[str, MemberStatus | ServiceError]:
    """The status of the member at each address, or why there is none."""
    members = [msgspec.structs.replace(url, endpoints=(at,)) for at in url.endpoints]
    responses = await asyncio.gather(*(_ask(member, timeout_s) for member in members))
    return dict(zip(url.endpoints, responses, strict=True))


async def _ask(member: EtcdUrl, timeout_s: float) -> MemberStatus | ServiceError:
    async def greet(exchange: Exchange) -> None:  # the usual greeting needs a leader
        await exchange(Method.STATUS, schema.StatusRequest())

    channel = Channel(member, greet)
    deadline = asyncio.get_running_loop().time() + timeout_s
    try:
        status = await channel.call(Method.STATUS, schema.StatusRequest(), deadline)
    except ServiceError as error:
        return error
    finally:
        await channel.close()
    return MemberStatus(
        member=f"{status.header.member_id:x}",
        leader=f"{status.leader:x}" if status.leader else "",
        version=status.version,
        term=status.raftTerm,
        revision=status.header.revision,
        size_bytes=status.dbSize,
        errors=list(status.errors),
    )
