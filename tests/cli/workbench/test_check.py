"""`quorate check`."""

from collections.abc import Callable
from pathlib import Path
from typing import Any

import msgspec
import pytest

import quorate.cli.workbench.check_mutants as mutants_module
from quorate.cli import BAD_ARGUMENTS
from quorate.protocols import build_world, names
from quorate.workbench.mutants import find_mutants
from support.cli.runner import Quorate

SMALL = ("check", "paxos", "--set", "proposers=1")


def test_if_all_properties_hold_the_exit_code_is_0(quorate: Quorate) -> None:
    code, out, err = quorate(*SMALL)
    assert (code, err) == (0, "")
    assert "agreement               always       holds" in out
    assert max(map(len, out.splitlines())) <= 80


def test_the_report_says_what_the_bounds_leave_out(quorate: Quorate) -> None:
    code, out, _ = quorate("check", "lease")
    said = " ".join(out.split())
    assert code == 0
    assert "beyond the bounds: each client stops after attempt 1; time ends" in said
    assert "open, which the exit code does not count" in said


def test_check_can_print_json(quorate: Quorate) -> None:
    data = msgspec.json.decode(quorate(*SMALL, "--json")[1])
    assert {"distinct", "transitions", "depth", "seconds", "properties"} <= set(data)
    assert data["properties"][0]["verdict"] == "holds"


@pytest.mark.parametrize("bound", [("--states-max", 5), ("--depth-max", 2)])
def test_if_a_bound_cuts_the_search_off_the_exit_code_is_2(quorate: Quorate, bound: tuple) -> None:
    code, out, _ = quorate(*SMALL, *bound)
    assert code == 2
    assert "cut off at" in out
    assert ("too many states" in out) == ("--reduce" in out) == (bound[0] == "--states-max")


def test_endless_resending_on_a_lossless_network_is_reported(
    quorate: Quorate, tmp_path: Path
) -> None:
    file = tmp_path / "again.py"
    file.write_text(
        """
from quorate.kernel import Actor, Message, Network, World

class Knock(Message, frozen=True):
    pass

class Guest(Actor):
    def on_start(self, ctx, recovered):
        self.on_timer(ctx, "again")

    def on_timer(self, ctx, timer):
        ctx.send("host", Knock())
        ctx.set_timer("again", 100)

class Host(Actor):
    has_heard: bool = False

    def on_knock(self, ctx, src, m: Knock):
        self.has_heard = True

def world():
    return World(processes=(Guest("guest"), Host("host")), properties=(), network=Network.FIFO)
"""
    )
    code, out, _ = quorate("check", file, "--depth-max", 60)
    assert code == 2
    assert "the messages on their way to host keep growing" in " ".join(out.split())
    assert "--network set keeps only one copy" in " ".join(out.split())
    assert quorate("check", file, "--network", "set")[0] == 0


def test_the_network_and_crashes_of_a_check_can_be_chosen(quorate: Quorate) -> None:
    # Success is reported repeatedly, so the search never ends on a network that loses nothing.
    chosen = ("--network", "fifo", "--crashes", 1, "--states-max", 50)
    data = msgspec.json.decode(quorate(*SMALL, *chosen, "--json")[1])
    assert (data["network"], data["crashes"]) == ("fifo", 1)


def test_a_trace_that_cannot_be_written_is_rejected_before_the_search(
    quorate: Quorate, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.delattr("quorate.cli.workbench.check_world.check")
    for path in (tmp_path / "no" / "trace.json", tmp_path):
        code, _, err = quorate("check", "paxos", "--mutant", "quorum_too_small", "--trace", path)
        assert code == BAD_ARGUMENTS
        assert str(path) in err


@pytest.fixture
def only(monkeypatch: pytest.MonkeyPatch) -> Callable[..., None]:
    """Replaces the mutants of a protocol by a single one, with some fields changed."""

    def keep(protocol: str, name: str, **fields: Any) -> None:
        (mutant,) = [m for m in find_mutants(protocol) if m.name == name]
        mutant = msgspec.structs.replace(mutant, **fields)
        monkeypatch.setattr(
            mutants_module, "find_mutants", lambda p: (mutant,) if p == protocol else ()
        )

    return keep


@pytest.mark.nightly
def test_mutants_of_every_protocol_are_in_one_table(
    quorate: Quorate, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("quorate.cli.workbench.check_mutants.SEEDS_MAX", 1)
    code, out, _ = quorate("check", "--mutants", "--depth-max", 2, "--json")
    listed = {(row["protocol"], row["mutant"]) for row in msgspec.json.decode(out)}
    assert listed == {(m.protocol, m.name) for name in names() for m in find_mutants(name)}
    assert code in (1, 2)


def test_a_mutant_is_caught_by_the_expected_property(
    quorate: Quorate, only: Callable[..., None]
) -> None:
    only("paxos", "quorum_too_small")
    code, out, _ = quorate("check", "paxos", "--mutants")
    assert code == 0
    assert "14 steps" in out
    assert "1 of 1 caught by the expected property" in out
    only("paxos", "quorum_too_small", breaks="validity")
    assert quorate("check", "--mutants", "--json")[0] == 1


def test_a_mutant_that_breaks_nothing_survives(quorate: Quorate, only: Callable[..., None]) -> None:
    only("multi_paxos", "quorum_too_small", world=lambda: build_world("paxos", "small"))
    code, out, _ = quorate("check", "multi_paxos", "--mutants")
    assert code == 1
    assert "nothing" in out


def test_a_mutant_is_unknown_if_the_search_was_cut_off(
    quorate: Quorate, only: Callable[..., None]
) -> None:
    only("paxos", "quorum_too_small")
    code, out, _ = quorate("check", "paxos", "--mutants", "--depth-max", 2)
    assert code == 2
    assert "unknown: depth 2" in out


def test_a_mutant_is_unknown_if_its_property_was_not_judged(
    quorate: Quorate, only: Callable[..., None]
) -> None:
    only("byzantine_generals", "has_no_default_order")
    code, out, _ = quorate("check", "byzantine_generals", "--mutants", "--reduce", "--json")
    assert code == 2
    assert "not judged with reduction" in out


def test_a_mutant_that_only_simulation_finds_is_searched_with_seeds(
    quorate: Quorate, only: Callable[..., None]
) -> None:
    only("two_phase_commit", "does_not_resend_decision")
    code, out, _ = quorate("check", "two_phase_commit", "--mutants", "--json")
    (row,) = msgspec.json.decode(out)
    assert (code, row["by"], row["violated"]) == (0, "seeds of the simulator", "AC5 termination")
    command = (
        "simulate",
        "two_phase_commit",
        "--mutant",
        "does_not_resend_decision",
        "--seed",
        row["seed"],
    )
    assert quorate(*command)[0] == 1
