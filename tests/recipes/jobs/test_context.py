"""A function counts as interrupted only once it has seen a request to stop."""

import asyncio
import threading
import time
from collections.abc import Callable, Iterator
from contextlib import closing
from unittest import mock

import pytest

from quorate import LockLost, SingletonRun, Unavailable, UsageError
from quorate.recipes.jobs import context
from quorate.recipes.jobs.context import StopReason, StopSignal
from support.simulator import World, simulate


def test_a_request_interrupts_a_function_when_it_is_read_and_the_first_reason_counts() -> None:
    signal = StopSignal(mock.Mock(held=True))
    run = SingletonRun(signal)
    assert (run.should_stop, signal.is_polled) == (False, True)
    signal.set(StopReason.TIME_LIMIT)
    signal.set(StopReason.SHUTDOWN)
    assert (run.interrupted, run.should_stop, run.interrupted) == (False, True, True)
    assert signal.reason is StopReason.TIME_LIMIT


def test_a_function_notices_a_lost_lock_without_the_event_loop() -> None:
    signal = StopSignal(mock.Mock(held=False))
    assert SingletonRun(signal).should_stop
    assert signal.reason is StopReason.LOCK_LOST


@pytest.mark.parametrize(("seconds", "is_complete"), [(1, True), (3, False)])
@simulate(seeds=1)
async def test_a_sleep_ends_early_only_for_a_request_to_stop(
    world: World, seconds: float, is_complete: bool
) -> None:
    lost_at = time.monotonic() + 2
    lock = mock.Mock()
    type(lock).held = property(lambda _: time.monotonic() < lost_at)
    type(lock).remaining_s = property(lambda _: lost_at - time.monotonic())
    assert await asyncio.to_thread(SingletonRun(StopSignal(lock)).sleep, seconds) == is_complete
    assert world.now == pytest.approx(min(seconds, 2), abs=0.1)


def test_a_sleep_does_not_poll() -> None:
    """With a valid lease, the thread looks once before it waits, and once after it is woken."""
    looks = []
    lock = mock.Mock(remaining_s=3600)
    type(lock).held = property(lambda _: looks.append(1) or True)  # type: ignore[func-returns-value]
    signal = StopSignal(lock)
    threading.Timer(0.3, signal.set, [StopReason.PAUSED]).start()
    assert not SingletonRun(signal).sleep(3600)
    assert len(looks) <= 2


def publishing_run(loop: asyncio.AbstractEventLoop | None) -> tuple[SingletonRun, mock.Mock]:
    """Return a run, and the stand-in for the holder of its lock."""
    contender = mock.Mock(check_publication=bytes, publish=mock.AsyncMock())
    return SingletonRun(StopSignal(contender), loop), contender


def test_a_run_without_a_client_publishes_nothing() -> None:
    run, contender = publishing_run(None)
    run.publish(b"url")
    asyncio.run(run.publish_async(b"url"))
    contender.publish.assert_not_called()


@pytest.fixture
def client_loop() -> Iterator[asyncio.AbstractEventLoop]:
    """An event loop that runs one iteration whenever the job's function sleeps."""

    def iterate(_seconds: float) -> None:
        assert clock.sleep.call_count < 100, "the wait does not end"
        loop.stop()
        loop.run_forever()

    with closing(asyncio.new_event_loop()) as loop, mock.patch.object(context, "time") as clock:
        clock.sleep.side_effect = iterate
        yield loop


def test_a_thread_waits_for_the_outcome_of_publishing(
    client_loop: asyncio.AbstractEventLoop,
) -> None:
    run, contender = publishing_run(client_loop)
    run.publish(b"url")
    contender.publish.assert_awaited_once_with(b"url")

    contender.publish.side_effect = Unavailable("scripted")
    with pytest.raises(Unavailable):
        run.publish(b"url")


def test_a_thread_whose_publication_is_cancelled_waits_for_the_loss_of_the_lock(
    client_loop: asyncio.AbstractEventLoop,
) -> None:
    run, contender = publishing_run(client_loop)
    contender.publish.side_effect = asyncio.CancelledError
    contender.check.side_effect = [*[None] * 10, LockLost("scripted")]
    with pytest.raises(LockLost):
        run.publish(b"url")


@pytest.mark.parametrize(
    "use", [SingletonRun.should_stop.fget, SingletonRun.check, SingletonRun.fenced]
)
def test_a_run_rejects_a_process_that_has_not_created_it(
    use: Callable[[SingletonRun], object],
) -> None:
    with mock.patch.object(context, "this_process", return_value=mock.Mock(is_current=False)):
        run = SingletonRun(StopSignal(mock.Mock(held=True)))
    with pytest.raises(UsageError):
        use(run)
