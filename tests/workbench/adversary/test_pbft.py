"""PBFT under attack: each row of the catalogue of adversaries, with its required outcome.

C1–C5 are attacks by clients, P1–P5 by primaries, B1–B6 by backups; K1–K4 are false states, and
V4–V10 attacks on view changes.
"""

import random
from collections.abc import Callable, Iterable

import msgspec
import pytest

from quorate.kernel import Message, NodeId, World
from quorate.protocols.byzantine.pbft.messages import Commit, Prepare, PrePrepare, Reply
from quorate.protocols.byzantine.pbft.state import batch_digest
from quorate.workbench.adversary import STRATEGIES
from quorate.workbench.mutants.byzantine.pbft import A, B, with_byzantine_primary
from quorate.workbench.sim import Faults, simulate
from quorate.workbench.sim.campaigns import Task

SHORT = {"unsafe_ms": 3_000}
EACH = 6
"""How many seeds each row runs."""
AT_ANY_PLACE = tuple(sorted({*STRATEGIES} - {"anonymous", "selfish"}))
ROWS = [
    ("C1 a client names others", "mutator=c1"),
    ("C2 MACs that only some can verify", "corruptor=c1"),
    ("C3 one timestamp, two operations", "twins=c1"),
    ("C4 old requests again and again", "replayer=c1"),
    ("C5 a client and a primary in league", "twins=c1 twins=r1"),
    ("C5 bad MACs and a primary in league", "corruptor=c1 selective=r1"),
    ("P1 two pre-prepares for one number", "twins=r1"),
    ("P1 two digests for one number", "equivocator=r1"),
    ("P2 the same at other numbers", "replayer=r1"),
    ("P3 a silent primary", "silent=r1"),
    ("P3 silent to some", "selective=r1"),
    ("P4 just under the timeout", "delayer=r1"),
    ("P5 batches that are not what they say", "mutator=r1"),
    ("B1 two votes in one view", "twins=r3"),
    ("B2 a silent backup", "silent=r3"),
    ("B2 votes for some", "selective=r4"),
    ("B3, B4, B5, K1, K4 anything else in place of anything", "mutator=r3"),
    ("B5, K1 other results, states and digests", "equivocator=r4"),
    ("B6, V1 votes of other views and numbers", "replayer=r3"),
    ("V2, V3, V7 votes that it did not give, views far off", "mutator=r2"),
    ("V4, V5 two new views", "twins=r2"),
    ("V5 a new view for some", "selective=r2"),
    ("V5 no new view", "silent=r2"),
    ("V6 a view change with MACs that only some can verify", "corruptor=r3"),
    ("V6 the same of the new primary", "corruptor=r2"),
]


def attack(adversaries: str, **settings: object) -> Task:
    pairs = (each.split("=") for each in adversaries.split())
    return Task(
        protocol="pbft",
        settings=settings,
        adversaries=tuple((node, name) for name, node in pairs),
        fault_settings=SHORT,
    )


def failures(task: Task, seeds: Iterable[int], judged: str | None = None) -> list[str]:
    """The command of each seed that violates any property, or the given one."""
    world, found = task.build(), []
    if judged is not None:
        kept = tuple(prop for prop in world.properties if prop.name == judged)
        world = msgspec.structs.replace(world, properties=kept)
    for seed in seeds:
        run = simulate(world, seed=seed, faults=task.faults(seed, world))
        if run.violated or run.bounded:
            found.append(task.command(seed))
    return found


@pytest.mark.nightly(
    except_for=[
        "P1 two pre-prepares for one number (twins=r1)",
        "P3 a silent primary (silent=r1)",
        "V4, V5 two new views (twins=r2)",
        "C2 MACs that only some can verify (corruptor=c1)",
    ]
)
@pytest.mark.parametrize(("row", "adversaries"), ROWS, ids=[f"{r} ({a})" for r, a in ROWS])
def test_correct_replicas_agree_and_make_progress(row: str, adversaries: str) -> None:
    assert failures(attack(adversaries), range(EACH)) == []


def test_v8_f_successive_faulty_primaries() -> None:
    assert failures(attack("silent=r1 twins=r2", nodes=7), range(3)) == []


@pytest.mark.parametrize("adversaries", ["twins=r1", "mutator=r1", "corruptor=c1"])
def test_the_worst_attacks_with_few_seeds(adversaries: str) -> None:
    assert failures(attack(adversaries), range(2)) == []


def split(*traitors: str) -> World:
    """Traitors in view 0 that tell r3 one thing, and r4 and the client another."""
    said: dict[str, list[tuple[NodeId, Message]]] = {name: [] for name in traitors}
    for to, batch in (("r3", (A,)), ("r4", (B,))):
        for name, messages in said.items():
            first = PrePrepare(0, 1, batch_digest(batch), batch), Prepare(0, 1, batch_digest(batch))
            messages += [(to, first[name != "r1"]), (to, Commit(0, 1, batch_digest(batch)))]
    for messages in said.values():
        messages.append(("c2", Reply(0, 1, b"77")))
    byzantine = {**{name: tuple(messages) for name, messages in said.items()}, "c1": ()}
    return msgspec.structs.replace(with_byzantine_primary(), byzantine=byzantine)


@pytest.mark.parametrize("judged", ["replica agreement", "one order", "true results"])
def test_f_plus_1_traitors_break_every_safety_property(judged: str) -> None:
    """The negative control: a suite that cannot fail would prove nothing."""
    for traitors, broken in ((("r1",), set()), (("r1", "r2"), {judged})):
        world = split(*traitors)
        kept = tuple(prop for prop in world.properties if prop.name == judged)
        world = msgspec.structs.replace(world, properties=kept)
        runs = [simulate(world, seed=seed, faults=Faults()) for seed in range(10)]
        assert {run.violated for run in runs if run.violated} == broken


def drawn(seed: int) -> Task:
    """A traitor drawn from the seed. In every third run, a client is a traitor, too."""
    draw = random.Random(f"{seed}/adversary")
    nodes = draw.choice((4, 4, 4, 5))
    adversaries = [f"{draw.choice(AT_ANY_PLACE)}=r{draw.randint(1, nodes)}"]
    if draw.random() < 0.3:
        adversaries.append(f"{draw.choice(AT_ANY_PLACE)}=c1")
    signed, interval = draw.random() < 0.3, draw.choice((1, 2))
    return attack(" ".join(adversaries), nodes=nodes, signed=signed, interval=interval)


@pytest.mark.nightly
def test_random_traitors_do_no_harm(seeds: Callable[[int], int]) -> None:
    bad = [command for seed in range(seeds(50)) for command in failures(drawn(seed), [seed])]
    assert bad == []
