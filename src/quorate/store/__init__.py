"""The coordination service: a replicated key-value store, and the client and recipes that use it.

The layers are listed from top to bottom. Each imports only the layers below it:

- `dashboard` and `admin` are for operators.
- `server` is a replica, which serves the store to clients.
- `conditions` defines the problems that need an operator. The metrics and the doctor both use it.
- `sql` has the outbox and two-phase commit.
- `client` has the public clients, `Client` and `AsyncClient`.
- `recipes` builds locks, jobs and more from keys, leases and watches, on any kind of store.
- `transports` connects a client to each kind of store.
- `replication` orders the store's log with Paxos or PBFT.
- `store` is the state machine. Its state is a function of that log alone.
- `health` collects the problems of background work, and `etcd` has etcd's wire protocol.
- `api` has the messages, errors and values that clients and replicas share.
- `config` parses configuration files, addresses and connection strings.

A write travels from `client` through `server` to `replication`, which applies it to the `store` of
every replica once the protocol has decided it. docs/explanation/one-write.md follows that path.

Invariants:

- Reads and writes are linearizable, and an acknowledged write is durable on a quorum.
- A retried write takes effect at most once. The caller learns that it took effect, that it did not
  and never will, or that its outcome is unknown.
- A lease never expires while its holder relies on it.
"""
