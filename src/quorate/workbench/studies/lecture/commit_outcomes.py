"""Describes the end of a commit protocol's run: which participants decided, and which wait."""

from collections.abc import Collection

from quorate.kernel import GlobalState, NodeId
from quorate.properties.commit import Began, Decided, Outcome, ending, waiting


def summary(state: GlobalState) -> str:
    """Return how a run has ended, with the names of the participants that wait.

    A protocol "blocks" only if no running participant can decide. A participant that is cut off
    waits under every safe protocol, including those that the lecture calls non-blocking.
    """
    if ending(state) != "waits":
        return ending(state)
    running = _participants(state) & state.actors.keys()
    waits = _sentence(waiting(state), "waits", "wait")
    for outcome in Outcome:
        nodes = {node for node, decided in state.outputs(Decided) if decided.outcome is outcome}
        if deciders := nodes & running:
            return f"{_sentence(deciders, 'has', 'have')} {outcome.value}, and {waits}"
    return f"blocks: {waits}"


def rows(state: GlobalState) -> tuple[str, ...]:
    """Return a line for each participant, with its decision if it has one."""
    decisions = {node: decided.outcome.value for node, decided in state.outputs(Decided)}
    lines = []
    for node in sorted(_participants(state)):
        if node not in state.actors:
            standing = f"{decisions[node]}, and failed" if node in decisions else "failed"
        elif node in waiting(state):
            standing = "waits for the outcome"
        else:
            standing = decisions.get(node, "needs no outcome")
        lines.append(f"{node}  {standing}")
    return tuple(lines)


def _participants(state: GlobalState) -> set[NodeId]:
    return {node for _, began in state.outputs(Began) for node in began.participants}


def _sentence(nodes: Collection[NodeId], singular: str, plural: str) -> str:
    return f"{' and '.join(sorted(nodes))} {singular if len(nodes) == 1 else plural}"
