"""Long histories of the Paxos replica that clusters run, from the first start on.

An operator adds and removes members, hands the leadership to any node, and empties, restores and
rolls back disks, while clients write and read. Hosts truncate their logs and fetch snapshots.
Rollbacks that the guide to clusters calls unrecognizable do not occur.
"""

from __future__ import annotations

import itertools
import random
from collections import defaultdict
from functools import partial
from typing import Any, NamedTuple

from campaigns.histories.history import Action, Ended, History, Outcome, Packet, require
from campaigns.histories.paxos_host import Host, Volume
from campaigns.histories.paxos_invariants import Ledger
from quorate.kernel import (
    Effect,
    Emit,
    Flexible,
    Majority,
    Message,
    NodeId,
    Receive,
    Send,
    Start,
    World,
)
from quorate.protocols.paxos.multi_paxos import (
    Accepted,
    HeartbeatAck,
    Leading,
    Promise,
    Propose,
    ReadIndex,
    ReplicaState,
)
from quorate.protocols.paxos.reconfigurable_paxos import (
    AddLearner,
    Bootstrap,
    Outdated,
    PreVote,
    Provenance,
    RemoveMember,
    Replica,
    TransferLeadership,
    Welcome,
)
from quorate.protocols.paxos.reconfigurable_paxos.admission import Admission
from quorate.workbench.sim.node import SimNode

STEPS = 3_000
SIZES = ((1, 3), (2, 4), (3, 3), (3, 3), (3, 4), (3, 5), (3, 5), (5, 5))
"""How many nodes create the cluster, and how many there are in all."""


class Backup(NamedTuple):
    """The files of a host, with its start and its version of the members at that time."""

    replica: Replica
    volume: Volume
    start: int
    version: int


class Sender(NamedTuple):
    """The label of a packet: its store, its host's handshake, and whether its disk is original."""

    ledger: Ledger
    handshake: bytes
    is_original: bool


def run(seed: int) -> Outcome:
    """Run the history of one seed."""
    return Cluster(random.Random(seed)).run()


def _blank_replica(name: NodeId, founders: tuple[NodeId, ...], **fields: Any) -> Replica:
    quorum = Majority(tuple(sorted({*founders, name})))
    return Replica(name, Flexible(quorum, quorum), heartbeat_ms=80, **fields)


