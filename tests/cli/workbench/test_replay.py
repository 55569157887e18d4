"""Traces: how commands write them, and `quorate replay`."""

from pathlib import Path

import msgspec
import pytest

from quorate.cli import BAD_ARGUMENTS
from quorate.workbench.traces.export import FORMATS
from support.cli.runner import Quorate


def test_a_trace_file_with_an_unknown_extension_is_rejected(quorate: Quorate) -> None:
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
