"""The grace period, and real processes that get signals, end or fork while they hold locks.

Each lease lasts an hour, so a lock that is free afterwards was released.
"""

import asyncio
import signal
import time
from collections.abc import Iterator
from unittest import mock

import pytest

from quorate import Client, Unavailable
from quorate.recipes.jobs.shutdown import GracefulShutdown
from quorate.recipes.jobs.signals import REPEAT_S
from support.client.programs import Program
from support.simulator import World, simulate
from support.waiting import wait_until

PATCH = "from gevent import monkey; monkey.patch_all()"
IMPORTS = "import asyncio, os, signal, sys, threading, time, quorate"
BLOCKING = IMPORTS + "; client = quorate.Client(timeout=30)"
ASYNC = IMPORTS + "; client = quorate.AsyncClient(timeout=30)"
JOB = """
    @client.singleton("mailer", ttl=3600)
    def mailer(run):
        assert asyncio._get_running_loop() is None
        print("working")
        run.sleep(3600)
        print("stopping")
        input()
        print("ended")
"""
RESTORED = """
    assert signal.getsignal(signal.SIGTERM) is signal.SIG_DFL
    assert signal.getsignal(signal.SIGINT) is signal.default_int_handler
"""
CTRL_C = "signal.signal(signal.SIGINT, signal.default_int_handler)"  # a shell may have ignored it
RUN = "client.run(grace=3600)"
RUN_ASYNC = "asyncio.run(client.run(grace=3600))"
OWN_HANDLER = "signal.signal(signal.SIGTERM, lambda *_: sys.exit(7))"
GEVENT_HANDLER = "import gevent; gevent.signal_handler(signal.SIGTERM, sys.exit, 7)"
START = "client.start(grace=3600); time.sleep(3600)"
SIDE_TASK = """
    async def main():
        await asyncio.gather(client.run(grace=3600), asyncio.sleep(3600))
    asyncio.run(main())
"""
LIFESPAN = """
    async def main():
        ended = asyncio.Event()
        asyncio.get_running_loop().add_signal_handler(signal.SIGTERM, ended.set)
        async with client.lifespan(grace=3600):
            await ended.wait()
    asyncio.run(main())
"""
STOPS = {
    "run": ((BLOCKING, CTRL_C, JOB, RUN, RESTORED), signal.SIGTERM, 0),
    "run, Ctrl-C": ((ASYNC, CTRL_C, JOB, RUN_ASYNC, RESTORED), signal.SIGINT, 0),
    "run, gevent": ((PATCH, BLOCKING, JOB, RUN), signal.SIGTERM, 0),
    "run, own handler": ((BLOCKING, JOB, OWN_HANDLER, RUN), signal.SIGTERM, 7),
    "run, side task": ((ASYNC, JOB, SIDE_TASK), signal.SIGTERM, -signal.SIGTERM),
    "start": ((BLOCKING, JOB, OWN_HANDLER, START), signal.SIGTERM, 7),
    "start, gevent": ((BLOCKING, JOB, PATCH, GEVENT_HANDLER, START), signal.SIGTERM, 7),
    "lifespan": ((BLOCKING, JOB, LIFESPAN), signal.SIGTERM, 0),
}


@pytest.fixture
def client(endpoints: str) -> Iterator[Client]:
    with Client(endpoints, timeout=30) as client:
        client.delete_range(prefix="quorate/")
        yield client


def held(client: Client) -> list[str]:
    return [entry.lock for entry in client.locks() if entry.holds]


@pytest.mark.parametrize("way", STOPS)
def test_a_lock_passes_on_when_its_job_has_ended(way: str, endpoints: str, client: Client) -> None:
    parts, number, status = STOPS[way]
    with Program(endpoints, *parts) as program:
        assert program.read_line() == "working"
        program.process.send_signal(number)
        assert program.read_line() == "stopping"
        assert held(client) == ["mailer"]
        program.send_line()
        assert program.finish(status) == ["ended"]
    assert held(client) == []


def test_a_second_signal_ends_the_grace_period(endpoints: str, client: Client) -> None:
    stubborn = JOB.replace("input()", "time.sleep(3600)")
    with Program(endpoints, BLOCKING, stubborn, RUN) as program:
        assert program.read_line() == "working"
        program.process.terminate()
        assert program.read_line() == "stopping"
        time.sleep(REPEAT_S)  # an earlier signal would count as a copy of the first
        program.process.terminate()
        assert program.finish() == ["job 'mailer' is still running at the end of its grace period"]
    assert held(client) == ["mailer"], "its thread never ended"


CHILD_OF_A_JOB = """
    @client.singleton("mailer")
    def mailer():
        if not os.fork():
            signal.raise_signal(signal.SIGTERM)
            os._exit(0)
        print(os.waitstatus_to_exitcode(os.wait()[1]))
"""


