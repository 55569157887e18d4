"""The base classes of Quorate's errors, by what is at fault: caller, peer, protocol or disk."""

from quorate._util.exports import exported_by


@exported_by("quorate")
class QuorateError(Exception):
    """The base class of all of Quorate's own exceptions."""

    def __reduce__(self) -> tuple[object, ...]:
        # By default, unpickling calls the constructor with the message, which a subclass such as
        # `InDoubt` rejects. A worker that raised that error would then break its process pool.
        return _restored, (type(self), self.args), vars(self)


@exported_by("quorate")
class UsageError(QuorateError):
    """The calling program made a mistake. The message says what is wrong and how to fix it."""


@exported_by("quorate")
class InvalidValue(UsageError, ValueError):
    """An argument has the right type but an invalid value, such as a `ttl` of 0."""


@exported_by("quorate")
class KeyReused(InvalidValue):
    """An idempotency key belongs to a call with other arguments, or of another function.

    That first call has taken effect, and this one has changed nothing. A web service answers with
    status 422.
    """


@exported_by("quorate")
class ResultDiscarded(UsageError):
    """A call with this idempotency key has taken effect, but its result is gone.

    A replicated object discards its oldest results if the store is short of room. The command has
    not run again. Treat the request as done, and do not repeat it with another key.
    """


@exported_by("quorate")
class InvalidType(UsageError, TypeError):
    """An argument has the wrong type, or a required argument is missing."""


class BadMessage(QuorateError):
    """A peer or client sent a malformed message. The receiver drops it and keeps running."""


@exported_by("quorate.workbench")
class ProtocolBug(QuorateError):
    """An invariant of a protocol was violated. The actor stops permanently."""


@exported_by("quorate")
class StorageError(QuorateError):
    """The disk failed, or its contents are corrupt. The node stops."""


class StateLost(StorageError):
    """An actor has learned from its peers that it has forgotten state that it needs. It stops."""


class DataLost(StorageError):
    """A node has lost data that it had written to disk. Other members may have copies.

    Attributes:
        problem: The part of the message that says what was lost, without the advice.
    """

    def __init__(self, problem: str, node: str) -> None:
        advice = f"`quorate member replace {node}` rebuilds this node from them"
        condition = "If this is a replica of the service, and the other members are healthy"
        super().__init__(f"{problem}. {condition}, {advice}")
        self.problem = problem


def _restored(cls: type[QuorateError], args: tuple[object, ...]) -> QuorateError:
    """Create an error without calling its constructor. Pickle then sets its attributes."""
    error = cls.__new__(cls)
    error.args = args
    return error
