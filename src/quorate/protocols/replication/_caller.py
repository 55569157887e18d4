"""The base of the clients that perform the operations of a program, one at a time."""

from quorate.kernel import Actor, Context
from quorate.properties.progress import Blocked

DIGITS = tuple(range(1, 256))
ORIGIN_MIN = 1 << 48
"""The origin has seven random digits of eight bits each."""
BLOCKED_RETRIES = 16
"""After this many retries of one operation, a client reports that it is blocked."""


class Caller[T](Actor, kw_only=True):
    """Queues a program's operations, and numbers them from a random `origin` on.

    A client has no disk. If it counted from 1 after each restart, replicas would take its new
    writes for retries of old ones, and it would take old responses for new ones.
    """

    calls: tuple[T, ...] = ()
    origin: int = 0
    offset: int = 0  # the number before that of the first of its tasks
    retries: int = 0

    @property
    def is_idle(self) -> bool:
        raise NotImplementedError

    def perform(self, ctx: Context, task: T) -> None:
        """Begin an operation, and call `call_next` when it has ended."""
        raise NotImplementedError

    def enqueue(self, ctx: Context, task: T) -> None:
        if not self.origin and not self.calls:
            ctx.choose("origin", DIGITS)
        self.calls += (task,)
        self.call_next(ctx)

    def on_choice(self, ctx: Context, key: str, value: int | str) -> None:
        self.origin = self.origin << 8 | int(value)
        if self.origin < ORIGIN_MIN:
            ctx.choose("origin", DIGITS)
        self.call_next(ctx)

    def call_next(self, ctx: Context) -> None:
        if self.calls and self.origin >= ORIGIN_MIN and self.is_idle:
            task = self.calls[0]
            self.calls = self.calls[1:]
            self.retries = 0
            self.perform(ctx, task)

    def count_retry(self, ctx: Context, needed: str) -> None:
        """Tell the program, if there is one, when its operation has waited for long."""
        if self.origin:
            self.retries += 1
            if self.retries == BLOCKED_RETRIES:
                ctx.output(Blocked(f"{self.me} waits for {needed}: start or reconnect replicas"))
