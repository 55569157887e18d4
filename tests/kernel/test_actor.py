"""Steps of actors: they are pure, write changed fields, and select handlers by annotations."""

import collections
import dataclasses
import traceback
from dataclasses import dataclass
from typing import Any, NewType

import msgspec
import pytest

from quorate.errors import UsageError
from quorate.kernel import (
    Actor,
    At,
    CancelTimer,
    Change,
    Choice,
    Choose,
    Context,
    Crash,
    Delta,
    Emit,
    Ignore,
    Lazy,
    Map,
    Message,
    NodeId,
    Output,
    Persist,
    Receive,
    Send,
    SetTimer,
    Stable,
    Start,
    Timed,
    Timeout,
)
from quorate.kernel.actor import hints_of, plan_of
from quorate.kernel.process import messages_of
from quorate.kernel.values import refuse_mutable


class Add(Message, frozen=True):
    amount: int


class Note(Message, frozen=True):
    text: str


class Put(Message, frozen=True):
    key: int
    value: str


class Both(Message, frozen=True):
    amount: int


class Leak(Message, frozen=True):
    pass


class Spread(Message, frozen=True):
    nodes: frozenset[NodeId]


class Counted(Output, frozen=True):
    total: int


LEAKED: list[Context] = []


class Counter(Actor):
    total: Stable[int] = 0
    notes: Lazy[tuple[str, ...]] = ()
    table: Stable[Map[int, str]] = Map()
    seen: int = 0

    def on_start(self, ctx: Context, recovered: bool) -> None:
        ctx.set_timer("tick", (1, 2))
        ctx.choose("coin", (0, 1))

    def on_timer(self, ctx: Context, timer: str) -> None:
        ctx.cancel_timer(timer)

    def on_choice(self, ctx: Context, key: str, value: int | str) -> None:
        ctx.ignore(f"{key} fell on {value}")

    def on_add(self, ctx: Context, src: NodeId, m: Add) -> None:
        ctx.send(src, Note("adding"))
        self.seen += 1
        self.total += m.amount
        ctx.output(Counted(self.total))

    def on_note(self, ctx: Context, src: NodeId, m: Note) -> None:
        self.notes += (m.text,)

    def on_put(self, ctx: Context, src: NodeId, m: Put) -> None:
        self.table = self.table.put(m.key, m.value)

    def on_both(self, ctx: Context, src: NodeId, m: Both) -> None:
        self.notes += ("both",)
        self.total += m.amount

    def on_leak(self, ctx: Context, src: NodeId, m: Leak) -> None:
        LEAKED.append(ctx)

    def on_spread(self, ctx: Context, src: NodeId, m: Spread) -> None:
        ctx.broadcast(m.nodes, Add(1))
        ctx.broadcast(("z", "y"), Add(2))


def receive(msg: Message) -> Receive:
    return Receive("x", msg)


def test_a_step_does_not_change_the_actor_before_it() -> None:
    before = Counter("n")
    after, _ = before.step(receive(Add(3)))
    assert (before.total, before.seen) == (0, 0)
    assert (after.total, after.seen) == (3, 1)


@pytest.mark.parametrize(
    "after_ms", [-1, 1.5, True, "5", None, (5, 3), (1, 2, 3), (0.5, 1), [1, 2]]
)
def test_a_timer_expires_after_whole_ms_or_a_range_of_them(after_ms: Any) -> None:
    ctx = Context("n")
    ctx.set_timer("tick", 100)
    ctx.set_timer(("silence", "n2"), (100, 200))
    assert ctx._effects == [
        SetTimer("tick", (100, 100)),
        SetTimer(("silence", "n2"), (100, 200)),
    ]
    with pytest.raises(UsageError, match=r"after_ms.*'tick'"):
        ctx.set_timer("tick", after_ms)


@pytest.mark.parametrize("timer", [5, None, (), ("resend", 5), ["resend"]])
def test_the_name_of_a_timer_is_text(timer: Any) -> None:
    with pytest.raises(UsageError, match=r"timer.*str"):
        Context("n").set_timer(timer, 1)


def test_a_traceback_shows_the_lines_of_a_generated_step() -> None:
    class Faulty(Actor):
        def on_start(self, ctx: Context, recovered: bool) -> None:
            raise ValueError("on purpose")

    with pytest.raises(ValueError, match="on purpose") as caught:
        Faulty("n").step(Start())
    assert "_handle_other(new, ctx, event)" in "".join(traceback.format_exception(caught.value))


