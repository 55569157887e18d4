"""Singletons, sharded jobs and scheduled jobs: work that only one of many processes does.

Read `state` first, and then `worker`.

There is no central scheduler. Every process that defines a job is a worker for it. One worker
takes the job's lock, and records what it does in the job's state, one key in the store.

| module | duty |
| --- | --- |
| `scheduler` | collects the decorated functions of a client, and starts a worker for each |
| `spec` | a decorated function, and the arguments of its decorator |
| `registration`, `roster` | the one lease and the one watch of a process; the live workers |
| `placement` | which worker takes the lock of a job, so that the others need not queue |
| `throttle` | limits the work that an overloaded worker does for the jobs of other workers |
| `worker` | one process's participation in one job: the lock, the call, graceful shutdown |
| `singleton`, `scheduled_job` | when each kind of job takes the lock, and what it records |
| `shard_admission` | how shards exclude other holders of the lock with the job's name |
| `sharded_job`, `shard` | which shards a worker takes and gives up; its time with one shard |
| `shard_plan`, `shard_locks` | which worker should have which shard; the locks of the shards |
| `lock_notes` | what a holder tells other workers and the doctor in its lock's key |
| `state` | the state machine of a job, without I/O |
| `repository` | reads and writes that state atomically |
| `record_queue` | writes the records of shards in the background |
| `versions` | which definition of a job is active during a rolling deployment |
| `fallback` | lets the former release work again while the new one fails everywhere |
| `name_clash` | whether the workers of a job belong to different programs |
| `schedule`, `wall_clock` | cron expressions and intervals; the time of day |
| `invocation`, `hooks` | calls the user's function; the context managers around the call |
| `context`, `signature` | the argument that the function receives, and which parameter gets it |
| `supervisor` | restarts background tasks after a failure |
| `monitor`, `job_health` | notice and explain that a job is not running |
| `shutdown`, `signals` | the grace period, and SIGTERM and Ctrl-C |
| `reloaders` | keeps jobs out of the watcher process of a development server |
| `control`, `status`, `summary` | what operators can do and see |

Invariants:

- **Each scheduled time gets exactly one outcome:** done, failed or skipped (`state`).
- **An attempt is recorded before the function is called,** so a run that kills its worker cannot
  be retried more often than `attempts` allows.
- **Only the current holder of the lock starts an attempt** (`Worker.may_start`), and a former
  holder cannot overwrite the result of a later one (`Worker.update_run`).
- **Shards of different numbers never run together** (`Shard._is_alone`), and a fence rejects the
  shards of an earlier number (`Layout`).
- **A worker starts work beside its own earlier call only at an operator's request,** which is a
  broken lock or a trigger (`Worker._stop_if_lost`).
- **A worker does not release the lock while its function is running.** The lock can still be lost
  when the lease expires, so a run may execute more than once. Side effects that must happen once
  need a fence or the run's id as an idempotency key.
"""
