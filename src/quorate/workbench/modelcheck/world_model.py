"""The model of a world: its local states, messages and steps, each computed once and numbered.

There are many global states but few local steps. So each event is handled once in each local state,
and once more to test that the handler is deterministic, however many global states share it.

No-ops    A delivery, timer or crash that changes nothing and sends nothing is not a move; the
          message stays where it is. On FIFO links it leaves its queue, which is a change.
Crashes   A crash and the restart after it are one move, because a node that is down for a while is
          like a slow one. Messages in flight survive the crash of their receiver. Each number of
          unforced writes that a crash may lose is a separate case.
Stops     If a world has an AtRest property, a node may also crash for good. Other properties cannot
          distinguish a stopped node from one that is never scheduled again.
Cuts      A node may crash within a step, when its writes are on disk but its sends and outputs have
          not left. On reliable links, and where nodes may stop, those before one of its sends may
          have left. Elsewhere, a message that never left is like one that never arrives. On
          reliable links, a node may also crash after taking a message but before handling it.
Clocks    Time passes for all nodes at once, at any point, until it ends. Each clock always runs at
          one of the rates that its drift allows. Timers may expire at any time all the same.
Lies      Any message that a Byzantine process may send can arrive at any time, on any network. It
          does nothing else, and messages to it are lost.
Rounds    In lock-step, all nodes have a timer for each round. A node's timer expires only if no
          message is in flight and no other node with a timer is a round behind.
Failures  A node whose handler raises an error stops for good, which counts as a violation.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from itertools import product
from typing import Any

from quorate.errors import UsageError
from quorate.kernel import (
    Actor,
    Choice,
    Crash,
    Effect,
    Emit,
    Event,
    Kind,
    Network,
    NodeState,
    Receive,
    Send,
    Start,
    Timed,
    Timeout,
    TraceEvent,
    World,
    address,
    by_role,
    core,
    forces,
    roles_of,
    until_send,
    unwrapped,
)
from quorate.workbench.adversary.traitor import with_traitors
from quorate.workbench.lint.rules import add_output
from quorate.workbench.modelcheck.local_state import (
    Clock,
    Envelope,
    LocalState,
    Move,
    Outputs,
    RawMove,
    checked_step,
    ends_round,
)
from quorate.workbench.modelcheck.observer_states import Emitted, Observers
from quorate.workbench.traces.step_descriptions import role_of


class Model:
    """A world's processes, envelopes and moves. Independent of any search."""

    def __init__(self, world: World, network: Network, crashes: int) -> None:
        world = with_traitors(world)
        self.world = world
        self.network = network
        self.crashes = crashes
        self.initials = world.processes
        hosts = world.hosts()
        self.traitors = {hosts[name] for name in world.byzantine}
        self.crashable = [
            world.may_crash(initial) and index not in self.traitors
            for index, initial in enumerate(self.initials)
        ]
        self.lockstep = network is Network.ROUNDS
        self.queues = network is Network.FIFO or self.lockstep
        self.reliable = network is not Network.SET
        self.stops = any(prop.kind is Kind.AT_REST for prop in world.properties)
        self.timed = tuple(
            index
            for index, initial in enumerate(self.initials)
            if any(isinstance(role, Timed) for role in roles_of(initial))
        )
        if self.timed and world.clocks is None:
            timed = self.initials[self.timed[0]].me
            raise UsageError(f"{timed} is Timed, but this world has no clocks: simulate it")
        self.steps = 0
        self.locals: list[list[LocalState]] = [[] for _ in self.initials]
        # By process and local state: the number of its outputs.
        self.outputs: list[list[int]] = [[] for _ in self.initials]
        self.envelopes: list[Envelope] = []
        self.target: list[int] = []  # by envelope: the index of the process that receives it
        self.observers = Observers(world.observers)
        self.hosts = {role: index for role, index in hosts.items() if index not in self.traitors}
        # By process: the messages that it may get from Byzantine ones.
        self.lies: list[list[Event]] = [[] for _ in self.initials]
        for src, universe in world.byzantine.items():
            for to, msg in universe:
                if to in self.hosts:
                    index = self.hosts[to]
                    self.lies[index].append(address(self.initials[index], to, Receive(src, msg)))
        self._local_ids: list[dict[LocalState, int]] = [{} for _ in self.initials]
        self._output_ids: list[dict[Any, int]] = [{} for _ in self.initials]
        self._envelope_ids: dict[Envelope, int] = {}
        self._later: dict[tuple[int, int], int | None] = {}
        self._each: dict[tuple[int, int], tuple[tuple[Event, tuple[Move, ...]], ...]] = {}
        self._own: dict[tuple[int, int], tuple[Move, ...]] = {}
        self._hear: dict[tuple[int, int], tuple[Move, ...]] = {}
        self._taken: dict[tuple[int, int], Move | None] = {}
        self._crash: dict[tuple[int, int], tuple[Move, ...]] = {}
        self._crash_taking: dict[tuple[int, int], tuple[Move, ...]] = {}

    # What may happen, by number.

    def starts(self, process: int) -> tuple[Move, ...]:
        """The ways in which a process can begin."""
        initial = LocalState(self.initials[process])
        if process in self.traitors:
            return (Move(self.intern(process, initial._replace(up=False)), (), 0, 0, (Start(),)),)
        initials = [initial]
        if process in self.timed and self.world.clocks is not None:
            initials = [
                initial._replace(clock=Clock(0, pace)) for pace in self.world.clocks.paces_ms
            ]
        ways = (
            way for each in initials for way in self._begin(process, each, Start(), self.crashes)
        )
        return self._moves(process, None, ways)

    def later(self, process: int, local: int) -> int | None:
        """The local state of a process with a clock after a tick; None once time has ended."""
        key = (process, local)
        if key not in self._later:
            before = self.locals[process][local]
            clocks = self.world.clocks
            after = None
            if before.clock is not None and clocks is not None:
                at_ms, pace_ms = before.clock
                if at_ms < clocks.ticks * pace_ms:
                    clock = Clock(at_ms + pace_ms, pace_ms)
                    after = self.intern(process, before._replace(clock=clock))
            self._later[key] = after
        return self._later[key]

    def each(self, process: int, local: int) -> tuple[tuple[Event, tuple[Move, ...]], ...]:
        """What a process may do by itself, for each event: timers, by name, then choices."""
        known = self._each.get((process, local))
        if known is None:
            before = self.locals[process][local]
            known = self._each[process, local] = tuple(
                (event, self._moves(process, local, (self._step_way(process, before, event),)))
                for event in self._events(before)
            )
        return known

    def own(self, process: int, local: int) -> tuple[Move, ...]:
        """The same moves, without duplicates from different events."""
        known = self._own.get((process, local))
        if known is None:
            found: dict[Any, Move] = {}
            for _, moves in self.each(process, local):
                for move in moves:
                    found.setdefault(move[:4], move)
            known = self._own[process, local] = tuple(found.values())
        return known

    def hear(self, process: int, local: int) -> tuple[Move, ...]:
        """The moves of a process that messages from Byzantine ones can cause."""
        known = self._hear.get((process, local))
        if known is None:
            before = self.locals[process][local]
            lies = filter(before.takes, self.lies[process])
            ways = (self._step_way(process, before, lie) for lie in lies)
            known = self._hear[process, local] = self._moves(process, local, ways)
        return known

    def take(self, envelope: int, local: int) -> Move | None:
        """The move of the receiver when an envelope is delivered; None if nothing changes."""
        key = (envelope, local)
        if key not in self._taken:
            process = self.target[envelope]
            before = self.locals[process][local]
            event = self.arrival(envelope)
            found: tuple[Move, ...] = ()
            if before.takes(event):
                way = self._step_way(process, before, event)
                found = self._moves(process, None if self.queues else local, (way,))
            self._taken[key] = found[0] if found else None
        return self._taken[key]

    def crash(self, process: int, local: int) -> tuple[Move, ...]:
        """The moves for crashes between steps, and within steps that need no message."""
        known = self._crash.get((process, local))
        if known is None:
            before = self.locals[process][local]
            cases = self._between(before)
            events = (*self._events(before), *self.lies[process])
            moves = self._crashes(process, local, before, cases, *events)
            known = self._crash[process, local] = moves
        return known

    def crash_taking(self, envelope: int, local: int) -> tuple[Move, ...]:
        """The moves for crashes that take an envelope off its link."""
        key = (envelope, local)
        known = self._crash_taking.get(key)
        if known is None:
            process = self.target[envelope]
            before = self.locals[process][local]
            cases = self._between(before) if self.reliable else []
            moves = self._crashes(process, None, before, cases, self.arrival(envelope))
            known = self._crash_taking[key] = moves
        return known

    # What happens, by value.

    def happen(
        self, process: int, before: LocalState, trace_event: TraceEvent
    ) -> tuple[LocalState, tuple[Effect, ...], list[Envelope]]:
        """A process after an event, with the effects that left it and the messages it sent."""
        if isinstance(trace_event, Crash):
            return self._down(process, before, trace_event)
        after, effects, failure = self._step(before.actor, trace_event)
        if failure:
            dead = LocalState(after, outputs=before.outputs, up=False, failure=failure)
            return dead._replace(clock=before.clock), (), []
        node = self._node(process, before)
        inner = core(trace_event)
        node.use(role_of(trace_event, before.actor.me), inner)
        node.actor = after
        if self.crashes and self.crashable[process]:  # otherwise it makes no difference
            node.write(before.actor, effects)
        outputs, sent = self._perform(node, before.outputs, effects)
        local = LocalState(
            after,
            frozenset(node.timers),
            tuple((*asked, node.choices[asked]) for asked in sorted(node.choices)),
            outputs,
            node.unforced,
            rounds=before.rounds + (self.lockstep and type(inner) is Timeout),
            clock=before.clock,
        )
        return local, effects, sent

    def _down(
        self, process: int, before: LocalState, crash: Crash
    ) -> tuple[LocalState, tuple[Effect, ...], list[Envelope]]:
        state = before
        outputs = before.outputs
        left: tuple[Effect, ...] = ()
        sent: list[Envelope] = []
        if crash.during is not None:
            state, effects, _ = self.happen(process, before, crash.during)
            left = until_send(effects, crash.sent)
            outputs, sent = self._perform(self._node(process, before), outputs, left)
        actor = self._node(process, state).remains(0, crash.forgets)
        return LocalState(actor, outputs=outputs, up=False, clock=before.clock), left, sent

    def _node(self, process: int, local: LocalState) -> NodeState:
        node = NodeState(self.initials[process])
        node.actor = local.actor
        node.unforced = local.unforced
        node.timers = dict.fromkeys(local.timers)
        node.choices = {(role, key): options for role, key, options in local.offers}
        return node

    def _perform(
        self, node: NodeState, outputs: Outputs, effects: tuple[Effect, ...]
    ) -> tuple[Outputs, list[Envelope]]:
        """Carry out effects. Returns all outputs of the node so far, and the messages it sends."""
        sent = []
        for role, effect in by_role(node.initial.me, effects):
            if type(effect) is Send and effect.to in self.hosts:
                sent.append((role, effect.to, effect.msg))
            elif type(effect) is not Emit:
                node.perform(role, effect)
            else:
                outputs = add_output(self.world, outputs, (role, effect.output))
        return outputs, sent

    def _step(self, actor: Actor, event: Event) -> tuple[Actor, tuple[Effect, ...], str]:
        self.steps += 1
        return checked_step(actor, event)

    # Ways to go on.

    def arrival(self, envelope: int) -> Event:
        """The event that delivers an envelope."""
        src, to, msg = self.envelopes[envelope]
        return address(self.initials[self.target[envelope]], to, Receive(src, msg))

    def _events(self, local: LocalState) -> list[Event]:
        events = [address(local.actor, role, Timeout(t)) for role, t in local.armed()]
        for role, key, options in local.offers:
            events += [address(local.actor, role, Choice(key, option)) for option in options]
        return [event for event in events if local.takes(event)]

    def _between(self, local: LocalState) -> list[Crash]:
        return [Crash(forgets=n) for n in range(len(local.unforced) + 1)]

    def _step_way(self, process: int, before: LocalState, event: Event) -> RawMove:
        event = before.dated(event)
        after, effects, sent = self.happen(process, before, event)
        return RawMove((event,), after, sent, self.said(process, effects), 0)

    def said(self, process: int, effects: tuple[Effect, ...]) -> Emitted:
        """The outputs among effects, each with the role that emitted it."""
        each = by_role(self.initials[process].me, effects)
        return tuple((role, effect.output) for role, effect in each if type(effect) is Emit)

    def _begin(
        self, process: int, before: LocalState, start: Start, budget: int
    ) -> Iterator[RawMove]:
        """A node starts, and may crash in its first step."""
        yield self._step_way(process, before, start)
        if budget and self.crashable[process]:
            # Its first step can be cut short like any other.
            yield from self._within(process, before, start, budget)

    def _within(
        self, process: int, before: LocalState, event: Event, budget: int
    ) -> Iterator[RawMove]:
        """A node crashes within a step, with results that a crash between steps does not have."""
        event = before.dated(event)
        after, effects, _ = self.happen(process, before, event)
        if self.reliable or self.stops:
            sends = sum(type(unwrapped(effect)) is Send for effect in effects)
            for sent, lost in product(range(sends), range(len(after.unforced) + 1)):
                yield from self._end(process, before, Crash(event, sent, lost), budget)
        said = self.said(process, effects)
        number = self.observers.number
        if said and forces(effects):
            later = self._end(process, after, Crash(), budget)
            heard = {(way.local, number(said + way.emitted), way.crashes) for way in later}
            silent = after._replace(outputs=before.outputs)
            for way in self._end(process, silent, Crash(unheard=1), budget):
                # Often this equals a crash after the step, because the node repeats the output.
                if (way.local, number(way.emitted), way.crashes) not in heard:
                    yield way._replace(trace_events=(event, *way.trace_events))

    def _end(
        self, process: int, before: LocalState, crash: Crash, budget: int
    ) -> Iterator[RawMove]:
        """A node crashes, and restarts; or it stops for good, if nodes may do so."""
        down, effects, sent = self.happen(process, before, crash)
        said = self.said(process, effects)
        for trace_events, local, more, emitted, crashes in self._begin(
            process, down, Start(recovered=True), budget - 1
        ):
            yield RawMove((crash, *trace_events), local, sent + more, said + emitted, crashes + 1)
        if self.stops:
            # Its state no longer matters, so all stops with the same outputs share one state.
            stopped = LocalState(
                self.initials[process], outputs=down.outputs, up=False, clock=down.clock
            )
            yield RawMove((crash,), stopped, sent, said, 1)

    def is_behind(self, process: int, local: int, rounds: int) -> bool:
        """Whether a process has completed fewer rounds, in lock-step, and has one to complete."""
        here = self.locals[process][local]
        return bool(here.timers) and here.rounds < rounds

    def _crashes(
        self,
        process: int,
        local: int | None,
        before: LocalState,
        cases: list[Crash],
        *events: Event,
    ) -> tuple[Move, ...]:
        if not (before.up and self.crashable[process]):
            return ()
        ways = [way for case in cases for way in self._end(process, before, case, self.crashes)]
        for event in filter(before.takes, events):
            ways += self._within(process, before, event, self.crashes)
        return self._moves(process, local, ways)

    def _moves(self, process: int, local: int | None, ways: Iterable[RawMove]) -> tuple[Move, ...]:
        """Numbered moves, without duplicates and without those that leave `local` unchanged."""
        found: dict[Any, Move] = {}
        for trace_events, after, sent, said, crashes in ways:
            ids = tuple(map(self.envelope, sent))
            number = self.intern(process, after)
            emitted = self.observers.number(said)
            idle = number == local and not ids
            if not idle or emitted:
                tick = self.lockstep and ends_round(trace_events[0])
                move = Move(number, ids, emitted, crashes, trace_events, idle, tick)
                found.setdefault(move[:4], move)
        return tuple(found.values())

    def intern(self, process: int, state: LocalState) -> int:
        """The number of a local state."""
        ids = self._local_ids[process]
        number = ids.get(state)
        if number is None:
            number = ids[state] = len(ids)
            self.locals[process].append(state)
            known = self._output_ids[process]
            self.outputs[process].append(
                known.setdefault((state.outputs, state.failure), len(known))
            )
        return number

    def envelope(self, envelope: Envelope) -> int:
        """The number of an envelope."""
        number = self._envelope_ids.get(envelope)
        if number is None:
            number = self._envelope_ids[envelope] = len(self.envelopes)
            self.envelopes.append(envelope)
            self.target.append(self.hosts[envelope[1]])
        return number
