"""The properties of mutual exclusion.

Source: Lamport, Time, Clocks, and the Ordering of Events in a Distributed System, CACM 21(7) 1978,
conditions I to III.
"""

import msgspec

from quorate.kernel import GlobalState, NodeId, Observer, Output, always, eventually, sometimes

Stamp = tuple[int, NodeId]
"""A Lamport timestamp, paired with the name of its node so that it is unique."""


class Asked(Output, frozen=True):
    """This node requests the critical section with this timestamp."""

    stamp: Stamp


class Entered(Output, frozen=True):
    """This node has entered the critical section. `stamp` is the timestamp of its request."""

    stamp: Stamp


class Left(Output, frozen=True):
    """This node has left the critical section."""

    stamp: Stamp


class Door(Observer, frozen=True):
    """An observer that tracks which nodes are in the critical section.

    Attributes:
        inside: The timestamps of the requests whose nodes are in the critical section now.
        latest: The highest timestamp of any request that has been granted.
        crowded: Whether two nodes were ever in the critical section at the same time.
        overtaken: Whether a request was ever granted after one with a higher timestamp.
    """

    inside: frozenset[Stamp] = frozenset()
    latest: Stamp = (0, "")
    crowded: bool = False
    overtaken: bool = False

    def see(self, node: NodeId, output: Output) -> Door:
        if isinstance(output, Left):
            return msgspec.structs.replace(self, inside=self.inside - {output.stamp})
        if not isinstance(output, Entered):
            return self
        return msgspec.structs.replace(
            self,
            inside=self.inside | {output.stamp},
            latest=max(self.latest, output.stamp),
            crowded=self.crowded or bool(self.inside - {output.stamp}),
            overtaken=self.overtaken or output.stamp < self.latest,
        )


def _served(state: GlobalState) -> bool:
    asked = {output.stamp for _, output in state.outputs(Asked)}
    return bool(asked) and asked <= {output.stamp for _, output in state.outputs(Left)}


exclusion = always(
    "mutual exclusion",
    lambda state: not any(door.crowded for door in state.roles(Door)),
    reads_actors=True,
)
"""At most one node is in the critical section."""

order = always(
    "timestamp order",
    lambda state: not any(door.overtaken for door in state.roles(Door)),
    reads_actors=True,
)
"""Requests are granted in the order of their timestamps."""

entered = sometimes("a node enters", lambda state: any(state.outputs(Entered)))
"""A node enters in some run, so that the other properties are not vacuous."""

turns = eventually("starvation freedom", _served)
"""Once faults have ceased, every request is granted."""
