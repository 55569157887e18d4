"""Events: the inputs of an actor.

Anything that can differ between two runs reaches an actor as an event.
"""

from typing import Any

import msgspec

from quorate.kernel.values import Message, NodeId, Output, Timer


class Start(msgspec.Struct, frozen=True, tag=True, cache_hash=True, gc=False):
    """The event that a node has started.

    Attributes:
        recovered: Whether it kept durable state from before a crash.
    """

    recovered: bool = False


class Receive(msgspec.Struct, frozen=True, tag=True, cache_hash=True, gc=False):
    """The event that a message has arrived.

    Attributes:
        src: The sender, which cannot be forged.
        msg: The message.
    """

    src: NodeId
    msg: Message


class Timeout(msgspec.Struct, frozen=True, tag=True, cache_hash=True, gc=False):
    """The event that a timer has expired.

    Attributes:
        timer: The name of the timer.
    """

    timer: Timer


class Choice(msgspec.Struct, frozen=True, tag=True, cache_hash=True, gc=False):
    """The event that answers `ctx.choose`.

    Attributes:
        key: The name of the choice.
        value: The option that was chosen.
    """

    key: str
    value: bool | int | str  # a trace distinguishes True from 1


class InstanceOutput(msgspec.Struct, frozen=True, tag=True, cache_hash=True, gc=False):
    """The event that `role`, an instance of a protocol that the actor runs, emitted `output`."""

    role: NodeId
    output: Output


class At(msgspec.Struct, frozen=True, tag=True, cache_hash=True, gc=False):
    """An event for a `Timed` actor, with the time on the node's own clock, which may drift."""

    at_ms: int
    event: Event


class For(msgspec.Struct, frozen=True, tag=True, cache_hash=True, gc=False):
    """An event for one of the roles that share a process."""

    role: NodeId
    event: Event


class Crash(msgspec.Struct, frozen=True, tag=True, cache_hash=True, gc=False):
    """The node lost its volatile state. Executors and traces see this; actors never do.

    - `during`: the step in which the node crashed, if any. The writes of that step reached the
      disk, but only its first `sent` messages left the node. The outputs that came before the first
      unsent message also left the node.
    - `forgets`: how many unforced writes were lost.
    - `undone`: how many forced writes were lost because they had not reached the disk yet.
    - `unheard`: the number of steps, counted back from the crash, whose messages and outputs never
      left the node.
    """

    during: Event | None = None
    sent: int = 0
    forgets: int = 0
    undone: int = 0
    unheard: int = 0


Event = Start | Receive | Timeout | Choice | InstanceOutput | At | For
TraceEvent = Event | Crash


def core(event: Any) -> Any:
    """Return the event without its For and At wrappers."""
    while type(event) is For or type(event) is At:
        event = event.event
    return event
