"""Replicas whose stores differ are reported."""

from __future__ import annotations

from quorate.service.replication.paxos.divergence_check import CorruptionDetector, Digest
from support.service.fakes import fake_node


def test_a_warning_of_different_states_ends_when_they_match_again() -> None:
    node = fake_node()
    node.transport.peers = {"n2", "n3"}
    detector = CorruptionDetector("n1", node)

    def warned(slot: int, **digests: int) -> bool:
        for name, digest in digests.items():
            detector.compare(name, Digest(slot, digest))
        return "n3 differs" in (detector.warning or "")

    assert not warned(256, n1=5, n2=5)
    assert warned(512, n1=6, n2=6, n3=7)
    assert warned(256, n3=5)  # a late message
    assert warned(768, n1=8, n2=8)
    assert not warned(768, n3=8)
