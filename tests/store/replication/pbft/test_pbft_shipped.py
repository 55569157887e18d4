"""A cluster runs the configuration that the world `shipped` simulates."""

from msgspec.structs import asdict

from quorate.protocols.byzantine import pbft
from quorate.protocols.byzantine.pbft.replica import TimedReplica
from quorate.store.api.pbft.credentials import CHECKPOINT_INTERVAL
from quorate.store.config.files import Members, Replica
from quorate.store.replication.pbft.replicator import PbftReplicator


def test_a_replica_of_a_cluster_starts_like_one_of_the_world() -> None:
    replicas = {f"r{i}": Replica(f"r{i}:7101", f"r{i}:7001", f"{i:064x}") for i in range(1, 5)}
    members = Members(cluster="shipped", protocol="pbft", replicas=replicas)
    served = PbftReplicator.initial_state(members.of("r1", "00" * 32))
    simulated = pbft.shipped(interval=CHECKPOINT_INTERVAL, max_skew_ms=250).processes[0]
    assert type(served) is TimedReplica
    assert asdict(served).items() <= asdict(simulated).items()
