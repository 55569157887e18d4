"""What operators can see of jobs, and what they can do to them.

Read `diagnosis` first.

| module | duty |
| --- | --- |
| `diagnosis` | says what state a job or a shard is in, and why, for every view |
| `observation` | turns the keys of a job into the facts for that diagnosis |
| `control`, `summary` | lists, triggers, pauses and forgets jobs; lays out a status as a row |
| `monitor`, `job_health` | report the diagnosis in a worker's log and health, and the recovery |
| `lock_notes` | what a holder tells other workers and operators in its lock's key |
"""
