"""Records which kinds of messages, timers and outputs have occurred in this Python process.

After many runs, this record shows what never happened. For example, a handler may never have been
called, or a message may have reached nobody. Each kind is noted only once, so the cost is too small
to measure.
"""

from collections.abc import Callable, Mapping
from typing import Any, ClassVar

from quorate.errors import UsageError

Noted = tuple[str, ...]
"""One kind of thing that has happened. The kernel records these:

- ("took", role class, message class): a handler received the message.
- ("refused", role class, message class): the role has no handler for the message.
- ("rang", role class, timer): the timer expired.
- ("output", class, its module): a role emitted the output.
- ("lost", sender, receiver, message class): the receiver of the message does not exist.
"""

noted: set[Noted] = set()


class HandlerTable(dict[type, Callable[..., None]]):
    """Maps each message class that an actor class has received to its handler.

    An entry is added, and recorded in `noted`, when the first message of its class arrives. Later
    messages of that class therefore cost only a lookup. A message that has no handler goes to
    `fallback`.
    """

    instances: ClassVar[list[HandlerTable]] = []

    def __init__(self, owner: str, handlers: Mapping[type, Any], fallback: Any) -> None:
        super().__init__()
        self._owner = owner
        self._handlers = handlers
        self._fallback = fallback
        self.instances.append(self)

    def __missing__(self, cls: type) -> Callable[..., None]:
        if issubclass(cls, type):
            raise UsageError(
                f"a message must be an instance, but {self._owner} received a class: send Ping(), "
                "not Ping"
            )
        noted.add(("took" if cls in self._handlers else "refused", self._owner, cls.__name__))
        self[cls] = self._handlers.get(cls, self._fallback)
        return self[cls]


def forget() -> None:
    """Forget everything that was noted."""
    noted.clear()
    for table in HandlerTable.instances:
        table.clear()
