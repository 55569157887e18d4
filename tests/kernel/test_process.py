"""Roles that share a crash."""

import pytest

from quorate.errors import ProtocolBug, UsageError
from quorate.kernel import (
    Actor,
    At,
    By,
    Change,
    Context,
    Emit,
    For,
    Lazy,
    Message,
    NodeId,
    Output,
    Persist,
    Process,
    Receive,
    Send,
    Stable,
    Start,
    Timed,
    Timeout,
    instance,
)
from quorate.kernel.process import address, messages_of, roles_of


class Ask(Message, frozen=True):
    number: int


class Answer(Message, frozen=True):
    number: int


class Learned(Output, frozen=True):
    number: int


class Requester(Actor):
    helper: NodeId
    known: Stable[int] = 0

    def on_start(self, ctx: Context, recovered: bool) -> None:
        ctx.send(self.helper, Ask(1))
        ctx.send("elsewhere", Ask(2))

    def on_answer(self, ctx: Context, src: NodeId, m: Answer) -> None:
        self.known = m.number
        ctx.output(Learned(m.number))


class Helper(Actor):
    asked: Stable[int] = 0
    last: Lazy[int] = 0
    volatile: int = 0

    def on_ask(self, ctx: Context, src: NodeId, m: Ask) -> None:
        self.asked += 1
        self.last = m.number
        self.volatile += 1
        ctx.send(src, Answer(m.number))


class Clock(Timed):
    read_ms: int = 0

    def on_timer(self, ctx: Context, timer: str) -> None:
        self.read_ms = ctx.at_ms


class Restless(Actor):
    def on_ask(self, ctx: Context, src: NodeId, m: Ask) -> None:
        ctx.send(self.me, m)


def pair() -> Process:
    return Process("n", (Requester("a", "h"), Helper("h")))


def test_roles_of_one_process_talk_within_the_step_and_writes_come_first() -> None:
    process, effects = pair().step(Start())
    assert effects == (
        By("h", Persist((Change("asked", 1), Change("last", 1)))),
        By("a", Persist((Change("known", 1),))),
        By("a", Send("elsewhere", Ask(2))),
        By("a", Emit(Learned(1))),
    )
    assert process.actors == (Requester("a", "h", 1), Helper("h", 1, 1, 1))


def test_an_event_for_one_role_reaches_no_other() -> None:
    process, effects = pair().step(For("h", Receive("x", Ask(5))))
    assert process.actors[0] == Requester("a", "h")
    assert effects[-1] == By("h", Send("x", Answer(5)))


def test_a_step_does_not_change_the_process_before_it() -> None:
    process = pair()
    process.step(Start())
    assert process == pair()


def test_a_process_rejects_an_event_without_an_address() -> None:
    with pytest.raises(UsageError, match=r"Receive.*For\("):
        pair().step(Receive("x", Ask(1)))


def test_roles_that_send_to_each_other_without_end_are_a_bug() -> None:
    with pytest.raises(ProtocolBug, match=r"\bn\b"):
        Process("n", (Restless("r"),)).step(For("r", Receive("x", Ask(1))))


def test_a_restarted_process_keeps_the_stable_fields_of_every_role() -> None:
    lived, _ = pair().step(Start())
    initial = Process("n", (Requester("a", "h"), Helper("h", volatile=9)))
    assert lived.restart(initial).actors == (Requester("a", "h", 1), Helper("h", 1, 1, 9))


def test_a_restarted_process_may_lose_lazy_fields_back_to_an_earlier_image() -> None:
    lived, _ = pair().step(Start())
    restarted = lived.restart(pair(), pair().lazy())
    assert restarted.actors == (Requester("a", "h", 1), Helper("h", 1, 0, 0))


def test_the_clock_reaches_the_timed_role_only() -> None:
    process = Process("n", (Clock("c"), Helper("h")))
    after, _ = process.step(At(42, For("c", Timeout("t"))))
    assert after.actors[0] == Clock("c", 42)
    after, _ = process.step(At(42, For("h", Receive("x", Ask(1)))))
    assert after.actors[1] == Helper("h", 1, 1, 1)


def test_executors_see_the_roles_of_a_node_and_wrap_events_for_a_process_alone() -> None:
    helper = Helper("h")
    assert roles_of(helper) == (helper,)
    assert [role.me for role in roles_of(pair())] == ["a", "h"]
    assert address(helper, "h", Start()) == Start()
    assert address(pair(), "h", Start()) == For("h", Start())


def test_the_messages_of_actors_are_listed_by_name() -> None:
    assert messages_of((pair(), Restless("r"))) == (Answer, Ask)


class Reporter(Actor):
    heard: tuple[tuple[NodeId, int], ...] = ()

    def on_instance_output(self, ctx: Context, role: NodeId, output: Output) -> None:
        assert isinstance(output, Learned)
        self.heard = (*self.heard, (role, output.number))
        ctx.output(Learned(10 * output.number))


def test_only_the_role_that_runs_an_instance_sees_its_outputs() -> None:
    inner = instance("r", "ask")
    process = Process("node", (Reporter("r"), Requester(inner, "h"), Helper("h")))
    after, effects = process.step(For(inner, Start()))
    assert after.actors[0] == Reporter("r", ((inner, 1),))
    outputs = [effect for effect in effects if type(effect.effect) is Emit]  # type: ignore
    assert outputs == [By("r", Emit(Learned(10)))]


def test_a_role_with_the_name_of_an_instance_is_rejected() -> None:
    process = Process("node", (Helper("h"), Requester("h.example", "h")))
    with pytest.raises(UsageError, match=r"'h'.*on_instance_output"):
        process.step(For("h.example", Start()))


def test_outputs_of_other_roles_are_visible_outside() -> None:
    process = Process("node", (Requester(instance("elsewhere", "ask"), "h"), Helper("h")))
    _, effects = process.step(For("elsewhere.ask", Start()))
    assert By("elsewhere.ask", Emit(Learned(1))) in effects
