"""PBFT during a view change, in every schedule, with a traitor that may say anything."""

import inspect
import types
from itertools import product
from typing import Any

import msgspec
import pytest

from quorate.kernel import GlobalState, Message, NodeId, Output, Property, World, sometimes
from quorate.properties.replication import Committed, Prepared
from quorate.protocols import build_world, worlds_of
from quorate.protocols.byzantine.pbft import Replica
from quorate.protocols.byzantine.pbft.messages import Commit, Prepare, PrePrepare, ViewChange
from quorate.protocols.byzantine.pbft.state import Vote, batch_digest
from quorate.workbench.modelcheck import check
from quorate.workbench.mutants import swapped
from quorate.workbench.mutants.byzantine.pbft import IgnoresVotes, NewViewSkipsConditionA1
from support.meta.source import ROOT
from support.pins import pin

TRAITORS = str(ROOT / "examples" / "pbft_traitors.py")
module: Any = inspect.getmodule(worlds_of(TRAITORS)["main"])


def world(traitors: str) -> World:
    return build_world(TRAITORS, settings={"traitors": traitors})


# The traitor is the primary of the old view, of the new view, or of neither.


@pytest.mark.nightly
@pytest.mark.parametrize(
    ("traitor", "distinct", "transitions", "depth"),
    [
        ("r1", 2_407_686, 13_105_177, 29),
        ("r2", 1_071_592, 5_456_683, 31),
        ("r3", 1_237_954, 6_936_943, 30),
    ],
)
def test_one_traitor_does_no_harm_during_a_view_change(
    traitor: str, distinct: int, transitions: int, depth: int
) -> None:
    result = check(world(traitor))
    assert {verdict.verdict for verdict in result.verdicts} == {"holds"}
    pinned = {"distinct": distinct, "transitions": transitions, "depth": depth}
    pin(f"{traitor}, one view change", result, **pinned)


@pytest.mark.nightly("r2,r3")
@pytest.mark.parametrize("traitors", ["r1,r2", "r2,r3"])
def test_two_traitors_do_harm_during_a_view_change(traitors: str) -> None:
    result = check(world(traitors))
    assert result.violation is not None
    assert result.violation.name == "prepared before it is committed"


A, B = sorted(map(batch_digest, module.BATCHES))


def is_plot(to: NodeId, m: Message) -> bool:
    """r1 makes r3 commit a in view 0, and tries to have b committed in view 1, as it told r2."""
    match m:
        case PrePrepare(_, _, digest):
            return digest == (B if to == "r2" else A)
        case Prepare(view, _, digest) | Commit(view, _, digest):
            return digest == (B if view else A)
        case ViewChange(sealed):
            return to != "r2" or sealed.content.prepared == ((1, Vote(0, B)),)
    return False


@pytest.mark.nightly
@pytest.mark.parametrize("lacking", [None, IgnoresVotes, NewViewSkipsConditionA1])
def test_the_rules_for_a_new_view_defeat_a_conspiracy(
    lacking: type[Replica] | None,
) -> None:
    plain = world("r1")
    plot = tuple(each for each in plain.byzantine["r1"] if is_plot(*each))
    plain = msgspec.structs.replace(plain, byzantine={**plain.byzantine, "r1": plot})
    if lacking is not None:
        mixed = types.new_class(lacking.__name__, (module.Sparing, lacking))
        plain = swapped(plain, mixed)
    result = check(plain)
    broken = None if result.violation is None else result.violation.name
    assert broken == (lacking and "replica agreement")


def stand(node: NodeId, output: type[Output], digest: bytes, other: NodeId) -> Property:
    """Whether this node can output this before another has even prepared the request."""

    def holds(state: GlobalState) -> bool:
        said = {(who, type(what), getattr(what, "digest", b"")) for who, what in state.emitted}
        return (node, output, digest) in said and (other, Prepared, digest) not in said

    return sometimes(f"{node} {output.__name__} {digest.hex()} before {other}", holds)


def test_sparing_replicas_behave_like_real_ones() -> None:
    """In view 0, the replicas of these worlds can do the same as the real ones."""
    nodes, outputs = ("r2", "r3", "r4"), (Prepared, Committed)
    everything = product(nodes, outputs, (A, B), nodes)
    reach = tuple(stand(*each) for each in everything if each[0] != each[3])
    small = msgspec.structs.replace(build_world("pbft", "small"), properties=reach)
    real, omitting = check(small), check(swapped(small, module.Sparing))
    assert [v.verdict for v in real.verdicts] == [v.verdict for v in omitting.verdicts]
    assert {v.verdict for v in real.verdicts} == {"holds"}
    assert omitting.distinct < real.distinct / 4
