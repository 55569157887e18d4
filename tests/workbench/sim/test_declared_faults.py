"""Checker and simulator agree on a user's file: the world defines which faults are possible."""

from pathlib import Path

import pytest

from quorate.cli import run
from quorate.kernel import Actor, Network, World, at_rest
from quorate.workbench.sim import Faults

WORLDS = """
from quorate.kernel import *


class Letter(Message, frozen=True):
    number: int


class Sender(Actor):
    again: bool

    def on_start(self, ctx: Context, recovered: bool) -> None:
        ctx.send("reader", Letter(1))
        ctx.send("reader", Letter(2))
        if self.again:
            ctx.set_timer("again", 100)

    def on_timer(self, ctx: Context, timer: str) -> None:
        self.on_start(ctx, False)


class Reader(Actor):
    read: tuple[int, ...] = ()

    def on_letter(self, ctx: Context, src: NodeId, m: Letter) -> None:
        if self.read.count(m.number) < 2:
            self.read = (*self.read, m.number)


class Diary(Reader):
    read: Stable[tuple[int, ...]] = ()


def says(state: GlobalState, test: object) -> bool:
    return all(test(reader.read) for reader in state.roles(Reader))


def world(network: Network, crashes: int, again: bool, keeps: bool) -> World:
    reader = Diary("reader") if keeps else Reader("reader")
    return World(
        processes=(Sender("sender", again), reader),
        properties=(PROPERTY,),
        network=network,
        crashes=crashes,
    )
"""
PROPERTIES_BY_NAME = {
    "all arrives": "eventually('p', lambda v: says(v, lambda read: {*read} == {1, 2}), True)",
    "in order": "always('p', lambda v: says(v, lambda read: [*read] == sorted(read)), None, True)",
    "once": "always('p', lambda v: says(v, lambda read: len(read) == len({*read})), None, True)",
    "rests well": "at_rest('p', lambda v: says(v, lambda read: len(read) >= 2), True)",
}


@pytest.mark.parametrize(
    ("checked", "network", "crashes", "again", "keeps", "holds"),
    [
        ("all arrives", "set", 0, False, False, False),
        ("all arrives", "set", 0, True, False, True),
        ("all arrives", "multiset", 0, False, False, True),
        ("all arrives", "fifo", 0, False, False, True),
        ("all arrives", "fifo", 1, False, False, False),
        ("all arrives", "set", 1, True, True, True),
        ("all arrives", "rounds", 0, False, False, True),
        ("in order", "set", 0, False, False, False),
        ("in order", "multiset", 0, False, False, False),
        ("in order", "fifo", 0, False, False, True),
        ("once", "set", 0, False, False, False),
        ("once", "multiset", 0, False, False, True),
        ("once", "multiset", 1, False, True, False),  # the sender crashes, and sends again
        ("rests well", "fifo", 0, False, False, True),
        ("rests well", "fifo", 1, False, False, False),  # the sender stops permanently
        ("rests well", "set", 1, False, True, False),
    ],
)
def test_checker_and_simulator_agree(
    tmp_path: Path,
    checked: str,
    network: str,
    crashes: int,
    again: bool,
    keeps: bool,
    holds: bool,
) -> None:
    file = tmp_path / "letters.py"
    file.write_text(WORLDS.replace("PROPERTY", PROPERTIES_BY_NAME[checked]))
    settings = {"network": network, "crashes": crashes, "again": again, "keeps": keeps}
    words = [str(file), *(f"--set={name}={value}" for name, value in settings.items())]
    codes = run(["check", *words]), run(["simulate", *words, "--seeds=60", "--no-shrink"])
    assert codes == ((0, 0) if holds else (1, 1))


@pytest.mark.parametrize("network", list(Network))
def test_no_node_crashes_if_the_world_allows_none(network: Network) -> None:
    rests = at_rest("rests", lambda state: True)
    calm = World(processes=(Actor("a"),), properties=(rests,), network=network)
    assert not any(Faults.swarm(seed, calm, as_declared=True).crashes for seed in range(50))
