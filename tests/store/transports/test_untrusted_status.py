"""However much a liar puts into its report, little of it is shown."""

from typing import Any

import msgspec
from msgspec import inspect

from quorate.store.api.status_report import (
    EventKind,
    OperatorEvent,
    ReplicaRole,
    Report,
    ScrubStatus,
)
from quorate.store.api.users import Token
from quorate.store.config.files import Members, Replica
from quorate.store.transports import untrusted_status

NAMES = ("n1", "n2", "n3", "n4")
MANY = 100
REPLICAS = {name: Replica(f"{name}:7101", f"{name}:7001", "00" * 32) for name in NAMES}
MEMBERS = Members(cluster="c", protocol="pbft", replicas=REPLICAS)
CLEAR_SCREEN = "\x1b[2J"


def hostile(kind: inspect.Type) -> Any:
    """Return a value of this type, in which each text would clear a terminal."""
    match kind:
        case inspect.StrType():
            return CLEAR_SCREEN
        case inspect.BoolType() | inspect.IntType() | inspect.FloatType():
            return 1
        case inspect.EnumType():
            return next(iter(kind.cls))
        case inspect.ListType():
            return [hostile(kind.item_type)]
        case inspect.DictType():
            # The entries of members are kept, so their values must be sanitized, too.
            keys = [hostile(kind.key_type)]
            keys += NAMES if isinstance(kind.key_type, inspect.StrType) else ()
            return dict.fromkeys(keys, hostile(kind.value_type))
        case inspect.UnionType():
            (optional,) = (it for it in kind.types if not isinstance(it, inspect.NoneType))
            return hostile(optional)
        case inspect.StructType():
            return kind.cls(**{field.name: hostile(field.type) for field in kind.fields})
    raise AssertionError(f"add a case for {kind}")


def test_no_field_of_a_report_can_control_a_terminal() -> None:
    """Each field is filled by reflection, so a new text field fails until it is sanitized."""
    # `survey_members` rejects a report whose `node` is not the member that it has asked.
    lie = msgspec.structs.replace(hostile(inspect.type_info(Report)), node="n3")

    def hostile_fields(report: Report) -> list[str]:
        fields = msgspec.structs.asdict(report).items()
        return [name for name, it in fields if CLEAR_SCREEN.encode() in msgspec.msgpack.encode(it)]

    assert {"problem", "events", "credentials"} < set(hostile_fields(lie))
    assert hostile_fields(untrusted_status.sanitized(lie, MEMBERS)) == []


def test_each_part_of_a_report_is_bounded() -> None:
    """A replica reports 100 texts of 400 characters in each list that is displayed."""
    texts = [f"{number} {'x' * 400}" for number in range(MANY)]
    lie = Report(
        *("n3", "c", ReplicaRole.BACKUP, "n1", "0", 0, 0, 0, 0, 0, {}),
        sent=dict.fromkeys(texts, 1),
        scrub=ScrubStatus(False, texts, texts),
        events=[OperatorEvent(0.0, EventKind.DISK, text) for text in texts],
        users_at_quota=texts,
        users_near_quota=texts,
        expiring_tokens=[Token(text, text, 1.0) for text in texts],
        checkpoints={node: dict(enumerate(texts)) for node in ("n1", "nobody")},
    )

    report = untrusted_status.sanitized(lie, MEMBERS)

    assert list(report.checkpoints) == ["n1"]
    for shown, most in (
        (list(report.sent), untrusted_status.ENTRIES_MAX),
        (list(report.checkpoints["n1"].values()), untrusted_status.ENTRIES_MAX),
        (report.users_at_quota, untrusted_status.ENTRIES_MAX),
        (report.users_near_quota, untrusted_status.ENTRIES_MAX),
        ([token.id for token in report.expiring_tokens], untrusted_status.ENTRIES_MAX),
        ([token.user for token in report.expiring_tokens], untrusted_status.ENTRIES_MAX),
        (report.scrub.damaged, untrusted_status.FILES_MAX),
        (report.scrub.repaired, untrusted_status.FILES_MAX),
        ([event.text for event in report.events], untrusted_status.EVENTS_MAX),
    ):
        assert len(shown) == most < MANY
        assert set(map(len, shown)) == {untrusted_status.TEXT_LENGTH_MAX}
