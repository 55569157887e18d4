"""Runs one node in real time, on sockets and a disk.

Each event is handled at once. The messages and outputs of a step also leave at once, unless it or
an earlier step changed stable fields that are not durable yet. Then they wait for the next sync,
which covers every step so far. Frames are sent before the sync starts, so that the disks of the
peers work at the same time. A slow disk is synced in another thread.

A node stops if it can no longer be trusted, because its disk or its protocol failed.
"""

from __future__ import annotations

import asyncio
import logging
import random
import time
from collections import deque
from collections.abc import Callable, Iterable, Mapping
from pathlib import Path

from quorate.errors import ProtocolBug, StorageError, UsageError
from quorate.kernel import (
    Actor,
    At,
    CancelTimer,
    Choice,
    Choose,
    Effect,
    Emit,
    Event,
    Message,
    NodeId,
    Output,
    Receive,
    Send,
    SetTimer,
    Start,
    Timed,
    Timeout,
    Timer,
    address,
    by_role,
    messages_of,
    roles_of,
)
from quorate.runtime.disk import Disk
from quorate.runtime.event_loop import require_assertions
from quorate.runtime.handshake import Cluster
from quorate.runtime.recording import TraceWriter
from quorate.runtime.signing import Authenticator
from quorate.runtime.timers import Timers
from quorate.runtime.transport import Address, Item, Limits, Transport, size_of
from quorate.runtime.wal import NoWal, Wal

_log = logging.getLogger(__name__)

SLOW_S = 0.002
"""If a sync takes longer than this, it runs in another thread, which costs about 0.1 ms."""
FULL_DISK_SHARE = 8
"""On a full disk, a message may use at most one part in FULL_DISK_SHARE of the log's remaining
space."""
OWN_MAX = 1_000
"""How many messages to itself a node handles before it handles others."""
HOST: NodeId = ""
"""Used instead of a role's name for the host of a node."""


def _nothing(*_: object) -> None:
    pass


