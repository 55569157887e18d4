"""The properties of failure detectors: completeness and accuracy.

Source: Chandra and Toueg, Unreliable Failure Detectors for Reliable Distributed Systems, JACM 43(2)
1996, section 2.
"""

from collections.abc import Iterator

from quorate.kernel import Actor, GlobalState, NodeId, Output, always, eventually, sometimes

STEADY = 10


class Began(Output, frozen=True):
    """This node has started with this `incarnation` number."""

    incarnation: int


class Trusted(Output, frozen=True):
    """This node has received a message from `node`, and trusts that `node` is running.

    Attributes:
        node: The trusted node.
        incarnation: The incarnation number of the trusted node.
    """

    node: NodeId
    incarnation: int


class Suspected(Output, frozen=True):
    """This node suspects that `node` has failed.

    Attributes:
        node: The suspected node.
        incarnation: The incarnation of `node` that is suspected. The value 0 means that the
            suspicion applies to any incarnation.
    """

    node: NodeId
    incarnation: int


class Detector(Actor):
    """The base class of failure detectors. The properties query a detector through its methods."""

    def monitored(self) -> tuple[NodeId, ...]:
        """Return the nodes that this detector monitors."""
        raise NotImplementedError

    def suspects(self, node: NodeId) -> bool:
        """Return whether this detector currently suspects `node`."""
        raise NotImplementedError

    def knows(self, node: NodeId) -> int:
        """Return the highest known incarnation number of `node`, or 0 if none is known."""
        raise NotImplementedError

    def steady(self, node: NodeId) -> int:
        """Return the number of probes of `node` since this detector last suspected it."""
        raise NotImplementedError


def _pairs(state: GlobalState, live: bool) -> Iterator[tuple[Detector, NodeId]]:
    """Yield pairs of a running detector and a node that it monitors.

    If `live` is true, yield only the monitored nodes that are running. Otherwise, yield only those
    that have stopped.
    """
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
    """Return the running nodes that were suspected although they had not failed."""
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
"""Eventually, every node that has stopped permanently is suspected by every running node."""

eventual_accuracy = eventually(
    "eventual strong accuracy",
    lambda state: all(_trusts(detector, node) for detector, node in _pairs(state, live=True)),
    reads_actors=True,
)
"""Eventually, no running node suspects another running node, and the last 10 probes (`STEADY`) of
each running node were answered in time."""

strong_accuracy = always("strong accuracy", lambda state: not _wronged(state), reads_actors=True)
"""No node is suspected before it has failed."""

weak_completeness = eventually("weak completeness", _by_some, reads_actors=True)
"""Eventually, every node that has stopped permanently is suspected by some running node."""

weak_accuracy = eventually(
    "weak accuracy",
    lambda state: not {detector.me for detector in state.roles(Detector)} <= _wronged(state),
    reads_actors=True,
)
"""At least one running node is never wrongly suspected."""

eventual_weak_accuracy = eventually("eventual weak accuracy", _some_trusted, reads_actors=True)
"""Eventually, at least one running node is not suspected by any running node."""

notification = eventually("recovery notification", _notified, reads_actors=True)
"""Eventually, every running node knows the latest incarnation number of each running node that it
monitors. It therefore knows which of those nodes have failed and restarted."""

honesty = always("only started incarnations are trusted", _honest)
"""A node is trusted only in an incarnation that it has started."""

noticed = sometimes("a failure is noticed", lambda state: any(state.outputs(Suspected)))
"""A node is suspected in some run, so that the other properties are not vacuous."""

EVENTUALLY_PERFECT = (completeness, eventual_accuracy, notification, honesty, noticed)
"""The properties of an eventually perfect detector (◇P)."""

ACCURATE = (strong_accuracy, notification, honesty, noticed, completeness)
"""The properties to check for a detector that is accurate but not complete. Such a detector
violates `completeness`."""

LIVE = (completeness, notification, honesty, noticed, eventual_accuracy, strong_accuracy)
"""The properties to check for a detector that is complete but not accurate. Such a detector
violates `eventual_accuracy` and `strong_accuracy`."""
