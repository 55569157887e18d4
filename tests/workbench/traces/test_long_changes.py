"""A change within a long value is described by the changed part."""

import pytest

from quorate.kernel import Actor, Ballot, Map, Start
from quorate.workbench.traces.step_descriptions import describe


class Keeper(Actor):
    log: tuple[Ballot, ...] = ()
    table: Map[str, tuple[str, ...]] = Map()
    names: frozenset[str] = frozenset()


LONG = tuple(Ballot(n, "proposer") for n in range(9))
WORDS = tuple(f"word{n}" for n in range(20))


@pytest.mark.parametrize(
    ("before", "after", "told"),
    [
        ({"log": LONG[:1]}, {"log": LONG[:2]}, "log (0proposer)→(0proposer 1proposer)"),
        ({"log": LONG[:8]}, {"log": LONG}, "log[8]=8proposer"),
        ({"log": LONG}, {"log": LONG[:8]}, "log[8] gone"),
        ({"log": LONG}, {"log": (*LONG[:8], Ballot(9, "b"))}, "log[8] 8proposer→9b"),
        (
            {"table": Map({"k": WORDS})},
            {"table": Map({"k": (*WORDS[:9], "new", *WORDS[10:])})},
            "table[k][9] word9→new",
        ),
        ({"names": frozenset(WORDS[1:])}, {"names": frozenset(WORDS)}, "names with word0"),
    ],
)
def test_a_long_value_is_described_by_its_changes(before: dict, after: dict, told: str) -> None:
    was, now = Keeper("k", **before), Keeper("k", **after)
    assert describe(was, Start(), now, ()) == f"k start | {told}"


class Perhaps(Actor):
    known: Map[str, int] | None = None


def test_a_map_may_replace_none() -> None:
    line = describe(Perhaps("p"), Start(), Perhaps("p", Map({"x": 1})), ())
    assert line.startswith("p start | known")
