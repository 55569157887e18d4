"""The checker on small worlds with known state spaces."""

import os
import subprocess
import sys

import pytest

from quorate.errors import ProtocolBug, UsageError
from quorate.kernel import (
    Actor,
    Context,
    Crash,
    Lazy,
    Message,
    Network,
    NodeId,
    Output,
    Stable,
    Timed,
    World,
    always,
    at_rest,
    sometimes,
)
from quorate.workbench.modelcheck import check
from quorate.workbench.sim import Faults, replay, simulate


class Ball(Message, frozen=True):
    hops: int


class Player(Actor):
    """Returns the ball with one more hop, up to `hops_max` hops."""

    other: NodeId
    serves: bool
    hops_max: int
    hops: int = -1

    def on_start(self, ctx: Context, recovered: bool) -> None:
        if self.serves:
            ctx.send(self.other, Ball(0))

    def on_ball(self, ctx: Context, src: NodeId, m: Ball) -> None:
        if m.hops <= self.hops:
            return ctx.ignore("an old ball")
        self.hops = m.hops
        if m.hops < self.hops_max:
            ctx.send(src, Ball(m.hops + 1))


def ping_pong(hops_max: int) -> World:
    players = (Player("a", "b", True, hops_max), Player("b", "a", False, hops_max))
    return World(processes=players, properties=())


@pytest.mark.parametrize("network", list(Network))
def test_a_ping_pong_without_faults_has_one_run(network: Network) -> None:
    # One state per ball in flight and one after the last.
    result = check(ping_pong(9), network=network)
    assert (result.distinct, result.depth) == (11, 11)
    assert result.exit_code == 0


class Said(Output, frozen=True):
    word: str


class Talker(Actor):
    """Sends three messages to a node that outputs each of them."""

    to: NodeId
    words: tuple[str, ...]

    def on_start(self, ctx: Context, recovered: bool) -> None:
        for word in self.words:
            ctx.send(self.to, Word(word))


class Word(Message, frozen=True):
    text: str


class Listener(Actor):
    heard: tuple[str, ...] = ()

    def on_word(self, ctx: Context, src: NodeId, m: Word) -> None:
        self.heard = (*self.heard, m.text)
        ctx.output(Said(m.text))


def talk() -> World:
    in_order = always(
        "in order",
        lambda v: (
            [f.word for _, f in v.outputs(Said)] == sorted(f.word for _, f in v.outputs(Said))
        ),
    )
    return World(
        processes=(Talker("t", "l", ("a", "b", "c")), Listener("l")), properties=(in_order,)
    )


def test_a_fifo_link_keeps_the_order_and_a_multiset_does_not() -> None:
    fifo = check(talk(), network=Network.FIFO)
    assert (fifo.distinct, fifo.exit_code) == (4, 0)
    loose = check(talk(), network=Network.MULTISET)
    assert loose.exit_code == 1


def test_a_multiset_delivers_each_copy_once() -> None:
    world = World(processes=talk().processes, properties=())
    # Every ordered choice of the words heard so far: 1 + 3 + 6 + 6.
    assert check(world, network=Network.MULTISET).distinct == 16


class Coin(Actor):
    def on_start(self, ctx: Context, recovered: bool) -> None:
        ctx.choose("coin", ("heads", "tails"))

    def on_choice(self, ctx: Context, key: str, value: int | str) -> None:
        ctx.output(Said(str(value)))


def test_both_sides_of_a_coin_are_tried() -> None:
    sides = [
        sometimes(side, lambda v, side=side: any(f.word == side for _, f in v.outputs(Said)))
        for side in ("heads", "tails", "edge")
    ]
    result = check(World(processes=(Coin("c"),), properties=tuple(sides)))
    assert [v.verdict for v in result.verdicts] == ["holds", "holds", "violated"]
    assert result.distinct == 3


