"""A group of nodes on real sockets and disks loses a node, which then returns."""

import asyncio
from pathlib import Path

from quorate.kernel import Actor, NodeId, Output
from quorate.properties.delivery import Entered
from quorate.properties.views import Installed, View
from quorate.protocols import build_world
from quorate.runtime import Node, run
from quorate.workbench.sim.replayer import load_recording
from quorate.workbench.traces.merge import merge
from support.runtime.fixtures import CLUSTER, free_addresses


def test_a_group_continues_without_a_node_and_readmits_it_with_what_it_missed(
    tmp_path: Path,
) -> None:
    processes = {each.me: each for each in build_world("views", settings={"messages": 2}).processes}
    peers = free_addresses(*processes)
    views: dict[NodeId, View] = {}
    histories: dict[NodeId, tuple[str, ...]] = {}

    def on_output(role: NodeId, output: Output) -> None:
        if isinstance(output, Installed):
            views[role] = output.view
        elif isinstance(output, Entered):
            histories[role] = output.history

    def node(process: Actor, record: str) -> Node:
        return Node(
            process,
            directory=tmp_path / process.me,
            cluster=CLUSTER,
            peers=peers,
            listen=peers[process.me],
            on_output=on_output,
            record=tmp_path / record,
        )

    async def until(members: set[NodeId], incarnation: int) -> None:
        """Wait until these members share a view in which n1, if included, has this incarnation."""
        async with asyncio.timeout(20):
            while True:
                latest = {views[name] for name in members & views.keys()}
                incarnations = {view.incarnation("n1") for view in latest if "n1" in view.members}
                if [{*view.members} for view in latest] == [members] and incarnations <= {
                    incarnation
                }:
                    return
                await asyncio.sleep(0.02)

    async def main() -> None:
        nodes = {name: node(process, f"{name}.trace") for name, process in processes.items()}
        for each in nodes.values():
            await each.start()
        await until({"n1", "n2", "n3"}, incarnation=0)
        await nodes["n1"].stop()
        await until({"n2", "n3"}, incarnation=0)
        nodes["n1"] = node(processes["n1"], "n1.again.trace")
        await nodes["n1"].start()
        await until({"n1", "n2", "n3"}, incarnation=1)
        for each in nodes.values():
            await each.stop()

    run(main())
    assert len({frozenset(history) for history in histories.values()}) == 1
    for last in ("n1", "n1.again"):
        lives = [load_recording(tmp_path / f"{name}.trace") for name in (last, "n2", "n3")]
        assert merge(lives).departure is None
