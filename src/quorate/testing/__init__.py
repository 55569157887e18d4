"""Test an application with temporary stores, runs of jobs, and a cluster that a test can crash.

- `temporary_store` and the pytest fixture `quorate_store` provide a real, empty store.
  `isolate_unittests` gives one to each test of unittest.
- `job_run`, `singleton_run` and `shard_run` build the argument of a job, so that a test can call
  the job directly. `stop_run` asks such a run to stop.
- `FaultyCluster` and the pytest fixture `quorate_cluster` provide a cluster of real processes,
  which a test can pause, partition and crash.
"""

from quorate._util.exports import lazy

# pytest imports this package for our plugin, in each run of any project that has Quorate installed.
# So the names are imported on first use: they load the client and the tools for clusters.
TYPE_CHECKING = False
if TYPE_CHECKING:
    from quorate.testing.cluster import FaultyCluster as FaultyCluster
    from quorate.testing.isolation import isolate_unittests as isolate_unittests
    from quorate.testing.isolation import temporary_store as temporary_store
    from quorate.testing.job_runs import job_run as job_run
    from quorate.testing.job_runs import shard_run as shard_run
    from quorate.testing.job_runs import singleton_run as singleton_run
    from quorate.testing.job_runs import stop_run as stop_run

_EXPORTS = {
    "quorate.testing.cluster": ("FaultyCluster",),
    "quorate.testing.isolation": ("isolate_unittests", "temporary_store"),
    "quorate.testing.job_runs": ("job_run", "shard_run", "singleton_run", "stop_run"),
}

__all__ = [name for names in _EXPORTS.values() for name in names]

if not TYPE_CHECKING:  # otherwise type checkers would accept any name
    __getattr__, __dir__ = lazy(__name__, _EXPORTS)
