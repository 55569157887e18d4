"""Strategies of adversaries: what each does, and what none can do."""

import enum

import pytest

from quorate.errors import UsageError
from quorate.kernel import (
    Actor,
    Authenticated,
    Ballot,
    By,
    Context,
    Effect,
    Emit,
    Event,
    Message,
    NodeId,
    Output,
    Persist,
    Process,
    Receive,
    Send,
    Signed,
    Stable,
    Start,
    Timeout,
    World,
    always,
)
from quorate.kernel.node_state import forces
from quorate.protocols import build_world, names
from quorate.protocols.paxos.paxos import Accept, Acceptor, Prepare, Promise
from quorate.workbench.adversary import STRATEGIES, reciprocal, with_adversaries
from quorate.workbench.adversary.equivocator import Equivocator
from quorate.workbench.adversary.reciprocal import CREDIT, Reciprocal
from quorate.workbench.adversary.selfish import Selfish, omitting
from quorate.workbench.adversary.silent import Silent
from quorate.workbench.adversary.strategy import Strategy, with_strategy
from quorate.workbench.sim import Faults, simulate
from quorate.workbench.sim.campaigns import Task, campaign

NAMES = ("a", "b", "c", "d")


class Order(Message, frozen=True):
    text: str
    proof: Signed[Order] | Authenticated[Order] | None = None


class Heard(Output, frozen=True):
    text: str


class Decided(Output, frozen=True):
    text: str


class Crier(Actor):
    """Sends its order at the start, and then answers; counts on disk, and may decide."""

    peers: tuple[NodeId, ...] = ()
    count: Stable[int] = 0
    held: Signed[Order] | None = None

    def on_start(self, ctx: Context, recovered: bool) -> None:
        ctx.broadcast(self.peers, Order("go", ctx.sign(Order("go"))))

    def on_order(self, ctx: Context, src: NodeId, m: Order) -> None:
        self.count += 1
        if isinstance(m.proof, Signed):
            self.held = m.proof
        ctx.output(Heard(m.text))
        if m.text == "end":
            ctx.output(Decided(src))
        ctx.send("d", Order("got it", m.proof))


def crier(strategy: type[Strategy]) -> Actor:
    return with_strategy(Crier("a", ("b", "c", "d")), strategy, NAMES)


def sends(effects: tuple[Effect, ...]) -> list[Effect]:
    return [effect for effect in effects if type(effect) is Send]


class Boast(Message, frozen=True):
    sender: NodeId


class Boaster(Actor):
    """Claims to be c."""

    def on_start(self, ctx: Context, recovered: bool) -> None:
        ctx.send("b", Boast("c"))


class Witness(Actor):
    """Outputs the sender that the executor reports."""

    def on_boast(self, ctx: Context, src: NodeId, m: Boast) -> None:
        ctx.output(Heard(src))


# What a strategy does not change.


@pytest.mark.parametrize("name", STRATEGIES)
def test_an_armed_node_keeps_its_name_its_class_and_its_durable_state(name: str) -> None:
    node = crier(STRATEGIES[name])
    assert isinstance(node, Crier)
    assert node.me == "a"
    after, effects = node.step(Receive("b", Order("x")))
    assert forces(effects)
    again = after.restart(node)
    assert isinstance(again, Crier)
    assert (again.count, again.held) == (1, None)
    assert type(again) is type(node)
    assert hash(again) == hash(after.restart(node))


@pytest.mark.parametrize("protocol", names())
def test_strategies_work_with_every_protocol(protocol: str) -> None:
    world = build_world(protocol)
    armed_all = with_adversaries(world, [(process.me, "reciprocal") for process in world.processes])
    assert len(armed_all.processes) == len(world.processes)


@pytest.mark.parametrize("name", STRATEGIES)
def test_a_process_may_be_armed_like_a_role(name: str) -> None:
    world = with_adversaries(build_world("paxos", "colocated"), [("n1", name)])
    assert isinstance(world.processes[0], Process)
    assert world.hosts() == build_world("paxos", "colocated").hosts()
    for seed in range(5):
        assert simulate(world, seed=seed, faults=Faults.swarm(seed)).steps > 0


@pytest.mark.parametrize(
    ("strategies", "text"),
    [
        ([("p1", "kind")], "'kind'.*: silent, equivocator"),
        ([("p1", "silent:Accept")], "'silent:Accept'"),
        ([("p9", "silent")], "'p9'.*silent.*: p1, p2, a1"),
    ],
)
def test_unknown_adversaries_and_nodes_are_rejected(
    strategies: list[tuple[str, str]], text: str
) -> None:
    with pytest.raises(UsageError, match=text):
        with_adversaries(build_world("paxos"), strategies)