class Undecided(Actor):
    """Outputs if a message arrives before the result of its coin, which must not happen."""

    other: NodeId
    side: str = ""

    def on_start(self, ctx: Context, recovered: bool) -> None:
        ctx.choose("coin", ("heads", "tails"))
        ctx.send(self.other, Ball(0))
        ctx.set_timer("soon", 0)

    def on_choice(self, ctx: Context, key: str, value: int | str) -> None:
        self.side = str(value)

    def on_ball(self, ctx: Context, src: NodeId, m: Ball) -> None:
        if not self.side:
            ctx.output(Said(src))

    def on_timer(self, ctx: Context, timer: str) -> None:
        if not self.side:
            ctx.output(Said(timer))


@pytest.mark.parametrize("network", [Network.SET, Network.FIFO])
def test_a_choice_is_made_before_messages_of_others_arrive(network: Network) -> None:
    nodes = (Undecided("a", "b"), Undecided("b", "a"))
    decided = always("decided", lambda state: not state.outputs(Said))
    world = World(processes=nodes, properties=(decided,), network=network, crashes=1)
    assert check(world).exit_code == 0
    assert simulate(world, seed=0, faults=Faults()).violated is None


def test_a_nodes_message_to_itself_may_arrive_before_a_choice() -> None:
    decided = always("decided", lambda state: not state.outputs(Said))
    assert check(World(processes=(Undecided("a", "a"),), properties=(decided,))).exit_code == 1


class Diary(Actor):
    """Writes a forced and an unforced value, and outputs what remains after a crash."""

    kept: Stable[int] = 0
    maybe: Lazy[int] = 0
    lost: int = 0

    def on_start(self, ctx: Context, recovered: bool) -> None:
        if recovered:
            ctx.output(Said(f"{self.kept}{self.maybe}{self.lost}"))
        else:
            ctx.set_timer("write", (1, 1))

    def on_timer(self, ctx: Context, timer: str) -> None:
        if timer == "write":
            self.kept = self.maybe = self.lost = 1
            ctx.set_timer("again", (1, 1))
        else:
            self.maybe = self.lost = 2


def test_a_crash_keeps_stable_fields_and_may_lose_lazy_ones() -> None:
    said = [
        sometimes(what, lambda v, what=what: any(f.word == what for _, f in v.outputs(Said)))
        for what in ("000", "110", "120", "100", "111")
    ]
    result = check(World(processes=(Diary("d"),), properties=tuple(said)), crashes=1)
    reached = {v.name for v in result.verdicts if v.verdict == "holds"}
    assert reached == {"000", "110", "120"}


class Herald(Actor):
    """Sends to two others in one step."""

    def on_start(self, ctx: Context, recovered: bool) -> None:
        if not recovered:
            ctx.set_timer("tell", (1, 1))

    def on_timer(self, ctx: Context, timer: str) -> None:
        ctx.send("l1", Word("news"))
        ctx.send("l2", Word("news"))


def test_on_reliable_links_a_node_may_crash_within_a_broadcast() -> None:
    all_or_none = at_rest("all or none", lambda v: len({n for n, _ in v.outputs(Said)}) in (0, 2))
    world = World(
        processes=(Herald("h"), Listener("l1"), Listener("l2")),
        properties=(all_or_none,),
        network=Network.FIFO,
        crashable=frozenset({"h"}),
    )
    assert check(world).exit_code == 0
    result = check(world, crashes=1)
    violation = result.violation
    assert violation is not None
    assert violation.trace is not None
    crashes = [r.event for r in violation.trace.records if isinstance(r.event, Crash)]
    assert [crash.sent for crash in crashes] == [1]
    again = replay(world, violation.trace)
    assert (again.violated, again.difference) == ("all or none", None)


_calls = [0]


class Fickle(Actor):
    seen: int = 0

    def on_start(self, ctx: Context, recovered: bool) -> None:
        _calls[0] += 1
        self.seen = _calls[0]


