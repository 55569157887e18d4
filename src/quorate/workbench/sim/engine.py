"""The simulation engine: one heap of events in virtual time, with all randomness from one seed.

Each kind of fault has its own random stream, so that a change to one leaves the others alone.
Events are totally ordered by time, then by sequence number, so a seed gives the same run anywhere.
"""

import random
import sys
from collections.abc import Iterable, Mapping
from heapq import heappop, heappush
from typing import Any

from quorate.errors import ProtocolBug, StorageError
from quorate.kernel import (
    Actor,
    By,
    CancelTimer,
    Choice,
    Choose,
    Crash,
    Effect,
    Emit,
    Event,
    Ignore,
    Network,
    NodeId,
    Persist,
    Receive,
    Send,
    SetTimer,
    Start,
    Timeout,
    World,
)
from quorate.kernel.events import At, For
from quorate.kernel.node_state import LEAVING, forces, until_send
from quorate.kernel.process import LOCAL_DELIVERIES_MAX, address, roles_of, unwrapped
from quorate.workbench.adversary.strategy import is_faithful
from quorate.workbench.lint.introspection import error_location
from quorate.workbench.round_trips import round_trips
from quorate.workbench.sim.disk import SimDisk
from quorate.workbench.sim.event_queue import (
    CALL,
    DELIVER,
    FIRE,
    RELEASE,
    Entry,
    EventQueue,
)
from quorate.workbench.sim.fault_budget import FaultBudget
from quorate.workbench.sim.faults import Faults
from quorate.workbench.sim.monitor import Monitor
from quorate.workbench.sim.nemesis import Nemesis
from quorate.workbench.sim.network import Links
from quorate.workbench.sim.node import ENDLESS, SimNode
from quorate.workbench.sim.quiescence import changes_nothing
from quorate.workbench.sim.recorder import TraceRecorder
from quorate.workbench.sim.store_and_forward import ForwardingLinks
from quorate.workbench.sim.topology import FULL
from quorate.workbench.traces.step_descriptions import describe

TIMER_US_MAX = 1 << 200
"""A timeout that keeps doubling is cut off here, so that it still fits into a float."""
CHECK_EVERY = 64  # the most steps between two checks of the properties


