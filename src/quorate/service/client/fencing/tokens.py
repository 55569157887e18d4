"""Fencing tokens: the checks that all fences share, and the header that carries a token."""

from __future__ import annotations

import hashlib
import re
from typing import Protocol
from urllib.parse import quote

from quorate.service.api.errors import Fenced

HEADER = "Fencing-Token"


class Fenceable(Protocol):
    """Anything that has a lock's name and fencing token, such as a Lock, AsyncLock or JobRun."""

    @property
    def name(self) -> str:
        """The name of the lock, which is the same for all holders."""

    @property
    def token(self) -> int:
        """The fencing token, which is greater than that of any earlier holder."""


def fence_headers(lock: Fenceable) -> dict[str, str]:
    """Return the HTTP header that sends a lock's fencing token to a `FenceMiddleware`.

    Args:
        lock: An `AsyncLock`, `Lock` or `JobRun`.

    Returns:
        The header, as in `httpx.post(url, headers=fence_headers(lock))`.

    Raises:
        Fenced: If the lock has not been acquired, or has been released.

    Example:
        >>> import quorate
        >>> with client.lock("invoices") as lock:
        ...     print(quorate.fence_headers(lock))
        {'Fencing-Token': 'invoices:...'}
    """
    require_token(lock)
    return {HEADER: f"{quote(lock.name, safe='')}:{lock.token}"}


def require_token(lock: Fenceable) -> None:
    """Raise Fenced if a lock has no token."""
    if lock.token <= 0:
        raise Fenced(f"lock {lock.name!r} is not held")


def stale_token_error(lock: Fenceable, latest: int) -> Fenced:
    """Return the exception for a token that is older than `latest`."""
    return Fenced(
        f"fencing token {lock.token} of lock {lock.name!r} is stale: the resource has seen "
        f"{latest}. If every new holder is rejected because the store was restored or replaced, "
        f"run `quorate raise-tokens {latest}`"
    )


def storage_name(name: str) -> str:
    """Encode a name for use as a primary key or a file name.

    Different names give different results even on a case-insensitive file system or collation, and
    the result needs no escaping in SQL.
    """
    readable = re.sub(r"\W+", "-", name, flags=re.ASCII)[:180]
    return f"{readable}.{hashlib.sha256(name.encode()).hexdigest()}"
