"""Processes and threads of simulated hosts."""

import asyncio
import gc
import logging
import os
import signal
import socket
import sys
import time
import warnings
from collections.abc import AsyncIterator
from concurrent.futures import ThreadPoolExecutor
from typing import Any

import pytest

from support.host_programs import run
from support.simulator import SimulationError, World


def test_an_hour_takes_no_real_time() -> None:
    async def scenario(world: World) -> float:
        await asyncio.sleep(3000)
        return world.now

    began = time.monotonic()
    assert run(scenario) == pytest.approx(3000, abs=0.01)
    assert time.monotonic() - began < 3000


def test_a_killed_process_stops_at_once_and_its_program_can_start_again() -> None:
    async def scenario(world: World) -> list[str]:
        seen: list[str] = []

        async def program() -> None:
            seen.append("begins")
            try:
                await asyncio.sleep(10)
                seen.append("ends")
            finally:
                seen.append("cleans up")

        host = world.host("a")
        ended = host.run(program)
        await asyncio.sleep(5)
        host.crash()
        await asyncio.sleep(20)
        assert not host.running
        assert not ended.done()
        host.restart()
        await ended
        return list(seen)

    assert run(scenario) == ["begins", "begins", "ends", "cleans up"]


def test_a_resumed_process_catches_up_on_what_was_due() -> None:
    async def scenario(world: World) -> float:
        async def program() -> float:
            await asyncio.sleep(1)
            return world.now

        host = world.host("a")
        ended = host.run(program)
        await asyncio.sleep(0.5)
        host.pause()
        await asyncio.sleep(60)
        host.resume()
        return await ended

    assert run(scenario) == pytest.approx(60.5, abs=0.01)


def test_a_program_that_blocks_delays_only_its_own_host() -> None:
    async def scenario(world: World) -> list[tuple[str, int]]:
        seen: list[tuple[str, int]] = []

        async def ticks(name: str, blocks: bool) -> None:
            for _ in range(3):
                await asyncio.sleep(1)
                seen.append((name, round(world.now)))
                if blocks:
                    time.sleep(3)

        await asyncio.gather(*(world.host(n).run(ticks, n, n == "b") for n in "ab"))
        return seen

    assert [at for name, at in run(scenario) if name == "a"] == [1, 2, 3]
    assert [at for name, at in run(scenario) if name == "b"] == [1, 5, 9]


