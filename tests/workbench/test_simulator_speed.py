"""The benchmark of the simulator, run as `make bench` runs it."""

from __future__ import annotations

import json
import subprocess
import sys
from pathlib import Path

import pytest

from support.meta.source import ROOT

COMMAND = [sys.executable, "-m", "benchmarks.speed", "simulate", "--seconds", "0.5"]


@pytest.mark.nightly
@pytest.mark.slow
def test_the_simulator_is_measured_beside_simpy() -> None:
    data = json.loads(subprocess.check_output([*COMMAND, "--json"], cwd=ROOT))
    assert data["deliveries_per_second"] > 0 < data["seeds_per_second_per_core"]
    assert set(data["seeds"]) == {"calm", "chaos", "swarm"}
    assert data["scaling"] > 0 < data["simpy_events_per_second"]
    assert "simloop" not in data


@pytest.mark.slow
def test_a_folder_without_simloop_is_rejected(tmp_path: Path) -> None:
    command = [*COMMAND, "--simloop", str(tmp_path)]
    ran = subprocess.run(command, cwd=ROOT, capture_output=True, text=True)
    assert ran.returncode == 1
    assert "is no checkout of simloop" in ran.stderr
