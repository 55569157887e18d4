"""The properties of failure detectors: completeness and accuracy.

Source: Chandra and Toueg, Unreliable Failure Detectors for Reliable Distributed Systems, JACM 43(2)
1996, section 2.
"""

from __future__ import annotations

from collections.abc import Iterator

from quorate.kernel import Actor, GlobalState, NodeId, Output, always, eventually, sometimes

STEADY = 10


class Began(Output, frozen=True):
    """This node has started with this `incarnation` number."""

    incarnation: int


class Trusted(Output, frozen=True):
    """This node trusts `node`, from which it has received a message, in this `incarnation`."""

    node: NodeId
    incarnation: int


class Suspected(Output, frozen=True):
    """This node suspects `node` in this `incarnation`; 0: in any."""

    node: NodeId
    incarnation: int


class Detector(Actor):
    """A failure detector, as the properties see it."""

    def monitored(self) -> tuple[NodeId, ...]:
        """The nodes that it monitors."""
        raise NotImplementedError

    def suspects(self, node: NodeId) -> bool:
        """Return whether it suspects `node`."""
        raise NotImplementedError

    def knows(self, node: NodeId) -> int:
        """The highest incarnation number of `node` that it knows; 0: none."""
        raise NotImplementedError

    def steady(self, node: NodeId) -> int:
        """The number of probes of `node` since the last suspicion."""
        raise NotImplementedError


def _pairs(state: GlobalState, live: bool) -> Iterator[tuple[Detector, NodeId]]:
    """Pairs of a running detector and a node it monitors, which runs only if `live`."""
    for detector in state.roles(Detector):
        for node in detector.monitored():
            if (node in state.actors) is live:
                yield detector, node


def _incarnations(state: GlobalState) -> dict[NodeId, int]:
    incarnations: dict[NodeId, int] = {}
    for node, output in state.outputs(Began):
        incarnations[node] = max(output.incarnation, incarnations.get(node, 0))
    return incarnations


def _notified(state: GlobalState) -> bool:
    incarnations = _incarnations(state)
    return all(
        detector.knows(node) >= incarnations.get(node, 0)
        for detector, node in _pairs(state, live=True)
    )


def _wronged(state: GlobalState) -> set[NodeId]:
    """The running nodes that were suspected before they had failed."""
    incarnations = _incarnations(state)
    return {
        output.node
        for _, output in state.outputs(Suspected)
        if output.node in state.actors
        and not 0 < output.incarnation < incarnations.get(output.node, 0)
    }


def _by_some(state: GlobalState) -> bool:
    watched = list(_pairs(state, live=False))
    seen = {node for detector, node in watched if detector.suspects(node)}
    return seen == {node for _, node in watched}


def _some_trusted(state: GlobalState) -> bool:
    pairs = list(_pairs(state, live=True))
    doubted = {node for detector, node in pairs if not _trusts(detector, node)}
    return not pairs or doubted != {node for _, node in pairs}


def _trusts(detector: Detector, node: NodeId) -> bool:
    return not detector.suspects(node) and detector.steady(node) >= STEADY


def _honest(state: GlobalState) -> bool:
    begun = {(node, output.incarnation) for node, output in state.outputs(Began)}
    return all((output.node, output.incarnation) in begun for _, output in state.outputs(Trusted))


completeness = eventually(
    "strong completeness",
    lambda state: all(d.suspects(node) for d, node in _pairs(state, live=False)),
    reads_actors=True,
)
"""Eventually, every node that has stopped for good is suspected by every running one."""

eventual_accuracy = eventually(
    "eventual strong accuracy",
    lambda state: all(_trusts(detector, node) for detector, node in _pairs(state, live=True)),
    reads_actors=True,
)
"""Eventually, no running node is suspected by a running one: the last STEADY probes were answered
in time."""

strong_accuracy = always("strong accuracy", lambda state: not _wronged(state), reads_actors=True)
"""No node is suspected before it has failed."""

weak_completeness = eventually("weak completeness", _by_some, reads_actors=True)
"""Eventually, every node that has stopped for good is suspected by some running one."""

weak_accuracy = eventually(
    "weak accuracy",
    lambda state: not {detector.me for detector in state.roles(Detector)} <= _wronged(state),
    reads_actors=True,
)
"""Some running node is never suspected without having failed."""

eventual_weak_accuracy = eventually("eventual weak accuracy", _some_trusted, reads_actors=True)
"""Eventually, some running node is suspected by no running one."""

notification = eventually("recovery notification", _notified, reads_actors=True)
"""Eventually, every running node knows the latest incarnation number of every other, and so which
of them had failed."""

honesty = always("only started incarnations are trusted", _honest)
"""A node is trusted only in an incarnation that it has started."""

noticed = sometimes("a failure is noticed", lambda state: any(state.outputs(Suspected)))
"""A node is suspected in some run, so that the other properties are not vacuous."""

EVENTUALLY_PERFECT = (completeness, eventual_accuracy, notification, honesty, noticed)
"""The properties of an eventually perfect detector (◇P)."""

ACCURATE = (strong_accuracy, notification, honesty, noticed, completeness)
"""The properties of an accurate detector that is not complete: the last one is violated."""

LIVE = (completeness, notification, honesty, noticed, eventual_accuracy, strong_accuracy)
"""The properties of a complete detector that is not accurate: the last two are violated."""
