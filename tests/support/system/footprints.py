"""The memory, disk space and descriptors of running replicas, and the check that they stay flat."""

import asyncio
import contextlib
import statistics
from collections.abc import Sequence
from pathlib import Path
from typing import NamedTuple

import psutil

from quorate import LocalCluster
from support.system.workload.setting import Violated

SAMPLE_S = 1.0
PARTS = 4


class Footprint(NamedTuple):
    """The resources of one replica."""

    memory_bytes: int
    disk_bytes: int
    descriptors: int

    @staticmethod
    def of(pid: int, directory: Path) -> Footprint:
        """Measure a process and its data."""
        process = psutil.Process(pid)
        disk_bytes = 0
        for file in directory.rglob("*"):
            with contextlib.suppress(FileNotFoundError):  # a snapshot has just replaced it
                disk_bytes += file.stat().st_size
        return Footprint(process.memory_info().rss, disk_bytes, process.num_fds())


GROWTH_MAX = Footprint(memory_bytes=8 << 20, disk_bytes=4 << 20, descriptors=20)
"""It allows for noise: a leader has the connections of all clients, and a follower has none."""


class Footprints:
    """Samples replicas that live through a whole run."""

    def __init__(self, cluster: LocalCluster, nodes: Sequence[str]) -> None:
        self._cluster = cluster
        self._samples: dict[str, list[Footprint]] = {node: [] for node in nodes}

    async def sample(self) -> None:
        """Take samples until cancelled. It fails if a replica is replaced by a new process."""
        pids = {node: self._cluster.processes[node].pid for node in self._samples}
        while True:
            for node, samples in self._samples.items():
                samples.append(Footprint.of(pids[node], self._cluster.directory / node))
            await asyncio.sleep(SAMPLE_S)

    def medians(self) -> dict[str, list[Footprint]]:
        """The median footprint of each replica in each quarter of the run."""
        return {node: quarters(samples) for node, samples in self._samples.items()}


def quarters(samples: Sequence[Footprint]) -> list[Footprint]:
    """The medians of each quarter. They hide the rise and fall between two snapshots."""
    size = len(samples) // PARTS
    parts = (samples[number * size : (number + 1) * size] for number in range(PARTS))
    return [Footprint(*map(statistics.median_low, zip(*part, strict=True))) for part in parts]


def check_flat(medians: dict[str, list[Footprint]]) -> None:
    """Raise Violated if a replica has grown since the second quarter. The first is its warm-up."""
    grown = [
        f"{name} of {node} has grown from {before:,} to {after:,}"
        for node, (_, second, _, last) in medians.items()
        for name, before, after, most in zip(
            Footprint._fields, second, last, GROWTH_MAX, strict=True
        )
        if after - before > most
    ]
    if grown:
        raise Violated("leak", "; ".join(grown))
