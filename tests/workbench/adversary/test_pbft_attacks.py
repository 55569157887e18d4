"""PBFT under planned attacks: rows of the catalogue that general strategies do not cover."""

from collections.abc import Iterable

import msgspec
import pytest

from protocols.byzantine.pbft.test_pbft import FAR, NODES, PA, A, B, cast, committed, sealed, sends
from protocols.byzantine.pbft.test_pbft_view_change import changed, leaving
from quorate.kernel import (
    Actor,
    Authenticated,
    Context,
    Ignore,
    Message,
    NodeId,
    Signed,
    Start,
    World,
    always,
    sometimes,
)
from quorate.properties.replication import Committed, Equivocation, Performed, equivocation
from quorate.protocols import build_world
from quorate.protocols.byzantine.pbft import Replica
from quorate.protocols.byzantine.pbft.messages import (
    Checkpoint,
    Commit,
    Prepare,
    PrePrepare,
    Request,
    State,
    Status,
    ViewChange,
)
from quorate.protocols.byzantine.pbft.state import Batch, Operation, Stamp, batch_digest, digest
from quorate.workbench.mutants.byzantine.pbft import with_byzantine_primary
from quorate.workbench.sim import Faults, simulate
from quorate.workbench.sim.campaigns import Task
from support.protocols.manual_network import Cast

Universe = dict[NodeId, tuple[tuple[NodeId, Message], ...]]


def broken(world: World, seeds: Iterable[int], *judged: str) -> set[str | None]:
    """The properties that some of the seeds violate, of the given ones or of all."""
    kept = tuple(prop for prop in world.properties if not judged or prop.name in judged)
    world = msgspec.structs.replace(world, properties=kept)
    runs = (
        simulate(world, seed=seed, faults=Faults.swarm(seed, unsafe_ms=2_000)) for seed in seeds
    )
    return {run.violated for run in runs if run.violated or run.bounded}


def replaced(world: World, *new: Actor) -> World:
    """The world with some processes replaced by others of the same names."""
    swap = {each.me: each for each in new}
    processes = tuple(swap.get(each.me, each) for each in world.processes)
    return msgspec.structs.replace(world, processes=processes)


def without(kind: type[Replica], world: World, *names: NodeId) -> World:
    """The world with replicas of another class under these names."""
    olds = [each for each in world.processes if each.me in names]
    return replaced(world, *(kind(**msgspec.structs.asdict(old)) for old in olds))


# Clients.


def test_c2_a_request_that_only_the_primary_can_verify_costs_one_view() -> None:
    """The former primary may then wait for the request in vain, and leave the view alone."""
    operation = Operation("c1", 1, b"x")
    world = build_world("pbft")
    few = always(
        "few views",
        lambda state: sum(replica.view > 1 for replica in state.roles(Replica)) <= 1,
        reads_actors=True,
    )
    bad: Universe = {
        "c1": tuple((to, Request(Authenticated("c1", operation, ("r1",)))) for to in NODES)
    }
    world = msgspec.structs.replace(
        world, byzantine=bad, properties=(*world.properties, few), crashable=frozenset()
    )
    calm = [simulate(world, seed=seed, faults=Faults(unsafe_ms=5_000)) for seed in range(5)]
    assert {run.violated for run in calm} == {None}


def test_c4_a_flood_of_requests_takes_the_memory_of_one() -> None:
    table = cast(window=1, interval=1)
    for timestamp in range(1, 500):
        table.say("c1", "r2", Request(sealed("x" * 1_000, timestamp)))
    assert len(table.actors["r2"].pending.requests) == 1


# Primaries.


class Unfair(Replica):
    """A primary that never orders requests of c1."""

    def on_request(self, ctx: Context, src: NodeId, m: Request) -> None:
        if m.sealed.content.client != "c1":
            super().on_request(ctx, src, m)


def test_p3_a_primary_that_is_unfair_to_one_client_is_replaced() -> None:
    assert broken(without(Unfair, build_world("pbft"), "r1"), range(6)) == set()


