"""The replicated key-value store on which all recipes run, and the ways to reach it.

Read `api.messages` first, and then `state`. Each layer imports only the layers listed below it:

- `transports` connects a client to each kind of store.
- `replication` orders the store's log with Paxos or PBFT.
- `state` is the state machine. Its state is a function of that log alone.
- `health` collects the problems of background work, and `etcd` has etcd's wire protocol.
- `api` has the messages, errors and values that clients and replicas share.
- `config` parses configuration files, addresses and connection strings.

A write travels through `transports` and `quorate.server` to `replication`, which applies it to the
`state` of every replica once the protocol has decided it. docs/explanation/one-write.md follows
that path.

Invariants:

- Reads and writes are linearizable, and an acknowledged write is durable on a quorum.
- A retried write takes effect at most once. The caller learns that it took effect, that it did not
  and never will, or that its outcome is unknown.
- A lease never expires while its holder relies on it.
"""
