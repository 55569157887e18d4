"""The admission of disks: when a replica may vote, and which disks of others it confirms.

A vote is a promise that must be remembered. So a node votes only while the members name the disk
that it runs on, and after each restart others must confirm that the disk is as they last saw it.
A disk that is new, was emptied, or is a copy joins as a learner.
"""

import enum
from typing import Self

import msgspec
from msgspec.structs import replace

from quorate.kernel import Majority, NodeId
from quorate.protocols.paxos.reconfigurable_paxos.disk import DiskIdentity
from quorate.protocols.paxos.reconfigurable_paxos.messages import Greet, Member, Members


class PeerDisk(enum.Enum):
    """What a greeting shows about the disk of a member."""

    INTACT = "intact"  # is as it was last seen, and can be confirmed
    NEW = "new"  # lacks the promises of the member's disk, so it must learn before it votes
    OUTDATED = "outdated"  # must give up its identity
    UNKNOWN = "unknown"  # cannot be judged here, because this replica may be outdated itself


class Admission(msgspec.Struct, frozen=True, cache_hash=True, gc=False):
    """Whether the present incarnation may vote. If this value were stored, a disk that is rolled
    back would bring its old confirmations with it, and would vote without new ones."""

    configured: frozenset[NodeId] = frozenset()  # the nodes in the host's configuration
    awaits_begin: bool = False  # the host has yet to name this incarnation and the storage
    storage: str = ""  # where the host has found the disk
    id: NodeId = ""  # of the disk, if the members name it
    ready: bool = False  # may vote
    confirmed: frozenset[NodeId] = frozenset()  # the nodes that have confirmed this incarnation

    def begun(self, storage: str) -> Self:
        """Begin an incarnation, for which no confirmation of an earlier one counts."""
        return replace(self, awaits_begin=False, storage=storage, confirmed=frozenset())

    def updated(self, me: NodeId, disk: DiskIdentity, members: Members) -> Self:
        """Be ready if the members name this disk as a voter, and a majority has confirmed it."""
        # n1 and n3 choose a value while n2 is partitioned. Then n3's disk is replaced by an empty
        # one, or by an earlier copy. If n3 voted again just because its name is a member's, n2 and
        # n3 would form a majority that knows nothing of the value, and would choose another.
        member = members.get(me)
        may_be_copy = self.awaits_begin or disk.is_copy_at(self.storage)
        if member is None or member.disk != disk.name or may_be_copy:
            return replace(self, id="", ready=False)
        # A disk that was rolled back has the right name but the same gap, which only other members
        # can notice. So after every start, a majority has to confirm the disk.
        confirmed = self.confirmed | {me}
        ready = member.votes and (self.ready or Majority(members.voters).won(confirmed))
        return replace(self, id=member.id, ready=ready)

    def confirmed_by(self, src: NodeId) -> Self:
        """Note that a peer has confirmed this incarnation."""
        return replace(self, confirmed=self.confirmed | {src})

    def judge(self, disk: DiskIdentity, member: Member, version: int, m: Greet) -> PeerDisk:
        """Judge the greeting of a member, by this replica's `disk` and `version` of the members."""
        if member.disk != m.disk:
            if m.version > version:
                return PeerDisk.UNKNOWN
            # A disk with a past has been replaced since, unless the message is just very late.
            return PeerDisk.OUTDATED if m.version and m.disk != m.incarnation else PeerDisk.NEW
        # n3 is backed up on Monday, restarts on Tuesday, votes, and is restored from the backup on
        # Wednesday. The restored disk has lost those votes. It also does not list Tuesday's
        # incarnation, which this node remembers, and so gives itself away.
        latest = disk.peers.get(member.name)
        is_rolled_back = latest is not None and latest.is_missing_from(m)
        return PeerDisk.OUTDATED if is_rolled_back else PeerDisk.INTACT
