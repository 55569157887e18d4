"""CAP: how three stores behave during a partition, simulated and on real links."""

import pytest

from quorate.cli.workbench.lecture_cap import RUNS, measure
from quorate.properties.linearizable import Called, Returned
from quorate.properties.register import Conflict
from quorate.runtime import run
from quorate.workbench.studies.cap.experiment import (
    AFTER,
    BEFORE,
    DURING,
    Call,
    Guarantees,
    Healed,
    Partitioned,
    Plan,
    Transcript,
    calls_of,
    guarantees,
)
from quorate.workbench.studies.cap.live import run_all
from quorate.workbench.studies.cap.stores import STORES

READ, WRITE, DONE = Called("read", None, "x"), Called("write", "new", "x"), Returned(None)


def test_a_call_is_assigned_to_a_phase_of_the_partition() -> None:
    transcript: Transcript = (
        *(("c1", READ), ("c1", DONE), ("c1", READ), ("network", Partitioned()), ("c1", DONE)),
        *(("c2", READ), ("c1", READ), ("c1", READ), ("network", Healed())),
        *(("c1", DONE), ("c2", READ)),
    )
    assert sorted(calls_of(transcript), key=lambda call: (call.client, call.number)) == [
        Call("c1", 0, BEFORE, True),
        Call("c1", 1, BEFORE, True),
        Call("c1", 2, DURING, False),
        Call("c1", 3, AFTER, True),
        Call("c2", 0, DURING, False),
        Call("c2", 1, AFTER, False),
    ]


def test_a_client_that_reads_after_its_write_was_lost_sees_a_violation() -> None:
    wrote: Transcript = (("c1", WRITE), ("c1", DONE))
    lost: Transcript = (("c2", Conflict("x", "other", ("new",))),)
    reads: Transcript = (("c1", READ), ("c1", Returned("other")))
    assert guarantees(wrote + reads + lost).sessions == "holds"
    assert guarantees(wrote + lost + reads).sessions == "violated"
    assert guarantees(wrote + lost + reads).lost == 1


@pytest.mark.nightly
def test_the_simulated_stores_agree_with_the_lecture() -> None:
    """Each store keeps or breaks the guarantees that the lecture predicts, in the study's runs."""
    rows = measure(RUNS, Plan()).rows
    assert [row.is_as_expected(RUNS) for row in rows] == [True] * len(STORES)


LIVE = Plan(calls=24, cut=4, mend=14, reads=9, pace_ms=200)


@pytest.mark.nightly
def test_on_real_links_each_store_behaves_as_required() -> None:
    consistent, available, both, voting = map(judged, run(run_all(LIVE, seed=0)))
    for refusing in (consistent, voting):
        assert refusing[0] == 0
        assert refusing[1].linearizable == "holds"
    for answering in (available, both):
        assert answering[0] > 0
        assert answering[1].linearizable == "violated"
    assert (available[1].sessions, available[1].converged) == ("holds", "holds")


def judged(transcript: Transcript) -> tuple[int, Guarantees]:
    """How many calls the minority served while cut off, and the properties that hold."""
    calls = calls_of(transcript)
    cut_off = [call for call in calls if call.client == "c3" and call.phase == DURING]
    assert cut_off
    return sum(call.served for call in cut_off), guarantees(transcript)
