"""The properties of coordinated attack, which no protocol satisfies over lossy links.

Source: Gray, Notes on Data Base Operating Systems, 1978, section 3.4.2; Halpern and Moses,
Knowledge and Common Knowledge in a Distributed Environment, JACM 37(3) 1990, section 4.
"""

from quorate.kernel import GlobalState, NodeId, Output, always, eventually, sometimes


class Ordered(Output, frozen=True):
    """This general is ordered to attack, together with the other."""


class Attacks(Output, frozen=True):
    """At dawn, this general attacks."""


class Waits(Output, frozen=True):
    """At dawn, this general does not attack."""


def _attacking(state: GlobalState) -> set[NodeId]:
    return {node for node, _ in state.outputs(Attacks)}


def _waiting(state: GlobalState) -> set[NodeId]:
    return {node for node, _ in state.outputs(Waits)}


obedience = always(
    "nobody attacks unless ordered",
    lambda state: not _attacking(state) or any(state.outputs(Ordered)),
)
"""No general attacks without an order."""

both_attack = sometimes("both attack", lambda state: len(_attacking(state)) == 2)
"""Both generals attack in some run, so that the other properties are not vacuous."""

one_alone = sometimes(
    "one attacks alone", lambda state: bool(_attacking(state)) and bool(_waiting(state))
)
"""One general attacks alone in some run: no protocol can prevent it."""

punctuality = eventually("both decide", lambda state: len(_attacking(state) | _waiting(state)) == 2)
"""Eventually, each general attacks or decides not to."""