def test_the_same_step_taken_twice_gives_the_same_actor_and_effects() -> None:
    actor = Counter("n")
    first, second = actor.step(receive(Add(3))), actor.step(receive(Add(3)))
    assert first == second
    assert hash(first[0]) == hash(second[0])


def test_actors_of_different_classes_with_the_same_fields_are_different_values() -> None:
    class Other(Counter):
        pass

    assert Other("n") != Counter("n")
    assert hash(Other("n")) != hash(Counter("n"))


def test_the_write_comes_before_the_sends_and_outputs_of_its_step() -> None:
    _, effects = Counter("n").step(receive(Add(3)))
    assert effects == (
        Persist((Change("total", 3),)),
        Send("x", Note("adding")),
        Emit(Counted(3)),
    )


def test_a_stable_field_that_keeps_its_value_is_not_written() -> None:
    _, effects = Counter("n").step(receive(Add(0)))
    assert effects == (Send("x", Note("adding")), Emit(Counted(0)))


def test_a_change_of_lazy_fields_alone_is_written_without_forcing() -> None:
    _, effects = Counter("n").step(receive(Note("a")))
    assert effects == (Persist((Change("notes", ("a",)),), forced=False),)


def test_a_change_of_stable_and_lazy_fields_is_one_forced_write() -> None:
    _, effects = Counter("n").step(receive(Both(2)))
    assert effects == (Persist((Change("total", 2), Change("notes", ("both",)))),)


def test_a_map_is_written_by_its_changed_keys() -> None:
    first, whole = Counter("n").step(receive(Put(1, "a")))
    _, delta = first.step(receive(Put(2, "b")))
    assert whole == (Persist((Change("table", Delta(((1, "a"),))),)),)
    assert delta == (Persist((Change("table", Delta(((2, "b"),))),)),)


def test_an_actor_without_durable_fields_never_writes() -> None:
    class Volatile(Actor):
        count: int = 0

        def on_timer(self, ctx: Context, timer: str) -> None:
            self.count += 1

    after, effects = Volatile("n").step(Timeout("t"))
    assert (after.count, effects) == (1, ())


def test_start_timers_and_choices_reach_their_handlers() -> None:
    actor = Counter("n")
    assert actor.step(Start())[1] == (SetTimer("tick", (1, 2)), Choose("coin", (0, 1)))
    assert actor.step(Timeout("tick"))[1] == (CancelTimer("tick"),)
    assert actor.step(Choice("coin", 1))[1] == (Ignore("coin fell on 1"),)


def test_a_broadcast_keeps_the_order_of_a_tuple_and_sorts_a_set() -> None:
    _, effects = Counter("n").step(receive(Spread(frozenset({"c", "a", "b"}))))
    assert effects == (
        Send("a", Add(1)),
        Send("b", Add(1)),
        Send("c", Add(1)),
        Send("z", Add(2)),
        Send("y", Add(2)),
    )


def test_a_message_without_a_handler_is_reported() -> None:
    _, effects = Counter("n").step(receive(Unknown()))
    assert effects == (Ignore("no handler for Unknown"),)


def test_a_context_kept_beyond_its_step_rejects_to_be_used() -> None:
    LEAKED.clear()
    Counter("n").step(receive(Leak()))
    with pytest.raises(UsageError, match="ctx"):
        LEAKED[0].send("x", Add(1))


def test_an_actor_cannot_handle_a_crash() -> None:
    with pytest.raises(UsageError, match=r"Counter n .*Crash"):
        Counter("n").step(Crash())  # type: ignore[arg-type]


def test_a_misspelt_field_is_an_error() -> None:
    with pytest.raises(AttributeError):
        Counter("n").totl = 1  # type: ignore[attr-defined]


def test_a_timed_actor_reads_its_clock_and_others_have_none() -> None:
    class Clock(Timed):
        read: int = 0

        def on_timer(self, ctx: Context, timer: str) -> None:
            self.read = ctx.at_ms

    assert Clock("n").step(At(42, Timeout("t")))[0].read == 42
    with pytest.raises(UsageError, match="Timed"):
        Clock("n").step(Timeout("t"))
    with pytest.raises(UsageError, match=r"Counter n .*At\("):
        Counter("n").step(At(42, Timeout("t")))


def test_a_restart_keeps_only_stable_fields() -> None:
    initial = Counter("n", seen=7)
    lived = Counter("n", total=5, notes=("a",), seen=9)
    assert lived.restart(initial) == Counter("n", total=5, notes=("a",), seen=7)


