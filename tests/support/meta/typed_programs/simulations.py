"""The tests of a program, on simulated hosts and on real processes."""

from __future__ import annotations

import asyncio
from pathlib import Path
from typing import assert_type

import quorate
from quorate.testing import (
    Fault,
    FaultKind,
    FaultyCluster,
    SeedRun,
    World,
    run_seed,
    simulate,
    start_service,
)


async def visit(endpoints: list[str]) -> int:
    async with quorate.AsyncClient(endpoints) as client:
        return await client.update("visits", lambda n: n + 1, default=0)


async def scenario(world: World) -> int:
    endpoints = start_service(world)
    worker = world.host("worker")
    assert_type(worker.directory, Path)
    worker.restart_s = 1
    worker.disk.slow(0.01, 0.1)
    worker.clocks.jump(3600)
    world.link("n1", "n2").delay(0.05, 0.2)
    world.random_faults(["worker"], for_s=10, kinds=[FaultKind.CRASH, "pause"])
    assert_type(world.faults, list[Fault])
    return await assert_type(worker.run(visit, endpoints), asyncio.Future[int])


@simulate(seeds=10)
async def test_with_a_fixture(world: World, tmp_path: Path) -> None:
    assert await scenario(world) > 0


def test_by_seeds() -> None:
    assert_type(simulate(scenario, seeds=range(5)), list[SeedRun[int]])
    assert_type(run_seed(scenario, 0).result, int | None)


def test_on_processes(tmp_path: Path) -> None:
    with FaultyCluster(tmp_path) as cluster, cluster.client(timeout=30) as client:
        with cluster.partition(cluster.leader()), cluster.pause("n1"):
            assert_type(client, quorate.Client)
        cluster.crash("leader")


def mistakes(world: World) -> None:
    world.host("worker").run(visit, 7001)  # rejected
    world.random_faults(["worker"])  # rejected
