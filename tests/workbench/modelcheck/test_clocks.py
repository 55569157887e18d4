"""Clocks: time passes for all nodes together, and each clock has its own speed."""

import msgspec
import pytest

from quorate.errors import UsageError
from quorate.kernel import (
    Actor,
    At,
    Clocks,
    Context,
    Message,
    Network,
    NodeId,
    Output,
    Timed,
    World,
    always,
    at_rest,
    eventually,
    sometimes,
)
from quorate.workbench.modelcheck import check
from quorate.workbench.sim import replay
from support.pins import pin
from support.workbench.modelcheck.naive import Naive

CLOCKS = Clocks(tick_ms=100, ticks=2, drift_ppm=100_000)


class Reading(Message, frozen=True):
    at_ms: int


class Apart(Output, frozen=True):
    """The difference between two clocks, or the delay of a message."""

    by_ms: int


class Teller(Timed):
    """Sends the reading of its clock."""

    to: NodeId

    def on_start(self, ctx: Context, recovered: bool) -> None:
        ctx.set_timer("tell", (0, 100))

    def on_timer(self, ctx: Context, timer: str) -> None:
        ctx.send(self.to, Reading(ctx.at_ms))


class Listener(Timed):
    """Outputs by how much its own clock is ahead of a received reading."""

    def on_reading(self, ctx: Context, src: NodeId, m: Reading) -> None:
        ctx.output(Apart(ctx.at_ms - m.at_ms))


class Idler(Actor):
    """Has no clock."""


def clocks(most_ms: int, clocks: Clocks | None = CLOCKS, crashes: int = 0) -> World:
    """`most_ms`: the largest difference allowed between a received reading and the own clock."""

    return World(
        processes=(Idler("i"), Teller("t", "l"), Listener("l")),
        properties=(
            always("near", lambda v: all(f.by_ms <= most_ms for _, f in v.outputs(Apart))),
            sometimes("behind", lambda v: any(f.by_ms < 0 for _, f in v.outputs(Apart))),
        ),
        clocks=clocks,
        crashes=crashes,
    )


def test_clocks_differ_by_at_most_their_drift() -> None:
    result = check(clocks(220))  # sent at 0, and received after a fast clock has ticked twice
    assert [verdict.verdict for verdict in result.verdicts] == ["holds", "holds"]
    assert result.bounds == ("time ends after 200 ms",)
    pin("a reading of one clock on another", result, distinct=100, transitions=100, depth=7)


def test_a_trace_with_clock_readings_replays() -> None:
    world = clocks(219)
    violation = check(world).violation
    assert violation is not None
    assert violation.trace is not None
    shown = [r.event.at_ms for r in violation.trace.records if isinstance(r.event, At)]
    assert shown == [0, 0, 0, 220]
    again = replay(world, violation.trace)
    assert (again.violated, again.difference) == ("near", None)


@pytest.mark.parametrize(
    ("network", "crashes"),
    [(Network.SET, 0), (Network.SET, 1), (Network.MULTISET, 0), (Network.FIFO, 0)],
)
def test_a_naive_search_counts_the_same(network: Network, crashes: int) -> None:
    world = clocks(220, crashes=crashes)
    result = check(world, network=network)
    found = Naive(world, network).search()
    assert (result.distinct, result.transitions, result.depth) == found


def test_no_state_is_at_rest_before_time_ends() -> None:
    still = at_rest("told", lambda state: any(state.outputs(Apart)))
    assert check(msgspec.structs.replace(clocks(0), properties=(still,))).exit_code == 0


def test_timed_actors_need_clocks_which_exclude_liveness() -> None:
    with pytest.raises(UsageError, match=r"Timed.* t .*World\.clocks"):
        check(clocks(0, None))
    told = eventually("told", lambda state: any(state.outputs(Apart)))
    (verdict,) = check(msgspec.structs.replace(clocks(0), properties=(told,))).verdicts
    assert (verdict.verdict, verdict.reason.split(",")[0]) == (
        "unknown",
        "runs are not judged where nodes have clocks",
    )


@pytest.mark.parametrize(
    "wrong", [{"tick_ms": 0}, {"ticks": -1}, {"drift_ppm": 1_000_000}, {"drift_ppm": 500_000}]
)
def test_invalid_clocks_are_rejected(
    wrong: dict[str, int],
) -> None:
    with pytest.raises(UsageError, match="tick_ms"):
        Clocks(**{"tick_ms": 1, "ticks": 1, "drift_ppm": 0} | wrong)
