"""Causes crashes, pauses, partitions and disk faults, until the world is healed."""

import random
from collections.abc import Callable
from functools import partial

from quorate.kernel import Note
from quorate.workbench.sim.engine_interface import Engine
from quorate.workbench.sim.node import SimNode
from quorate.workbench.sim.partitions import Cut, Shape, describe_cut, draw_cut

FLAP_MS = (10, 200)


class Nemesis:
    """Draws faults from its own random stream. Only processes that may fail crash or pause."""

    def __init__(self, simulation: Engine, draw: random.Random) -> None:
        self._simulation = simulation
        self._queue = simulation.queue
        self._faults = simulation.faults
        self._draw = draw
        self._healed = False
        self.notes: list[Note] = []
        for node in simulation.nodes:
            self._set_clock(node)
        self._set_slow()

    def _set_clock(self, node: SimNode) -> None:
        """Set a clock's error for the whole run: an offset and a rate."""
        ppm = self._faults.drift_ppm
        skew_ms = self._faults.skew_ms
        if ppm:
            node.clock_rate = 1 + self._draw.uniform(-ppm, ppm) / 1_000_000
        if skew_ms:
            node.skew_us = self._draw.randint(0, skew_ms * 1000)

    def _set_slow(self) -> None:
        """Choose the slow nodes; each has the same lag for the whole run."""
        candidates = [node for node in self._simulation.nodes if node.may_fail]
        for node in self._draw.sample(candidates, min(self._faults.slow_nodes, len(candidates))):
            node.lag_us = self._draw.randint(*self._faults.lag_us)

    def plan(self) -> None:
        """Choose the faults that may hit a node in its first step."""
        nodes = self._simulation.nodes
        for node in self._draw.sample(nodes, min(self._faults.stop_points, len(nodes))):
            node.steps_to_crash = self._draw.randint(1, self._faults.stop_within)
            node.will_stop = True
        # If no message is lost, only a crash can keep some of the first ones from arriving.
        if self._faults.waits_for_restart:
            self._plan_crashes(earliest=1)

    def _plan_crashes(self, earliest: int) -> None:
        nodes = self._simulation.nodes
        candidates = [node for node in nodes if node.may_fail and not node.steps_to_crash]
        for node in self._draw.sample(candidates, min(self._faults.crash_points, len(candidates))):
            node.steps_to_crash = self._draw.randint(
                earliest, max(self._faults.crash_within, earliest)
            )
            if not node.steps_to_crash:  # the node has already taken its first step
                self._crash_as_planned(node)

    def start(self) -> None:
        """Put the first fault of each kind in the queue."""
        if not self._faults.waits_for_restart:
            self._plan_crashes(earliest=0)
        self._repeat(self._faults.crash_rate, self._crash)
        self._repeat(self._faults.stop_rate, self._stop)
        self._repeat(self._faults.disk_full_rate, self._fill_disk)
        self._repeat(self._faults.disk_error_rate, self._fail_disk)
        self._repeat(self._faults.pause_rate, self._pause)
        self._repeat(self._faults.partition_rate, self._partition)

    def crash_idle(self) -> None:
        """Crash the nodes that took too few steps to reach their planned crash.

        Call this just before faults cease.
        """
        for node in self._simulation.nodes:
            if (node.steps_to_crash or node.crash_pending) and node.awake and not node.will_stop:
                node.steps_to_crash = 0
                self._simulation.crash(node)

    def heal(self) -> None:
        """End all faults: partitions end, and nodes that are down or paused return."""
        simulation = self._simulation
        self._healed = True
        self.set_cut(frozenset())
        for node in simulation.nodes:
            node.crash_pending = False
            node.disk_full = False
            node.disk_error = False
            node.lag_us = 0
            node.steps_to_crash = 0
            if node.gone:
                if node.up:
                    simulation.crash(node)
                continue
            if node.up and not node.awake and not node.blocked:
                simulation.resume(node)
            elif not node.up and not node.crashing:
                simulation.restart(node)

    def crashed(self, node: SimNode) -> None:
        """Schedule the restart of a node that has crashed, unless it has stopped permanently."""
        if node.gone:
            return
        down_us = 0 if self._healed else self._draw.randint(*self._faults.down_ms) * 1000
        incarnation = node.incarnation

        def restart() -> None:
            # If the incarnation has changed, this restart belongs to an earlier crash.
            if node.incarnation == incarnation and not node.gone:
                self._simulation.restart(node)

        self._queue.after(down_us, restart, not self._healed)

    def _repeat(self, per_second: float, fault: Callable[[], None]) -> None:
        def inject() -> None:
            self._repeat(per_second, fault)
            fault()

        if per_second > 0:
            wait_us = int(self._draw.expovariate(per_second) * 1_000_000)
            self._queue.after(wait_us, inject, fault=True)

    def _victim(self) -> SimNode | None:
        candidates = [n for n in self._simulation.nodes if n.may_fail and n.awake]
        return self._draw.choice(candidates) if candidates else None

    def _crash(self) -> None:
        node = self._victim()
        if node is not None:
            self._crash_now_or_in_step(node)

    def _crash_now_or_in_step(self, node: SimNode) -> None:
        if self._draw.random() < self._faults.mid_step:
            node.crash_pending = True
        else:
            self._simulation.crash(node)

    def _stop(self) -> None:
        candidates = [
            n
            for n in self._simulation.nodes
            if n.awake and self._simulation.fault_budget.may_lose(n)
        ]
        if candidates:
            node = self._draw.choice(candidates)
            self._simulation.fault_budget.lose(node)
            self._crash_now_or_in_step(node)

    def count_step(self, node: SimNode) -> None:
        """Count a step of a node whose crash is planned, and crash it when the time has come."""
        node.steps_to_crash -= 1
        if node.steps_to_crash:
            return
        if not node.will_stop:
            self._crash_as_planned(node)
        elif self._simulation.fault_budget.may_lose(node):
            self._simulation.fault_budget.lose(node)
            node.crash_pending = self._faults.mid_step > 0
            if not node.crash_pending:
                self._queue.fault_first(partial(self.crash_incarnation, node, node.incarnation))

    def _crash_as_planned(self, node: SimNode) -> None:
        """Crash a node within this step or right after it, and perhaps plan its next crash."""
        again = self._draw.randint(0, 1) and self._faults.crash_again
        steps = self._draw.randint(1, self._faults.crash_within)
        node.steps_to_crash = steps if again else 0
        if self._draw.random() < self._faults.mid_step:
            node.crash_pending = True
        else:
            self._queue.fault_first(partial(self.crash_incarnation, node, node.incarnation))

    def crash_incarnation(self, node: SimNode, incarnation: int) -> None:
        """Crash `node`, unless it is down or paused, or has restarted since `incarnation`."""
        if node.awake and node.incarnation == incarnation:
            self._simulation.crash(node)

    def _fill_disk(self) -> None:
        node = self._victim()
        if node is not None:
            node.disk_full = True
            full_us = self._draw.randint(*self._faults.full_ms) * 1000
            self._queue.after(full_us, lambda: setattr(node, "disk_full", False), fault=True)

    def _fail_disk(self) -> None:
        node = self._victim()
        if node is not None:
            node.disk_error = True

    def _pause(self) -> None:
        node = self._victim()
        if node is None:
            return
        node.awake = False
        pause_us = self._draw.randint(*self._faults.pause_ms) * 1000
        self._note(f"{node.me} pauses for {pause_us // 1000} ms, or until all is healed")
        incarnation = node.incarnation

        def resume() -> None:
            if node.incarnation == incarnation:
                self._simulation.resume(node)

        self._queue.after(pause_us, resume, fault=True)

    def _partition(self) -> None:
        shape = self._draw.choice(self._faults.partition_shapes)
        cut = draw_cut(shape, len(self._simulation.nodes), self._draw)
        duration_us = self._draw.randint(*self._faults.partition_ms) * 1000
        if shape is Shape.FLAPPING:
            self._flap(cut, self._queue.now_us + duration_us)
        else:
            self._cut(cut, duration_us)

    def _cut(self, cut: Cut, duration_us: int) -> None:
        self.set_cut(cut)
        self._queue.after(duration_us, lambda: self._heal_partition(cut), fault=True)

    def set_cut(self, cut: Cut) -> None:
        """Cut exactly these links; all others work."""
        if cut != self._simulation.cut:
            names = [node.me for node in self._simulation.nodes]
            self._note(describe_cut(names, cut))
        self._simulation.cut = cut

    def _note(self, text: str) -> None:
        self.notes.append(Note(self._queue.now_us, text))

    def _heal_partition(self, cut: Cut) -> None:
        if self._simulation.cut is cut:  # not the cut of a later partition
            self.set_cut(frozenset())

    def _flap(self, cut: Cut, until_us: int) -> None:
        """Cut and heal the links, over and over; this replaces any other partition."""
        if self._queue.now_us < until_us:
            self._cut(cut, self._draw.randint(*FLAP_MS) * 1000)
            again_us = self._draw.randint(*FLAP_MS) * 2000
            self._queue.after(again_us, lambda: self._flap(cut, until_us), fault=True)
