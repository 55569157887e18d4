"""The checks of `quorate doctor`.

Read `findings` first.

`checkup` runs all checks. `collect` queries the replicas. `cluster` and `pbft` derive `findings`
from their reports, without any I/O, and so does `slowness`. `postgres` queries and checks a
database. `jobs`, `objects` and `outboxes` check the jobs, the replicated objects and the outboxes.
"""
