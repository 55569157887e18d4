"""The model of a world: its local states, messages and steps, each computed once and numbered.

There are many global states but few local steps. So each event is handled once in each local state,
and once more to test that the handler is deterministic, however many global states share it.

No-ops    A delivery, timer or crash that changes nothing and sends nothing is not a move; the
          message stays where it is. On FIFO links it leaves its queue, which is a change.
Crashes   A crash and the restart after it are one move, because a node that is down for a while is
          like a slow one. Messages in flight survive the crash of their receiver. Each number of
          unforced writes that a crash may lose is a separate case.
Stops     If a world has an AtRest property, a node may also never restart. Other properties cannot
          distinguish a stopped node from one that is never scheduled again.
Cuts      A node may crash within a step, when its writes are on disk but its sends and outputs have
          not left. Where a verdict relies on the arrival of all that was sent, those before one of
          its sends may have left. Elsewhere, a message that never left is like one that never
          arrives. On reliable links, a node may also crash after taking a message but before
          handling it.
Clocks    Time passes for all nodes at once, at any point, until it ends. Each clock always runs at
          one of the rates that its drift allows. Timers may expire at any time all the same.
Lies      Any message that a Byzantine process may send can arrive at any time, on any network. It
          does nothing else, and messages to it are lost.
Rounds    In lock-step, all nodes have a timer for each round. A node's timer expires only if no
          message is in flight and no other node with a timer is a round behind.
Failures  A node whose handler raises an error stops permanently, which counts as a violation.
"""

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
    Receive,
    Send,
    Start,
    Timeout,
    TraceEvent,
    World,
)
from quorate.kernel.events import core
from quorate.kernel.formatting import brief
from quorate.kernel.node_state import NodeState, by_role, forces, until_send
from quorate.kernel.process import address, reads_clock, unwrapped
from quorate.workbench.adversary.arbitrary_sender import with_traitors
from quorate.workbench.lint.introspection import has_user_roles, is_user_module
from quorate.workbench.lint.world_warnings import add_output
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
from quorate.workbench.modelcheck.merge_guard import MergeGuard
from quorate.workbench.modelcheck.observer_states import Emitted, Observers
from quorate.workbench.round_trips import round_trips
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
        self.assumes_delivery = False  # whether the model is for the fair runs of `delivers`
        self.timed = tuple(
            index for index, initial in enumerate(self.initials) if reads_clock(initial)
        )
        if self.timed and world.clocks is None:
            timed = self.initials[self.timed[0]].me
            raise UsageError(
                f"checking the Timed actor {timed} requires World.clocks: set it, or use the "
                "simulator"
            )

        self.steps = 0
        self.locals: list[list[LocalState]] = [[] for _ in self.initials]
        # For each process and local state, a number that identifies the outputs so far.
        self.outputs: list[list[int]] = [[] for _ in self.initials]
        self.envelopes: list[Envelope] = []
        self.target: list[int] = []  # by envelope: the index of the process that receives it

        # The guard runs each handler several more times, so only users' code gets it. The test
        # suite applies it to the catalogue.
        has_user_observers = any(is_user_module(type(one).__module__) for one in world.observers)
        self.guard = MergeGuard() if has_user_roles(world) or has_user_observers else None
        self._round_trips = round_trips(world)
        self.observers = Observers(world.observers, self.guard)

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
        self._after_tick: dict[tuple[int, int], int | None] = {}
        self._moves_by_event: dict[tuple[int, int], tuple[tuple[Event, tuple[Move, ...]], ...]] = {}
        self._internal_moves: dict[tuple[int, int], tuple[Move, ...]] = {}
        self._byzantine_moves: dict[tuple[int, int], tuple[Move, ...]] = {}
        self._delivery_moves: dict[tuple[int, int], Move | None] = {}
        self._crash_moves: dict[tuple[int, int], tuple[Move, ...]] = {}
        self._delivery_crash_moves: dict[tuple[int, int], tuple[Move, ...]] = {}

    @property
    def cuts_sends(self) -> bool:
        """Whether a crash between two sends is a case of its own.

        If the network may lose messages, a send that a crash prevents is like one that is never
        delivered, so the crash after the step covers it. That is not so where all that was sent
        arrives: on reliable links, in a state at rest, and in the fair runs of a world with
        `delivers`. There, a coordinator that tells only one participant would go unnoticed.
        """
        return self.reliable or self.stops or self.assumes_delivery

    # The moves that are possible in a local state. Each is computed once, and cached by number.

    def initial_moves(self, process: int) -> tuple[Move, ...]:
        """Return the moves with which a process can start."""
        initial = LocalState(self.initials[process])
        if process in self.traitors:
            return (Move(self.intern(process, initial._replace(up=False)), (), 0, 0, (Start(),)),)

        initials = [initial]
        if process in self.timed and self.world.clocks is not None:
            initials = [
                initial._replace(clock=Clock(0, pace)) for pace in self.world.clocks.paces_ms
            ]
        raw_moves = (
            raw
            for initial in initials
            for raw in self._start_moves(process, initial, Start(), self.crashes)
        )
        return self._numbered(process, None, raw_moves)

    def after_tick(self, process: int, local: int) -> int | None:
        """Return the local state after one tick of the clock, or None once time has ended."""
        key = (process, local)
        if key not in self._after_tick:
            before = self.locals[process][local]
            clocks = self.world.clocks
            after = None
            if before.clock is not None and clocks is not None:
                at_ms, pace_ms = before.clock
                if at_ms < clocks.ticks * pace_ms:
                    clock = Clock(at_ms + pace_ms, pace_ms)
                    after = self.intern(process, before._replace(clock=clock))
            self._after_tick[key] = after
        return self._after_tick[key]

    def moves_by_event(
        self, process: int, local: int
    ) -> tuple[tuple[Event, tuple[Move, ...]], ...]:
        """Return each timeout and choice that can happen in a local state, with its moves.

        Timeouts come first, sorted by name.
        """
        known = self._moves_by_event.get((process, local))
        if known is None:
            before = self.locals[process][local]
            known = self._moves_by_event[process, local] = tuple(
                (event, self._numbered(process, local, (self._step_move(process, before, event),)))
                for event in self._internal_events(before)
            )
        return known

    def internal_moves(self, process: int, local: int) -> tuple[Move, ...]:
        """Return the distinct moves that timeouts and choices can cause in a local state."""
        known = self._internal_moves.get((process, local))
        if known is None:
            found: dict[Any, Move] = {}
            for _, moves in self.moves_by_event(process, local):
                for move in moves:
                    found.setdefault(move[:4], move)
            known = self._internal_moves[process, local] = tuple(found.values())
        return known

    def byzantine_moves(self, process: int, local: int) -> tuple[Move, ...]:
        """Return the moves that messages from Byzantine processes can cause in a local state."""
        known = self._byzantine_moves.get((process, local))
        if known is None:
            before = self.locals[process][local]
            lies = filter(before.takes, self.lies[process])
            raw_moves = (self._step_move(process, before, lie) for lie in lies)
            known = self._byzantine_moves[process, local] = self._numbered(
                process, local, raw_moves
            )
        return known

    def delivery_move(self, envelope: int, local: int) -> Move | None:
        """Return the receiver's move when an envelope is delivered, or None if nothing changes."""
        key = (envelope, local)
        if key not in self._delivery_moves:
            process = self.target[envelope]
            before = self.locals[process][local]
            event = self.delivery_event(envelope)
            found: tuple[Move, ...] = ()
            if before.takes(event):
                raw = self._step_move(process, before, event)
                found = self._numbered(process, None if self.queues else local, (raw,))
            self._delivery_moves[key] = found[0] if found else None
        return self._delivery_moves[key]

    def crash_moves(self, process: int, local: int) -> tuple[Move, ...]:
        """Return the moves for crashes between steps, and within steps that need no message."""
        known = self._crash_moves.get((process, local))
        if known is None:
            before = self.locals[process][local]
            cases = self._crashes_between_steps(before)
            events = (*self._internal_events(before), *self.lies[process])
            moves = self._all_crashes(process, local, before, cases, *events)
            known = self._crash_moves[process, local] = moves
        return known

    def delivery_crash_moves(self, envelope: int, local: int) -> tuple[Move, ...]:
        """Return the moves in which the receiver of `envelope` takes the message and crashes."""
        key = (envelope, local)
        known = self._delivery_crash_moves.get(key)
        if known is None:
            process = self.target[envelope]
            before = self.locals[process][local]
            cases = self._crashes_between_steps(before) if self.reliable else []
            moves = self._all_crashes(process, None, before, cases, self.delivery_event(envelope))
            known = self._delivery_crash_moves[key] = moves
        return known

    # The effect of one event. These work on values, so that traces can use them, too.

    def apply(
        self, process: int, before: LocalState, trace_event: TraceEvent
    ) -> tuple[LocalState, tuple[Effect, ...], list[Envelope]]:
        """Apply an event, and return the new local state, the effects and the messages sent."""
        if isinstance(trace_event, Crash):
            return self._apply_crash(process, before, trace_event)
        after, effects, failure = self._step(process, before.actor, trace_event)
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

    def _apply_crash(
        self, process: int, before: LocalState, crash: Crash
    ) -> tuple[LocalState, tuple[Effect, ...], list[Envelope]]:
        state = before
        outputs = before.outputs
        left: tuple[Effect, ...] = ()
        sent: list[Envelope] = []
        if crash.during is not None:
            state, effects, _ = self.apply(process, before, crash.during)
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

    def _step(
        self, process: int, actor: Actor, event: Event
    ) -> tuple[Actor, tuple[Effect, ...], str]:
        self.steps += 1
        try:
            after, effects, failure = checked_step(actor, event)
        except BaseException as error:  # such as the interruption of a handler that hangs
            error.add_note(f"while {actor!r} handles {brief(core(event))}")
            raise

        if self.guard is not None and not failure:
            may_crash = bool(self.crashes) and self.crashable[process]
            sends_in_order = may_crash and self.cuts_sends
            self.guard.check_step(actor, event, (after, effects), sends_in_order)
        if effects and actor.me in self._round_trips:
            self._round_trips[actor.me].check(effects)
        return after, effects, failure

    # Enumerating the moves, before they are numbered.

    def delivery_event(self, envelope: int) -> Event:
        """Return the event that delivers an envelope."""
        src, to, msg = self.envelopes[envelope]
        return address(self.initials[self.target[envelope]], to, Receive(src, msg))

    def _internal_events(self, local: LocalState) -> list[Event]:
        events = [address(local.actor, role, Timeout(t)) for role, t in local.armed()]
        for role, key, options in local.offers:
            events += [address(local.actor, role, Choice(key, option)) for option in options]
        return [event for event in events if local.takes(event)]

    def _crashes_between_steps(self, local: LocalState) -> list[Crash]:
        return [Crash(forgets=n) for n in range(len(local.unforced) + 1)]

    def _step_move(self, process: int, before: LocalState, event: Event) -> RawMove:
        event = before.dated(event)
        after, effects, sent = self.apply(process, before, event)
        return RawMove((event,), after, sent, self.outputs_of(process, effects), 0)

    def outputs_of(self, process: int, effects: tuple[Effect, ...]) -> Emitted:
        """Return the outputs among effects, each with the role that emitted it."""
        attributed = by_role(self.initials[process].me, effects)
        return tuple((role, effect.output) for role, effect in attributed if type(effect) is Emit)

    def _start_moves(
        self, process: int, before: LocalState, start: Start, budget: int
    ) -> Iterator[RawMove]:
        """Yield the move in which a node starts, and those in which it crashes while starting."""
        yield self._step_move(process, before, start)
        if budget and self.crashable[process]:
            # A crash can interrupt the first step like any other.
            yield from self._crashes_within_step(process, before, start, budget)

    def _crashes_within_step(
        self, process: int, before: LocalState, event: Event, budget: int
    ) -> Iterator[RawMove]:
        """Yield the moves in which a node crashes while it is handling `event`.

        Crashes that have the same result as a crash between two steps are left out. `budget` is the
        number of crashes that are still allowed.
        """
        event = before.dated(event)
        after, effects, _ = self.apply(process, before, event)
        if self.cuts_sends:
            sends = sum(type(unwrapped(effect)) is Send for effect in effects)
            for sent, lost in product(range(sends), range(len(after.unforced) + 1)):
                yield from self.moves_after_crash(process, before, Crash(event, sent, lost), budget)

        # The node may also crash after its forced write, but before its outputs have left.
        new_outputs = self.outputs_of(process, effects)
        number = self.observers.number
        if new_outputs and forces(effects):
            later = self.moves_after_crash(process, after, Crash(), budget)
            heard = {(raw.local, number(new_outputs + raw.emitted), raw.crashes) for raw in later}
            silent = after._replace(outputs=before.outputs)
            for raw in self.moves_after_crash(process, silent, Crash(unheard=1), budget):
                # Often this equals a crash after the step, because the node repeats the output.
                if (raw.local, number(raw.emitted), raw.crashes) not in heard:
                    yield raw._replace(trace_events=(event, *raw.trace_events))

    def moves_after_crash(
        self, process: int, before: LocalState, crash: Crash, budget: int
    ) -> Iterator[RawMove]:
        """Yield the moves in which a node crashes and restarts or, if allowed, stays down."""
        down, effects, sent = self.apply(process, before, crash)
        new_outputs = self.outputs_of(process, effects)
        for trace_events, local, more, emitted, crashes in self._start_moves(
            process, down, Start(recovered=True), budget - 1
        ):
            yield RawMove(
                (crash, *trace_events), local, sent + more, new_outputs + emitted, crashes + 1
            )

        if self.stops:
            # The state of a stopped node no longer matters, so all stops with the same outputs
            # share one state.
            stopped = LocalState(
                self.initials[process], outputs=down.outputs, up=False, clock=down.clock
            )
            yield RawMove((crash,), stopped, sent, new_outputs, 1)

    def is_behind(self, process: int, local: int, rounds: int) -> bool:
        """Return whether a process has ended fewer than `rounds` rounds, and still has a timer."""
        here = self.locals[process][local]
        return bool(here.timers) and here.rounds < rounds

    def _all_crashes(
        self,
        process: int,
        local: int | None,
        before: LocalState,
        cases: list[Crash],
        *events: Event,
    ) -> tuple[Move, ...]:
        if not (before.up and self.crashable[process]):
            return ()
        raw_moves = [
            raw
            for case in cases
            for raw in self.moves_after_crash(process, before, case, self.crashes)
        ]
        for event in filter(before.takes, events):
            raw_moves += self._crashes_within_step(process, before, event, self.crashes)
        return self._numbered(process, local, raw_moves)

    def _numbered(
        self, process: int, local: int | None, raw_moves: Iterable[RawMove]
    ) -> tuple[Move, ...]:
        """Convert raw moves to numbered ones, and drop duplicates and moves without effect."""
        found: dict[Any, Move] = {}
        for trace_events, after, sent, new_outputs, crashes in raw_moves:
            ids = tuple(map(self.envelope, sent))
            number = self.intern(process, after)
            emitted = self.observers.number(new_outputs)
            # A move that changes nothing and sends nothing leads to no new state, so it is left
            # out. An output that the node repeats is not part of its local state, but an observer
            # sees it again: a second, equal response can make a history non-linearizable. So a move
            # with an output for observers stays.
            idle = number == local and not ids
            if not idle or emitted:
                tick = self.lockstep and ends_round(trace_events[0])
                move = Move(number, ids, emitted, crashes, trace_events, idle, tick)
                found.setdefault(move[:4], move)
        return tuple(found.values())

    def intern(self, process: int, state: LocalState) -> int:
        """Return the number of a local state, and assign one if the state is new."""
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
        """Return the number of an envelope, and assign one if the envelope is new."""
        number = self._envelope_ids.get(envelope)
        if number is None:
            number = self._envelope_ids[envelope] = len(self.envelopes)
            self.envelopes.append(envelope)
            self.target.append(self.hosts[envelope[1]])
        return number