class Node:
    """Runs one Actor.

    `peers` has the addresses of the nodes by name, and may include this one. A role runs on the
    node with the same name, unless `hosts` names another. Without a `directory`, the actor must not
    have durable state. Without `listen`, the node dials all others. `on_output(role, output)` is
    called for each output, in order, once it is safe. `on_stop(error)` is called when the node has
    ended, with None after `stop`. Hosts of nodes use `tell` to send each other messages of the
    types `host_messages`; `on_message(peer, message)` receives them. `record` is a new file for a
    recording of all steps.
    """

    def __init__(
        self,
        initial: Actor,
        *,
        directory: Path | None,
        cluster: Cluster,
        peers: Mapping[NodeId, Address | None],
        listen: Address | None,
        on_output: Callable[[NodeId, Output], None],
        on_stop: Callable[[BaseException | None], None] = _nothing,
        record: Path | None = None,
        hosts: Mapping[NodeId, NodeId] | None = None,
        limits: Limits | None = None,
        disk: Disk | None = None,
        authenticator: Authenticator | None = None,
        host_messages: tuple[type, ...] = (),
        on_message: Callable[[NodeId, Message], None] = _nothing,
    ) -> None:
        self.actor = initial
        self._roles = frozenset(role.me for role in roles_of(initial))
        self._hosts = {} if hosts is None else hosts
        self._timed = any(isinstance(role, Timed) for role in roles_of(initial))
        self._on_output, self._on_stop, self._on_message = on_output, on_stop, on_message
        self._directory, self._cluster, self._disk = directory, cluster, disk
        self._record = record
        self._recorder: TraceWriter | None = None
        self._wal: Wal | NoWal | None = None
        self._timers = Timers(self._on_timer)
        self._local: deque[Event] = deque()  # messages to itself, and choices
        self._inbox: deque[Event] = deque()
        # Effects that wait for the sync that is running, and for the next one.
        self._syncing: list[tuple[NodeId, Send | Emit]] | None = None
        self._held: list[tuple[NodeId, Send | Emit]] = []
        self._unsynced = False  # whether stable fields changed since the last sync began
        self._busy = False
        self._ending_tick = self._pausing = False
        self._sync_s = 0.0  # how long recent syncs took, on average
        self._rewriting: asyncio.Task[None] | None = None
        self._running = False
        self._error: BaseException | None = None
        self.transport = Transport(
            initial.me,
            cluster,
            peers,
            listen,
            messages=(*messages_of((initial,)), *host_messages),
            receive=self._on_items,
            limits=limits,
            authenticator=authenticator,
        )

    async def start(self) -> None:
        """Recover, take the first step, listen, and dial the peers. If that fails, close everything
        and raise UsageError or StorageError."""
        require_assertions()
        if self._wal is not None:
            raise UsageError(f"node {self.actor.me} was started before; create a new Node")
        self._loop, cluster = asyncio.get_running_loop(), self._cluster.id
        if self._directory is None:
            self._wal = NoWal(self.actor)
        else:
            self._wal = Wal(self._directory, cluster=cluster, initial=self.actor, disk=self._disk)
        if self._wal.note:
            _log.warning("%s", self._wal.note)
        initial, self.actor = self.actor, self._wal.actor
        try:
            if self._record is not None:
                self._recorder = TraceWriter(self._record, initial, self.actor)
            self._running = True
            self._inbox.appendleft(Start(self._wal.recovered))  # before what was submitted
            self._drain()
            if self._error is not None:
                raise self._error
            await self.transport.start()
        except BaseException:
            self._running = False
            self._close()
            raise

    async def stop(self) -> None:
        """Finish writing, close everything, and call `on_stop`. A node cannot be restarted."""
        if not self._running:
            return
        try:
            if self._rewriting is not None:  # its thread is still writing
                await asyncio.gather(self._rewriting, return_exceptions=True)
            await self._pause_syncs()
            if not self._running:
                return  # it failed meanwhile, and has called `on_stop`
            self._log_of_steps.prepare_sync()()
        except StorageError as error:
            return self._fail(error)
        self._running = False
        self._close()
        await self.transport.stop()
        self._on_stop(None)

    def submit(self, src: NodeId, msg: Message, role: NodeId | None = None) -> None:
        """Deliver a message from `src` to `role` on this node. Can be called from any thread."""
        to = self.actor.me if role is None else role
        if to not in self._roles:
            raise UsageError(f"node {self.actor.me} has no role {to!r}: {sorted(self._roles)}")
        event = address(self.actor, to, Receive(src, msg))
        if self._running and asyncio._get_running_loop() is not self._loop:
            self._loop.call_soon_threadsafe(self._accept, event)
        else:
            self._accept(event)

    def compact(self) -> None:
        """Start to rewrite the log from the current durable state, while the node keeps running."""
        if self._rewriting is None and self._running:
            self._rewriting = asyncio.get_running_loop().create_task(self._rewrite())

    async def _rewrite(self) -> None:
        try:
            write, change_over = self._log_of_steps.rewrite(self.actor)
            await asyncio.to_thread(write)
            await self._pause_syncs()  # until the new segment is in use
            try:
                await asyncio.to_thread(change_over)
            finally:
                self._synced()
        except StorageError as error:
            self._fail(error)
        finally:
            self._rewriting = None

    async def _pause_syncs(self) -> None:
        """Wait for the running sync. The next one begins only after `_synced`."""
        self._pausing = True  # otherwise a slow disk might always have another one
        while self._syncing is not None and self._running:
            await asyncio.sleep(0.001)
        self._syncing, self._pausing = [], False

    @property
    def storage(self) -> str:
        """Identifies the files of the log, to distinguish them from copies; "" without a log."""
        return self._log_of_steps.storage

    @property
    def disk_is_full(self) -> bool:
        """Whether only the space reserved for small records is left."""
        return self._log_of_steps.full

    @property
    def room_bytes(self) -> int:
        """How many more bytes fit into the log on a full disk."""
        return self._log_of_steps.room_bytes

    def recheck_free_space(self) -> None:
        """Let the log check whether a full disk has room again."""
        self._unsynced = True
        self._flush_soon()

    def tell(self, peer: NodeId, message: Message) -> None:
        """Send a message from this node's host to the host of another node."""
        self.transport.send(peer, HOST, HOST, message)
        self._flush_soon()

    @property
    def log_bytes(self) -> int:
        """The size of the log. `compact` reduces it to the size of the durable state."""
        return self._log_of_steps.size_bytes

    @property
    def _log_of_steps(self) -> Wal | NoWal:
        if self._wal is None:
            raise UsageError(f"node {self.actor.me} was not started")
        return self._wal

    def _on_items(self, peer: NodeId, items: list[Item]) -> None:
        for src, to, msg in items:
            if to == HOST:
                self._on_message(peer, msg)
            elif self._hosts.get(src, src) != peer:
                self.transport.reject("a message from a role that lives elsewhere")
            elif to not in self._roles:
                self.transport.reject("a message to a role that lives elsewhere")
            elif self.disk_is_full and size_of(msg) > self.room_bytes // FULL_DISK_SHARE:
                self.transport.reject("a message for which the disk has no room")
                self.recheck_free_space()
            else:
                self._inbox.append(address(self.actor, to, Receive(src, msg)))
        self._drain()

    def _on_timer(self, role: NodeId, timer: Timer) -> None:
        self._accept(address(self.actor, role, Timeout(timer)))

    def _accept(self, event: Event) -> None:
        self._inbox.append(event)
        self._drain()

    def _drain(self, released: Iterable[tuple[NodeId, Send | Emit]] = ()) -> None:
        """Release effects that waited for a sync, then handle all events, first the node's own."""
        if self._busy:
            return  # called by `on_output`: the loop that is running handles the new event
        self._busy = True
        try:
            for role, effect in released:
                self._release(role, effect)
            own = 0
            while self._running:
                if self._local and own < OWN_MAX:
                    own += 1
                    self._step(self._local.popleft())
                elif self._inbox:
                    self._step(self._inbox.popleft())
                else:
                    break
        except Exception as error:
            self._fail(error)
        finally:
            self._busy = False
        if self._unsynced or self.transport.pending or self._local:
            self._flush_soon()

    def _flush_soon(self) -> None:
        if self._running and not self._ending_tick:
            self._ending_tick = True
            asyncio.get_running_loop().call_soon(self._end_tick)

    def _step(self, event: Event) -> None:
        if self._timed:
            event = At(time.monotonic_ns() // 1_000_000, event)
        try:
            self.actor, effects = self.actor.step(event)
        except Exception as error:
            raise ProtocolBug(f"{self.actor.me} broke on {event!r}: {error!r}") from error
        if self._recorder is not None:
            self._recorder.write(event, effects)
        if self._log_of_steps.append(effects):
            self._unsynced = True
        for role, each in by_role(self.actor.me, effects):
            self._perform(role, each)

    def _perform(self, role: NodeId, effect: Effect) -> None:
        if type(effect) is Send or type(effect) is Emit:
            if self._unsynced or self._syncing is not None:
                self._held.append((role, effect))
            else:
                self._release(role, effect)
        elif type(effect) is SetTimer:
            self._timers.set(role, effect.timer, effect.after_ms)
        elif type(effect) is CancelTimer:
            self._timers.cancel(role, effect.timer)
        elif type(effect) is Choose:
            choice = Choice(effect.key, random.choice(effect.options))
            self._local.append(address(self.actor, role, choice))

    def _release(self, role: NodeId, effect: Send | Emit) -> None:
        if type(effect) is Emit:
            if self.transport.pending:
                self.transport.flush()  # peers can work while this node handles the output
            self._on_output(role, effect.output)
        elif type(effect) is Send:
            to = effect.to
            if to in self._roles:
                self._local.append(address(self.actor, to, Receive(role, effect.msg)))
            else:
                self.transport.send(self._hosts.get(to, to), role, to, effect.msg)

    def _end_tick(self) -> None:
        self._ending_tick = False
        if not self._running:
            return
        self.transport.flush()
        if self._unsynced and self._syncing is None and not self._pausing:
            self._sync()
        if self._local:
            self._drain()

    def _sync(self) -> None:
        """Sync the log, then release the effects that waited for it."""
        self._syncing, self._held, self._unsynced = self._held, [], False
        began = time.perf_counter()
        try:
            work = self._log_of_steps.prepare_sync()
            if self._sync_s > SLOW_S:
                ended = self._loop.run_in_executor(None, work)
                return ended.add_done_callback(lambda _: self._synced(began, ended.exception()))
            work()
        except Exception as error:
            return self._synced(began, error)
        self._synced(began)

    def _synced(self, began: float | None = None, error: BaseException | None = None) -> None:
        """Handle the end of a sync."""
        if began is not None:
            self._sync_s += (time.perf_counter() - began - self._sync_s) / 8
        if error is not None:
            return self._fail(error)
        if not self._running:
            return
        released, self._syncing = self._syncing or [], None
        if not self._unsynced:  # later steps changed nothing durable
            released, self._held = released + self._held, []
        self._drain(released)

    def _fail(self, error: BaseException) -> None:
        """Stop for good. Messages and outputs that have not left yet are dropped."""
        if not self._running:
            return
        self._running, self._error = False, error
        bug = None if isinstance(error, StorageError) else error
        _log.critical("node %s stopped: %s", self.actor.me, error, exc_info=bug)
        self._close()
        self._on_stop(error)

    def _close(self) -> None:
        self._timers.clear()
        if self._rewriting is not None:
            self._rewriting.cancel()
        self.transport.abort()
        self._log_of_steps.close()
        if self._recorder is not None:
            self._recorder.close()
