"""The commands that start processes or servers, with a console that has only ASCII."""

import os
import sys
import urllib.request
from pathlib import Path

import psutil
import pytest

from quorate import Client
from quorate.cli.service.locks import LOST
from quorate.testing import temporary_store
from support.paths import TESTS
from support.programs import QUORATE, TIMEOUT, is_running, output_of, running, with_descendants
from support.waiting import HANG_S, wait_until
from support.workbench.labs.catalogue import write_solution

pytestmark = pytest.mark.nightly
URL = r"http://(127\.0\.0\.1|localhost):\S+(?=\s)"
PARENT = """
import subprocess, sys
child = "import os, time; print('pid', os.getpid(), flush=True); time.sleep(1000)"
subprocess.run([sys.executable, "-c", child])
"""


@pytest.fixture
def directory(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    monkeypatch.setenv("PYTHONIOENCODING", "ascii")
    monkeypatch.setenv("PYTHONPATH", str(TESTS), prepend=os.pathsep)  # for the solution of a lab
    (tmp_path / "Zoë's files").mkdir()
    return tmp_path / "Zoë's files"


def page_at(url: str) -> bytes:
    with urllib.request.build_opener(urllib.request.ProxyHandler({})).open(url) as response:
        return response.read().lower()


def test_up_serves_a_cluster_and_its_dashboard_until_ctrl_c(directory: Path) -> None:
    with running(directory, *QUORATE, "up", "--port", "0") as up:
        up.wait_for("Press Ctrl-C")
        replicas = with_descendants(up.process.pid)
        with Client(directory / "quorate-data" / "connection", timeout=HANG_S) as client:
            client.put("colour", "green")
        assert b"<html" in page_at(up.wait_for(f"(?<=Dashboard: ){URL}"))
        assert up.press_ctrl_c() == 0, up.output
    wait_until(lambda: not any(map(is_running, replicas)))


@pytest.mark.parametrize("command", ["ui", "play"])
def test_a_page_is_served_until_ctrl_c(command: str, directory: Path) -> None:
    with temporary_store(), running(directory, *QUORATE, command, "--no-browser") as server:
        assert b"<html" in page_at(server.wait_for(URL))
        server.press_ctrl_c()
        assert "Traceback" not in server.output


def test_lock_returns_the_exit_code_of_its_command(directory: Path) -> None:
    with temporary_store():
        command = (sys.executable, "-c", "raise SystemExit(42)")
        output_of(directory, *QUORATE, "lock", "report", *TIMEOUT, "--", *command, code=42)


@pytest.mark.parametrize("fault", ["broken", "killed", "paused"])
def test_lock_terminates_a_command_that_has_lost_the_lock(fault: str, directory: Path) -> None:
    words = (*QUORATE, "lock", "report", *TIMEOUT, "--", sys.executable, "-c", PARENT)
    with temporary_store(), Client(timeout=HANG_S) as client, running(directory, *words) as holder:
        grandchild = psutil.Process(int(holder.wait_for(r"(?<=pid )\d+(?=\s)")))
        (entry,) = client.locks()
        if fault == "broken":
            client.break_lock("report")
            assert holder.wait() == LOST
        elif fault == "killed":
            psutil.Process(entry.holder.pid).kill()
        else:
            psutil.Process(entry.holder.pid).suspend()
        wait_until(lambda: not is_running(grandchild))


def test_a_counterexample_is_found_and_replayed(directory: Path) -> None:
    mutant = ("paxos", "--mutant", "ignores_votes")
    output_of(directory, *QUORATE, "simulate", *mutant, code=1)
    output_of(directory, *QUORATE, "check", *mutant, "--trace", "run.json", code=1)
    assert "agreement" in output_of(directory, *QUORATE, "replay", "run.json", code=1)


def test_a_lab_fails_its_skeleton_and_passes_a_solution(directory: Path) -> None:
    output_of(directory, *QUORATE, "lab", "start", "reliable_link")
    output_of(directory, *QUORATE, "lab", "grade", "reliable_link", code=1)
    output_of(directory, *QUORATE, "lab", "grade", write_solution(directory, "reliable_link"))
