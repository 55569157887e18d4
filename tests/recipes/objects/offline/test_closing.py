"""What happens to calls when a program with an offline directory ends."""

import asyncio
import contextlib
import threading
import traceback
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Any
from unittest import mock

import pytest

import quorate
from quorate.recipes.objects.offline.journal import CallJournal
from support.recipes.bank import Bank
from support.recipes.simulated_stores import standing_in_for_etcd
from support.simulator import World, simulate, start_service
from support.system.simulated import ENDPOINTS, ETCD_PORT, NAMES
from support.waiting import HANG_S

ETCD = "etcd://" + ",".join(f"{name}:{ETCD_PORT}" for name in NAMES)


async def deposit_and_exit(world: World, where: Any, *, closes_object: bool = True) -> float:
    """Run a program that makes one tentative call. Returns how long it took."""
    began_at, directory = world.now, world.host("scenario").directory / "offline"
    async with quorate.AsyncClient(where) as client:
        bank = client.replicated("bank", Bank, offline_directory=directory)
        async with bank if closes_object else contextlib.nullcontext():
            await bank.call_tentative(Bank.deposit, "ada", 1)
    return world.now - began_at


@pytest.mark.parametrize(
    ("where", "delay_s", "closes_object"),
    [(ENDPOINTS, 0.01, True), (ENDPOINTS, 0.01, False), (ENDPOINTS, 0.2, True), (ETCD, 0.01, True)],
)
@simulate(seeds=1)
async def test_a_short_program_sends_its_calls(
    world: World, where: Any, delay_s: float, closes_object: bool
) -> None:
    """From its second run on, the program has saved its call before its client has connected."""
    start_service(world, etcd=True)
    await asyncio.sleep(2)
    for name in NAMES:
        world.link("scenario", name).delay(delay_s, delay_s)
    with standing_in_for_etcd() if where is ETCD else contextlib.nullcontext():
        for _ in range(3):
            await deposit_and_exit(world, where, closes_object=closes_object)
        async with quorate.AsyncClient(where) as client:
            assert await client.replicated("bank", Bank).read(Bank.balance, "ada") == 3


@pytest.mark.parametrize("where", [ENDPOINTS, ETCD], ids=["native", "etcd"])
@pytest.mark.parametrize(("is_silent", "limit_s"), [(False, 0.2), (True, 1.6)])
@simulate(seeds=1)
async def test_a_short_program_without_a_network_exits_quickly(
    world: World, where: Any, is_silent: bool, limit_s: float
) -> None:
    """Each connection fails at once, or its packets are dropped. The client's timeout is 5 s."""
    start_service(world, etcd=True)
    with standing_in_for_etcd() if where is ETCD else contextlib.nullcontext():
        await deposit_and_exit(world, where)
        if is_silent:
            world.host("scenario").isolate()
        else:
            where = "etcd://nowhere" if where is ETCD else "nowhere:1"
        assert await deposit_and_exit(world, where) < limit_s


@pytest.mark.parametrize(
    ("method", "arguments"), [("call", ()), ("call_tentative", ()), ("call_idempotent", ("key",))]
)
def test_a_call_that_a_close_interrupts_is_not_reported_as_failed(
    tmp_path: Path, method: str, arguments: tuple[str, ...]
) -> None:
    """The call has taken effect, and is waiting for the directory's disk when another thread closes
    the client. RequestFailed would make the program repeat the call."""
    flush, is_waiting = CallJournal.flush, threading.Event()

    async def flush_slowly(journal: CallJournal) -> None:
        await flush(journal)
        if any(frame.name == method for frame in traceback.extract_stack()):
            is_waiting.set()
            await asyncio.Event().wait()

    with quorate.LocalCluster(tmp_path / "store", nodes=1, port=0) as cluster:
        with (
            quorate.Client(cluster.endpoints, timeout=HANG_S) as client,
            ThreadPoolExecutor() as pool,
        ):
            bank = client.replicated("bank", Bank, offline_directory=tmp_path / "offline")
            bank.call(Bank.deposit, "ada", 1)
            with mock.patch.object(CallJournal, "flush", flush_slowly):
                call = pool.submit(getattr(bank, method), *arguments, Bank.deposit, "ada", 1)
                assert is_waiting.wait(HANG_S)
                client.close()
                assert isinstance(call.exception(), quorate.OutcomeUnknown)
            with pytest.raises(quorate.Unavailable):  # this call never begins
                getattr(bank, method)(*arguments, Bank.deposit, "ada", 1)
        with quorate.Client(cluster.endpoints, timeout=HANG_S) as client:
            bank = client.replicated("bank", Bank, offline_directory=tmp_path / "offline")
            assert bank.read(Bank.balance, "ada") == 2
