"""Test an application with temporary stores, runs of jobs, and a cluster that a test can crash.

- `temporary_store` and the pytest fixture `quorate_store` provide a real, empty store.
  `isolate_unittests` gives one to each test of unittest.
- `job_run`, `singleton_run` and `shard_run` build the argument of a job, so that a test can call
  the job directly. `stop_run` asks such a run to stop.
- `FaultyCluster` and the pytest fixture `quorate_cluster` provide a cluster of real processes,
  which a test can pause, partition and crash.
"""

# pytest imports this package for our plugin, in each run of any project that has Quorate installed.
# So the names are imported on first use: they load the client and the tools for clusters.
lazy from quorate.testing.cluster import FaultyCluster as FaultyCluster
lazy from quorate.testing.isolation import isolate_unittests as isolate_unittests
lazy from quorate.testing.isolation import temporary_store as temporary_store
lazy from quorate.testing.job_runs import job_run as job_run
lazy from quorate.testing.job_runs import shard_run as shard_run
lazy from quorate.testing.job_runs import singleton_run as singleton_run
lazy from quorate.testing.job_runs import stop_run as stop_run

__all__ = [name for name in globals() if name[0].isalpha()]
