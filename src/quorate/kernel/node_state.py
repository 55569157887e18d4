"""What events and effects mean to a node, whichever executor runs it.

Disk       A step's sends and outputs leave the node in order, once every write forced up to that
           step is on disk. The other effects of a step happen at once.
Timers     Each name has one timer. Arming it again restarts it; it expires once.
Choices    A choice stays open until it is made. Until then, the node takes nothing from outside.
Itself     Messages from a node to itself bypass the network and arrive before those from others.
Crash      A crash loses timers, choices and all state that is not durable. It may also lose any
           number of the latest writes that are not on disk yet.
"""

from collections.abc import Iterable, Iterator
from typing import Any

from quorate.errors import UsageError
from quorate.kernel.actor import Actor
from quorate.kernel.effects import By, CancelTimer, Choose, Effect, Emit, Persist, Send, SetTimer
from quorate.kernel.events import Choice, Crash, Event, Timeout
from quorate.kernel.handler_coverage import noted
from quorate.kernel.process import unwrapped
from quorate.kernel.values import NodeId, Timer

LEAVING = (Send, Emit)
"""The effects that leave a node; all others are about the node itself."""


class NodeState:
    """The state of a node between two steps, including what is needed to simulate a crash.

    Attributes:
        initial: The actor in its initial state. A crash resets the volatile fields to the values
            that they have in this state.
        actor: The actor after its latest step.
        timers: The running timers, by role and name.
        choices: The options of each open choice, by role and key.
        unforced: Earlier values of the lazy fields that a crash could restore, oldest first.
        undurable: An entry for each forced write that may not be on disk yet. The entry has the
            values of `actor` and `unforced` from before that write.
    """

    __slots__ = ("actor", "choices", "initial", "timers", "undurable", "unforced")

    def __init__(self, initial: Actor) -> None:
        self.initial = initial
        self.actor = initial
        self.forget()

    def forget(self) -> None:
        """Clear the timers, the choices and the pending writes, but leave the actor unchanged."""
        self.timers: dict[tuple[NodeId, Timer], Any] = {}  # by role and name
        self.choices: dict[tuple[NodeId, str], tuple[int | str, ...]] = {}
        self.unforced: tuple[Any, ...] = ()
        self.undurable: list[tuple[Actor, tuple[Any, ...]]] = []

    def step(self, event: Event) -> tuple[Effect, ...]:
        """Take a step, and record its writes."""
        before = self.actor
        self.actor, effects = before.step(event)
        self.write(before, effects)
        return effects

    def write(self, before: Actor, effects: tuple[Effect, ...]) -> bool:
        """Record the writes of a step, and return whether they are forced.

        Forced writes must reach the disk before the step's messages may be sent.
        """
        if not effects or type(unwrapped(effects[0])) is not Persist:
            return False  # like most steps
        forced = forces(effects)
        if forced:
            self.undurable.append((before, self.unforced))
            self.unforced = ()  # a forced write also makes the earlier lazy writes durable
        else:
            self.unforced = (*self.unforced, before.lazy())
        return forced

    def perform(self, role: NodeId, effect: Effect) -> None:
        """Carry out an effect that stays within the node, such as setting a timer.

        A `Send` is passed to this method only if its receiver does not exist.
        """
        if type(effect) is SetTimer:
            self.timers[role, effect.timer] = effect.after_ms
        elif type(effect) is CancelTimer:
            self.timers.pop((role, effect.timer), None)
        elif type(effect) is Choose:
            self.choices[role, effect.key] = effect.options
        elif type(effect) is Send:
            noted.add(("lost", role, effect.to, type(effect.msg).__name__))

    def use(self, role: NodeId, event: object) -> bool:
        """Remove the timer of a `Timeout` event, or the open choice that a `Choice` event answers.

        Return False if the node has no such timer or choice. For any other kind of event, return
        True.
        """
        if type(event) is Timeout:
            return self.timers.pop((role, event.timer), None) is not None
        if type(event) is Choice:
            offered = event.value in self.choices.get((role, event.key), ())
            return offered and bool(self.choices.pop((role, event.key)))
        return True

    def losable(self, undone: int = 0) -> int:
        """Count the unforced writes that a crash can lose if it loses `undone` forced writes."""
        return len(self.undurable[-undone][1] if undone else self.unforced)

    def remains(self, undone: int, forgets: int) -> Actor:
        """Return the actor as a restart would find it after a crash.

        The crash loses the latest `undone` forced writes, and then `forgets` unforced writes.
        """
        if undone > len(self.undurable) or forgets > self.losable(undone):
            raise UsageError(
                f"a crash cannot lose more writes than were pending, got undone={undone} and "
                f"forgets={forgets}"
            )
        if undone:
            actor, unforced = self.undurable[-undone]
        else:
            actor, unforced = self.actor, self.unforced
        lazy_history = (*unforced, actor.lazy())
        return actor.restart(self.initial, lazy_history[-1 - forgets])

    def crash(self, event: Crash) -> None:
        """Apply a crash. Raise UsageError if it loses more writes than are pending."""
        self.actor = self.remains(event.undone, event.forgets)
        self.forget()


def by_role(me: NodeId, effects: Iterable[Effect]) -> Iterator[tuple[NodeId, Effect]]:
    """Yield each effect of the node `me`, together with the role that caused it."""
    for effect in effects:
        yield (effect.role, effect.effect) if type(effect) is By else (me, effect)


def forces(effects: tuple[Effect, ...]) -> bool:
    """Return whether a step's writes must be on disk before its sends and outputs may leave."""
    for effect in effects:
        inner = unwrapped(effect)
        if type(inner) is not Persist:
            return False  # the kernel puts them first
        if inner.forced:
            return True
    return False


def until_send(effects: tuple[Effect, ...], sent: int) -> tuple[Effect, ...]:
    """Return the effects that happen if a step crashes after it has sent `sent` messages.

    These are all effects that come before the next send.
    """
    sends = 0
    for index, effect in enumerate(effects):
        if type(unwrapped(effect)) is Send:
            if sends == sent:
                return effects[:index]
            sends += 1
    return effects
