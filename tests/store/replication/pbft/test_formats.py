"""Replicas of different releases give the same responses, and raise the format together."""

from typing import Any
from unittest import mock

import msgspec
import pytest

from quorate.protocols.byzantine.pbft.messages import Ordered, Read, Tick
from quorate.protocols.byzantine.pbft.state import Operation
from quorate.store.api import limits
from quorate.store.api import messages as m
from quorate.store.api.errors import Code
from quorate.store.api.pbft.credentials import Responses
from quorate.store.api.store_format import FORMAT
from quorate.store.replication.pbft import replicator
from quorate.store.replication.pbft.access import AccessControl
from quorate.store.replication.pbft.execution import Executor
from quorate.store.replication.pbft.reads import FastReads
from quorate.store.replication.statistics import Statistics
from quorate.store.state.state_machine import StateMachine
from support.store.fakes import first_write
from support.store.lone_replica import LoneReplica
from support.store.newer_formats import NEWER, REPLICAS, act_as_newer_release, write_around

pack = msgspec.msgpack.encode


def new_executor() -> Executor:
    store = StateMachine()
    store.store_id = 1
    members = mock.Mock(replicas=REPLICAS)
    return Executor(store, AccessControl("cluster", "", store), mock.Mock(), Statistics(), members)


def execute(executor: Executor, client: str, op: bytes) -> bytes:
    batch = mock.Mock(Ordered, stamp=None, operations=[Operation(client, 1, op)])
    return executor.execute_batch(batch)[0]


@pytest.mark.parametrize("fields", [(5,), (-1,), ("malformed",)], ids=repr)
def test_old_and_new_replicas_of_pbft_agree_on_what_the_format_lacks(
    fields: tuple[Any, ...], monkeypatch: pytest.MonkeyPatch
) -> None:
    def outcome(command_tag: int, read_tag: int) -> tuple[Any, ...]:
        executor = new_executor()
        query = "q", 2, [(read_tag,), m.Get(b"k")]
        op = pack([write_around((command_tag, *fields)), ("later", 3), query])
        result = execute(executor, "client", op)
        fast = FastReads(executor, bool).reply("client", Read(1, pack([query])))
        return result, fast.result, executor.machine.header(), executor.machine.sessions.snapshot()

    of_old = outcome(99, 99)
    act_as_newer_release(monkeypatch)
    assert (
        outcome(m.RaiseTokens.__struct_config__.tag, m.ListLeases.__struct_config__.tag) == of_old
    )
    written, rejection, read = msgspec.msgpack.decode(of_old[0], type=Responses)
    assert written.results[2] == rejection.code == read.results[0] == Code.INCOMPATIBLE_VERSION
    assert (rejection.id, read.results[1][0]) == (3, b"2")


def test_pbft_raises_a_format_only_while_each_replica_has_announced_it(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    act_as_newer_release(monkeypatch)
    executor = new_executor()

    def format_after_attempt() -> int:
        execute(executor, "client", pack([first_write(m.RaiseFormat(NEWER))]))
        return executor.machine.format

    for node in (*REPLICAS[:-1], "client"):
        execute(executor, node, bytes([NEWER]))
    assert executor.machine.announced_formats.keys() == {*REPLICAS[:-1]}
    assert format_after_attempt() == FORMAT
    execute(executor, "n4", bytes([NEWER]))
    execute(executor, "n1", bytes([FORMAT]))  # it has gone back
    assert format_after_attempt() == FORMAT
    execute(executor, "n1", bytes([NEWER]))
    assert format_after_attempt() == NEWER


def test_a_replica_announces_a_changed_format_after_a_recent_batch(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.setattr(replicator, "FORMAT", NEWER)
    replica = LoneReplica()
    replica.order(stamp=replica.clock.stamp(1))
    assert replica.submitted(Tick) == []
    replica.order()
    [tick] = replica.submitted(Tick)
    replica.order(Operation("n1", 1, tick.op))
    assert replica.submitted(Tick) == [tick]
    assert replica.machine.announced_formats == {"n1": NEWER}


def test_a_new_replica_rejects_what_the_format_lacks_although_it_can_decode_all_of_it(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    act_as_newer_release(monkeypatch)
    result = execute(new_executor(), "client", pack([first_write(m.RaiseTokens(5))]))
    [written] = msgspec.msgpack.decode(result, type=Responses)
    assert written.results[1] is Code.INCOMPATIBLE_VERSION


def test_only_an_operation_of_one_byte_announces_a_format() -> None:
    executor = new_executor()
    execute(executor, "n1", b"\xff" * 9)  # as a number, this could not be encoded in a checkpoint
    assert executor.machine.announced_formats == {}


def test_the_present_format_needs_no_announcements(monkeypatch: pytest.MonkeyPatch) -> None:
    act_as_newer_release(monkeypatch)
    executor = new_executor()
    executor.machine.format = NEWER
    result = execute(executor, "client", pack([first_write(m.RaiseFormat(NEWER))]))
    assert isinstance(msgspec.msgpack.decode(result, type=Responses)[0], m.Written)


def test_an_operation_with_too_many_unknown_requests_is_rejected_as_a_whole(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.setattr(limits, "ELEMENTS_MAX", 10)
    result = execute(new_executor(), "client", pack([("later", 1)] * 10))
    [rejection] = msgspec.msgpack.decode(result, type=Responses)
    assert rejection.code is Code.INVALID_ARGUMENT
