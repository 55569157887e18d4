"""The state of the key-value store, which each replica computes from the log.

Read `state_machine` first.

`state_machine` applies log entries (`log_entry`) to these parts:

- `keyspace`: the keys in order, with their values and revisions. `history` is its undo log, and a
  `cursor` reads a consistent view of it while it changes.
- `transaction`: executes puts, deletes and transactions.
- `leases`: the leases, and the keys attached to them.
- `sessions`: the results of recent commands, so that a retry is not executed twice.
- `users`: users, roles and tokens. `permissions` says which requests a user may make.
- `capacity`: how much fits into the memory of the replicas. `quotas` limits each user's share.
- `work_limit`: bounds the time that one entry takes.
- `rules`: the numbers with which these parts decide whether a write is accepted.

Invariants:

- The state is a function of the log alone. Nothing that is applied reads a clock, a random number
  or a setting of the local replica, or depends on the iteration order of a set.
- A command takes effect entirely or not at all, and all its changes have one revision.
- A command takes effect at most once, however often it appears in the log.
- A key's lease is live and lists that key. A lease's keys are all deleted in one revision.
- A store that is restored from a snapshot behaves exactly like the original.

`invariants` describes how the consistency of these parts is checked.
"""
