"""Runs a function once for each shard, and spreads the shards over the workers.

Read `shard_locks` first, and then `sharded_job`.

| module | duty |
| --- | --- |
| `sharded_job`, `shard` | which shards a worker takes and gives up; its time with one shard |
| `shard_plan`, `shard_locks` | which worker should have which shard; the locks of the shards |
| `shard_admission` | how shards exclude other holders of the lock with the job's name |
"""
