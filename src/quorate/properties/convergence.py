"""Eventual consistency of replicas that accept writes independently.

Source: Terry et al., Managing Update Conflicts in Bayou, a Weakly Connected Replicated Storage
System, SOSP 1995; Petersen et al., Flexible Update Propagation for Weakly Consistent Replication,
SOSP 1997 (the prefix property).
"""

from itertools import pairwise
from typing import Self

import msgspec

from quorate.kernel import (
    GlobalState,
    NodeId,
    Observer,
    Output,
    Property,
    always,
    eventually,
    sometimes,
)
from quorate.properties.history.models import Value
from quorate.properties.linearizable import Called

Dot = tuple[int, NodeId]
"""The unique stamp of a write: the logical time at which it was accepted, and the replica that
accepted it."""

Items = tuple[tuple[str, str], ...]
"""The content of a database, sorted by key."""


class Held(Output, frozen=True):
    """This replica reports the writes that it holds, and the database that results from them.

    Attributes:
        omitted: The number of committed writes that were discarded from the start of its log.
        writes: The stamps of the writes that are still in its log, in order.
        committed: The number of committed writes, including the omitted ones. Committed writes come
            before all tentative writes.
        items: The content of the database after all of these writes.
    """

    omitted: int
    writes: tuple[Dot, ...]
    committed: int
    items: Items


class State(msgspec.Struct, frozen=True, cache_hash=True):
    """The state of a replica, as the observer reconstructs it from a `Held` output.

    Attributes:
        replica: The name of the replica.
        order: All of its writes in order, including those that were discarded from its log.
        writes: The writes of `order`, as a set.
        committed: The number of writes at the start of `order` that are committed.
        items: The content of its database.
    """

    replica: NodeId
    order: tuple[Dot, ...]
    writes: frozenset[Dot]
    committed: int
    items: Items


class Replicas(Observer, frozen=True):
    """An observer that records the states of all replicas, and checks each new state.

    Attributes:
        states: Every state reported so far, grouped by replica, with the oldest state first.
        order: The longest sequence of committed writes that any replica has reported.
        broken: The names of the properties that have been violated.
    """

    states: tuple[State, ...] = ()
    order: tuple[Dot, ...] = ()
    broken: frozenset[str] = frozenset()

    def see(self, node: NodeId, output: Output) -> Self:
        """Record and check the state that a `Held` output reports. Ignore all other outputs."""
        if not isinstance(output, Held):
            return self
        order = (*self.order[: output.omitted], *output.writes)
        state = State(node, order, frozenset(order), output.committed, output.items)
        committed = order[: output.committed]
        both = min(len(committed), len(self.order))
        before = [state for state in self.states if state.replica == node][-1:]
        alike = (other for other in self.states if _known(other) == _known(state))
        found = {
            ONE_ORDER: committed[:both] != self.order[:both] or len(order) != len(state.writes),
            FOR_GOOD: any(
                not earlier.writes <= state.writes or earlier.committed > state.committed
                for earlier in before
            ),
            NO_GAPS: any(self._skips(state, other) for other in self.states),
            SAME: any((other.order, other.items) != (order, output.items) for other in alike),
        }
        return msgspec.structs.replace(
            self,
            states=tuple(sorted((*self.states, state), key=lambda known: known.replica)),
            order=max(self.order, committed, key=len),
            broken=self.broken | {name for name, is_broken in found.items() if is_broken},
        )

    def _skips(self, state: State, other: State) -> bool:
        """Return whether `state` has a gap in the writes that `other.replica` accepted.

        There is a gap if `state` lacks one of those writes, but holds a later one.
        """
        latest = max((dot for dot in state.order if dot[1] == other.replica), default=(0, ""))
        lacks = other.writes - state.writes
        return any(dot[1] == other.replica and dot < latest for dot in lacks)

    def latest(self) -> list[State]:
        """Return the most recent state of each replica."""
        return list({state.replica: state for state in self.states}.values())


def _known(state: State) -> tuple[frozenset[Dot], int]:
    return state.writes, state.committed


def unbroken(name: str) -> Property:
    """Make an invariant that holds until a `Replicas` observer records a violation of `name`."""
    return always(
        name,
        lambda state: not any(name in seen.broken for seen in state.roles(Replicas)),
        reads_actors=True,
    )


def _reordered(state: GlobalState) -> bool:
    pairs = (pair for seen in state.roles(Replicas) for pair in pairwise(seen.states))
    return any(
        before.replica == after.replica and after.order[: len(before.order)] != before.order
        for before, after in pairs
    )


def _converged(global_state: GlobalState) -> bool:
    for seen in global_state.roles(Replicas):
        everything = frozenset[Dot]().union(*(state.writes for state in seen.states))
        first, *others = seen.latest()
        if first.writes != everything or first.committed != len(first.order):
            return False
        if any(other != msgspec.structs.replace(first, replica=other.replica) for other in others):
            return False
    return True


ONE_ORDER = "one commit order"
FOR_GOOD = "durability"
NO_GAPS = "prefix property"
SAME = "strong convergence"

one_order = unbroken(ONE_ORDER)
"""All replicas commit writes in the same order, though some may lag behind. No replica holds a
write twice."""

for_good = unbroken(FOR_GOOD)
"""No replica loses a write or makes a committed write tentative again, even if it crashes."""

no_gaps = unbroken(NO_GAPS)
"""If a replica holds a write that replica R accepted, it also holds all writes that R accepted
earlier."""

same = unbroken(SAME)
"""If two replicas hold the same writes and have committed the same number of them, then they order
the writes in the same way, and their databases are equal."""

reordered = sometimes("a tentative write is reordered", _reordered, reads_actors=True)
"""A tentative write is reordered in some run, so that the other properties are not vacuous."""

converged = eventually("eventual consistency", _converged, reads_actors=True)
"""Once faults have ceased, all replicas have committed all accepted writes, in the same order, with
the same result."""


def _bookings(state: GlobalState) -> dict[Value, Value]:
    return {
        output.argument: output.key
        for _, output in state.outputs(Called)
        if output.argument is not None
    }


def _moved(global_state: GlobalState) -> bool:
    wanted = _bookings(global_state)
    states = (state for seen in global_state.roles(Replicas) for state in seen.states)
    return any(wanted.get(who) not in (None, key) for state in states for key, who in state.items)


def _placed(global_state: GlobalState) -> bool:
    wanted = sorted(map(str, _bookings(global_state)))
    ends = (state for seen in global_state.roles(Replicas) for state in seen.latest())
    return all(sorted(who for _, who in state.items) == wanted for state in ends)


moved = sometimes("a booking is moved", _moved, reads_actors=True)
"""In some run, a session gets a slot other than its first choice."""

placed = eventually("every booking has one place", _placed, reads_actors=True)
"""Once faults have ceased, every session has exactly one slot, the same at all replicas."""
