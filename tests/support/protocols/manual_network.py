"""A world that a test controls: it decides which messages arrive, and when timers run out."""

from collections.abc import Callable
from typing import Any

from quorate.kernel import (
    Actor,
    CancelTimer,
    Effect,
    Emit,
    Message,
    NodeId,
    Output,
    Receive,
    Send,
    SetTimer,
    Start,
    Timeout,
    Timer,
    World,
)

Letter = tuple[NodeId, NodeId, Message]


class Cast:
    """The processes of a world by name, their messages that have not arrived, and their outputs."""

    def __init__(self, world: World) -> None:
        self.actors: dict[NodeId, Any] = {actor.me: actor for actor in world.processes}
        self.initials: dict[NodeId, Actor] = dict(self.actors)
        self.post: list[Letter] = []
        self.sent: list[Letter] = []
        self.emitted: list[tuple[NodeId, Output]] = []
        self.timers: dict[tuple[NodeId, Timer], tuple[int, int]] = {}
        for name in self.actors:
            self.take(name, Start())

    def take(self, name: NodeId, event: Any) -> tuple[Effect, ...]:
        """Let a process take one step; returns its effects."""
        self.actors[name], effects = self.actors[name].step(event)
        for effect in effects:
            if type(effect) is Send:
                self.post.append((name, effect.to, effect.msg))
                self.sent.append((name, effect.to, effect.msg))
            elif type(effect) is Emit:
                self.emitted.append((name, effect.output))
            elif type(effect) is SetTimer:
                self.timers[name, effect.timer] = effect.after_ms
            elif type(effect) is CancelTimer:
                self.timers.pop((name, effect.timer), None)
        return effects

    def say(self, src: NodeId, to: NodeId, msg: Message) -> tuple[Effect, ...]:
        """Let a message arrive, with any sender."""
        return self.take(to, Receive(src, msg))

    def run(self, lost: Callable[[NodeId, NodeId, Message], bool] = lambda *_: False) -> None:
        """Let all messages arrive in order, except for lost ones."""
        while self.post:
            src, to, msg = self.post.pop(0)
            if to in self.actors and not lost(src, to, msg):
                self.say(src, to, msg)

    def ring(self, name: NodeId, timer: Timer) -> tuple[Effect, ...]:
        """Let a pending timer run out."""
        del self.timers[name, timer]
        return self.take(name, Timeout(timer))

    def restart(self, name: NodeId) -> None:
        """Crash a process and restart it."""
        self.timers = {key: after for key, after in self.timers.items() if key[0] != name}
        self.actors[name] = self.actors[name].restart(self.initials[name])
        self.take(name, Start(recovered=True))

    def outputs(self, kind: type[Output]) -> list[tuple[NodeId, Any]]:
        """Outputs of one kind."""
        return [(name, output) for name, output in self.emitted if type(output) is kind]
