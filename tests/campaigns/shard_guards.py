"""Guards of sharded jobs. Removing any of them makes some seed break a promise.

See `guard_search` for how to run this module.
"""

import contextlib
from typing import Any

from campaigns.guard_search import Guard, main
from campaigns.seeded_shards import scenario
from quorate import ShardRun
from quorate.recipes.jobs.context import StopReason
from quorate.recipes.jobs.shards import shard, shard_locks
from quorate.recipes.jobs.storage.state import JobState, Layout
from support.system.patches import Patch, replaced_by


def by_seed(patch: Patch, promise: str, seed: int = 0) -> Guard:
    """A guard without which a seed breaks this promise."""
    return Guard(patch, scenario, seed, promise)


def ignores_moves(stop: Any) -> Any:
    return lambda self, reason: reason is StopReason.MOVED or stop(self, reason)


def with_one_layout(_: Any) -> Any:
    return lambda self, store_id, token: Layout(store_id, 1)


GUARDS = {
    "a shard has one lock for all workers": by_seed(
        (shard, "LockSpec", lambda spec: lambda *arguments: spec(*arguments, permits=2)), "owners"
    ),
    "another number of shards waits for the former": by_seed(
        (shard_locks, "Range", lambda real: lambda *_, limit: real(b"x", b"y")), "owners", seed=25
    ),
    "a write in fenced() depends on the lock of the shard": by_seed(
        (ShardRun, "fenced", replaced_by(lambda run: contextlib.nullcontext())), "fenced"
    ),
    "the layout's token rises with each new number": by_seed(
        (JobState, "begin_layout", with_one_layout), "SQL", seed=1
    ),
    "an owner gives up its surplus shards": by_seed((shard.Shard, "stop", ignores_moves), "even"),
}  # fmt: skip


if __name__ == "__main__":
    main(GUARDS)
