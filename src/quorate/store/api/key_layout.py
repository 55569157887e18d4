"""The reserved keys, in which locks, groups, jobs, objects and the other recipes keep their state.

The store knows this layout because it treats these keys differently from a program's own: in its
permissions, its quotas and its audit log. The keys are stored data, so a prefix never changes.
"""

RESERVED_PREFIX = b"quorate/"
"""The prefix of the service's own keys."""
LOCKS_PREFIX = b"quorate/locks/"
GROUPS_PREFIX = b"quorate/groups/"
BATCHES_FOLDER = b"sent/"
"""Follows a group's prefix in the keys of its messages, which thus sort after those of members."""
_BATCH_END = b"/batch"
VIEW_MARKER = b"view"
"""Follows a group's prefix in the key that each join rewrites. It sorts after the other keys."""
JOBS_PREFIX = b"quorate/jobs/"
RUNS_PREFIX = b"quorate/runs/"
"""The prefix of the records of runs. They are apart from the jobs, which all workers watch."""
LEASED_PREFIXES = LOCKS_PREFIX, GROUPS_PREFIX
"""The prefixes of keys that must have a lease. Without one, a lock might never be released."""
BACKUP_PERMISSION = b"quorate/backup"
"""A role that has exactly this name among its read permissions may take backups."""
RETIRED_KEY = b"quorate/retired"
"""A store that has this key rejects all reads and writes of keys and leases; see `StoreRetired`."""
COMPLETE_IDS_KEY = b"quorate/complete-ids"
"""Lists the former ids of a store in PostgreSQL under which it is known to have lost no write."""
RESTART_IDS_KEY = b"quorate/restart-ids"
"""Lists the ids that clean restarts of PostgreSQL have given a store."""
STATUS_PREFIX = b"quorate/status/"
"""The prefix of the records about outboxes and transactions in doubt."""
DECISION_LOG_PREFIX = b"quorate/decisions/"
"""The prefix of the decision logs of two-phase commit."""
OBJECTS_PREFIX = b"quorate/objects/"
OBJECT_HEAD_PATH = b"log/head"
"""Follows an object's prefix in the key whose deletion deletes the object."""
IMPORT_MARKER_PATH = b"imported"
"""Follows an object's prefix in a key that never exists. An import sends a delete of this key, so
that the store audits the import. Unlike a put, a delete leaves nothing, and fits a full store."""
PROPOSALS_PREFIX = b"quorate/proposals/"
DATA_PREFIXES = OBJECTS_PREFIX, PROPOSALS_PREFIX
"""The prefixes of reserved keys that hold a program's own data."""
NAMED_DATA_PREFIXES = *DATA_PREFIXES, DECISION_LOG_PREFIX
"""The prefixes of reserved keys that follow the read and write permissions for their names."""
NAMED_PREFIXES = (
    *LEASED_PREFIXES,
    *NAMED_DATA_PREFIXES,
    JOBS_PREFIX,
    RUNS_PREFIX,
    STATUS_PREFIX,
)
"""The prefixes that are followed by the quoted name of a lock, job, object or the like."""


def is_coordination_key(key: bytes) -> bool:
    """Return whether a key belongs to a lock, a job or the like, as opposed to a program's data.

    These keys can be written even if the store is full: a program that deletes keys to make room
    may need a lock for that. A growing object would use up that reserve, and stop all locks.
    """
    return key.startswith(RESERVED_PREFIX) and not (
        key.startswith(DATA_PREFIXES) or is_batch_key(key)
    )


def object_path(key: bytes) -> bytes:
    """Return what follows the object's prefix in a key, or b"" for a key of no object."""
    if not key.startswith(OBJECTS_PREFIX):
        return b""
    return key.removeprefix(OBJECTS_PREFIX).partition(b"/")[2]


def batch_suffix(lease: int) -> bytes:
    """Return what follows a group's prefix in the key to which the member with this lease sends."""
    return b"%s%x%s" % (BATCHES_FOLDER, lease, _BATCH_END)


def is_view_marker(key: bytes) -> bool:
    """Check whether a key is the one that each join of a group rewrites."""
    return key.startswith(GROUPS_PREFIX) and key.split(b"/")[3:] == [VIEW_MARKER]


def is_batch_key(key: bytes) -> bool:
    """Return whether a key holds messages to a group."""
    return key.startswith(GROUPS_PREFIX) and key.endswith(_BATCH_END)
