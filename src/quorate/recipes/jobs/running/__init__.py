"""Runs one job in one worker: takes its lock, calls its function, and records the outcome.

Read `worker` first, and then `singleton` or `scheduled_job`.

| module | duty |
| --- | --- |
| `worker` | one process's participation in one job: the lock, the call, graceful shutdown |
| `singleton`, `scheduled_job` | when each kind of job takes the lock, and what it records |
| `invocation` | calls the user's function |
| `supervisor` | restarts background tasks after a failure |
"""
