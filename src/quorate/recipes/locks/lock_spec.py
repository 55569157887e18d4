"""The validated arguments of a lock or a semaphore."""

import math

from quorate.errors import InvalidType, InvalidValue, UsageError
from quorate.recipes.keys.core import ClientCore
from quorate.recipes.keys.names import key_prefix
from quorate.recipes.locks.shared_keys import SHARED
from quorate.store.api.key_layout import LOCKS_PREFIX
from quorate.store.api.values import Duration, as_int64, seconds

TTL_MIN_S = 0.001
TTL_MAX_S = 86_400


class LockSpec:
    """The validated arguments of `lock` or `semaphore`.

    Attributes:
        wait_s: Seconds to wait for other holders. It is infinite only if no `wait` was given.
    """

    def __init__(
        self,
        core: ClientCore,
        name: str,
        ttl: Duration,
        wait: Duration | None = None,
        permits: int = 1,
        *,
        shared: bool = False,
    ) -> None:
        self.ttl_s = seconds(ttl, "ttl")
        self.wait_s = math.inf if wait is None else max(seconds(wait, "wait"), 0)
        if self.ttl_s < TTL_MIN_S:
            raise InvalidValue(f"ttl must be at least {TTL_MIN_S} seconds, got {self.ttl_s:g}")
        if self.ttl_s > TTL_MAX_S:  # otherwise a singleton would never run
            raise InvalidValue(
                f"ttl must be at most {TTL_MAX_S} seconds, got {self.ttl_s:g}; the lease is "
                "renewed automatically, so a lock can be held for longer than its ttl"
            )
        if as_int64(permits, "permits") < 1:
            raise InvalidValue(f"permits must be at least 1, got {permits}")
        if not isinstance(shared, bool):  # a setting such as "false" would let writers overlap
            raise InvalidType(f"shared must be a bool, got {type(shared).__name__}")
        self.core = core
        self.name = name
        self.shared = shared
        self.permits = SHARED if shared else min(permits, SHARED - 1)
        self.prefix = key_prefix(LOCKS_PREFIX, name)

    def require_one_holder(self, method: str) -> None:
        """Raise UsageError if the lock is shared, or is a semaphore with several permits."""
        if self.shared:
            raise UsageError(
                f"{method}() needs a lock with one holder, but {self.name!r} is shared; call it on "
                "a lock without shared=True"
            )
        if self.permits > 1:
            raise UsageError(
                f"{method}() needs a lock with one holder, but {self.name!r} has {self.permits} "
                "permits; to share a value for each of several processes, use join_group()"
            )