def test_a_restart_may_bring_back_an_older_value_of_lazy_fields() -> None:
    lived = Counter("n", total=5, notes=("a", "b"))
    assert lived.restart(Counter("n"), ((("a",)),)) == Counter("n", total=5, notes=("a",))


class Unknown(Message, frozen=True):
    pass


class Open(msgspec.Struct):
    """A Struct that is not frozen."""

    value: int


class Holder(msgspec.Struct, frozen=True):
    """Frozen, but not all the way down."""

    values: list[int]


@dataclass(frozen=True)
class Plain:
    values: list[int]


@dataclass
class Thawed:
    value: int


@dataclass(frozen=True)
class Uncompared:
    value: int = dataclasses.field(compare=False)


@pytest.mark.parametrize(
    "kind",
    [
        list[int],
        set[int],
        dict[int, int],
        bytearray,
        tuple[list[int], ...],
        int | set[int],
        Map[int, list[int]],
        Open,
        Thawed,
        Uncompared,
        Any,
        object,
        NewType("Entries", list),
    ],
    ids=str,
)
def test_a_field_that_may_hold_a_mutable_value_is_rejected_by_class_and_name(kind: Any) -> None:
    broken = msgspec.defstruct("Broken", [("field", kind)], bases=(Actor,))
    with pytest.raises(UsageError, match=r"^Broken\.field .*frozenset"):
        broken("n", None).step(Start())


Term = NewType("Term", int)


class Elector(Actor):
    term: Term
    terms: tuple[Term, ...] = ()


def test_a_type_alias_means_its_type() -> None:
    assert Elector("n", Term(1)).step(Start())[1] == ()


@pytest.mark.parametrize("kind", [int | bool, Stable[bool | int | None]], ids=str)
def test_a_field_may_not_mix_bool_and_int(kind: Any) -> None:
    broken = msgspec.defstruct("Broken", [("field", kind)], bases=(Actor,))
    with pytest.raises(UsageError, match=r"^Broken\.field .*1 == True"):
        broken("n", None).step(Start())


@pytest.mark.parametrize("options", [(), ((1, 2), (3, 4)), (None,)])
def test_a_choice_needs_options(options: Any) -> None:
    class Chooser(Actor):
        def on_start(self, ctx: Context, recovered: bool) -> None:
            ctx.choose("coin", options)

    with pytest.raises(UsageError, match=r"'coin'.*int.*str"):
        Chooser("n").step(Start())


def test_a_tuple_may_contain_none() -> None:
    fine = msgspec.defstruct("Fine", [("field", tuple[int, None])], bases=(Actor,))
    assert fine("n", (1, None)).step(Start())[0].field == (1, None)


def test_a_mutable_field_inside_a_frozen_struct_is_named() -> None:
    broken = msgspec.defstruct("Broken", [("field", Holder)], bases=(Actor,))
    with pytest.raises(UsageError, match=r"^Holder\.values .*list"):
        broken("n", None).step(Start())


class Loose(Message, frozen=True):
    items: list[int]


def test_a_message_that_may_hold_a_mutable_value_is_rejected() -> None:
    class Reader(Actor):
        def on_loose(self, ctx: Context, src: NodeId, m: Loose) -> None: ...

    with pytest.raises(UsageError, match=r"^Loose\.items .*list"):
        Reader("n").step(Start())


class Wrapped(Message, frozen=True):
    contents: tuple[Message, ...]


def test_a_message_with_a_field_for_any_message_is_rejected() -> None:
    """Otherwise, neither a trace nor a node could know which message it reads."""

    class Reader(Actor):
        def on_wrapped(self, ctx: Context, src: NodeId, m: Wrapped) -> None: ...

    with pytest.raises(UsageError, match=r"^Wrapped\.contents .*Message"):
        Reader("n").step(Start())


def test_one_handler_may_take_several_messages() -> None:
    class Either(Actor):
        def on_either(self, ctx: Context, src: NodeId, m: Add | Note) -> None: ...

    assert set(plan_of(Either).handlers) == {Add, Note}


class Parcel[P: Message](Message, frozen=True):
    content: P


class Porter[P: Message](Actor):
    last: Stable[Parcel[P] | None] = None

    def on_parcel(self, ctx: Context, src: NodeId, m: Parcel[P]) -> None:
        ctx.send(src, m.content)


class Adder(Porter[Add]):
    pass