class Cluster:
    """The hosts of one history, with their operator and their clients."""

    def __init__(self, draw: random.Random) -> None:
        founders, size = draw.choice(SIZES)
        names = tuple(f"n{number}" for number in range(1, size + 1))
        self._draw = draw
        self._founders = names[:founders]
        self._served = draw.random() < 0.8
        replicas = tuple(
            _blank_replica(
                name, self._founders, admission=Admission(frozenset(names)), served=self._served
            )
            for name in names
        )
        self._history = History(World(processes=replicas, properties=()), draw)
        self._history.on_send = self._on_send
        self._history.on_arrival = self._on_arrival
        self._reached = self._history.reached
        self._ledger = Ledger(self._reached)
        self._hosts: dict[NodeId, Host] = {}
        for node in self._history.replicas:
            self._hosts[node.me] = Host(self._history, node, self._hosts)
            node.handle = partial(self._step, self._hosts[node.me])
        self._numbers = itertools.count(1)
        self._backups: dict[NodeId, list[Backup]] = defaultdict(list)
        self._blank_us: dict[NodeId, int] = {}  # when each node last ran without members
        self._without_original: dict[NodeId, set[NodeId]] = {}  # as each host has seen its peers
        self._confirmers: dict[NodeId, set[NodeId]] = {}  # of each node's present disk and start
        self._rolled_back = ""  # the disk that was last rolled back
        self._original_id = 0  # of the store whose copies run now
        self._forked_volumes: set[str] = set()
        self._copied_slot = 0  # the last slot that any of those copies had decided

    def run(self) -> Outcome:
        """Run the history."""
        history = self._history
        history.repeat(self._draw.choice((40, 100, 300)), self._serve_clients)
        history.repeat(100, self._back_up)
        history.repeat(50, self._bootstrap)
        weights: dict[Action, float] = {
            history.partition: 2,
            history.block_types: 2,
            history.duplicate: 4,
            history.crash: 2,
            self._miss_leader: 3,
            self._fail_over: 2,
            self._hand_over: 3,
            self._change_members: 4,
            self._take_snapshot: 3,
            self._empty_disk: 1,
            self._restore_disk: 1,
            self._roll_back_disk: 2,
            self._restore_cluster: 0.3,
        }
        return history.run(weights, self._draw.choice((30, 60, 120)), STEPS)

    # Steps and messages.

    def _on_send(self, packet: Packet) -> None:
        host = self._hosts[packet.src]
        is_original = host.actor.ready and host.actor.disk.provenance is Provenance.ORIGINAL
        sender = Sender(self._ledger, host.store_check.label(), is_original)
        self._history.transmit(Packet(*packet[:3], sender))

    def _on_arrival(self, packet: Packet) -> None:
        host = self._hosts[packet.to]
        if not host.node.up or packet.label.ledger is not self._ledger:
            return
        if not self._served or host.admits(packet, packet.label.handshake):
            if not packet.label.is_original:
                self._without_original[packet.to].add(packet.src)
            elif self._served:
                self._without_original[packet.to].discard(packet.src)
            self._history.deliver(packet)

    def _step(self, host: Host, before: Replica, event: Any) -> tuple[Replica, tuple[Effect, ...]]:
        """Let a replica take a step, pass its outputs to its host, and check the properties."""
        ledger = self._ledger
        after, effects = before.step(event)
        if type(event) is Start:
            host.on_start()
            self._without_original[after.me] = {after.me}
            self._confirmers[after.me] = {after.me}
        elif not before.members.version:
            self._blank_us[after.me] = self._history.simulation.now_us
            if after.members.version == 1 and after.members not in ledger.members:
                self._check_creation(host, after, event)

        if before.copied and not after.copied:
            self._check_copy(host, after)
        is_elected = False
        for effect in effects:
            if type(effect) is Emit:
                if type(effect.output) is Leading:
                    is_elected = True
                    self._check_copy(host, after)
                ledger.check_output(after, effect.output)
                host.on_output(after, effect.output)
            elif type(effect) is Send:
                message = effect.msg
                if type(message) in (Promise, Accepted, HeartbeatAck):
                    self._check_copy(host, before)
                    ledger.check_voter(before)
                if type(message) is Promise:
                    ledger.check_promise(before, event.msg, message)
                elif type(message) is Welcome:
                    start = int(message.incarnation.partition("/")[2] or 0)
                    welcomed = host.volume.welcomed.put(effect.to, start)
                    host.volume = host.volume._replace(welcomed=welcomed)
                ledger.check_message(after, message, is_elected)
        ledger.check_step(host, before, after)
        self._check_admission(host, before, event, after)
        return after, effects

    def _check_admission(self, host: Host, before: Replica, event: Any, after: Replica) -> None:
        """Check that a replica is ready to vote only if the right nodes have confirmed its disk."""
        match event:
            case Receive(src, Welcome(host.incarnation)):
                self._confirmers[after.me].add(src)
            case Receive(_, Outdated(host.incarnation)) if before.disk.name != host.incarnation:
                self._confirmers[after.me] = {after.me}
                self._ledger.outdated_disks.add(before.disk.name)
        if not after.ready:
            return
        if host.volume.copy_of == after.disk.name:
            self._check_no_original(after)
        elif not before.ready and host.volume.storage not in self._forked_volumes:
            earliest = after if type(event) is Start else before
            self._ledger.check_confirmed(earliest, after, self._confirmers[after.me])

    def _check_no_original(self, copy: Replica) -> None:
        # A copy from before the first change does not know which other nodes have joined since.
        needed = {
            *copy.members.voters,
            *(copy.admission.configured if copy.members.version == 1 else ()),
        }
        require(
            self._without_original[copy.me] >= needed, "a copy does not vote beside an original"
        )

    def _check_creation(self, host: Host, replica: Replica, event: Any) -> None:
        """Check a step that has created a cluster."""
        is_asked = not self._served or type(getattr(event, "msg", None)) is Bootstrap
        require(is_asked, "no cluster without a request")
        were_blank = all(self._blank_us.get(name, -1) >= host.mounted_us for name in self._founders)
        require(
            were_blank and replica.me == "n1", "the first node creates a cluster of blank disks"
        )
        if self._ledger.members:
            raise Ended  # all founders have lost their disks, so this is another store
        self._ledger.members.append(replica.members)
        self._confirmers[replica.me].update(self._founders)

    def _check_copy(self, host: Host, replica: Replica) -> None:
        """Check a replica that votes, if this is the first vote of a copy."""
        if host.volume.copy_of != replica.disk.name:
            return
        if host.volume.storage in self._forked_volumes:
            self._reached["copies that vote together"] += 1
            require(replica.decided >= self._copied_slot, "a copy knows what later copies decided")
            host.volume = host.volume._replace(copy_of="")
            return
        self._check_no_original(replica)
        raise Ended  # all voters that the copy knows have lost their disks: this is another store

    # Clients and the operator.

    def _running(self) -> list[Replica]:
        return [host.actor for host in self._hosts.values() if host.node.up]

    def _request(self, node: SimNode, message: Message) -> None:
        """Send a request to a replica, and to all replicas that believe that they lead."""
        for replica in self._running():
            if replica.me == node.me or replica.state is ReplicaState.LEADER:
                self._history.deliver(Packet("client", replica.me, message))

    def _serve_clients(self, node: SimNode) -> None:
        if self._history.chance(0.4):
            self._request(node, ReadIndex(self._ledger.last_write))
        else:
            for _ in range(self._draw.choice((1, 1, 3))):
                self._request(node, Propose(b"%d" % next(self._numbers)))
        self._ledger.check_direct_reads(self._running())
        for replica in self._running():
            if replica.reported_ballot is not None:
                self._ledger.check_voter(replica)
            leads = (
                replica.state is ReplicaState.LEADER
                and replica.disk.provenance is not Provenance.FORK
            )
            if self._served and (leads or replica.reported_ballot is not None):
                has_own_id = replica.timeline.store_id > self._original_id
                require(has_own_id, "a store serves only under its own id")

    def _bootstrap(self, node: SimNode) -> None:
        if self._served and (not self._ledger.members or self._history.chance(0.2)):
            for name in (node.me, "n1"):
                self._hosts[name].submit(name, Bootstrap(100 * next(self._numbers)))
        if self._served and self._ledger.members and not self._original_id:
            ids = {each.timeline.store_id for each in self._running()} - {0}
            require(len(ids) <= 1, "a store has one id")

    def _miss_leader(self, node: SimNode) -> None:
        for each in (*self._history.some(self._history.replicas), node):
            for _ in range(2):  # after the first timeout, the leader is only late
                self._history.expire(each, "election")

    def _fail_over(self, node: SimNode) -> None:
        """Cut off only the leader, and let the voter with the shortest log run for election."""
        voters = [each for each in self._running() if each.ready]
        if len(voters) < 3:
            return
        candidate = min(voters, key=lambda each: each.decided)
        self._history.blockages.clear()
        for voter in voters:
            node = self._hosts[voter.me].node
            if voter.state is ReplicaState.LEADER:
                self._history.partition(node)
            for _ in range(2):
                self._history.expire(node, "election")
        links = {(src, to) for src in self._hosts for to in self._hosts if src != candidate.me}
        self._history.block(links, [PreVote])

    def _hand_over(self, node: SimNode) -> None:
        self._request(node, TransferLeadership(node.me))

    def _change_members(self, node: SimNode) -> None:
        if self._history.chance(0.4):  # changes often come in a row
            other = self._draw.choice(self._history.replicas)
            self._history.within(60, partial(self._change_members, other))
        voters = self._ledger.members[-1].voters if self._ledger.members else ()
        if self._history.chance(0.5 if len(voters) > 3 else 0.1):
            if all(each.members.voters != (node.me,) for each in self._running()):
                self._request(node, RemoveMember(node.me))
        else:
            self._request(node, AddLearner(node.me, ""))
            if node.me not in voters and self._history.chance(0.15):
                self._empty_disk(node)

    def _take_snapshot(self, node: SimNode) -> None:
        self._hosts[node.me].take_snapshot()

    # Disks.

    def _back_up(self, node: SimNode) -> None:
        host = self._hosts[node.me]
        if node.up and self._has_own_id() and host.actor.disk.provenance is Provenance.ORIGINAL:
            files: Any = node.actor.restart(node.initial)
            backup = Backup(files, host.volume, node.incarnation, host.actor.members.version)
            self._backups[node.me].append(backup)

    def _has_own_id(self) -> bool:
        """Return whether the first start of a cluster of copies is over, if there was one."""
        ids = [host.actor.timeline.store_id for host in self._hosts.values()]
        return not self._original_id or self._original_id not in ids

    def _may_lose_disk(self, node: SimNode) -> bool:
        """Decide whether a disk is lost. Few losses leave no majority, which stops the cluster."""
        if not self._ledger.members:
            return self._history.chance(0.1)
        disks = [host.actor.disk.name for host in self._hosts.values()]
        if not self._has_own_id() or (self._rolled_back and self._rolled_back in disks):
            return False  # only the other disks can recognize the rollback
        voters = [member for member in self._ledger.members[-1].all if member.votes]
        intact = [
            member
            for member in voters
            if member.name != node.me
            and member.disk in disks
            and not self._hosts[member.name].is_copy
        ]
        is_late = self._history.simulation.steps > 0.7 * STEPS
        return 2 * len(intact) > len(voters) or (is_late and self._history.chance(0.5))

    def _mount_blank(self, host: Host) -> None:
        host.mount(host.node.initial, Volume(f"volume {next(self._numbers)}"))

    def _mount_copy(self, host: Host, backup: Backup) -> None:
        storage = f"volume {next(self._numbers)}"
        copy_of = backup.replica.disk.name if backup.version else ""
        host.mount(backup.replica, Volume(storage, backup.volume.snapshot, copy_of))

    def _empty_disk(self, node: SimNode) -> None:
        if self._may_lose_disk(node):
            self._reached["emptied disks"] += 1
            self._mount_blank(self._hosts[node.me])

    def _restore_disk(self, node: SimNode) -> None:
        if self._backups[node.me] and self._may_lose_disk(node):
            self._reached["restored disks"] += 1
            self._mount_copy(self._hosts[node.me], self._draw.choice(self._backups[node.me]))

    def _recent_backups(self, name: NodeId) -> list[Backup]:
        """Return the backups of a node that have the present members."""
        members = self._ledger.members
        return [
            each for each in self._backups[name] if members and each.version == members[-1].version
        ]

    def _roll_back_disk(self, node: SimNode) -> None:
        """Roll a disk back, unnoticed by its host, to before a start that all others confirmed."""
        host = self._hosts[node.me]
        others = [each for each in self._hosts.values() if each is not host]
        known = min(each.volume.welcomed.get(node.me) or 0 for each in others)
        backups = [
            each
            for each in self._recent_backups(node.me)
            if each.start < known and each.replica.disk.name == host.actor.disk.name
        ]
        if backups and len(self._ledger.members[-1].voters) > 2 and self._may_lose_disk(node):
            self._reached["disks that were rolled back"] += 1
            backup = self._draw.choice(backups)
            self._rolled_back = backup.replica.disk.name
            host.mount(backup.replica, backup.volume)

    def _restore_cluster(self, node: SimNode) -> None:
        """Start the voters on copies of different ages, and perhaps one on an empty disk."""
        if not self._served or not self._ledger.members:
            return
        voters = [member for member in self._ledger.members[-1].all if member.votes]
        if len(voters) > 2 and self._history.chance(0.3):
            voters = [member for member in voters if member.name != node.me]
        backups = {}
        for member in voters:
            usable = [
                each
                for each in self._recent_backups(member.name)
                if each.replica.disk.name == member.disk
            ]
            if not usable:
                return
            backups[member.name] = self._draw.choice(usable)
        for name, host in self._hosts.items():
            if name in backups:
                self._mount_copy(host, backups[name])
                self._forked_volumes.add(host.volume.storage)
                self._original_id = host.actor.timeline.store_id
            else:
                self._mount_blank(host)
        self._copied_slot = max(
            max(each.replica.decided, each.volume.snapshot.slot) for each in backups.values()
        )
        self._ledger = self._ledger.fork(self._copied_slot)
        self._backups.clear()
