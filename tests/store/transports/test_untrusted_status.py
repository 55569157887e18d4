"""However much a liar puts into its report, little of it is shown."""

from __future__ import annotations

from quorate.store.api.messages import EventKind, OperatorEvent, ReplicaRole, Report, ScrubStatus
from quorate.store.config.files import Members, Replica
from quorate.store.transports import untrusted_status

NAMES = ("n1", "n2", "n3", "n4")
MANY = 100


def test_each_part_of_a_report_is_bounded() -> None:
    replicas = {name: Replica(f"{name}:7101", f"{name}:7001", "00" * 32) for name in NAMES}
    roster = Members(cluster="c", protocol="pbft", replicas=replicas)
    texts = [f"{number} {'x' * 400}" for number in range(MANY)]
    lie = Report(
        *("n3", "c", ReplicaRole.BACKUP, "n1", "0", 0, 0, 0, 0, 0, {}),
        sent=dict.fromkeys(texts, 1),
        scrub=ScrubStatus(False, texts, texts),
        events=[OperatorEvent(0.0, EventKind.DISK, text) for text in texts],
        checkpoints={node: dict(enumerate(texts)) for node in ("n1", "nobody")},
    )

    report = untrusted_status.sanitized(lie, roster)

    assert list(report.checkpoints) == ["n1"]
    for shown, most in (
        (list(report.sent), untrusted_status.ENTRIES_MAX),
        (list(report.checkpoints["n1"].values()), untrusted_status.ENTRIES_MAX),
        (report.scrub.damaged, untrusted_status.FILES_MAX),
        (report.scrub.repaired, untrusted_status.FILES_MAX),
        ([event.text for event in report.events], untrusted_status.EVENTS_MAX),
    ):
        assert len(shown) == most < MANY
        assert set(map(len, shown)) == {untrusted_status.TEXT_LENGTH_MAX}
