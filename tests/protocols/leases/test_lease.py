"""Leases: each rule of the roles, and the effect of clocks, pauses and fencing."""

import msgspec
import pytest

from quorate.kernel import (
    At,
    Ballot,
    CancelTimer,
    Change,
    Emit,
    Event,
    Ignore,
    Majority,
    Persist,
    Property,
    Receive,
    Send,
    SetTimer,
    Start,
    Timeout,
    World,
)
from quorate.properties.lease import (
    Acquired,
    Ledger,
    Used,
    Written,
    exclusion,
    fencing,
    lease_ms,
    progress,
)
from quorate.protocols.leases import lease
from quorate.protocols.leases.lease import (
    RETRY_MS,
    TIMEOUT_MS,
    WORK_MS,
    Acceptor,
    Client,
    Grant,
    Nack,
    Release,
    Request,
    Resource,
    Write,
)
from quorate.workbench.modelcheck import check
from quorate.workbench.mutants import swapped
from quorate.workbench.mutants.leases.lease import WithoutFencing
from quorate.workbench.sim import Faults, replay, simulate
from support.pins import pin

ACCEPTORS = ("a1", "a2", "a3")
TERM_MS, DRIFT_PPM = 1_001, 200_000
LEASE_MS = 666  # 1,000 ms of a clock that is a fifth too fast, on one that is a fifth too slow
LONG = {"unsafe_ms": 2_000, "heal_ms": 60_000}
EARLIER, OWN, LATER = Ballot(1, "c9"), Ballot(2, "c1"), Ballot(3, "c0")


def client(**fields: object) -> Client:
    state: dict[str, object] = {"round": 2} | fields
    return Client("c1", Majority(ACCEPTORS), "r", LEASE_MS, 1, **state)  # type: ignore[arg-type]


def acceptor(promised: Ballot = EARLIER, until_ms: int = 500) -> Acceptor:
    return Acceptor("a1", TERM_MS, promised, until_ms)


def at(ms: int, event: Event) -> At:
    return At(ms, event)


def to_all(message: Request | Release) -> tuple[Send, ...]:
    return tuple(Send(node, message) for node in ACCEPTORS)


def test_a_client_asks_with_a_new_token() -> None:
    after, effects = client().step(at(70, Timeout("seek")))
    assert after == client(round=3, tries=1, asked_ms=70)
    record = Persist((Change("round", 3),))
    asked = to_all(Request(Ballot(3, "c1"), 70))
    assert effects == (record, *asked, SetTimer("give up", TIMEOUT_MS))


def test_the_lease_is_shorter_than_the_term_by_the_clock_drift() -> None:
    assert lease_ms(TERM_MS, DRIFT_PPM) == LEASE_MS
    fast, slow = 1 + DRIFT_PPM / 1e6, 1 - DRIFT_PPM / 1e6
    assert LEASE_MS / slow <= (TERM_MS - 1) / fast


