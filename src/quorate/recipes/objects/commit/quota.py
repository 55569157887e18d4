"""Rejects a change that can never fit into the store, before its first part is sent."""

import math

from quorate._util.sizes import format_size
from quorate.recipes.state_machines.log import MachineLog
from quorate.store.api.errors import QuotaExceeded, StoreFull


async def require_quota_for(log: MachineLog, size_bytes: int) -> None:
    """Raise StoreFull if a change of this size exceeds the whole quota of the store or the user.

    Its parts would otherwise fill the store, and the writes of all other programs would fail until
    those parts are discarded.
    """
    if not log.core.target.meters_keys:  # the quota of etcd may be only an assumption
        return
    space = await log.core.space()
    if size_bytes <= space.free_bytes:
        return
    error, whose, command = StoreFull, "the store", "quorate limits --quota"
    quota_bytes = (await log.core.info(log.timeout)).quota_bytes
    # The store tells a user its room, but not its quota. This quotient is the quota if one limit
    # determines both figures, and otherwise lies between the user's quota and the store's.
    if space.user and space.used_share != 1:
        implied_bytes = math.ceil(space.free_bytes / (1 - space.used_share))
        if implied_bytes < quota_bytes - 1 and size_bytes <= quota_bytes:
            error, whose, command = QuotaExceeded, f"user {space.user!r}", "quorate role quota"
            quota_bytes = implied_bytes
    if size_bytes > quota_bytes:
        raise error(
            f"a change of {format_size(size_bytes)} to {log} is larger than the whole quota of "
            f"{whose}, which is at most {format_size(quota_bytes)}. Nothing was written. "
            f"Store less, or raise the quota with `{command}`"
        )