def test_sigterm_still_ends_the_child_of_a_job(endpoints: str, client: Client) -> None:
    with Program(endpoints, BLOCKING, CHILD_OF_A_JOB, RUN) as program:
        assert program.read_line() == str(-signal.SIGTERM)
        program.process.terminate()
        assert program.finish() == []


SIGNAL_IN_A_JOB = """
    client.singleton("mailer", ttl=3600)(lambda: signal.raise_signal(signal.SIGTERM))
"""


def test_a_handler_that_exits_in_the_greenlet_of_a_job_ends_the_program(
    endpoints: str, client: Client
) -> None:
    with Program(endpoints, PATCH, BLOCKING, SIGNAL_IN_A_JOB, OWN_HANDLER, START) as program:
        program.finish(7)
    assert held(client) == []


FORK = """
    parent = os.getpid()
    beats = []

    @client.singleton("mailer", ttl=3600)
    def mailer(run):
        if os.getpid() != parent:
            print("in the child")
        while not beats or run.sleep(0.001):
            beats.append(os.getpid())

    def wait_for_beat():
        while os.getpid() not in beats:
            time.sleep(0.01)

    def note_end():
        print("stopped in the", "parent" if os.getpid() == parent else "child")

    client.add_hook(lambda _: (stack := contextlib.ExitStack(), stack.callback(note_end))[0])
    client.start()
    wait_for_beat()
    if os.fork():
        while client.jobs.list()[0].workers < 2:
            time.sleep(0.01)
        client.close()
        os.wait()
    else:
        client.start()
        wait_for_beat()
"""


@pytest.mark.parametrize("patch", ["", PATCH], ids=["threads", "gevent"])
def test_a_running_job_stays_with_the_parent_of_a_fork(
    patch: str, endpoints: str, client: Client
) -> None:
    with Program(endpoints, patch, BLOCKING, "import contextlib", FORK) as program:
        assert program.finish() == ["stopped in the parent", "in the child", "stopped in the child"]
    assert held(client) == []


KEEP = """
    def acquire():
        client.lock("daemon, acquired", ttl=3600).acquire()
        with client.lock("daemon, in a block", ttl=3600):
            inside.set()
            time.sleep(3600)

    inside = threading.Event()
    threading.Thread(target=acquire, daemon=True).start()
    threading.Thread(target=client.lock("ended", ttl=3600).acquire).start()
    client.lock("main", ttl=3600).acquire()
    inside.wait()
    input()
"""


def test_an_exit_releases_the_locks_that_no_thread_uses(endpoints: str, client: Client) -> None:
    with Program(endpoints, BLOCKING, KEEP) as program:
        wait_until(lambda: len(held(client)) == 4)
        program.send_line()
        assert program.finish() == []
    assert held(client) == ["daemon, acquired", "daemon, in a block"]


def busy_scheduler() -> mock.Mock:
    """A scheduler whose jobs use all of their grace period."""
    stopped = asyncio.Event()

    async def stop(grace_s: float) -> None:
        await asyncio.sleep(grace_s)
        stopped.set()

    return mock.Mock(run=lambda _: stopped.wait(), stop=stop)


@pytest.mark.parametrize(("cancellations", "ends_at"), [(1, 9), (2, 2)])
@simulate(seeds=1)
async def test_one_cancellation_begins_the_grace_period_and_another_ends_it(
    world: World, cancellations: int, ends_at: float
) -> None:
    running = asyncio.create_task(GracefulShutdown(busy_scheduler(), 8).run())
    for _ in range(cancellations):
        await asyncio.sleep(1)
        running.cancel()
    await asyncio.wait({running}, timeout=60)
    assert (running.cancelled(), round(world.now), len(asyncio.all_tasks())) == (True, ends_at, 1)


def test_an_error_of_the_scheduler_is_raised() -> None:
    scheduler = mock.Mock(run=mock.AsyncMock(side_effect=Unavailable("closed")))
    with pytest.raises(Unavailable):
        asyncio.run(GracefulShutdown(scheduler, 0).run_until_signal())


@pytest.mark.parametrize("is_side_task", [False, True])
@pytest.mark.parametrize("by_signal", [False, True])
def test_a_signal_is_raised_again_only_for_the_other_tasks_of_a_program(
    is_side_task: bool, by_signal: bool
) -> None:
    async def main() -> None:
        async def run(_: float) -> None:
            if by_signal:
                raise_signal(signal.SIGINT)

        running = GracefulShutdown(mock.AsyncMock(run=run), 0).run_until_signal()
        await (asyncio.create_task(running) if is_side_task else running)

    raise_signal = signal.raise_signal
    handler = signal.signal(signal.SIGINT, signal.default_int_handler)
    try:
        with mock.patch.object(signal, "raise_signal") as raised_again:
            asyncio.run(main())
    finally:
        signal.signal(signal.SIGINT, handler)
    assert raised_again.called == (is_side_task and by_signal)
