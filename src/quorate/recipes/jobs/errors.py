"""The exceptions with which a job or an outbox's handler says what its failure means."""

from datetime import timedelta

from quorate._util.exports import exported_by
from quorate.errors import InvalidValue, QuorateError
from quorate.store.api import values


@exported_by("quorate")
class GiveUp(QuorateError):
    """Raise this in a scheduled job or an outbox's handler to make this attempt the last.

    The run has then failed, or the message is dead, until an operator retries it. In all other
    respects this is an ordinary failure: it is logged, and a job's `on_failure` is called. An
    exception group counts if it contains only `GiveUp`.

    A singleton or a shard has no last attempt, and is restarted as after any other failure. To end
    one, or to drop a message, return from the function.

    Example:
        >>> import quorate
        >>> raise quorate.GiveUp("the price list for May is missing")
        Traceback (most recent call last):
        quorate.GiveUp: the price list for May is missing
    """


@exported_by("quorate")
class RetryAfter(QuorateError):
    """Raise this in a job or an outbox's handler to set the least wait before the next attempt.

    This is an ordinary failure, which uses up an attempt. Later runs of the job, or later messages
    with the same key, wait too, so limit a time that another service has chosen. In an exception
    group, the longest wait counts.

    Args:
        seconds: The least time until the next attempt, as a number or a `timedelta`. A longer
            backoff still applies. A negative time, as for a date that has passed, counts as 0.

    Attributes:
        seconds: That time, as a number.

    Raises:
        InvalidType: If `seconds` has another type. Convert the text of a header with `int`.
        InvalidValue: If `seconds` is NaN, or 1e9 or more, as a Unix timestamp is.

    Example:
        >>> import quorate
        >>> retry_after = "120"  # the header of a response with status 429
        >>> raise quorate.RetryAfter(min(int(retry_after), 3600))
        Traceback (most recent call last):
        quorate.RetryAfter: the next attempt must wait for at least 120 s
    """

    seconds: float = 0.0

    def __init__(self, seconds: float | timedelta) -> None:
        self.seconds = wait_in_seconds(seconds)
        super().__init__(f"the next attempt must wait for at least {self.seconds:.10g} s")


def wait_in_seconds(wait: float | timedelta) -> float:
    """Convert the argument of `RetryAfter`. Raises InvalidType or InvalidValue."""
    wait_s = float(values.seconds(wait, "the wait of RetryAfter"))
    if wait_s >= values.FOREVER_S:
        raise InvalidValue(
            f"the wait of RetryAfter must be less than {values.FOREVER_S:.0f} seconds, got {wait}; "
            "pass a duration and not a point in time, or raise GiveUp"
        )
    return max(0.0, wait_s)
