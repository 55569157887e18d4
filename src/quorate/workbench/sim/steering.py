"""Steered runs: a scheduler that picks each event itself, and changes its style at each branch.

A steered run is a seed and a list of branches. Runs with the same first branches are identical up
to the next one, so a search can return to any point of an earlier run and continue differently.

The scheduler stays within the asynchronous model. It may delay any message, and any node as a pause
does. It crashes nodes and duplicates messages only if the faults of the seed do. A timer never
expires early, a node handles its overdue timers before any message, and FIFO links stay in order.
"""

from __future__ import annotations

import random
from collections.abc import Callable, Iterator
from heapq import heapify
from typing import NamedTuple

from quorate.errors import UsageError
from quorate.kernel import core
from quorate.workbench.sim.engine import Simulation
from quorate.workbench.sim.event_queue import DELIVER, FAULT, FIRE, Entry
from quorate.workbench.sim.fault_options import Scheduler, Timing
from quorate.workbench.sim.faults import Faults
from quorate.workbench.sim.network import link_of
from quorate.workbench.sim.node import SimNode
from quorate.workbench.sim.topology import FULL

# The next event is drawn by weight. An ordinary message has weight 1.
DISK_WEIGHT = 5.0
HEALED_SHARE = 0.03
"""The share of steered runs that go on to the phase without faults, where liveness is judged."""


class Branch(NamedTuple):
    """After `moves` events, a steered run continues in the style that `seed` draws."""

    moves: int
    seed: int


Branches = tuple[Branch, ...]
Watcher = Callable[[Simulation, SimNode, int], bool]
"""Called after each move of the last branch, with the node that moved and the moves so far.

It returns False to abandon the run, which then has not failed."""


def format_branches(branches: Branches) -> str:
    """Branches as they are written on the command line."""
    return ",".join(f"{branch.moves}:{branch.seed}" for branch in branches)


def parse_branches(text: str) -> Branches:
    """The inverse of `format_branches`. Raises UsageError."""
    try:
        return tuple(Branch(*map(int, each.split(":"))) for each in text.split(","))
    except (TypeError, ValueError):
        raise UsageError(f"branches must be a list such as 0:3,12:40, got {text!r}") from None


def is_steerable(faults: Faults) -> bool:
    """Whether messages may take any time, and nothing else decides their order."""
    is_synchronous = faults.timing is Timing.SYNCHRONOUS or faults.strobe_ms
    return not is_synchronous and faults.topology == FULL and faults.scheduler is Scheduler.RANDOM


def steer(simulation: Simulation, branches: Branches, watcher: Watcher | None) -> bool:
    """Run the phase with faults. Returns whether the run goes on to the phase without faults."""
    if not is_steerable(simulation.faults):
        raise UsageError(
            "branches require a seed with asynchronous links, topology=full and scheduler=random: "
            "copy the whole command that --steer printed"
        )
    moves = 0
    latest = simulation.nodes[0]
    delayed: dict[int, bool] = {}
    for number, branch in enumerate(branches, start=1):
        is_last = number == len(branches)
        style = _Style(simulation, branch.seed, delayed)
        end = moves + style.length if is_last else branches[number].moves
        while moves < end and simulation.monitor.violated is None:
            moved = style.move(latest) if simulation.steps < simulation.steps_max else None
            if moved is None:
                break
            latest = moved
            moves += 1
            if is_last and watcher and not (watcher(simulation, latest, moves) or style.heals):
                break
    # What was delayed is overdue now. The engine takes its time from the queue, and time must not
    # go backwards.
    queue = simulation.queue
    queue.heap[:] = sorted((max(entry[0], queue.now_us), *entry[1:]) for entry in queue.heap)
    return style.heals


