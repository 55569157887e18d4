"""A script that is killed in a commit is recovered by its own next run."""

import subprocess
import sys
from pathlib import Path

import pytest

from support.waiting import HANG_S

UPLOAD = f"""
import os, sys
import quorate
from quorate.sql.two_phase import background_threads
from quorate.sql import Coordinator, FileDirectory

background_threads.START_WAIT_S = {HANG_S}
name, dies_in, delay = sys.argv[1:]
both = {{"photos": FileDirectory("photos"), "thumbnails": FileDirectory("thumbnails")}}
if dies_in:
    setattr(both["thumbnails"], dies_in, lambda *_: os._exit(9))
with quorate.Client("./store", timeout={HANG_S}) as client:
    with Coordinator(client, participants=both, recovery_delay=float(delay)) as coordinator:
        coordinator.install()
        if name:
            with coordinator.transaction() as tx:
                for directory in both.values():
                    tx.enlist(directory).write(name, b"meow")
"""


def upload(folder: Path, name: str, dies_in: str = "", delay_s: float = 3600) -> int:
    command = [sys.executable, "-c", UPLOAD, name, dies_in, str(delay_s)]
    return subprocess.run(command, cwd=folder, timeout=2 * HANG_S, check=False).returncode


@pytest.mark.parametrize("next_name", ["", "cat"])
def test_the_next_run_finishes_a_decided_commit_first(tmp_path: Path, next_name: str) -> None:
    assert upload(tmp_path, "cat", dies_in="commit") == 9
    assert not (tmp_path / "thumbnails/cat").exists()
    assert upload(tmp_path, next_name) == 0
    assert (tmp_path / "photos/cat").exists()
    assert (tmp_path / "thumbnails/cat").exists()


def test_the_next_run_aborts_an_undecided_commit(tmp_path: Path) -> None:
    assert upload(tmp_path, "cat", dies_in="prepare") == 9
    assert upload(tmp_path, "", delay_s=0.5) == 0
    assert not (tmp_path / "photos/cat").exists()
    assert upload(tmp_path, "cat") == 0
