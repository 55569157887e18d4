"""Connects the store to a consensus protocol, which orders the commands of all replicas.

Read `replicator` first.

`replicator` defines the interfaces, and the packages `paxos` and `pbft` implement them. The other
modules do not depend on the protocol:

- `watchers` and `interval_index` send changes to the clients that watch keys.
  `held_changes` collects the changes of paced watches.
- `read_responder` and `backup_streams` send large responses at the pace of each client.
- `snapshots`, `log_compaction` and `disk_space` save the store, truncate the log, and keep enough
  disk space free to do both.
- `memory_limit` announces how much memory the replica has, so that the store stays within it.
- `client_memory` charges watches and queued requests to the quotas of their users.
- `operator_events` and `statistics` record what operators see in status reports and metrics, and
  `audit_log` records who has changed what.
- `replay_check` and `majority_check` stop a replica whose state is wrong.
- `invariant_checker` checks the store's consistency in simulations.

Invariants:

- Every correct replica applies the same commands in the same order, without gaps.
- A write is acknowledged only after it is durable on a quorum of replicas.
- The log is truncated only up to a snapshot that is durable.
- A watch receives every change in its range, in order, or an error that says that it cannot.
"""
