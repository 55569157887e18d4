"""Many seeds: the result depends neither on the number of processes nor on their order."""

import subprocess
import sys
from concurrent.futures import BrokenExecutor, Executor, Future, ThreadPoolExecutor
from typing import Any

import msgspec
import pytest

from quorate.workbench.sim import simulate
from quorate.workbench.sim.campaigns import Campaign, Task, campaign, run_seeds
from quorate.workbench.sim.parallel import executor_for, spread

MUTANT = Task(
    protocol="multi_paxos",
    mutant="quorum_too_small",
    settings={"small": False},
    fault_settings={"heal_ms": 1},
)


def _outcome(result: Campaign) -> dict[str, Any]:
    data = msgspec.structs.asdict(result)
    del data["seconds"], data["cpu_seconds"]
    return data


def test_one_and_two_processes_give_the_same_result() -> None:
    task = Task(protocol="paxos", fault_settings={"unsafe_ms": 2_000})
    one = campaign(task, first=5, count=25)
    with executor_for(jobs=2) as executor:
        two = campaign(task, first=5, count=25, executor=executor)
    assert _outcome(one) == _outcome(two)
    assert (one.seeds, one.failures, one.bounded) == (25, (), 0)
    assert one.reached == ("decision is reachable",)
    assert one.steps > one.deliveries > 0


@pytest.mark.nightly
def test_a_campaign_may_stop_at_a_failure_and_stops_at_the_same_one_with_two_processes() -> None:
    one = campaign(MUTANT, first=0, count=200, stop_at_failure=True)
    with executor_for(jobs=2) as executor:
        two = campaign(MUTANT, first=0, count=200, executor=executor, stop_at_failure=True)
    assert _outcome(one) == _outcome(two)
    assert one.failures
    assert one.seeds < 200


def test_a_campaign_ends_early_if_no_run_ends() -> None:
    endless = campaign(Task(protocol="paxos", steps_max=5), first=0, count=200)
    assert (endless.seeds, endless.bounded, endless.interrupted) == (3, 3, False)


def test_a_few_unfinished_runs_do_not_end_a_campaign() -> None:
    """The limit cuts off about a fifth of the runs: more than three, but fewer than half."""
    task = Task(protocol="paxos", world="small", walks=False)
    lengths = sorted(run.steps for run in run_seeds(task, range(40)).runs)
    result = campaign(msgspec.structs.replace(task, steps_max=lengths[-8]), first=0, count=40)
    assert result.bounded > 3
    assert result.seeds == 40


def test_a_failure_can_be_run_again_by_its_seed() -> None:
    failure = campaign(MUTANT, first=0, count=50).failures[0]
    assert run_seeds(MUTANT, [failure.seed]).runs == (failure,)
    assert MUTANT.command(failure.seed) == (
        "quorate simulate multi_paxos --seed "
        f"{failure.seed} --mutant quorum_too_small --set small=False --set heal_ms=1"
    )


@pytest.mark.parametrize(
    ("task", "command"),
    [
        (Task(protocol="paxos"), "quorate simulate paxos --seed 3"),
        (
            Task(protocol="paxos", world="small", settings={"rounds": 2}, swarm=False),
            "quorate simulate paxos --seed 3 --world small --set rounds=2 --calm",
        ),
        (
            Task(protocol="paxos", fault_settings={"delay_us": (1, 2)}),
            "quorate simulate paxos --seed 3 --set delay_us=1,2",
        ),
    ],
)
def test_the_command_includes_all_settings(task: Task, command: str) -> None:
    assert task.command(3) == command


def test_progress_counts_seeds() -> None:
    seen: list[int] = []
    campaign(Task(protocol="paxos", world="small"), first=0, count=25, progress=seen.append)
    assert seen == [3, 10, 20, 25]


def test_a_calm_task_has_no_faults_but_those_set() -> None:
    calm = Task(protocol="paxos", swarm=False, fault_settings={"drop": "0.5"})
    assert calm.faults(1) == calm.faults(2)
    assert (calm.faults(1).drop, calm.faults(1).crash_rate) == (0.5, 0.0)


def test_a_task_can_be_sent_to_another_process() -> None:
    task = msgspec.json.decode(msgspec.json.encode(MUTANT), type=Task)
    assert task == MUTANT
    assert simulate.__module__ == "quorate.workbench.sim.single_run"


def test_an_interrupted_campaign_keeps_its_findings() -> None:
    def interrupt(done: int) -> None:
        if done == 30:
            raise KeyboardInterrupt

    task = Task(protocol="paxos", world="small")
    result = campaign(task, first=0, count=100, progress=interrupt)
    assert (result.asked, result.seeds, result.interrupted) == (100, 30, True)
    assert result.steps == campaign(task, first=0, count=30).steps


class Dying(Executor):
    """Behaves like a pool after one of its processes was killed."""

    def submit(self, function: Any, /, *work: Any, **_: Any) -> Future[Any]:
        future: Future[Any] = Future()
        if work[0][0] < 10:
            future.set_result(function(*work))
        else:
            future.set_exception(BrokenExecutor("terminated abruptly"))
        return future


def test_a_campaign_keeps_its_findings_if_a_process_is_killed() -> None:
    task = Task(protocol="paxos", world="small")
    result = campaign(task, first=0, count=100, executor=Dying())
    assert (result.asked, result.seeds, result.killed) == (100, 10, True)


class Apart(Exception):
    """An error that cannot be sent to another process, like many errors of users."""

    def __init__(self, one: int, other: int) -> None:
        super().__init__(f"{one} and {other}")


def fails(error: tuple[type[Exception], tuple[int, ...]]) -> None:
    kind, arguments = error
    raise kind(*arguments)


@pytest.mark.parametrize("error", [(KeyError, (1,)), (Apart, (1, 2))])
def test_an_error_in_another_process_shows_where_it_occurred(error: Any) -> None:
    with executor_for(jobs=2) as executor, pytest.raises(error[0]) as failure:
        list(spread(fails, [error], executor))
    assert failure.traceback[-1].name == "fails"


class WithoutFiles(Executor):
    """An executor whose workers fail at work that succeeds in this process."""

    def submit(self, *_: Any, **__: Any) -> Future[Any]:
        future: Future[Any] = Future()
        future.set_exception(FileNotFoundError("election.py"))
        return future


def test_work_that_fails_only_on_workers_is_run_here_with_one_warning(
    capsys: pytest.CaptureFixture[str],
) -> None:
    executor = WithoutFiles()
    assert [*spread(abs, [-1, -2], executor), *spread(abs, [-3], executor)] == [1, 2, 3]
    assert capsys.readouterr().err.count("A worker failed with FileNotFoundError: election.py") == 1


def test_closing_early_cancels_pending_work() -> None:
    with ThreadPoolExecutor(1) as pool:
        done: list[int] = []
        results = spread(done.append, range(1_000), pool)
        next(results)
        results.close()
    assert len(done) < 1_000


KILLED = """
import os, time
from quorate.workbench.sim.parallel import executor_for
with executor_for(2) as executor:
    print(executor.submit(os.getpid).result(), flush=True)
    os.kill(os.getpid(), 9)
"""


def test_worker_processes_end_with_their_killed_parent() -> None:
    with subprocess.Popen([sys.executable, "-c", KILLED], stdout=subprocess.PIPE) as parent:
        output, _ = parent.communicate(timeout=30)  # which the workers have open, too
    assert parent.returncode == -9
    assert int(output) != parent.pid
