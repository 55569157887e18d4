"""Epoch changes, which follow a failover or a restore, and what follows a clean restart instead.

With asynchronous replication, the primary may grant a lock to A, and die before the standby has the
entry. The promoted standby knows nothing of A. Without this rule it would grant the same lock to B,
with the same fencing token, while A still relied on it. Nobody can tell from the surviving log
whether entries were lost, so every failover is treated as if they were. So is a start after a
crash, which looks exactly like the start of a backup (see `restarts`):

1. The database appends nothing but an epoch change to a log that has been moved (`Head.is_intact`),
   and each append names its epoch, so no request from an earlier epoch takes effect in the new one.
2. An epoch change gives the store a new id, which makes all later tokens higher than the lost ones.
3. A holder relies on one renewal for less than the grace period, whatever its TTL. A contender that
   queues within a grace period after the change leaves again, until all lost holders are gone.
4. Leases are extended, because their latest renewals may be among the lost entries.

A contender whose key has survived needs no delay. Every lost contender queued behind it, so none of
them has held the lock for as long as the survivor's lease has been valid without interruption.

After a clean restart, the log continues in its epoch, with a *resumption*: an ordinary entry that
raises the tokens. The server may have started from a copy of its disk, whose original has gone on
to issue tokens. But the original then did that under a later id, so the id that ended with the
shutdown is *complete*: each copy has all that was written under it. **A request that names a
former id is served under the present one if only clean restarts have happened since.** So fences,
groups and watches continue; see `link`. A process that has seen the original go on ends that with
an epoch change.

All of this assumes that the old primary has stopped before the new one is used.
"""

import re
import secrets

from quorate.store.api import key_layout, messages, store_ids
from quorate.store.api.store_format import RELEASE
from quorate.store.api.values import prefix_end
from quorate.store.state.cursor import LEASE, VALUE
from quorate.store.state.state_machine import StateMachine
from quorate.store.transports.postgres.entries import Action, DatabaseEntry, encode_entry
from quorate.store.transports.postgres.table import Append, Head
from quorate.store.transports.target import Failover

GRACE_S = 20.0
"""The default grace period. A longer one lets holders outlast longer outages of the database, and
delays new contenders for longer after a failover."""
LISTED_IDS_MAX = 256
"""After so many more clean restarts, an id counts as one under which writes may have been lost."""


def new_epoch(clock_ms: int) -> int:
    """An epoch that begins at this time. The new id of the store is derived from it."""
    return store_ids.new_id(clock_ms, secrets.randbits(store_ids.RANDOM_BITS))


def is_change_due(head: Head, lost_epoch: int) -> bool:
    """Whether an epoch change must be declared before the log is used.

    Args:
        head: The head of the log.
        lost_epoch: The latest epoch of which this process has applied entries that are no longer
            in the log; 0 for none.
    """
    # A virtual machine that was rolled back with its memory looks as if nothing had happened.
    # Only a process that has seen the lost entries can tell, so its word counts, too.
    return not head.is_intact or head.epoch <= lost_epoch


def declaration(head: Head, lost_epoch: int) -> Append:
    """The request that changes the epoch. If several processes send one, only the first counts."""
    # The new primary's clock may be behind the old one's. An epoch from that clock alone could be
    # lower than the last, and so would the store's new id and its fencing tokens: a fence would
    # then accept the lost holder of a lock, and reject the new one.
    epoch = max(new_epoch(head.clock_ms), head.epoch + 1, lost_epoch + 1)
    entry = encode_entry(DatabaseEntry(Action.EPOCH_CHANGE, RELEASE, 0, 0, [], epoch))
    return Append(entry, head.epoch, new_epoch=epoch)


def resumption(head: Head, machine: StateMachine, now_max_ms: int | None) -> Append:
    """The entry for a clean restart. It raises the tokens, and lists both ids.

    It consists of commands that every release knows. An epoch change would extend the leases, and
    a new kind of entry would stop the programs of earlier releases.
    """
    former_id = machine.store_id
    new_id = store_ids.id_of_copy(former_id, machine.revision, new_epoch(head.clock_ms))
    commands: list[messages.Command] = [
        messages.OpenSession(),
        messages.RaiseTokens(store_ids.token_below(new_id)),
        _add_id(machine, key_layout.COMPLETE_IDS_KEY, former_id),
        _add_id(machine, key_layout.RESTART_IDS_KEY, new_id),
        messages.CloseSession(),
    ]
    write = messages.Write(secrets.randbits(63), 1, 1, 0, commands)
    entry = encode_entry(DatabaseEntry(Action.WRITES, RELEASE, 0, 0, [write], head.epoch))
    return Append(entry, head.epoch, new_epoch=head.epoch, now_max_ms=now_max_ms)


def complete_ids(machine: StateMachine) -> list[int]:
    """Return the former ids of a store of which its log has every write, oldest first."""
    return _listed_ids(machine, key_layout.COMPLETE_IDS_KEY)


def restart_ids(machine: StateMachine) -> list[int]:
    """Return the ids that clean restarts have given a store, oldest first."""
    return _listed_ids(machine, key_layout.RESTART_IDS_KEY)


def _listed_ids(machine: StateMachine, key: bytes) -> list[int]:
    item = machine.keyspace.get(key)
    return [int(id, 16) for id in re.findall(rb"[0-9a-f]+", item[VALUE] if item else b"")]


def _add_id(machine: StateMachine, key: bytes, store_id: int) -> messages.Put:
    ids = [*_listed_ids(machine, key), store_id][-LISTED_IDS_MAX:]
    return messages.Put(key, b" ".join(b"%x" % id for id in ids))


def has_survived(slot: int, epoch: int, head: Head) -> bool:
    """Whether the entries up to a slot of an epoch are in the log, as far as the head tells."""
    return epoch == head.epoch or (epoch == head.previous_epoch and slot < head.epoch_slot)


def failover(head: Head, machine: StateMachine, elapsed_ms: int) -> Failover | None:
    """Return the failover that is pending or in its grace period, `elapsed_ms` after a head."""
    if not head.is_intact:
        return Failover(True, 0.0, lambda _: False)
    if (left_ms := head.grace_until_ms - head.current_ms - elapsed_ms) <= 0:
        return None

    def is_renewed(id: int) -> bool:
        # Without a renewal, the lease of a lock still has the expiry that `extend_leases` has set.
        lease, changed_ms = machine.leases.get(id), head.grace_until_ms - head.grace_ms
        return bool(lease and lease.expires_ms > changed_ms + min(lease.ttl_ms, head.grace_ms))

    return Failover(False, left_ms / 1000, is_renewed)


def extend_leases(machine: StateMachine, now_ms: int, grace_ms: int) -> None:
    """Make each lease last as long as its holder may rely on a renewal that was lost."""
    # The leases of locks and groups are renewed several times in each grace period, so they need no
    # more than that. A lock with a TTL of an hour whose release was lost is free again soon.
    renewed_often = {
        item[LEASE]
        for prefix in key_layout.LEASED_PREFIXES
        for _, item in machine.keyspace.items(prefix, prefix_end(prefix))
    }
    for lease in machine.leases.snapshot():
        ttl_ms = min(lease.ttl_ms, grace_ms) if lease.id in renewed_often else lease.ttl_ms
        machine.leases.set_expiry(lease.id, now_ms + ttl_ms)
