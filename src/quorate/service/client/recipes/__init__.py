"""Locks, group membership, mirrors and optimistic transactions.

A recipe runs entirely in the client. Recipes use only the keys, transactions, leases and watches of
`ClientCore`, so the same code works on every kind of store.

| module | duty |
| --- | --- |
| `lease` | renews a lease in the background, and decides until when the client may rely on it |
| `lock_queue` | the FIFO queue of leased keys behind every lock and semaphore |
| `lock_ownership` | which thread or task owns which acquisition |
| `lock_base`, `async_lock` | the lock objects that programs use |
| `group` | group membership: one leased key for each member |
| `mirror` | a typed local cache of a key prefix, kept current by a watch |
| `transaction` | `atomic` and `update`, by optimistic concurrency control |
| `prefix_snapshot` | reads all keys with a prefix at one revision |

Invariants:

- **The client stops relying on a lease before the store expires it.** The client counts from
  before it sent the request, and relies on only 90 % of the TTL (`lease`). The store counts from
  after it received the request. Under Paxos, the store never counts faster than real time
  (`replication/paxos/lease_clock.py`); under PBFT, it adds a margin for the error of its clock
  (`protocols/byzantine/pbft/clock.py`). While their assumptions about clocks hold, a lock ends
  sooner only if somebody revokes its lease or deletes its key.
- **A lock has at most `permits` holders in the store:** those with the oldest keys in its queue.
- **Fencing tokens increase from holder to holder,** because a token is derived from the revision
  that created the holder's key. A paused process can still act after its lease has expired, so
  only a resource that checks the token (`client/fencing`) is fully protected.
"""
