"""Numbers for the joint states of a world's observers, and for the outputs that they see."""

from quorate.errors import ProtocolBug
from quorate.kernel import NodeId, Observer, Output
from quorate.workbench.modelcheck.merge_guard import MergeGuard

Emitted = tuple[tuple[NodeId, Output], ...]
"""Outputs, in order, with the nodes that emitted them."""


class Observers:
    """Assigns numbers to the joint states of the observers, and to sequences of outputs.

    State 0 is the initial state, and sequence 0 is empty.
    """

    def __init__(self, first: tuple[Observer, ...], guard: MergeGuard | None) -> None:
        self._guard = guard
        self.states: list[tuple[Observer, ...]] = [first]
        self._state_ids = {first: 0}
        self.emitted: list[Emitted] = [()]
        self._emitted_ids: dict[Emitted, int] = {(): 0}
        self._after: dict[tuple[int, int], int] = {}

    def number(self, emitted: Emitted) -> int:
        """Return the number assigned to a sequence of outputs, or 0 if there are no observers."""
        if not self.states[0]:
            return 0
        known = self._emitted_ids.setdefault(emitted, len(self.emitted))
        if known == len(self.emitted):
            self.emitted.append(emitted)
        return known

    def after(self, state: int, emitted: int) -> int:
        """Return the number of the observers' state after they have seen a sequence of outputs.

        `state` is the number of their current joint state, and `emitted` is the number of the
        sequence.
        """
        if not emitted:
            return state
        after = self._after.get((state, emitted))
        if after is None:
            seen = tuple(
                self._checked_after(one, self.emitted[emitted]) for one in self.states[state]
            )
            after = self._after[state, emitted] = self.intern(seen)
        return after

    def _checked_after(self, observer: Observer, emitted: Emitted) -> Observer:
        after = _after(observer, emitted)
        if self._guard is not None:
            self._guard.check_contents(observer)
            self._guard.check_contents(after)
            self._guard.check_result(observer.me, after, _after, observer, emitted)
        return after

    def intern(self, observers: tuple[Observer, ...]) -> int:
        """Return the number of a joint state of the observers, and assign one if it is new."""
        number = self._state_ids.setdefault(observers, len(self.states))
        if number == len(self.states):
            self.states.append(observers)
        return number


def _after(observer: Observer, emitted: Emitted) -> Observer:
    for node, output in emitted:
        was = hash(observer)
        after = observer.see(node, output)
        again = observer.see(node, output)
        if after != again or hash(observer) != was:
            raise ProtocolBug(
                f"Observer.see must be deterministic and have no side effects, but {observer.me} "
                f"gave two different results for {output!r}"
            )
        observer = after
    return observer
