"""`quorate simulate`."""

import json
from pathlib import Path

import msgspec
import pytest

from quorate.cli import BAD_ARGUMENTS
from quorate.protocols import names
from quorate.workbench.sim import parallel
from support.cli.runner import Quorate, offered_command


def test_passing_seeds_exit_with_0_and_do_not_depend_on_the_number_of_jobs(
    quorate: Quorate,
) -> None:
    results = []
    for jobs in (1, 2):
        code, out, err = quorate("simulate", "paxos", "--seeds", 12, "--jobs", jobs, "--json")
        assert (code, err) == (0, "")
        data = msgspec.json.decode(out)
        del data["seconds"], data["cpu_seconds"]
        results.append(data)
    assert results[0] == results[1]
    assert results[0]["seeds"] == 12


@pytest.mark.parametrize("jobs", [1, 2])
def test_the_first_violation_ends_the_command(quorate: Quorate, jobs: int) -> None:
    """The protocol assumes reliable links, so it fails in every seed that loses all messages."""
    broken = ("simulate", "flooding_consensus", "--world=small", "--set=drop=1.0", "--no-shrink")
    code, out, _ = quorate(*broken, "--seeds", 100_000, "--jobs", jobs)
    assert (code, out.count("violates termination")) == (1, 1)
    assert "--keep-going" in out
    code, out, _ = quorate(*broken, "--seeds", 4, "--keep-going")
    assert (code, out.count("violates termination")) == (1, 4)
    assert "--keep-going" not in out


def test_settings_of_the_world_and_of_the_faults_are_distinguished(quorate: Quorate) -> None:
    code, out, _ = quorate(
        "simulate", "paxos", "--calm", "--seeds", 2, "--set", "proposers=1",
        "--set", "drop=1.0", "--set", "delay_us=10,20",
    )  # fmt: skip
    assert code == 0
    assert "2 seeds" in out


def test_a_failing_seed_is_reported_with_the_command_that_repeats_it(
    quorate: Quorate, tmp_path: Path
) -> None:
    broken = ("simulate", "flooding_consensus", "--world=small", "--set=drop=1.0")
    first = ("--seeds", 1, "--no-shrink", "--trace", tmp_path / "first.json")
    code, out, _ = quorate(*broken, *first)
    assert code == 1
    command = offered_command(out, "seed 0 violates termination of all")
    code, out, _ = quorate(*command, "--trace", tmp_path / "second.json")
    assert code == 1
    assert "Seed 0 violates termination" in out
    assert (tmp_path / "first.json").read_bytes() == (tmp_path / "second.json").read_bytes()
    assert quorate("replay", tmp_path / "first.json")[0] == 1


@pytest.mark.parametrize("command", [("simulate", "--seeds", 1), ("check", "--depth-max", 1)])
def test_it_is_reported_that_no_trace_is_written(
    quorate: Quorate, tmp_path: Path, command: tuple[object, ...]
) -> None:
    path = tmp_path / "t.html"
    _, _, err = quorate(*command, "two_generals", "--trace", path)
    assert not path.exists()
    assert str(path) in "".join(err.split())


@pytest.mark.parametrize("seeds", [("--seed", 13, "--shrink"), ("--seeds", 20)])
def test_the_trace_of_a_failing_seed_is_short(
    quorate: Quorate, tmp_path: Path, seeds: tuple[object, ...]
) -> None:
    path = tmp_path / "small.json"
    broken = ("simulate", "paxos", "--mutant", "quorum_too_small", *seeds)
    code, out, _ = quorate(*broken, "--trace", path)
    assert code == 1
    steps = int(out.partition("agreement is violated in ")[2].split()[0])
    assert steps <= 14  # the checker needs 14, including the starts of two nodes that do nothing
    assert "Faults that matter:" in out or "No fault is needed." in out
    assert all(len(line) <= 80 for line in out.splitlines() if "quorate" not in line)
    assert f"quorate replay {path}" in out
    assert "quorate replay" not in quorate(*broken, "--trace", tmp_path / "small.html")[1]
    code, out, _ = quorate("replay", path)
    assert code == 1
    assert f"All {steps} steps have the recorded results: agreement is violated" in out
    data = msgspec.json.decode(quorate(*broken, "--json")[1])
    assert data["shrunk"]["after"] == len(data["shrunk"]["steps"]) == steps


def test_a_run_that_cannot_be_shrunk_is_reported_completely(quorate: Quorate) -> None:
    slow = ("--set", "heal_ms=1", "--set", "unsafe_ms=1", "--set", "delay_us=900000,900000")
    code, out, err = quorate("simulate", "paxos", "--calm", *slow, "--seed", 0, "--shrink")
    assert code == 1
    assert "termination" in err.partition("not shrunk: ")[2]
    assert "Seed 0 violates termination" in out


@pytest.mark.nightly
def test_seeds_are_divided_over_all_protocols(quorate: Quorate) -> None:
    code, out, err = quorate("simulate", "--all", "--seeds", len(names()) + 1, "--json")
    assert (code, err) == (2, "")  # so few seeds do not reach every goal
    data = msgspec.json.decode(out)
    assert [row["seeds"] for row in data["rows"]] == [2] + [1] * (len(names()) - 1)
    assert [row["protocol"] for row in data["rows"]] == list(names())
    assert data["seeds"] == data["asked"] == len(names()) + 1
    assert data["deliveries"] == sum(row["deliveries"] for row in data["rows"])
    code, out, _ = quorate("simulate", "--all", "--seeds", 1, "--set", "heal_ms=0")
    assert "together" in out


