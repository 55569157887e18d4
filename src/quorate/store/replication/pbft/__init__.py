"""Replication of the store with PBFT, which tolerates f faulty replicas and any faulty clients.

Read `replicator` first.

`protocols.byzantine.pbft` orders opaque operations. This package is its *host*, which gives them a
meaning:

- `replicator` connects the protocol's outputs with the parts below.
- `store_check` keeps different stores apart, and keeps a replica from voting until it has the data.
  `store_record` is its file.
- `admission` limits what clients may send.
- `execution` applies ordered operations to the store, with the permission checks of `access`.
- `ticker` requests an empty operation when a lease is due, so that the agreed time advances.
- `reads` serves reads that were not ordered, and `watch_streams` sends changes to clients.
- `checkpoints` takes and restores checkpoints. A checkpoint is a Merkle tree (`merkle`,
  `state_tree`). `archive` keeps it on disk, `state_chunks` serves it to peers, and `fetcher`
  fetches it from them.

Invariants:

- Execution is deterministic. The effect and the response of an operation depend only on the store,
  the operation and the stamp of its batch, never on this host's clock or configuration.
- A checkpoint is durable before the protocol learns its digest.
- No data from another replica is used before it has been verified against a digest that f + 1
  replicas have confirmed.
- Nothing that a single replica sends proves anything. Clients compare the responses and events of
  several replicas, so correct replicas must produce them identically.
"""
