"""A simple search that serves as a reference. It is too slow for other purposes."""

from collections.abc import Iterator
from itertools import product
from typing import Any, NamedTuple

from quorate.kernel import (
    Actor,
    At,
    By,
    CancelTimer,
    Effect,
    Emit,
    Event,
    Network,
    Receive,
    Send,
    SetTimer,
    Start,
    Timed,
    Timeout,
    World,
)
from quorate.kernel.process import address, unwrapped

Flight = tuple[tuple[str, str, Any], ...]
"""Messages in flight: for sets and multisets sorted in some fixed way, for queues by age."""

AGAIN = Start(recovered=True)


class Node(NamedTuple):
    actor: Actor
    timers: frozenset[tuple[str, str]] = frozenset()
    outputs: tuple[Any, ...] = ()  # in order, without repetitions; a crash does not undo them
    rounds: int = 0  # in lock-step only
    pace_ms: int = 0  # of a Timed actor's clock


class Global(NamedTuple):
    nodes: tuple[Node, ...]
    flight: Flight
    crashes: int = 0
    ticks: int = 0


class Naive:
    """The successors of each state, compared by value."""

    def __init__(self, world: World, network: Network) -> None:
        self.world, self.network, self.hosts = world, network, world.hosts()
        self.queues = network in (Network.FIFO, Network.ROUNDS)

    def search(self) -> tuple[int, int, int]:
        """The numbers of states, transitions and levels."""
        levels = self.levels()
        begun = sum(level == 1 for level in levels.values())
        transitions = begun + sum(1 for state in levels for _ in self.successors(state))
        return len(levels), transitions, max(levels.values())

    def levels(self) -> dict[Global, int]:
        """Every state, with the level at which it is first reached."""
        levels: dict[Global, int] = {}
        clocks = self.world.clocks
        paces = clocks.paces_ms if clocks else ()
        initials = self.world.processes
        for chosen in product(
            *(paces if isinstance(initial, Timed) else (0,) for initial in initials)
        ):
            nodes = (
                Node(initial, pace_ms=pace) for initial, pace in zip(initials, chosen, strict=True)
            )
            begun = [Global(tuple(nodes), ())]
            for index in range(len(initials)):
                begun = [after for state in begun for after in self.begin(state, index, Start())]
            levels |= dict.fromkeys(begun, 1)
        todo = list(levels)
        for state in todo:
            for successor in self.successors(state):
                if successor not in levels:
                    levels[successor] = levels[state] + 1
                    todo.append(successor)
        return levels

    def successors(self, state: Global) -> Iterator[Global]:
        if self.world.clocks and state.ticks < self.world.clocks.ticks:
            yield state._replace(ticks=state.ticks + 1)
        for position, (src, to, msg) in enumerate(state.flight):
            if (src, to, msg) in state.flight[:position]:
                continue
            queued = [m for m in state.flight[:position] if m[:2] == (src, to)]
            if self.queues and queued:
                continue
            taken = state
            if self.network is not Network.SET:
                rest = state.flight[:position] + state.flight[position + 1 :]
                taken = state._replace(flight=rest)
            index = self.hosts[to]
            event = address(state.nodes[index].actor, to, Receive(src, msg))
            if self.queues or self.matters(state, index, event):
                yield from self.begin(taken, index, event)
        for index, node in enumerate(state.nodes):
            for role, timer in node.timers:
                event = address(node.actor, role, Timeout(timer))
                if self.matters(state, index, event) and self.is_time(state, node):
                    yield from self.begin(state, index, event)
            for crashed in self.crash(state, index):
                if crashed.nodes != state.nodes or self.sends(
                    self.down(state, index), index, AGAIN
                ):
                    yield crashed

    def is_time(self, state: Global, node: Node) -> bool:
        waiting = [other for other in state.nodes if other.timers]
        behind = min(waiting, key=lambda other: other.rounds).rounds < node.rounds
        return self.network is not Network.ROUNDS or not (state.flight or behind)

    def matters(self, state: Global, index: int, event: Event) -> bool:
        changed = self.after(state, index, event).nodes != state.nodes
        return changed or self.sends(state, index, event)

    def sends(self, state: Global, index: int, event: Event) -> bool:
        effects = self.step(state, index, event)[1]
        return any(type(unwrapped(effect)) is Send for effect in effects)

    def crash(self, state: Global, index: int) -> Iterator[Global]:
        may = self.world.may_crash(state.nodes[index].actor)
        if may and state.crashes < self.world.crashes:
            yield from self.begin(self.down(state, index), index, AGAIN)

    def down(self, state: Global, index: int) -> Global:
        old = state.nodes[index]
        actor = old.actor.restart(self.world.processes[index])
        node = Node(actor, outputs=old.outputs, pace_ms=old.pace_ms)
        return state._replace(nodes=self.put(state, index, node), crashes=state.crashes + 1)

    def begin(self, state: Global, index: int, event: Event) -> Iterator[Global]:
        """A node takes a step, or crashes after the write and before the sends of the step."""
        after = self.after(state, index, event)
        yield after
        silent = after.nodes[index]._replace(outputs=state.nodes[index].outputs)
        written = state._replace(nodes=self.put(state, index, silent))
        if self.down(written, index).nodes != self.down(state, index).nodes:
            later = {(other.nodes, other.crashes) for other in self.crash(after, index)}
            for found in self.crash(written, index):
                if (found.nodes, found.crashes) not in later:
                    yield found

    def step(self, state: Global, index: int, event: Event) -> tuple[Actor, tuple[Effect, ...]]:
        node = state.nodes[index]
        seen = At(state.ticks * node.pace_ms, event) if node.pace_ms else event
        return node.actor.step(seen)

    def after(self, state: Global, index: int, event: Event) -> Global:
        node = state.nodes[index]
        actor, effects = self.step(state, index, event)
        inner = getattr(event, "event", event)
        timers, flight, outputs = set(node.timers), list(state.flight), node.outputs
        rounds = node.rounds
        if type(inner) is Timeout:
            rounds += self.network is Network.ROUNDS
            timers.remove((getattr(event, "role", actor.me), inner.timer))
        for effect in effects:
            me = effect.role if isinstance(effect, By) else actor.me
            match unwrapped(effect):
                case SetTimer(timer):
                    timers.add((me, timer))
                case CancelTimer(timer):
                    timers.discard((me, timer))
                case Send(to, msg) if to in self.hosts:
                    flight.append((me, to, msg))
                case Emit(output) if (me, output) not in outputs:
                    outputs += ((me, output),)
        nodes = self.put(
            state,
            index,
            node._replace(actor=actor, timers=frozenset(timers), outputs=outputs, rounds=rounds),
        )
        return state._replace(nodes=nodes, flight=self.canonical(flight))

    def canonical(self, flight: list[Any]) -> Flight:
        if self.queues:
            return tuple(sorted(flight, key=lambda m: m[:2]))  # by link, and then by age
        kept = set(flight) if self.network is Network.SET else flight
        return tuple(sorted(kept, key=repr))

    def put(self, state: Global, index: int, node: Node) -> tuple[Node, ...]:
        return (*state.nodes[:index], node, *state.nodes[index + 1 :])
