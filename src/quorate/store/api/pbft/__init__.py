"""The part of the API that only the clients and replicas of a PBFT cluster use.

Read `credentials` first.

- `credentials` builds the protocol's group and keys from the configuration, and names clients.
- `signed_config` signs and verifies the cluster's public configuration, and the greeting and login
  of each client connection. `signatures` has the Ed25519 operations beneath it.
- `reads`, `watch_messages` and `state_chunk_messages` are the formats of unordered reads, watches
  and state transfer.

Invariants: a token never leaves its client; only signatures made with it do. Each signature names
its purpose and its cluster, so that it is valid for nothing else. A node accepts only a
configuration that the operator has signed, and never returns to an earlier epoch.

`credentials` loads the protocol, so it is imported only for a PBFT cluster.
"""
