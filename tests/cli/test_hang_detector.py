"""A function in the user's file that never returns is reported."""

import signal
from pathlib import Path

import pytest

from quorate.cli import BAD_ARGUMENTS, hang_detector
from quorate.workbench.sim import parallel
from support.cli.runner import Quorate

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
    monkeypatch.setattr(hang_detector, "INTERVAL_S", 0.02)
    (tmp_path / "endless.py").write_text(ENDLESS.replace('ctx.send("b", None)', does))
    code, _, err = quorate(command, tmp_path / "endless.py")
    assert code == BAD_ARGUMENTS
    assert " 0.04 s" in " ".join(err.split())
    assert "on_start;" in err.split()
    assert {"check": "Endless(me='a')", "simulate": "--seed"}[command] in err.split()


def test_a_handler_in_an_imported_module_is_named(
    quorate: Quorate, monkeypatch: pytest.MonkeyPatch, tmp_path: Path
) -> None:
    """No function of the file that the command names is on the stack while the handler runs."""
    monkeypatch.setattr(hang_detector, "INTERVAL_S", 0.02)
    (tmp_path / "endless_roles.py").write_text(ENDLESS)
    (tmp_path / "main.py").write_text("from endless_roles import world")
    code, _, err = quorate("check", tmp_path / "main.py")
    assert code == BAD_ARGUMENTS
    assert "endless_roles.py" in "".join(err.split())
    assert "on_start;" in err.split()


def test_a_handler_that_does_not_end_is_noticed_in_other_processes() -> None:
    with parallel.executor_for(2, begin=hang_detector.watch) as pool:
        assert pool is not None
        assert (
            pool.submit(signal.getitimer, signal.ITIMER_VIRTUAL).result()[1]
            == hang_detector.INTERVAL_S
        )