def test_threads_of_a_pool_run_concurrently_with_the_loop() -> None:
    async def scenario(world: World) -> tuple[float, int, float]:
        async def program() -> tuple[float, int, float]:
            work = asyncio.create_task(asyncio.to_thread(time.sleep, 5))
            await asyncio.sleep(1)
            meanwhile = world.now
            await work
            with pytest.raises(ZeroDivisionError):
                await asyncio.to_thread(lambda: 1 // 0)
            return meanwhile, await asyncio.to_thread(int, "7"), world.now

        return await world.host("a").run(program)

    assert run(scenario) == (pytest.approx(1, abs=0.01), 7, pytest.approx(5, abs=0.01))


def test_a_signal_reaches_its_handler_or_ends_the_process() -> None:
    async def scenario(world: World) -> tuple[str, bool]:
        async def program() -> str:
            told: asyncio.Future[str] = asyncio.get_running_loop().create_future()
            asyncio.get_running_loop().add_signal_handler(signal.SIGTERM, told.set_result, "bye")
            return await told

        ended = world.host("a").run(program)
        world.host("b").run(asyncio.sleep, 100)
        await asyncio.sleep(1)
        world.host("a").terminate()
        world.host("b").terminate()
        return await ended, world.host("b").running

    assert run(scenario) == ("bye", False)


def test_each_host_has_its_own_signal_handlers() -> None:
    async def scenario(world: World) -> list[int]:
        seen: list[int] = []

        async def program() -> None:
            signal.signal(signal.SIGTERM, lambda number, _: seen.append(number))
            await asyncio.sleep(10)
            signal.signal(signal.SIGTERM, signal.SIG_IGN)
            await asyncio.sleep(10)

        ended = world.host("a").run(program)
        for _ in range(2):
            await asyncio.sleep(6)
            world.host("a").terminate()
        await ended
        return seen

    former = signal.getsignal(signal.SIGTERM)
    assert run(scenario) == [signal.SIGTERM]
    assert signal.getsignal(signal.SIGTERM) is former


def test_a_signal_handler_can_be_restored() -> None:
    async def scenario(world: World) -> Any:
        async def program() -> Any:
            signal.signal(signal.SIGTERM, signal.SIG_IGN)
            former = signal.signal(signal.SIGTERM, signal.SIG_DFL)
            signal.signal(signal.SIGTERM, former)
            os.kill(os.getpid(), signal.SIGTERM)
            await asyncio.sleep(1)
            return former

        return await world.host("a").run(program)

    assert run(scenario) is signal.SIG_IGN


@pytest.mark.parametrize("in_thread", [False, True])
def test_a_program_that_exits_at_once_ends_only_its_own_process(in_thread: bool) -> None:
    async def scenario(world: World) -> int:
        starts = 0

        async def program() -> int:
            nonlocal starts
            starts += 1
            if starts == 1:
                await asyncio.to_thread(os._exit, 1) if in_thread else os._exit(1)
            return starts

        world.host("a").restart_s = 5.0
        return await world.host("a").run(program)

    assert run(scenario) == 2


def test_a_process_that_exits_is_restarted_by_the_service_manager() -> None:
    async def scenario(world: World) -> int:
        starts = 0

        async def program() -> int:
            nonlocal starts
            starts += 1
            await asyncio.sleep(1)
            if starts < 3:
                sys.exit("the disk is full")
            return starts

        world.host("a").restart_s = 5.0
        return await world.host("a").run(program)

    assert run(scenario) == 3


def test_an_unhandled_error_names_the_host_and_the_time() -> None:
    async def scenario(world: World) -> None:
        async def program() -> None:
            await asyncio.sleep(2)
            raise ValueError("no such thing")

        world.host("a").run(program)
        await asyncio.sleep(10)

    with pytest.raises(SimulationError, match=r"a at 2\.\d+ s: .*ValueError: no such thing"):
        run(scenario)


def test_sockets_are_instances_of_the_standard_class() -> None:
    async def scenario(world: World) -> bool:
        with socket.socket() as one:
            one.settimeout(0)
            return isinstance(one, socket.socket)

    assert run(scenario)


def test_running_another_program_on_a_host_is_rejected() -> None:
    async def scenario(world: World) -> None:
        await asyncio.create_subprocess_exec("true")

    with pytest.raises(NotImplementedError, match="subprocesses"):
        run(scenario)


def test_unfinished_generators_clean_up_on_their_own_host() -> None:
    async def scenario(world: World) -> list[str]:
        seen: list[str] = []

        async def numbers() -> AsyncIterator[int]:
            try:
                yield 1
            finally:
                await asyncio.sleep(1)
                seen.append("closed")

        async def program() -> None:
            async for _ in numbers():
                break
            await asyncio.sleep(2)

        await world.host("a").run(program)
        return seen

    assert run(scenario) == ["closed"]


def test_a_signal_to_a_simulated_process_reaches_no_real_process() -> None:
    async def scenario(world: World) -> tuple[str, bool]:
        async def program() -> str:
            told: asyncio.Future[str] = asyncio.get_running_loop().create_future()
            asyncio.get_running_loop().add_signal_handler(signal.SIGTERM, told.set_result, "bye")
            os.kill(os.getpid(), 0)
            with pytest.raises(ProcessLookupError):
                os.kill(os.getppid(), 0)
            os.kill(os.getpid(), signal.SIGTERM)
            return await told

        async def end() -> None:
            os.kill(os.getpid(), signal.SIGKILL)
            went_on.append(True)

        world.host("b").run(end)
        return await world.host("a").run(program), world.host("b").running

    went_on: list[bool] = []
    assert run(scenario) == ("bye", False)
    assert not went_on


def test_a_service_manager_starts_nothing_on_a_host_without_power() -> None:
    async def scenario(world: World) -> tuple[bool, bool]:
        async def program() -> None:
            await asyncio.sleep(1)
            sys.exit("the disk is full")

        host = world.host("a")
        host.restart_s = 5.0
        host.run(program)
        await asyncio.sleep(2)
        host.lose_power()
        await asyncio.sleep(60)
        return host.powered, host.running

    assert run(scenario) == (False, False)


@pytest.mark.parametrize(("programs", "exits"), [(1, False), (1, True), (2, False)])
def test_tasks_that_programs_leave_running_are_cancelled_and_clean_up(
    programs: int, exits: bool
) -> None:
    async def scenario(world: World) -> list[str]:
        seen: list[str] = []

        async def work() -> None:
            try:
                await asyncio.sleep(100)
            finally:
                await asyncio.sleep(1)
                seen.append("cleaned up")

        async def program() -> None:
            task = asyncio.create_task(work())
            await asyncio.sleep(1)
            assert not task.done()
            if exits:
                sys.exit("enough")

        for _ in range(programs):
            world.host("a").run(program)
        await asyncio.sleep(10)
        assert not world.host("a").running
        return list(seen)

    assert run(scenario) == ["cleaned up"] * programs


def test_a_server_can_end_while_clients_are_connected() -> None:
    async def scenario(world: World) -> bytes:
        async def handle(reader: asyncio.StreamReader, _: asyncio.StreamWriter) -> None:
            await reader.read()

        async def serve() -> None:
            await asyncio.start_server(handle, port=80)
            await asyncio.sleep(10)

        world.host("a").run(serve)
        await asyncio.sleep(1)
        reader, writer = await asyncio.open_connection("a", 80)
        left = await reader.read()
        writer.close()
        return left

    assert run(scenario) == b""


def test_calls_from_a_thread_arrive_at_the_time_they_are_made() -> None:
    async def scenario(world: World) -> list[float]:
        seen: list[float] = []

        async def program() -> None:
            tell = asyncio.get_running_loop().call_soon_threadsafe

            def work() -> None:
                for _ in range(2):
                    time.sleep(5)
                    tell(lambda: seen.append(round(world.now)))

            working = asyncio.create_task(asyncio.to_thread(work))
            await asyncio.sleep(1)
            await working

        await world.host("a").run(program)
        return seen

    assert run(scenario) == [5, 10]


@pytest.mark.parametrize("default", [False, True])
def test_a_pool_with_one_thread_runs_one_call_after_another(default: bool) -> None:
    async def scenario(world: World) -> list[tuple[int, int]]:
        seen: list[tuple[int, int]] = []

        async def program() -> None:
            loop, pool = asyncio.get_running_loop(), ThreadPoolExecutor(1)
            if default:
                loop.set_default_executor(pool)

            async def work(number: int) -> None:
                await loop.run_in_executor(None if default else pool, time.sleep, 5 - number)
                seen.append((number, round(world.now)))

            await asyncio.gather(*(work(number) for number in range(3)))
            await loop.shutdown_default_executor()

        await world.host("a").run(program)
        return seen

    assert run(scenario) == [(0, 5), (1, 9), (2, 12)]


def test_a_program_continues_after_a_logging_error() -> None:
    async def scenario(world: World) -> str:
        logging.getLogger("program").warning("%d rows", "no")
        return world.events[-1].what

    assert run(scenario).startswith("warning: %d rows (")


def test_a_task_that_a_killed_process_would_have_created_causes_no_warning() -> None:
    async def program() -> None:
        loop = asyncio.get_running_loop()
        try:
            await asyncio.Event().wait()
        finally:
            loop.create_task(asyncio.sleep(0))  # noqa: RUF006

    async def scenario(world: World) -> None:
        world.host("a").run(program)
        await asyncio.sleep(1)
        world.host("a").crash()

    with warnings.catch_warnings(record=True) as caught:
        warnings.simplefilter("always")
        run(scenario)
        gc.collect()
    assert [str(each.message) for each in caught if "'sleep'" in str(each.message)] == []
