"""The properties of group membership by views.

Source: Ricciardi and Birman, Using Process Groups to Implement Failure Detection in Asynchronous
Environments, PODC 1991; Birman and Joseph, Exploiting Virtual Synchrony in Distributed Systems,
SOSP 1987. The properties of multicasts within views are in `quorate.properties.delivery`.
"""

from collections.abc import Collection

import msgspec

from quorate.kernel import GlobalState, NodeId, Output, always, sometimes


class View(msgspec.Struct, frozen=True, order=True, cache_hash=True, gc=False):
    """The membership of a group at one time.

    Attributes:
        number: The number of the view. Later views have higher numbers.
        members: The members in order of rank, with the oldest member first.
        incarnations: The incarnation number of each member, in the order of `members`. A node that
            has restarted counts as a new member.
        weights: The number of votes of each member, in the order of `members`.
    """

    number: int
    members: tuple[NodeId, ...]
    incarnations: tuple[int, ...]
    weights: tuple[int, ...]

    def incarnation(self, node: NodeId) -> int:
        """Return the incarnation number of the member `node`."""
        return self.incarnations[self.members.index(node)]

    def continues(self, stay: Collection[NodeId], left: Collection[NodeId] = ()) -> bool:
        """Return whether the members in `stay` may continue as the group.

        They need a majority of this view's votes. The members in `left` have left in an orderly
        way, and half of their votes count towards that majority.
        """
        weights = dict(zip(self.members, self.weights, strict=True))
        stays, leaves = (sum(weights.get(node, 0) for node in side) for side in (stay, left))
        return 2 * stays + leaves > sum(self.weights)


class Installed(Output, frozen=True):
    """This node has installed a view."""

    view: View


def _same(state: GlobalState) -> bool:
    return len({output.view for _, output in state.outputs(Installed)}) <= 1


def _inside(state: GlobalState) -> bool:
    return all(node in output.view.members for node, output in state.outputs(Installed))


def _rising(state: GlobalState) -> bool:
    latest: dict[tuple[NodeId, int], int] = {}
    for node, output in state.outputs(Installed):
        incarnation = node, output.view.incarnation(node)
        if output.view.number <= latest.get(incarnation, 0):
            return False
        latest[incarnation] = output.view.number
    return True


def _number(output: Output) -> int | None:
    return output.view.number if isinstance(output, Installed) else None


view_agreement = always("view agreement", _same, per=_number, nodes=False)
"""Views with the same number are equal."""

self_inclusion = always("self-inclusion", _inside)
"""A node is a member of every view that it installs."""

rising = always("view order", _rising)
"""Each incarnation of a node installs views in increasing order of their numbers."""

succeeded = sometimes(
    "a view follows another",
    lambda state: any(output.view.number > 1 for _, output in state.outputs(Installed)),
)
"""A second view is installed in some run, so that the other properties are not vacuous."""