# Silent.


def test_a_silent_node_receives_and_sends_nothing() -> None:
    after, effects = crier(Silent).step(Receive("b", Order("x")))
    assert after.count == 1
    assert [type(effect) for effect in effects] == [Persist]


def test_one_silent_acceptor_of_three_does_no_harm_and_two_stop_paxos() -> None:
    def broken(*nodes: str) -> set[str | None]:
        silent = tuple((node, "silent") for node in nodes)
        task = Task(protocol="paxos", adversaries=silent, swarm=False)
        return {run.violated for run in campaign(task, first=0, count=10).failures}

    assert broken("a1") == set()
    assert broken("a1", "a3") == {"termination"}


# Selfish.


def test_a_selfish_node_works_until_it_has_its_outcome() -> None:
    node = crier(Selfish)
    node, effects = node.step(Receive("b", Order("x")))
    assert sends(effects) == [Send("d", Order("got it"))]
    node, effects = node.step(Receive("b", Order("end")))
    assert Emit(Decided("b")) in effects
    assert sends(effects) == []
    node, effects = node.step(Receive("b", Order("x")))
    assert Emit(Heard("x")) in effects
    assert sends(effects) == []


def test_a_selfish_leader_tells_only_those_who_helped() -> None:
    def learned(adversaries: tuple[tuple[str, str], ...]) -> int:
        task = Task(
            protocol="paxos",
            world="colocated",
            settings={"proposers": 1},
            adversaries=adversaries,
            swarm=False,
        )
        run = simulate(task.build(), seed=0, faults=task.faults(0))
        assert run.violated is None
        return run.deliveries

    assert learned((("n1", "selfish"),)) < learned(())


def test_a_selfish_node_may_skip_unneeded_work() -> None:
    node = with_strategy(Crier("a", ("b", "c", "d")), omitting(frozenset({"Order"})), NAMES)
    node, effects = node.step(Receive("b", Order("end")))
    assert sends(effects) == []
    assert Emit(Decided("b")) in effects


# Reciprocal.


def test_a_node_that_does_no_work_is_soon_sent_nothing() -> None:
    node = with_strategy(Crier("a"), Reciprocal, NAMES, alike=("a", "b", "d"))
    answered = []
    for _ in range(CREDIT + 1):
        node, effects = node.step(Receive("b", Order("x")))
        answered.append(len(sends(effects)))  # each goes to d, which does not answer
    assert answered == [1] * CREDIT + [0]
    node, effects = node.step(Receive("d", Order("y")))
    assert sends(effects) == [Send("d", Order("got it"))]  # the delayed message
    node, effects = node.step(Timeout("any"))
    assert sends(effects) == [Send("d", Order("got it"))]  # the debt is forgiven


def test_a_node_with_another_role_owes_nothing() -> None:
    node = with_strategy(Crier("a"), Reciprocal, NAMES, alike=("a", "b"))
    for _ in range(2 * CREDIT):
        node, effects = node.step(Receive("b", Order("x")))
        assert sends(effects) == [Send("d", Order("got it"))]


def test_debts_must_be_forgiven_where_messages_are_lost(monkeypatch: pytest.MonkeyPatch) -> None:
    def broken() -> set[str | None]:
        accounts = tuple((f"r{i}", "reciprocal") for i in range(1, 5))
        task = Task(
            protocol="pbft",
            settings={"clients": 1, "operations": 3},
            adversaries=accounts,
            swarm=False,
            fault_settings={"drop": 0.3, "heal_ms": 10_000},
        )
        return {run.violated for run in campaign(task, first=0, count=2).failures}

    assert broken() == set()
    monkeypatch.setattr(reciprocal, "forgiven", lambda accounts: accounts)
    assert broken() == {"every request has its result"}


# Equivocator.


class Answer(enum.StrEnum):
    YES = "yes"
    NO = "no"


class Ballots(Message, frozen=True):
    answer: Answer
    sure: bool


class Voter(Actor):
    """Accepts everything."""

    def on_start(self, ctx: Context, recovered: bool) -> None:
        ctx.broadcast(("b", "c"), Ballots(Answer.YES, True))


def test_an_equivocator_inverts_responses_for_some_nodes() -> None:
    """A member of an enum becomes another member, because nodes would reject any other value."""
    _, effects = with_strategy(Voter("a"), Equivocator, NAMES).step(Start())
    told = [effect.msg for effect in effects if isinstance(effect, Send)]
    assert told == [Ballots(Answer.YES, True), Ballots(Answer.NO, False)]
    assert isinstance(told[1], Ballots)
    assert type(told[1].answer) is Answer


