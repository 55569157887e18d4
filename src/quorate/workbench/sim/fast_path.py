"""The simulator's fast path: messages between plain nodes that can only be delayed.

It does the work of `Simulation.dispatch`, `_step` and `_emit` in one loop over local names. This
saves three calls and a dozen look-ups for each delivery, a third of its cost.
"""

from __future__ import annotations

from heapq import heappop, heappush

from quorate.errors import ProtocolBug
from quorate.kernel import Emit, Ignore, Receive, Send
from quorate.kernel.process import LOCAL_DELIVERIES_MAX
from quorate.workbench.sim.engine_interface import Engine
from quorate.workbench.sim.event_queue import DELIVER
from quorate.workbench.sim.node import ENDLESS


def calm_steps(sim: Engine, until_us: int, steps_max: int) -> bool:
    """Run some steps while the simulation is calm. Returns False if nothing is left to do."""
    queue = sim.queue
    heap = queue.heap
    hosts = sim.hosts
    number = queue.number
    monitor = sim.monitor
    output = sim.monitor.output
    draw = sim.draw
    delay_min = sim.delay_min
    delay_span = sim.delay_span
    while heap and sim.steps < steps_max and monitor.violated is None:
        if heap[0][0] > until_us:
            queue.now_us = until_us
            return False
        entry = heappop(heap)
        queue.now_us, _, kind, node, event = entry
        if kind != DELIVER or not node.awake:
            sim.dispatch(entry)
            if not sim.calm:
                return True
            continue
        sim.deliveries += 1
        me = node.me
        local = node.local
        while True:
            sim.steps += 1
            try:
                node.actor, effects = node.handle(node.actor, event)
            except Exception as error:
                monitor.fail(me, error)
                return True
            msg = None
            for effect in effects:
                if type(effect) is Send and (target := hosts.get(effect.to)) is not None:
                    if effect.msg is not msg:  # all receivers of a broadcast share one value
                        msg = effect.msg
                        event = Receive(me, msg)
                    if target is node:
                        local.append(event)
                    else:
                        at_us = queue.now_us + delay_min + int(draw() * delay_span)
                        heappush(heap, (at_us, number(), DELIVER, target, event))
                elif type(effect) is Emit:
                    output(me, effect.output)
                elif type(effect) is not Ignore:
                    sim.do(node, me, effect)
            if monitor.due:
                monitor.check_state()
                sim.drain(node)
                return True
            if not local:
                break
            if sim.steps > steps_max + LOCAL_DELIVERIES_MAX:
                monitor.fail(me, ProtocolBug(ENDLESS))
                return True
            event = local.popleft()
    return bool(heap)