def test_p6_a_primary_that_lacks_the_state_causes_no_double_execution() -> None:
    # Fabric 1988: r2 missed everything, and leads before it has the checkpoint.
    table = cast()
    for each in (A, B):
        table.say(each.content.client, "r1", Request(each))
        table.run(lambda src, to, m: "r2" in (src, to))
    for node in NODES[1:]:
        table.say("c3", node, Request(sealed("c", client="c3")))
    table.post.clear()
    for node in ("r3", "r4"):
        table.ring(node, "view")
    table.run(lambda src, to, m: "r1" in (src, to) or type(m) is State)
    assert (table.actors["r2"].view, table.actors["r2"].state.seq) == (1, 0)
    table.say("c1", "r2", Request(A))
    changed(table)
    done = [(node, output.client) for node, output in table.outputs(Performed)]
    assert len(done) == len(set(done))


class Inventive(Replica):
    """A primary that adds a request of its own to each proposal."""

    def pre_prepare(self, ctx: Context, seq: int, batch: Batch, stamp: Stamp | None = None) -> None:
        if self.leads:
            mine = Authenticated(self.me, Operation("clock", seq, b"noon"), self.group.nodes)
            ctx.broadcast(self.others, PrePrepare(self.view, seq, batch_digest((mine,)), (mine,)))
        super().pre_prepare(ctx, seq, batch, stamp)


def test_p7_a_primary_cannot_add_its_own_requests() -> None:
    mine = Authenticated("r1", Operation("clock", 1, b"noon"), NODES)
    refused = (Ignore("not from the clients that it names"),)
    assert cast().say("r1", "r2", PrePrepare(0, 1, batch_digest((mine,)), (mine,))) == refused
    assert broken(without(Inventive, build_world("pbft"), "r1"), range(4)) == set()


# Votes.


@pytest.mark.parametrize("liar", [None, "c1", "r1"])
def test_b1_two_signed_votes_for_one_number_are_evidence(
    liar: NodeId | None,
) -> None:
    caught = sometimes("caught", lambda state: any(state.outputs(Equivocation)))
    framed = always(
        "framed", lambda state: {f.one.signer for _, f in state.outputs(Equivocation)} <= {liar}
    )
    adversaries = ((liar, "equivocator"),) if liar else ()
    world = Task(protocol="pbft", settings={"signed": True}, adversaries=adversaries).build()
    world = msgspec.structs.replace(world, properties=(caught, framed))
    runs = [simulate(world, seed=s, faults=Faults.swarm(s, unsafe_ms=3_000)) for s in range(12)]
    assert {run.violated for run in runs} == {None}
    assert any(run.reached for run in runs) == (liar is not None)


@pytest.mark.parametrize("forgets", [False, True])
def test_a_correct_replica_cannot_be_framed(
    forgets: bool,
) -> None:
    world = build_world("pbft", settings={"clients": 0, "signed": True})
    table = Cast(without(ForgetsLeaving, world, "r4") if forgets else world)
    for seq, each in ((1, Signed("c1", A.content)), (2, Signed("c2", B.content))):
        table.say("r1", "r4", PrePrepare(0, seq, batch_digest((each,)), (each,)))
        for node in ("r2", "r3"):
            table.say(node, "r4", leaving(node, signed=True))
        table.restart("r4")
    for src, to, m in tuple(table.sent):
        if (src, to) == ("r4", "r3"):
            table.say(src, to, m)
    accused = {output.one.signer for _, output in table.outputs(Equivocation)}
    assert accused == ({"r4"} if forgets else set())


@pytest.mark.parametrize(
    ("one", "other"),
    [
        (Signed("c1", A.content), Signed("c1", A.content)),
        (Signed("c1", A.content), Signed("c2", B.content)),
        (Signed("c1", A.content), Signed("c1", Operation("c1", 2, b"b"))),
        (Signed("c1", A.content), Authenticated("c1", Operation("c1", 1, b"b"), NODES)),
    ],
)
def test_nothing_else_is_evidence(one: Signed[Operation], other: Signed[Operation]) -> None:
    assert equivocation(one, other) is None


class ForgetsLeaving(Replica):
    """A replica that reports another past after a crash."""

    leaving: ViewChange | None = None
    view: int = 0


