"""One of four PBFT replicas sends messages with extreme values, to replicas and to clients.

The messages are generated from the types that each receiver decodes, so a new type is attacked
without a change here. The faulty replica also distorts the messages that it really has to send.
No frame may cost a correct node more than `CALLS_MAX` function calls, no correct replica may build
a message that exceeds a frame, and writes, a watch, a state transfer and a backup must complete.

To find failing seeds: `PYTHONPATH=tests python -m campaigns.extremes FROM TO`.
"""

import asyncio
import contextlib
import random
import sys
from collections.abc import Iterator
from functools import partial
from typing import Any
from unittest import mock

from campaigns.verdict import conclude, summary
from quorate import AsyncClient
from quorate._util.progress import no_progress
from quorate.admin.backups.pbft_backup import copy_store
from quorate.kernel import NodeId
from quorate.kernel.process import messages_of
from quorate.protocols.byzantine.pbft import Client, bounds
from quorate.protocols.byzantine.pbft.messages import NewView, ViewChange
from quorate.runtime import Limits
from quorate.runtime.node import HOST
from quorate.runtime.transport import Transport
from quorate.store.api.pbft import credentials
from quorate.store.api.pbft.busy_notice import ReplicaBusy
from quorate.store.api.pbft.state_chunk_messages import Pieces
from quorate.store.api.pbft.watch_messages import FeedLost, Push
from quorate.store.replication.pbft import replicator, state_tree
from quorate.store.transports.pbft.quorum_connection import PbftConnector
from support.simulator import World, run_seed
from support.system.liars.extremes import Plausible, extreme
from support.system.simulated_pbft import NAMES, SimulatedCluster
from support.system.workload.setting import Violated

SCALE = 256
"""Frames and operations are this many times smaller than in a real cluster, to save time."""
FRAME_BYTES = Limits().frame_bytes // SCALE
INTERVAL = 4  # of checkpoints
CALLS_MAX = 30_000
"""Several times what a frame of a correct replica costs, and less than one call for each element of
a list that fills a frame."""
STORM_MESSAGES = 150
TIMEOUT_S = 20.0
HOST_MESSAGES = (*replicator.PbftReplicator.host_messages, Push, FeedLost, ReplicaBusy)


class Attacker:
    """Sends in the name of a replica. If it `is_silent`, that replica sends nothing else."""

    def __init__(self, world: World, cluster: SimulatedCluster, me: NodeId) -> None:
        self.is_silent = False
        self._world = world
        self._cluster = cluster
        self._me = me
        node = cluster.servers[me].node
        self._transport = node.transport
        self._send = node.transport.send
        node.transport.send = self._distort  # type: ignore[method-assign]
        client = Client("c1", cluster.replicator(me)._replica.group, 0)
        self._client_kinds = (*messages_of((client,)), Push, FeedLost, Pieces, ReplicaBusy)
        # View changes have far more fields than other messages, and so get more attempts.
        self.kinds = (
            *messages_of((node.actor,)),
            *replicator.PbftReplicator.host_messages,
            *(ViewChange, NewView) * 6,
        )

    def _room(self, message: Any) -> int:
        return FRAME_BYTES - len(self._transport._codec.encode(self._me, self._me, message))

    def _distort(self, peer: NodeId, src: NodeId, to: NodeId, msg: Any) -> None:
        if not self.is_silent:
            draw = self._world.draw
            self._send(
                peer, src, to, extreme(msg, draw, self._room) if draw.random() < 0.1 else msg
            )

    def _replicas(self) -> list[Any]:
        return [self._cluster.servers[name].node.actor for name in NAMES if name != self._me]

    def send(self, kind: type, seed: int, receivers: list[NodeId]) -> None:
        """Send a message of a type. The same seed gives the same kind of lie at a later view."""
        draw = random.Random(seed)
        current = max(replica.view for replica in self._replicas())
        own = current + (NAMES.index(self._me) - current - 1) % len(NAMES) + 1  # the next it leads
        view = draw.choice((current, current + 1, current + 1, own, own))
        seq = max(replica.stable_seq for replica in self._replicas())
        plausible = Plausible(draw, self._me, NAMES, view, seq).value(kind)
        message = extreme(plausible, draw, self._room)
        is_for_host = (kind in HOST_MESSAGES) != (draw.random() < 0.05)
        for peer in receivers:
            self._send(peer, self._me, HOST if is_for_host else peer, message)
        self._transport.flush()
        self._world.counts["messages"] += 1

    async def insist(self) -> None:
        """Repeat a few lies in each view, until cancelled."""
        draw = self._world.draw
        lies = [(draw.choice(self.kinds), draw.getrandbits(32)) for _ in range(3)]
        attacked = None
        while True:
            if attacked != (views := [replica.view for replica in self._replicas()]):
                attacked = views
                for kind, seed in lies:
                    self.send(kind, seed, sorted(self._transport.peers))
            await asyncio.sleep(0.1)

    async def storm(self) -> None:
        """Send many different lies."""
        draw = self._world.draw
        for _ in range(STORM_MESSAGES):
            receiver = draw.choice(sorted(self._transport.linked) or [self._me])
            kinds = self.kinds if receiver in NAMES else self._client_kinds
            self.send(draw.choice(kinds), draw.getrandbits(32), [receiver])
            await asyncio.sleep(0.01)


