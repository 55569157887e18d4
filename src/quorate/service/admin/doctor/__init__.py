"""The checks of `quorate doctor`.

`collect` queries the replicas. `cluster` and `pbft` derive `findings` from their reports, without
any I/O. `jobs` reads and checks the status of the jobs.
"""
