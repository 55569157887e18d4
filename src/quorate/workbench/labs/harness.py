"""Building blocks for the worlds of labs. They work with student actors of any design."""

import functools
from collections.abc import Callable, Iterable, Iterator
from typing import Any

import msgspec

from quorate.kernel import (
    Actor,
    At,
    CancelTimer,
    Effect,
    Event,
    GlobalState,
    Header,
    Ignore,
    Map,
    NodeId,
    Output,
    Property,
    Send,
    SetTimer,
    Stable,
    Timeout,
    Timer,
    World,
)
from quorate.kernel.actor import plan_of
from quorate.kernel.events import core
from quorate.workbench.explanation.statement import documentation_of
from quorate.workbench.sim import Faults, simulate
from quorate.workbench.sim.quiescence import Envelope
from quorate.workbench.traces.step_descriptions import arrival_of


class Stopped(Actor):
    """Takes the place of a node that has crashed permanently before the run begins.

    Attributes:
        me: The name of that node.
    """


def stopping(actor: Actor, steps: int) -> Actor:
    """Let an actor crash permanently after some steps.

    Some designs wait for whichever node acted first, such as a lock without expiry or a leader that
    is never replaced. They tolerate a node that is down from the start, but fail if a node crashes
    permanently after it has acted.

    Args:
        actor: One of the student's actors.
        steps: How many events the actor handles before it crashes, including its start.

    Returns:
        An actor whose class is a subclass of the original class, and has the same name. If `steps`
        is 0, the result is a `Stopped` instead.
    """
    if not steps:
        return Stopped(actor.me)
    made: Actor = _stopping_class(type(actor))(**msgspec.structs.asdict(actor), steps_left=steps)
    return made


def with_stopped(world: World, *nodes: NodeId, after: int = 0) -> World:
    """Return a copy of the world in which each of `nodes` stops permanently after `after` steps."""
    actors = (
        stopping(process, after) if process.me in nodes else process for process in world.processes
    )
    return msgspec.structs.replace(world, processes=tuple(actors))


def observed_messages(
    world: World, seed: int, unsafe_ms: int, steps_max: int
) -> Iterator[Envelope]:
    """Return the messages that arrive in a run without faults, with their senders and receivers.

    A lab does not know in advance which messages a solution uses, so it builds a traitor's messages
    from the observed ones.
    """
    faults, header = Faults(unsafe_ms=unsafe_ms), Header(protocol="", executor="sim")
    run = simulate(world, seed=seed, faults=faults, header=header, steps_max=steps_max)
    assert run.trace is not None  # because it has a header
    return filter(None, (arrival_of(record.event, record.node) for record in run.trace.records))


def with_inputs(prop: Property, inputs: Iterable[tuple[NodeId, Output]]) -> Property:
    """Let a property take the inputs of a run from the lab instead of from the solution.

    Validity compares decisions with the outputs `Proposed`. If the solution emitted those, it could
    propose and decide the same constant on every node, and would pass without sending a message.

    Args:
        prop: A property that learns the inputs of a run from outputs such as `Proposed`.
        inputs: Pairs of a node and such an output. Outputs of these types that the solution emits
            are hidden from the property.

    Returns:
        A property of the same name and kind.
    """
    given = tuple(inputs)
    kinds = tuple({type(output) for _, output in given})

    def replace_inputs(state: GlobalState) -> GlobalState:
        others = (emission for emission in state.emitted if not isinstance(emission[1], kinds))
        return GlobalState(state.actors, (*given, *others))

    return with_state(prop, replace_inputs)


def with_state(prop: Property, change: Callable[[GlobalState], GlobalState]) -> Property:
    """Return a copy of `prop` that transforms each state with `change` before checking it."""

    def holds(state: GlobalState) -> bool:
        return prop.holds(change(state))

    holds.__doc__ = documentation_of(prop)  # the sentence that explains a violation
    return msgspec.structs.replace(prop, holds=holds)


