"""The admission of disks: when a replica may vote, and which disks of others it confirms.

A vote is a promise that must be remembered. So a node votes only while the members name the disk
that it runs on, and after each restart others must confirm that the disk is as they last saw it.
A disk that is new, was emptied, or was restored from a backup joins as a learner.

Copies of disks count as the originals only if all members run on copies or blank disks, because
then no original is in use. Copies may be of different ages, so each first learns everything that
the latest one knows to be decided, and adopts the highest promise. A copy made before other nodes
joined does not know them, so all `configured` nodes must confirm it.
"""

from __future__ import annotations

import enum
from typing import Self

import msgspec
from msgspec.structs import replace

from quorate.kernel import Majority, NodeId
from quorate.protocols.paxos.reconfigurable_paxos.disk import DiskIdentity
from quorate.protocols.paxos.reconfigurable_paxos.messages import Greet, Member, Members, Welcome


class PeerDisk(enum.Enum):
    """What a greeting shows about the disk of a member."""

    INTACT = "intact"  # is as it was last seen, and can be confirmed
    NEW = "new"  # lacks the promises of the member's disk, so it must learn before it votes
    COPY = "copy"  # must be admitted like a new disk, and keeps its identity until then
    OUTDATED = "outdated"  # must give up its identity
    UNKNOWN = "unknown"  # cannot be judged here, because this replica may be outdated itself


class Admission(msgspec.Struct, frozen=True, cache_hash=True, gc=False):
    """Whether the present incarnation may vote. If this value were stored, a disk that is rolled
    back would bring its old confirmations with it, and would vote without new ones."""

    configured: frozenset[NodeId] = frozenset()  # the nodes in the host's configuration
    storage: str = ""  # where the host has found the disk
    ready: bool = False  # may vote
    confirmed: frozenset[NodeId] = frozenset()  # the nodes that have confirmed this incarnation
    decided_min: int = 0  # the highest slot that any of them had decided; a copy must reach it

    def updated(self, me: NodeId, disk: DiskIdentity, members: Members, decided: int) -> Self:
        """Be ready if the members name this disk as a voter, and enough of them confirm it."""
        # n1 and n3 choose a value while n2 is partitioned. Then n3's disk is replaced by an empty
        # one. If n3 voted again just because its name is a member's, n2 and n3 would form a
        # majority that knows nothing of the value, and would choose another for the same slot.
        # A disk that was rolled back has the right name but the same gap, which only other members
        # can notice. So after every start, a quorum has to confirm the disk.
        member = members.get(me)
        if member is None or not member.votes or member.disk != disk.name:
            return replace(self, ready=False)
        confirmed = self.confirmed | {me}
        if disk.is_copy_at(self.storage):
            return replace(self, ready=self.copy_may_vote(confirmed, members, decided))
        return replace(self, ready=self.ready or Majority(members.voters).won(confirmed))

    def copy_may_vote(self, confirmed: frozenset[NodeId], members: Members, decided: int) -> bool:
        """Return whether no original is in use, and this copy knows all that the others decided."""
        needed = frozenset(members.voters)
        if members.version == 1:  # in later versions, configured nodes may have been removed
            needed |= self.configured
        has_majority = Majority(members.names).won(confirmed)  # learners may be voters by now
        return confirmed >= needed and has_majority and decided >= self.decided_min

    def welcomed(self, src: NodeId, m: Welcome) -> Self:
        """Note that a peer has confirmed this incarnation."""
        if src in self.confirmed:
            return self
        decided_min = max(self.decided_min, m.decided)
        return replace(self, confirmed=self.confirmed | {src}, decided_min=decided_min)

    def new_disk_seen(self, disk: DiskIdentity, src: NodeId) -> Self:
        """Note that a peer has a new disk. That confirms a copy, because it is no original."""
        is_copy = disk.is_copy_at(self.storage)
        return replace(self, confirmed=self.confirmed | {src}) if is_copy else self

    def withdrawn(self, src: NodeId) -> Self:
        """Withdraw the confirmation of a peer that may run on another disk by now."""
        # n3 starts without its volume, and so confirms the copies on n1 and n2. Then the operator
        # mounts n3's original. If the confirmation still counted, the copies would elect a leader
        # that lacks the original's last writes, and would overwrite its log.
        return replace(self, confirmed=self.confirmed - {src})

    def judge(
        self, disk: DiskIdentity, member: Member, version: int, m: Greet, leads: bool
    ) -> PeerDisk:
        """Judge the greeting of a member, by this replica's `disk` and `version` of the members."""
        if member.disk != m.disk:
            if m.version > version:
                return PeerDisk.UNKNOWN
            # A disk with a past has been replaced since, unless the message is just very late.
            return PeerDisk.OUTDATED if m.version and m.disk != m.incarnation else PeerDisk.NEW
        is_copy = disk.is_copy_at(self.storage)
        name, latest = disk.peers.get(member.name) or ("", "")
        # n3 is backed up on Monday, restarts on Tuesday, votes, and is restored from the backup on
        # Wednesday. The restored disk has lost those votes. It also does not list Tuesday's
        # incarnation, which this node remembers, and so gives itself away.
        if name == m.disk and latest not in (*m.past_incarnations, m.incarnation):
            # A copy may remember the incarnations of other copies, from a rehearsal. If it declared
            # the originals of n2 and n3 outdated for that, no majority would be left to admit them.
            return PeerDisk.UNKNOWN if is_copy and not m.copied else PeerDisk.OUTDATED
        # A backup of the incarnation that is still known here passes that test. But the host can
        # tell that the files are not the ones that it last voted with (`copied`). The original may
        # have voted after the backup was made, so the copy is admitted again as a learner.
        # A leader readmits even a copy that it knows: members that joined later confirm no copies.
        if m.copied and not is_copy and (leads or latest != m.incarnation):
            return PeerDisk.COPY
        return PeerDisk.INTACT
