"""Ordinary asyncio programs behave as usual on simulated hosts."""

import asyncio
import inspect
import logging
import logging.config
import os
import platform
import queue
import random
import signal
import socket
import sys
import threading
import time
from collections.abc import AsyncIterator, Callable, Coroutine
from concurrent.futures import ThreadPoolExecutor
from functools import partial
from pathlib import Path
from typing import Any
from urllib.request import urlopen

import pytest

from quorate import AsyncClient, Unavailable
from quorate.errors import UsageError
from support.host_programs import here, run
from support.simulator import SimulationError, World
from support.simulator.programs import Program


async def _tasks() -> set[asyncio.Future[int]]:
    async def work(number: int) -> int:
        return number

    return {asyncio.create_task(work(number)) for number in range(50)}


async def _calls() -> set[asyncio.Future[int]]:
    loop = asyncio.get_running_loop()
    return {loop.run_in_executor(None, int, number) for number in range(50)}


def _futures(make: Callable[[int], asyncio.Future[Any]]) -> Any:
    async def begin() -> set[asyncio.Future[Any]]:
        return {make(number) for number in range(50)}

    return begin


def _settled(future: asyncio.Future[int], number: int) -> asyncio.Future[int]:
    future.set_result(number)
    assert isinstance(future, asyncio.Future)
    return future


def test_as_completed_starts_coroutines_in_the_order_given() -> None:
    async def scenario(world: World) -> list[int]:
        async def work(number: int) -> int:
            return number

        works = [work(number) for number in range(50)]
        random.shuffle(order := list(range(50)))
        answers = [await each for each in asyncio.as_completed([works[at] for at in order])]
        return [order.index(answer) for answer in answers]

    assert run(scenario) == list(range(50))


@pytest.mark.parametrize(
    "begin",
    [
        _tasks,
        _calls,
        _futures(lambda n: _settled(asyncio.get_running_loop().create_future(), n)),
        _futures(lambda n: _settled(asyncio.Future[int](), n)),
        _futures(lambda n: asyncio.Task(asyncio.sleep(0, n))),
        _futures(lambda n: asyncio.gather(asyncio.sleep(0, n))),
        _futures(lambda n: asyncio.shield(asyncio.sleep(0, n))),
    ],
)
def test_futures_in_a_set_have_the_same_order_in_every_run(
    begin: Callable[[], Coroutine[object, object, set[asyncio.Future[int]]]],
) -> None:
    async def scenario(world: World) -> list[int]:
        async def program() -> list[int]:
            done, _ = await asyncio.wait(await begin())
            return [future.result() for future in done]

        return await world.host("a").run(program)

    assert run(scenario) == run(scenario)


def test_every_host_has_its_own_name() -> None:
    async def scenario(world: World) -> list[object]:
        def names() -> set[str]:
            return {socket.gethostname(), platform.node(), os.uname().nodename}

        return [await here(world, name, names) for name in ("a", "b")]

    assert run(scenario) == [{"a"}, {"b"}]


def test_what_a_program_logs_does_not_depend_on_the_previous_run() -> None:
    async def scenario(world: World) -> list[str]:
        for name in ("program", None):
            logger = logging.getLogger(name)
            logger.info("early")
            logger.setLevel(logging.INFO)
            logger.info("late")
        return [event.what for event in world.events]

    logging.getLogger("program")
    assert run(scenario) == run(scenario) == ["info: late"] * 2


def test_a_logger_created_by_a_program_has_one_handler_in_the_next_run_too() -> None:
    async def scenario(world: World) -> int:
        logger = logging.getLogger("made by the program")
        logger.addHandler(logging.NullHandler())
        return len(logger.handlers)

    assert [run(scenario), run(scenario)] == [1, 1]


def test_loggers_disabled_by_a_program_are_restored_after_the_run() -> None:
    async def scenario(world: World) -> bool:
        logging.config.dictConfig({"version": 1})
        return logging.getLogger("program").disabled

    logging.getLogger("program")
    assert run(scenario)
    assert not logging.getLogger("program").disabled


