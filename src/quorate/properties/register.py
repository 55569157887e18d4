"""The properties of a replicated register.

Source: Herlihy and Wing, Linearizability, TOPLAS 12(3) 1990; Lamport, On Interprocess
Communication, part II, Distributed Computing 1 1986 (atomic registers).
"""

from quorate.kernel import GlobalState, Output, always, eventually, sometimes
from quorate.properties.history.models import Register
from quorate.properties.linearizable import History, Returned, linearizable


class Conflict(Output, frozen=True):
    """This client found conflicting versions of `key`, so acknowledged writes have been lost.

    `kept` is the value that the client kept, and `lost` contains the values that it discarded.
    """

    key: str
    kept: str | None
    lost: tuple[str, ...]


def _all_ended(state: GlobalState) -> bool:
    operations = [op for history in state.roles(History) for op in history.operations]
    return bool(operations) and all(op.returned is not None for op in operations)


atomic = linearizable(Register(), "atomic")
"""The register is linearizable: every operation takes effect at one moment between its call and its
return."""

undisputed = always("no conflict", lambda state: not state.outputs(Conflict))
"""No two versions are in conflict."""

noticed = sometimes("a conflict is noticed", lambda state: bool(state.outputs(Conflict)))
"""A conflict is detected in some run."""

seen = sometimes(
    "a written value is read",
    lambda state: any(output.result for _, output in state.outputs(Returned)),
)
"""A written value is read in some run, so that the other properties are not vacuous."""

finished = eventually("every operation ends", _all_ended, reads_actors=True)
"""Once faults have ceased, every operation returns."""
