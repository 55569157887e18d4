"""How the dashboard turns the doctor's findings into a verdict, and when a verdict expires."""

import asyncio
from typing import Any

import pytest

from quorate.admin.dashboard import health
from quorate.admin.dashboard.health import Examiner, health_of
from quorate.admin.doctor.findings import Examination, Finding, FindingCode


def test_the_verdict_is_green_only_if_the_doctor_exits_with_zero_and_jobs_are_known_to_work() -> (
    None
):
    """Each kind of finding is tried as a problem, and as a warning."""
    not_working = {
        FindingCode.JOB_FAILING,
        FindingCode.JOB_IN_GRACE_PERIOD,
        FindingCode.JOB_WORKERS_UNKNOWN,
    }
    for code in FindingCode:
        for is_warning in (False, True):
            verdict = health_of(Examination([Finding(code, "", "", is_warning)], True))
            assert (verdict.tone == "good") == (is_warning and code not in not_working), code


def test_a_replica_that_has_lied_once_stays_faulty_until_it_has_a_new_key(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    """n4 lies only in the first examination. The third reaches nobody, and learns no keys."""
    lie = Finding(FindingCode.FAULTY_REPLICA, "n4 lies", "", faulty="n4")
    results = [
        Examination([lie], True, keys={"n4": "old"}),
        Examination([], True, keys={"n4": "old"}),
        Examination([Finding(FindingCode.UNREACHABLE, "", "")], False),
        Examination([], True, keys={"n4": "new"}),
    ]

    async def check_up(*_: object, verifies: bool) -> Examination:
        return results.pop(0)

    async def scenario() -> list[tuple[str, float | None]]:
        unused: Any = None
        examiner = Examiner(unused)
        return [
            (health_of(await examiner.latest(unused)).word, examiner.caught_at("n4"))
            for _ in range(4)
        ]

    monkeypatch.setattr(health, "check_up", check_up)
    monkeypatch.setattr(health, "INTERVAL_S", 0)
    monkeypatch.setattr(health, "WAIT_S", None)
    (word, time), *later = asyncio.run(scenario())
    assert (word, bool(time)) == ("Degraded", True)
    assert later == [("Degraded", time), ("Unreachable", time), ("Healthy", None)]


@pytest.mark.parametrize("cause", ["roles", "age"])
def test_an_outdated_verdict_is_not_green_while_the_next_examination_hangs(
    monkeypatch: pytest.MonkeyPatch, cause: str
) -> None:
    """A replica dies, or the page was hidden for long. Until then, one examination is reused."""
    results = [Examination([], True)]

    async def check_up(*_: object, verifies: bool) -> Examination:
        assert not verifies  # a page that is left open must not keep all disks busy
        return results.pop() if results else await asyncio.Future()

    async def scenario() -> list[str]:
        unused: Any = None
        examiner = Examiner(unused)
        found = [await examiner.latest(unused, "all up") for _ in range(2)]
        if cause == "age":
            monkeypatch.setattr(health, "GREEN_AGE_MAX_S", 0)
        found.append(await examiner.latest(unused, "one down" if cause == "roles" else "all up"))
        examiner.stop()
        return [health_of(each).word for each in found]

    monkeypatch.setattr(health, "check_up", check_up)
    monkeypatch.setattr(health, "WAIT_S", 0.01)
    assert asyncio.run(scenario()) == ["Healthy", "Healthy", "Checking"]
