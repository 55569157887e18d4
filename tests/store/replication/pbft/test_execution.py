"""The execution of ordered operations: the agreed time, and the limits of one operation."""

from typing import Any

import pytest

from quorate import Code
from quorate.protocols.byzantine.pbft.clock import TICK
from quorate.protocols.byzantine.pbft.messages import Executed, Ordered
from quorate.protocols.byzantine.pbft.state import Operation
from quorate.store.api import key_layout, limits, messages
from quorate.store.api.framing import encode_body
from quorate.store.api.messages import (
    NO_REVISION,
    Compact,
    Get,
    Info,
    OpenSession,
    Put,
    Query,
    Range,
    ReadSnapshot,
    RequestKind,
    Txn,
    Watch,
    Write,
)
from quorate.store.api.pbft import size_limits
from quorate.store.api.pbft.credentials import REQUESTS_MAX
from quorate.store.replication.pbft import execution
from quorate.store.replication.pbft.ticker import time_of_day_ms
from quorate.store.state import sessions, work_limit
from quorate.store.state.rules import CHANGES_PER_UNIT, ENTRY_WORK
from quorate.store.state.work_limit import WorkLimit
from support.store.lone_replica import ALICE, ROOT, LoneReplica, codes
from support.virtual_time import in_virtual_time

VALUE = bytes(1_000)
READ = Query(1, [Get(b"k")])
READ_NOTHING = Query(2, [Get(b"missing")])


@pytest.fixture
def replica() -> LoneReplica:
    """A replica at revision 1, whose key "k" has VALUE."""
    replica = LoneReplica()
    replica.write(Put(b"k", VALUE))
    return replica


def limit_responses(monkeypatch: pytest.MonkeyPatch, size_bytes: int) -> None:
    monkeypatch.setattr(execution, "RESPONSE_BYTES_MAX", size_bytes)


@in_virtual_time
@pytest.mark.parametrize("extension_ms", [0, 500])
async def test_a_tick_expires_a_lease_only_after_the_margin_and_the_extension_of_the_stamps(
    extension_ms: int,
) -> None:
    replica = LoneReplica()
    stamp = replica.clock.stamp(time_of_day_ms(), extension_ms)
    replica.request(replica.in_new_session(Put(b"k", b"", ttl_ms=1_000)), stamp=stamp)
    due_ms = stamp.time_ms + 1_000 + extension_ms + stamp.margin_ms
    for now_ms, keys in ((due_ms - 1, 1), (due_ms, 0)):
        replica.order(Operation("n1", 1, TICK), stamp=replica.clock.stamp(now_ms))
        assert replica.submitted(Executed)[-1].results == (b"",)
        assert len(replica.machine.keyspace) == keys


def test_the_empty_batch_of_a_view_change_leaves_the_time_alone(replica: LoneReplica) -> None:
    before = replica.machine.now_ms, replica.machine.store_id
    assert replica.replicator.executor.execute_batch(Ordered(2, 2, (), False)) == ()
    assert (replica.machine.now_ms, replica.machine.store_id) == before


@pytest.mark.parametrize(
    ("is_old", "has_evicted", "code"),
    [(True, True, Code.DEADLINE_EXCEEDED), (True, False, None), (False, True, None)],
)
def test_a_write_is_rejected_as_old_only_if_its_session_may_have_been_evicted(
    replica: LoneReplica, is_old: bool, has_evicted: bool, code: Code | None
) -> None:
    replica.machine.sessions.has_evicted = has_evicted
    now_ms = replica.machine.now_ms
    write = Write(9, 1, 1, now_ms - is_old * sessions.IDLE_MS, [OpenSession()])
    assert codes(replica.request(write, stamp=replica.clock.stamp(now_ms))) == [code]


def test_invalid_requests_are_rejected_one_by_one(replica: LoneReplica) -> None:
    invalid = (
        replica.in_new_session(Put(b"", b"")),
        replica.in_new_session(Put(b"k", bytes(size_limits.VALUE_BYTES_MAX + 1))),
        Query(1, [Range(b"", b"", -1)]),
        Watch(1, b"", bytes(2 * limits.KEY_BYTES_MAX), NO_REVISION),
    )
    assert codes(replica.request(*invalid, READ)) == [*[Code.INVALID_ARGUMENT] * 4, None]


def test_a_transaction_that_is_nested_too_deeply_voids_its_operation(replica: LoneReplica) -> None:
    txn = Txn([], [Put(b"k", b"")])
    for _ in range(limits.TRANSACTION_DEPTH_MAX - 1):
        txn = Txn([], [txn])
    assert codes(replica.request(READ, replica.in_new_session(txn))) == [None, None]
    [error] = replica.request(READ, replica.in_new_session(Txn([], [], [txn])))
    assert (error.kind, error.code) == (RequestKind.FRAME, Code.INVALID_ARGUMENT)


def test_an_operation_with_too_many_requests_is_rejected_as_a_whole(replica: LoneReplica) -> None:
    """A faulty replica can have an operation ordered that no correct one would have admitted."""
    assert codes(replica.request(*[READ_NOTHING] * REQUESTS_MAX)) == [None] * REQUESTS_MAX
    [error] = replica.request(*[READ_NOTHING] * (REQUESTS_MAX + 1))
    assert (error.kind, error.code) == (RequestKind.FRAME, Code.INVALID_ARGUMENT)


def test_an_operation_with_an_unknown_field_is_rejected(replica: LoneReplica) -> None:
    assert codes(replica.request(["q", 1, []])) == [None]
    assert codes(replica.request(["q", 1, [], "unknown"])) == [Code.INVALID_ARGUMENT]


# The size of the responses.


