"""Decides which of the live workers, and which of their releases, runs a job.

Read `registration` first, and then `versions` and `placement`.

| module | duty |
| --- | --- |
| `registration`, `roster` | the one lease and the one watch of a process; the live workers |
| `placement` | which worker takes the lock of a job, so that the others need not queue |
| `throttle` | limits the work that an overloaded worker does for the jobs of other workers |
| `versions` | which definition of a job is active during a rolling deployment |
| `fallback` | lets the former release work again while the new one fails everywhere |
| `name_clash` | whether the workers of a job belong to different programs |
"""
