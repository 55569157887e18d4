"""The command line as its users see it: output, exit codes, and errors that help."""

from __future__ import annotations

import io
import re
import signal
import subprocess
import sys
from collections.abc import Callable
from pathlib import Path
from signal import SIGHUP, SIGINT, SIGTERM
from typing import Any

import msgspec
import pytest

import quorate.cli.workbench.mutants as mutants_module
import quorate.cli.workbench.protocols as protocols_module
import quorate.workbench.studies.cost as cost
from quorate.cli import BAD_ARGUMENTS, CRASH, INTERRUPTED, hang_detector, run, terminal
from quorate.kernel import UsageError
from quorate.protocols import build_world, find, names
from quorate.workbench import display
from quorate.workbench.mutants import find_mutants
from quorate.workbench.sim import parallel
from quorate.workbench.studies.cost import cost_rows
from quorate.workbench.traces.export import FORMATS

Quorate = Callable[..., tuple[int, str, str]]


@pytest.fixture
def quorate(capsys: pytest.CaptureFixture[str], monkeypatch: pytest.MonkeyPatch) -> Quorate:
    """Runs a command line, and returns its exit code and what it wrote to stdout and stderr."""
    monkeypatch.setenv("COLUMNS", "80")

    def call(*arguments: object) -> tuple[int, str, str]:
        code = run([str(argument) for argument in arguments])
        captured = capsys.readouterr()
        return code, captured.out, captured.err

    return call


def test_without_arguments_it_shows_its_help(quorate: Quorate) -> None:
    code, out, err = quorate()
    assert (code, err) == (0, "")
    assert out.startswith("Usage: quorate")


def test_the_version_is_that_of_the_package(quorate: Quorate) -> None:
    code, out, _ = quorate("--version")
    assert code == 0
    assert out.strip().count(".") == 2


