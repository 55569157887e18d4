"""Mutants of Reconfigurable Multi-Paxos."""

from __future__ import annotations

from quorate.kernel import Context, NodeId
from quorate.protocols.paxos.reconfigurable_paxos import Greet, Replica
from quorate.workbench.mutants import mutant


@mutant(breaks="log agreement")
class VotesOnAnyDisk(Replica):
    """A node votes whatever disk it runs on."""

    def update_ready(self) -> None:
        self.ready = True


@mutant(breaks="log agreement", copied=True)
class TrustsDiskFromBackup(Replica):
    """A disk that was brought back from a backup is taken for the one that it is a copy of."""

    def on_greet(self, ctx: Context, src: NodeId, m: Greet) -> None:
        self.peer_incarnations = self.peer_incarnations.drop([src])
        Replica.on_greet(self, ctx, src, m)


@mutant(breaks="log agreement", moved=True)
class MissesCopiedDisk(Replica):
    """A disk whose files are new ones is taken for the one that it is a copy of."""

    @property
    def copied(self) -> bool:
        return False
