"""The stores of a history of Paxos, and the checks of how stores and disks begin.

A history can have several stores side by side: the first, copies of it, and one that an operator
has created by mistake. Each has its own `Ledger`.
"""

import dataclasses
from collections import Counter
from collections.abc import Sequence

from campaigns.histories.history import Ended, require
from campaigns.histories.paxos_host import Host, Step, Volume
from campaigns.histories.paxos_invariants import Ledger, voting_disks
from quorate.kernel import Map, NodeId, Receive, Send, Start
from quorate.protocols.paxos.reconfigurable_paxos import (
    Bootstrap,
    Greet,
    Members,
    Outdated,
    Welcome,
)


@dataclasses.dataclass
class Incarnation:
    """What has happened to a replica since one of its starts.

    Attributes:
        version: The version of the members that it has found on its volume.
        confirmers: The nodes that have confirmed its present disk.
        greetings: The latest greeting that it has received from each node.
    """

    volume: Volume
    version: int
    confirmers: set[NodeId]
    greetings: dict[NodeId, Greet] = dataclasses.field(default_factory=dict)


class Stores:
    """Checks each step against the ledger of its store.

    Attributes:
        ledgers: By the id of the store. Replicas without a host have the id 0.
        lost_starts: For each disk that was rolled back, the incarnations that it has forgotten.
    """

    def __init__(self, founders: Sequence[NodeId], reached: Counter[str]) -> None:
        self._founders = founders
        self._reached = reached
        self.ledgers: dict[int, Ledger] = {}
        self.lost_starts: dict[str, set[str]] = {}
        self._incarnations: dict[str, Incarnation] = {}
        self._reporters: dict[int, set[str]] = {}  # the incarnations with which each store began
        self._steps = 0
        self._blank_at: dict[NodeId, int] = {}  # the last step of each node without members
        self._first_step: dict[Volume, int] = {}

    def on_step(self, step: Step) -> None:
        """Check a step."""
        host, before, event, _ = step
        after = host.actor
        self._steps += 1
        if type(event) is Start:
            incarnation = Incarnation(host.volume, after.members.version, {host.name})
            self._incarnations[host.incarnation] = incarnation
            self._first_step.setdefault(host.volume, self._steps)
        if not before.members.version:
            self._blank_at[host.name] = self._steps
            if after.members.version and not self._has_store(after.members):
                self._check_creation(step)
        if before.timeline.store_id not in (0, host.store_id):
            self._check_fork(step)
        if (ledger := self.ledgers.get(host.store_id)) is None:
            require(not (after.decided or after.ready), "a blank disk has no log and no vote")
            return
        ledger.check_step(step)
        self._check_admission(step, ledger)

    # The beginning of a store.

    def _has_store(self, members: Members) -> bool:
        return any(members in ledger.members for ledger in self.ledgers.values())

    def _check_creation(self, step: Step) -> None:
        host = step.host
        is_asked = not host.actor.served or type(getattr(step.event, "msg", None)) is Bootstrap
        require(is_asked, "no cluster without a request")
        since = self._first_step[host.volume]
        were_blank = all(self._blank_at.get(name, 0) >= since for name in self._founders)
        require(were_blank and host.name == "n1", "the first node creates a cluster of blank disks")
        if host.store_id in self.ledgers:
            require(not host.actor.served, "a store is created once")
            raise Ended  # all founders have lost their disks, and no host keeps the stores apart
        self.ledgers[host.store_id] = Ledger(host.actor.members, self._reached)
        self._incarnations[host.incarnation].confirmers.update(self._founders)

    def _check_fork(self, step: Step) -> None:
        """Check a step in which a disk has left its store for a store of copies."""
        host = step.host
        parent = self.ledgers[step.before.timeline.store_id]
        require(parent.is_copy(host), "an original never leaves its store")
        if host.store_id not in self.ledgers:
            self._fork(host, parent)
        has_reported = self._reporters[host.store_id].intersection(host.volume.starts)
        require(has_reported, "only the copies that have reported join their store")
        if self.ledgers[host.store_id].is_copy(host):
            self._reached["copies of copies that follow"] += 1
        host.volume.welcomed = Map()

    def _fork(self, host: Host, parent: Ledger) -> None:
        self._reached["stores of copies"] += 1
        replica = host.actor
        members = replica.members
        greetings = self._incarnations[host.incarnation].greetings
        starts = {name: m.incarnation for name, m in greetings.items() if m.copy}
        starts[host.name] = host.incarnation
        configured = replica.admission.configured if len(members.all) == 1 else ()
        for name in {*members.names, *configured} - starts.keys():
            is_blank = name in greetings and not greetings[name].version
            require(is_blank and name not in members.voters, "all members run on copies")

        volumes = {name: self._incarnations[start].volume for name, start in starts.items()}
        disks = {volume.replica.disk.name: volume for volume in volumes.values()}
        moved = min((volumes[name].acknowledged for name in members.voters), key=len)
        is_complete = voting_disks(members) <= disks.keys()
        ledger = parent.fork(replica.decided, moved if is_complete else ())
        ledger.volumes.update(disks)
        self.ledgers[host.store_id] = ledger
        self._reporters[host.store_id] = {*starts.values()}
        if len({self._incarnations[start].version for start in starts.values()}) > 1:
            self._reached["copies that know different members"] += 1

    # The admission of a disk.

    def _check_admission(self, step: Step, ledger: Ledger) -> None:
        """Check that a replica is ready to vote only if the right nodes have confirmed its disk."""
        host, before, event, effects = step
        after = host.actor
        incarnation = self._incarnations[host.incarnation]
        match event:
            case Receive(src, Welcome(host.incarnation)):
                incarnation.confirmers.add(src)
            case Receive(src, Greet() as greeting):
                if greeting.copy is None or greeting.copy.store_id == host.store_id:
                    incarnation.greetings[src] = greeting
                if any(type(each) is Send and type(each.msg) is Welcome for each in effects):
                    self._check_welcome(host, src, greeting)
            case Receive(_, Outdated()) if after.disk.name != before.disk.name:
                incarnation.confirmers = {host.name}
                self._check_outdated(before.disk.name, ledger)
        if before.disk.name not in ("", after.disk.name):
            host.volume.welcomed = Map()
        if after.ready and not before.ready:
            versions = range(before.members.version, after.members.version + 1)
            known = (each.voters for each in ledger.members if each.version in versions)
            confirmers = incarnation.confirmers
            is_confirmed = any(2 * len(confirmers & {*voters}) > len(voters) for voters in known)
            require(is_confirmed, "a majority confirms a disk after each start")

    def _check_welcome(self, host: Host, src: NodeId, m: Greet) -> None:
        if m.disk in self.lost_starts and m.incarnation not in self.lost_starts[m.disk]:
            known = host.volume.welcomed.get(src)
            require(known not in self.lost_starts[m.disk], "a rollback is recognized")
            raise Ended  # the guide says that nobody can recognize this rollback
        host.volume.welcomed = host.volume.welcomed.put(src, m.incarnation)

    def _check_outdated(self, disk: str, ledger: Ledger) -> None:
        ledger.outdated_disks.add(disk)
        is_sound = disk in voting_disks(ledger.members[-1]) and disk not in self.lost_starts
        require(not is_sound, "a sound voter is never declared outdated")
