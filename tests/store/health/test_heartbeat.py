"""What a probe concludes from heartbeat files. tests/cli runs it beside real workers."""

from pathlib import Path

import msgspec

from quorate import Health, HealthReason
from quorate.store.health.heartbeat import HeartbeatFile, read_reports
from support.sleep import after_sleep
from support.waiting import HANG_S


def verdicts(directory: Path) -> list[tuple[bool, bool]]:
    return [(report.live, report.ready) for report in read_reports(directory, HANG_S)]


def test_stopped_jobs_fail_the_probe_until_they_are_started_again(tmp_path: Path) -> None:
    HeartbeatFile(tmp_path).write(Health(), has_stopped=True)
    assert verdicts(tmp_path) == [(False, False)]
    HeartbeatFile(tmp_path).write(Health())
    assert verdicts(tmp_path) == [(True, True)]


def test_a_later_process_with_the_same_id_is_not_taken_for_the_worker(tmp_path: Path) -> None:
    HeartbeatFile(tmp_path).write(Health())
    (path,) = tmp_path.iterdir()
    path.write_bytes(msgspec.json.encode(msgspec.json.decode(path.read_bytes()) | {"started": "0"}))
    (report,) = read_reports(tmp_path, HANG_S)
    assert [problem.reason for problem in report.problems] == [HealthReason.PROCESS_DIED]


def test_a_worker_is_live_just_after_its_machine_has_slept(tmp_path: Path) -> None:
    HeartbeatFile(tmp_path).write(Health(()))
    with after_sleep(7200):
        assert [report.live for report in read_reports(tmp_path, 3600)] == [True]
