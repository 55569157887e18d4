"""The handler, without sockets: each request is admitted and submitted."""

import asyncio
from pathlib import Path
from typing import Any
from unittest import mock

import pytest

from quorate import Code
from quorate.properties.log import Decided
from quorate.server.auth import ANONYMOUS, Principal
from quorate.server.handler import Handler
from quorate.store.api import limits, messages
from quorate.store.api.messages import MemberAction, RequestKind
from quorate.store.api.results import WriteResult
from support.store.fakes import (
    FakeClient,
    config_of,
    first_write,
    paxos_leader,
    paxos_replicator,
)
from support.store.results import applied

PUT = first_write(messages.Put(b"k", b"v"))
REQUESTS: list[messages.Request] = [
    PUT,
    messages.Query(1, [messages.Get(b"k")]),
    messages.Watch(1, b"", b"", 0),
    messages.Reconfigure(MemberAction.LEAD, "n1"),
]


def answer(handler: Handler, request: messages.Request, principal: Principal = ANONYMOUS) -> Any:
    """The first message that a client gets for a request which needs no round of the protocol."""

    async def ask() -> Any:
        client = FakeClient()
        handler.handle(principal, request, client)
        while not client.received:
            await asyncio.sleep(0)
        return client.received[0]

    return asyncio.run(ask())


def test_a_write_is_proposed_and_acknowledged_once_it_is_decided(tmp_path: Path) -> None:
    async def body() -> None:
        replicator, node = paxos_leader(tmp_path)
        client = FakeClient()
        Handler(replicator, mock.Mock()).handle(ANONYMOUS, PUT, client)
        await asyncio.sleep(0)
        assert client.received == []
        replicator.on_output("n1", Decided(1, *node.proposed()))
        put = WriteResult(succeeded=True, revision=1, store_id=replicator.machine.store_id)
        assert client.received == [messages.Written(1, 1, [*applied(0), put])]

    asyncio.run(body())


def test_an_invalid_write_never_reaches_the_log(tmp_path: Path) -> None:
    replicator, node = paxos_leader(tmp_path)
    refusal = answer(Handler(replicator, mock.Mock()), first_write(messages.Put(b"", b"")))
    assert (refusal.kind, refusal.id, refusal.count) == (RequestKind.WRITE, 1, 2)
    assert refusal.code is Code.INVALID_ARGUMENT
    assert node.submitted == []


@pytest.mark.parametrize("kind", [messages.Query, messages.UnconfirmedQuery])
def test_both_kinds_of_query_are_validated(tmp_path: Path, kind: type[messages.Query]) -> None:
    """The query has one read too many."""
    replicator, _ = paxos_leader(tmp_path)
    query = kind(1, [messages.Get(b"k")] * (limits.OPERATIONS_MAX + 1))
    client = FakeClient()
    Handler(replicator, mock.Mock()).handle(ANONYMOUS, query, client)
    assert [response.code for response in client.received] == [Code.INVALID_ARGUMENT]


@pytest.mark.parametrize("asked", REQUESTS, ids=lambda request: type(request).__name__)
def test_a_follower_refers_clients_to_the_leader(asked: messages.Request) -> None:
    replicator, _ = paxos_replicator(config_of("n2"), leader="n2")
    refusal = answer(Handler(replicator, mock.Mock()), asked)
    assert (refusal.code, refusal.leader) == (Code.NOT_LEADER, "n2:2")


def test_any_replica_reports_its_status() -> None:
    replicator, _ = paxos_replicator(config_of("n2"), leader="n2")
    report = mock.Mock()
    assert answer(Handler(replicator, report), messages.Status()) is report.return_value


def test_an_address_that_cannot_be_parsed_is_an_invalid_argument(tmp_path: Path) -> None:
    replicator, _ = paxos_leader(tmp_path)
    request = messages.Reconfigure(MemberAction.ADD, "n2", "n2:no", "n2:port")
    assert answer(Handler(replicator, mock.Mock()), request).code is Code.INVALID_ARGUMENT


@pytest.mark.parametrize("version", [0, 1])
def test_a_greeting_lists_members_only_if_the_cluster_has_agreed_on_them(
    tmp_path: Path, version: int
) -> None:
    async def greet() -> messages.Hello:
        replicator, _ = paxos_leader(tmp_path)
        with mock.patch.object(type(replicator), "members_version", version):
            return Handler(replicator, mock.Mock()).greeting()

    assert bool(asyncio.run(greet()).members) == bool(version)