def test_a_nondeterministic_handler_is_found() -> None:
    with pytest.raises(ProtocolBug, match=r" f .*Start.*ctx\.choose"):
        check(World(processes=(Fickle("f"),), properties=()))


class Watch(Timed):
    pass


def test_an_actor_with_a_clock_is_rejected() -> None:
    with pytest.raises(UsageError, match=r"Timed.* w "):
        check(World(processes=(Watch("w"),), properties=()))


def test_a_bound_makes_the_verdict_unknown() -> None:
    never = always("never more than nine", lambda state: True)
    world = World(processes=ping_pong(50).processes, properties=(never,))
    result = check(world, states_max=10)
    assert (result.exit_code, result.verdicts[0].verdict) == (2, "unknown")
    assert result.stop_reason == "10 states"
    shallow = check(world, depth_max=5)
    assert (shallow.depth, shallow.exit_code) == (5, 2)


PROGRAM = """
from quorate.workbench.modelcheck import check
from quorate.workbench.mutants import find_mutants
mutant = next(m for m in find_mutants("paxos") if m.name == "ignores_votes")
result = check(mutant.world())
print(result.distinct, result.transitions, result.depth, result.violation.trace.hash())
"""


def test_the_result_does_not_depend_on_hash_seeds() -> None:
    outputs = {
        subprocess.run(
            [sys.executable, "-c", PROGRAM],
            env={**os.environ, "PYTHONHASHSEED": seed},
            capture_output=True,
            text=True,
            check=True,
        ).stdout
        for seed in ("0", "1", "42")
    }
    assert len(outputs) == 1


class Loose(Message, frozen=True):
    items: list[int]


class Sender(Actor):
    def on_start(self, ctx: Context, recovered: bool) -> None:
        ctx.send("b", Loose([1]))


class Reader(Actor):
    def on_loose(self, ctx: Context, src: NodeId, m: Loose) -> None: ...


def test_a_property_that_reads_a_stopped_node_gets_an_explanation() -> None:
    first = always("first", lambda state: state.actors["a"].hops < 3, reads_actors=True)  # type: ignore[union-attr]
    ends = at_rest("ends", lambda state: True)
    world = World(processes=ping_pong(1).processes, properties=(first, ends), crashes=1)
    with pytest.raises(KeyError, match=r"node a "):
        check(world)


class Listed(Output, frozen=True):
    items: tuple[int, ...]


class Lister(Actor):
    """Outputs a list, although the annotation says tuple."""

    def on_start(self, ctx: Context, recovered: bool) -> None:
        ctx.output(Listed([1, 2]))  # type: ignore[arg-type]


def test_a_list_in_an_output_is_rejected_with_its_node() -> None:
    world = World(processes=(Lister("n"),), properties=())
    with pytest.raises(UsageError, match=r" n .*Listed\(items=\[1, 2\]\).*tuple"):
        check(world)
    with pytest.raises(UsageError, match=r" n .*Listed\(items=\[1, 2\]\).*tuple"):
        simulate(world, seed=0, faults=Faults())


class Keeper(Actor):
    """Keeps a list in a field that is declared as a tuple."""

    kept: tuple[int, ...] = ()

    def on_start(self, ctx: Context, recovered: bool) -> None:
        self.kept = [*self.kept, 1]  # type: ignore[assignment]


def test_a_list_in_a_field_is_rejected_by_the_checker_and_by_the_simulator() -> None:
    world = World(processes=(Keeper("n"),), properties=())
    with pytest.raises(UsageError, match=r"Keeper\(me='n', kept=\[1\]\).*tuple"):
        check(world)
    with pytest.raises(UsageError, match=r"Keeper\(me='n', kept=\[1\]\).*tuple"):
        simulate(world, seed=0, faults=Faults())


def test_a_mutable_message_is_rejected() -> None:
    with pytest.raises(UsageError, match=r"^Loose\.items .*list"):
        check(World(processes=(Sender("a"), Reader("b")), properties=()))
