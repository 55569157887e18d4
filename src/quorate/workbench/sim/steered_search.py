"""Steers the simulator: remembers where runs reached rare states, and branches from there.

States are compared in the abstract, so that a counter or a log does not make every state new. The
abstraction needs no hints: it keeps names, flags and small numbers, and the sizes of collections.
The search counts steps and not seconds, so it makes the same runs on every machine.

Source: Ecoffet et al., First Return, Then Explore, Nature 590 (2021); Meng et al., Greybox Fuzzing
of Distributed Systems, CCS 2023.
"""

from __future__ import annotations

import random
from collections.abc import Callable, Hashable, Iterator
from dataclasses import dataclass
from itertools import count
from typing import Any

import msgspec

from quorate.kernel import Map
from quorate.workbench.sim.engine import Simulation
from quorate.workbench.sim.faults import Faults
from quorate.workbench.sim.node import SimNode
from quorate.workbench.sim.single_run import Run
from quorate.workbench.sim.steering import Branch, Branches, Watcher, is_steerable

MANY = 4
"""Numbers and sizes from this on are all the same in an abstract state."""
DEPTH_MAX = 3
STEERED_STEP_COST = 3
"""About how many steps of a plain run take as long as one step of a steered run."""
START_COST = 30
PLAIN_SHARE = 1 / 4
"""The share of the work that goes to plain seeds, which have partitions and disk faults, and
always judge liveness."""
FRESH_SHARE = 0.1
"""The share of steered runs that begin with a new seed, instead of branching."""
TOURNAMENT = 3
IDLE_MOVES_MAX = 8
"""A run is abandoned after this many moves in a row that change no node's abstract state."""

Runner = Callable[[int, Faults, Branches, Watcher | None], Run]
"""Runs a seed with its faults, and with some branches or none."""


@dataclass(slots=True)
class _Start:
    """A point of a run from which to branch."""

    moves: int
    seed: int
    faults: Faults
    branches: Branches


@dataclass(slots=True)
class _Cell:
    """An abstract state: how often it was reached or chosen, and the best way to reach it."""

    start: _Start
    visits: int = 1


def steered_runs(faults_of: Callable[..., Faults], run: Runner, first: int) -> Iterator[Run]:
    """An endless sequence of runs: plain ones of the seeds from `first` on, and steered ones.

    `faults_of` gives the faults of a seed, for a run that is `steered` or not.
    """
    draw = random.Random(f"{first}/steering")
    archive = _Archive(draw)
    plain_seeds = count(first)
    may_steer = is_steerable(faults_of(first, steered=True))
    plain_cost = 0
    steered_cost = 0
    for number in count(first):
        start = None
        if may_steer and plain_cost > PLAIN_SHARE * (plain_cost + steered_cost):
            start = archive.choose() if draw.random() > FRESH_SHARE else None
            start = start or _Start(0, number, faults_of(number, steered=True), ())
        if start is None:
            seed = next(plain_seeds)
            result = run(seed, faults_of(seed), (), None)
            plain_cost += START_COST + result.steps
        else:
            branches = (*start.branches, Branch(start.moves, number))
            watcher = _Watcher(archive, start, branches)
            result = run(start.seed, start.faults, branches, watcher)
            steered_cost += START_COST + STEERED_STEP_COST * result.steps
        yield result


class _Archive:
    """The abstract states seen so far: of pairs of nodes, and of whole worlds."""

    def __init__(self, draw: random.Random) -> None:
        self._draw = draw
        self._cells: dict[Hashable, _Cell] = {}
        self._numbers: dict[Hashable, int] = {}
        self.pairs: list[_Cell] = []
        self.worlds: list[_Cell] = []

    def number(self, abstract_state: Hashable) -> int:
        """A small number for the abstract state of a node."""
        return self._numbers.setdefault(abstract_state, len(self._numbers))

    def visit(self, cells: list[_Cell], key: Hashable, start: _Start) -> None:
        """Record that a run is in an abstract state."""
        cell = self._cells.get(key)
        if cell is None:
            cell = self._cells[key] = _Cell(start)
            cells.append(cell)
            return
        cell.visits += 1
        if start.moves < cell.start.moves:
            cell.start = start

    def choose(self) -> _Start | None:
        """A point to branch from. Rare states are preferred, and those that are quick to reach."""
        cells = self._draw.choice((self.pairs, self.worlds, self.worlds))
        if not cells:
            return None
        contenders = self._draw.choices(cells, k=TOURNAMENT)
        cell = min(contenders, key=lambda each: each.visits * each.start.moves)
        cell.visits += 2
        return cell.start


class _Watcher:
    """Shows the abstract states of one run to the archive."""

    def __init__(self, archive: _Archive, start: _Start, branches: Branches) -> None:
        self._archive = archive
        self._start = start
        self._branches = branches
        self._states: list[int] = []  # by node
        self._changed_at = 0
        self._fields: dict[int, tuple[tuple[Any, ...], tuple[Hashable, ...]]] = {}

    def __call__(self, simulation: Simulation, node: SimNode, moves: int) -> bool:
        if not self._states:
            self._states = [self._state_of(each) for each in simulation.nodes]
        elif self._states[node.index] == (state := self._state_of(node)):
            return moves - self._changed_at < IDLE_MOVES_MAX
        else:
            self._states[node.index] = state
        self._changed_at = moves
        archive = self._archive
        origin = self._start
        start = _Start(moves, origin.seed, origin.faults, self._branches)
        own = self._states[node.index]
        for other in self._states:
            if other != own:
                archive.visit(archive.pairs, (min(own, other), max(own, other)), start)
        reached = frozenset(simulation.monitor.reached)
        archive.visit(archive.worlds, (reached, *self._states), start)
        return True

    def _state_of(self, node: SimNode) -> int:
        values = msgspec.structs.astuple(node.actor)
        if node.index in self._fields:  # most fields are the same objects as one step earlier
            pairs = zip(values, *self._fields[node.index], strict=True)
            abstract = tuple([known if new is old else _abstract(new) for new, old, known in pairs])
        else:
            abstract = tuple(map(_abstract, values))
        self._fields[node.index] = values, abstract
        return self._archive.number((node.index, min(node.incarnation, 2), abstract))


def _abstract(value: Any, depth: int = 1) -> Hashable:
    """What is left of a value in an abstract state."""
    kind = type(value)
    if kind is int:
        return max(-MANY, min(int(value), MANY))
    if kind is bytes or kind is float:
        return bool(value)
    if isinstance(value, msgspec.Struct):
        parts = msgspec.structs.astuple(value) if depth < DEPTH_MAX else ()
        return (kind, *[_abstract(part, depth + 1) for part in parts])
    if kind is tuple and len(value) < MANY and depth < DEPTH_MAX:
        return tuple([_abstract(item, depth + 1) for item in value])
    if isinstance(value, tuple | frozenset | Map):
        return min(len(value), MANY)
    return value if isinstance(value, Hashable) else None
