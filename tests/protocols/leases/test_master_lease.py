"""The master lease: each rule, and the effect of clocks and pauses."""

from typing import Any

import msgspec
import pytest

from quorate.kernel import (
    At,
    Ballot,
    Emit,
    Event,
    Flexible,
    Header,
    Ignore,
    Majority,
    Map,
    Property,
    Receive,
    Send,
    SetTimer,
    Start,
    Timeout,
)
from quorate.properties.lease import Used, exclusion, lease_ms
from quorate.properties.linearizable import Called, Returned, linearizable_register
from quorate.properties.log import Offered
from quorate.protocols import build_world
from quorate.protocols.leases import master_lease
from quorate.protocols.leases.master_lease import Client, Get, Got, Replica
from quorate.protocols.paxos.multi_paxos import (
    Accept,
    Accepted,
    Chosen,
    Nack,
    Prepare,
    Promise,
    Propose,
    ReadIndex,
    ReadIndexReady,
    ReplicaState,
    Vote,
)
from quorate.workbench.modelcheck import check
from quorate.workbench.mutants import swapped
from quorate.workbench.mutants.leases.master_lease import IgnoresLeaseExpiry
from quorate.workbench.sim import Faults, simulate
from quorate.workbench.sim.fault_schedule import SENDER, Act, Action
from support.pins import pin

NODES = ("n1", "n2", "n3")
QUORUM = Majority(NODES)
TERM_MS, DRIFT_PPM = 1_001, 200_000
LEASE_MS = lease_ms(TERM_MS, DRIFT_PPM)
OWN, OTHER, LATER = Ballot(2, "n1"), Ballot(1, "n2"), Ballot(3, "n3")
HELD = Map({1: Vote(OTHER, b"c1.1"), 2: Vote(OWN, b"")})


def replica(**fields: Any) -> Replica:
    quorums = Flexible(QUORUM, QUORUM)
    return Replica("n1", quorums, term_ms=TERM_MS, drift_ppm=DRIFT_PPM, **fields)


def leader(**fields: Any) -> Replica:
    state = {"promised": OWN, "state": ReplicaState.LEADER, "leader": "n1", "votes": HELD}
    return replica(**state, decided=2, **fields)


def at(ms: int, event: Event) -> At:
    return At(ms, event)


# A replica that accepts grants the lease.


def test_a_replica_that_accepts_helps_no_other_leader_for_a_term() -> None:
    after, effects = replica().step(at(70, Receive("n2", Accept(OTHER, 1, b"", 0))))
    assert Send("n2", Accepted(OTHER, 1, "n1")) in effects
    assert after.granted_ms == 70 + TERM_MS
    asked = Receive("n3", Prepare(LATER, 0))
    assert after.step(at(70 + TERM_MS - 1, asked)) == (after, (Send("n3", Nack(LATER, OTHER)),))
    promised, effects = after.step(at(70 + TERM_MS, asked))
    assert promised.promised == LATER
    assert Send("n3", Promise(LATER, ((1, Vote(OTHER, b"")),), "n1")) in effects


def test_a_replica_always_helps_the_holder() -> None:
    again = Ballot(4, "n2")
    granted = replica(promised=OTHER, granted_ms=500)
    assert granted.step(at(100, Receive("n2", Prepare(again, 0))))[0].promised == again


def test_a_replica_that_rejects_to_accept_grants_nothing() -> None:
    after, effects = replica(promised=LATER).step(at(70, Receive("n2", Accept(OTHER, 1, b"", 0))))
    assert (after.granted_ms, effects) == (0, (Send("n2", Nack(OTHER, LATER)),))


def test_a_replica_does_not_stand_for_election_during_the_term() -> None:
    granted = replica(promised=OTHER, granted_ms=500)
    after, effects = granted.step(at(499, Timeout("election")))
    assert after == granted
    assert Ignore("granted to another") in effects
    assert isinstance(effects[0], SetTimer)
    assert granted.step(at(500, Timeout("election")))[0].state is ReplicaState.CANDIDATE


