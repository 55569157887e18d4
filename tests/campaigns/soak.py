"""The live fault test as a search for leaks: memory, disk space and descriptors must stay flat.

A replica that is killed loses its leaks, so two of them are only paused and cut off. To run it:
`PYTHONPATH=tests python -m campaigns.soak SECONDS [SEED]`. Replicas warm up for some minutes, so a
run of less than twenty minutes may fail.
"""

from typing import Any

from campaigns import live_faults
from quorate.testing import FaultyCluster
from support.system.footprints import Footprints, check_flat

PLAN = live_faults.Plan(
    survivors=("n1", "n2"),
    pause_s=5.0,
    think_s=0.15,
    backup_s=60.0,
    history_bytes=1 << 20,  # it must be full within the first quarter, or it looks like a leak
    # The workload leaves keys behind. With larger values, they would pass for a leak.
    sizes=(0,) * 5 + (1_000,) * 4 + (10_000,),
)


def run(
    cluster: FaultyCluster, seconds: float, seed: int, plan: live_faults.Plan = PLAN
) -> dict[str, Any]:
    """Run the test. Returns how often each thing has happened, and the footprints by quarter."""
    footprints = Footprints(cluster, plan.survivors)
    counts = live_faults.run(cluster, seconds, seed, plan=plan, observers=[footprints.sample])
    medians = footprints.medians()
    check_flat(medians)
    quarters = {node: [it._asdict() for it in each] for node, each in medians.items()}
    return {**counts, "quarters": quarters}


if __name__ == "__main__":
    live_faults.main(lambda directory, *rest: run(live_faults.new_cluster(directory), *rest))