@contextlib.contextmanager
def _small_scale() -> Iterator[None]:
    with (
        mock.patch.multiple(credentials, CHECKPOINT_INTERVAL=INTERVAL, WINDOW=2 * INTERVAL),
        mock.patch.object(replicator, "Limits", partial(Limits, frame_bytes=FRAME_BYTES)),
        mock.patch.object(bounds, "OPERATION_BYTES_MAX", bounds.OPERATION_BYTES_MAX // SCALE),
    ):
        yield


@contextlib.contextmanager
def _judging(faulty: NodeId) -> Iterator[None]:
    """Raise Violated in a correct node that works too long on a frame, or exceeds its size."""
    on_frame, reject = Transport._on_frame, Transport.reject

    def on_counted_frame(self: Transport, peer: NodeId, body: memoryview) -> None:
        calls = 0

        def count(frame: Any, event: str, _: object) -> None:
            nonlocal calls
            calls += event in ("call", "c_call")
            if calls > CALLS_MAX:
                raise Violated("bounded work", f"{self.me} is still in {frame.f_code.co_qualname}")

        sys.setprofile(count if peer == faulty else None)
        try:
            on_frame(self, peer, body)
        finally:
            sys.setprofile(None)

    def reject_noted(self: Transport, reason: str) -> None:
        if self.me != faulty and "exceeds the frame size limit" in reason:
            raise Violated("bounded size", f"{self.me} has built {reason}")
        reject(self, reason)

    with mock.patch.multiple(Transport, _on_frame=on_counted_frame, reject=reject_noted):
        yield


async def scenario(world: World) -> int:
    """Run one seed, and return the number of lies. Raises Violated, or the error of a call."""
    faulty = world.draw.choice(("n1", "n1", *NAMES))  # n1 is the first primary
    with _small_scale(), _judging(faulty):
        cluster = SimulatedCluster(world, signed=True)
        await world.host("client").run(_work, world, cluster, faulty)
    return world.counts["messages"]


async def _work(world: World, cluster: SimulatedCluster, faulty: NodeId) -> None:
    async with AsyncClient(cluster.members, timeout=TIMEOUT_S) as client:
        await client.put("key", "first")
        changes = client.watch("key")
        await anext(changes)

        async def write(value: bytes) -> None:
            await client.put("key", value)
            (event,) = (await asyncio.wait_for(anext(changes), TIMEOUT_S)).events
            item = await client.get("key")
            if not (event.item and item and event.item.value == item.value == value):
                raise Violated("true results", f"wrote {value!r}, but got {event} and {item}")

        # A correct replica misses two checkpoints, and has to fetch one during the attack.
        absent = world.host(world.draw.choice([name for name in NAMES[1:] if name != faulty]))
        if is_absent := world.draw.random() < 0.3:
            absent.crash()
            for number in range(3 * INTERVAL):
                await write(b"%d" % number)

        attacker = Attacker(world, cluster, faulty)
        attacker.is_silent = world.draw.random() < 0.75
        if is_absent:
            absent.restart()
        world.host(faulty).run(attacker.insist)
        await asyncio.sleep(0.2)
        await write(b"while it insists")
        attacker.is_silent = False
        storm = world.host(faulty).run(attacker.storm)
        await write(b"during the storm")
        _, tree = await copy_store(PbftConnector(cluster.members), 3 * TIMEOUT_S, no_progress)
        if state_tree.key_count(tree) != 1:
            raise Violated("true results", "the backup does not have exactly the one key")
        await storm
        attacker.is_silent = True  # from now on, progress needs all correct replicas
        await write(b"afterwards")


if __name__ == "__main__":
    seeds = range(*map(int, sys.argv[1:3]))
    results = summary(run_seed(scenario, seed) for seed in seeds)
    conclude(results)
