"""Fencing tokens: the checks that all fences share, and the header that carries a token."""

from __future__ import annotations

import hashlib
import re
from typing import Protocol
from urllib.parse import quote

from quorate.service.api.errors import Fenced

HEADER = "Fencing-Token"


class Fenceable(Protocol):
    """Anything with the name and the token of a lock: an AsyncLock, a Lock or a JobRun."""

    @property
    def name(self) -> str:
        """The same for all holders."""

    @property
    def token(self) -> int:
        """Greater than the token of any earlier holder."""


def fence_headers(lock: Fenceable) -> dict[str, str]:
    """Return the HTTP header that announces a lock to a server with a `FenceMiddleware`.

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
    """The error for a former holder, or for a store whose tokens have fallen back."""
    return Fenced(
        f"lock {lock.name!r}: token {lock.token} is older than {latest}, seen before. If every new "
        "holder is refused since the store was restored or replaced, run "
        f"`quorate raise-tokens {latest}`"
    )


def storage_name(name: str) -> str:
    """The name of a lock's row in a database, or of its file.

    It differs for each lock even where letter case is ignored, and is safe in any SQL statement.
    """
    readable = re.sub(r"\W+", "-", name, flags=re.ASCII)[:180]
    return f"{readable}.{hashlib.sha256(name.encode()).hexdigest()}"
