"""Finds the representative of a row's orbit, and the permutation that leads to it."""

from collections.abc import Collection, Iterable
from itertools import pairwise
from typing import Any

from quorate.errors import UsageError
from quorate.workbench.modelcheck.state_vector import ProcessStates, Row
from quorate.workbench.modelcheck.symmetry.group import (
    ENVELOPE,
    OBSERVERS,
    SYMMETRY_ADVICE,
    Element,
    Symmetry,
    compose,
)

Weights = tuple[int, ...]
_MASK = (1 << 64) - 1


class Orbits:
    """Applies permutations of nodes to global states, and picks one state for each orbit.

    An *orbit* is a set of states that differ only by a permutation of interchangeable nodes.
    """

    def __init__(self, process_states: ProcessStates, symmetry: Symmetry) -> None:
        self.process_states = process_states
        self.symmetry = symmetry
        self._images: dict[tuple[Element, int, int], int] = {}
        self._inboxes: dict[tuple[Element, Any], Any] = {}
        self._weights: dict[tuple[int, int], Weights] = {}
        self._inbox_weights: dict[Any, Weights] = {}
        self._canonical: dict[Row, Row] = {}

    def require_closed(self, initials: Collection[Row]) -> None:
        """Raise UsageError unless permuting an initial state always gives an initial state."""
        # With symmetric steps, the image of a run is a run only if it begins in an initial state.
        # Otherwise a representative might be unreachable, and could witness a `sometimes` property,
        # or violate an invariant, that no real run does.
        for element in self.symmetry.generators:
            if any(self.image(element, row) not in initials for row in initials):
                raise UsageError(
                    f"{self.symmetry.permutation(element)}: the initial states must be symmetric, "
                    f"but are not; {SYMMETRY_ADVICE}"
                )

    def canonical(self, row: Row) -> Row:
        """Return the row that represents all states symmetric to `row`."""
        found = self._canonical.get(row)
        if found is None:
            found = self._canonical[row] = self.fold(row)[0]
        return found

    def fold(self, row: Row) -> tuple[Row, Element]:
        """Return the representative of a row's orbit, and a permutation that leads to it."""
        # The result is always an image of the row, so two rows are merged only if a permutation
        # maps one to the other. Signatures only choose among the images. If two of them collide,
        # more permutations are tried, and no state is lost.
        signatures = sum_weights(self.weights(column, value) for column, value in enumerate(row))
        elements = self.symmetry.sorting_elements(
            signatures, lambda element: self.image(element, row) == row
        )
        return min((self.image(element, row), element) for element in elements)

    def image(self, element: Element, row: Row) -> Row:
        """Return the image of a row under a permutation."""
        if element == self.symmetry.identity:
            return row
        process = self.symmetry.permutation(element).process
        new = list(row)
        for column, value in enumerate(row):
            target = process[column] if column < len(process) else column
            new[target] = self.value(element, column, value)
        return tuple(new)

    def value(self, element: Element, column: int, number: int) -> int:
        """Apply a permutation to a value of a column.

        Returns the number of the image in the column to which the permutation maps `column`.
        """
        key = element, column, number
        known = self._images.get(key)
        if known is None:
            known = self._images[key] = self._image_of(*key)
        return known

    def weights(self, column: int, number: int) -> Weights:
        """Return the weights that the value `number` of `column` gives to each block of nodes.

        The sum of a block's weights over all columns is its *signature*. Blocks are sorted by
        signature to find the canonical form of a state.
        """
        known = self._weights.get((column, number))
        if known is None:
            known = self._weights[column, number] = self._weigh(column, number)
        return known

    def run_through(self, rows: list[Row], element: Element) -> list[Row]:
        """Return a run of the world whose states are symmetric to `rows`, in order.

        The run ends in the state that results from applying the permutation `element` to the last
        row.
        """
        states = [self.image(element, rows[-1])]
        for before, after in reversed(list(pairwise(rows))):
            element = compose(element, self._permutation_between(before, after))
            states.append(self.image(element, before))
        return states[::-1]

    def _permutation_between(self, before: Row, after: Row) -> Element:
        """Return a permutation that maps some successor of `before` to the row `after`."""
        for _, successor in self.process_states.successors(before):
            found, element = self.fold(successor)
            if found == after:
                return element
        raise AssertionError("no transition leads from a state's parent to the state")

    def _image_of(self, element: Element, column: int, number: int) -> int:
        permutation = self.symmetry.permutation(element)
        process_states = self.process_states
        value = process_states.columns[column].values[number]
        if column == process_states.observers_at:
            return process_states.columns[column].number(permutation.observers(value))
        if column >= process_states.processes:
            return number

        local, inbox = value
        renamed = self._inboxes.get((element, inbox))
        if renamed is None:
            sent = tuple(map(permutation.envelope, process_states.inbox.in_flight(inbox)))
            renamed = self._inboxes[element, inbox] = process_states.inbox.put(
                process_states.inbox.empty, sent
            )
        target = process_states.columns[permutation.process[column]]
        return target.number((permutation.local(column, local), renamed))

    def _weigh(self, column: int, number: int) -> Weights:
        value = self.process_states.columns[column].values[number]
        if column == self.process_states.observers_at:
            return self.symmetry.weights((OBSERVERS, value))
        if column >= self.process_states.processes:
            return (0,) * len(self.symmetry.blocks)

        local, inbox = value
        known = self._inbox_weights.get(inbox)
        if known is None:
            flight = self.process_states.inbox.in_flight(inbox)
            parts = [self.symmetry.weights((ENVELOPE, envelope)) for envelope in flight]
            known = sum_weights([(0,) * len(self.symmetry.blocks), *parts])
            self._inbox_weights[inbox] = known
        return sum_weights([known, self.symmetry.weights((column, local))])


def sum_weights(weights: Iterable[Weights]) -> Weights:
    """Add up weights block by block, modulo 2**64."""
    return tuple([sum(column) & _MASK for column in zip(*weights, strict=True)])
