"""A seed gives the same run whatever PYTHONHASHSEED is. A set whose order affects the run is
named."""

import os
import random
import subprocess
import sys
from pathlib import Path
from types import SimpleNamespace

import pytest

from quorate.__main__ import main
from quorate.cli import run
from quorate.errors import ProtocolBug, UsageError
from quorate.kernel import Header, Trace
from quorate.workbench.sim.campaigns import Task
from quorate.workbench.sim.determinism import comparing_processes

PROTOCOL = """
import random
from quorate.kernel import Actor, Context, Message, NodeId, World, always

class Tell(Message, frozen=True):
    pass

class Root(Actor):
    peers: frozenset[NodeId]
    heard: tuple[NodeId, ...] = ()

    def on_start(self, ctx: Context, recovered: bool) -> None:
        for peer in PEERS:
            ctx.send(peer, Tell())

    def on_tell(self, ctx: Context, src: NodeId, m: Tell) -> None:
        self.heard = (*self.heard, src)

class Peer(Actor):
    def on_tell(self, ctx: Context, src: NodeId, m: Tell) -> None:
        ctx.send(src, m)

NAMES = ("amber", "birch", "cedar", "dogwood", "elm")
early = always(
    "cedar is never last",
    lambda state: all(root.heard[4:] != ("cedar",) for root in state.roles(Root)),
    reads_actors=True,
)

def world() -> World:
    return World(processes=(Root("root", frozenset(NAMES)), *map(Peer, NAMES)), properties=(early,))
"""


def ran(path: Path, peers: str, hash_seed: str, *words: str) -> tuple[int, str, str]:
    """The exit code, stdout and stderr of a command on the protocol."""
    path.write_text(PROTOCOL.replace("PEERS", peers))
    done = subprocess.run(
        [sys.executable, "-m", "quorate", *words],
        env=os.environ | {"PYTHONHASHSEED": hash_seed, "COLUMNS": "120"},
        capture_output=True,
        text=True,
        cwd=path.parent,
    )
    return done.returncode, done.stdout, done.stderr


def test_a_set_whose_order_matters_is_named_and_changes_no_run(tmp_path: Path) -> None:
    words = ("simulate", "gossip.py", "--seed", "11")
    first, again = (ran(tmp_path / "gossip.py", "self.peers", seed, *words) for seed in "34")
    assert first == again
    code, out, err = first
    assert code in (0, 1)
    assert "Seed 11" in out
    assert "depends on the order of a set" in err
    assert "root start | → " in err
    assert "Root.peers" in err


def test_a_restarted_command_returns_its_exit_code_also_on_windows(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.delenv("PYTHONHASHSEED", raising=False)
    monkeypatch.setattr("sys.flags", SimpleNamespace(hash_randomization=1))
    monkeypatch.setattr("sys.argv", ["quorate", "check", "paxos"])
    monkeypatch.setattr(
        "quorate._platform.processes.subprocess.call",
        lambda *_, env: 1 + int(env["PYTHONHASHSEED"]),
    )
    monkeypatch.setattr("sys.platform", "win32")
    with pytest.raises(SystemExit) as ended:
        main()
    monkeypatch.undo()
    assert ended.value.code == 1


def test_a_protocol_that_sorts_its_sets_causes_no_warning(tmp_path: Path) -> None:
    words = ("check", "gossip.py")
    code, _, err = ran(tmp_path / "gossip.py", "sorted(self.peers)", "random", *words)
    assert (code, err) == (1, "")


def test_a_protocol_that_uses_its_own_random_numbers_is_rejected(tmp_path: Path) -> None:
    peers = "random.sample(NAMES, 5)"
    code, _, err = ran(tmp_path / "gossip.py", peers, "random", "simulate", "gossip.py")
    assert code == 255
    assert "ctx.choose" in err


def test_a_protocol_that_flips_its_own_coins_is_rejected_even_if_they_agree(tmp_path: Path) -> None:
    path = tmp_path / "coin.py"
    path.write_text(PROTOCOL.replace("PEERS", "NAMES[random.random() < 0.5 :]"))
    random.seed(3)  # the next two coins agree with the first two
    with (
        pytest.raises(ProtocolBug, match=r"ctx\.choose"),
        comparing_processes(Task(protocol=str(path))),
    ):
        pass


def test_comparing_processes_end_with_the_command(tmp_path: Path) -> None:
    others = "os.environ.get('PYTHONHASHSEED') in ('1', '2')"
    endless = f"(n for n in iter(int, 1 if {others} else 0) if n)"
    text = PROTOCOL.replace("PEERS", endless).replace("import random", "import os")
    (tmp_path / "endless.py").write_text(text)
    with (
        pytest.raises(KeyboardInterrupt),
        comparing_processes(Task(protocol=str(tmp_path / "endless.py"))),
    ):
        raise KeyboardInterrupt


def test_a_file_whose_name_is_not_valid_text_can_be_run(tmp_path: Path) -> None:
    name = os.fsdecode(b"gossip\xff.py")
    code, _, err = ran(tmp_path / name, "self.peers", "3", "simulate", name, "--seed", "11")
    assert code in (0, 1)
    assert "depends on the order of a set" in err


def test_a_list_in_a_message_is_also_rejected_by_the_simulator(tmp_path: Path) -> None:
    path = tmp_path / "lists.py"
    text = PROTOCOL.replace("PEERS", "NAMES").replace("    pass", "    hops: tuple[int, ...]")
    path.write_text(text.replace("Tell()", "Tell([1, 2])"))
    with pytest.raises(UsageError, match=r"Tell\.hops.*\[1, 2\].*frozenset"):
        Task(protocol=str(path)).traced(0)


def test_a_trace_written_from_python_says_how_it_can_be_replayed(
    tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    """Its header names no protocol, and an error about the protocol '' would not help."""
    Trace(Header(protocol="", executor="check"), ()).write(tmp_path / "run.json")
    assert run(["replay", str(tmp_path / "run.json")]) != 0
    assert 'header=Header(protocol="FILE.py"' in " ".join(capsys.readouterr().err.split())
