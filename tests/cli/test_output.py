"""Commands work and show their results in any encoding and at any width."""

from __future__ import annotations

import io
import json
import re
import signal
import subprocess
import sys
from pathlib import Path

import pytest

from quorate.cli import run, terminal
from quorate.cli.commands import COMMANDS, EXTRAS, all_commands, load
from quorate.cli.hang_detector import watch
from quorate.cli.service.cluster import plain
from quorate.cli.service.locks import _news
from quorate.service.api.items import Change, Item
from quorate.service.config import split_endpoints
from quorate.workbench import display

STREAMS = (("ascii", 20), ("cp1252", 40), ("latin-1", 80), ("utf-8", 200), ("ascii", 80))

TEXTS = ["schlüssel → 🔑", "a file caf\udce9.py, whose name is in Latin-1"]
LONG = "_".join(["a_property_with_a_name"] * 4)
PROTOCOL = f"""
from quorate.workbench import Actor
from quorate.workbench import World
from quorate.workbench import always

class Idle(Actor):
    pass

PROPERTIES = (always("{LONG}", lambda view: True),)

def world() -> World:
    return World(processes=(Idle("{"n" * 70}"),), properties=PROPERTIES)
"""


def written(
    monkeypatch: pytest.MonkeyPatch, encoding: str, columns: int, arguments: list[str]
) -> tuple[int, str]:
    """The exit code and output of a command that writes to a file in an encoding."""
    out, errors = (io.TextIOWrapper(io.BytesIO(), encoding=encoding) for _ in range(2))
    with monkeypatch.context() as patch:
        patch.setenv("COLUMNS", str(columns))
        patch.setattr(sys, "stdout", out)
        patch.setattr(sys, "stderr", errors)
        terminal.print_in_any_encoding()
        code = run(arguments)
        out.flush()
        errors.flush()
    buffers = (stream.detach().getvalue() for stream in (out, errors))
    return code, "".join(buffer.decode(encoding) for buffer in buffers)


@pytest.mark.parametrize(
    ("command", "code", "shown"),
    [
        ("--help", 0, "check-history"),
        ("bench", 0, "bench cost"),
        ("protocols", 0, "paxos_commit"),
        ("show paxos", 0, "Prepare"),
        ("check two_generals", 0, "holds"),
        ("check paxos --world small --mutant forgets_vote", 254, "forgets_vote"),
        ("simulate paxos --seed 7", 0, "Seed 7 holds"),
        ("simulate paxos --seeds 3", 0, "holds"),
        ("status --endpoints 127.0.0.1:1", 3, "127.0.0.1:1"),
        ("status --json --endpoints 127.0.0.1:1", 3, "null"),
        ("get key --timeout 0.1 --endpoints 127.0.0.1:1", 3, "nothing was done"),
        ("bench cost two_phase_commit", 0, "participants"),
    ],
)
def test_every_encoding_and_width_shows_what_was_found(
    monkeypatch: pytest.MonkeyPatch, command: str, code: int, shown: str
) -> None:
    for encoding, columns in STREAMS:
        found, text = written(monkeypatch, encoding, columns, command.split())
        assert found == code, (encoding, columns, text)
        assert re.sub(r"\s+", "", shown) in re.sub(r"\s+", "", text), (encoding, columns, text)


@pytest.mark.parametrize("name", all_commands())
def test_every_command_has_help_at_any_width(monkeypatch: pytest.MonkeyPatch, name: str) -> None:
    for encoding, columns in STREAMS:
        code, text = written(monkeypatch, encoding, columns, [*name.split(), "--help"])
        assert code == 0, text
        assert "Usage: quorate" in text


def test_long_names_do_not_hide_verdicts(monkeypatch: pytest.MonkeyPatch, tmp_path: Path) -> None:
    (tmp_path / "own.py").write_text(PROTOCOL)
    for encoding, columns in STREAMS:
        code, text = written(monkeypatch, encoding, columns, ["check", str(tmp_path / "own.py")])
        assert code == 0, text
        assert re.search(r"\bholds\b", text), text
        assert LONG in re.sub(r"\W+|holds|always", "", text), text


def test_json_keeps_every_character_in_any_encoding(monkeypatch: pytest.MonkeyPatch) -> None:
    for encoding, _ in STREAMS:
        out = io.TextIOWrapper(io.BytesIO(), encoding=encoding)
        with monkeypatch.context() as patch:
            patch.setattr(sys, "stdout", out)
            for data in TEXTS:
                terminal.print_json({"key": data})
            out.flush()
        lines = out.detach().getvalue().decode(encoding).replace("}\n{", "}\0{").split("\0")
        assert [json.loads(line)["key"] for line in lines] == TEXTS


