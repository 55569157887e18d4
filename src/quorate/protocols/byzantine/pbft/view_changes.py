"""The view changes that a replica has received, and the conclusions that it may draw from them.

If a view change carries MACs, only some replicas may be able to verify its author. So each replica
acknowledges the view changes that it can verify, and enough acknowledgements take the place of a
signature. The content of the new view is decided in `new_view`.

Source: Castro and Liskov, TOCS 20(4) 2002, sections 4.5 and 4.5.1.
"""

from typing import Self

import msgspec
from msgspec.structs import replace

from quorate.kernel import Map, NodeId, Signed
from quorate.protocols.byzantine.pbft.messages import (
    Group,
    NewView,
    ViewChange,
    ViewChangeAck,
    ViewStarted,
)
from quorate.protocols.byzantine.pbft.state import Vote, digest


class ViewChanges(msgspec.Struct, frozen=True, cache_hash=True, gc=False):
    """The latest messages of each replica about view changes.

    Attributes:
        latest: The view change of each replica, this one included.
        acks: The acknowledgements, by the author of the view change and by their sender.
        started: The view that each replica has reported to be in.
    """

    latest: Map[NodeId, ViewChange] = Map()
    acks: Map[tuple[NodeId, NodeId], Vote] = Map()
    started: Map[NodeId, ViewStarted] = Map()

    def add(self, m: ViewChange) -> Self:
        """Note a view change, in place of its author's earlier one."""
        return replace(self, latest=self.latest.put(m.sealed.author, m))

    def add_ack(self, src: NodeId, m: ViewChangeAck) -> Self:
        """Note an acknowledgement, in place of an earlier one."""
        return replace(self, acks=self.acks.put((m.origin, src), Vote(m.view, m.digest)))

    def add_start(self, src: NodeId, m: ViewStarted) -> Self:
        """Note that a replica has entered a view."""
        return replace(self, started=self.started.put(src, m))

    def without(self, node: NodeId) -> Self:
        """Forget the messages of a replica, and the acknowledgements of its view change."""
        acks = self.acks.drop([key for key in self.acks if node in key])
        return type(self)(self.latest.drop([node]), acks, self.started.drop([node]))

    def beyond(self, view: int) -> dict[NodeId, int]:
        """Map each replica that has left for a view after `view` to that later view."""
        views = ((node, m.sealed.content.view) for node, m in self.latest.items())
        return {node: later for node, later in views if later > view}

    def view_to_join(self, group: Group, view: int) -> int | None:
        """Return the view to move to without waiting for a timeout, if there is one."""
        # If one view change were enough, a faulty replica could depose every primary. Among f + 1
        # there is a correct replica, and taking the lowest of their views keeps the faulty one
        # from skipping ahead of all correct replicas.
        later = self.beyond(view)
        return min(later.values()) if group.weak.won(frozenset(later)) else None

    def has_quorum(self, group: Group, view: int) -> bool:
        """Return whether a quorum has sent view changes for `view` or a later view.

        A later view counts because the sender's view change for `view` may have been lost.
        """
        return group.strong.won(frozenset(self.beyond(view - 1)))

    def acknowledgers(self, group: Group, m: ViewChange) -> frozenset[NodeId]:
        """Return the replicas that have acknowledged a view change, and so confirm its author."""
        body = m.sealed.content
        vote = Vote(body.view, digest(body))
        return frozenset(n for n in group.nodes if self.acks.get((m.sealed.author, n)) == vote)

    def verifiable(self, group: Group, view: int) -> tuple[ViewChange, ...]:
        """Return the view changes with which the primary of a view may start that view.

        The backups must be able to verify who wrote each view change. So each must be signed, or be
        the primary's own, or have been verified by a quorum.
        """
        primary = group.primary(view)
        return tuple(
            m
            for author, m in self.latest.sorted()
            if m.sealed.content.view == view
            and (
                isinstance(m.sealed, Signed)
                or author == primary
                or group.strong.won(self.acknowledgers(group, m) | {author, primary})
            )
        )

    def verifies(self, group: Group, me: NodeId, m: NewView) -> bool:
        """Return whether the replica `me` can trust the authors of a new view's view changes.

        Each author must have been verified either by `me` or by f + 1 other replicas.
        """
        # Otherwise the faulty primary of the new view could forge view changes in which r3 and r4
        # have prepared nothing, and so erase a committed batch.
        primary = group.primary(m.view)
        return all(
            vote.sealed.convinces(me) or group.weak.won(self.acknowledgers(group, vote) | {primary})
            for vote in m.votes
        )

    def is_confirmed(self, group: Group, m: ViewStarted) -> bool:
        """Return whether f + 1 replicas have reported exactly the view and the start in `m`.

        At least one of them is correct, so the report can be trusted.
        """
        # The first correct replica to enter a view has verified its start, which therefore includes
        # every batch that was committed before. The starts must be equal, not just the view
        # numbers: otherwise r3's true report would lend its weight to a start from the faulty r2
        # that omits a committed batch.
        return group.weak.won(frozenset(n for n, start in self.started.items() if start == m))
