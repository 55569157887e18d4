"""`quorate play`."""

import json
import os
import signal
import subprocess
import sys
from pathlib import Path

import pytest

from quorate.cli.workbench.play import _run_of_claim, play_command
from quorate.errors import UsageError
from quorate.kernel import Header
from quorate.workbench.modelcheck import check
from quorate.workbench.mutants import build_world
from quorate.workbench.playground.api import Playground, Request
from quorate.workbench.playground.server import PlaygroundServer
from quorate.workbench.sim.campaigns import Task
from support.workbench.playground.requests import JSON, ask


@pytest.mark.parametrize(
    "arguments", [["bug.json"], ["--claim", "three-generals-cannot-identify-a-traitor:2"]]
)
def test_the_command_opens_a_recorded_run_until_ctrl_c(
    arguments: list[str], tmp_path: Path
) -> None:
    header = Header(protocol="paxos", mutant="ignores_votes", executor="check")
    violation = check(build_world("paxos", mutant=header.mutant), header=header).violation
    violation.trace.write(tmp_path / "bug.json")
    command = [sys.executable, "-m", "quorate", "play", *arguments, "--port=0", "--no-browser"]
    with subprocess.Popen(
        command,
        cwd=tmp_path,
        stdout=subprocess.PIPE,
        text=True,
        preexec_fn=lambda: signal.signal(signal.SIGINT, signal.SIG_DFL),  # a shell may ignore it
    ) as process:
        try:
            _, body = ask(process.stdout.readline().strip(), "POST", "/call", JSON)
        finally:
            process.send_signal(signal.SIGINT)
    assert process.returncode == 0
    state = json.loads(body)
    assert len(state["rows"]) > len(state["nodes"])  # more has happened than their starts


def test_the_claim_that_two_phase_commit_blocks_opens_a_blocked_run() -> None:
    page = Playground(_run_of_claim("2pc-blocks")).respond(Request())
    assert [node["name"] for node in page["nodes"] if not node["up"]] == ["tm"]
    assert page["explanations"]


def test_the_command_reports_mistakes_before_it_serves() -> None:
    with pytest.raises(UsageError, match=r"\bpaxos\b"):
        play_command("paxoss")
    with pytest.raises(UsageError, match="--world, --set"):
        play_command(claim="2pc-blocks", world="small")
    with PlaygroundServer(Playground().call) as server, pytest.raises(UsageError, match="--port 0"):
        play_command("paxos", port=server.server_port)


def test_a_trace_that_is_too_large_points_to_replay(tmp_path: Path) -> None:
    task = Task(protocol="multi_paxos", settings={"values": 150}, steps_max=20)
    task.traced(0)[1].write(tmp_path / "run.json")
    with pytest.raises(UsageError, match=r"150.*quorate replay"):
        play_command(str(tmp_path / "run.json"))


IDLE = """
from quorate.kernel import Actor, World
import rules

def world():
    return World(processes=(Actor("a"),), properties=())
"""
# The command, with a limit of 0.6 s on loading a file in place of 6 s.
IMPATIENT = """
import sys
from quorate.cli import run
from quorate.cli.workbench import play
play.HANG_INTERVAL_S = 0.1
sys.exit(run(["play", "idle.py", "--port=0", "--no-browser"]))
"""


def test_a_module_that_hangs_while_it_loads_is_named_until_it_is_corrected(tmp_path: Path) -> None:
    """A library that takes longer than the limit to import is no endless loop, though."""
    folder = tmp_path / "work"
    folder.mkdir()
    (tmp_path / "heavy.py").write_text("import time; time.sleep(1)")
    sources = {"idle.py": IDLE, "rules.py": "import heavy\n"}
    for name, text in sources.items():
        (folder / name).write_text(text)

    with subprocess.Popen(
        [sys.executable, "-c", IMPATIENT],
        cwd=folder,
        env=os.environ | {"PYTHONPATH": str(tmp_path)},
        stdout=subprocess.PIPE,
        text=True,
    ) as process:
        try:
            url = process.stdout.readline().strip()
            for name, text in sources.items():
                (folder / name).write_text(f"while True: pass\n{text}")
                response = json.loads(ask(url, "POST", "/call", JSON)[1])
                assert f"{name}, line 1" in response["error"]
                assert response["is_about_file"]
                (folder / name).write_text(text)
                assert "error" not in json.loads(ask(url, "POST", "/call", JSON)[1])
        finally:
            process.kill()