def test_a_table_that_does_not_fit_becomes_a_list(
    capsys: pytest.CaptureFixture[str], monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("COLUMNS", "20")
    terminal.table(("name", "is", "states", "", ""), [("paxos", "holds", "1,000", "", "cut off")])
    assert capsys.readouterr().out.split() == [
        "name:", "paxos", "is:", "holds", "states:", "1,000", "cut", "off",
    ]  # fmt: skip


@pytest.mark.parametrize(
    "typed",
    ["a:1,b:2", "a:1, b:2", "a:1,b:2,", '"a:1, b:2"', "'a:1','b:2'", " a:1 b:2\n", "a:1;b:2"],
)
def test_endpoints_are_read_as_people_type_them(typed: str) -> None:
    assert split_endpoints(typed) == ["a:1", "b:2"]


def test_a_setting_may_have_spaces_around_its_sign() -> None:
    assert display.parse_settings(["nodes = 3", "a= b"]) == {"nodes": "3", "a": "b"}


def test_the_list_of_commands_matches_their_functions() -> None:
    for group in COMMANDS.values():
        for name, (_, about) in group.items():
            assert load(name).help, name
            assert about.endswith(".")


def loaded_by(*arguments: str) -> tuple[int, str, set[str]]:
    """The exit code, the errors, and the modules that a command line has loaded when it ends."""
    code = (
        "import sys; from quorate.cli import run; "
        f"code = run({list(arguments)}); print(); print(*sys.modules); sys.exit(code)"
    )
    ran = subprocess.run([sys.executable, "-c", code], capture_output=True, text=True)
    return ran.returncode, ran.stderr, set(ran.stdout.splitlines()[-1].split())


HEAVY = {*EXTRAS, "rich", "quorate.kernel", "quorate.protocols", "quorate.service.server"}


@pytest.mark.parametrize(
    "command",
    ["--version", "--help", "bench", "get k --timeout 0.1", "status", "put k v --timeout 0.1"],
)
def test_a_client_command_loads_neither_kernel_nor_workbench(command: str) -> None:
    words = command.split()
    if words[0] in ("get", "put", "status"):
        words += ["--endpoints", "127.0.0.1:1"]
    assert not HEAVY & loaded_by(*words)[2]


def test_a_server_loads_no_extra() -> None:
    assert not set(EXTRAS) & loaded_by("serve", "--config", "no.such.file")[2]


@pytest.mark.parametrize(
    ("package", "extra", "command"),
    [
        ("numpy", "lab", ["check", "paxos"]),
        ("cryptography", "byzantine", ["up", "--protocol", "pbft", "--dir", "data"]),
    ],
)
def test_a_command_names_the_missing_extra(
    package: str, extra: str, command: list[str], tmp_path: Path
) -> None:
    code = (
        f"import sys; sys.modules[{package!r}] = None; "
        f"from quorate.cli import run; sys.exit(run({command}))"
    )
    ran = subprocess.run([sys.executable, "-c", code], capture_output=True, text=True, cwd=tmp_path)
    assert ran.returncode == 254, ran.stderr
    assert ran.stderr == f"quorate: this needs {package}: pip install 'quorate[{extra}]'\n"


def test_json_names_a_key_the_same_whatever_its_value() -> None:
    text, other = (plain(Item(b"photo", value, 1, 1, 1)) for value in (b"none", b"\x89PNG"))
    assert text["key"] == other["key"] == "photo"
    assert (text["encoding"], other["encoding"]) == ("utf-8", "base64")


def test_a_watch_shows_what_another_store_has_at_the_same_revision() -> None:
    """After removing a folder, running the same program again creates the same revisions."""
    known: dict[bytes, int] = {}
    for value in (b"former", b"new"):
        item = Item(b"key", value, 1, 1, 1)
        present = Change(b"", None, 1, (item,))
        assert [*_news(known, present)] == [(b"key", item, 1)]
        assert [*_news(known, present)] == []


@pytest.mark.parametrize("command", [["lock", "a", "true"], ["up", "--dir", "data"]])
def test_clients_and_the_workbench_need_nothing_that_windows_lacks(
    command: list[str], tmp_path: Path
) -> None:
    code = (
        "import signal, sys; sys.modules.update(fcntl=None, resource=None); "
        "del signal.pthread_sigmask; from quorate.cli import run; from quorate.cli.commands import "
        "load; [*map(load, ('protocols', 'check', 'simulate', 'replay', 'member list'))]; "
        f"sys.exit(run({command}))"
    )
    ran = subprocess.run([sys.executable, "-c", code], capture_output=True, text=True, cwd=tmp_path)
    assert (ran.returncode, ran.stderr[:24]) == (254, "quorate: Windows cannot "), ran.stderr


def test_simulation_processes_can_start_on_windows(monkeypatch: pytest.MonkeyPatch) -> None:
    for name in ("SIGVTALRM", "ITIMER_VIRTUAL", "setitimer"):
        monkeypatch.delattr(signal, name)
    watch()


UNTAGGED = """
from msgspec import Struct
from quorate.kernel import Actor, Message, World

class Get(Struct, frozen=True):
    key: str

class Delete(Struct, frozen=True):
    key: str

class Ask(Message, frozen=True):
    what: Get | Delete

class Node(Actor):
    def on_start(self, ctx, recovered):
        ctx.send(self.me, Ask(Delete("a")))

    def on_ask(self, ctx, src, m: Ask):
        pass

def world():
    return World(processes=(Node("a"),), properties=())
"""


def test_writing_a_trace_that_cannot_be_replayed_says_so(
    tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    """In the file, Get("a") and Delete("a") would be the same."""
    file, trace = tmp_path / "mine.py", str(tmp_path / "t.json")
    file.write_text(UNTAGGED)
    assert run(["simulate", str(file), "--seed", "1", "--trace", trace]) == 0
    said = " ".join(capsys.readouterr().err.split())
    assert "cannot be replayed" in said
    assert "must be tagged" in said
    assert run(["replay", trace]) == 254
    assert "not a trace record" not in capsys.readouterr().err
