"""The kinds of things that have happened to actors in this Python process.

From this, executors can report what never happened in many runs: a handler that was never called, a
message that reached nobody. Each kind is noted only once, so the cost is too small to measure.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping
from typing import Any, ClassVar

from quorate.errors import UsageError

Noted = tuple[str, ...]
"""("took", role class, message class); ("refused", role class, message class) if it has no handler;
("rang", role class, timer); ("output", class, its module); ("lost", sender, receiver, message
class)."""

noted: set[Noted] = set()


class HandlerTable(dict[type, Callable[..., None]]):
    """An actor class's handlers for the messages that have arrived; `fallback` handles the rest.

    It is filled on first use, so that noting a kind of message costs nothing after that.
    """

    instances: ClassVar[list[HandlerTable]] = []

    def __init__(self, owner: str, handlers: Mapping[type, Any], fallback: Any) -> None:
        super().__init__()
        self._owner = owner
        self._handlers = handlers
        self._fallback = fallback
        self.instances.append(self)

    def __missing__(self, kind: type) -> Callable[..., None]:
        if issubclass(kind, type):
            raise UsageError(
                f"a message must be an instance, but {self._owner} received a class: send Ping(), "
                "not Ping"
            )
        noted.add(("took" if kind in self._handlers else "refused", self._owner, kind.__name__))
        self[kind] = self._handlers.get(kind, self._fallback)
        return self[kind]


def forget() -> None:
    """Forget everything that was noted."""
    noted.clear()
    for table in HandlerTable.instances:
        table.clear()
