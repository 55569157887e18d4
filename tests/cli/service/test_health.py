"""`quorate health` beside real worker processes."""

import json
import signal
from pathlib import Path
from typing import Any

import pytest

from quorate.cli import BAD_ARGUMENTS
from support.cli.runner import Quorate
from support.cli.service.processes import Spawn
from support.waiting import HANG_S, wait_until

MODULE = """
import quorate

client = quorate.Client(timeout=3)
client.every(10**7, name="nightly")(lambda: None)
"""


@pytest.fixture(autouse=True)
def project(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)
    monkeypatch.setenv("QUORATE", str(tmp_path / "volume" / "store"))
    monkeypatch.setenv("QUORATE_HEALTH_DIR", str(tmp_path / "health"))
    Path("app.py").write_text(MODULE)


def test_the_probe_follows_a_worker_through_its_life(quorate: Quorate, spawn: Spawn) -> None:
    def workers(*options: str) -> list[dict[str, Any]]:
        found: list[dict[str, Any]] = json.loads(quorate("health", "--json", *options)[1])[
            "workers"
        ]
        return found

    def reasons(*options: str) -> set[str]:
        return {problem["reason"] for each in workers(*options) for problem in each["problems"]}

    def codes(max_age_s: float = HANG_S) -> tuple[int, int]:
        """The exit codes of the liveness probe and of the readiness probe."""
        command = "health", "--heartbeat-timeout", str(max_age_s)
        return quorate(*command, "--live")[0], quorate(*command)[0]

    assert codes() == (1, 1)

    worker = spawn("worker", "app:client")  # the parent of its folder is missing
    wait_until(lambda: "store_unavailable" in reasons())
    assert codes() == (0, 1)
    assert "volume/store" in quorate("health")[1]
    Path("volume").mkdir()
    wait_until(lambda: codes() == (0, 0))

    worker.send_signal(signal.SIGSTOP)
    wait_until(lambda: reasons("--heartbeat-timeout", "1.5") == {"stalled"})
    assert codes(1.5) == (1, 1)

    worker.kill()  # not reaped, as under a shell script that is the container's first process
    wait_until(lambda: reasons() == {"process_died"})
    assert codes() == (1, 1)

    successor = spawn("worker", "app:client")
    wait_until(lambda: codes() == (0, 0))
    assert [each["pid"] for each in workers()] == [successor.pid]
    successor.terminate()
    successor.communicate(timeout=HANG_S)
    assert (workers(), codes()) == ([], (1, 1))


def test_the_probe_names_the_variable_that_is_missing(
    quorate: Quorate, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.delenv("QUORATE_HEALTH_DIR")
    code, _, err = quorate("health")
    assert code == BAD_ARGUMENTS
    assert "QUORATE_HEALTH_DIR" in err