def test_a_server_may_use_its_own_socket() -> None:
    async def scenario(world: World) -> bytes:
        async def answer(_: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
            writer.write(socket.getfqdn().encode())
            writer.close()

        async def program() -> bytes:
            sock = socket.create_server(("", 80))  # already listens; asyncio calls listen again
            sock.set_inheritable(True)
            async with await asyncio.start_server(answer, sock=sock):
                reader, _ = await asyncio.open_connection(socket.gethostname(), 80)
                return await reader.read()

        return await world.host("a").run(program)

    assert run(scenario) == b"a"


def test_a_server_that_raises_the_signal_it_caught_ends_only_its_own_process() -> None:
    async def scenario(world: World) -> bool:
        async def program() -> None:
            told = asyncio.Event()
            former = signal.signal(signal.SIGTERM, lambda *_: told.set())
            await told.wait()
            signal.signal(signal.SIGTERM, former)
            signal.raise_signal(signal.SIGTERM)

        world.host("a").run(program)
        await asyncio.sleep(1)
        world.host("a").terminate()
        await asyncio.sleep(1)
        return world.host("a").running

    seen: list[int] = []  # by the real process that runs the tests
    former = signal.signal(signal.SIGTERM, lambda number, _: seen.append(number))
    try:
        assert not run(scenario)
    finally:
        signal.signal(signal.SIGTERM, former)
    assert not seen


@pytest.mark.parametrize("restart_s", [None, 5.0])
def test_a_program_that_exits_on_a_signal_cleans_up(restart_s: float | None) -> None:
    async def scenario(world: World) -> list[str]:
        seen: list[str] = []

        async def program() -> None:
            seen.append("begins")
            signal.signal(signal.SIGTERM, lambda *_: sys.exit(0))
            try:
                await asyncio.sleep(1000)
            finally:
                await asyncio.sleep(1)
                seen.append("cleans up")

        world.host("a").restart_s = restart_s
        world.host("a").run(program)
        await asyncio.sleep(1)
        world.host("a").terminate()
        await asyncio.sleep(10)
        return list(seen)

    assert run(scenario) == ["begins", "cleans up", *["begins"] * bool(restart_s)]


def test_thread_pools_work_as_usual() -> None:
    async def scenario(world: World) -> tuple[list[int], int, float]:
        async def program() -> tuple[list[int], int, float]:
            own, began = threading.local(), time.monotonic()
            pool = ThreadPoolExecutor(initializer=setattr, initargs=(own, "one", 1))
            sleeps = asyncio.wrap_future(pool.submit(time.sleep, 3))
            await asyncio.sleep(1)  # not delayed by the thread's sleep
            awake = time.monotonic() - began
            await sleeps
            later = await asyncio.get_running_loop().run_in_executor(pool, lambda: own.one)
            return list(pool.map(abs, [-1, -2])), later, awake

        return await world.host("a").run(program)

    assert run(scenario) == ([1, 2], 1, pytest.approx(1, abs=0.01))


def test_a_program_may_change_its_directory() -> None:
    async def scenario(world: World) -> None:
        await here(world, "a", lambda: os.chdir(world.host("a").directory))

    before = Path.cwd()
    run(scenario)
    assert Path.cwd() == before


def test_a_task_that_is_created_while_the_run_ends_is_closed() -> None:
    cleanup = asyncio.sleep(1)

    async def program() -> None:
        try:
            await asyncio.Event().wait()
        finally:
            await asyncio.create_task(cleanup)

    async def scenario(world: World) -> None:
        world.host("a").run(program)
        await asyncio.sleep(1)

    run(scenario)
    assert inspect.getcoroutinestate(cleanup) == inspect.CORO_CLOSED


def test_a_program_that_ends_closes_its_generators_and_waits_for_its_threads() -> None:
    async def scenario(world: World) -> set[str]:
        seen, kept = set[str](), list[AsyncIterator[int]]()

        async def numbers() -> AsyncIterator[int]:
            try:
                yield 1
            finally:
                await asyncio.sleep(1)
                seen.add("generator")

        async def program() -> None:
            kept.append(numbers())
            await anext(kept[0])
            asyncio.get_running_loop().run_in_executor(None, seen.add, "thread")

        await world.host("a").run(program)
        return set(seen)

    assert run(scenario) == {"generator", "thread"}


def test_a_pool_runs_as_many_calls_at_once_as_it_has_threads() -> None:
    async def scenario(world: World) -> float:
        async def program() -> float:
            began = time.monotonic()
            with ThreadPoolExecutor(2) as pool:
                calls = [asyncio.wrap_future(pool.submit(time.sleep, s)) for s in (3, 1, 1, 4)]
            await asyncio.gather(*calls)
            return time.monotonic() - began

        return await world.host("a").run(program)

    assert run(scenario) == pytest.approx(6, abs=0.01)


def test_a_pool_that_was_shut_down_accepts_no_more_calls() -> None:
    async def scenario(world: World) -> None:
        async def program() -> None:
            with ThreadPoolExecutor() as pool:
                pass
            for call in (pool.submit, partial(asyncio.get_running_loop().run_in_executor, pool)):
                with pytest.raises(RuntimeError, match="after shutdown"):
                    call(int)

        await world.host("a").run(program)

    run(scenario)


def _wait_for_the_loop(loop: asyncio.AbstractEventLoop) -> None:
    asyncio.run_coroutine_threadsafe(asyncio.sleep(0), loop).result(5)


def _take_twice(_: asyncio.AbstractEventLoop) -> None:
    with (lock := threading.Lock()):
        lock.acquire(timeout=0.01)


@pytest.mark.parametrize(
    ("call", "says"),
    [
        (lambda _: threading.Thread(target=int).start(), "only the threads of asyncio"),
        (lambda _: queue.Queue[int]().get(timeout=5), r"wait.*loop"),
        (_wait_for_the_loop, r"wait.*loop"),
        (_take_twice, r"wait.*loop"),
    ],
)
def test_threads_that_would_wait_forever_are_rejected_with_a_clear_message(
    call: Callable[[asyncio.AbstractEventLoop], object], says: str
) -> None:
    async def scenario(world: World) -> None:
        async def program() -> None:
            await asyncio.to_thread(call, asyncio.get_running_loop())

        await world.host("a").run(program)

    with pytest.raises(UsageError, match=says):
        run(scenario)


def test_a_thread_that_polls_is_rejected_with_a_clear_message() -> None:
    async def scenario(world: World) -> None:
        over = threading.Event()

        def ask() -> None:
            while not over.is_set():
                time.sleep(1)

        async def program() -> None:
            asking = asyncio.create_task(asyncio.to_thread(ask))
            await asyncio.sleep(5)
            over.set()
            await asking

        await world.host("a").run(program)

    with pytest.raises(SimulationError, match=r"wait.*loop"):
        run(scenario)


def test_threads_of_the_real_process_use_its_clocks() -> None:
    async def scenario(world: World) -> float:
        async def program() -> float:
            began = time.monotonic()
            asks.set()
            while not answers:  # blocks this host while the other thread asks
                pass
            return time.monotonic() - began

        return await world.host("a").run(program)

    def other() -> None:
        asks.wait()
        time.sleep(0.001)
        answers.append(time.time())

    asks, answers = threading.Event(), list[float]()
    began, thread = time.time(), threading.Thread(target=other)
    thread.start()
    assert run(scenario) == 0
    thread.join()
    assert answers[0] >= began


async def _read_a_pipe() -> None:
    with open(os.devnull, "rb") as pipe:
        asyncio.get_running_loop().add_reader(pipe, print)


@pytest.mark.parametrize(
    ("program", "says"),
    [
        (lambda: asyncio.to_thread(urlopen, "http://a/"), "a simulated socket cannot block"),
        (lambda: asyncio.start_unix_server(print, "socket"), "IPv4"),
        (lambda: asyncio.start_server(print, "::", 80), "IPv4|could not bind"),
        (_read_a_pipe, "supports only simulated sockets"),
    ],
)
def test_unsupported_features_are_named(program: Program[object], says: str) -> None:
    async def scenario(world: World) -> None:
        await world.host("a").run(program)

    with pytest.raises((NotImplementedError, OSError), match=says):
        run(scenario)


def test_a_client_in_a_module_continues_after_its_process_was_killed() -> None:
    client = AsyncClient("n1:7001", timeout=1)

    async def scenario(world: World) -> list[str]:
        answers: list[str] = []

        async def program() -> None:
            with pytest.raises(Unavailable) as refused:
                await client.get("key")
            answers.append(str(refused.value))
            await asyncio.sleep(10)

        world.host("n1")
        world.host("a").run(program)
        await asyncio.sleep(5)
        world.host("a").crash()
        world.host("a").restart()
        await asyncio.sleep(5)
        return answers

    first, second = run(scenario)
    assert "another event loop" not in second
    assert first[:10] == second[:10]
