"""Answers to reads by slow clients."""

from __future__ import annotations

import asyncio
from typing import Any

import pytest

from quorate.service.api.messages import Get, OpenSession, Put, Query, Write
from quorate.service.replication import read_responder
from quorate.service.replication.read_responder import ReadResponder
from quorate.service.store.state_machine import StateMachine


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
