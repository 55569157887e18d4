"""Nodes in one process, on real sockets and disks."""

import asyncio
from pathlib import Path

from quorate.kernel import NodeId, Output, Process
from quorate.properties.consensus import Decided
from quorate.protocols.paxos.paxos import colocated
from quorate.runtime import Node, run
from quorate.workbench.sim.replayer import load_recording
from quorate.workbench.traces.merge import merge
from support.runtime.fixtures import CLUSTER, free_addresses


def test_three_nodes_decide_over_tcp_and_their_recordings_can_be_replayed(tmp_path: Path) -> None:
    world = colocated(rounds=100)
    names = [process.me for process in world.processes]
    hosts = {
        role.me: process.me
        for process in world.processes
        if isinstance(process, Process)
        for role in process.actors
    }
    decided: dict[NodeId, str] = {}

    async def main() -> None:
        all_decided = asyncio.Event()

        def on_output(role: NodeId, output: Output) -> None:
            if isinstance(output, Decided):
                decided[role] = output.value
                if decided.keys() >= {"l1", "l2", "l3"}:
                    all_decided.set()

        peers = free_addresses(*names)
        nodes = [
            Node(
                process,
                directory=tmp_path / process.me,
                cluster=CLUSTER,
                peers=peers,
                listen=peers[process.me],
                on_output=on_output,
                record=tmp_path / f"{process.me}.trace",
                hosts=hosts,
            )
            for process in world.processes
        ]
        for node in nodes:
            await node.start()
        async with asyncio.timeout(20):
            await all_decided.wait()
        for node in nodes:
            await node.stop()

    run(main())
    assert len(set(decided.values())) == 1
    lives = [load_recording(tmp_path / f"{process.me}.trace") for process in world.processes]
    assert [actor for actor, _ in lives] == list(world.processes)
    merged, departure = merge(lives)
    assert departure is None
    assert len(merged.records) >= 2 * len(lives)  # a start and a deciding message each
