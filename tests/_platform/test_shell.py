"""Commands that the user is asked to copy."""

import sys

import pytest

from quorate._platform import shell


@pytest.mark.parametrize(
    ("platform", "command", "assignment"),
    [
        ("linux", r"""quorate 'C:\data' 'Zoë'"'"'s $x'""", "export QUORATE=a:1,b:1"),
        ("win32", r"quorate C:\data 'Zoë''s $x'", "$env:QUORATE = 'a:1,b:1'"),
    ],
)
def test_words_are_quoted_for_the_shell_of_the_system(
    platform: str, command: str, assignment: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(sys, "platform", platform)
    assert shell.join(["quorate", r"C:\data", "Zoë's $x"]) == command
    assert shell.set_variable("QUORATE", "a:1,b:1") == assignment