def plot(nodes: int, traitors: tuple[NodeId, ...]) -> World:
    """r1 and its colluders share their keys. They send A to one half of the others and B to the
    other half, and vote for both."""
    world = with_byzantine_primary(nodes=nodes)
    others = [f"r{i}" for i in range(1, nodes + 1) if f"r{i}" not in traitors]
    told: dict[NodeId, list[tuple[NodeId, Message]]] = {name: [] for name in traitors}
    for place, to in enumerate(others):
        batch = (signed(b"a"),) if place % 2 else (signed(b"b"),)
        for name, messages in told.items():
            first = PrePrepare(0, 1, batch_digest(batch), batch), Prepare(0, 1, batch_digest(batch))
            messages += [(to, first[name != "r1"]), (to, Commit(0, 1, batch_digest(batch)))]
    byzantine: Universe = {name: tuple(messages) for name, messages in told.items()}
    return msgspec.structs.replace(world, byzantine={**byzantine, "c1": ()})


def signed(op: bytes) -> Signed[Operation]:
    return Signed("c1", Operation("c1", 1, op))


@pytest.mark.parametrize("nodes", [4, 7])
def test_n4_f_colluders_do_no_harm_and_one_more_does(nodes: int) -> None:
    f = (nodes - 1) // 3
    league = tuple(f"r{i}" for i in range(1, f + 2))
    assert broken(plot(nodes, league[:f]), range(8)) == set()
    assert broken(plot(nodes, league), range(8), "replica agreement") == {"replica agreement"}


# States.


def vouching(*traitors: NodeId) -> World:
    """These replicas claim a false state after ten requests."""
    lies = tuple(
        (to, m)
        for to in NODES
        if to not in traitors
        for m in (Checkpoint(10, digest(FAR)), State(FAR))
    )
    return msgspec.structs.replace(build_world("pbft"), byzantine=dict.fromkeys(traitors, lies))


def test_k1_f_replicas_cannot_vouch_for_a_state_but_f_plus_1_can() -> None:
    assert broken(vouching("r4"), range(8)) == set()
    judged = ("exactly once", "one order", "true results", "replica agreement")
    assert broken(vouching("r3", "r4"), range(8), *judged)


def test_k5_a_peer_with_a_false_status_gets_only_existing_messages() -> None:
    table = committed(A)
    for far in (-(10**9), 10**9):
        for m in (Status(far, True, far, far, ()), Status(0, False, far, far, (b"x",))):
            assert len(sends(table.say("r4", "r2", m))) <= 3
        table.say("r4", "r2", Checkpoint(far, b"x"))
    assert table.actors["r2"].state.seq == 1


@pytest.mark.parametrize(
    ("wiped", "at_first"), [(("r3",), {PA}), (("r2", "r3"), {PA, batch_digest((B,))})]
)
def test_k7_f_replicas_may_lose_their_disks_but_not_f_plus_1(
    wiped: tuple[NodeId, ...], at_first: set[bytes]
) -> None:
    table = cast()
    table.say("c1", "r1", Request(A))
    table.run(lambda src, to, m: to == "r4" or (type(m) is Commit and to != "r1"))
    assert [node for node, _ in table.outputs(Committed)] == ["r1"]
    for node in wiped:
        table.actors[node] = table.initials[node]
        table.take(node, Start())
    for node in NODES[1:]:
        table.say("c2", node, Request(B))
    changed(table)
    for node in NODES[1:]:  # r1 has restarted, and is needed if too few others remember
        table.ring(node, "status")
    table.run()
    assert {output.digest for _, output in table.outputs(Committed) if output.seq == 1} == at_first


# Twins: two replicas with the same name, one on each side of a partition.


@pytest.mark.parametrize(
    ("other_side", "at_first"),
    [({"r1", "r4"}, {PA}), ({"r1", "r2", "r4"}, {PA, batch_digest((B,))})],
)
def test_v10_twins_of_f_replicas_are_harmless_but_not_of_f_plus_1(
    other_side: set[NodeId], at_first: set[bytes]
) -> None:
    found = set()
    for side, wanted in (({"r1", "r2", "r3"}, A), (other_side, B)):
        table = cast()
        table.say(wanted.content.client, "r1", Request(wanted))
        table.run(lambda src, to, m, side=side: not {src, to} <= side)
        found |= {output.digest for _, output in table.outputs(Committed)}
    assert found == at_first


# Self-interest.


@pytest.mark.nightly
def test_n5_f_selfish_replicas_do_no_harm() -> None:
    def stopped(*selfish: NodeId) -> set[str | None]:
        task = Task(protocol="pbft", adversaries=tuple((name, "selfish") for name in selfish))
        return broken(task.build(), range(6))

    assert stopped("r3") == set()
    assert stopped("r3", "r4") == {"every request has its result"}
