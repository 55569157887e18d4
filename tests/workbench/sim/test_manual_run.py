"""A simulation that runs step by step, with faults on request."""

from __future__ import annotations

import doctest

import pytest

from quorate.errors import UsageError
from quorate.workbench.sim import Faults, Sandbox, manual_run, simulate
from support.workbench.sim.toys import HEADER, Clumsy, Counter, Got, Sender, world


def pings(count: int = 30) -> Sandbox:
    """A ping every 20 ms, from s to c."""
    return Sandbox(world(Sender("s", ("c",), count=count, every_ms=20), Counter("c")))


def test_the_examples_give_the_stated_results() -> None:
    failed, tried = doctest.testmod(manual_run)
    assert failed == 0
    assert tried > 20


def test_a_sandbox_shows_the_same_run_as_simulate() -> None:
    toys = world(Sender("s", ("c",), count=30, every_ms=20), Counter("c"))
    faults = Faults(drop=0.2, pause_rate=1.0, unsafe_ms=2_000)
    box = Sandbox(toys, seed=5, faults=faults)
    box.run(for_ms=2_000)
    trace = simulate(toys, seed=5, faults=faults, header=HEADER).trace
    assert trace is not None
    assert len(box.steps) > 30
    assert list(box.steps) == [record.line for record in trace.records][: len(box.steps)]


def test_links_stay_cut_until_they_are_healed() -> None:
    box = pings()
    box.partition("s", "c")
    box.partition("c", ("s",))
    box.run(for_ms=200)
    assert box.outputs(Got) == []
    box.heal()
    box.run(for_ms=200)
    assert box.outputs(Got)


def test_a_crashed_node_restarts_only_on_request() -> None:
    box = pings()
    for _ in range(2):
        box.crash("c")  # the second time, nothing is left to crash
    box.run(for_ms=10_000)
    assert box.outputs(Got) == []
    assert box.now_ms == 10_000
    box.restart("c")
    assert box.steps[-1].startswith("c restart")


def test_waiting_for_an_impossible_condition_ends() -> None:
    box = pings(count=3)
    assert not box.run_until(lambda: len(box.outputs(Got)) > 30, within_ms=5_000)
    assert box.now_ms == 5_000


def test_a_run_ends_with_the_step_that_violates_a_property() -> None:
    box = Sandbox(world(Sender("s", ("c",), every_ms=20), Clumsy("c")))
    box.run(for_ms=1_000)
    assert box.violated == "no step fails (c: KeyError: 1)"
    assert box.now_ms < 100


def test_an_unknown_node_is_named_with_the_known_ones() -> None:
    with pytest.raises(UsageError, match=r"s, c.*'x'"):
        pings().crash("x")


def test_a_crashed_node_stays_down_despite_earlier_faults() -> None:
    toys = world(Sender("s", ("c",), count=500, every_ms=20), Counter("c"), may_crash="c")
    box = Sandbox(toys, faults=Faults(crash_rate=2.0, mid_step=0.0, down_ms=(500, 500)))
    assert box.run_until(lambda: any("c crash" in step for step in box.steps[-2:]))
    before = len(box.steps)
    box.crash("c")
    box.run(for_ms=5_000)
    assert not any("c restart" in step for step in box.steps[before:])
