"""The checks of `quorate doctor`.

`collect` queries the replicas. `cluster` and `pbft` derive `findings` from their reports, without
any I/O. `postgres` queries and checks a database, and `jobs` the status of the jobs.
"""
