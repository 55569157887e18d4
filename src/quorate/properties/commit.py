"""The properties of atomic commit, AC1 to AC5.

Source: Bernstein, Hadzilacos and Goodman, Concurrency Control and Recovery in Database Systems,
1987, section 7.3.
"""

import enum

from quorate.kernel import (
    GlobalState,
    NodeId,
    Output,
    Request,
    always,
    at_rest,
    eventually,
    sometimes,
)


class Outcome(enum.Enum):
    """The outcome of a transaction."""

    COMMITTED = "committed"
    ABORTED = "aborted"


class Began(Request, frozen=True):
    """A transaction of these participants has begun."""

    participants: frozenset[NodeId]


class Prepared(Output, frozen=True):
    """This participant is prepared: it is able to commit or to abort, whichever is decided."""


class Released(Output, frozen=True):
    """This participant has left a transaction in which it changed nothing.

    It does not need to learn the outcome.

    Attributes:
        voted: True if it left by voting read-only, which allows the transaction to commit. False if
            it left without that vote, as when it aborts.
    """

    voted: bool


class Forgotten(Output, frozen=True):
    """This coordinator has no record of the transaction any more."""


class Decided(Output, frozen=True):
    """This node has committed or aborted the transaction."""

    outcome: Outcome


def _decisions(state: GlobalState) -> set[tuple[NodeId, Outcome]]:
    return {(node, output.outcome) for node, output in state.outputs(Decided)}


def _participants(state: GlobalState) -> set[NodeId]:
    return {node for _, output in state.outputs(Began) for node in output.participants}


def _agree(state: GlobalState) -> bool:
    decisions = _decisions(state)
    return not any(a != b and one is not two for a, one in decisions for b, two in decisions)


def _keep(state: GlobalState) -> bool:
    decisions = _decisions(state)
    return len(decisions) == len({node for node, _ in decisions})


def _unanimous(state: GlobalState) -> bool:
    prepared = {node for node, _ in state.outputs(Prepared)}
    readers = {node for node, output in state.outputs(Released) if output.voted}
    return not _committed(state) or _participants(state) <= prepared | readers


def _committed(state: GlobalState) -> bool:
    return any(outcome is Outcome.COMMITTED for _, outcome in _decisions(state))


def _free(state: GlobalState) -> bool:
    return not waiting(state)


def _informed(state: GlobalState) -> bool:
    live = _participants(state) & set(state.actors)
    return _free(state) or not live & {node for node, _ in _decisions(state)}


def _ended(state: GlobalState) -> bool:
    return any(state.outputs(Began)) and _free(state)


def waiting(state: GlobalState) -> set[NodeId]:
    """Return the running participants that need the outcome, and have not learned it."""
    live = _participants(state) & set(state.actors)
    readers = {node for node, _ in state.outputs(Released)}
    return live - readers - {node for node, _ in _decisions(state)}


def ending(state: GlobalState) -> str:
    """Return how a run has ended: "commits", "aborts", "waits" or "inconsistent".

    The result is "waits" if a running participant does not learn the outcome, even if others have
    learned it. It is "inconsistent" if AC1, AC2 or AC3 is violated.
    """
    if not (_agree(state) and _keep(state) and _unanimous(state)):
        return "inconsistent"
    if not _free(state):
        return "waits"
    return "commits" if _committed(state) else "aborts"


agreement = always("AC1 agreement", _agree)
"""No two nodes decide differently, even if they fail later (uniform agreement)."""

stability = always("AC2 stability", _keep)
"""No node reverses its decision."""

unanimity = always("AC3 unanimity", _unanimous)
"""A transaction commits only if every participant was prepared."""

nontriviality = sometimes("AC4 commit is reachable", _committed)
"""The transaction commits in some run. AC4 requires a commit in every failure-free run in which all
participants are prepared. However, a failure cannot be distinguished from a slow message, so this
property requires only one run that commits."""

termination = eventually("AC5 termination", _ended, reads_actors=True)
"""Once all failures are repaired, every participant decides."""

forgetting = eventually("the coordinator forgets", lambda state: bool(state.outputs(Forgotten)))
"""Once all failures are repaired, the coordinator can forget the transaction."""

nonblocking = at_rest("no participant is blocked", _free, reads_actors=True)
"""Every running participant decides, even if other nodes have stopped permanently."""

informed = at_rest("no participant waits for what another knows", _informed, reads_actors=True)
"""Either all running participants have decided, or none has."""

CONDITIONS = (agreement, stability, unanimity, nontriviality, termination)
"""The five conditions of atomic commit, AC1 to AC5."""
