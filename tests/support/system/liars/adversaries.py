"""The workbench's catalogue of adversaries, as replicas of the shipped service."""

from functools import partial
from typing import Any

from msgspec.structs import asdict

from quorate.cli.service.serve import as_byzantine
from quorate.kernel import Effect, Event, Send
from quorate.server.replica import Server
from quorate.workbench.adversary import STRATEGIES
from support.system.liars.forgery import instead


def follows(strategy: str, server: Server) -> None:
    """Follow a strategy, as with `quorate serve --adversary`."""
    correct = type(server.node.actor)
    traitor = as_byzantine(server.node.actor, strategy, tuple(sorted(server.config.replicas)))
    has_lied = False

    class Noted(type(traitor)):  # type: ignore[misc]
        def step(self, event: Event) -> Any:
            nonlocal has_lied
            new, effects = type(traitor).step(self, event)
            if not has_lied:  # to know costs a second step
                truth = _sent(correct.step(self, event)[1])
                has_lied = instead(truth, _sent(effects)) != truth
            return new, effects

    server.node.actor = Noted(**asdict(traitor))


def _sent(effects: tuple[Effect, ...]) -> list[Send]:
    return [effect for effect in effects if type(effect) is Send]


LIARS = {strategy: partial(follows, strategy) for strategy in STRATEGIES}
