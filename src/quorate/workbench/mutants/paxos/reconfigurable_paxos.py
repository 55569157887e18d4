"""Mutants of Reconfigurable Multi-Paxos."""

from __future__ import annotations

from quorate.kernel import Context, NodeId
from quorate.protocols.paxos.reconfigurable_paxos import Greet, Replica
from quorate.workbench.mutants import mutant


@mutant(breaks="log agreement")
class VotesOnAnyDisk(Replica):
    """A node votes even if its disk has been replaced."""

    def update_ready(self) -> None:
        self.ready = True


@mutant(breaks="log agreement", copied=True)
class TrustsDiskFromBackup(Replica):
    """A disk that was restored from a backup is mistaken for the original disk."""

    def on_greet(self, ctx: Context, src: NodeId, m: Greet) -> None:
        self.peer_incarnations = self.peer_incarnations.drop([src])
        Replica.on_greet(self, ctx, src, m)


@mutant(breaks="log agreement", moved=True)
class MissesCopiedDisk(Replica):
    """A node does not notice that its files are copies, and uses them as the original disk."""

    @property
    def copied(self) -> bool:
        return False
