"""A fixture that runs the command line in this process."""

import pytest

from quorate.cli import run
from support.cli.runner import Quorate


@pytest.fixture
def quorate(capsys: pytest.CaptureFixture[str], monkeypatch: pytest.MonkeyPatch) -> Quorate:
    """Runs a command line, and returns its exit code and what it wrote to stdout and stderr."""
    monkeypatch.setenv("COLUMNS", "80")

    def call(*arguments: object) -> tuple[int, str, str]:
        code = run([str(argument) for argument in arguments])
        captured = capsys.readouterr()
        return code, captured.out, captured.err

    return call
