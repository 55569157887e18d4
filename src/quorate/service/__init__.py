"""The coordination service: a replicated key-value store, and the client and recipes that use it.

- `api` has the messages, errors and values that clients and replicas share.
- `store` is the state machine. Its state is a function of the log alone.
- `replication` orders that log with Paxos or PBFT, and `server` serves it to clients.
- `client` has the public clients, locks and jobs. `targets` connects them to each kind of store.
- `sql` has the outbox and two-phase commit, which use only the client.
- `admin` and `dashboard` are for operators, and `etcd` has etcd's wire protocol.

The modules beside these packages parse configuration files, addresses and connection strings.
"""
