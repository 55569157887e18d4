"""Which keys are registrations, and whose registrations a user can see."""

import pytest

from quorate import JobKind
from quorate.recipes.jobs.fleet.roster import Roster, Version
from quorate.recipes.jobs.storage.state import Definition


@pytest.mark.parametrize(
    ("path", "worker"),
    [(b"workers/v1/w1/1", "w1"), (b"workers/v1", None), (b"versions/v1/w1/1", None)],
)
def test_a_version_is_alive_while_it_has_a_registration(path: bytes, worker: str | None) -> None:
    roster = Roster("")
    assert roster.apply(b"quorate/jobs/a/" + path, True) == worker
    assert bool(roster.programs) == bool(worker)
    roster.apply(b"quorate/jobs/a/" + path, False)
    assert not roster.programs


@pytest.mark.parametrize(("home", "is_known"), [("shop/a", True), ("shop/b", False), ("a", False)])
def test_workers_outside_the_namespace_or_the_permissions_are_unknown(
    home: str, is_known: bool
) -> None:
    roster = Roster("shop")
    roster.visible = (b"quorate/jobs/a",)
    workers = roster.workers_of(Version("v1", home, Definition(JobKind.SINGLETON)))
    assert (workers is not None) == is_known
