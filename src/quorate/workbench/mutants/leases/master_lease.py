"""Mutants of the master lease."""

from functools import partial

from quorate.kernel import Context, NodeId, World
from quorate.protocols.leases import master_lease
from quorate.protocols.leases.master_lease import Replica
from quorate.protocols.paxos.multi_paxos import ReplicaState
from quorate.workbench import mutants


def small_or_main(
    small: bool = True, ticks: int = 0, writers: int = 0, term_ms: int = 300
) -> World:
    """Build the protocol's small world with `ticks` ticks, or its main world if not `small`."""
    if small:
        return master_lease.small(ticks=ticks)
    return master_lease.world(3, 2, writers, 60, term_ms)


mutant = partial(mutants.mutant, world=small_or_main, at_large={"small": False})


@mutant(breaks="no two holders", ticks=1)
class IgnoresLeaseExpiry(Replica):
    """A master does not check whether its lease has expired."""

    def is_master(self, ctx: Context) -> bool:
        return self.state is ReplicaState.LEADER and self.until_ms > 0


@mutant(breaks="no two holders", term_ms=1_500)
class VotesForRivalDuringLease(Replica):
    """A replica lets another become leader before the lease expires."""

    def grants(self, ctx: Context, candidate: NodeId) -> bool:
        return True


@mutant(breaks="linearizable register", found_by="seeds", small=False, writers=1)
class ReadsWithoutLease(Replica):
    """A leader serves reads without a lease."""

    def is_master(self, ctx: Context) -> bool:
        return self.state is ReplicaState.LEADER
