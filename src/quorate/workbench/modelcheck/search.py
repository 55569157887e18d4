"""The breadth-first search over rows of process states, which both engines share.

python_engine.py expands rows one by one, numpy_engine.py many at a time.

Counts are like those of TLC. `distinct` counts states. `transitions` counts the initial states and
every successor generated, including known ones but not no-ops. `depth` counts the levels; the
initial states are the first.
"""

from abc import ABC, abstractmethod
from collections.abc import Callable, Iterator
from itertools import pairwise
from typing import Any, NamedTuple

import msgspec

from quorate._platform.process_info import resident_bytes
from quorate.kernel import TraceEvent
from quorate.workbench.modelcheck.evaluator import Evaluator
from quorate.workbench.modelcheck.inbox import CapacityExceeded
from quorate.workbench.modelcheck.state_bound import StateBound
from quorate.workbench.modelcheck.state_vector import Path, ProcessStates, Row
from quorate.workbench.modelcheck.symmetry.group import Element
from quorate.workbench.modelcheck.symmetry.orbits import Orbits
from quorate.workbench.modelcheck.unbounded_growth import (
    PARTS,
    SAMPLED,
    growing_by_timers,
    growing_fields,
    rising_across,
    sizes_of_locals,
)
from quorate.workbench.modelcheck.verdict import FIRST_VIOLATION

EFFORT_MIN = 10_000
"""The effort at which a search first tests whether something grows endlessly.

The effort is `Search.effort`, plus 10 for each level.
"""
LEVELS_MIN = 10
"""The fewest levels that a search must have before growth from level to level is reported."""

Progress = Callable[[int, int, int, int], None]
"""Called now and then with the distinct states, transitions, depth, and size of that level."""

KeptTransitions = tuple[Any, Any, Any]
"""The transitions from some states, as three arrays or lists.

The first holds how many transitions each state has. The second holds the target of each transition,
or UNEXPLORED. The third holds the number of each transition in `ProcessStates.taken`.
"""
UNEXPLORED = -1


class Limits(msgspec.Struct, frozen=True):
    """The limits at which a search ends early. For depth and memory, 0 means no limit."""

    states_max: int
    depth_max: int = 0
    memory_max_bytes: int = 0

    @property
    def states_reason(self) -> str:
        """The `stop_reason` of a search that has reached `states_max`."""
        return f"{self.states_max} states"

    @property
    def memory_reason(self) -> str:
        """The `stop_reason` of a search that has reached `memory_max_bytes`."""
        return f"{self.memory_max_bytes / 1e6:,.0f} MB of memory"

    def memory_is_full(self) -> bool:
        """Return whether this Python process has reached the limit on memory."""
        return bool(self.memory_max_bytes) and resident_bytes() >= self.memory_max_bytes


class SearchStats(msgspec.Struct, frozen=True):
    """The size of a searched state space.

    `stop_reason` says what ended the search early, if anything. `growing` names the fields that
    kept growing until then.
    """

    distinct: int
    transitions: int
    depth: int
    stop_reason: str | None
    growing: tuple[str, ...] = ()

    @property
    def ending(self) -> str | None:
        """The `stop_reason` and the fields that kept growing, to explain an unknown verdict."""
        if not self.growing:
            return self.stop_reason
        return f"{self.stop_reason}; still growing: {', '.join(self.growing)}"


class StateRef(NamedTuple):
    """Identifies a state by the number of a stored state, and by its own row.

    The two usually describe the same state. A state at rest, however, may lie some invisible
    transitions beyond the stored state.
    """

    number: int
    row: Row


