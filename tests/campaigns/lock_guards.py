"""Guards of fenced writes and of shared locks. Removing any of them makes some seed fail.

See `guard_search` for how to run this module.
"""

from typing import Any

from campaigns.guard_search import Guard, main
from campaigns.seeded_locks import fenced_writes, readers_and_writers
from quorate.recipes.keys import lock_fence
from quorate.recipes.locks import queue_limits
from quorate.recipes.locks.queue_limits import QueueLimits
from quorate.recipes.locks.shared_keys import KeyUsers
from quorate.recipes.objects.commit.committer import Committer
from quorate.recipes.state_machines.log import MachineLog
from support.system.patches import replaced_by


def writes_unchecked(write_if_held: Any) -> Any:
    return lambda core, command, _fences, timeout: write_if_held(core, command, (), timeout)


def fails_all_calls(_: Any) -> Any:
    return lambda self, batch, error: self._fail_or_split(batch, error)


GUARDS = {
    "the store checks the lock with each write to a key": Guard(
        (lock_fence, "write_if_held", writes_unchecked), fenced_writes, promise="fence"
    ),
    "the store checks the lock with each call of an object": Guard(
        (MachineLog, "append_if_held", replaced_by(lambda log, *args: log.append(*args[:-1]))),
        fenced_writes,
        promise="fence",
    ),
    "a lost lock fails only its own calls in a batch": Guard(
        (Committer, "_fail_fenced_calls", fails_all_calls), fenced_writes, promise="outcome"
    ),
    "a contender obeys the limits of those ahead": Guard(
        (QueueLimits, "_scan", replaced_by(lambda *_: (None, 0))),
        readers_and_writers,
        promise="limit",
    ),
    "a contender reads back to a key that is known or clear": Guard(
        (queue_limits, "_clear_after", replaced_by(lambda _: 0)),
        readers_and_writers,
        promise="limit",
    ),
    "only the last user of a key revokes its lease": Guard(
        (KeyUsers, "leave", replaced_by(lambda *_: True)), readers_and_writers, promise="limit"
    ),
}

if __name__ == "__main__":
    main(GUARDS)