def test_a_restarted_replica_waits_for_a_term() -> None:
    before = replica(promised=OTHER).restart(replica())
    assert before.step(at(400, Start(recovered=True)))[0].granted_ms == 400 + TERM_MS
    assert replica().step(at(400, Start()))[0].granted_ms == 0


# A quorum that accepts makes the leader the master.


def test_the_lease_is_requested_in_the_log_and_starts_then() -> None:
    asked, effects = leader().step(at(70, Receive("c1", Get(5))))
    assert (asked.asked_slot, asked.asked_ms, asked.gets) == (3, 70, {("c1", 5)})
    assert effects == tuple(Send(node, Accept(OWN, 3, b"", 2)) for node in ("n2", "n3", "n1"))
    one, _ = asked.step(at(90, Receive("n2", Accepted(OWN, 3, "n2"))))
    assert one.until_ms == 0
    two, effects = one.step(at(95, Receive("n3", Accepted(OWN, 3, "n3"))))
    assert (two.until_ms, two.gets) == (70 + LEASE_MS, frozenset())
    assert effects[-2:] == (Emit(Used(OWN)), Send("c1", Got(5, b"c1.1")))


def test_only_the_leaders_own_quorum_renews_the_lease() -> None:
    asked = leader(asked_slot=2, asked_ms=70)  # and slot 2 was learned from another node
    one, _ = asked.step(at(80, Receive("c1", Propose(b"c1.2"))))
    for node in ("n2", "n3"):
        one, _ = one.step(at(90, Receive(node, Accepted(OWN, 3, node))))
    assert (one.decided, one.until_ms) == (3, 0)


def test_a_read_during_the_lease_needs_no_messages() -> None:
    master = leader(until_ms=900)
    after, effects = master.step(at(300, Receive("c1", Get(5))))
    assert (after, effects) == (master, (Emit(Used(OWN)), Send("c1", Got(5, b"c1.1"))))
    host = master.step(at(899, Receive("n1", ReadIndex(7))))
    assert host == (master, (Emit(ReadIndexReady(7, 2)),))


def test_a_read_after_the_lease_waits_for_the_next_one() -> None:
    after, effects = leader(until_ms=900).step(at(900, Receive("c1", Get(5))))
    assert after.gets == {("c1", 5)}
    assert {type(effect.msg) for effect in effects if isinstance(effect, Send)} == {Accept}


def test_the_lease_is_renewed_once_at_half_time() -> None:
    asked, effects = leader(until_ms=900).step(at(400, Receive("c1", Get(5))))
    assert (asked.asked_slot, asked.asked_ms) == (3, 400)
    assert Send("c1", Got(5, b"c1.1")) in effects
    again, effects = asked.step(at(410, Receive("c1", Get(6))))
    assert (again, len(effects)) == (asked, 2)


def test_a_follower_is_no_master() -> None:
    after, _ = leader(until_ms=900, gets=frozenset({("c1", 5)})).step(
        at(300, Receive("n3", Accept(LATER, 3, b"", 2)))
    )
    assert (after.until_ms, after.gets) == (0, frozenset())
    assert after.step(at(301, Receive("c1", Get(6)))) == (after, (Ignore("not the leader"),))


def test_an_isolated_master_stays_until_its_lease_ends() -> None:
    alone = leader(until_ms=900)
    assert alone.step(at(899, Timeout("election")))[0].state is ReplicaState.LEADER
    assert alone.step(at(900, Timeout("election")))[0].state is ReplicaState.FOLLOWER


def test_a_repeated_value_changes_nothing() -> None:
    votes = Map({n: Vote(OWN, v) for n, v in enumerate((b"a", b"b", b"", b"a"), 1)})
    assert replica(votes=votes, decided=4).register() == b"b"
    assert replica(votes=votes, decided=1).register() == b"a"
    assert replica().register() is None


