"""Keeps the store on disk and equal between replicas.

A replica writes a snapshot when its log has grown by half the size of the store; then it truncates
the log. If the log grows by another eighth meanwhile, it writes faster. Replicas take turns, so
that a majority can acknowledge writes without delay. The store stops growing when the disk has no
room for the next snapshot. A replica that has fallen behind the log of the others fetches a
snapshot from one of them, record by record.
"""

from __future__ import annotations

import asyncio
import logging
import random
import time
from collections.abc import Callable, Coroutine
from typing import Any, cast

from quorate.errors import QuorateError
from quorate.kernel import Message, NodeId
from quorate.protocols import multi_paxos
from quorate.protocols import reconfigurable_paxos as protocol
from quorate.runtime.node import FULL_DISK_SHARE, Node
from quorate.service.api.errors import Code, ServiceError, StoreFull, error_for
from quorate.service.api.messages import Write, may_grow_store
from quorate.service.replication.snapshots import FETCHED_S, Checkpoints, Fetch, Record
from quorate.service.store.state_machine import StateMachine

log = logging.getLogger(__name__)
BATCH_BYTES_MAX = 1 << 20
CHECKPOINT_BYTES_MIN = 4 << 20
SLOT_BYTES = 200
"""The memory for a slot of the log, without its value. It matters for many renewals of leases."""
FULL_DISK_BYTES = 4 << 10
"""How much the log must grow on a full disk before another snapshot, which may free space."""
KEPT_BYTES, DELETE_BYTES = 256 << 10, 100
"""Space reserved in the log for deletions on a full disk: a fixed part, and one for each item."""
FETCHED_LOGS = 4
"""How many times longer the log may grow while another host fetches a snapshot. That host also
needs the log since the snapshot; otherwise it would have to start again."""
LOOK_AGAIN_BYTES = 16 << 20
"""How much the store and log may grow before the free space is checked again, because other
programs also use the disk."""
PASS_ON_S = 0.5, 60.0
"""How long another replica has to take over if the leader's disk is full, and when to try again."""
COMPARE_EVERY = 256
"""How many slots there are between two comparisons of the replicas' states."""
FETCH_S = 2.0
SILENT_S = 6.0, FETCHED_S
"""The shortest and the longest time to wait for the next record of a snapshot. Within these limits,
the wait is as long as the transfer has taken so far, because it would have to start again."""


class Digest(Message, frozen=True):
    """Host → hosts: the digest of the state at `slot`."""

    slot: int
    digest: int