class Simulation:
    """One run of a world for one seed.

    Attributes:
        hosts: The node that runs each role.
        cut: The links that a partition has cut, as pairs of node indices.
        draw: The network's source of random numbers.
        fifo: Whether each link delivers in order, both during the faults and after them.
    """

    def __init__(self, world: World, seed: int, faults: Faults, tracing: bool = False) -> None:
        self.faults = faults
        self._network = world.network
        declared = world.network in (Network.FIFO, Network.ROUNDS)
        self.fifo = declared if faults.fifo is None else faults.fifo
        self.queue = EventQueue()
        self.deliveries = 0
        self.steps = 0
        self.steps_max = sys.maxsize
        self.lost = 0  # messages that were dropped, or lost in a crash
        self._lost_to_stopped = 0  # the part of `lost` that is due to stopped nodes

        self.monitor = Monitor(world, self._roles)
        self.nodes = [SimNode(i, p, world.may_crash(p)) for i, p in enumerate(world.processes)]
        self.hosts = {name: self.nodes[i] for name, i in world.hosts().items()}
        self.fault_budget = FaultBudget(world, faults)
        self.cut: frozenset[tuple[int, int]] = frozenset()
        self.recorder = TraceRecorder(tracing)
        self._receive = self.recorder.receive if tracing else Receive

        self._disk_draw = random.Random(f"{seed}/disk")
        self._schedule_draw = random.Random(f"{seed}/schedule")
        self.draw = random.Random(f"{seed}/network").random
        self.links = (Links if faults.topology == FULL else ForwardingLinks)(self, self.draw)
        self._set_network(faults)

        self._may_crash = faults.crashes or faults.damages or tracing  # a scenario may crash nodes
        # Without crashes or slow disks, a step needs no record of what it wrote.
        self._skips_write_tracking = not (faults.disk_us or self._may_crash)
        verified = round_trips(world)
        for node in self.nodes:
            if node.me in verified:
                node.verify_values(verified[node.me])
            elif self._skips_write_tracking:
                node.log_nothing()
            if faults.damages:
                node.disk = SimDisk(node.initial, faults, self._disk_draw)

        self.nemesis = Nemesis(self, random.Random(f"{seed}/faults"))

    def _set_network(self, faults: Faults) -> None:
        self.links.set(faults)
        self.delay_min, most = faults.delay_us
        self.delay_span = most - self.delay_min + 1
        self._strobe_us = faults.strobe_ms * 1000

    @property
    def now_us(self) -> int:
        """The virtual time."""
        return self.queue.now_us

    def _roles(self) -> Mapping[NodeId, Actor]:
        return {
            role.me: role
            for node in self.nodes
            if (node.up or not node.gone) and is_faithful(node.actor)
            for role in roles_of(node.actor if node.up and not node.unheard else node.visible)
        }

    def at_rest(self) -> bool:
        """Return whether nothing more can change, and no lost message could have changed anything.

        Byzantine nodes are ignored, because they can always send another message.
        """
        if self.lost > self._lost_to_stopped:
            return False
        if any(entry[2] not in (DELIVER, FIRE) for entry in self.queue.heap):
            return False
        ahead = [(node, event) for _, _, kind, node, event in self.queue.heap if kind == DELIVER]
        faithful = [node for node in self.nodes if is_faithful(node.actor)]
        return changes_nothing(ahead, faithful, self.hosts, self.monitor.global_state().emitted)

    # Running.

    def start(self) -> None:
        """Start every node, and schedule the faults."""
        self.nemesis.plan()
        for node in self.nodes:
            self._step(node, Start())
        self.monitor.check_all()
        for node in self.nodes:
            self.drain(node)
        self.nemesis.start()

    def run(self, until_us: int, steps_max: int) -> None:
        """Run until a virtual time, a number of steps, or a violation."""
        more = True
        while more and self.monitor.violated is None and self.steps < steps_max:
            more = self._run_steps(until_us, min(steps_max, self.steps + CHECK_EVERY))
            self.monitor.check_state()

    def _run_steps(self, until_us: int, steps_max: int) -> bool:
        """Run some steps. Returns False if nothing is left to do until `until_us`."""
        queue = self.queue
        heap = queue.heap
        while heap and self.steps < steps_max and self.monitor.violated is None:
            if heap[0][0] > until_us:
                queue.now_us = until_us
                return False
            entry = heappop(heap)
            queue.now_us = entry[0]
            self.dispatch(entry)
        return bool(heap)

    def dispatch(self, entry: Entry) -> None:
        """Handle one entry of the heap. While a node is paused, its entries wait."""
        _, number, kind, node, what = entry
        if kind >= CALL:
            node()
        elif kind == FIRE and (later := node.postponed(what, number)) is not None:
            heappush(self.queue.heap, (later[0], later[1], FIRE, node, what))
        elif node.up and not node.awake:
            node.backlog.append(entry)
        elif kind == DELIVER:
            if node.up:
                self.deliveries += 1
                self.take(node, what)
            elif self.faults.waits_for_restart and not (node.gone or node.loses_next):
                node.backlog.append(entry)
            else:
                node.loses_next = False
                self.lost += 1
                self._lost_to_stopped += node.gone
                self.recorder.lose(node.me, what)
        elif kind == RELEASE:
            incarnation, effects, sender, after = what
            if node.incarnation == incarnation:
                self.recorder.sender = sender
                node.settle(self.queue.now_us)
                node.unheard -= 1
                node.visible = after
                self.monitor.unsettled.discard(node.me)
                self._emit(node, effects)
                if self.monitor.due or self.monitor.reads_states:
                    self.monitor.check_state()
                self.drain(node)
        elif node.timers.get(what, (0, 0))[1] == number:
            del node.timers[what]
            role, timer = what
            self.take(node, address(node.initial, role, Timeout(timer)))

    def resume(self, node: SimNode) -> None:
        """Wake a paused node: it handles everything that arrived in the meantime, in order."""
        missed = node.backlog
        node.backlog = []
        node.awake = True
        self.drain(node)
        for entry in missed:
            self.dispatch(entry)  # a timer may have been cancelled by what was handled first

    def heal(self) -> None:
        """End all faults: links have bounded delays, and nodes that are down or paused return."""
        self._set_network(self.faults.healed())
        latest_us = self.queue.now_us + self.faults.delay_us[1]
        self.queue.end_faults(latest_us)
        self.links.cap_arrival_times(latest_us)
        self.nemesis.heal()

    # Steps.

    def take(self, node: SimNode, event: Event) -> None:
        """Handle one event of a node, and then the messages that the node has sent to itself."""
        self._step(node, event)
        if node.local:
            self.drain(node)

    def drain(self, node: SimNode) -> None:
        """Let a node handle the messages that it has sent itself."""
        local = node.local
        for _ in range(LOCAL_DELIVERIES_MAX):
            if not local or not node.awake or self.steps >= self.steps_max:
                return
            self._step(node, local.popleft())
        self.monitor.fail(node.me, ProtocolBug(ENDLESS))

    def _step(self, node: SimNode, event: Event) -> None:
        """Run the handler for one event, carry out its effects, and check the properties."""
        self.steps += 1
        if node.timed:
            event = At(node.clock_ms(self.queue.now_us), event)

        before = node.actor
        try:
            node.actor, effects = node.handle(before, event)
        except Exception as error:
            self.monitor.fail(node.me, error)
            self.recorder.record(
                self.queue.now_us,
                node.me,
                event,
                (),
                f"{node.me} raised {error!r}{error_location(error)}",
            )
            return

        if self._skips_write_tracking:
            if effects:
                self._emit(node, effects)
        else:
            self._finish_step(node, before, event, effects)

        if node.up and not node.unheard:
            self.monitor.unsettled.discard(node.me)
        if self.monitor.due or (self.monitor.reads_states and node.actor != before):
            self.monitor.check_state()

    def _finish_step(
        self, node: SimNode, before: Actor, event: Event, effects: tuple[Effect, ...]
    ) -> None:
        """Finish a step that needs extra work for tracing, crashes or a slow disk.

        This tracks the step's disk writes, injects any pending crash, and records the step. Sends
        and outputs leave the node only once its forced writes are on disk.
        """
        forced = node.write(before, effects) if self._may_crash else forces(effects)
        if forced and self._may_crash:
            node.durable_us.append(self.queue.now_us)
        if effects and node.disk is not None:
            node.disk.note(effects)

        if node.steps_to_crash:
            self.nemesis.count_step(node)
        if node.crash_pending and self._crash_in_step(node, event, effects):
            return

        if self.recorder.enabled:
            line = describe(before, event, node.actor, effects)
            self.recorder.record(self.queue.now_us, node.me, event, effects, line)

        if forced and (node.disk_full or node.disk_error):
            # A failed fsync crashes the node. On a full disk, the write is certainly lost.
            node.unheard += 1
            node.durable_us[-1] = self.queue.now_us + 1
            return self.crash(node, undone_min=int(node.disk_full))

        if forced and self.faults.disk_us:
            node.held_until = max(node.held_until, self.queue.now_us) + self.faults.disk_us
            if self._may_crash:
                node.durable_us[-1] = node.held_until
        elif forced:
            node.settle(self.queue.now_us)

        if not node.unheard and node.held_until <= self.queue.now_us:
            self._emit(node, effects)
            node.visible = node.actor
            return

        # Sends and outputs wait for the fsync; timers take effect at once.
        leaving = tuple(e for e in effects if type(unwrapped(e)) in LEAVING)
        node.unheard += 1
        what = (node.incarnation, leaving, self.recorder.sender, node.actor)
        self.queue.push(node.held_until, RELEASE, node, what)
        self._emit(node, tuple(e for e in effects if type(unwrapped(e)) not in LEAVING))

    def _emit(self, node: SimNode, effects: Iterable[Any], role: NodeId | None = None) -> None:
        """Carry out the effects of a node's step, such as sends, outputs and timers.

        The loop tests for sends first, because they account for most of the running time.
        """
        queue = self.queue
        src = role or node.me
        msg = None
        for effect in effects:
            kind = type(effect)
            if kind is Send:
                target = self.hosts.get(effect.to)
                if target is None:
                    self.apply_local_effect(node, src, effect)
                    continue
                if effect.msg is not msg:  # all receivers of a broadcast share one value
                    msg = effect.msg
                    received = self._receive(src, msg)
                event = received if target.plain else For(effect.to, received)
                if target is node:
                    node.local.append(event)
                elif self.cut or not self.links.open:
                    self.links.send(node, target, event)
                else:
                    delay_us = self.delay_min + int(self.draw() * self.delay_span)
                    entry = (queue.now_us + delay_us, queue.number(), DELIVER, target, event)
                    heappush(queue.heap, entry)
            elif kind is Emit:
                self.monitor.output(src, effect.output)
            elif kind is By:
                self._emit(node, (effect.effect,), effect.role)
            elif kind is not Persist and kind is not Ignore:
                self.apply_local_effect(node, src, effect)

    def apply_local_effect(self, node: SimNode, role: NodeId, effect: Effect) -> None:
        """Carry out an effect that does not leave the node, such as setting a timer."""
        if type(effect) is SetTimer:
            least, most = effect.after_ms
            after_us = least * 1000 + int(
                self._schedule_draw.random() * ((most - least) * 1000 + 1)
            )
            at = (
                self.queue.now_us + int(min(after_us, TIMER_US_MAX) / node.clock_rate) + node.lag_us
            )
            if self._strobe_us:
                at += -at % self._strobe_us
            timer = (role, effect.timer)
            due = (at, self.queue.number())
            if node.arm(timer, due):
                heappush(self.queue.heap, (*due, FIRE, node, timer))
        elif type(effect) is CancelTimer:
            node.timers.pop((role, effect.timer), None)
        elif type(effect) is Choose:
            picked = Choice(effect.key, self._schedule_draw.choice(effect.options))
            node.local.append(address(node.initial, role, picked))
        else:
            node.perform(role, effect)

    # Crashes.

    def _crash_in_step(self, node: SimNode, event: Event, effects: tuple[Effect, ...]) -> bool:
        """Inject the node's pending crash during this step's disk writes, or between its sends.

        Returns True if the crash happens between the sends. This method then carries out the
        effects that precede the crash, and the caller must not carry out any.
        """
        sends = sum(type(unwrapped(effect)) is Send for effect in effects)
        wait_us = max(node.held_until - self.queue.now_us, 0)
        if forces(effects):
            wait_us += self.faults.disk_us

        if wait_us and self._disk_draw.random() < 0.5:
            incarnation = node.incarnation
            node.crash_pending = False
            sooner_us = int(self._disk_draw.random() * wait_us)
            self.queue.after(
                sooner_us, lambda: self.nemesis.crash_incarnation(node, incarnation), fault=True
            )
            return False

        if not sends or (node.unheard and not wait_us):
            return False  # sends of earlier steps have not left yet

        node.crash_pending = False
        node.up = False
        node.awake = False
        node.crashing = True
        node.timers.clear()
        sent = self._disk_draw.randrange(sends)

        def crash_amid_sends() -> None:
            self.recorder.sender = len(self.recorder.records)  # the crash is recorded next
            left = until_send(effects, sent)
            self.monitor.cut_short(node.me, left)
            self._emit(node, left)
            self.crash(node, event, sent)

        if wait_us:
            self.queue.after(wait_us, crash_amid_sends)
        else:
            crash_amid_sends()
        return True

    def crash(
        self, node: SimNode, during: Event | None = None, sent: int = 0, undone_min: int = 0
    ) -> None:
        """Crash a node, which loses its volatile state and perhaps its latest writes."""
        node.settle(self.queue.now_us)
        if node.up and not node.unheard:
            node.visible = node.actor
        undone = self._disk_draw.randint(undone_min, len(node.undurable))
        losable = node.losable(undone)
        kept = self._disk_draw.randrange(losable + 1)
        event = Crash(during, sent, losable - kept, undone, node.unheard)
        node.actor = self._recovered(node, undone, kept)

        node.up = False
        node.awake = False
        node.disk_error = False
        node.incarnation += 1

        self.lost += 1  # the node may have been about to send or receive a message
        self._lost_to_stopped += node.gone
        for _, _, kind, _, what in node.backlog:
            if kind == DELIVER:
                self.recorder.lose(node.me, what)
        node.forget()
        if self.faults.waits_for_restart and during is None and self._network is not Network.SET:
            node.loses_next = self._disk_draw.random() < 0.5

        if node.gone:
            self.monitor.unsettled.discard(node.me)
        self.links.crashed(node)
        line = describe(node.actor, event, node.actor, ())
        self.recorder.record(self.queue.now_us, node.me, event, (), line)
        self.nemesis.crashed(node)
        if self.monitor.due or self.monitor.reads_states:
            self.monitor.check_state()

    def _recovered(self, node: SimNode, undone: int, kept: int) -> Actor:
        """Return the actor that a crashed node will recover from its disk when it restarts.

        The crash undid `undone` forced writes, and `kept` unforced writes survived. If the log is
        too damaged to trust, the node is marked as permanently lost.
        """
        image = node.remains(undone, node.losable(undone) - kept)
        if node.disk is None:
            return image
        try:
            found = node.disk.recover(undone, kept, self.fault_budget.may_lose(node))
        except StorageError:
            self.fault_budget.lose(node)
            return image
        if self.faults.checksums and found != image:
            self.monitor.fail(
                node.me, ProtocolBug("the recovered log differs from the log that was written")
            )
        return found

    def restart(self, node: SimNode) -> None:
        """Restart a node that is down, with the state on its disk."""
        if not node.up:
            node.up = True
            node.awake = True
            self.monitor.due = True  # the state may be new even if this step changes nothing
            missed = node.backlog
            node.backlog = []
            self.take(node, Start(recovered=True))
            for entry in missed:
                self.dispatch(entry)
