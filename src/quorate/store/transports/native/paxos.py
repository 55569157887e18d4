"""A cluster that tolerates crashes."""

from quorate.store.transports.native.target import NativeTarget


class PaxosCluster(NativeTarget):
    """Replicas that run Multi-Paxos. A client talks to the leader and trusts its responses."""
