"""A small host for a Paxos replica: it names incarnations, mounts volumes and serves snapshots."""

import itertools
import random
from collections import defaultdict, deque
from collections.abc import Callable, Sequence
from typing import Any, NamedTuple, cast

import msgspec
from msgspec.structs import replace

from campaigns.histories.history import Ended, require
from quorate.kernel import (
    CancelTimer,
    Effect,
    Emit,
    Event,
    Map,
    Message,
    NodeId,
    Output,
    Persist,
    Receive,
    Send,
    SetTimer,
    Start,
    Timeout,
    Timer,
)
from quorate.properties.log import Decided, Installed
from quorate.protocols.paxos.multi_paxos import ReplicaState, Snapshot, Truncate
from quorate.protocols.paxos.reconfigurable_paxos import (
    Begin,
    CopiesAgree,
    Fork,
    MembersChanged,
    Replica,
    SnapshotNeeded,
    SnapshotRestored,
    TimelineChanged,
)
from quorate.store.replication.paxos.store_check import StoreCheck

QUEUED_MAX = 40
"""How many messages wait for a connection to a peer. Older ones are lost."""


class Applied(NamedTuple):
    """The state of a host: the values that it has applied, and the members after them."""

    log: tuple[bytes, ...] = ()
    members: bytes = b""


class Volume(msgspec.Struct, eq=False):
    """The files of a replica, and what only the history knows about them.

    Attributes:
        storage: The name by which a host tells these files from their copies.
        replica: The durable state of the replica, as of its last stop.
        snapshot: The host's latest snapshot.
        starts: The incarnations that have run on these files, and on those they were copied from.
        welcomed: The latest incarnation of each peer that the disk has confirmed.
        acknowledged: For a copy, the log that its store had acknowledged when the copy was made.
    """

    storage: str
    replica: Replica
    snapshot: Applied = Applied()
    starts: tuple[str, ...] = ()
    welcomed: Map[NodeId, str] = Map()
    acknowledged: tuple[bytes, ...] = ()


class Step(NamedTuple):
    """A step that has led from the state `before` to the present state of `host`."""

    host: Host
    before: Replica
    event: Event
    effects: Sequence[Effect]


class Environment(NamedTuple):
    """What all hosts of a history share. `observers` are called after each step."""

    draw: random.Random
    numbers: itertools.count[int]
    observers: list[Callable[[Step], None]]


