"""The ledger allows what the guarantees allow after a power loss, and nothing else."""

import pytest

from campaigns.power_loss.ledger import Contents, Event, Ledger, Step

EVENTS = {
    "writing": Event(Step.WRITING, 1, "key", 2),
    "written": Event(Step.WRITTEN, 1, "key", 2),
    "releasing": Event(Step.RELEASING, 2, "lock", 5),
    "released": Event(Step.RELEASED, 2, "lock", 5),
    "waiting": Event(Step.ACQUIRING, 3, "lock"),
    "handed_over": Event(Step.ACQUIRED, 3, "lock", 6),
}
HELD = [Event(Step.ACQUIRING, 2, "lock"), Event(Step.ACQUIRED, 2, "lock", 5)]


def ledger_of(steps: str, *, is_cluster: bool = False) -> Ledger:
    events = [*HELD, *(EVENTS[step] for step in steps.split())]
    return Ledger(Contents({"key": 1}), events, waits_for_releases=is_cluster)


@pytest.mark.parametrize(
    ("steps", "allowed"), [("", [1]), ("writing", [1, 2]), ("writing written", [2])]
)
def test_a_key_has_its_acknowledged_or_its_attempted_version(
    steps: str, allowed: list[int]
) -> None:
    found = {version: Contents({"key": version}, {"lock": 5}) for version in range(-1, 4)}
    ledger = ledger_of(steps)
    assert [it for it, after in found.items() if not any(ledger.violations(after))] == allowed


@pytest.mark.parametrize(
    ("steps", "is_cluster", "allowed"),
    [
        ("", False, [5]),
        ("releasing", True, [None, 5, 6]),
        ("releasing released", True, [None, 6]),
        ("releasing released", False, [None, 5, 6]),
        ("releasing released writing", False, [None, 5, 6]),
        ("releasing writing released written", False, [None, 5, 6]),
        ("releasing released writing written", False, [None, 6]),
        ("waiting releasing released handed_over", False, [6]),
    ],
)
def test_only_a_folder_may_lose_a_release_and_only_until_a_later_write(
    steps: str, is_cluster: bool, allowed: list[int | None]
) -> None:
    versions = {"key": 2 if "written" in steps else 1}
    found = {it: Contents(versions, {"lock": it} if it else {}) for it in (None, 4, 5, 6)}
    ledger = ledger_of(steps, is_cluster=is_cluster)
    assert [it for it, after in found.items() if not any(ledger.violations(after))] == allowed
