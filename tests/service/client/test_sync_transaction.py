"""The atomic functions of the blocking client."""

from __future__ import annotations

import asyncio
import threading

import pytest

from quorate import Client, Transaction, UsageError


def test_an_atomic_function_runs_in_its_callers_thread_until_it_commits(endpoints: str) -> None:
    threads = []
    with Client(endpoints, timeout=30) as client, Client(endpoints, timeout=30) as rival:

        @client.atomic
        def add(t: Transaction, key: str) -> None:
            t.put(key, t.get(key, 0) + 1)

        @client.atomic
        def add_to_both(_: Transaction) -> None:
            threads.append(threading.current_thread())
            add("a")
            add("b")
            with pytest.raises(UsageError, match="through its transaction"):
                client.put("a", "0")
            rival.compare_and_set("a", None, "10")

        add_to_both()
        assert [item.value for item in client.range()] == [b"11", b"1"]
    assert threads == [threading.current_thread()] * 2


def test_a_coroutine_function_is_refused() -> None:
    with pytest.raises(TypeError, match="plain `def`"):
        Client("127.0.0.1:1").atomic(asyncio.sleep)
