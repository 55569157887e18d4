"""The example of a bank prints what its README says."""

import subprocess
import sys

import pytest

from support.meta.source import ROOT
from support.servers.server import Database

pytestmark = pytest.mark.external

EXAMPLE = ROOT / "examples" / "bank"


def test_two_phase_commit_blocks_and_ours_goes_on(postgres: Database, mariadb: Database) -> None:
    command = [sys.executable, EXAMPLE / "bank.py", postgres.url(), mariadb.url()]
    ran = subprocess.run(command, capture_output=True, text=True, timeout=300, check=False)
    assert ran.returncode == 0, ran.stderr
    assert f"```text\n{ran.stdout}```" in (EXAMPLE / "README.md").read_text()
