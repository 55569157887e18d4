"""What operators can see of jobs, and what they can do to them.

Read `control` first.

| module | duty |
| --- | --- |
| `control`, `summary` | lists, triggers, pauses and forgets jobs; puts a status into words |
| `monitor`, `job_health` | notice and explain that a job is not running |
| `lock_notes` | what a holder tells other workers and the doctor in its lock's key |
"""
