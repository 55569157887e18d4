"""Read one, write all available, rule by rule; and the effect of a partition."""

import pytest

from quorate.errors import UsageError
from quorate.kernel import Emit, Ignore, Network, Persist, Receive, Send, Threshold, Timeout
from quorate.properties.linearizable import History, Returned
from quorate.properties.register import Conflict
from quorate.protocols import build_world
from quorate.protocols.replication.read_one_write_all import (
    Client,
    Copy,
    Latest,
    Phase,
    Query,
    Replica,
    Settle,
    Store,
    Stored,
    in_conflict,
)
from quorate.workbench.modelcheck import check
from quorate.workbench.mutants import find_mutants
from quorate.workbench.sim import Faults, simulate
from quorate.workbench.sim.fault_script import Partition, run_scripted
from support.pins import pin

NODES = ("s1", "s2", "s3")
ALL = frozenset(NODES)
FIRST = Copy((1, "c"), (1, 1, 1), "first")
LEFT, RIGHT = Copy((2, "a"), (2, 2, 1), "left"), Copy((2, "b"), (1, 1, 2), "right")


def client(
    phase: Phase,
    *heard: str,
    found: Copy = FIRST,
    copy: Copy = FIRST,
    value: str | None = None,
    votes: int = 1,
    awaited: frozenset[str] = ALL,
) -> Client:
    quorum, known = Threshold(NODES, votes), frozenset({found})
    return Client(
        me="c",
        quorum=quorum,
        tasks=(("x", value),) * 4,
        number=3,
        phase=phase,
        awaited=awaited,
        heard=frozenset(heard),
        found=known if heard else frozenset(),
        copy=copy,
    )


def sends(effects: tuple[object, ...]) -> list[Send]:
    return [effect for effect in effects if isinstance(effect, Send)]


def outputs(effects: tuple[object, ...]) -> list[object]:
    return [effect.output for effect in effects if isinstance(effect, Emit)]


def test_every_operation_asks_all_for_their_versions() -> None:
    for value in (None, "new"):
        after, effects = client(Phase.IDLE, value=value).step(Timeout("call"))
        assert (after.number, after.phase) == (4, Phase.QUERY)
        assert sends(effects) == [Send(node, Query(4, "x")) for node in NODES]


def test_a_read_ends_once_all_have_the_same_version() -> None:
    asking = client(Phase.QUERY, "s1", "s2")
    after, effects = asking.step(Receive("s3", Latest(3, FIRST)))
    assert (after.phase, outputs(effects)) == (Phase.IDLE, [Returned("first")])
    assert not sends(effects)


def test_a_read_stores_the_latest_version_where_it_is_missing() -> None:
    asking = client(Phase.QUERY, "s1", "s2", found=LEFT)
    after, effects = asking.step(Receive("s3", Latest(3, FIRST)))
    assert after.phase is Phase.STORE
    assert sends(effects) == [Send(node, Store(3, "x", LEFT)) for node in NODES]
    assert not outputs(effects)


def test_a_replica_is_unavailable_after_a_timeout() -> None:
    asking = client(Phase.QUERY, "s1", "s2", value="new")
    after, effects = asking.step(Timeout("patience"))
    assert after.phase is Phase.STORE
    written = Copy((2, "c"), (), "new")
    assert sends(effects) == [Send(node, Store(3, "x", written)) for node in ("s1", "s2")]


def test_quorum_voting_needs_a_majority() -> None:
    asking = client(Phase.QUERY, "s1", votes=2)
    after, effects = asking.step(Timeout("patience"))
    assert after.phase is Phase.QUERY
    assert sends(effects) == [Send(node, Query(3, "x")) for node in ("s2", "s3")]


def test_responses_to_earlier_operations_do_not_count() -> None:
    asking, storing = client(Phase.QUERY, "s1"), client(Phase.STORE, "s1")
    for state, late, why in (
        (asking, Latest(2, LEFT), "not the current query"),
        (storing, Latest(3, LEFT), "not the current query"),
        (storing, Stored(2), "not the current store"),
        (asking, Stored(3), "not the current store"),
    ):
        assert state.step(Receive("s2", late)) == (state, (Ignore(why),))


def test_a_replica_forces_a_version_to_disk_before_it_responds() -> None:
    replica, effects = Replica("s1").step(Receive("c", Store(3, "x", LEFT)))
    assert isinstance(effects[0], Persist)
    assert sends(effects) == [Send("c", Stored(3))]
    assert replica.restart(Replica("s1")) == replica
    later, effects = replica.step(Receive("c", Store(3, "x", FIRST)))
    assert (later, effects) == (replica, (Send("c", Stored(3)),))


# Vectors, as in Coda. Three replicas have a file of version [1,1,1].


