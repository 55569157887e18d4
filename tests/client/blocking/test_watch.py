"""The watch of the blocking client."""

from concurrent.futures import ThreadPoolExecutor
from unittest import mock

import pytest

from quorate import Client, UsageError
from quorate.client.blocking.loop_thread import LoopFuture
from support.waiting import wait_until


def test_an_interrupted_wait_loses_no_change(endpoints: str) -> None:
    with Client(endpoints, timeout=30) as client, client.watch("colour") as changes:
        snapshot = next(changes)
        revision = client.put("colour", "green")
        with (
            mock.patch.object(LoopFuture, "result", side_effect=KeyboardInterrupt),
            pytest.raises(KeyboardInterrupt),
        ):
            next(changes)
        assert changes.revision == snapshot.revision
        assert next(changes).revision == changes.revision == revision
        assert changes.poll(0) is None


def test_another_thread_can_end_a_loop_over_a_watch(endpoints: str) -> None:
    with ThreadPoolExecutor() as threads, Client(endpoints, timeout=30) as client:
        changes = client.watch("size")
        reading = threads.submit(list, changes)
        wait_until(lambda: changes.revision is not None)
        changes.close()
        assert [change.is_snapshot for change in reading.result(60)] == [True]
        with pytest.raises(UsageError, match=r"watch\(\)"):
            changes.poll(0)