@pytest.mark.nightly
def test_seeds_can_find_mutants(quorate: Quorate) -> None:
    code, out, _ = quorate("simulate", "reliable_link", "--mutants", "--seeds", 30)
    assert code in (0, 2)
    assert "delivers_duplicates" in out
    assert "found by seeds." in out
    assert all(len(line) <= 80 for line in out.splitlines())
    code, out, _ = quorate("simulate", "paxos", "--mutants", "--seeds", 1, "--json")
    assert code == 2
    rows = msgspec.json.decode(out)
    assert any(row["seed"] is None and row["command"] is None for row in rows)
    code, out, _ = quorate("simulate", "paxos", "--mutants", "--seeds", 1)
    assert code == 2
    assert "Only the model checker finds: paxos" in out


@pytest.mark.parametrize(
    "arguments",
    [
        (),
        ("paxos", "--all"),
        ("--all", "--world", "small"),
        ("--all", "--seed", 1),
        ("--all", "--mutants", "--set", "rounds=1"),
        ("paxos", "--mutants", "--calm"),
        ("nothing", "--mutants"),
        ("paxos", "--dask", "tcp://127.0.0.1:9"),
    ],
    ids=str,
)
def test_options_that_cannot_be_combined_are_rejected(
    quorate: Quorate, arguments: tuple[object, ...], monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(parallel, "CONNECT_S", 0.5)
    assert quorate("simulate", *arguments)[0] == BAD_ARGUMENTS


def test_local_processes_cannot_be_combined_with_a_dask_cluster(quorate: Quorate) -> None:
    code, _, err = quorate("simulate", "paxos", "--jobs", 2, "--dask", "tcp://127.0.0.1:9")
    assert code == BAD_ARGUMENTS
    assert "--jobs cannot be combined with --dask" in err


def test_a_default_or_a_negated_flag_conflicts_with_nothing(quorate: Quorate) -> None:
    """--scenario rejects --jobs and --shrink, but these forms of them ask for nothing."""
    assert quorate("simulate", "paxos", "--scenario", "list", "--jobs", 1, "--no-shrink")[0] == 0


def test_a_goal_that_no_seed_reaches_is_unknown(quorate: Quorate) -> None:
    code, out, _ = quorate(
        "simulate", "paxos", "--seeds", 1, "--set", "heal_ms=0", "--set", "unsafe_ms=0"
    )
    assert code in (1, 2)
    assert "no seed reached it" in out


def test_a_run_of_one_seed_can_be_printed_as_json(quorate: Quorate) -> None:
    data = msgspec.json.decode(quorate("simulate", "paxos", "--seed", 7, "--json")[1])
    assert (data["seed"], data["violated"]) == (7, None)
    assert data["command"] == "quorate simulate paxos --seed 7"


def test_waves_find_a_deep_bug_and_are_part_of_the_command_that_repeats_it(
    quorate: Quorate,
) -> None:
    broken = ("simulate", "paxos", "--mutant", "forgets_promise", "--set", "rounds=0", "--seed", 55)
    assert quorate(*broken)[0] == 0
    code, out, _ = quorate(*broken, "--waves")
    assert code == 1
    assert "--waves" in out.partition("Run it again:")[2]


@pytest.mark.parametrize(
    "words", [("paxos", "--calm"), ("flooding_consensus",), ("paxos", "--mutants"), ("--all",)]
)
def test_waves_are_rejected_where_they_would_not_run(
    quorate: Quorate, words: tuple[str, ...]
) -> None:
    code, _, err = quorate("simulate", *words, "--waves")
    assert code == BAD_ARGUMENTS
    assert "--waves" in err


@pytest.mark.parametrize(
    ("protocol", "leaders", "voters"),
    [("paxos", "p1, p2", "a1, a2, a3"), ("multi_paxos", "n1, n2, n3", "n1, n2, n3")],
)
def test_waves_print_the_roles_that_they_have_guessed(
    quorate: Quorate, protocol: str, leaders: str, voters: str
) -> None:
    _, out, _ = quorate("simulate", protocol, "--waves", "--seed", 0)
    text = " ".join(out.split())
    assert f"leaders ({leaders})" in text
    assert f"voters ({voters})" in text
    assert "check --reduce" in text


def test_the_guesses_of_waves_stay_out_of_json(quorate: Quorate) -> None:
    _, out, err = quorate("simulate", "paxos", "--waves", "--seed", 0, "--json")
    assert json.loads(out)["seed"] == 0
    assert "p1" in err


@pytest.mark.parametrize(
    ("short", "name"), [("2pc", "two_phase_commit"), ("3PC", "three_phase_commit")]
)
def test_the_commit_protocols_have_abbreviations(quorate: Quorate, short: str, name: str) -> None:
    for command, *options in (["show"], ["simulate", "--scenario", "list"]):
        assert quorate(command, short, *options)[:2] == (0, quorate(command, name, *options)[1])


def test_an_abbreviation_finds_the_mutants_of_its_protocol(quorate: Quorate) -> None:
    code, out, _ = quorate("check", "2pc", "--mutant", "aborts_while_prepared")
    assert (code, "AC1 agreement" in out) == (1, True)
