"""The exit codes of client commands, and how they report the errors of the service."""

import contextlib
import sys
from collections.abc import Iterator

from click.exceptions import Exit

from quorate.errors import UsageError
from quorate.store.api.errors import OutcomeUnknown, ServiceError, Unavailable
from quorate.store.transports.kinds import find_target

NOT_FOUND = 1
UNKNOWN = 2  # the write may or may not have been applied
UNAVAILABLE = 3  # the request had no effect
MISSED = 4  # a watch cannot continue, because the changes it needs were compacted


def fail(message: str, code: int) -> int:
    """Print an error on one line of stderr, and return the exit code."""
    print(f"quorate: {message}", file=sys.stderr)
    return code


@contextlib.contextmanager
def exit_on_service_error(endpoints: str) -> Iterator[None]:
    """Exit if a request fails, and report whether the write may have been applied."""
    try:
        yield
    except UsageError:
        raise
    except OutcomeUnknown as error:
        raise Exit(fail(f"{error}; the write may have been applied", UNKNOWN)) from error
    except ServiceError as error:
        message = f"{error}; nothing was changed"
        with contextlib.suppress(UsageError):  # the file that named the store may be gone by now
            hint = find_target(endpoints).unavailable_hint()
            if isinstance(error, Unavailable) and hint:
                message += f"; {hint}"
        raise Exit(fail(message, UNAVAILABLE)) from error
