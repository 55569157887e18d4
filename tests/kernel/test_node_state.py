"""The meaning of events and effects to a node, in every executor."""

import pytest

from quorate.errors import UsageError
from quorate.kernel import (
    Actor,
    By,
    CancelTimer,
    Change,
    Choice,
    Choose,
    Context,
    Crash,
    Emit,
    Lazy,
    Message,
    Output,
    Persist,
    Receive,
    Send,
    SetTimer,
    Stable,
    Timeout,
)
from quorate.kernel.node_state import NodeState, by_role, forces, until_send


class Ask(Message, frozen=True):
    number: int


class Said(Output, frozen=True):
    pass


class Scribe(Actor):
    draft: Lazy[int] = 0
    final: Stable[int] = 0
    steps: int = 0

    def on_timer(self, ctx: Context, timer: str) -> None:
        self.steps += 1
        self.final += timer == "force"
        self.draft += timer == "write"


def wrote(*timers: str) -> NodeState:
    node = NodeState(Scribe("n"))
    for timer in timers:
        node.step(Timeout(timer))
    return node


def test_a_step_forces_when_one_of_its_writes_is_forced() -> None:
    lazily = Persist((Change("last", 1),), forced=False)
    assert not forces((lazily, Send("x", Ask(1))))
    assert forces((lazily, Persist((Change("asked", 1),))))
    assert forces((By("h", Persist((Change("asked", 1),))),))


def test_a_forced_write_also_forces_earlier_ones() -> None:
    assert wrote("write", "nothing", "write").unforced == ((0,), (1,))
    assert wrote("write", "nothing", "write", "force").unforced == ()


@pytest.mark.parametrize(
    ("crash", "left"),
    [
        (Crash(), Scribe("n", draft=3, final=1)),
        (Crash(forgets=1), Scribe("n", draft=2, final=1)),
        (Crash(undone=1), Scribe("n", draft=2, final=0)),
        (Crash(undone=1, forgets=2), Scribe("n", draft=0, final=0)),
    ],
)
def test_a_crash_takes_the_latest_writes_in_order(crash: Crash, left: Scribe) -> None:
    node = wrote("write", "write", "force", "write")
    node.crash(crash)
    assert node.actor == left


@pytest.mark.parametrize("crash", [Crash(undone=2), Crash(forgets=2), Crash(undone=1, forgets=3)])
def test_a_crash_cannot_lose_more_than_was_written(crash: Crash) -> None:
    with pytest.raises(UsageError, match=r"undone=.*forgets="):
        wrote("write", "write", "force", "write").crash(crash)


def test_a_timer_expires_once_and_a_choice_is_made_once() -> None:
    node = NodeState(Scribe("n"))
    for effect in (SetTimer("t", (1, 1)), SetTimer("t", (5, 9)), Choose("coin", (0, 1))):
        node.perform("n", effect)
    assert node.timers == {("n", "t"): (5, 9)}
    assert [node.use("n", Timeout("t")) for _ in range(2)] == [True, False]
    choices = (Choice("coin", 2), Choice("coin", 1), Choice("coin", 1))
    assert [node.use("n", choice) for choice in choices] == [False, True, False]
    assert node.use("n", Receive("m", Ask(1)))


def test_a_timer_does_not_expire_after_its_cancellation_or_a_crash() -> None:
    node = NodeState(Scribe("n"))
    node.perform("n", SetTimer("t", (1, 1)))
    node.perform("n", CancelTimer("t"))
    assert not node.use("n", Timeout("t"))
    node.perform("n", SetTimer("t", (1, 1)))
    node.crash(Crash())
    assert not node.use("n", Timeout("t"))


def test_effects_belong_to_the_role_that_they_name_or_to_the_node() -> None:
    effects = (By("a", Emit(Said())), Emit(Said()))
    assert list(by_role("n", effects)) == [("a", Emit(Said())), ("n", Emit(Said()))]


def test_a_crash_within_a_step_comes_ahead_of_a_send() -> None:
    effects = (Emit(Said()), Send("m", Ask(1)), SetTimer("t", (1, 1)), Send("m", Ask(2)))
    assert [len(until_send(effects, sent)) for sent in range(3)] == [1, 3, 4]
