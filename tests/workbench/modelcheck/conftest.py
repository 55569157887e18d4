"""Every search in a test of the checker is repeated with the other engine, and in reduced form."""

from collections.abc import Iterator
from typing import Any

import msgspec
import pytest

from quorate.kernel import Kind, World
from quorate.workbench.modelcheck import Result, check


@pytest.fixture(autouse=True)
def engine(request: pytest.FixtureRequest, monkeypatch: pytest.MonkeyPatch) -> Iterator[None]:
    """After a test, the plain engine must get the same counts for all its calls of `check`."""
    searched: list[tuple[World, dict[str, Any], Result]] = []

    def on_one(world: World, **how: Any) -> Result:
        result = check(world, **how)
        searched.append((world, how, result))
        return result

    if hasattr(request.module, "check"):
        monkeypatch.setattr(request.module, "check", on_one)
    yield
    for world, how, result in searched:
        if how.keys() <= {"network", "crashes", "keep_going", "symmetry"}:
            compare(world, {**how, "engine": "plain"}, result)


def compare(world: World, how: dict[str, Any], result: Result) -> None:
    """Search the same world differently, except for properties of whole runs."""
    rest = tuple(prop for prop in world.properties if prop.kind is not Kind.EVENTUALLY)
    world = msgspec.structs.replace(world, properties=rest)
    if result.symmetry:
        return agree(result, check(world, **how))
    reduced, again = (
        check(world, **{**how, "engine": each, "reduce": True}) for each in ("numpy", "plain")
    )
    agree(reduced, again)
    if result.stop_reason is None:
        agree(result, check(world, **how))
        assert judged(reduced) == judged(result)
        assert reduced.distinct <= result.distinct
    elif result.stop_reason == "the first violation":
        assert reduced.violation is not None


def agree(one: Result, two: Result) -> None:
    """Both engines must have the same counts and verdicts."""
    assert one.stop_reason == two.stop_reason
    if one.stop_reason is None:
        assert judged(one) == judged(two)
        assert counts(one) == counts(two)


def counts(result: Result) -> tuple[int, int, int]:
    return result.distinct, result.transitions, result.depth


def judged(result: Result) -> list[tuple[str, str]]:
    verdicts = (verdict for verdict in result.verdicts if verdict.kind != Kind.EVENTUALLY.value)
    return [(verdict.name, verdict.verdict) for verdict in verdicts]
