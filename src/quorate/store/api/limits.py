"""The limits on the sizes of requests, responses and stores."""

FRAME_BYTES_MAX = 4 << 20
KEY_BYTES_MAX = 4 << 10
VALUE_BYTES_MAX = 1536 << 10
"""1.5 MiB, which is etcd's default limit for a whole request."""
TRANSACTION_BYTES_MAX = 2 * VALUE_BYTES_MAX + (16 << 10)
"""Enough to compare a key with one value of the maximum size, and set it to another."""
TRANSACTION_DEPTH_MAX = 8
KEYS_MAX = 10_000
"""The maximum number of keys that one command may touch, and that one lease may have. A replica
cannot respond to anyone while it applies a command."""
OPERATIONS_MAX = 2 * KEYS_MAX
"""The maximum number of commands, comparisons and operations in a Write, or reads in a Query."""
ELEMENTS_MAX = 13 * OPERATIONS_MAX + 1024
"""The maximum number of msgpack elements in a frame, which bounds the work of decoding it. The
largest operation, a Put, has 13."""
LEASE_MS_MAX = 3650 * 86_400_000
LEASE_ID_MAX = (1 << 63) - 1
LISTED_LEASES_MAX = 100_000
LISTED_PAGE_MAX = 2_000
LISTED_KEY_BYTES = 200
"""The length at which a key is cut off in a list of leases."""
EXPIRES_MAX = 1 << 36
STORE_BYTES_MAX = 4 << 30
"""The default quota of a store."""
QUOTA_BYTES_MAX = 1 << 50
FORMAT_MAX = 255
"""The highest possible format of a store. PBFT's replicas announce theirs in one byte."""
HISTORY_CHANGES_MAX = 250_000
"""The maximum configurable length of the history. A historical read searches each block of later
changes, and sorts those that no read has needed before; see `History.first_changes`."""
SEQUENCE_DIGITS = 16
"""The length of the suffix that a sequential Put adds to its key."""
COMMAND_NUMBER_MAX = 1 << 62
PAGE_MAX = 10_000
"""The maximum number of items in a page of a range."""
PAGE_BYTES = 1 << 20
"""The approximate maximum size of a page of a range, and of the items in a command's result."""
ETCD_USABLE_SHARE = 0.9
"""The share of etcd's quota that Quorate may fill, because the alarm stops every client of etcd."""
