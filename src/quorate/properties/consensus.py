"""The properties of consensus (C), command consensus (BG) and interactive consistency (IC).

All three require agreement and termination. They differ in the value that may be decided: a
proposed one (C), the commander's (BG), or a vector of the proposals of all nodes (IC).

Source: Chandra and Toueg, JACM 43(2) 1996; Coulouris, Dollimore and Kindberg, Distributed Systems,
5th edition 2012, section 15.5.
"""

from typing import Any

from quorate.kernel import GlobalState, NodeId, Output, Request, always, eventually, sometimes
from quorate.kernel.process import runner_of

Vector = tuple[tuple[NodeId, str], ...]
"""Nodes with the values that they proposed, in the order of the nodes."""


class Proposed(Request, frozen=True):
    """This node proposes `value`."""

    value: str


class Commanded(Request, frozen=True):
    """This node is the commander, and orders all others to decide `value`."""

    value: str


class Decided(Output, frozen=True):
    """This node has decided `value`."""

    value: str


class Collected(Output, frozen=True):
    """This node has decided this vector of proposals."""

    vector: Vector


class Failed(Output, frozen=True):
    """This node has failed and restarted: it is not correct, and takes no further part."""


def _decisions(state: GlobalState) -> list[tuple[NodeId, Any]]:
    """Return each decision as a pair of the node and the value or vector that it decided."""
    values: list[tuple[NodeId, Any]] = [(n, output.value) for n, output in state.outputs(Decided)]
    return values + [(node, output.vector) for node, output in state.outputs(Collected)]


def _correct(state: GlobalState) -> set[NodeId]:
    """Return the nodes that are running and have never failed."""
    return set(state.actors) - {node for node, _ in state.outputs(Failed)}


def _decided(state: GlobalState) -> set[str]:
    return {output.value for _, output in state.outputs(Decided)}


def _proposed(state: GlobalState) -> set[str]:
    return {output.value for _, output in state.outputs(Proposed)}


def _agree(state: GlobalState) -> bool:
    return len({value for _, value in _decisions(state)}) <= 1


def _correct_agree(state: GlobalState) -> bool:
    correct = _correct(state)
    return len({value for node, value in _decisions(state) if node in correct}) <= 1


def _unanimous(state: GlobalState) -> bool:
    correct = _correct(state)
    wishes = {output.value for node, output in state.outputs(Proposed) if node in correct}
    chosen = {output.value for node, output in state.outputs(Decided) if node in correct}
    return len(wishes) != 1 or chosen <= wishes


def _obedient(state: GlobalState) -> bool:
    correct = _correct(state)
    orders = {output.value for node, output in state.outputs(Commanded) if node in correct}
    return not orders or _decided(state) <= orders


def _truthful(state: GlobalState) -> bool:
    said = {(node, output.value) for node, output in state.outputs(Proposed)}
    return all(said.issuperset(output.vector) for _, output in state.outputs(Collected))


def _complete(state: GlobalState) -> bool:
    correct = _correct(state)
    said = {(node, output.value) for node, output in state.outputs(Proposed) if node in correct}
    return all(said.issubset(output.vector) for _, output in state.outputs(Collected))


def _all_decided(state: GlobalState) -> bool:
    run = {name for name in state.actors if runner_of(name) in state.actors}
    return _correct(state) - run <= {node for node, _ in _decisions(state)}


agreement = always("agreement", _agree)
"""No two nodes decide differently, even if they fail later (uniform agreement)."""

plain_agreement = always("agreement of correct nodes", _correct_agree, reads_actors=True)
"""No two correct nodes decide differently."""

validity = always("validity", lambda state: _decided(state) <= _proposed(state))
"""In consensus, every decided value was proposed by some node."""

unanimity = always("unanimity", _unanimous, reads_actors=True)
"""In consensus, if all correct nodes propose the same value, they decide no other value."""

obedience = always("obedience", _obedient, reads_actors=True)
"""In command consensus, if the commander is correct, only the value it ordered is decided."""

truth = always("truth", _truthful)
"""In interactive consistency, each entry of a decided vector is the value that the entry's node
proposed."""

completeness = always("completeness", _complete, reads_actors=True)
"""In interactive consistency, every decided vector contains the proposals of all correct nodes."""

decision = sometimes("decision is reachable", lambda state: bool(_decisions(state)))
"""Some run decides, so that the other properties are not vacuous."""

termination = eventually("termination", lambda state: bool(_decisions(state)))
"""Once faults have ceased, some node decides."""

full_termination = eventually("termination of all", _all_decided, reads_actors=True)
"""Once faults have ceased, every correct node decides."""
