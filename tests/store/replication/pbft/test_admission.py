"""Which messages of clients reach PBFT, and whom they are charged to."""

import pytest

from quorate.errors import BadMessage
from quorate.kernel import Message, Signed
from quorate.protocols.byzantine.pbft.messages import Prepare, Read, Request
from quorate.protocols.byzantine.pbft.state import Operation
from quorate.store.api.auth_tokens import hash_token
from quorate.store.api.framing import encode_body
from quorate.store.api.messages import Unwatch
from quorate.store.api.pbft.credentials import (
    BATCH_CONTAINERS_MAX,
    REQUESTS_MAX,
    UNAUTHENTICATED_OPERATION_BYTES_MAX,
)
from quorate.store.api.pbft.state_chunk_messages import FetchPieces, Pieces
from quorate.store.api.pbft.watch_messages import Received, Subscribe
from quorate.store.replication.pbft.admission import Admission
from support.store.lone_replica import ALICE, ANONYMOUS, ROOT, LoneReplica


def admission(*, auth: bool = False) -> Admission:
    """The policy that a replica gives to its transport."""
    replica = LoneReplica(auth=auth)
    policy = replica.node.transport.clients
    assert isinstance(policy, Admission)
    return policy


def is_admitted(message: Message, *, is_known: bool = True) -> bool:
    try:
        admission().cost_s(message, is_known=is_known)
    except BadMessage:
        return False
    return True


def read_of(*requests: object) -> Read:
    return Read(1, encode_body(requests))


def test_work_is_charged_to_a_valid_token_or_without_authentication_to_the_client() -> None:
    accounts = map(admission(auth=True).account_of, (ROOT, ALICE, ANONYMOUS))
    assert list(accounts) == [hash_token("root"), None, None]
    assert admission().account_of(ANONYMOUS) == ANONYMOUS


@pytest.mark.parametrize("message", [Prepare(0, 1, b""), Pieces(1, ())])
def test_a_client_may_not_send_the_messages_of_replicas(message: Message) -> None:
    assert not is_admitted(message)


def test_a_client_may_watch_and_fetch_a_backup() -> None:
    messages = Subscribe(1, 0, Unwatch(1)), Received(1, 0, 0), FetchPieces(1, b"", ())
    assert all(map(is_admitted, messages))


def test_an_operation_costs_more_the_more_it_contains_whether_ordered_or_not() -> None:
    reads = read_of([]), read_of([[]]), read_of([], [])
    requests = [Request(Signed(ROOT, Operation(ROOT, 1, read.op))) for read in reads]
    costs = [admission().cost_s(message, is_known=True) for message in reads]
    assert 0 < costs[0] < costs[1] < costs[2]
    assert [admission().cost_s(message, is_known=True) for message in requests] == costs


def test_only_an_authenticated_client_may_send_a_large_operation() -> None:
    largest = read_of(bytes(UNAUTHENTICATED_OPERATION_BYTES_MAX - 4))
    larger = read_of(bytes(UNAUTHENTICATED_OPERATION_BYTES_MAX - 3))
    assert len(largest.op) == UNAUTHENTICATED_OPERATION_BYTES_MAX
    assert is_admitted(largest, is_known=False)
    assert not is_admitted(larger, is_known=False)
    assert is_admitted(larger)


def test_the_number_of_requests_in_an_operation_is_limited() -> None:
    assert is_admitted(read_of(*[0] * REQUESTS_MAX))
    assert not is_admitted(read_of(*[0] * (REQUESTS_MAX + 1)))


def test_a_large_request_must_be_alone_in_its_operation() -> None:
    large: list[object] = [[]] * (BATCH_CONTAINERS_MAX - 1)  # with itself and the operation, 1 more
    assert is_admitted(read_of(large))
    assert not is_admitted(read_of(large, 0))
    assert is_admitted(read_of(large[1:], 0))
