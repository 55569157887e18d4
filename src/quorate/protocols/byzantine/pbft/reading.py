"""The rules by which a client accepts the replies to a read that was not ordered.

A committed batch is prepared at a quorum, and a replica serves a read only after it has executed
all that it had prepared. So every quorum of replies includes a correct one that is *fresh*: it
reflects all that was committed before the read began. The client does not know which one that is.

Source: Castro and Liskov, TOCS 20(4) 2002, section 5.1.3.

Difference: a reply has a *version* of the state beside its result, such as a store's revision.
Replicas agree on a result more often than on a version, which unrelated writes change.
"""

from typing import Self

import msgspec
from msgspec.structs import replace

from quorate.kernel import Map, NodeId
from quorate.protocols.byzantine.pbft.messages import Group, ReadReply


class Reading(msgspec.Struct, frozen=True, gc=False):
    """The replies to one read.

    Attributes:
        needs_version: Whether the client also has to know a version for which the result holds.
        replies: The first reply of each replica.
    """

    needs_version: bool = False
    replies: Map[NodeId, ReadReply] = Map()

    def begin(self, needs_version: bool) -> Self:
        """Forget all replies, for the next read."""
        return type(self)(needs_version)

    def add(self, src: NodeId, reply: ReadReply) -> Self:
        """Note a reply."""
        return replace(self, replies=self.replies.put(src, reply))

    def accepted(self, group: Group) -> ReadReply | None:
        """Return the reply to accept, if any. Its version is verified only if `needs_version`."""
        return self._supported(group, frozenset())

    def is_hopeless(self, group: Group) -> bool:
        """Return whether no reply can be accepted, whatever the remaining replicas send."""
        silent = frozenset(node for node in group.nodes if node not in self.replies)
        return not group.strong.won(silent) and self._supported(group, silent) is None

    def _supported(self, group: Group, silent: frozenset[NodeId]) -> ReadReply | None:
        """Return a reply that has enough support if the `silent` replicas agree with it."""
        replies = self.replies.items()
        for _, reply in self.replies.sorted():
            if reply.result is None:
                continue
            versions = {
                node: other.version for node, other in replies if other.result == reply.result
            }
            versions |= dict.fromkeys(silent, reply.version)
            if not self.is_quorum(group, frozenset(versions)):
                continue
            if not self.needs_version or (
                self.is_true(group, reply.version, versions)
                and self.is_fresh(group, reply.version, versions)
            ):
                return reply
        return None

    def is_quorum(self, group: Group, agreeing: frozenset[NodeId]) -> bool:
        """Return whether these replicas form a quorum, and so include a correct, up-to-date one."""
        # f + 1 matching replies are not enough. A write completes without r4. If r4 and the faulty
        # r1 then both report the old value, a client would read it after the write had returned.
        return group.strong.won(agreeing)

    def is_true(self, group: Group, version: int, versions: dict[NodeId, int]) -> bool:
        """Return whether a correct replica has read the result at exactly this version."""
        # A version between those of two correct replies is not good enough. r4 finds a key absent
        # at version 0, and r2 at version 2. The faulty r1 reports "absent at version 1", but the
        # key was created at version 1 and deleted at version 2.
        return group.weak.won(
            frozenset(n for n, reported in versions.items() if reported == version)
        )

    def is_fresh(self, group: Group, version: int, versions: dict[NodeId, int]) -> bool:
        """Return whether `version` includes all writes committed before the read began."""
        # The lagging r4 and the faulty r1 agree on an old version at which the result also held.
        # The client would then read other keys at that version, and miss writes that had already
        # returned. A quorum at or below the version includes a fresh replica.
        return group.strong.won(
            frozenset(n for n, reported in versions.items() if reported <= version)
        )
