"""The errors that a client's calls raise, which tell whether a write happened."""

from __future__ import annotations

from collections.abc import Awaitable, Callable

from quorate.errors import QuorateError, UsageError


class ServiceError(QuorateError):
    """The service did not do what was asked, or did not confirm it in time."""


class Unavailable(ServiceError):
    """The call has no effect, now or later: no leader was reached in time, or it refused."""


class Unfit(Unavailable, UsageError):
    """The request can never succeed: for example, because a key or a value is too long."""


class OtherVersion(Unavailable):
    """A replica and this program have incompatible versions of Quorate."""

    def __init__(self, problem: str, advice: str) -> None:
        super().__init__(problem, advice)
        self.problem, self.advice = problem, advice

    def __str__(self) -> str:
        return f"{self.problem}: {self.advice}"


class OutcomeUnknown(ServiceError):
    """The write was sent, but its result did not come in time: it may have happened.

    The client makes sure that it does not happen later. To find out whether it happened, call
    `await error.resolve()`, or `client.resolve(error)` with a blocking client.
    """

    def __init__(self, why: str, resolve: Callable[[float | None], Awaitable[int | None]]) -> None:
        super().__init__(why)
        self._resolve = resolve

    def __reduce__(self) -> tuple[type[OutcomeUnknown], tuple[str, object]]:
        return OutcomeUnknown, (str(self), _elsewhere)  # when a worker sends it to its parent

    async def resolve(self, timeout: float | None = 5.0) -> int | None:
        """The result of the write, or None if it did not happen and never will.

        The result is 0 if the write changed nothing, as when `compare_and_set` finds another value.
        Raises OutcomeUnknown again after `timeout` seconds (None: never), or if the service no
        longer knows.
        """
        return await self._resolve(timeout)


async def _elsewhere(_: float | None) -> int | None:
    raise OutcomeUnknown("only the process that wrote it can find out", _elsewhere)


class LockLost(ServiceError):
    """Another client may hold the lock now: its lease ran out before it could be renewed."""


class Fenced(ServiceError):
    """A later holder of the lock has been here, so this one must not write any more."""