class Host:
    """Does for one replica what the service does, with the service's own comparison of stores.

    Attributes:
        name: The name of the replica. A replaced machine that still runs shares it with another.
        actor: The state of the replica. It is stale while the host is down.
        incarnation: The name of the present start.
        connections: The host at the other end of the connection to each name.
        inboxes: The messages that are on their way from each name.
        queues: The messages that wait for a connection to each name.
        local: The messages of the host and of the replica itself, which are handled first.
        fetch_source: The replica from which a snapshot is being fetched, or "".
    """

    def __init__(self, initial: Replica, environment: Environment) -> None:
        self.name = initial.me
        self.initial = self.actor = initial
        self._draw, self._numbers, self._observers = environment
        self.volume = self.blank_volume()
        self.is_up = False
        self.connections: dict[NodeId, Host] = {}
        self.inboxes: dict[NodeId, deque[Message]] = {}

    @property
    def leads(self) -> bool:
        """Whether the replica believes that it leads."""
        return self.actor.state is ReplicaState.LEADER

    @property
    def store_id(self) -> int:
        """The id of the replica's store."""
        return self.actor.timeline.store_id

    # Volumes and processes.

    def blank_volume(self) -> Volume:
        """Return a new, empty volume for this replica."""
        return Volume(f"volume {next(self._numbers)}", self.initial)

    def files(self) -> Volume:
        """Return the present contents of the mounted volume, under its present name."""
        if not self.is_up:
            return replace(self.volume)
        return replace(self.volume, replica=self.actor.restart(self.initial))

    def stop(self) -> None:
        """Crash. The replica may lose its lazy writes since the last forced one."""
        if self.is_up:
            lazy = self._synced if self._draw.random() < 0.5 else None
            self.volume.replica = self.actor.restart(self.initial, lazy)
            self.is_up = False
            self.disconnect_all()

    def start(self, volume: Volume | None = None) -> None:
        """Restart, on the same volume unless another is given."""
        self.stop()
        self.volume = volume or self.volume
        self.actor = self.volume.replica
        self.applied = self.volume.snapshot
        self.incarnation = f"start {next(self._numbers)} of {self.name}"
        self.volume.starts += (self.incarnation,)
        self.is_up = True
        self.timers: set[Timer] = set()
        self.queues: dict[NodeId, deque[Message]] = defaultdict(lambda: deque(maxlen=QUEUED_MAX))
        self.local = deque[Message]()
        self.fetch_source = ""
        self.store_check = StoreCheck(cast("Any", self), cast("Any", set()))
        self._synced = self.actor.lazy()
        self._steps_before_begin = self._draw.choice((0, 0, 0, 0, 3, 12)) if self.store_id else 0
        self.take(Start(recovered=True))

    def disconnect(self, name: NodeId) -> None:
        """Close a connection. The other end may still read what has been sent to it."""
        self.inboxes.pop(name, None)
        if (peer := self.connections.pop(name, None)) is not None:
            del peer.connections[self.name]
            if self._draw.random() < 0.5:
                peer.inboxes.pop(self.name, None)

    def disconnect_all(self) -> None:
        """Close all connections."""
        for name in list(self.inboxes):
            self.disconnect(name)

    # Steps.

    def submit(self, _: NodeId, message: Message) -> None:
        """Queue a message of the host for the replica."""
        self.local.append(message)

    def expire(self, timer: Timer) -> None:
        """Let a timer expire, if it is running."""
        if timer in self.timers:
            self.timers.remove(timer)
            self.take(Timeout(timer))

    def take(self, event: Event) -> None:
        """Let the replica take a step, carry out its effects, and show it to the observers."""
        before = self.actor
        try:
            self.actor, effects = before.step(event)
        except Exception as error:
            raise Ended(f"no step fails: {error!r}") from error
        for effect in effects:
            if type(effect) is Send:
                self._send(effect.to, effect.msg)
            elif type(effect) is SetTimer:
                self.timers.add(effect.timer)
            elif type(effect) is CancelTimer:
                self.timers.discard(effect.timer)
            elif type(effect) is Persist and effect.forced:
                self._synced = self.actor.lazy()
            elif type(effect) is Emit:
                self._on_output(effect.output)
        self._begin_when_due()
        step = Step(self, before, event, effects)
        for observer in self._observers:
            observer(step)

    def _begin_when_due(self) -> None:
        """Name the incarnation. A real host does that only once it listens, which can take long."""
        if not self._steps_before_begin:
            applied = Snapshot(len(self.applied.log), self.applied.members)
            self.local.appendleft(Begin(self.incarnation, self.volume.storage, applied))
        self._steps_before_begin -= 1

    def _send(self, to: NodeId, message: Message) -> None:
        if to == self.name:
            self.local.append(message)
        elif to in self.connections:
            self.connections[to].inboxes[self.name].append(message)
        else:
            self.queues[to].append(message)

    def _on_output(self, output: Output) -> None:
        log, members = self.applied
        match output:
            case Decided(slot) if slot > len(log):
                require(slot == len(log) + 1, "the host gets every decided slot")
                self.applied = Applied((*log, self.actor.votes[slot].value), members)
            case MembersChanged(slot, changed) if slot > len(log) or not members:
                self.applied = Applied(log, changed)
            case Installed(slot, members) if not self.actor.served:  # it keeps no values
                self.applied = Applied((b"",) * slot, members)
            case SnapshotNeeded(_, source):
                require(self.actor.served, "only a host fetches snapshots")
                self.fetch_source = source
            case CopiesAgree() if self.actor.served:
                self.local.append(Fork(next(self._numbers)))
            case TimelineChanged():
                self.disconnect_all()

    # Snapshots.

    def take_snapshot(self) -> None:
        """Save the applied state, and usually let the replica truncate its log."""
        log, members = self.applied
        if not log:
            return
        if not self.actor.served:  # any client may ask such a replica, for any slot
            self.local.append(Truncate(len(log) + self._draw.randint(-3, 1), b""))
            return
        self.volume.snapshot = self.applied
        if self._draw.random() < 0.8:
            self.local.append(Truncate(len(log), members))

    def finish_fetch(self, source: Host | None) -> None:
        """Install the snapshot of `source` if it is of use, and tell the replica."""
        self.fetch_source = ""
        done = SnapshotRestored(0, b"")
        if source is not None and source.store_id == self.store_id:
            snapshot = source.volume.snapshot
            if len(snapshot.log) > len(self.applied.log):
                self.applied = self.volume.snapshot = snapshot
            done = SnapshotRestored(len(snapshot.log), snapshot.members)
        self.take(Receive(self.name, done))
