"""The benchmark of the simulator, run as `make bench` runs it."""

from __future__ import annotations

import json
import subprocess
import sys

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
