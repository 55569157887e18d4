"""Decides whether some timing of a run's moves keeps every message within the synchronous delay.

A run is only an order of moves. A timer of 0 to 2,000 ms that fires while a message is in flight
proves nothing about that message, whichever delay the playground's own clock has drawn for the
timer. So each move gets an unknown time, and each rule becomes a constraint on the difference
between two times. The run is synchronous exactly if these constraints have a solution.

Source: Cormen et al., Introduction to Algorithms, "Difference constraints and shortest paths".
"""

from collections import deque


class Timing:
    """The earliest time of each move that satisfies the constraints so far, in milliseconds."""

    def __init__(self) -> None:
        self._earliest: list[int] = []
        # For each move, the moves that come at least some time after it. That time may be negative.
        self._gaps: list[list[tuple[int, int]]] = []

    def add_move(self) -> None:
        """Add a move that happens no earlier than the one before it."""
        move = len(self._earliest)
        self._earliest.append(0)
        self._gaps.append([])
        if move:
            self.at_least(move - 1, move, 0)

    def at_most(self, first: int, second: int, gap_ms: int) -> bool:
        """Require that `second` is at most `gap_ms` after `first`. Returns as `at_least` does."""
        return self.at_least(second, first, -gap_ms)

    def at_least(self, first: int, second: int, gap_ms: int) -> bool:
        """Require that the move `second` is at least `gap_ms` after the move `first`.

        Returns False, and changes nothing, if that contradicts the earlier constraints.
        """
        delayed: dict[int, int] = {}
        todo = deque([(second, self._earliest[first] + gap_ms)])
        while todo:
            move, at_ms = todo.popleft()
            if at_ms > delayed.get(move, self._earliest[move]):
                if move == first:  # the move would have to be later than itself
                    return False
                delayed[move] = at_ms
                todo += [(later, at_ms + gap) for later, gap in self._gaps[move]]

        for move, at_ms in delayed.items():
            self._earliest[move] = at_ms
        self._gaps[first].append((second, gap_ms))
        return True