@pytest.mark.parametrize(
    ("stored_by", "vector"),
    [(("s1", "s2"), (2, 2, 1)), (("s3",), (1, 1, 2)), (NODES, (2, 2, 2))],
)
def test_a_vector_shows_which_replicas_acknowledged_a_write(
    stored_by: tuple[str, ...], vector: tuple[int, ...]
) -> None:
    new = Copy((2, "c"), (), "new")
    storing = client(Phase.STORE, *stored_by[:-1], copy=new, awaited=frozenset(stored_by))
    storing.found = frozenset({FIRST})
    _, effects = storing.step(Receive(stored_by[-1], Stored(3)))
    settled = Settle("x", Copy((2, "c"), vector, "new"))
    assert sends(effects) == [Send(node, settled) for node in stored_by]


@pytest.mark.parametrize(
    ("one", "other", "conflicts"),
    [
        ((2, 2, 1), (1, 1, 2), True),
        ((2, 2, 1), (1, 1, 1), False),
        ((1, 1, 1), (1, 1, 1), False),
        ((3, 3, 1), (1, 1, 2), True),
        ((3, 3, 2), (1, 1, 2), False),
    ],
)
def test_versions_are_in_conflict_if_neither_vector_covers_the_other(
    one: tuple[int, ...], other: tuple[int, ...], conflicts: bool
) -> None:
    assert in_conflict(Copy((1, "a"), one), Copy((1, "b"), other)) == conflicts


def test_after_a_partition_outdated_replicas_are_updated_silently() -> None:
    asking = client(Phase.QUERY, "s1", "s2", found=LEFT)
    after, effects = asking.step(Receive("s3", Latest(3, FIRST)))
    assert not outputs(effects)
    assert after.copy == LEFT


def test_after_writes_on_both_sides_the_client_learns_of_the_conflict() -> None:
    asking = client(Phase.QUERY, "s1", "s2", found=LEFT)
    storing, effects = asking.step(Receive("s3", Latest(3, RIGHT)))
    assert outputs(effects) == [Conflict("x", "right", ("left",))]
    for node in ("s1", "s2"):
        storing, _ = storing.step(Receive(node, Stored(3)))
    after, effects = storing.step(Receive("s3", Stored(3)))
    assert outputs(effects) == [Returned("right")]
    assert not any(in_conflict(after.copy, each) for each in (LEFT, RIGHT))


# Worlds.


def test_both_sides_of_a_partition_accept_writes_and_conflicts_are_noticed() -> None:
    world = build_world("read_one_write_all", settings={"tasks": "wwwrwwww rwrwrwrw"})
    minority = frozenset({"c2", "s3"})
    ran = run_scripted(world, [Partition(side=minority, since_ms=100, until_ms=1_000)])
    assert ran.monitor.broken == {"atomic", "no conflict"}
    ends = [
        op.returned
        for history in ran.monitor.global_state().roles(History)
        for op in history.operations
    ]
    assert None not in ends


@pytest.mark.parametrize(
    ("settings", "message"),
    [
        ({"tasks": "wr wx"}, "tasks.*'wx'"),
        ({"votes": 4}, "4.*3|3.*4"),
    ],
)
def test_an_invalid_world_is_rejected(settings: dict[str, object], message: str) -> None:
    with pytest.raises(UsageError, match=message):
        build_world("read_one_write_all", settings=settings)


def test_with_reliable_timeouts_there_seems_to_be_one_copy() -> None:
    result = check(build_world("read_one_write_all", "small", {"tasks": "wr wr"}))
    assert result.exit_code == 0
    pin("as it was", result, distinct=1_472, transitions=3_525, depth=31)


def test_if_all_are_available_the_order_of_messages_does_not_matter() -> None:
    settings = {"tasks": "w r", "votes": 2}
    result = check(build_world("read_one_write_all", "small", settings))
    assert result.exit_code == 0
    pin("as it was", result, distinct=30_593, transitions=296_760, depth=27)


@pytest.mark.parametrize(("network", "steps"), [(Network.SET, 13), (Network.FIFO, 15)])
def test_lost_or_late_messages_cause_a_split_brain(network: Network, steps: int) -> None:
    result = check(build_world("read_one_write_all", "small"), network=network)
    assert result.violation is not None
    assert result.violation.name == "atomic"
    assert result.violation.trace is not None
    assert len(result.violation.trace.records) == steps


def test_conflicting_writes_are_noticed() -> None:
    (mutant,) = (
        m
        for m in find_mutants("read_one_write_all")
        if m.name == "vector_counts_unacknowledged_writes"
    )
    assert check(mutant.control()).exit_code == 0


def test_with_quorum_voting_there_always_seems_to_be_one_copy() -> None:
    world = build_world("read_one_write_all", settings={"votes": 2})
    assert not world.synchronous
    assert all(
        simulate(world, seed=seed, faults=Faults.swarm(seed, world)).violated is None
        for seed in range(100)
    )
