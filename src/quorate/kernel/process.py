"""Processes: roles that share a node and crash together."""

from collections.abc import Callable, Iterable
from typing import Any, Self

import msgspec

from quorate.errors import ProtocolBug, UsageError
from quorate.kernel.actor import Actor, Timed, plan_of
from quorate.kernel.effects import By, Effect, Emit, Persist, Send
from quorate.kernel.events import At, Event, For, InstanceOutput, Receive, Start
from quorate.kernel.values import NodeId

LOCAL_DELIVERIES_MAX = 10_000


class Process(Actor, gc=False):
    """Several actors on one node, which crash together and need no network among themselves.

    Messages between these roles arrive within the same step, in order. All writes of the step
    are durable before anything leaves the node.

    One protocol can use another by running an instance of it. An actor whose name is
    `instance(role, …)` is such an instance, and is run by `role`. The outputs of the instance go to
    `role`, and not to the outside world.

    Attributes:
        actors: The roles on the node.
    """

    actors: tuple[Actor, ...]

    def step(self, event: Event) -> tuple[Self, tuple[Effect, ...]]:
        """Handle one event, and all messages between the roles that follow from it.

        Args:
            event: A `Start` for all roles, or another event wrapped in `quorate.kernel.For`.

        Returns:
            The process after the event, and the effects of its roles, each wrapped in
            `quorate.kernel.By`.

        Raises:
            UsageError: If the event names no role.
            ProtocolBug: If the roles send messages to each other endlessly.
        """
        roles = {actor.me: actor for actor in self.actors}
        queue: list[tuple[NodeId, Event]] = []
        at_ms: int | None = None
        if type(event) is At:
            at_ms = event.at_ms
            event = event.event
        if type(event) is For:
            queue.append((event.role, event.event))
        elif type(event) is Start:
            queue.extend((role, event) for role in roles)
        else:
            raise UsageError(
                f"an event for process {self.me} must name one of its roles, got {event!r}: wrap "
                "it in For(role, …)"
            )
        persists: list[Effect] = []
        others: list[Effect] = []
        for count, (role, item) in enumerate(queue):  # grows while roles send to each other
            if count > LOCAL_DELIVERIES_MAX:
                raise ProtocolBug(
                    f"the roles of process {self.me} sent each other more than "
                    f"{LOCAL_DELIVERIES_MAX:,} messages in one step: use a timer to break the loop"
                )
            timed = at_ms is not None and isinstance(roles[role], Timed)
            roles[role], effects = roles[role].step(At(at_ms or 0, item) if timed else item)
            for effect in effects:
                if type(effect) is Send and effect.to in roles:
                    queue.append((effect.to, Receive(role, effect.msg)))
                elif type(effect) is Emit and runner_of(role) in roles:
                    queue.append((runner_of(role), InstanceOutput(role, effect.output)))
                elif type(effect) is Persist:
                    persists.append(By(role, effect))
                else:
                    others.append(By(role, effect))
        new = msgspec.structs.replace(self, actors=tuple(roles.values()))
        return new, (*persists, *others)

    def stable(self) -> tuple[Any, ...]:
        return tuple(actor.stable() for actor in self.actors)

    def lazy(self) -> tuple[Any, ...]:
        return tuple(actor.lazy() for actor in self.actors)

    def restart(self, initial: Self, lazy: tuple[Any, ...] | None = None) -> Self:
        kept = self.lazy() if lazy is None else lazy
        actors = [
            actor.restart(configured, lazy_values)
            for actor, configured, lazy_values in zip(
                self.actors, initial.actors, kept, strict=True
            )
        ]
        return msgspec.structs.replace(initial, actors=tuple(actors))


def instance(role: NodeId, name: str) -> NodeId:
    """Return the name for an actor that `role` runs as an instance of another protocol.

    Args:
        role: The actor that runs the instance, in the same `Process`.
        name: The name of the instance, which is the same on all nodes.

    Returns:
        The name to give the instance's actor, such as "n1.consensus".

    Raises:
        UsageError: If `name` contains a dot.
    """
    if "." in name:
        raise UsageError(f"the name of an instance must not contain a dot, got {name!r}")
    return f"{role}.{name}"


def runner_of(role: NodeId) -> NodeId:
    """Return the role that runs `role` as an instance, or "" if `role` is not an instance."""
    return role.rpartition(".")[0]


def placed(roles: Iterable[Actor], node_of: Callable[[NodeId], NodeId]) -> tuple[Actor, ...]:
    """Place each role on the node that `node_of` names, and return one actor for each node.

    Roles that share a node become a `Process` with the node's name.
    """
    nodes: dict[NodeId, list[Actor]] = {}
    for role in roles:
        nodes.setdefault(node_of(role.me), []).append(role)
    return tuple(
        Process(node, tuple(here)) if len(here) > 1 else here[0] for node, here in nodes.items()
    )


def roles_of(actor: Actor) -> tuple[Actor, ...]:
    """Return the roles of a `Process`. For any other actor, return a tuple of just that actor."""
    return actor.actors if isinstance(actor, Process) else (actor,)


def reads_clock(actor: Actor) -> bool:
    """Return whether a role on a node is `Timed`, so that the events of the node need a time."""
    return any(isinstance(role, Timed) for role in roles_of(actor))


def address(actor: Actor, role: NodeId, event: Event) -> Event:
    """Return the event that delivers `event` to `role`, which is one of the roles of `actor`."""
    return For(role, event) if isinstance(actor, Process) else event


def unwrapped(effect: Effect) -> Effect:
    """Return an effect without the `By` wrapper that names its role."""
    return effect.effect if type(effect) is By else effect


def messages_of(actors: tuple[Actor, ...]) -> tuple[type, ...]:
    """Return the message types that any of `actors` handles, sorted by name."""
    classes = {
        cls for actor in actors for role in roles_of(actor) for cls in plan_of(type(role)).messages
    }
    return tuple(sorted(classes, key=lambda cls: cls.__name__))