def test_a_read_is_invalid_only_if_its_response_alone_exceeds_the_limit(
    replica: LoneReplica, monkeypatch: pytest.MonkeyPatch
) -> None:
    size = len(encode_body(*replica.request(READ)))
    limit_responses(monkeypatch, size)
    assert codes(replica.request(READ)) == [None]
    assert codes(replica.request(READ_NOTHING, READ)) == [None, Code.OVERLOADED]
    limit_responses(monkeypatch, size - 1)
    assert codes(replica.request(READ, READ_NOTHING)) == [Code.INVALID_ARGUMENT, None]


def test_an_operation_computes_few_responses_that_exceed_the_limit(replica: LoneReplica) -> None:
    replica.write(Put(b"k", bytes(size_limits.VALUE_BYTES_MAX)))
    responses = replica.request(*[Query(1, [Get(b"k")] * 3)] * 20)
    assert codes(responses) == [Code.INVALID_ARGUMENT] * 16 + [Code.OVERLOADED] * 4


@pytest.mark.parametrize(
    ("spare_bytes", "code", "revision"), [(0, Code.OVERLOADED, 1), (1, None, 2)]
)
def test_a_write_is_either_rejected_before_it_is_applied_or_gets_its_whole_response(
    replica: LoneReplica,
    monkeypatch: pytest.MonkeyPatch,
    spare_bytes: int,
    code: Code | None,
    revision: int,
) -> None:
    write = replica.in_new_session(Put(b"k", b"", previous=True))  # returns VALUE
    needed = execution.RESULT_BYTES_MAX * (1 + len(write.commands))
    limit_responses(monkeypatch, needed + spare_bytes)
    assert codes(replica.request(write)) == [code]
    assert replica.machine.revision == revision


@pytest.mark.parametrize("read", [Get(b"k"), Range(b"", b"")])
def test_a_query_stops_reading_once_its_response_exceeds_the_limit(
    replica: LoneReplica, monkeypatch: pytest.MonkeyPatch, read: Any
) -> None:
    limit_responses(monkeypatch, 5 * len(VALUE) // 2)
    response = replica.replicator.executor.read(Query(1, [read] * 100), WorkLimit())
    assert len(response.results) == 3


# The work of an operation.


def test_a_backup_uses_up_the_work_of_its_operation(replica: LoneReplica) -> None:
    assert codes(replica.request(ReadSnapshot(), ReadSnapshot())) == [None, Code.OVERLOADED]


def test_a_range_is_charged_for_the_history_that_it_has_to_undo(
    replica: LoneReplica, monkeypatch: pytest.MonkeyPatch
) -> None:
    replica.write(*[Put(b"k", b"")] * CHANGES_PER_UNIT)
    monkeypatch.setattr(work_limit, "ENTRY_WORK", 4)
    for read, count in ((Range(b"", b""), 4), (Range(b"", b"", revision=1), 2)):
        assert codes(replica.request(Query(1, [read] * count))) == [None]
        assert codes(replica.request(Query(1, [read] * (count + 1)))) == [Code.OVERLOADED]


@pytest.mark.parametrize(
    ("prefix", "keys_max", "code"), [(b"a", 9, Code.OVERLOADED), (b"a", 3, None), (b"", 9, None)]
)
def test_a_query_for_space_is_charged_for_the_keys_that_it_describes(
    replica: LoneReplica,
    monkeypatch: pytest.MonkeyPatch,
    prefix: bytes,
    keys_max: int,
    code: Code | None,
) -> None:
    replica.write(*(Put(b"a%d" % number, b"") for number in range(4)))
    monkeypatch.setattr(work_limit, "ENTRY_WORK", 4)
    monkeypatch.setattr(limits, "KEYS_MAX", keys_max)
    assert codes(replica.request(Query(1, [messages.GetSpace(prefix)] * 2))) == [code]


def test_a_query_that_only_gets_keys_needs_no_share_of_the_work(replica: LoneReplica) -> None:
    spent = WorkLimit()
    spent.charge(ENTRY_WORK)
    response = replica.replicator.executor.read(Query(1, [Get(b"k"), Get(b"missing")]), spent)
    assert response.results == [replica.machine.keyspace.get(b"k"), None]


# Reads and watches.


def test_each_read_and_each_command_has_a_result_and_is_counted(replica: LoneReplica) -> None:
    responses = replica.request(READ, Query(2, [Get(b"k"), Info()]))
    assert [len(response.results) for response in responses] == [1, 2]
    statistics = replica.replicator.statistics
    assert (statistics.reads, statistics.writes) == (3, 2)


def test_a_retired_store_returns_no_value(replica: LoneReplica) -> None:
    replica.write(Put(key_layout.RETIRED_KEY, b""))
    [response] = replica.request(READ)
    assert response.results == [Code.STORE_RETIRED]


def test_a_watch_begins_only_at_a_revision_in_the_history(replica: LoneReplica) -> None:
    replica.write(Put(b"k", b""), Put(b"k", b""), Compact(2))
    store_id = replica.machine.store_id
    known = (NO_REVISION, 0), (2, store_id), (3, store_id)
    unknown = (1, store_id), (4, store_id), (3, store_id + 1)
    responses = replica.request(*(Watch(1, b"", b"", *since) for since in known + unknown))
    assert codes(responses) == [None] * 3 + [Code.COMPACTED] * 3


def test_a_watch_and_a_backup_need_permission() -> None:
    replica = LoneReplica(auth=True)
    replica.add_alice()
    requests = Watch(1, b"a", b"b", NO_REVISION), Watch(2, b"b", b"c", NO_REVISION), ReadSnapshot()
    assert codes(replica.request(*requests, client=ALICE)) == [None, *[Code.PERMISSION_DENIED] * 2]
    assert codes(replica.request(*requests, client=ROOT)) == [None] * 3
