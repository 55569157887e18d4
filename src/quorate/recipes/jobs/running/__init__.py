"""Runs one job in one worker: takes its lock, calls its function, and records the outcome.

Read `worker` first, and then `singleton` or `scheduled_job`.

| module | duty |
| --- | --- |
| `worker` | one process's participation in one job: the lock, and graceful shutdown |
| `singleton`, `scheduled_job` | when each kind of job takes the lock, and what it records |
| `lock_hold` | one acquisition of the lock, and what the end of its function means |
| `caller` | calls the function under the lock, and stops it |
| `invocation`, `failure` | the boundary around a user's function, where an exception becomes text |
| `reporter` | reports a failure to the log, health, the history and `on_failure` |
| `supervisor` | restarts background tasks after a failure |
"""
