"""The example of a chat, in three real processes."""

import contextlib
import os
import sys
from subprocess import PIPE, Popen

from support.paths import ROOT
from support.waiting import HANG_S


def test_three_terminals_show_the_same_lines(endpoints: str) -> None:
    names = "ada", "bo", "cy"
    options = {"cwd": ROOT / "examples/chat", "env": os.environ | {"QUORATE": endpoints}}
    with contextlib.ExitStack() as stack:
        terminals = []
        for name in names:
            command = sys.executable, "-uBc", f"import chat; chat.main({name!r}, {HANG_S})"
            terminal = Popen(command, stdin=PIPE, stdout=PIPE, text=True, **options)
            terminals.append(stack.enter_context(terminal))
            stack.callback(terminal.kill)
            for terminal in terminals:
                assert terminal.stdout.readline().startswith(f"* {name} joined")
        for terminal in terminals:
            print("hello", file=terminal.stdin, flush=True)
        (lines,) = {tuple(terminal.stdout.readline() for _ in names) for terminal in terminals}
        assert sorted(lines) == [f"{name}: hello\n" for name in names]
        terminals[0].stdin.close()
        assert terminals[0].wait(HANG_S) == 0
        assert terminals[1].stdout.readline() == "* ada left; here: bo, cy\n"
