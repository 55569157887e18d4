"""How the figures in the replicas' reports become findings about slow disks and links."""

from typing import Any

from quorate.admin.doctor.slowness import diagnose_slowness
from quorate.store.api.status_report import ReplicaRole, Report


def report(node: str, **figures: Any) -> Report:
    return Report(node, "c", ReplicaRole.FOLLOWER, "", "", 0, 0, 0, 0, 0, {}, **figures)


def test_a_slow_disk_is_a_warning_and_a_hung_one_is_a_problem() -> None:
    slow, hung = diagnose_slowness([report("n1", sync_s=0.2), report("n2", sync_s=3)])
    assert (slow.is_warning, "hangs" in slow.problem) == (True, False)
    assert (hung.is_warning, "hangs" in hung.problem) == (False, True)


def test_neither_end_is_blamed_for_the_only_link() -> None:
    """While n3 is down, nothing shows whether the host of n1 or that of n2 is the cause."""
    (finding,) = diagnose_slowness([report("n1", round_trips_s={"n2": 0.8})])
    assert finding.problem == "the link between n1 and n2 is slow: a round trip takes 800 ms"


def test_a_link_is_slow_if_either_end_has_known_it_faster() -> None:
    """A round trip takes 100 ms. n2 has restarted during the fault, but n1 remembers 1 ms."""
    first = report("n1", round_trips_s={"n2": 0.1}, baselines_s={"n2": 0.001})
    second = report("n2", round_trips_s={"n1": 0.1}, baselines_s={"n1": 0.1})
    assert len(list(diagnose_slowness([first, second]))) == 1
    assert list(diagnose_slowness([second])) == []
