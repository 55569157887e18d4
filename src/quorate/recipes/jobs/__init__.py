"""Singletons, sharded jobs and scheduled jobs: work that only one of many processes does.

Read `storage.state` first, and then `running.worker`.

There is no central scheduler. Every process that defines a job is a worker for it. One worker
takes the job's lock, and records what it does in the job's state, one key in the store.

| module or package | duty |
| --- | --- |
| `scheduler` | collects the decorated functions of a client, and starts a worker for each |
| `spec`, `signature` | a decorated function with its options; which parameter gets the run |
| `context`, `status` | the argument that the function receives; the status that `jobs` lists |
| `hooks` | the context managers around each call |
| `shutdown`, `signals` | the grace period, and SIGTERM and Ctrl-C |
| `reloaders` | keeps jobs out of the watcher process of a development server |
| `storage/` | the state of a job, its records and its schedule |
| `running/` | runs one job in one worker |
| `fleet/` | which worker, and which release, runs a job |
| `shards/` | sharded jobs |
| `operations/` | what operators can see and do, and the health of a job |

A client that uses only keys or locks loads none of these packages.

Invariants:

- **Each scheduled time gets exactly one outcome:** done, failed or skipped (`storage.state`).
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
