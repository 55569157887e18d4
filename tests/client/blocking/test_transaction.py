"""The atomic functions of the blocking client."""

import asyncio
import threading
from collections.abc import Coroutine
from concurrent.futures import ThreadPoolExecutor
from typing import Any

import pytest

from quorate import Client, Transaction, UsageError, WriteResult
from quorate.client.blocking.client import loop_of
from support.waiting import HANG_S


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
            with pytest.raises(UsageError, match="`t`"):
                client.put("a", "0")
            rival.compare_and_set("a", None, "10")

        add_to_both()
        assert [item.value for item in client.range()] == [b"11", b"1"]
    assert threads == [threading.current_thread()] * 2


def test_threads_that_update_one_key_queue_after_a_conflict(endpoints: str) -> None:
    """All threads read the same value first. Each loser then needs exactly one more attempt."""
    count = 16
    all_have_read = threading.Barrier(count, timeout=HANG_S)
    callers = []

    def add_one(visits: int) -> int:
        callers.append(threading.current_thread())
        if visits == 0:
            all_have_read.wait()
        return visits + 1

    with Client(endpoints, timeout=HANG_S) as client, ThreadPoolExecutor(count) as pool:
        results = pool.map(lambda _: client.update("visits", add_one, 0), range(count))
        assert sorted(results) == [*range(1, count + 1)]
        client.delete("visits")
    assert len(callers) == 2 * count - 1
    assert len(set(callers)) == count


def test_an_update_that_succeeds_as_the_client_is_closed_is_not_reported_as_failed(
    endpoints: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    with Client(endpoints, timeout=HANG_S) as client, Client(endpoints, timeout=HANG_S) as rival:
        loop = loop_of(client)
        call = loop.write

        def close_after_success(request: Coroutine[Any, Any, Any]) -> Any:
            result = call(request)
            if isinstance(result, WriteResult) and result.succeeded:
                client.close()
            return result

        def add_one(number: int) -> int:
            rival.compare_and_set("closing", None, "10")
            return number + 1

        monkeypatch.setattr(loop, "write", close_after_success)
        assert client.update("closing", add_one, 0) == 11
        rival.delete("closing")


def test_a_coroutine_function_is_rejected() -> None:
    with pytest.raises(TypeError, match="AsyncClient"):
        Client("127.0.0.1:1").atomic(asyncio.sleep)