# The client.


def test_a_client_that_writes_also_reads() -> None:
    client = Client("c1", NODES, calls=2, writes=True)
    read, effects = client.step(Timeout("call"))
    assert effects[:2] == (Emit(Called("read")), Send("n1", Get(1)))
    again, effects = read.step(Timeout("again"))
    assert effects[0] == Send("n2", Get(1))
    done, effects = again.step(Receive("n1", Got(1, b"x")))
    assert effects[0] == Emit(Returned(b"x"))
    late = Receive("n2", Got(1, b"y"))
    assert done.step(late) == (done, (Ignore("already answered"),))
    write, effects = done.step(Timeout("call"))
    value = b"c1.2"
    assert effects[:2] == (Emit(Called("write", value)), Emit(Offered(value)))
    assert effects[2] == Send("n2", Propose(value))
    over, effects = write.step(Receive("n2", Chosen(9, value)))
    assert (over.done, effects[0]) == (2, Emit(Returned()))
    assert not any(isinstance(effect, SetTimer) for effect in effects)


# As a whole.


@pytest.mark.nightly
def test_at_most_one_master_in_every_schedule() -> None:
    result = check(master_lease.small())
    assert [verdict.verdict for verdict in result.verdicts] == ["holds", "holds"]
    pin("master lease", result, distinct=1_030_208, transitions=13_514_027, depth=36)


@pytest.mark.nightly
def test_clocks_beyond_the_drift_limit_lead_to_two_masters() -> None:
    violation = check(master_lease.small(drift_ppm=100_000, clocks_ppm=250_000)).violation
    assert violation is not None
    assert (violation.name, violation.trace and len(violation.trace.records)) == (
        exclusion.name,
        24,
    )


NODES_2_3 = ("n2", "n3")
CUT = Act(do=Action.PARTITION, at_ms=2_000, once="Heartbeat", sides=((SENDER, "c2"), ("rest",)))
# The node with the fastest clock tends to lead. Here, it asks while nobody answers.
LATE = (Act(do=Action.PAUSE, nodes=NODES_2_3), Act(do=Action.RESUME, at_ms=1_500, nodes=NODES_2_3))
PAUSE = Act(do=Action.PAUSE, at_ms=2_000, once="Heartbeat", nodes=(SENDER,))
WAKE = Act(do=Action.RESUME, at_ms=5_000, nodes=NODES)
SLOW_MASTER = range(22, 26)  # with one of these seeds, only n1 has a slow clock


def broken(prop: Property, acts: tuple[Act, ...], seeds: range, **settings: Any) -> int:
    """How many seeds violate a property if clocks are off by up to 700,000 ppm."""
    new = settings.pop("new", Replica)
    settings = {"calls": 200, "term_ms": 5_000} | settings
    base = swapped(build_world("master_lease", settings=settings), new)
    base = msgspec.structs.replace(base, properties=(prop,))
    faults = Faults(drift_ppm=700_000 if "drift_ppm" in settings else 0, unsafe_ms=20_000)
    header = Header(protocol="master_lease", executor="sim")
    runs = (simulate(base, seed=s, faults=faults, header=header, acts=acts) for s in seeds)
    return sum(run.violated == prop.name for run in runs)


def test_clocks_beyond_the_drift_limit_lead_to_stale_reads() -> None:
    assert broken(linearizable_register, (*LATE, CUT), SLOW_MASTER, drift_ppm=20_000) > 0
    assert broken(linearizable_register, (*LATE, CUT), SLOW_MASTER, drift_ppm=700_000) == 0


def test_a_master_paused_past_its_lease_notices_its_end() -> None:
    short = {"term_ms": 300, "calls": 40}
    assert broken(exclusion, (PAUSE, WAKE), range(5), **short) == 0
    assert broken(exclusion, (PAUSE, WAKE), range(5), new=IgnoresLeaseExpiry, **short) > 0
