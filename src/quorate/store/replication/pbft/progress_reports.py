"""Collects progress reports, from which an empty or copied disk learns when it may vote."""

from quorate.kernel import NodeId
from quorate.protocols.byzantine.pbft.messages import Group
from quorate.protocols.byzantine.pbft.rejoining import deciding_reporter, voting_checkpoint
from quorate.store.api.pbft.labels import Stage, StoreHistory, StoreLabel


class ProgressReports:
    """How far each member was at some time after this process had started; see `rejoining`.

    A report is kept while its member goes on, so that the checkpoint to wait for does not recede.
    """

    def __init__(self, group: Group) -> None:
        self._group = group
        self._labels: dict[NodeId, StoreLabel] = {}

    def on_handshake(self, peer: NodeId, label: StoreLabel) -> None:
        """Note the label of a new connection. A faulty member that was repaired can report less."""
        known = self._labels.pop(peer, label)
        if label.stage is Stage.MEMBER:
            is_kept = known.history == label.history and known.prepared < label.prepared
            self._labels[peer] = known if is_kept else label

    def on_label(self, peer: NodeId, label: StoreLabel) -> None:
        """Note the first label of a peer that has become a member since its handshake."""
        # A label may have waited in n2's queue for n3 since long before n3 lost its disk. If it
        # could lower n2's report, the new disk would vote where the former one has voted.
        if label.stage is Stage.MEMBER:
            self._labels.setdefault(peer, label)

    def of(self, history: StoreHistory) -> dict[NodeId, int]:
        """Return the reports of the members of a store."""
        return {peer: it.prepared for peer, it in self._labels.items() if it.history == history}

    def target(self, history: StoreHistory) -> int:
        """Return the stable checkpoint that this replica needs, or 0 before a quorum's reports."""
        reports = self.of(history)
        reporter = deciding_reporter(self._group, reports)
        return 0 if reporter is None else voting_checkpoint(self._group, reports[reporter])

    def describe(self, history: StoreHistory, me: NodeId, stable: int) -> str:
        """Return what the replica `me` waits for, given its stable checkpoint."""
        reports = self.of(history)
        reporter = deciding_reporter(self._group, reports)
        if reporter is None:
            silent = ", ".join(sorted({*self._group.nodes} - {me, *reports}))
            return f"it is waiting for {silent} to vote, and to report how far the log is"
        return (
            f"it is at checkpoint {stable:,} and needs {self.target(history):,}, because "
            f"{reporter} reports that it has reached batch {reports[reporter]:,}"
        )
