"""The properties of Byzantine reliable broadcast, for correct nodes.

Source: Bracha, Asynchronous Byzantine Agreement Protocols, Information and Computation 75(2) 1987,
section 2; Cachin, Guerraoui and Rodrigues, Introduction to Reliable and Secure Distributed
Programming, 2011, section 3.11.
"""

from quorate.kernel import GlobalState, Output, Request, always, eventually, sometimes


class Broadcast(Request, frozen=True):
    """This node, which is correct, broadcasts `value`."""

    value: str


class Delivered(Output, frozen=True):
    """This node delivers `value`."""

    value: str


def _broadcast(state: GlobalState) -> set[str]:
    return {output.value for _, output in state.outputs(Broadcast)}


def _delivered(state: GlobalState) -> set[str]:
    return {output.value for _, output in state.outputs(Delivered)}


def _total(state: GlobalState) -> bool:
    done = {node for node, _ in state.outputs(Delivered)}
    return not (done or _broadcast(state)) or set(state.actors) <= done


consistency = always("consistency", lambda state: len(_delivered(state)) <= 1)
"""No two correct nodes deliver different values, and no correct node delivers two values."""

integrity = always(
    "integrity", lambda state: not _broadcast(state) or _delivered(state) <= _broadcast(state)
)
"""If the sender is correct, only the value it broadcast is delivered."""

delivery = sometimes("delivery is reachable", lambda state: bool(_delivered(state)))
"""A value is delivered in some run, so that the other properties are not vacuous."""

totality = eventually("totality", _total, reads_actors=True)
"""If a correct node delivers, or the sender is correct, all correct nodes deliver."""