class _Style:
    """How one branch schedules: what it delays, and how readily timers expire and nodes crash.

    A branch is a series of short phases. In each, some nodes are isolated: their timers wait, and
    their messages are delayed. `delayed` says for each message in flight, by the number of its
    entry, whether it is. It outlasts the branch, so that a message can arrive many phases late.
    """

    def __init__(self, simulation: Simulation, seed: int, delayed: dict[int, bool]) -> None:
        self._simulation = simulation
        self._delayed = delayed
        self._draw = draw = random.Random(seed)
        self.length = draw.choice((30, 100))
        self.heals = draw.random() < HEALED_SHARE
        self._timer_weight = draw.choice((0.02, 0.1))
        self._late_weight = draw.choice((0.001, 0.01))
        self._delayed_share = draw.choice((0.0, 0.15, 0.3))
        may_duplicate = simulation.faults.duplicate and not simulation.fifo
        self._duplicated_share = draw.choice((0.0, 0.3, 0.7)) if may_duplicate else 0.0
        self._crash_chance = draw.choice((0.0, 0.15, 0.3))
        self._phase_length = draw.choice((4, 10, 25))
        self._moves_left = 0
        self._isolated: list[SimNode] = []

    def _begin_phase(self, latest: SimNode) -> None:
        draw = self._draw
        nodes = self._simulation.nodes
        self._moves_left = draw.randint(1, self._phase_length)
        self._isolated = draw.sample(nodes, min(draw.choice((0, 1, 1, 2)), len(nodes)))
        delays_all = draw.random() < 0.4
        revived_share = draw.choice((0.0, 0.0, 0.2, 0.5))
        to_latest_share = draw.choice((0.0, 0.5, 1.0))
        for entry in sorted(self._simulation.queue.heap):
            if entry[2] == DELIVER:
                share = to_latest_share if entry[3] is latest else revived_share
                is_delayed = delays_all or self._delayed.get(entry[1], False)
                self._delayed[entry[1]] = is_delayed and draw.random() >= share

    def move(self, latest: SimNode) -> SimNode | None:
        """Let one event happen. Returns its node; None if nothing is left to happen."""
        simulation = self._simulation
        self._moves_left -= 1
        if self._moves_left < 0:
            self._begin_phase(latest)
            # A branch begins with a new phase, right after a rare event such as a change of leader.
            # So the node that moved last is the most promising one to crash.
            if self._draw.random() < self._crash_chance and simulation.nemesis.crash_early(latest):
                return latest
        for node in simulation.nodes:  # a node that stays down for a while is like an isolated one
            if not (node.up or node.gone or node.crashing):
                simulation.restart(node)
                return node
        entry = self._pick()
        if entry is None:
            return None
        at_us, _, kind, node, event = entry
        queue = simulation.queue
        if kind != DELIVER:
            queue.now_us = max(queue.now_us, at_us)
        elif self._draw.random() < self._duplicated_share:
            number = queue.number()
            queue.heap.append((queue.now_us, number, DELIVER, node, event))
            self._delayed[number] = True
        self._dispatch(entry)
        simulation.monitor.check_state()
        return node if isinstance(node, SimNode) else latest

    def _dispatch(self, entry: Entry) -> None:
        heap = self._simulation.queue.heap
        heap.remove(entry)
        heapify(heap)
        self._simulation.dispatch(entry)

    def _pick(self) -> Entry | None:
        """Draw the next event."""
        now_us = self._simulation.now_us
        for entry in [*self._simulation.queue.heap]:
            # The entry of a timer that was cancelled or restarted is only removed or moved.
            if entry[2] == FIRE and entry[3].timers.get(entry[4], (0, 0))[1] != entry[1]:
                self._dispatch(entry)
        entries: list[Entry] = []
        weights: list[float] = []
        for entry, weight in self._candidates():
            if entry[2] not in (DELIVER, FIRE) and entry[0] <= now_us:
                return entry
            entries.append(entry)
            weights.append(weight)
        if not entries:
            return None
        (picked,) = self._draw.choices(entries, weights)
        overdue = (e for e in entries if e[2] == FIRE and e[3] is picked[3] and e[0] <= now_us)
        return next(overdue, picked)

    def _candidates(self) -> Iterator[tuple[Entry, float]]:
        """The entries of the queue that may come next, each with its weight."""
        simulation = self._simulation
        isolated = self._isolated
        # Only the first entry may come next among the timers of a node, the messages on a FIFO
        # link, and the writes to disk.
        blocked: set[object] = set()
        for entry in sorted(simulation.queue.heap):
            _, number, kind, node, event = entry
            if kind == DELIVER:
                sequence: object = link_of(node, event) if simulation.fifo else number
                if number not in self._delayed:
                    self._delayed[number] = self._draw.random() < self._delayed_share
                if node in isolated or simulation.hosts[core(event).src] in isolated:
                    self._delayed[number] = True
                weight = self._late_weight if self._delayed[number] else 1.0
            elif kind == FIRE:
                sequence = node
                weight = self._late_weight if node in isolated else self._timer_weight
            elif kind == FAULT and number > 0:
                continue  # this scheduler replaces random faults, but not planned crashes
            else:
                sequence = None
                weight = DISK_WEIGHT
            if sequence not in blocked:
                blocked.add(sequence)
                yield entry, weight