def test_the_path_in_an_option_may_begin_with_a_tilde(
    quorate: Quorate, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("HOME", "/none")
    assert "cannot read /none/n1.toml" in quorate("serve", "--config=~/n1.toml")[2]


@pytest.mark.parametrize(
    ("arguments", "message"),
    [
        (("chek",), "No such command 'chek'. Did you mean 'check'?"),
        (("get", "a", "--endpoints", "http://host1:7001"), "is not an address; write host:port"),
        (("put", "", "1", "--endpoints", "127.0.0.1:1"), "a key has 1 to 4096 bytes, not 0"),
        (
            ("lock", "a", "--ttl", "inf", "--endpoints", "127.0.0.1:1", "--", "true"),
            "a lease lasts",
        ),
        (("status", "--endpoints", ""), "--endpoints is empty"),
        (("doctor", "--endpoints", " "), "--endpoints is empty"),
        (("lock", "a", "pg_dump", "-h", "db"), "Put -- before the command"),
        (("lock", "a", "rsync", "--timeout", "3"), "Put -- before the command"),
        (("lock", "a", "ls", "-la"), "Put -- before the command"),
        (("up", "--port", "0", "--dir", "/dev/null"), "cannot write to /dev/null: File exists"),
        (("check",), "name a protocol; quorate protocols lists them"),
        (("simulate", "paxos", "--seed", "0", "--seeds", "5"), "for many, not both"),
        (("simulate",), "name a protocol, or give --all, not both"),
        (("simulate",), "name a protocol, or give --all"),
        (("check", "paxo"), "there is no protocol 'paxo'. Did you mean paxos"),
        (("check", "PBFT"), "there is no protocol 'PBFT'. Did you mean pbft"),
        (("check", "bank.py", "--mutants"), "a mutant in a file of yours is a world of its own"),
        (("check", "paxos", "--world", "mian"), "there is no world 'mian'. Did you mean main?"),
        (("check", "paxos", "--mutant", "x"), "there is no mutant 'x'. There is: forgets_vote"),
        (
            ("check", "paxos", "--world", "small", "--mutant", "forgets_vote"),
            "mutant forgets_vote has a world of its own",
        ),
        (("check", "paxos", "--set", "proposer=1"), "Did you mean proposers?"),
        (("check", "paxos", "--set", "proposers=x"), "setting proposers: 'x' is not of type int"),
        (("check", "paxos", "--set", "proposers"), "--set takes NAME=VALUE, not 'proposers'"),
        (("check", "paxos", "--set", "rounds=1", "--set", "rounds=2"), "rounds is given twice"),
        (("check", "paxos", "--network", "bad"), "'bad' is not one of 'set', 'multiset', 'fifo'"),
        (
            ("check", "paxos", "--mutants", "--crashes", "1"),
            "--mutants checks each mutant in its own world",
        ),
        (
            ("simulate", "paxos", "--seed", "1", "--seeds", "2"),
            "give --seed or --scenario for one run",
        ),
        (("simulate", "paxos", "--set", "lost=1"), "There is: proposers=2, acceptors=3"),
        (("simulate", "paxos", "--set", "loss=x", "--seeds", "1"), "setting loss: 'x' is not"),
        (("check", "paxos", "--set", "rounds", "=", "1"), "--set NAME=VALUE, without spaces"),
        (("check", "paxos", "rounds=1"), "--set NAME=VALUE, without spaces"),
        (("check", "paxos", "--set", "rounds=1,proposers=1"), "give each setting its own --set"),
        (("check", "/"), "/ is a folder: name a file in it"),
        (("check", "no.such.file.py"), "there is no file"),
        (("simulate", "paxos", "--seeds", "0"), "--seeds"),
        (("show", "paxos", "--source", "--json"), "--source and --json cannot be combined"),
        (("replay", "no.such.file"), "cannot read no.such.file: No such file"),
    ],
)
def test_bad_arguments_are_named_with_advice(
    quorate: Quorate, arguments: tuple[str, ...], message: str
) -> None:
    code, out, err = quorate(*arguments)
    assert (code, out) == (BAD_ARGUMENTS, "")
    assert message in " ".join(err.split())


def test_up_does_not_end_with_its_terminal_under_nohup(quorate: Quorate) -> None:
    before = {number: signal.getsignal(number) for number in (SIGHUP, SIGINT, SIGTERM)}
    try:
        for handler in (signal.SIG_IGN, signal.SIG_DFL):
            signal.signal(SIGHUP, handler)
            quorate("up", "--dir", "/dev/null")
            assert (signal.getsignal(SIGHUP) == handler) is (handler == signal.SIG_IGN)
    finally:
        for number, former in before.items():
            signal.signal(number, former)


def explode(*_: Any) -> None:
    raise RuntimeError("boom")


def test_an_unexpected_error_is_one_line_and_shows_a_traceback_only_on_request(
    quorate: Quorate, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(protocols_module, "all_protocols", explode)
    code, _, err = quorate("protocols")
    assert code == CRASH
    assert "boom" in err
    assert "Traceback" not in err
    code, _, err = quorate("--debug", "protocols")
    assert code == CRASH
    assert "Traceback" in err


def interrupt(*_: Any) -> None:
    raise KeyboardInterrupt


ENDLESS = """
from quorate.kernel import Actor, World

class Endless(Actor):
    def on_start(self, ctx, recovered):
        while True:
            try:
                ctx.send("b", None)
            except Exception:
                pass

def world():
    return World(processes=(Endless("a"),), properties=())
"""


@pytest.mark.parametrize("command", ["check", "simulate"])
@pytest.mark.parametrize("does", ['ctx.send("b", None)', "__import__('time').sleep(9)"])
def test_a_handler_that_does_not_end_is_named(
    quorate: Quorate, monkeypatch: pytest.MonkeyPatch, tmp_path: Path, command: str, does: str
) -> None:
    monkeypatch.setattr(hang_detector, "LOOK_S", 0.02)
    (tmp_path / "endless.py").write_text(ENDLESS.replace('ctx.send("b", None)', does))
    code, _, err = quorate(command, tmp_path / "endless.py")
    assert code == BAD_ARGUMENTS
    assert "a call has not ended after 0.04 s in " in " ".join(err.split())
    assert err.split()[-1] == "on_start"


def test_a_handler_that_does_not_end_is_noticed_in_other_processes() -> None:
    with parallel.executor_for(2, begin=hang_detector.watch) as pool:
        assert pool is not None
        assert (
            pool.submit(signal.getitimer, signal.ITIMER_VIRTUAL).result()[1] == hang_detector.LOOK_S
        )


def test_an_interrupted_command_says_so(quorate: Quorate, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(protocols_module, "all_protocols", interrupt)
    code, _, err = quorate("protocols")
    assert (code, err.split()[-1]) == (INTERRUPTED, "interrupted")


def test_ctrl_c_ends_the_script_that_runs_a_command() -> None:
    """Shells continue after a command that exits by itself, whatever its exit code."""
    program = """
import os, signal
from quorate import cli
cli.load = lambda name: os.killpg(0, signal.SIGINT)  # as a terminal does
cli.main()"""
    script = f"{sys.executable} -c '{program}' protocols; echo gone on"
    ran = subprocess.run(["bash", "-c", script], capture_output=True, process_group=0, text=True)
    said = (ran.returncode, ran.stdout, ran.stderr)
    assert said == (-SIGINT, "", "quorate: interrupted\n")


def test_ctrl_c_while_a_command_is_loaded_shows_no_traceback() -> None:
    program = """
import signal, sys
from quorate.__main__ import main
class Finder:
    def find_spec(name, *_):
        if name == "quorate.cli":
            signal.raise_signal(signal.SIGINT)
sys.meta_path.insert(0, Finder)
main()"""
    ran = subprocess.run([sys.executable, "-c", program], capture_output=True)
    assert (ran.returncode, ran.stderr) == (-SIGINT, b"")


def test_the_protocols_are_listed(quorate: Quorate) -> None:
    code, out, _ = quorate("protocols")
    assert code == 0
    entries = [line for line in out.partition("\n\n")[0].splitlines() if line[2] != " "]
    assert [entry.split()[0] for entry in entries] == list(names())
    assert max(map(len, out.splitlines())) <= 80
    listed = msgspec.json.decode(quorate("protocols", "--json")[1])
    assert [each["name"] for each in listed] == list(names())
    paxos = next(each for each in listed if each["name"] == "paxos")
    assert "Paxos: Properties" in paxos["lecture"]
    assert all(each["model"] and each["quorum"] and each["cost"] for each in listed)


@pytest.mark.parametrize("name", names())
def test_a_protocol_is_shown_in_eighty_columns(quorate: Quorate, name: str) -> None:
    code, out, err = quorate("show", name)
    assert (code, err) == (0, "")
    assert max(map(len, out.splitlines())) <= 80
    assert "A failure-free run" in out
    assert "\x1b" not in out


def test_the_diagram_shows_every_delivery_up_to_the_last_decision(quorate: Quorate) -> None:
    out = quorate("show", "paxos")[1].partition("A failure-free run\n")[2]
    lines = out.partition("\n\n")[0].splitlines()
    assert lines[0].split() == ["step", "ms", "p1", "a1", "a2", "a3", "l1"]
    for name in ("Prepare", "Accept"):
        assert sum(bool(re.search(rf"\b{name}\b", line)) for line in lines) == 3
    assert lines[-1].endswith("● Decided(v1)")


def test_a_shown_run_says_what_it_cost(quorate: Quorate) -> None:
    said = " ".join(quorate("show", "two_phase_commit")[1].split())
    assert "costs 8 messages, 4 message delays, 4 forced writes, 3 write delays, as the" in said
    cost = msgspec.json.decode(quorate("show", "two_phase_commit", "--json")[1])["cost"]
    assert cost["messages"] == "3·participants - 1 - 2·colocated"


def test_costs_are_shown_beside_their_formulas(quorate: Quorate) -> None:
    code, out, _ = quorate("bench", "cost", "paxos")
    assert code == 0
    assert max(map(len, out.splitlines())) <= 80
    assert "acceptors=7 learners=5" in out
    rows = msgspec.json.decode(quorate("bench", "cost", "two_phase_commit", "--json")[1])["rows"]
    assert len(rows) == 7 * 2 * 5
    assert rows[-2] == {
        "protocol": "two_phase_commit",
        "participants": 8,
        "faults": 0,
        "colocated": True,
        "quantity": "write delays",
        "measured": 3,
        "formula": 3,
        "exception": 0,
        "settings": {"participants": 8, "colocated": True},
    }


def test_the_size_for_the_costs_of_all_protocols_can_be_chosen(
    quorate: Quorate, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(cost, "all_protocols", lambda: (find("paxos_commit"), find("lease")))
    monkeypatch.setattr(cost, "cost_rows", lambda _: ())
    code, out, _ = quorate("bench", "cost", "--participants", 3, "--faults", 3)
    assert code == 0
    assert max(map(len, out.splitlines())) <= 80
    lines = [line.split() for line in out.splitlines()]
    assert ["faster", "colocated", "20*", "3", "7", "3", "2"] in lines
    assert ["lease", "acceptors=3", "6", "2", "4", "2"] in lines


def test_a_cost_that_differs_from_its_formula_is_reported_and_fails(
    quorate: Quorate, monkeypatch: pytest.MonkeyPatch
) -> None:
    right = next(cost_rows(find("lease")))
    wrong = msgspec.structs.replace(right, formula=9)
    monkeypatch.setattr(cost, "cost_rows", lambda _: [wrong])
    code, out, _ = quorate("bench", "cost", "lease")
    assert code == 1
    assert "4, not 9" in out
    assert "1 differ from what the formula gives.\nlease acceptors=2: messages 4, not 9" in out


def test_a_trace_file_with_an_unknown_extension_is_refused(quorate: Quorate) -> None:
    code, out, err = quorate("simulate", "paxos", "--seed", 1, "--trace", "t.pdf")
    assert (code, out) == (BAD_ARGUMENTS, "")
    assert ".shiviz" in err


@pytest.mark.parametrize("end", FORMATS)
def test_every_command_that_has_a_trace_writes_it_in_each_format(
    quorate: Quorate, tmp_path: Path, end: str
) -> None:
    broken = ("check", "paxos", "--mutant", "quorum_too_small", "--trace")
    own, made, again = tmp_path / "t.json", tmp_path / f"a{end}", tmp_path / f"b{end}"
    code, out, _ = quorate(*broken, made)
    assert code == 1
    assert "quorate replay" not in out, "only Quorate's own format can be replayed"
    quorate(*broken, own)
    quorate("replay", own, "--trace", again)
    assert made.read_text() == again.read_text()
    quorate("simulate", "paxos", "--seed", 1, "--trace", made)
    assert made.read_text() != again.read_text()


@pytest.mark.parametrize(
    ("name", "files"),
    [("lease", ["lease.py"]), ("paxos", ["paxos/__init__.py", "paxos/roles.py"])],
)
def test_the_source_of_a_protocol_is_printed_unchanged(
    quorate: Quorate, name: str, files: list[str]
) -> None:
    folder = Path(__file__).parents[2] / "src" / "quorate" / "protocols"
    text = "\n\n".join((folder / file).read_text() for file in files)
    assert quorate("show", name, "--source")[1] == text


def test_show_can_print_json(quorate: Quorate) -> None:
    data = msgspec.json.decode(quorate("show", "paxos", "--json")[1])
    assert list(data["roles"]) == ["Proposer", "Acceptor", "Learner", "Latecomer"]
    assert {"name": "agreement", "kind": "always"} in data["properties"]
    assert data["worlds"]["main"]["proposers"] == 2
    assert "forgets_vote" in [mutant["name"] for mutant in data["mutants"]]


SMALL = ("check", "paxos", "--set", "proposers=1")


def test_if_all_properties_hold_the_exit_code_is_0(quorate: Quorate) -> None:
    code, out, err = quorate(*SMALL)
    assert (code, err) == (0, "")
    assert "agreement               always       holds" in out
    assert max(map(len, out.splitlines())) <= 80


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


def test_a_violation_is_shown_step_by_step_and_its_trace_replays(
    quorate: Quorate, tmp_path: Path
) -> None:
    path = tmp_path / "my trace.json"
    code, out, _ = quorate("check", "paxos", "--mutant", "quorum_too_small", "--trace", path)
    assert code == 1
    assert "agreement is violated in as few as 14 steps" in out
    assert max(map(len, out.replace(str(path), "").splitlines())) <= 80
    assert f"quorate replay '{path}'" in out
    code, out, _ = quorate("replay", path)
    assert code == 1
    assert "All 14 steps have the recorded results: agreement is violated" in out
    data = msgspec.json.decode(quorate("replay", path, "--json")[1])
    assert (data["difference"], data["violated"]) == (None, "agreement")


def test_a_trace_that_was_tampered_with_does_not_replay(quorate: Quorate, tmp_path: Path) -> None:
    path = tmp_path / "trace.json"
    quorate("check", "paxos", "--mutant", "quorum_too_small", "--trace", path)
    lines = path.read_text().splitlines()
    del lines[-2]
    path.write_text("\n".join(lines) + "\n")
    code, out, _ = quorate("replay", path)
    assert code == 2
    assert "The replay differs from the trace at record 13" in out


def test_a_trace_that_cannot_be_written_is_refused_before_the_search(
    quorate: Quorate, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.delattr("quorate.cli.workbench.worlds.check")
    for path in (tmp_path / "no" / "trace.json", tmp_path):
        code, _, err = quorate("check", "paxos", "--mutant", "quorum_too_small", "--trace", path)
        assert code == BAD_ARGUMENTS
        assert "cannot write" in err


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


@pytest.mark.slow
def test_mutants_of_every_protocol_are_in_one_table(
    quorate: Quorate, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("quorate.cli.workbench.mutants.SEEDS_MAX", 1)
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


def test_a_mutant_that_only_simulation_finds_is_searched_with_seeds(
    quorate: Quorate, only: Callable[..., None]
) -> None:
    only("two_phase_commit", "does_not_answer")
    code, out, _ = quorate("check", "two_phase_commit", "--mutants", "--json")
    (row,) = msgspec.json.decode(out)
    assert (code, row["by"], row["violated"]) == (0, "seeds of the simulator", "AC5 termination")
    command = ("simulate", "two_phase_commit", "--mutant", "does_not_answer", "--seed", row["seed"])
    assert quorate(*command)[0] == 1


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


def test_settings_of_the_world_and_of_the_faults_are_distinguished(quorate: Quorate) -> None:
    code, out, _ = quorate(
        "simulate", "paxos", "--calm", "--seeds", 2, "--set", "proposers=1",
        "--set", "loss=1.0", "--set", "delay_us=10,20",
    )  # fmt: skip
    assert code == 0
    assert "2 seeds" in out


def test_a_failing_seed_is_reported_with_the_command_that_repeats_it(
    quorate: Quorate, tmp_path: Path
) -> None:
    broken = ("simulate", "paxos", "--set", "rounds=1", "--set", "loss=1.0")
    first = ("--seeds", 1, "--no-shrink", "--trace", tmp_path / "first.json")
    code, out, _ = quorate(*broken, *first)
    assert code == 1
    command = out.partition("seed 0 violates termination: quorate ")[2].splitlines()[0].split()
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
    assert "is not written, because no" in " ".join(err.split())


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
    assert "not shrunk: the trace does not violate termination when it is run again" in err
    assert "Seed 0 violates termination" in out


@pytest.mark.slow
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


@pytest.mark.slow
def test_seeds_can_find_mutants(quorate: Quorate) -> None:
    code, out, _ = quorate("simulate", "reliable_link", "--mutants", "--seeds", 30)
    assert code in (0, 2)
    assert "delivers_again" in out
    assert "found by seeds." in out
    assert all(len(line) <= 80 for line in out.splitlines())
    code, out, _ = quorate(
        "simulate", "paxos", "--mutants", "--seeds", 1, "--scheduler", "pct", "--json"
    )
    assert code == 2
    rows = msgspec.json.decode(out)
    assert {row["scheduler"] for row in rows} == {"pct"}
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
        ("paxos", "--scheduler", "no"),
        ("nothing", "--mutants"),
        ("paxos", "--dask", "tcp://127.0.0.1:9"),
    ],
    ids=str,
)
def test_options_that_cannot_be_combined_are_refused(
    quorate: Quorate, arguments: tuple[object, ...], monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(parallel, "CONNECT_S", 0.5)
    assert quorate("simulate", *arguments)[0] == BAD_ARGUMENTS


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


def test_a_column_of_text_is_wrapped_beside_its_name(capsys: pytest.CaptureFixture[str]) -> None:
    terminal.entry("name", "word " * 40, 6)
    lines = capsys.readouterr().out.splitlines()
    assert len(lines) > 1
    assert lines[0].startswith("  name    word")
    assert all(line.startswith(" " * 10 + "word") for line in lines[1:])


def test_brackets_in_a_table_are_text(capsys: pytest.CaptureFixture[str]) -> None:
    terminal.table(("a",), [("[bold]x",)])
    assert "[bold]x" in capsys.readouterr().out


def test_a_setting_may_contain_an_equals_sign() -> None:
    assert display.parse_settings(["a=b=c"]) == {"a": "b=c"}
    with pytest.raises(UsageError):
        display.parse_settings(["=b"])


def test_progress_is_shown_only_after_a_while(monkeypatch: pytest.MonkeyPatch) -> None:
    now = 0.0
    monkeypatch.setattr(terminal.time, "monotonic", lambda: now)
    out = io.StringIO()
    ticker = terminal.Ticker(out)
    ticker.show("10 seeds")
    assert out.getvalue() == ""
    now = terminal.PROGRESS_AFTER_S + 0.1
    ticker.show("20 seeds")
    ticker.close()
    assert "20 seeds" in out.getvalue()


def test_no_progress_is_shown_if_stderr_is_not_a_terminal() -> None:
    with terminal.ticker() as tick:
        assert tick is None


class Terminal(io.StringIO):
    def isatty(self) -> bool:
        return True


@pytest.mark.parametrize(("no_color", "coloured"), [("", True), ("1", False)])
def test_only_terminals_get_colour_and_no_color_is_honoured(
    monkeypatch: pytest.MonkeyPatch, no_color: str, coloured: bool
) -> None:
    out = Terminal()
    monkeypatch.setattr(sys, "stdout", out)
    monkeypatch.setenv("TERM", "xterm")
    monkeypatch.setenv("NO_COLOR", no_color)
    terminal.table(("verdict",), [("violated",)])
    assert ("\x1b[1;31m" in out.getvalue()) is coloured


def test_a_caller_may_have_closed_the_standard_files() -> None:
    """Otherwise, a connection would get the file descriptor of stdout, and receive the output."""
    command = f"{sys.executable} -m quorate protocols <&- >&-"
    ran = subprocess.run(command, shell=True, stderr=subprocess.PIPE)
    assert (ran.returncode, ran.stderr) == (0, b"")


def test_a_closed_pipe_for_the_output_does_not_look_like_success() -> None:
    command = [sys.executable, "-m", "quorate", "protocols"]
    with subprocess.Popen(command, stdout=subprocess.PIPE) as process:
        assert process.stdout is not None
        process.stdout.close()
    assert process.returncode == 141


def test_output_to_a_full_disk_ends_with_a_clear_message() -> None:
    """A crash would suggest that a write failed when only its revision could not be printed."""
    command = f"{sys.executable} -m quorate protocols >/dev/full"
    ran = subprocess.run(command, shell=True, stderr=subprocess.PIPE, text=True)
    said = "quorate: the output cannot be written: No space left on device\n"
    assert (ran.returncode, ran.stderr) == (141, said)


def test_output_that_is_cut_off_by_a_limit_is_reported(tmp_path: Path) -> None:
    """This happens at a disk quota. The file would look complete."""
    command = f"ulimit -f 0; {sys.executable} -Bm quorate protocols >{tmp_path / 'list'}"
    ran = subprocess.run(command, shell=True, stderr=subprocess.PIPE, text=True)
    said = "quorate: the output cannot be written: File too large\n"
    assert (ran.returncode, ran.stderr) == (141, said)


def test_nan_is_refused_as_a_number(quorate: Quorate) -> None:
    code, _, err = quorate("get", "a", "--endpoints", "127.0.0.1:1", "--timeout", "nan")
    assert (code, err) == (254, "quorate: no option accepts nan\n")


@pytest.mark.parametrize("stderr", ["&-", "/dev/full"])
def test_a_closed_or_full_stderr_changes_no_exit_code(stderr: str) -> None:
    command = f"{sys.executable} -m quorate get a --endpoints 127.0.0.1:1 --timeout 0.1"
    assert subprocess.run(f"{command} 2>{stderr}", shell=True).returncode == 3


@pytest.mark.parametrize("module", ["quorate", "quorate.service"])
def test_files_in_the_current_directory_do_not_hide_python_modules(
    module: str, tmp_path: Path
) -> None:
    (tmp_path / "random.py").write_text("raise SystemExit('not this one')")
    command = [sys.executable, "-m", module, *["serve", "--config"][: 2 * (module == "quorate")]]
    ran = subprocess.run([*command, "n1.toml"], capture_output=True, text=True, cwd=tmp_path)
    assert ran.stderr == "quorate: cannot read n1.toml: No such file or directory\n"
