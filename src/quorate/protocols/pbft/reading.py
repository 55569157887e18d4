"""When a client may believe the replies to a read that was not ordered.

A committed batch is prepared at a quorum, and a replica answers a read only after it has executed
all that it had prepared. So every quorum of replies has a correct one that is *fresh*: it reflects
all that was committed before the read began. The client does not know which one that is.

Source: Castro and Liskov, TOCS 20(4) 2002, section 5.1.3.

Difference: a reply has a *version* of the state beside its result, such as a store's revision.
Replicas agree on a result more often than on a version, which unrelated writes change.
"""

from __future__ import annotations

from typing import Self

import msgspec
from msgspec.structs import replace

from quorate.kernel import Map, NodeId
from quorate.protocols.pbft.messages import Group, ReadReply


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
        """A reply that can be believed, if there is one. Its version only if that is needed."""
        return self._supported(group, frozenset())

    def is_hopeless(self, group: Group) -> bool:
        """Return whether no reply can be believed, whatever the remaining replicas say."""
        silent = frozenset(node for node in group.nodes if node not in self.replies)
        return not group.strong.won(silent) and self._supported(group, silent) is None

    def _supported(self, group: Group, silent: frozenset[NodeId]) -> ReadReply | None:
        """A reply that has enough support if the `silent` replicas agree with it."""
        replies = self.replies.items()
        for _, reply in self.replies.sorted():
            if reply.result is None:
                continue
            versions = {node: it.version for node, it in replies if it.result == reply.result}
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
        """Return whether one of these replicas is correct and fresh."""
        return group.strong.won(agreeing)

    def is_true(self, group: Group, version: int, versions: dict[NodeId, int]) -> bool:
        """Return whether a correct replica has read the result at this very version. One between
        two that it was read at is not enough: a key may have come and gone meanwhile."""
        return group.weak.won(frozenset(n for n, each in versions.items() if each == version))

    def is_fresh(self, group: Group, version: int, versions: dict[NodeId, int]) -> bool:
        """Return whether a version is at least that of a fresh replica."""
        return group.strong.won(frozenset(n for n, each in versions.items() if each <= version))
