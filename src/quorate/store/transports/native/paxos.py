"""A cluster that tolerates crashes."""

from __future__ import annotations

from quorate.store.transports.native.target import NativeTarget


class PaxosCluster(NativeTarget):
    """Replicas that run Multi-Paxos. A client talks to the leader and trusts its responses."""
