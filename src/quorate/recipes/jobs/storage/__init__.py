"""What the store knows about a job, and the times at which the job is due.

Read `state` first.

| module | duty |
| --- | --- |
| `state` | the state machine of a job, without I/O |
| `repository` | reads and writes that state atomically |
| `record_queue` | writes the records of shards, and late errors, in the background |
| `schedule`, `wall_clock` | cron expressions and intervals; the time of day |
"""
