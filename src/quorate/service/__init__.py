"""The coordination service: a replicated key-value store, and the client and recipes that use it.

- `api` has the messages, errors and values that clients and replicas share.
- `store` is the state machine. Its state is a function of the log alone.
- `replication` orders that log with Paxos or PBFT, and `server` serves it to clients.
- `client` has the public clients, locks and jobs. `targets` connects them to each kind of store.
- `sql` has the outbox and two-phase commit, which use only the client.
- `admin` and `dashboard` are for operators, and `etcd` has etcd's wire protocol.

The modules beside these packages parse configuration files, addresses and connection strings.

A write travels from `client` through `server` to `replication`, which applies it to the `store` of
every replica once the protocol has decided it. docs/explanation/one-write.md follows that path.

Invariants:

- Reads and writes are linearizable, and an acknowledged write is durable on a quorum.
- A retried write takes effect at most once. The caller learns that it took effect, that it did not
  and never will, or that its outcome is unknown.
- A lease never expires while its holder relies on it.
"""
