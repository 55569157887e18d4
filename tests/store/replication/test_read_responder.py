"""Answers to reads by slow clients."""

import asyncio
from typing import Any
from unittest import mock

import pytest

from quorate import Code
from quorate.store.api.messages import Get, Info, OpenSession, Put, Query, Write
from quorate.store.replication import read_responder
from quorate.store.replication.client_memory import ClientMemory
from quorate.store.replication.read_responder import (
    FRAME_BYTES,
    RETRY_S,
    TIME_SLICE_S,
    UNSENT_BYTES_MAX,
    ReadResponder,
    TimeSlice,
)
from quorate.store.state.state_machine import StateMachine
from support.store.fakes import FakeClient
from support.store.state.machines import opened, write
from support.timers import count_timers
from support.virtual_time import in_virtual_time


class Slow:
    """A client that reads only when told to."""

    def __init__(self) -> None:
        self.unsent_bytes = 0
        self.heard = 0

    @property
    def congested(self) -> bool:
        return self.unsent_bytes > 100

    def send(self, answer: Any) -> None:
        self.unsent_bytes += sum(len(item[0]) for item in answer.results)
        self.heard += len(answer.results)


def test_a_large_read_by_a_slow_client_does_not_fill_the_memory(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.setattr(read_responder, "FRAME_BYTES", 1000)
    monkeypatch.setattr(read_responder, "UNSENT_BYTES_MAX", 5000)
    monkeypatch.setattr(read_responder, "RETRY_S", 0)
    store, client = StateMachine(), Slow()
    store.write(Write(1, 1, 1, 0, [OpenSession(), Put(b"key", bytes(500))]))

    async def main() -> None:
        answers = ReadResponder(store)
        for number in range(10):
            answers.add(client, Query(number, [Get(b"key")] * 10))
        while client.heard < 100:
            assert client.unsent_bytes <= 6000
            client.unsent_bytes = 0
            await asyncio.sleep(0)

    asyncio.run(main())


def test_many_reads_at_once_do_not_block_the_leader(monkeypatch: pytest.MonkeyPatch) -> None:
    """Each may return a page of 10,000 items, so the leader must do other work in between."""
    monkeypatch.setattr(read_responder, "TIME_SLICE_S", 0)
    store, clients = StateMachine(), [Slow() for _ in range(20)]
    store.write(Write(1, 1, 1, 0, [OpenSession(), Put(b"key", b"value")]))

    async def main() -> None:
        answers = ReadResponder(store)
        for client in clients:
            answers.add(client, Query(1, [Get(b"key")]))
        heard = 0
        while heard < len(clients):
            now = sum(client.heard for client in clients)
            assert now <= heard + 1
            heard = now
            await asyncio.sleep(0)

    asyncio.run(main())


# The order, the frames and the charges of responses that cannot be sent at once.


class SlowClient(FakeClient):
    """A client whose buffer is full after each frame."""

    def send(self, message: Any) -> None:
        super().send(message)
        self.congested = True
        self.unsent_bytes = UNSENT_BYTES_MAX + 1

    async def read(self) -> None:
        self.congested = False
        self.unsent_bytes = 0
        await asyncio.sleep(2 * RETRY_S)


def frames(client: FakeClient) -> list[tuple[int, int]]:
    return [(frame.id, frame.first) for frame in client.received]


@in_virtual_time
async def test_a_time_slice_starts_again_in_each_iteration(monkeypatch: pytest.MonkeyPatch) -> None:
    time_slice = TimeSlice()
    for seconds in (0, TIME_SLICE_S, 0):
        monkeypatch.setattr(read_responder, "TIME_SLICE_S", seconds)
        assert [time_slice.is_over(), time_slice.is_over()] == [False, not seconds]
        delay_s = time_slice.resume_later(list).when() - asyncio.get_running_loop().time()
        assert delay_s == pytest.approx(RETRY_S if seconds else 0)
        await asyncio.sleep(0)


@in_virtual_time
async def test_a_frame_ends_when_it_is_full_or_after_a_result_of_unknown_size() -> None:
    store = opened()
    write(store, 2, Put(b"half", bytes(FRAME_BYTES // 2)))
    half, missing = Get(b"half"), Get(b"missing")
    client = FakeClient()
    client.unsent_bytes = UNSENT_BYTES_MAX
    ReadResponder(store).add(client, Query(1, [half, missing, half, half, Info(), missing]))
    sizes = [(frame.first, len(frame.results)) for frame in client.received]
    assert sizes == [(0, 3), (3, 2), (5, 1)]


@in_virtual_time
async def test_responses_wait_in_order_and_are_charged_until_they_are_sent() -> None:
    store = opened()
    memory = ClientMemory(store)
    responder = ReadResponder(store, memory)
    client = SlowClient()
    responder.add(client, Query(1, [Info()] * 2))
    responder.add(client, Query(2, [Info()]))
    expected = [(1, 0), (1, 1), (2, 0)]
    for count in (1, 2, 3):
        await asyncio.sleep(10 * RETRY_S)
        assert frames(client) == expected[:count]
        assert memory.by_user != {}
        await client.read()
    assert (memory.by_user, responder._waiting, responder._timer) == ({}, {}, None)


@in_virtual_time
async def test_no_further_response_begins_once_a_client_is_congested() -> None:
    class Congesting(SlowClient):
        def send(self, message: Any) -> None:
            super().send(message)
            self.unsent_bytes = UNSENT_BYTES_MAX + (message.id == 1)

    responder = ReadResponder(opened())
    client = Congesting()
    for id in (1, 2, 3):
        responder.add(client, Query(id, [Info()]))
    await client.read()
    assert frames(client) == [(1, 0), (2, 0)]


@in_virtual_time
async def test_a_long_response_is_interrupted_at_the_end_of_a_time_slice(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.setattr(read_responder, "TIME_SLICE_S", 0)
    ReadResponder(opened()).add(client := FakeClient(), Query(1, [Info()] * 3))
    assert frames(client) == [(1, 0)]
    await asyncio.sleep(RETRY_S)
    assert frames(client) == [(1, 0), (1, 1), (1, 2)]


@in_virtual_time
async def test_nothing_more_is_sent_to_a_client_that_has_disconnected() -> None:
    responder = ReadResponder(opened())
    responder.add(client := SlowClient(), Query(1, [Info()] * 2))
    responder.forget(client)
    await client.read()
    assert frames(client) == [(1, 0)]


@in_virtual_time
async def test_an_error_code_is_sent_in_the_place_of_an_item() -> None:
    store = opened()
    with mock.patch.object(store, "read", return_value=Code.STORE_RETIRED):
        ReadResponder(store).add(client := FakeClient(), Query(1, [Get(b"key")]))
    assert [frame.results for frame in client.received] == [[Code.STORE_RETIRED]]


@in_virtual_time
async def test_all_waiting_responses_share_one_timer() -> None:
    responder = ReadResponder(opened())
    for _ in range(3):
        responder.add(SlowClient(), Query(1, [Info()] * 2))
    assert count_timers(responder) == 1
