"""Runs over many seeds repeat exactly, and failures are reported, shrunk and repeated."""

import asyncio
import os
import random
import re
import subprocess
import sys
import threading
import time
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import pytest

from quorate.errors import UsageError
from support.host_programs import ask, echo
from support.simulator import Failed, World, run_seed, simulate

ROOT = Path(__file__).parents[2]
SEEDS = 2
DIGESTS = f"""
from functools import partial
from support.simulator import run_seed
from campaigns.seeded_faults import scenario
from quorate._platform import files

# A replica whose disk was damaged sends its inode numbers, which the real file system chooses.
numbers, identity = {{}}, files.identity
files.identity = lambda fd: str(numbers.setdefault(identity(fd), len(numbers)))
print(*(run_seed(partial(scenario, faults_s=4.0), seed).digest for seed in range({SEEDS})))
"""


async def patient(world: World) -> int:
    """Ask until ten answers have arrived, whatever happens."""
    world.host("server").run(echo)
    world.random_faults(["server", "client"], 60, ("crash", "pause", "partition"))
    answers = 0
    while answers < 10:
        try:
            async with asyncio.timeout(2):
                answers += len(await world.host("client").run(ask, "server", 1))
        except OSError, TimeoutError:
            pass
        await asyncio.sleep(1)
    return answers


async def hasty(world: World) -> None:
    """Ask a server, and fail if it is killed meanwhile."""
    world.host("server").run(echo)
    world.random_faults(["server"], 60, ("crash", "pause", "clock jump"))
    await asyncio.sleep(0.1)
    assert b"" not in await world.host("client").run(ask, "server", 60, 1.0)


def test_a_single_host_may_be_named_without_a_list() -> None:
    async def scenario(world: World) -> set[tuple[str, str]]:
        world.host("server").run(echo)
        world.random_faults("server", 60, "pause")
        world.partition("server", "scenario")
        return {(fault.host, fault.kind) for fault in world.faults}

    assert run_seed(scenario, 1).result == {("server", "pause")}


def test_a_coroutine_may_run_a_simulation_and_continue() -> None:
    async def scenario(world: World) -> None:
        await world.host("a").run(asyncio.sleep, 5)

    async def main() -> None:
        async with asyncio.timeout(10):
            assert [run.error for run in simulate(scenario, seeds=2)] == [None, None]
            await asyncio.sleep(0.001)

    asyncio.run(main())


def test_seeds_run_in_several_threads_as_they_do_alone() -> None:
    async def program() -> float:
        began = time.monotonic()
        for _ in range(100):
            await asyncio.sleep(random.random())
        return time.monotonic() - began

    async def scenario(world: World) -> float:
        return await world.host("a").run(program)

    def result(seed: int) -> float | None:
        return run_seed(scenario, seed).result

    alone, clock = [result(seed) for seed in range(8)], time.monotonic
    with ThreadPoolExecutor(4) as pool:
        assert list(pool.map(result, range(8))) == alone
    assert time.monotonic is clock


def test_a_simulation_within_another_is_rejected_with_a_clear_message() -> None:
    async def scenario(world: World) -> None:
        run_seed(scenario, 1)

    assert isinstance(run_seed(scenario, 1).error, UsageError)


def test_a_cancelled_scenario_is_reported_as_failed_with_its_seed() -> None:
    async def cancelled(world: World) -> None:
        raise asyncio.CancelledError

    with pytest.raises(Failed, match="seed 0 "):
        simulate(cancelled, seeds=2)


