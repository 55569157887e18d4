"""Fencing tokens: the checks that all fences share, and the header that carries a token."""

import hashlib
import re
from typing import NamedTuple, Protocol
from urllib.parse import quote

from quorate.errors import InvalidType
from quorate.store.api.errors import Fenced, ForeignToken
from quorate.store.api.values import qualified_name

HEADER = "Fencing-Token"
LINEAGE_HEADER = "Fencing-Lineage"
LAYOUT_HEADER = "Fencing-Layout"
SHARED_HEADER = "Fencing-Shared"


class Fenceable(Protocol):
    """Anything that has a lock's name and fencing token, such as a Lock, AsyncLock or JobRun.

    Those three classes also have a `lineage`, which identifies the store that issued the token. If
    an object has this attribute, a fence checks that the token comes from the store to which the
    fence belongs. If the object has a `namespace`, the fence treats the namespace as part of the
    lock's name. If its attribute `shared` is True, the token is that of a reader.
    """

    @property
    def name(self) -> str:
        """The name of the lock, which is the same for all holders."""

    @property
    def token(self) -> int:
        """The fencing token, which is greater than that of any earlier holder."""


class ShardLayout(NamedTuple):
    """What all shards of a job have in common until their number changes. It is `Fenceable`.

    After such a change, an item belongs to a shard whose lock has another name. A fence that knew
    only locks would accept both its frozen former owner and its new one. So a fence checks the
    layout too, as if it were a lock with the job's name that all shards hold together.

    Attributes:
        name: The name of the job.
        namespace: The namespace of the job.
        token: A token that is higher than those of earlier layouts.
        lineage: The lineage of the store.
        shard: The number of the shard that presents the layout.
    """

    name: str
    namespace: str
    token: int
    lineage: int | None
    shard: int


def layout_in(lock: Fenceable) -> ShardLayout | None:
    """Return the layout of a `ShardRun`, or None for any other lock."""
    layout = getattr(lock, "_layout", None)
    return layout if isinstance(layout, ShardLayout) else None


def fence_headers(lock: Fenceable) -> dict[str, str]:
    """Return the HTTP headers that send a lock's fencing token to a `FenceMiddleware`.

    Args:
        lock: An `AsyncLock`, `Lock` or `JobRun`.

    Returns:
        The headers, as in `httpx.post(url, headers=fence_headers(lock))`.

    Raises:
        Fenced: If the lock has not been acquired, or has been released.

    Example:
        >>> import quorate
        >>> with client.lock("invoices") as lock:
        ...     print(quorate.fence_headers(lock))
        {'Fencing-Token': 'invoices:...', 'Fencing-Lineage': '...'}
    """
    require_token(lock)
    headers = {HEADER: _header_value(lock)}
    if (layout := layout_in(lock)) is not None:
        headers[LAYOUT_HEADER] = _header_value(layout)
    if is_reader(lock):
        headers[SHARED_HEADER] = "true"
    if (lineage := lineage_in(lock)) is not None:
        headers[LINEAGE_HEADER] = str(lineage)
    return headers


def _header_value(lock: Fenceable) -> str:
    return f"{quote(fence_name(lock), safe='')}:{lock.token}"


def fence_name(lock: Fenceable) -> str:
    """Return the name of a lock's fence, which is the lock's name in the whole store."""
    # The locks "invoices" of two namespaces have independent holders. With one fence for both, the
    # holder that acquired its lock later would make the fence reject the other.
    return qualified_name(getattr(lock, "namespace", ""), lock.name)


def lineage_in(lock: Fenceable) -> int | None:
    """Return the lineage of the store that granted a lock, or None if the object does not say."""
    lineage: int | None = getattr(lock, "lineage", None)
    return lineage


def is_reader(lock: Fenceable) -> bool:
    """Return whether a lock is shared, or is a semaphore with several permits."""
    return bool(getattr(lock, "shared", False) or getattr(lock, "_has_several_holders", False))


def require_token(lock: Fenceable) -> None:
    """Raise Fenced if a lock has no token, and InvalidType if it is not a lock."""
    if not hasattr(lock, "token"):
        raise InvalidType(
            f"lock must be a lock or a job's run, got {type(lock).__name__}; pass the lock itself, "
            "not its token or its name"
        )
    getattr(lock, "_reject_forked_child", bool)()  # only a job's run has this method
    if lock.token <= 0:
        raise Fenced(f"lock {lock.name!r} is not held")


def stale_token_error(lock: Fenceable, latest: int) -> Fenced:
    """Return the exception for a token that is older than `latest`."""
    return Fenced(
        f"fencing token {lock.token} of lock {lock.name!r} is stale: the resource has seen "
        f"{latest}. If every new holder is rejected because the store was restored or replaced, "
        f"run `quorate raise-tokens {latest}`"
    )


def foreign_token_error(lock: Fenceable, owner: int, how_to_move: str) -> ForeignToken:
    """Return the exception for a lock that the store with the lineage `owner` did not grant."""
    return ForeignToken(
        f"lock {lock.name!r} was granted by the store with lineage {lineage_in(lock)}, but its "
        f"fence belongs to the store with lineage {owner}. Check that QUORATE names the right "
        "store in this process. If you have replaced the store on purpose, stop all programs that "
        f"use the old one, and then {how_to_move}"
    )


def storage_name(name: str) -> str:
    """Encode a name for use as a primary key or a file name.

    Different names give different results even on a case-insensitive file system or collation, and
    the result needs no escaping in SQL.
    """
    readable = re.sub(r"\W+", "-", name, flags=re.ASCII)[:180]
    return f"{readable}.{hashlib.sha256(name.encode()).hexdigest()}"
