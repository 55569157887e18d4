"""A witness inside the correct replicas of a simulated PBFT cluster, whose reports could be forged.

It checks that they agree, and tells a tenant the very moment at which a lease ends.
"""

import asyncio
import contextlib
import itertools
import random
from collections.abc import Callable, Sequence
from typing import Any

from quorate import AsyncClient, Key, RequestFailed
from quorate.protocols.byzantine.pbft.messages import Ordered
from quorate.server.replica import Server
from quorate.store.api.status_report import EventKind
from quorate.store.replication.pbft import state_tree
from quorate.store.replication.pbft.merkle import InnerNode
from quorate.store.replication.pbft.replicator import PbftReplicator
from support.system.liars.forgery import replicator_of
from support.system.workload import leases
from support.system.workload.setting import Setting, Violated

POLL_S = 0.1


class Witness:
    """Compares what the correct replicas execute, and the checkpoints that they take or fetch.

    Attributes:
        ended_s: When each lease has ended, on the first of them.
    """

    def __init__(self, now: Callable[[], float]) -> None:
        self.ended_s: dict[int, float] = {}
        self._now = now
        self._seen: dict[tuple[str, int], object] = {}
        self._leases: set[int] = set()
        self._latest: dict[str, PbftReplicator] = {}
        self._all: list[PbftReplicator] = []

    def attach(self, server: Server) -> None:
        """Observe a correct replica, which has not started yet."""
        replicator = self._latest[server.config.node] = replicator_of(server)
        self._all.append(replicator)
        checkpoints = replicator.checkpoints
        finish_batch = checkpoints.finish_batch
        take = checkpoints._take
        installed = checkpoints._on_installed

        def on_batch(batch: Ordered, results: tuple[bytes, ...]) -> None:
            if self._compare("batch", batch.seq, (batch.operations, batch.stamp, results)):
                self._note_leases(set(replicator.machine.leases.ids()))
            finish_batch(batch, results)

        def on_checkpoint(tree: InnerNode, *args: Any) -> Any:
            self._compare("checkpoint", replicator.machine.slot, tree.digest)
            return take(tree, *args)

        def on_installed() -> None:
            self._compare("checkpoint", replicator.machine.slot, _digest_of(replicator))
            installed()

        checkpoints._on_installed = on_installed
        checkpoints.finish_batch = on_batch  # type: ignore[method-assign]
        checkpoints._take = on_checkpoint  # type: ignore[method-assign, assignment]

    def _compare(self, what: str, seq: int, content: object) -> bool:
        """Raise Violated if another replica had other content. Returns whether it is the first."""
        first = self._seen.setdefault((what, seq), content)
        if first != content:
            raise Violated("replicas", f"{what} {seq} is {first!r} and also {content!r}")
        return first is content

    def _note_leases(self, live: set[int]) -> None:
        self.ended_s |= dict.fromkeys(self._leases - live, self._now())
        self._leases = live

    async def converged(self, setting: Setting) -> None:
        """Wait until all have executed the same batches, and compare their stores."""
        deadline_s = setting.now() + setting.wait_max_s
        while True:
            slots = {name: replicator.machine.slot for name, replicator in self._latest.items()}
            if len(set(slots.values())) == 1:
                break
            if setting.now() > deadline_s:
                raise Violated("replicas", f"some stay behind: {slots}")
            await asyncio.sleep(POLL_S)
        for replicator in self._latest.values():
            self._compare("store", replicator.machine.slot, _digest_of(replicator))

    @property
    def view(self) -> int:
        """The latest view that one of them is in."""
        return max(int(replicator.status().ballot) for replicator in self._latest.values())

    @property
    def transfers(self) -> int:
        """How often one of them has fetched a checkpoint, and installed it."""
        events = (event for replicator in self._all for event in replicator.events.recent())
        return sum(it.kind is EventKind.SNAPSHOT and "installed" in it.text for it in events)


def _digest_of(replicator: PbftReplicator) -> bytes:
    """The digest of a store, computed from its data."""
    with replicator.machine.snapshot() as snapshot:
        return state_tree.tree_of(*snapshot).digest


class Tenant:
    """Binds keys to a lease, perhaps renews it, and then sends nothing until it has ended: each
    request would advance the agreed time.

    Args:
        setting: The cluster.
        witness: Tells when leases end.
        ttls_s: The ttls that it draws from.
        late_s: How long after its ttl a lease has to end, if there are no faults but the liar.
    """

    def __init__(
        self, setting: Setting, witness: Witness, ttls_s: Sequence[float], late_s: float
    ) -> None:
        self._setting = setting
        self._ended_s = witness.ended_s
        self._ttls_s = ttls_s
        self._late_s = late_s
        self._numbers = itertools.count()

    async def work(self, name: str) -> None:
        """Run a client."""
        await self._setting.repeat(name, self._abandon, POLL_S)

    async def _abandon(self, client: AsyncClient) -> None:
        now = self._setting.now
        prefix = b"%s%d/" % (leases.PREFIX, next(self._numbers))
        ttl_s = random.choice(self._ttls_s)
        asked_s = now()
        lease = client.lease(ttl_s)
        await lease.grant()
        answered_s = now()
        id = lease.id
        with contextlib.suppress(RequestFailed):  # it may have ended already
            await client.txn(then=[Key(prefix + it).put("", lease=lease) for it in leases.NAMES])
            if random.random() < 0.3:
                await asyncio.sleep(ttl_s / 2)
                renewed_s = now()
                await lease.keep_alive()
                asked_s = renewed_s
                answered_s = now()
        deadline_s = answered_s + ttl_s + self._late_s
        while id not in self._ended_s and now() <= deadline_s:
            await asyncio.sleep(POLL_S)
        lasted_s = self._ended_s.get(id, now()) - asked_s
        if not ttl_s <= lasted_s <= deadline_s - asked_s:
            state = "has ended" if id in self._ended_s else "is still there"
            raise Violated("lease", f"one of {ttl_s} s {state} after {lasted_s:.2f} s")
        self._setting.counts["leases"] += 1