def test_a_failure_names_the_faults_that_cause_it_and_repeats(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    with pytest.raises(Failed) as failed:
        simulate(hasty, seeds=20)
    text = str(failed.value)
    assert "Connection reset" in text
    assert len(re.findall(r" \d+: (crash|pause|clock jump)", text.partition("happened")[0])) == 1
    [again] = re.findall(r"QUORATE_SEED=(\d+:\d+) ", text)
    monkeypatch.setenv("QUORATE_SEED", again)
    with pytest.raises(Failed, match="Connection reset") as repeated:
        simulate(hasty, seeds=0)
    assert str(repeated.value).splitlines()[-5:] == text.splitlines()[-5:]


@pytest.mark.nightly("False")
@pytest.mark.parametrize("in_group", [False, True])
def test_a_shrunk_run_fails_for_the_same_reason(in_group: bool) -> None:
    async def judge(world: World) -> None:
        assert not world.counts["crash"], "killed"
        assert not world.counts["pause"], "paused"

    async def scenario(world: World) -> None:
        world.host("a").run(asyncio.sleep, 100)
        world.random_faults("a", 60, ("crash", "pause"))
        await asyncio.sleep(60)
        if not in_group:
            await judge(world)
        async with asyncio.TaskGroup() as group:
            group.create_task(judge(world))

    for seed in range(2):
        with pytest.raises(Failed, match=r"AssertionError: killed|ExceptionGroup") as failed:
            simulate(scenario, seeds=[seed])
        assert re.search(r"cause it:\n.* crash .*\nwhat happened", str(failed.value))


@simulate(seeds=5)
async def test_a_scenario_is_a_test(world: World, tmp_path: Path) -> None:
    """Its other parameters are fixtures."""
    assert tmp_path.exists()
    assert await patient(world) == 10


class TestMethods:
    @simulate(seeds=1)
    async def test_a_method_is_a_test_as_well(self, world: World, tmp_path: Path) -> None:
        assert isinstance(self, TestMethods)
        assert world.host("a")
        assert tmp_path.exists()


def _compute() -> None:
    while True:
        pass


LOCK = threading.Lock()  # created before the simulation


@pytest.mark.parametrize("blocks", [_compute, LOCK.acquire])
def test_a_program_that_blocks_its_loop_is_found(
    blocks: Callable[[], object], monkeypatch: pytest.MonkeyPatch
) -> None:
    async def scenario(world: World) -> None:
        async def program() -> None:
            await asyncio.sleep(1)
            with LOCK:
                blocks()

        world.host("a").run(program)
        await asyncio.sleep(10)

    monkeypatch.setattr("support.simulator.watchdog.BLOCKED_S", 0.05)
    error = run_seed(scenario, 1).error
    assert re.match(r"a at 1\.\d+ s: a program blocks its event loop at .*test_camp", str(error))


def test_a_failure_is_reported_in_time_although_not_all_faults_were_tried(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    runs = []

    async def scenario(world: World) -> None:
        runs.append(world)
        world.random_faults(["a", "b"], 60)
        raise ValueError

    monkeypatch.setattr("support.simulator.shrinker.SHRINK_S", -1)
    with pytest.raises(Failed, match="faults"):
        simulate(scenario, seeds=1)
    assert len(runs) == 1


def test_leaving_out_a_fault_does_not_change_the_others() -> None:
    every = run_seed(patient, 1)
    some = run_seed(patient, 1, frozenset({1}))
    assert every.faults == some.faults
    assert sum(some.counts.values()) <= 1


def test_a_seed_gives_the_same_run_in_every_process() -> None:
    paths = os.pathsep.join([str(ROOT / "src"), str(ROOT / "tests")])
    processes = [
        subprocess.Popen(
            [sys.executable, "-c", DIGESTS],
            env={**os.environ, "PYTHONHASHSEED": hash_seed, "PYTHONPATH": paths},
            stdout=subprocess.PIPE,
            text=True,
        )
        for hash_seed in ("0", "4711")
    ]
    [digests] = {process.communicate()[0] for process in processes}
    assert len(set(digests.split())) == SEEDS


def test_a_failure_raised_by_pytest_also_names_its_seed() -> None:
    async def scenario(world: World) -> None:
        await asyncio.sleep(1)
        pytest.fail("no answer")

    with pytest.raises(Failed, match=r"seed 7 .* 1\.00 s: Failed: no answer"):
        simulate(scenario, seeds=[7])


def test_the_command_that_repeats_a_run_sets_the_hash_seed(monkeypatch: pytest.MonkeyPatch) -> None:
    async def scenario(world: World) -> None:
        raise ValueError

    monkeypatch.setenv("PYTHONHASHSEED", "5")
    with pytest.raises(Failed, match="QUORATE_SEED=0 PYTHONHASHSEED=5 python -m pytest"):
        simulate(scenario, seeds=1)


class TestOfAClass:
    @simulate(seeds=1)
    async def test_a_method_can_be_a_scenario(self, world: World, tmp_path: Path) -> None:
        assert isinstance(self, TestOfAClass)
        assert (world.now, tmp_path.exists()) == (0, True)


def test_an_expected_failure_is_not_reported_as_a_failed_seed() -> None:
    async def scenario(world: World) -> None:
        pytest.xfail("some day")

    with pytest.raises(pytest.xfail.Exception):
        simulate(scenario, seeds=1)


def test_a_decorator_without_parentheses_is_reported(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.delenv("PYTEST_CURRENT_TEST")  # as while pytest collects tests
    with pytest.raises(UsageError, match=r"`@simulate\(\)`"):

        @simulate
        async def test_that_pytest_would_not_find(world: World) -> None:
            pass


def test_an_endless_scenario_is_reported_with_the_place_where_it_waits() -> None:
    async def scenario(world: World) -> None:
        await world.host("server").run(echo)

    line = scenario.__code__.co_firstlineno + 1
    with pytest.raises(Failed, match=rf"test_campaigns\.py:{line}\n"):
        simulate(scenario, seeds=1)


def test_using_caplog_for_simulated_programs_says_what_to_use_instead() -> None:
    async def scenario(world: World, caplog: pytest.LogCaptureFixture) -> None:
        assert not caplog.records  # whatever a program logs

    async def detailed(world: World, caplog: pytest.LogCaptureFixture) -> None:
        caplog.set_level("INFO")  # for world.events

    with pytest.raises(UsageError, match=r"world\.events"):
        simulate()(scenario)
    assert callable(simulate()(detailed))


def test_faults_of_an_unknown_kind_are_rejected_with_a_list_of_all_kinds() -> None:
    async def scenario(world: World) -> None:
        world.random_faults(["a", "b"], 10, ["flood"])

    with pytest.raises(Failed, match=r"'flood'.*pause, crash, "):
        simulate(scenario, seeds=1)


def test_faults_of_an_unknown_host_are_rejected() -> None:
    async def scenario(world: World) -> None:
        world.host("server").run(asyncio.sleep, 10)
        world.random_faults(["sever"], 10, ["pause"])
        await asyncio.sleep(10)

    with pytest.raises(Failed, match=": sever\n"):
        simulate(scenario, seeds=1)