class Search(ABC):
    """One search of a state space, which passes every state to `evaluator`.

    With `keep_going`, a violation does not end the search. With `orbits`, only one state of each
    orbit is explored, and with `bound`, only the states within that bound. All transitions are
    stored in `kept`, for checking liveness, until there are more than `keep_max` states.
    """

    chunk: int
    """How many states to expand between two checks of the limits."""

    def __init__(
        self,
        process_states: ProcessStates,
        evaluator: Evaluator,
        keep_going: bool = False,
        orbits: Orbits | None = None,
        keep_max: int = 0,
        bound: StateBound | None = None,
    ) -> None:
        self.bound = bound
        self.process_states = process_states
        self.kept: list[KeptTransitions] | None = [] if keep_max else None
        self.evaluator = evaluator
        self.keep_max = keep_max
        self._keep_going = keep_going
        self._orbits = orbits
        self.initials: dict[Row, Path] = {}
        self._transitions = 0
        self._next_growth_check = EFFORT_MIN
        self._levels: list[int] = []  # the number of the first state of each level

    @abstractmethod
    def __len__(self) -> int:
        """Return the number of states found so far."""

    @abstractmethod
    def _start(self) -> None:
        """Add the initial states."""

    @abstractmethod
    def _expand(self, start: int, end: int) -> None:
        """Add the successors of the states in `range(start, end)`, and check any states at rest."""

    @abstractmethod
    def parent(self, number: int) -> int:
        """Return the state from which a state was first reached, or itself if it is initial."""

    @abstractmethod
    def rows(self, numbers: list[int]) -> list[Row]:
        """Return the rows of the states with these numbers."""

    @abstractmethod
    def columns(self, numbers: Any) -> list[Any]:
        """Return the columns of some states, whose numbers are given as an array."""

    def run(self, limits: Limits, progress: Progress | None = None) -> SearchStats:
        """Search until nothing new is found, a violation is found, or a limit is reached."""
        depth = 1
        stop_reason = None
        first = 0
        try:
            for row, path in self.process_states.initial_states():
                self._transitions += 1
                self.initials.setdefault(row, path)
            if self._orbits is not None:
                self._orbits.require_closed(self.initials)
            self._start()

            while first < len(self) and stop_reason is None:
                end = len(self)
                self._levels.append(first)
                if self._stopped():
                    stop_reason = FIRST_VIOLATION
                elif limits.depth_max and depth >= limits.depth_max:
                    stop_reason = f"depth {depth}"
                else:
                    stop_reason = self._expand_level(first, end, depth, limits, progress)
                    depth += len(self) > end
                    first = end
        except CapacityExceeded as full:
            stop_reason = str(full)
        except KeyboardInterrupt as interrupt:
            if self._levels:  # before the first level, an engine cannot count its states
                interrupt.args = (self._progress_so_far(depth),)
            raise

        grows: tuple[str, ...] = ()
        if stop_reason not in (None, FIRST_VIOLATION):
            grows = (*self.growing_fields(), *(() if limits.depth_max else self.growing_by_level()))
        return SearchStats(
            len(self), self._transitions, depth, stop_reason, tuple(dict.fromkeys(grows))
        )

    def _progress_so_far(self, depth: int) -> str:
        found = ", ".join(self.evaluator.violations)
        outcome = f"violated so far: {found}" if found else "no violation so far"
        return f"after {len(self):,} distinct states, at depth {depth}; {outcome}"

    def path(self, state: StateRef | tuple[StateRef, Element]) -> Path:
        """Return a shortest path from an initial state to `state`.

        If `state` is paired with a permutation, the path leads to its image under that permutation.
        """
        reached, element = (state, None) if isinstance(state, StateRef) else state
        rows = self.rows(self.ancestry(reached.number))
        if element is not None and self._orbits is not None:
            rows = self._orbits.run_through(rows, element)
        path = list(self.initials[rows[0]])
        path += [self._transition_between(before, after) for before, after in pairwise(rows)]
        if element is None:
            path += self._invisible(rows[-1], reached.row)
        return path

    def ancestry(self, number: int) -> list[int]:
        """Return the states on a shortest path from an initial state to this one."""
        numbers = [number]
        while (parent := self.parent(numbers[-1])) != numbers[-1]:
            numbers.append(parent)
        return numbers[::-1]

    def _invisible(self, before: Row, after: Row) -> Iterator[tuple[int, tuple[TraceEvent, ...]]]:
        for process in range(self.process_states.processes):
            if before[process] != after[process]:
                yield (
                    process,
                    self.process_states.invisible_path(process, before[process], after[process]),
                )

    def _expand_level(
        self, first: int, end: int, depth: int, limits: Limits, progress: Progress | None
    ) -> str | None:
        """Expand one level, and return the reason to end the search, or None to continue."""
        for start in range(first, end, self.chunk):
            self._expand(start, min(start + self.chunk, end))
            if len(self) > self.keep_max:
                self.kept = None

            if self._stopped():
                return FIRST_VIOLATION
            if len(self) >= limits.states_max:
                return limits.states_reason
            if not limits.depth_max and self._is_unbounded(depth):
                return f"{len(self)} states"
            if self.kept is not None and limits.memory_is_full():
                # Give up on liveness before giving up the search: the graph takes the most memory.
                self.kept = None
                self.keep_max = len(self)
            if limits.memory_is_full():
                return limits.memory_reason
            if progress is not None:
                progress(len(self), self._transitions, depth, end - first)
        return None

    def _is_unbounded(self, depth: int) -> bool:
        """Guess whether the state space is infinite, because some field keeps growing.

        Within the first few levels, growth proves nothing, since it may also come from the
        invisible transitions of a reduced search. The result is always False if the user has set a
        bound.
        """
        if self.has_bound():
            return False
        effort = self.effort() + 10 * depth
        if depth < PARTS or effort < self._next_growth_check:
            return False
        self._next_growth_check = 2 * effort  # doubling keeps the cost of these tests small
        return bool(self.growing_fields())

    def has_bound(self) -> bool:
        """Return whether the user has bounded the states with `within`."""
        return self.bound is not None

    def effort(self) -> int:
        """Return the work done so far, as the number of handler calls plus process states."""
        return self.process_states.model.steps + sum(self.process_states.sizes())

    def growing_fields(self) -> tuple[str, ...]:
        """Return the names of the fields that keep growing, if there are any."""
        return growing_fields(self.process_states)

    def growing_by_level(self) -> tuple[str, ...]:
        """Return the names of the fields that are greater on each level than on the one before.

        `growing_fields` misses these if most states are on the last levels. If there is no such
        field, the result names the fields that timers alone make grow. That second test follows one
        node alone, so it is skipped if there is a bound, which applies only to global states.
        """
        rising = rising_across(map(self._locals, self.sample_recent_levels()), sizes_of_locals)
        names = tuple(dict.fromkeys(rising))
        if names or self.has_bound():
            return names
        try:
            return growing_by_timers(self.process_states.model)
        except CapacityExceeded:  # the limit that ended the search also forbids further steps
            return ()

    def sample_recent_levels(self) -> Iterator[list[int]]:
        """Yield a sample of the states of each recent level, unless there are too few levels."""
        levels = [*pairwise(self._levels)][-PARTS:]
        for first, end in levels if len(levels) >= LEVELS_MIN else ():
            yield [*range(end - 1, first - 1, -max(1, (end - first) // SAMPLED))]

    def _locals(self, numbers: list[int]) -> list[Any]:
        """Return the local state of every process, for each of the states with these numbers."""
        rows = self.rows(numbers)
        locals = self.process_states.model.locals
        return [
            [
                states[local]
                for states, local in zip(locals, self.process_states.locals(row), strict=True)
            ]
            for row in rows
        ]

    def _stopped(self) -> bool:
        return bool(self.evaluator.violations) and not self._keep_going

    def _transition_between(self, before: Row, after: Row) -> tuple[int, tuple[TraceEvent, ...]]:
        for number, successor in self.process_states.successors(before):
            if successor == after:
                process, transition = self.process_states.taken[number]
                return process, transition.trace_events
        raise AssertionError("no transition leads from a state's parent to the state")


STATES_MAX = 20_000_000

GRAPH_MAX = 10_000_000
