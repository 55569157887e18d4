"""Quorate works without the calls and files that only Linux has."""

import os
import subprocess
import sys
from pathlib import Path

from support.paths import SUPPORT, TESTS


def test_a_folder_and_simulations_work_on_an_imitation_of_macos(
    tmp_path: Path,
) -> None:
    (tmp_path / "private").mkdir()
    (tmp_path / "var").symlink_to("private")  # on macOS, temporary files are behind a link
    paths = os.pathsep.join([str(SUPPORT / "macos"), str(TESTS)])
    environment = os.environ | {"PYTHONPATH": paths, "TMPDIR": f"{tmp_path}/var"}
    command = [sys.executable, SUPPORT / "macos/program.py"]
    ran = subprocess.run(command, cwd=tmp_path, env=environment, capture_output=True, text=True)
    assert ran.returncode == 0, ran.stderr