def limited(actor: Actor, timeouts: int | None, unreachable: Iterable[NodeId] = ()) -> Actor:
    """Limit what an actor can do, so that the model checker has fewer states to explore.

    A solution that retries with ever higher numbers has infinitely many states. The limits only
    remove runs: a timer that does not expire could just be slow, and a message that is not sent
    could have been lost. So a violated invariant is still a real bug, but progress can no longer be
    required.

    Args:
        actor: One of the student's actors.
        timeouts: How many of the actor's timers may expire after each start or restart, or None for
            any number.
        unreachable: The actors that `actor` cannot reach. All its messages to them are lost.

    Returns:
        The limited actor. Its class is a subclass of the original class, and has the same name.
    """
    fields = msgspec.structs.asdict(actor)
    subclass = _limited_class(type(actor), frozenset(unreachable))
    made: Actor = subclass(**fields, timeouts_left=timeouts)
    return made


def never_early(actor: Actor) -> Actor:
    """Keep the timers of an actor from expiring before their time has passed on its clock.

    The model checker lets any timer expire at any moment. An acceptor that ends a lease with a
    timer would grant c1 a term of 200 ms at time 0, see the timer expire at time 0, and grant the
    lease to c2 while c1 rightly believes that it holds it. No real timer does that, so a correct
    solution would fail. An actor that is not `Timed` has no clock, and its timers never expire.
    """
    made: Actor = _never_early_class(type(actor))(**msgspec.structs.asdict(actor))
    return made


@functools.cache
def _stopping_class(base: type[Actor]) -> Any:
    def step(self: Any, event: Event) -> tuple[Actor, tuple[Effect, ...]]:
        if not self.steps_left:
            return self, (Ignore("this node is permanently down"),)
        self = msgspec.structs.replace(self, steps_left=self.steps_left - 1)
        stepped: tuple[Actor, tuple[Effect, ...]] = plan_of(type(self)).step(self, event)
        return stepped

    return _subclass(base, step, ("steps_left", Stable[int], 0))


@functools.cache
def _never_early_class(base: type[Actor]) -> Any:
    def step(self: Any, event: Event) -> tuple[Actor, tuple[Effect, ...]]:
        now_ms = event.at_ms if type(event) is At else 0
        due_ms = self.timers_due_ms
        if type(inner := core(event)) is Timeout:
            if (left_ms := due_ms.get(inner.timer, 0) - now_ms) > 0:
                return self, (SetTimer(inner.timer, (left_ms, left_ms)),)
            due_ms = due_ms.drop([inner.timer])

        after, effects = base.step(self, event)
        for effect in effects:
            if type(effect) is SetTimer:
                due_ms = due_ms.put(effect.timer, now_ms + effect.after_ms[0])
            elif type(effect) is CancelTimer:
                due_ms = due_ms.drop([effect.timer])
        return msgspec.structs.replace(after, timers_due_ms=due_ms), effects

    return _subclass(base, step, ("timers_due_ms", Map[Timer, int], Map()))


@functools.cache
def _limited_class(base: type[Actor], unreachable: frozenset[NodeId]) -> Any:
    def step(self: Any, event: Event) -> tuple[Actor, tuple[Effect, ...]]:
        if type(core(event)) is Timeout and self.timeouts_left is not None:
            if not self.timeouts_left:
                return self, ()
            self = msgspec.structs.replace(self, timeouts_left=self.timeouts_left - 1)

        after, effects = plan_of(type(self)).step(self, event)
        return after, tuple(
            effect
            for effect in effects
            if not (type(effect) is Send and effect.to in unreachable)
            and not (type(effect) is SetTimer and after.timeouts_left == 0)
        )

    return _subclass(base, step, ("timeouts_left", int | None, None))


def _subclass(base: type[Actor], step: Callable[..., Any], field: tuple[str, Any, Any]) -> Any:
    """Return a subclass of `base` that keeps its name, overrides `step`, and adds `field`."""
    return msgspec.defstruct(
        base.__name__, [field], bases=(base,), module=base.__module__, namespace={"step": step}
    )