def test_a_lease_granted_by_a_majority_starts_at_the_request() -> None:
    first, effects = client(asked_ms=70).step(at(90, Receive("a1", Grant(OWN, 70))))
    assert (first.until_ms, effects) == (0, ())
    after, effects = first.step(at(95, Receive("a3", Grant(OWN, 70))))
    assert after.until_ms == 70 + LEASE_MS
    assert effects == (
        Emit(Acquired(OWN)),
        CancelTimer("give up"),
        SetTimer("work", WORK_MS),
        SetTimer("renew", (LEASE_MS // 3, LEASE_MS // 2)),
    )


@pytest.mark.parametrize("grant", [Grant(OWN, 69), Grant(EARLIER, 70)])
def test_grants_of_another_request_do_not_count(grant: Grant) -> None:
    before = client(asked_ms=70, grants=frozenset({"a1"}))
    after, effects = before.step(at(90, Receive("a2", grant)))
    assert (after, effects) == (before, (Ignore("not the current request"),))


def test_grants_that_arrive_after_the_lease_would_end_are_ignored() -> None:
    before = client(asked_ms=70, grants=frozenset({"a1"}))
    after, effects = before.step(at(70 + LEASE_MS, Receive("a2", Grant(OWN, 70))))
    assert (after.until_ms, effects) == (0, ())


def test_a_renewal_keeps_the_token_and_starts_at_its_request() -> None:
    asked, effects = client(asked_ms=70, until_ms=736).step(at(300, Timeout("renew")))
    assert effects == to_all(Request(OWN, 300))
    for node in ("a1", "a2"):
        asked, effects = asked.step(at(310, Receive(node, Grant(OWN, 300))))
    assert (asked.until_ms, asked.renewed, effects) == (300 + LEASE_MS, 1, ())


def test_the_holder_checks_its_lease_before_work_and_before_a_write() -> None:
    holder = client(asked_ms=70, until_ms=736)
    assert holder.step(at(735, Timeout("work"))) == (holder, (SetTimer("write", WORK_MS),))
    after, effects = holder.step(at(735, Timeout("write")))
    assert effects == (Emit(Used(OWN)), Send("r", Write(OWN)), SetTimer("work", WORK_MS))
    for timer in ("work", "write"):
        after, effects = holder.step(at(736, Timeout(timer)))
        assert after == client()
        assert effects == (CancelTimer("renew"), SetTimer("seek", RETRY_MS))


def test_a_holder_that_does_not_check_again_writes_after_a_pause() -> None:
    _, effects = client(until_ms=736, looks=False).step(at(5_000, Timeout("write")))
    assert Send("r", Write(OWN)) in effects


def test_a_client_stops_after_its_last_attempt() -> None:
    last = client(tries_max=2, tries=2, asked_ms=70, until_ms=736)
    assert last.step(at(736, Timeout("work")))[1] == (CancelTimer("renew"),)


def test_a_client_without_a_majority_releases_and_ignores_late_grants() -> None:
    after, effects = client(asked_ms=70).step(at(250, Timeout("give up")))
    assert after == client()
    assert effects == (*to_all(Release(OWN)), CancelTimer("give up"), SetTimer("seek", RETRY_MS))
    late = at(251, Receive("a1", Grant(OWN, 70)))
    assert after.step(late) == (after, (Ignore("not the current request"),))


def test_a_rejected_client_continues_from_the_latest_token() -> None:
    after, effects = client(asked_ms=70).step(at(90, Receive("a1", Nack(Ballot(8, "c0")))))
    assert after == client(round=8)
    assert set(to_all(Release(OWN))) <= set(effects)


@pytest.mark.parametrize(
    ("state", "token"),
    [({}, LATER), ({"asked_ms": 70}, EARLIER), ({"asked_ms": 70, "until_ms": 736}, LATER)],
)
def test_other_rejections_are_ignored(state: dict[str, object], token: Ballot) -> None:
    before = client(**state)
    assert before.step(at(90, Receive("a1", Nack(token)))) == (
        before,
        (Ignore("not about a current request"),),
    )


def test_an_acceptor_grants_a_later_token_after_the_term() -> None:
    after, effects = acceptor().step(at(500, Receive("c1", Request(OWN, 70))))
    assert after == acceptor(OWN, 500 + TERM_MS)
    assert effects == (Persist((Change("promised", OWN),)), Send("c1", Grant(OWN, 70)))
    for token, ms in ((OWN, 499), (Ballot(0, "c1"), 500)):
        refused = acceptor().step(at(ms, Receive("c1", Request(token, 70))))
        assert refused == (acceptor(), (Send("c1", Nack(EARLIER)),))


def test_an_acceptor_renews_a_term_without_a_write() -> None:
    after, effects = acceptor(OWN).step(at(300, Receive("c1", Request(OWN, 290))))
    assert (after, effects) == (acceptor(OWN, 300 + TERM_MS), (Send("c1", Grant(OWN, 290)),))


def test_a_released_lease_can_be_granted_at_once() -> None:
    after, _ = acceptor(OWN).step(at(300, Receive("c1", Release(OWN))))
    assert after == acceptor(OWN, 300)
    other = acceptor(LATER).step(at(300, Receive("c1", Release(OWN))))
    assert other == (acceptor(LATER), (Ignore("granted to another"),))


def test_a_restarted_acceptor_waits_for_a_term() -> None:
    before = acceptor(OWN).restart(Acceptor("a1", TERM_MS))
    after, _ = before.step(at(400, Start(recovered=True)))
    assert after == acceptor(OWN, 400 + TERM_MS)
    assert Acceptor("a1", TERM_MS).step(at(400, Start()))[0].until_ms == 0


def test_the_resource_fences_off_former_holders() -> None:
    resource = Resource("r", OWN)
    assert resource.step(Receive("c1", Write(OWN))) == (resource, (Emit(Written(OWN)),))
    refused = resource.step(Receive("c9", Write(EARLIER)))
    assert refused == (resource, (Ignore("fenced off"),))
    assert resource.step(Receive("c0", Write(LATER)))[0] == Resource("r", LATER)


def test_the_ledger_records_actions_of_former_holders() -> None:
    ledger = Ledger("ledger").see("c1", Used(OWN)).see("r", Written(OWN))
    assert (ledger.overlap, ledger.stale) == (False, False)
    assert ledger.see("c0", Used(LATER)).see("c1", Used(OWN)).overlap
    assert not ledger.see("c0", Used(LATER)).see("r", Written(OWN)).stale
    assert ledger.see("r", Written(LATER)).see("r", Written(OWN)).stale


# As a whole: every schedule of two clients, with clocks that are off by a quarter.


def fares(world: World, judged: Property) -> str:
    """The verdict on one property. A violation must replay."""
    world = msgspec.structs.replace(world, properties=(judged,))
    (verdict,) = check(world).verdicts
    if verdict.trace is not None:
        again = replay(world, verdict.trace)
        assert (again.violated, again.difference) == (judged.name, None)
    return verdict.verdict


def test_at_most_one_client_holds_the_lease_within_the_drift_limit() -> None:
    result = check(lease.small())
    assert result.exit_code == 0
    assert result.bounds == (
        "each client stops after attempt 1",
        "time ends after 300 ms",
    )
    pin("lease, two clients", result, distinct=93_000, transitions=369_388, depth=21)


def test_clocks_beyond_the_drift_limit_lead_to_two_holders() -> None:
    assert fares(lease.small(drift_ppm=245_000), exclusion) == "violated"


def test_a_client_paused_past_its_lease_is_fenced_off() -> None:
    pausing = lease.small(looks=False)
    assert fares(pausing, exclusion) == "violated"
    assert fares(pausing, fencing) == "holds"
    assert fares(swapped(pausing, WithoutFencing), fencing) == "violated"


def test_rivals_get_the_lease_even_if_terms_are_long() -> None:
    world = msgspec.structs.replace(lease.world(term_ms=1_000), properties=(progress,))
    runs = [simulate(world, seed=s, faults=Faults.swarm(s, **LONG)) for s in range(40)]
    assert not any(run.violated for run in runs)
