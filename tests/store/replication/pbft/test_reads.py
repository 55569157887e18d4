"""Which reads a replica of PBFT serves without having them ordered."""

import asyncio
import time
from typing import Any

import msgspec
import pytest

from quorate.kernel import NodeId
from quorate.protocols.byzantine.pbft.messages import Answered, Queried, Read
from quorate.store.api.framing import encode_body
from quorate.store.api.messages import Get, Put, Query, Range, ReadResponse
from quorate.store.replication.pbft import execution
from support.store.lone_replica import ALICE, ROOT, LoneReplica
from support.virtual_time import in_virtual_time

READ_A = Query(1, [Get(b"a")])


def result_of(replica: LoneReplica, *requests: Any, client: NodeId = ROOT) -> bytes | None:
    """The result of an unordered read, or None if the replica declines it."""
    replica.replicator.on_output("n1", Queried(client, Read(7, encode_body(requests))))
    sent = replica.node.submitted.pop()
    assert isinstance(sent, Answered)
    assert (sent.client, sent.reply.timestamp) == (client, 7)
    assert sent.reply.version == replica.machine.revision
    return sent.reply.result


def test_reads_are_served_once_the_store_has_an_id() -> None:
    replica = LoneReplica()
    assert result_of(replica, READ_A) is None
    replica.write(Put(b"a", b"value"))
    [response] = msgspec.msgpack.decode(result_of(replica, READ_A) or b"", type=list[ReadResponse])
    assert response.results == [list(replica.machine.keyspace.get(b"a") or ())]


@in_virtual_time
async def test_reads_are_declined_while_a_lease_is_due() -> None:
    replica = LoneReplica()
    replica.write(Put(b"a", b"", ttl_ms=1_000))
    assert result_of(replica, READ_A) is not None
    await asyncio.sleep(1.01 + replica.clock.margin_ms / 1_000)
    assert result_of(replica, READ_A) is None
    replica.order()
    assert result_of(replica, READ_A) is not None


@in_virtual_time
async def test_a_token_expires_for_reads_although_nothing_is_ordered() -> None:
    replica = LoneReplica(auth=True)
    replica.add_alice(expires=time.time() + 10)
    assert result_of(replica, READ_A, client=ALICE) is not None
    await asyncio.sleep(11)
    assert result_of(replica, READ_A, client=ALICE) is None


def test_anything_but_valid_and_permitted_queries_is_declined() -> None:
    replica = LoneReplica(auth=True)
    replica.add_alice()
    assert result_of(replica, Query(1, [Get(b"b")]), client=ALICE) is None
    assert result_of(replica, Query(1, [Range(b"", b"", -1)])) is None
    assert result_of(replica, replica.in_new_session(Put(b"a", b""))) is None


def test_reads_are_declined_if_their_responses_together_exceed_the_limit(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    replica = LoneReplica()
    replica.write(Put(b"a", bytes(100)))
    result = result_of(replica, READ_A, READ_A)
    assert result is not None
    size = len(result) - 1  # without the header of the list
    monkeypatch.setattr(execution, "RESPONSE_BYTES_MAX", size)
    assert result_of(replica, READ_A, READ_A) == result
    monkeypatch.setattr(execution, "RESPONSE_BYTES_MAX", size - 1)
    assert result_of(replica, READ_A, READ_A) is None
