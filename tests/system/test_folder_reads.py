"""Reads of an object in a folder, on real processes, while the server or the folder fails."""

import bisect
import contextlib
import itertools
import shutil
from pathlib import Path
from typing import NamedTuple

import pytest

from campaigns.counting import server_of, stop_server
from quorate import Client, WritesLost
from support.client.programs import Program
from support.recipes.bank import Bank
from support.servers.process import ProcessFault, is_alive
from support.waiting import HANG_S, wait_until

WORKER = f"""
import dataclasses, random, select, sys, time, quorate

@dataclasses.dataclass
class Counter:
    count: int = 0
    @quorate.command
    def add(self) -> int:
        self.count += 1
        return self.count

counter = quorate.Client(timeout={HANG_S}).replicated("counter", Counter, refresh_interval=60)
while not select.select([sys.stdin], [], [], random.uniform(0, 2 * DELAY_S))[0]:
    is_call, began = random.random() < CALL_SHARE, time.monotonic_ns()
    count = counter.call(Counter.add) if is_call else counter.read(lambda it: it.count)
    print("step", time.monotonic_ns(), began, int(is_call), count)
"""


class Step(NamedTuple):
    ended: int
    began: int
    is_call: int
    result: int


def steps_in(lines: list[str]) -> list[Step]:
    return [Step(*map(int, line.split()[1:])) for line in lines if line.startswith("step ")]


def check_linearizable(history: list[Step]) -> None:
    """The results of a counter fix the order of its steps, which must agree with real time."""
    history.sort()
    calls = sorted(step.result for step in history if step.is_call)
    highest = [0, *itertools.accumulate((step.result for step in history), max)]
    assert calls == list(range(1, highest[-1] + 1))
    for step in history:
        earlier = bisect.bisect_left(history, step.began, key=lambda it: it.ended)
        assert step.result >= highest[earlier] + step.is_call, step


def test_calls_and_reads_are_linearizable_while_the_server_fails(folder: Path) -> None:
    """Two processes call and read, and two only read, one of them rarely. With a refresh interval
    of 60 s, copies lag until they ask. Each fault follows 300 further calls, so the last server
    replays about 1,200. A frozen server is replaced after 2 s, during which reads may go on."""
    history: list[Step] = []

    def await_calls(count: int) -> None:
        goal = max((step.result for step in history), default=0) + count
        while not history or history[-1].result < goal:
            line = workers[0].read_line()
            assert line is not None
            history.extend(steps_in([line]))

    with contextlib.ExitStack() as stack:
        workers = [
            stack.enter_context(Program(folder, f"CALL_SHARE, DELAY_S = {mix}", WORKER))
            for mix in [(0.5, 0.001), (0.1, 0.001), (0, 0.001), (0, 0.1)]
        ]
        for fault in ProcessFault.KILL, ProcessFault.PAUSE, None, ProcessFault.KILL:
            await_calls(300)
            server = wait_until(lambda: server_of(folder))
            if fault is None:
                stop_server(folder, 0)
            else:
                fault.strike(server)
            wait_until(lambda old=server: server_of(folder) not in (0, old))
        await_calls(300)
        for worker in workers:
            worker.send_line()
            history += steps_in(worker.finish())
    check_linearizable(history)


@pytest.mark.parametrize("is_replaced", [False, True])
def test_a_read_reports_a_deleted_or_replaced_folder(folder: Path, is_replaced: bool) -> None:
    """The replacement is a copy of the folder from before the second deposit."""
    with Client(folder, timeout=HANG_S) as client:
        bank = client.replicated("bank", Bank)
        bank.call(Bank.deposit, "ada", 1)
        assert bank.read(Bank.balance, "ada") == 1
        server, sockets = server_of(folder), shutil.ignore_patterns("socket", "alive")
        copy = shutil.copytree(folder, folder.with_name("copy"), ignore=sockets)
        bank.call(Bank.deposit, "ada", 1)
        former = folder.rename(folder.with_name("former"))
        if is_replaced:
            copy.rename(folder)
        shutil.rmtree(former)
        wait_until(lambda: not is_alive(server))
        with pytest.raises(WritesLost):
            bank.read(Bank.balance, "ada")
