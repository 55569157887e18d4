"""The operator's worst day, by the guides' commands, while a program keeps running."""

import json
from pathlib import Path

import pytest

from support.meta.source import ROOT
from support.paths import CAMPAIGNS
from support.servers.hosts import run_in_namespaces

pytestmark = pytest.mark.nightly


@pytest.mark.parametrize("protocol", ["multi_paxos", "pbft"])
def test_a_program_outlasts_a_rotation_and_the_loss_of_all_disks(
    protocol: str, tmp_path: Path
) -> None:
    program = CAMPAIGNS / "drill.py"
    seen = json.loads(run_in_namespaces(tmp_path, program, ROOT / "docs/guides", protocol))
    print(seen)
    assert (seen["new_ca"], seen["held_after_rotation"]) == (True, True)
    assert (seen["held_after_restore"], seen["lost"]) == (False, True)
    assert seen["told_of_lost_writes"]
    assert seen["restored_count"] == seen["writes"] > 0
    assert seen["new_token"] > seen["old_token"]
