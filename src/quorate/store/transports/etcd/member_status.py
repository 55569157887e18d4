"""The status of each member of an etcd cluster."""

import asyncio

import msgspec

from quorate.store.api.errors import PermissionDenied, ServiceError
from quorate.store.etcd import schema
from quorate.store.etcd.schema import Method
from quorate.store.transports.etcd.channel import Channel, Exchange
from quorate.store.transports.etcd.url import EtcdUrl


class MemberStatus(msgspec.Struct, frozen=True):
    """The status that a member reports about itself.

    Attributes:
        member: The member's id in hexadecimal, as etcdctl shows it.
        leader: The id of the leader; "" if the member knows of none.
        version: The version of etcd.
        term: The Raft term.
        revision: The revision of the member's store.
        size_bytes: The size of the database file.
        errors: The active alarms and other errors.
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
        """Whether the member believes that it is the leader."""
        return self.member == self.leader


class HiddenStatus(msgspec.Struct, frozen=True):
    """What is known of a member that shows its status only to root, as some versions do.

    Attributes:
        has_quorum: Whether the member has served a linearizable read.
    """

    has_quorum: bool


Response = MemberStatus | HiddenStatus | ServiceError


async def survey(url: EtcdUrl, timeout_s: float) -> dict[str, Response]:
    """Query the member at each address. Returns its status, or the error."""
    members = [msgspec.structs.replace(url, endpoints=(at,)) for at in url.endpoints]
    responses = await asyncio.gather(*(_ask(member, timeout_s) for member in members))
    return dict(zip(url.endpoints, responses, strict=True))


async def has_quorum(url: EtcdUrl, timeout_s: float) -> bool:
    """Whether any of the addresses serves a linearizable read."""
    channel = Channel(url)
    try:
        await channel.connect(asyncio.get_running_loop().time() + timeout_s)
    except ServiceError:
        return False
    finally:
        await channel.close()
    return True


async def _ask(member: EtcdUrl, timeout_s: float) -> Response:
    async def greet(exchange: Exchange) -> None:  # the default probe needs a leader
        await exchange(Method.STATUS, schema.StatusRequest())

    channel = Channel(member, greet)
    deadline = asyncio.get_running_loop().time() + timeout_s
    try:
        status = await channel.call(Method.STATUS, schema.StatusRequest(), deadline)
    except PermissionDenied:
        return HiddenStatus(await has_quorum(member, timeout_s))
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
