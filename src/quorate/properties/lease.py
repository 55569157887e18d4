"""The properties of leases and fencing tokens.

Source: Gray and Cheriton, Leases, SOSP 1989; Burrows, The Chubby Lock Service, OSDI 2006, section
2.4 (sequencers).
"""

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
    """Return how many milliseconds a holder may rely on a lease that was granted for `term_ms`.

    `drift_ppm` is the maximum drift of each clock, in parts per million. One millisecond is
    subtracted from the term, because clock readings are rounded.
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
    """An observer that checks that fencing tokens never decrease.

    Attributes:
        used: The highest token with which a client has acted as the holder.
        written: The highest token with which the resource has performed a write.
        overlap: Whether a client has acted after a client with a higher token had acted.
        stale: Whether a write has followed a write with a higher token.
    """

    used: Ballot = Ballot()
    written: Ballot = Ballot()
    overlap: bool = False
    stale: bool = False

    def see(self, node: NodeId, output: Output) -> Ledger:
        """Record the token of a `Used` or `Written` output.

        If a holder acts after a later holder has acted, both held the lease at the same time.
        """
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
"""After the resource has performed a holder's write, it performs no write of an earlier holder."""

held = sometimes("the lease is held", lambda state: any(state.outputs(Used)))
"""A holder acts in some run, so that the other properties are not vacuous."""

progress = eventually("every client gets its turn", _served)
"""Once faults have ceased, every client that wants the lease has acquired it."""

FENCED_LEASE = (exclusion, fencing, held, progress)
"""The properties of a lease whose tokens are checked by the resource."""