def test_a_generic_message_has_the_types_of_its_actor() -> None:
    _, effects = Adder("n").step(Receive("m", Parcel(Add(1))))
    assert effects == (Send("m", Add(1)),)
    assert messages_of((Adder("n"),)) == (Parcel[Add],)
    text = msgspec.json.encode(Parcel(Add(1)))
    assert msgspec.json.decode(text, type=messages_of((Adder("n"),))[0]) == Parcel(Add(1))


def test_generic_fields_have_the_types_of_the_subclass() -> None:
    assert hints_of(Parcel[Add]) == {"content": Add}
    assert hints_of(Adder)["last"] == Stable[Parcel[Add] | None]


def test_a_handler_without_a_message_annotation_is_rejected_by_name() -> None:
    class Bare(Actor):
        def on_add(self, ctx: Context, src: NodeId, m) -> None: ...  # type: ignore[no-untyped-def]

    class Wrong(Actor):
        def on_add(self, ctx: Context, src: NodeId, m: int) -> None: ...

    for kind in (Bare, Wrong):
        with pytest.raises(UsageError, match=rf"`m`.*{kind.__name__}\.on_add"):
            kind("n").step(Start())


def test_two_handlers_for_one_message_are_rejected() -> None:
    class Twice(Actor):
        def on_add(self, ctx: Context, src: NodeId, m: Add) -> None: ...

        def on_sum(self, ctx: Context, src: NodeId, m: Add) -> None: ...

    with pytest.raises(UsageError, match=r"Twice.*Add"):
        Twice("n").step(Start())


def test_a_message_may_be_called_choice() -> None:
    """Its handler has the same name as the one for choices."""

    class Voter(Actor):
        chosen: int = 0

        def on_choice(self, ctx: Context, src: NodeId, m: Add) -> None:  # type: ignore[override]
            self.chosen += 1

    assert Voter("n").step(Receive("m", Add(3)))[0].chosen == 1


def test_a_message_cannot_be_called_start() -> None:
    """Its handler would have the name of the method that runs at each start."""

    class Worker(Actor):
        def on_start(self, ctx: Context, src: NodeId, m: Add) -> None:  # type: ignore[override]
            pass

    with pytest.raises(UsageError, match=r"^Worker\.on_start"):
        Worker("n").step(Start())


def test_a_field_that_hides_a_method_of_every_actor_is_rejected() -> None:
    broken = msgspec.defstruct("Broken", [("step", int)], bases=(Actor,))
    with pytest.raises(UsageError, match=r"^Broken\.step .*Actor"):
        plan_of(broken)


@pytest.mark.parametrize("name", ["step", "restart"])
def test_a_helper_that_hides_a_method_of_every_actor_is_rejected(name: str) -> None:
    """Otherwise, a crash would call it, or the kernel in place of the actor's handlers."""

    def helper(self: Actor) -> None:
        pass

    broken = type("Broken", (Actor,), {name: helper, "__annotations__": {}})
    with pytest.raises(UsageError, match=rf"^Broken\.{name} .*Actor"):
        plan_of(broken)


@pytest.mark.parametrize("options", [["b", "a"], ("b", "a"), {"a", "b"}, frozenset({"b", "a"})])
def test_a_choice_may_be_from_any_collection(options: Any) -> None:
    class Chooser(Actor):
        def on_start(self, ctx: Context, recovered: bool) -> None:
            ctx.choose("one", options)

    (effect,) = Chooser("n").step(Start())[1]
    assert isinstance(effect, Choose)
    assert effect.options == (("a", "b") if isinstance(options, set | frozenset) else ("b", "a"))


def test_two_choices_in_one_step_need_different_keys() -> None:
    """With the same key, the checker would make one choice, and a simulated node two."""

    class Gambler(Actor):
        keys: tuple[str, ...]

        def on_start(self, ctx: Context, recovered: bool) -> None:
            for key in self.keys:
                ctx.choose(key, (0, 1))

    assert len(Gambler("n", ("red", "blue")).step(Start())[1]) == 2
    with pytest.raises(UsageError, match=r"\bn\b.*'red'"):
        Gambler("n", ("red", "red")).step(Start())


@pytest.mark.parametrize("kind", [Plain, collections.namedtuple("Untyped", "values")])  # noqa: PYI024
def test_a_frozen_record_must_have_immutable_fields(kind: type) -> None:
    with pytest.raises(UsageError, match=rf"^{kind.__name__}\.values must have an immutable type"):
        refuse_mutable(Actor, "field", kind)
