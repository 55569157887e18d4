"""Three nodes cannot agree if one may lie: counts of all short protocols, and a run against any."""

import re
from itertools import product
from pathlib import Path

import pytest

from quorate.errors import UsageError
from quorate.kernel import Header
from quorate.kernel.process import messages_of
from quorate.protocols import build_world
from quorate.workbench.sim import replay
from quorate.workbench.studies.three_generals.census import Census, agrees, census, obeys, protocols
from quorate.workbench.studies.three_generals.hexagon import Scene, hexagon, refuted
from quorate.workbench.trace_world import world_of
from quorate.workbench.traces.reader import read_trace

TRUST = '''
"""Lieutenants who trust the commander."""

from quorate.kernel import Actor, Context, Message, NodeId, World
from quorate.properties.consensus import Commanded, Decided, agreement, obedience


class Order(Message, frozen=True):
    order: int


class Commander(Actor):
    order: int

    def on_start(self, ctx: Context, recovered: bool) -> None:
        ctx.output(Commanded(str(self.order)))
        ctx.broadcast(("l1", "l2"), Order(self.order))


class Lieutenant(Actor):
    def on_order(self, ctx: Context, src: NodeId, m: Order) -> None:
        if src == "c":
            ctx.output(Decided(str(m.order)))


def world(order: int = 0) -> World:
    return World(
        processes=(Commander("c", order), Lieutenant("l1"), Lieutenant("l2")),
        properties=(agreement, obedience),
    )
'''
ECHO = TRUST.replace("ctx.output(Decided(str(m.order)))", "self.first(ctx, m)").replace(
    "class Lieutenant(Actor):",
    '''class Echo(Message, frozen=True):
    heard: tuple[int, ...]


class Lieutenant(Actor):
    """Three rounds of telling the other all that it has heard; then what most of it says."""

    heard: tuple[int, ...] = ()
    echoes: int = 0

    def on_echo(self, ctx: Context, src: NodeId, m: Echo) -> None:
        self.heard += m.heard
        self.echoes += 1
        if self.echoes < 3:
            self.tell(ctx)
        elif self.echoes == 3:
            ctx.output(Decided(str(int(2 * sum(self.heard) > len(self.heard)))))

    def first(self, ctx: Context, m: Order) -> None:
        self.heard += (m.order,)
        self.tell(ctx)

    def tell(self, ctx: Context) -> None:
        ctx.send("l2" if self.me == "l1" else "l1", Echo(self.heard))
''',
)


def test_no_protocol_of_two_rounds_withstands_a_traitor() -> None:
    assert census() == Census(protocols=4_096, survive=0, disagree=16, disobey=320, both=3_760)


def test_only_protocols_that_trust_the_commander_obey() -> None:
    obedient = [each for each in protocols() if obeys(each)]
    assert {each.rules for each in obedient} == {((0, 0, 1, 1), (0, 0, 1, 1))}
    assert len(obedient) == 16
    assert not any(map(agrees, obedient))


def scenes(
    protocol: str, world: str = "main", inputs: tuple[str, str] = ("0", "1")
) -> tuple[Scene, ...]:
    headers = [
        Header(protocol=protocol, world=world, settings={"order": value}, executor="check")
        for value in inputs
    ]
    one, two = (build_world(h.protocol, h.world, h.settings) for h in headers)
    return hexagon((one, two), (headers[0], headers[1]))


ORDERS = ("attack", "retreat")


def test_oral_messages_are_refuted_by_one_lie() -> None:
    scene = refuted(scenes("byzantine_generals", "three", ORDERS))
    assert scene is not None
    assert scene.run is not None
    assert (scene.traitor, scene.run.violated) == ("p3", ("agreement", "obedience"))
    assert [(to, repr(msg)) for to, msg in scene.run.lies["p3"]] == [("p2", "3:1:retreat")]


def test_the_judged_pairs_are_neighbours_in_the_ring() -> None:
    found = scenes("byzantine_generals", "three", ORDERS)
    assert [scene.loyal for scene in found] == [
        ("p1", "p2"),
        ("p2", "p3"),
        ("p3", "p1"),
        ("p1", "p2"),
        ("p2", "p3"),
        ("p3", "p1"),
    ]
    assert [scene.input for scene in found] == [0, 0, 1, 1, 0, 0]


@pytest.mark.parametrize(
    ("text", "traitor", "violated", "lies"),
    [
        (TRUST, "c", ("agreement",), 2),
        (ECHO, "l1", ("obedience",), 3),
    ],
    ids=["trust", "echo"],
)
def test_a_protocol_in_a_file_is_refuted_by_a_run_that_can_be_replayed(
    text: str, traitor: str, violated: tuple[str, ...], lies: int, tmp_path: Path
) -> None:
    path, trace = tmp_path / "mine.py", tmp_path / "trace.json"
    path.write_text(text)
    scene = refuted(scenes(str(path)))
    assert scene is not None
    assert scene.run is not None
    assert (scene.traitor, scene.run.violated) == (traitor, violated)
    assert len(scene.run.lies[traitor]) == lies
    scene.run.trace.write(trace)
    header = scene.run.trace.header
    world = world_of(header)
    again = replay(world, read_trace(trace, messages_of(world.processes)))
    assert (again.violated, again.difference) == (violated[0], None)


def test_with_signatures_the_traitor_would_have_to_sign_for_the_commander() -> None:
    found = scenes("signed_generals", "three", ORDERS)
    assert not any(scene.run and scene.run.violated for scene in found)
    for scene in found:
        loyal = "p1" in scene.loyal
        assert bool(scene.obstacle) is loyal
        assert not loyal or re.search(rf"{scene.traitor} .*key.* p1", scene.obstacle)


@pytest.mark.parametrize("kind", list(product((0, 1), repeat=2)))
def test_every_rule_for_relaying_is_refuted(kind: tuple[int, int], tmp_path: Path) -> None:
    """Lieutenants relay orders by any rule. They obey if both reports agree, and else take 0."""
    path = tmp_path / "mine.py"
    path.write_text(
        ECHO.replace("self.echoes < 3", "False")
        .replace("self.echoes == 3", "self.echoes == 1")
        .replace("Echo(self.heard)", f"Echo(({kind}[self.heard[0]],))")
    )
    assert refuted(scenes(str(path)))


def test_unsuitable_worlds_are_rejected() -> None:
    with pytest.raises(UsageError, match=r"\b3\b.*\b4$"):
        scenes("byzantine_generals", "main", ORDERS)


# The command.
