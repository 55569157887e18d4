"""Replicas whose stores differ are reported."""

from __future__ import annotations

from quorate.store.replication.paxos.divergence_check import (
    COMPARE_EVERY,
    COMPARISONS_KEPT,
    CorruptionDetector,
    Digest,
)
from support.store.fakes import fake_node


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
    assert warned(512, n3=6)  # only a later slot shows that the replica has been replaced
    assert warned(768, n1=8, n2=8)
    assert not warned(768, n3=8)


def test_a_digest_is_sent_and_compared_only_at_regular_slots() -> None:
    node = fake_node()
    node.transport.peers = {"n2"}
    detector = CorruptionDetector("n1", node)
    detector.compare("n2", Digest(COMPARE_EVERY, 5))
    for slot in range(COMPARE_EVERY - 1, COMPARE_EVERY + 2):
        detector.applied(slot, 6)
    assert node.told == [("n2", Digest(COMPARE_EVERY, 6))]
    assert detector.warning is not None


def test_the_warning_keeps_naming_the_first_slot_that_differed() -> None:
    node = fake_node()
    node.transport.peers = {"n2"}
    detector = CorruptionDetector("n1", node)
    for slot in (256, 512):
        detector.compare("n1", Digest(slot, 1))
        detector.compare("n2", Digest(slot, 2))
    assert "256" in (detector.warning or "")


def test_only_the_latest_comparisons_are_kept_open() -> None:
    detector = CorruptionDetector("n1", fake_node())
    for slot in range(1, COMPARISONS_KEPT + 2):
        detector.compare("n1", Digest(slot, 1))
    detector.compare("n2", Digest(2, 2))
    assert "slot 2" in (detector.warning or "")
    detector.warning = None
    detector.compare("n2", Digest(1, 2))
    assert detector.warning is None
