"""Shell completion of commands, options and protocol names."""

import os
import subprocess
import sys
from pathlib import Path

import pytest

from support.cli.runner import Quorate


@pytest.mark.parametrize(
    ("line", "expected"),
    [
        ("quorate lo", ["lock", "locks"]),
        ("quorate me", ["member"]),
        ("quorate --v", ["--version"]),
        ("quorate --debug sta", ["status"]),
        ("quorate member ", ["add", "remove", "lead", "replace"]),
        ("quorate member re", ["remove", "replace"]),
        ("quorate member add n4 --l", ["--like"]),
        ("quorate up --protocol ", ["paxos", "multi_paxos", "pbft"]),
        ("quorate completion ", ["bash", "zsh", "fish"]),
        ("quorate check pax", ["paxos", "paxos_commit"]),
        ("quorate check --crashes 1 two_p", ["two_phase_commit"]),
        ("quorate bench cost two_p", ["two_phase_commit"]),
        ("quorate check paxos --network ", ["set", "multiset", "fifo", "rounds"]),
        # Without candidates, the shell offers files.
        ("quorate check paxos ", []),
        ("quorate check --trace ", []),
        ("quorate lock backup -- ls --", []),
        ("quorate nonsense ", []),
    ],
)
def test_the_last_word_is_completed(quorate: Quorate, line: str, expected: list[str]) -> None:
    code, out, err = quorate("__complete", "--", line)
    assert (code, err) == (0, "")
    assert [candidate.split("\t")[0] for candidate in out.splitlines()] == expected


def test_tab_completes_a_command_line_in_bash(tmp_path: Path) -> None:
    keys = 'eval "$(quorate completion bash)"\nquorate sh\ttwo_p\t--so\t\x01echo typed \nexit\n'
    path = os.pathsep.join((str(Path(sys.executable).parent), os.environ["PATH"]))
    keyboard, terminal = os.openpty()
    environment = {"PATH": path, "HOME": str(tmp_path), "TERM": "dumb"}
    with subprocess.Popen(
        ["bash", "--norc", "--noprofile", "-i"],
        stdin=terminal,
        stdout=subprocess.PIPE,
        stderr=terminal,
        env=environment,
        start_new_session=True,
        text=True,
    ) as bash:
        os.write(keyboard, keys.encode())  # Ctrl-A goes to the start of the line
        out, _ = bash.communicate(timeout=120)
    os.close(keyboard)
    os.close(terminal)
    assert out == "typed quorate show two_phase_commit --source\n"
