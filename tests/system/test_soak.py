"""The search for leaks notices them, and does not take a warm-up or a snapshot for one."""

import dataclasses
from collections.abc import Callable
from pathlib import Path

import pytest

from campaigns import soak
from support.system.footprints import GROWTH_MAX, Footprint, check_flat, quarters
from support.system.workload.setting import Violated
from system.test_live_faults import sabotaged

SAMPLES = 1_800


def check_series(resource: str, usage: Callable[[int], int]) -> None:
    """Check a replica that uses this much of one resource in each second."""
    idle = Footprint(0, 0, 0)
    samples = [idle._replace(**{resource: usage(second)}) for second in range(SAMPLES)]
    check_flat({"n1": quarters(samples)})


@pytest.mark.parametrize("resource", Footprint._fields)
def test_only_lasting_growth_is_a_leak(resource: str) -> None:
    much = 3 * getattr(GROWTH_MAX, resource)
    check_series(resource, lambda second: much * min(second, 300) // 300)  # a warm-up
    check_series(resource, lambda second: much * (second % 50) // 50)  # a log that is compacted
    with pytest.raises(Violated, match=f"^leak: {resource} of n1 has grown"):
        check_series(resource, lambda second: much * second // SAMPLES)


LEAK_WITH_EACH_CLIENT = """
import os, sys
from quorate.server.native import NativeConnection

connection_lost = NativeConnection.connection_lost
kept = []


def leak(self, error):
    connection_lost(self, error)
    if sys.argv[-1].endswith(".toml"):
        path = os.path.join(sys.argv[-1].removesuffix(".toml"), "leak.bin")
        file = open(path, "ab", buffering=0)
        kept.append((file, os.urandom(1 << 20)))
        file.write(kept[-1][1])


NativeConnection.connection_lost = leak
"""


@pytest.mark.nightly
def test_replicas_that_leak_with_each_client_are_caught(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    cluster = sabotaged(tmp_path, LEAK_WITH_EACH_CLIENT, monkeypatch)
    with pytest.raises(Violated, match=r"^leak: ") as caught:
        soak.run(cluster, 60, 0, dataclasses.replace(soak.PLAN, pause_s=1.0))
    assert [name for name in Footprint._fields if name not in str(caught.value)] == []