def test_an_equivocator_sends_every_second_node_another_signed_value() -> None:
    _, effects = crier(Equivocator).step(Start())
    told = {effect.to: effect.msg for effect in effects if type(effect) is Send}
    assert told["b"] == told["d"] == Order("go", Signed("a", Order("go")))
    assert told["c"] == Order("go'", Signed("a", Order("go'")))


def test_an_equivocator_cannot_change_values_signed_by_others() -> None:
    theirs = Signed("b", Order("x"))
    node = with_strategy(Crier("a"), Equivocator, ("a", "b", "d"))
    assert node.outsiders == ("b", "d")
    _, effects = node.step(Receive("b", Order("x", theirs)))
    assert sends(effects) == [Send("d", Order("got it'", theirs))]


def test_an_equivocator_does_not_change_ballots_and_names() -> None:
    names = ("a1", "p1", "p2")
    node = with_strategy(Acceptor("a1"), Equivocator, names)
    ballot = Ballot(1, "p2")
    _, effects = node.step(Receive("p2", Prepare(ballot)))
    assert sends(effects) == [Send("p2", Promise(ballot, None))]
    voted, _ = node.step(Receive("p2", Accept(ballot, "v")))
    _, effects = voted.step(Receive("p2", Prepare(Ballot(2, "p2"))))
    (send,) = sends(effects)
    assert type(send) is Send
    assert isinstance(send.msg, Promise)
    assert send.msg.vote is not None
    assert (send.msg.vote.ballot, send.msg.vote.value) == (ballot, "v'")


def test_one_equivocating_proposer_breaks_paxos() -> None:
    def broken(adversaries: tuple[tuple[str, str], ...]) -> set[str | None]:
        task = Task(protocol="paxos", adversaries=adversaries)
        return {run.violated for run in campaign(task, first=0, count=40).failures}

    assert broken(()) == set()
    assert "agreement" in broken((("p1", "equivocator"),))


# What is judged, and what no strategy can do.


def test_outputs_and_writes_of_an_adversary_are_not_judged() -> None:
    nobody_heard = always("nobody heard", lambda state: not any(state.outputs(Heard)))
    nobody_counts = always(
        "nobody counts",
        lambda state: all(not r.count for r in state.roles(Crier)),
        reads_actors=True,
    )
    for prop in (nobody_heard, nobody_counts):
        world = World(processes=(Crier("a"), Crier("b", ("a",))), properties=(prop,))
        assert simulate(world, seed=0, faults=Faults()).violated == prop.name
        liar = with_adversaries(world, [("a", "silent")])
        assert simulate(liar, seed=0, faults=Faults()).violated is None
        selfish = with_adversaries(world, [("a", "selfish")])
        assert simulate(selfish, seed=0, faults=Faults()).violated == prop.name


class Impostor(Strategy, gc=False):
    """Sends under another name."""

    def act(self, event: Event, effects: tuple[Effect, ...]) -> tuple[Effect, ...]:
        return (By("c", Send("b", Order("x"))),)


class Forger(Strategy, gc=False):
    """Signs for another node, or makes its MAC."""

    def act(self, event: Event, effects: tuple[Effect, ...]) -> tuple[Effect, ...]:
        if isinstance(event, Receive) and event.src == "m":
            return (Send("b", Order("x", Authenticated("c", Order("x"), ("b",)))),)
        return (Send("b", Order("x", Signed("c", Order("x")))),)


def test_no_strategy_can_send_under_another_name() -> None:
    world = World(processes=(crier(Impostor), Crier("b"), Crier("c")), properties=())
    with pytest.raises(UsageError, match=r" a .*role.* c\b"):
        simulate(world, seed=0, faults=Faults())


@pytest.mark.parametrize("src", ["b", "m"])
def test_no_strategy_can_use_another_key(src: str) -> None:
    with pytest.raises(UsageError, match=r" a .*key.* c\b"):
        crier(Forger).step(Receive(src, Order("x")))


def test_a_strategy_may_relay_signed_messages() -> None:
    proof = Signed("c", Order("x"))
    node, effects = crier(Forger).step(Receive("b", Order("y", proof)))
    assert sends(effects) == [Send("b", Order("x", proof))]
    node, effects = node.step(Receive("b", Order("y")))
    assert sends(effects) == [Send("b", Order("x", proof))]


def test_the_executor_stamps_the_sender_whatever_a_message_claims() -> None:
    def violated(text: str) -> str | None:
        stamped = always(
            "stamped", lambda state: all(f.text == text for _, f in state.outputs(Heard))
        )
        world = World(processes=(Boaster("a"), Witness("b")), properties=(stamped,))
        return simulate(world, seed=0, faults=Faults()).violated

    assert violated("a") is None
    assert violated("c") == "stamped"