class StateTransfer:
    """Saves the state of one replica, and exchanges it with others."""

    messages = (Fetch, Record, Digest)

    def __init__(self, me: NodeId, checkpoints: Checkpoints) -> None:
        self._me, self._checkpoints = me, checkpoints
        self.warning = ""
        self._tasks: set[asyncio.Task[None]] = set()
        self._logged_bytes = self._room_bytes = self._unseen_bytes = 0
        self._saving = False
        self._passed_on_s = -PASS_ON_S[1]
        self._digests: dict[int, dict[NodeId, int]] = {}
        self._differed = 0  # the latest slot at which two states differed
        self._records: dict[NodeId, tuple[Fetch, asyncio.Future[Record]]] = {}

    def _run(self, work: Coroutine[Any, Any, None]) -> None:
        task = asyncio.get_running_loop().create_task(work)
        self._tasks.add(task)
        task.add_done_callback(self._tasks.discard)

    async def stop(self) -> None:
        """Cancel all running tasks."""
        for task in list(self._tasks):
            task.cancel()
        await asyncio.gather(*self._tasks, return_exceptions=True)

    def begun(self, node: Node) -> None:
        """Compact a log that consists mostly of the entries written at each start. Nothing else
        would truncate it if the service is started again and again, but nothing is written."""
        if not self._saving and node.log_bytes > CHECKPOINT_BYTES_MIN + 2 * self._logged_bytes:
            node.compact()

    def has_room(self, machine: StateMachine, node: Node, write: Write, size: int) -> bool:
        """Whether the disk has room for a write of `size` bytes. Writes that let the store grow are
        refused, large ones first, before the next snapshot would no longer fit. Others are accepted
        as long as the log has room."""
        if node.disk_is_full and size > self.batch_bytes_max(node):
            return False
        kept = KEPT_BYTES + DELETE_BYTES * len(machine) - node.room_bytes
        return self._fits(machine, node, size * FULL_DISK_SHARE + kept) or not any(
            map(may_grow_store, write.commands)
        )

    def _fits(self, machine: StateMachine, node: Node, size: int) -> bool:
        """Whether the disk has room for `size` bytes in addition to the next snapshot."""
        known = self._room_bytes - self._unseen_bytes
        if size > known or self._unseen_bytes > LOOK_AGAIN_BYTES or node.disk_is_full:
            known = self._room_bytes = self._checkpoints.room_bytes(machine)
            self._unseen_bytes = 0
        return size <= known

    def pass_on(self, node: Node) -> ServiceError:
        """Hand over to another replica, whose disk may have room, unless that was tried recently.
        Returns the reason to give to clients."""
        node.recheck_free_space()
        now, others = time.monotonic(), cast("protocol.Replica", node.actor).others
        if others and now > self._passed_on_s + PASS_ON_S[1]:
            self._passed_on_s = now
            node.submit(self._me, protocol.TransferLeadership(random.choice(others)))
        if others and now < self._passed_on_s + PASS_ON_S[0]:
            return error_for(Code.NOT_LEADER, "not leader")
        disk = "the leader's disk" if others else "the disk"
        return StoreFull(f"{disk} is full: delete something, or add disk space")

    def batch_bytes_max(self, node: Node) -> int:
        """The most to propose at once. On a full disk it is little, so that others that are as full
        accept it, too."""
        return node.room_bytes // FULL_DISK_SHARE // 4 if node.disk_is_full else BATCH_BYTES_MAX

    def applied(self, machine: StateMachine, node: Node, grown_bytes: int) -> None:
        """Note that the machine has applied a slot, whose value has `grown_bytes` bytes."""
        grown_bytes += SLOT_BYTES
        self._logged_bytes += grown_bytes
        self._unseen_bytes += 2 * grown_bytes  # the store may have grown as much
        if not self._saving and self._is_due(machine, node):
            self._saving, self._logged_bytes = True, 0
            self._run(self._save(machine, node))
        if machine.slot % COMPARE_EVERY == 0:
            digest = Digest(machine.slot, machine.digest)
            for peer in sorted(node.transport.peers):
                node.tell(peer, digest)
            self._compare(node, self._me, digest)

    def _is_due(self, machine: StateMachine, node: Node) -> bool:
        """Whether to write a snapshot. In the order of their names, each replica lets its log grow
        by a quarter more than the one before it."""
        if self._checkpoints.are_damaged:
            return self._checkpoints.room_bytes(machine) > 0
        if self._logged_bytes <= FULL_DISK_BYTES:
            return False
        scarce = self._logged_bytes > machine.bytes // 8 and not self._fits(
            machine, node, 2 * self._logged_bytes
        )
        if node.disk_is_full or scarce:  # deleted data takes space until the log is cut
            return self._checkpoints.room_bytes(machine) > 0
        enough = max(CHECKPOINT_BYTES_MIN, machine.bytes // 2)
        if self._checkpoints.are_fetched:
            enough *= FETCHED_LOGS
        turn = sum(peer < self._me for peer in node.transport.peers)
        return self._logged_bytes > enough * (1 + turn / 4)

    async def _save(self, machine: StateMachine, node: Node) -> None:
        """Write a snapshot, then truncate the log up to it."""
        try:
            slot, members = await self._checkpoints.save(
                machine, lambda: self._logged_bytes > max(CHECKPOINT_BYTES_MIN, machine.bytes // 8)
            )
        except OSError as error:
            log.error("%s cannot write a snapshot: %s", self._me, error)
        else:
            if members:  # otherwise the log is still needed, because only it has the members
                node.submit(self._me, multi_paxos.Truncate(slot, members))
                node.compact()
        finally:
            self._saving = False

    def fetch(
        self,
        node: Node,
        source: NodeId,
        slot: int,
        use: Callable[[StateMachine | None], StateMachine],
    ) -> None:
        """Fetch a snapshot of at least `slot` from another replica. Calls `use` with the state, or
        None if that failed; `use` returns the state from which to continue."""

        began = time.monotonic()

        async def ask(what: Fetch) -> Record | None:
            asked = time.monotonic()
            least, most = SILENT_S
            while time.monotonic() - asked < min(max(asked - began, least), most):
                answer: asyncio.Future[Record] = asyncio.get_running_loop().create_future()
                self._records[source] = what, answer
                node.tell(source, what)
                try:
                    async with asyncio.timeout(FETCH_S):
                        return await answer
                except TimeoutError:
                    continue
            return None

        async def work() -> None:
            found = None
            try:
                found = await self._checkpoints.fetch(ask, slot)
            except (OSError, QuorateError) as error:
                log.error("%s cannot save the state that it fetches: %s", self._me, error)
                await asyncio.sleep(FETCH_S)  # otherwise it would fail again at once
            finally:
                machine = use(found)
                node.submit(self._me, protocol.SnapshotRestored(machine.slot, machine.members))

        self._run(work())

    def on_message(self, node: Node, peer: NodeId, message: Message) -> None:
        """Handle a message from the host of another replica."""
        if isinstance(message, Fetch):
            node.tell(peer, self._checkpoints.record(message))
        elif isinstance(message, Record):
            what, answer = self._records.get(peer, (None, None))
            if what and answer and message.answers(what) and not answer.done():
                answer.set_result(message)
        elif isinstance(message, Digest):
            self._compare(node, peer, message)

    def _compare(self, node: Node, name: NodeId, theirs: Digest) -> None:
        """Compare the states of the replicas at one slot. They may reach it in any order."""
        found = self._digests.setdefault(theirs.slot, {})
        found[name] = theirs.digest
        if len({*found.values()}) > 1:
            self._differed = max(self._differed, theirs.slot)
            if not self.warning:
                self.warning = (
                    f"the state of {name} differs from that of others at slot {theirs.slot}"
                )
                log.critical("%s; `quorate member replace` the one that is wrong", self.warning)
        elif theirs.slot > self._differed and len(found) > len(node.transport.peers):
            self.warning = ""  # the replica has been replaced
        while len(self._digests) > 8:
            del self._digests[next(iter(self._digests))]
