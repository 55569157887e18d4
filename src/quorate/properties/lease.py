"""The properties of leases and fencing tokens.

Source: Gray and Cheriton, Leases, SOSP 1989; Burrows, The Chubby Lock Service, OSDI 2006, section
2.4 (sequencers).
"""

from __future__ import annotations

import msgspec

from quorate.kernel import (
    Ballot,
    GlobalState,
    NodeId,
    Observer,
    Output,
    Request,
    always,
    eventually,
    sometimes,
)

PPM = 1_000_000


def lease_ms(term_ms: int, drift_ppm: int) -> int:
    """How long a holder may rely on a term, given the maximum clock drift.

    This is 1 ms less than it could be, because clock readings are rounded.
    """
    return (term_ms - 1) * (PPM - drift_ppm) // (PPM + drift_ppm)


class Wanted(Request, frozen=True):
    """This client wants to acquire the lease."""


class Acquired(Output, frozen=True):
    """This client has acquired the lease under `token`."""

    token: Ballot


class Used(Output, frozen=True):
    """This client acts as the holder of the lease."""

    token: Ballot


class Written(Output, frozen=True):
    """This resource has performed a write under `token`."""

    token: Ballot


class Ledger(Observer, frozen=True):
    """The highest tokens used and written, and whether a lower one followed a higher one."""

    used: Ballot = Ballot()
    written: Ballot = Ballot()
    overlap: bool = False
    stale: bool = False

    def see(self, node: NodeId, output: Output) -> Ledger:
        """A holder that acts after a later holder has acted held the lease at the same time."""
        if isinstance(output, Used):
            overlap = self.overlap or output.token < self.used
            return msgspec.structs.replace(self, used=max(self.used, output.token), overlap=overlap)
        if isinstance(output, Written):
            stale = self.stale or output.token < self.written
            return msgspec.structs.replace(
                self, written=max(self.written, output.token), stale=stale
            )
        return self


def _served(state: GlobalState) -> bool:
    wanted = {node for node, _ in state.outputs(Wanted)}
    return wanted <= {node for node, _ in state.outputs(Acquired)}


exclusion = always(
    "no two holders",
    lambda state: not any(ledger.overlap for ledger in state.roles(Ledger)),
    reads_actors=True,
)
"""At most one client is the holder: none acts after a later holder has acted."""

fencing = always(
    "no stale write",
    lambda state: not any(ledger.stale for ledger in state.roles(Ledger)),
    reads_actors=True,
)
"""The resource performs no write of a former holder after one of a later holder."""

held = sometimes("the lease is held", lambda state: any(state.outputs(Used)))
"""A holder acts in some run, so that the other properties are not vacuous."""

progress = eventually("every client gets its turn", _served)
"""Once faults have ceased, every client that wants the lease has acquired it."""

FENCED_LEASE = (exclusion, fencing, held, progress)
"""The properties of a lease whose tokens are checked by the resource."""
