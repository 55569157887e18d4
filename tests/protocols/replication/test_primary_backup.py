"""Primary and backups, rule by rule: Budhiraja, Marzullo, Schneider and Toueg, 1993."""

from typing import Any

import pytest

from quorate.kernel import Context, Ignore, Map, Receive, Send, Start, Weighted
from quorate.protocols import build_world
from quorate.protocols.groups.views import Data, Group, Settled
from quorate.protocols.replication.primary_backup import (
    Answer,
    Call,
    Client,
    Done,
    Replica,
    State,
    View,
)
from quorate.workbench.modelcheck import check
from support.pins import pin

NAMES = ("n1", "n2", "n3")
ONE = Done("c1", Answer(1, 1))


def replica(name: str) -> Replica:
    return Replica(name, Group(Weighted(NAMES, (1, 1, 1), 2), 3, uniform=True)).step(Start())[0]


def sends(effects: tuple[Any, ...]) -> list[Send]:
    return [effect for effect in effects if isinstance(effect, Send)]


def test_the_primary_updates_the_backups_before_it_responds() -> None:
    primary, effects = replica("n1").step(Receive("c1", Call(1, adds=True)))
    assert sends(effects) == [Send("n2", Data(1, 1, ONE)), Send("n3", Data(1, 1, ONE))]
    assert (primary.kept, primary.ahead.total) == (State(), 1)
    answers = Context("n1")
    primary.handle_multicast(answers, "n1", ONE)
    assert answers._effects == [Send("c1", Answer(1, 1))]
    assert primary.kept == primary.ahead


def test_a_repeated_call_gets_a_response_but_not_executed_again() -> None:
    primary, _ = replica("n1").step(Receive("c1", Call(1, adds=True)))
    again = Receive("c1", Call(1, adds=True))
    assert primary.step(again) == (primary, ())
    primary.handle_multicast(Context("n1"), "n1", ONE)
    assert primary.step(again) == (primary, (Send("c1", Answer(1, 1)),))


def test_a_backup_stores_updates_and_executes_no_calls() -> None:
    backup, _ = replica("n2").step(Receive("n1", Data(1, 1, ONE)))
    backup, effects = backup.step(Receive("n1", Settled(1, 1)))
    assert (backup.kept, sends(effects)) == (State(1, Map({"c1": Answer(1, 1)})), [])
    why = Ignore("not the primary, or about to be replaced")
    assert backup.step(Receive("c1", Call(2, adds=True))) == (backup, (why,))


def test_a_call_unknown_to_the_backups_is_lost_with_the_view() -> None:
    primary, _ = replica("n1").step(Receive("c1", Call(1, adds=True)))
    primary.enter(Context("n1"), View(2, ("n1", "n2"), (0, 0), (1, 1)))
    assert primary.ahead == State()


def test_a_client_takes_one_response_to_each_call() -> None:
    client = Client("c1", NAMES, calls=2, done=1)
    assert client.step(Receive("n1", Answer(1, 1))) == (client, (Ignore("already answered"),))


@pytest.mark.nightly("settings0-123840-765417")
@pytest.mark.parametrize(
    ("settings", "distinct", "transitions"),
    [
        ({}, 123_840, 765_417),
        ({"nodes": 3, "views": 1, "crashing": 0, "crashes": 0}, 10_846, 55_733),
    ],
)
def test_the_counter_is_linearizable_although_the_primary_may_crash(
    settings: dict[str, int], distinct: int, transitions: int
) -> None:
    result = check(build_world("primary_backup", "small", settings))
    assert {verdict.verdict for verdict in result.verdicts} == {"holds"}
    pin("small", result, distinct=distinct, transitions=transitions)
