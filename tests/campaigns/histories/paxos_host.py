"""A small host for a Paxos replica: it names incarnations, mounts volumes and serves snapshots."""

from __future__ import annotations

from collections.abc import Mapping
from functools import partial
from typing import Any, NamedTuple, cast

from campaigns.histories.history import History, Packet, require
from quorate.kernel import Map, Message, NodeId, Output, Receive
from quorate.properties.log import Decided, Installed
from quorate.protocols.paxos.multi_paxos import Leading, Propose, Snapshot, Truncate
from quorate.protocols.paxos.reconfigurable_paxos import (
    Begin,
    MembersChanged,
    Provenance,
    Replica,
    SnapshotNeeded,
    SnapshotRestored,
    SwitchTimeline,
    Timeline,
    TimelineChanged,
)
from quorate.store.replication.paxos.store_check import StoreCheck
from quorate.workbench.sim.node import SimNode

NEW_STORE = b"store "
"""The prefix of the value with which a cluster of copies gives itself a new id."""


class Volume(NamedTuple):
    """What a host keeps beside the replica's log, and what only the scenario knows about it.

    Attributes:
        storage: The name by which the host tells these files from their copies.
        snapshot: The host's latest snapshot. Its state consists of the members.
        copy_of: The name of the disk from which the files were copied, if they were.
        welcomed: The latest start of each peer that the replica has confirmed.
    """

    storage: str
    snapshot: Snapshot = Snapshot()
    copy_of: str = ""
    welcomed: Map[NodeId, int] = Map()


class Host:
    """Does for one replica what the service does, with the service's own comparison of stores.

    Attributes:
        applied: The last slot that the host has applied, and the members as of that slot.
        incarnation: The name of the present start.
        store_id: The id of the store, as far as the replica has told the host.
        mounted_us: When the present volume was mounted.
    """

    def __init__(self, history: History, node: SimNode, peers: Mapping[NodeId, Host]) -> None:
        self._history = history
        self._peers = peers
        self.node = node
        self.volume = Volume("first volume")
        self.applied = Snapshot()
        self.incarnation = ""
        self.store_id = 0
        self.mounted_us = 0
        self.store_check = StoreCheck(cast("Any", self), cast("Any", set()))

    @property
    def actor(self) -> Replica:
        """The current state of the replica."""
        return self.node.actor  # type: ignore[return-value]

    @property
    def is_copy(self) -> bool:
        """Whether the replica runs on a copy that still has the name of its original."""
        return bool(self.volume.copy_of) and self.volume.copy_of == self.actor.disk.name

    def submit(self, to: NodeId, message: Message) -> None:
        """Let the replica handle a message of its host now."""
        self._history.deliver(Packet(to, to, message))

    def _submit_next(self, message: Message) -> None:
        self.node.local.append(Receive(self.node.me, message))

    def _later(self, most_ms: int, function: partial[None]) -> None:
        """Call a function after a random delay, unless the host crashes before that."""
        start = self.node.incarnation
        self._history.within(most_ms, lambda: self.node.incarnation == start and function())

    def on_start(self) -> None:
        """Load the snapshot, and name the new incarnation."""
        self.applied = self.volume.snapshot
        self.store_id = self.actor.timeline.store_id
        self.incarnation = f"{self.node.me}/{self.node.incarnation}"
        self._submit_next(Begin(self.incarnation, self.volume.storage, self.applied))

    def mount(self, replica: Any, volume: Volume) -> None:
        """Crash, and restart with the given files."""
        self._history.crash(self.node)
        self.node.actor = replica
        self.volume = volume
        self.mounted_us = self._history.simulation.now_us

    def admits(self, packet: Packet, label: bytes) -> bool:
        """Return whether a packet may reach the replica, as if it came on a new connection."""
        check = self.store_check
        envelopes = [(packet.src, packet.to, packet.message)]
        is_connected = check.admits(packet.src, check.label(), label)
        return is_connected and bool(check.filter(packet.src, envelopes))

    def on_output(self, replica: Replica, output: Output) -> None:
        """Handle an output of the step that has led to the state `replica`."""
        match output:
            case Decided(slot, value) if slot > self.applied.slot:
                require(slot == self.applied.slot + 1, "the host gets every decided slot")
                self.applied = Snapshot(slot, self.applied.state)
                if value.startswith(NEW_STORE):
                    new_id = int(value.removeprefix(NEW_STORE))
                    if new_id > self.store_id:
                        self._submit_next(SwitchTimeline(Timeline(new_id, self.store_id, slot)))
            case MembersChanged(slot, members):
                if slot > self.applied.slot or not self.applied.state:
                    self.applied = Snapshot(self.applied.slot, members)
            case Installed(slot, members) if not replica.served:
                self.applied = Snapshot(slot, members)
            case SnapshotNeeded(_, source) if replica.served:
                self._later(300, partial(self._fetch, self._peers[source]))
            case TimelineChanged(store_id):
                self.store_id = store_id
            case Leading() if replica.disk.provenance is Provenance.FORK:
                self._submit_next(Propose(b"%s%d" % (NEW_STORE, self.store_id + 1)))

    def take_snapshot(self) -> None:
        """Save the applied state, and let the replica truncate its log a little later."""
        if not self.actor.members.version:
            return
        if not self.actor.served:  # any client may ask such a replica, for any slot
            slot = self.applied.slot + self._history.draw.randint(-3, 1)
            self.submit(self.node.me, Truncate(slot, b""))
        else:
            self.volume = self.volume._replace(snapshot=self.applied)
            truncate = Truncate(self.applied.slot, self.applied.state)
            self._later(100, partial(self.submit, self.node.me, truncate))

    def _fetch(self, source: Host) -> None:
        snapshot = source.volume.snapshot
        if (
            source.node.up
            and source.store_id == self.store_id
            and snapshot.slot > self.applied.slot
        ):
            if snapshot.state != self.applied.state:
                self._history.reached["snapshots with other members"] += 1
            self.applied = snapshot
            self.volume = self.volume._replace(snapshot=snapshot)
        self.submit(self.node.me, SnapshotRestored(self.applied.slot, self.applied.state))
