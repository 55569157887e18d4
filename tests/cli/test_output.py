"""Commands work and show their results in any encoding and at any width."""

import io
import json
import re
import sys
from pathlib import Path

import pytest

from quorate._util import terminal
from quorate.cli import run, streams
from quorate.cli.commands import all_commands
from quorate.workbench import display

STREAMS = (("ascii", 20), ("cp1252", 40), ("latin-1", 80), ("utf-8", 200), ("ascii", 80))

TEXTS = ["größe", "schlüssel → 🔑", "a file caf\udce9.py, whose name is in Latin-1"]
LONG = "_".join(["a_property_with_a_name"] * 4)
PROTOCOL = f"""
from quorate.workbench import Actor
from quorate.workbench import World
from quorate.workbench import always

class Idle(Actor):
    pass

PROPERTIES = (always("{LONG}", lambda state: True),)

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
        streams.use_ascii_fallbacks()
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
        ("get key --timeout 0.1 --endpoints 127.0.0.1:1", 3, "127.0.0.1:1"),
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
        lines = out.detach().getvalue().decode().replace("}\n{", "}\0{").split("\0")
        assert [json.loads(line)["key"] for line in lines] == TEXTS


def test_a_setting_may_have_spaces_around_its_sign() -> None:
    assert display.parse_settings(["nodes = 3", "a= b"]) == {"nodes": "3", "a": "b"}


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
    """In the file, Get("a") and Delete("a") would be the same. So the command that writes the
    file warns of it, and a replay fails. Both name the two types."""
    file, trace = tmp_path / "mine.py", str(tmp_path / "t.json")
    file.write_text(UNTAGGED)
    assert run(["simulate", str(file), "--seed", "1", "--trace", trace]) == 0
    warning = "".join(capsys.readouterr().err.split())  # a long path is wrapped
    assert [it for it in (trace, ".Get", ".Delete") if it not in warning] == []
    assert run(["replay", trace, "--import", str(file)]) == 254
    error = "".join(capsys.readouterr().err.split())
    assert [it for it in (".Get", ".Delete") if it not in error] == []
