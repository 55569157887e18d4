"""Replicated objects, locks, jobs, group membership, mirrors and optimistic transactions.

A recipe runs entirely in the client. Recipes use only the keys, transactions, leases and watches of
`ClientCore`, so the same code works on every kind of store.

| module | duty |
| --- | --- |
| `core` | the interface to the store, which hides its kind |
| `lease` | renews a lease in the background, and decides until when the client may rely on it |
| `state_machine` | state-machine replication: a log of commands, and snapshots |
| `replicated` | replicated objects: a user's class as plain data, on `state_machine` |
| `consensus` | `propose`: one decision for each name |
| `locks` | locks and semaphores |
| `jobs` | singletons and scheduled jobs |
| `fencing` | lets a resource reject a former holder of a lock |
| `group` | group membership: one leased key for each member |
| `multicast` | the views and ordered messages of a group |
| `mirror` | a typed local cache of a key prefix, kept current by a watch |
| `outages` | reports mirrors and copies of objects that cannot reach the store |
| `transaction` | `atomic` and `update`, by optimistic concurrency control |
| `names` | converts between a name and the prefix of its keys |
| `prefix_snapshot` | reads all keys with a prefix at one revision |

Invariants:

- **The client stops relying on a lease before the store expires it.** The client counts from
  before it sent the request, and relies on only 90 % of the TTL (`lease`). The store counts from
  after it received the request. Under Paxos, the store never counts faster than real time
  (`store/replication/paxos/lease_clock.py`); under PBFT, it adds a margin for the error of its
  clock (`protocols/byzantine/pbft/clock.py`). While their assumptions about clocks hold, a lock
  ends sooner only if somebody revokes its lease or deletes its key.
"""
