"""Warnings about likely mistakes that violate no property, with the name that was meant."""

import time
from re import fullmatch
from typing import ClassVar

import msgspec
import pytest

from quorate.errors import UsageError
from quorate.kernel import (
    Actor,
    Context,
    GlobalState,
    Message,
    Network,
    NodeId,
    Output,
    Property,
    World,
    always,
    eventually,
)
from quorate.kernel.handler_coverage import forget, noted
from quorate.properties.consensus import agreement
from quorate.protocols import build_world
from quorate.workbench.lint.world_warnings import find_warnings
from quorate.workbench.modelcheck import check
from quorate.workbench.sim import Faults, simulate


class Deposit(Message, frozen=True):
    pass


class Deposits(Message, frozen=True):
    pass


class Paid(Output, frozen=True):
    pass


class Payed(Output, frozen=True):
    pass


class Customer(Actor):
    bank: NodeId
    msg: Message = Deposit()
    timer: str = "again"

    def on_start(self, ctx: Context, recovered: bool) -> None:
        ctx.send(self.bank, self.msg)
        ctx.set_timer(self.timer, 100)

    def on_timer(self, ctx: Context, timer: str) -> None:
        if timer == "again":
            ctx.send(self.bank, self.msg)


class Bank(Actor):
    def on_deposit(self, ctx: Context, src: NodeId, m: Deposit) -> None:
        ctx.output(Paid())


class Shop(Actor):
    pass


def about(kind: type[Output]) -> Property:
    return always("paid by banks", lambda state: all(n == "bank" for n, _ in state.outputs(kind)))


def world(prop: Property | None = None, **fields: object) -> World:
    customer = Customer("customer", **{"bank": "bank", **fields})  # type: ignore[arg-type]
    properties = (prop or about(Paid),)
    return World(processes=(customer, Bank("bank")), properties=properties, network=Network.SET)


WRONG = [
    (world(), ()),
    (world(bank="bnak"), ("'bnak'", " bank?")),
    (world(bank=None), ("customer ", " Deposit ", " None")),
    (world(msg=Deposits()), ("Deposits", " Deposit?")),
    (world(timer="agian"), ("on_timer", "'again'", "'agian'")),
    (world(about(Payed)), ("Payed", " Paid?")),
    (world(always("never", lambda state: not state.outputs(Payed))), ()),
    (
        world(always("sent", lambda state: not state.outputs(Deposit))),
        (
            "'sent'",
            " Deposit,",
        ),  # it is a message, not an output
    ),
    (world(always("true", lambda state: True)), ("'true'",)),
    (
        world(
            always(
                "few", lambda state: len(state.emitted) < 9, per=lambda o: getattr(o, "nr", None)
            )
        ),
        ("'few'", "`per`"),
    ),
    (world(always("none", lambda state: False, per=lambda o: getattr(o, "nr", None))), ()),
    (world(always("one", lambda state: bool(state.emitted), per=type)), ()),
    (
        world(eventually("open", lambda state: all(state.roles(Shop)), reads_actors=True)),
        ("'open'", "Shop"),
    ),
]


@pytest.mark.parametrize(("wrong", "said"), WRONG)
def test_checker_and_simulator_report_the_same(wrong: World, said: tuple[str, ...]) -> None:
    checked = check(wrong, graph_max=0).warnings
    assert not said or any(all(each in line for each in said) for line in checked)
    assert bool(checked) == bool(said)
    forget()
    simulate(wrong, seed=0, faults=Faults())
    assert find_warnings(wrong, noted, complete=True) == checked


def test_a_property_that_returns_no_result_is_rejected() -> None:
    endless = always("all paid", lambda state: (each for each in state.outputs(Paid)))  # type: ignore
    with pytest.raises(UsageError, match=r"'all paid'.*generator"):
        check(world(endless))


def _asserted(state: GlobalState) -> bool:  # type: ignore[return]
    assert len(state.emitted) < 100


def test_a_property_made_of_asserts_is_rejected() -> None:
    """It returns None, so it would be violated wherever it holds."""
    with pytest.raises(UsageError, match=r"'few'.*return"):
        check(world(always("few", _asserted)))


def test_a_grouping_function_without_return_is_rejected() -> None:
    """Otherwise, the property would ignore all outputs, and always hold."""

    def by_kind(output: Output) -> None:
        type(output)

    with pytest.raises(UsageError, match=r"`per`.*'never'"):
        check(world(always("never", lambda state: not state.emitted, per=by_kind)))


def test_a_property_may_return_none() -> None:
    some = always("some", lambda state: next(iter(state.outputs(Paid)), None) or None)  # type: ignore
    assert check(world(some)).exit_code == 1


def test_a_property_may_not_return_a_list() -> None:
    each = always("each", lambda state: [bool(state.outputs(Paid)), False])  # type: ignore
    with pytest.raises(UsageError, match=r"'each'.*list.*all\("):
        check(world(each))


def test_a_wrong_response_in_a_later_state_is_rejected_too() -> None:
    late = always("late", lambda state: not state.outputs(Paid) or (lambda: False))  # type: ignore
    for executor in (check, lambda wrong: simulate(wrong, seed=0, faults=Faults())):
        with pytest.raises(UsageError, match=r"'late'.*function"):
            executor(world(late))  # type: ignore[operator]


def test_a_class_is_neither_sent_nor_output() -> None:
    with pytest.raises(UsageError, match=r"Deposit\("):
        check(world(msg=Deposit))
    with pytest.raises(UsageError, match=r"Paid\(…\)"):
        Context("bank").output(Paid)  # type: ignore[arg-type]


def test_a_handler_that_is_never_called_is_named() -> None:
    alone = World(processes=(Bank("bank"),), properties=())
    assert check(alone).warnings == (
        "the world has no properties: the only check is that no step fails",
        "Bank.on_deposit is never called: no Deposit arrives",
    )


@pytest.mark.parametrize("name", ["paxos_commit", "abcast_by_token", "read_one_write_all"])
def test_worlds_of_the_catalogue_have_no_warnings(name: str) -> None:
    assert check(build_world(name, "small"), states_max=10_000, graph_max=0).warnings == ()


@pytest.mark.parametrize("most", [1, 2])
def test_a_property_that_counts_repeated_outputs_is_named(most: int) -> None:
    """A bank that gets the deposit twice has two equal outputs, but the property sees only one."""
    rarely = always("paid rarely", lambda state: len(state.outputs(Paid)) <= most)
    found = [check(world(rarely)).warnings]
    forget()
    simulate(world(rarely), seed=0, faults=Faults())
    found.append(find_warnings(world(rarely), noted, complete=False))
    for each in found:
        assert any("'paid rarely' counts Paid" in text for text in each) == (most == 1)


class Ledger(Bank):
    paid = set[NodeId]()  # noqa: RUF012

    def on_deposit(self, ctx: Context, src: NodeId, m: Deposit) -> None:
        self.paid.add(src)


def test_a_mutable_class_variable_in_place_of_a_field_is_rejected() -> None:
    """Otherwise, each node would know what others received, in this or another run."""
    shared = World(processes=(Customer("customer", "bank"), Ledger("bank")), properties=())
    for _ in range(2):  # the second time, nothing changes
        with pytest.raises(UsageError, match=r"Ledger\.paid.*ClassVar"):
            check(shared)


class Routed(Bank):
    routes: ClassVar[dict[NodeId, int]] = {}

    def on_deposit(self, ctx: Context, src: NodeId, m: Deposit) -> None:
        self.routes[src] = len(src)


def test_a_class_variable_that_changes_causes_a_warning() -> None:
    """It may be a cache, which does not change any result."""
    found = check(World(processes=(Customer("customer", "bank"), Routed("bank")), properties=()))
    assert any(each.startswith("Routed uses routes, which changes") for each in found.warnings)


class Odd:
    def __repr__(self) -> str:
        raise RuntimeError


ODD = Odd()


class Ordinary(Bank):
    """Looks similar to actors that cause warnings."""

    time: int = 0
    phase: str = ""

    def on_start(self, ctx: Context, recovered: bool) -> None:
        self.phase = "preparing"
        ctx.set_timer("vote", 100)

    def on_deposit(self, ctx: Context, src: NodeId, m: Deposit) -> None:
        ctx.cancel_timer("vote")
        self.phase = "prepared" if fullmatch("[a-z]+", src) and ODD else ""
        self.time += 1

    def on_timer(self, ctx: Context, timer: str) -> None:
        self.phase = "vote"

    def age_s(self) -> float:
        return time.time() - self.time


def test_ordinary_actors_and_properties_cause_no_warning() -> None:
    few = always("few", lambda state: len(state.outputs(Paid)) < 9 or late)
    processes = Customer("customer", "bank"), Ordinary("bank")
    assert check(World(processes=processes, properties=(few,))).warnings == ()
    late = True


def test_a_property_that_remembers_other_states_is_named() -> None:
    """After one state in which a bank was paid, the property would be violated in all others."""
    most = {"paid": 0}

    def never_less(state: GlobalState) -> bool:
        paid, most["paid"] = most["paid"], max(most["paid"], len(state.outputs(Paid)))
        return len(state.outputs(Paid)) >= paid

    (said,) = check(world(always("never less", never_less))).warnings
    assert said.startswith("'never less' ")
    assert " most " in said


def test_properties_made_in_a_loop_for_the_same_node_are_named() -> None:
    nodes = ("customer", "bank")
    late = tuple(always(f"{n} is", lambda state: state.actors[n].me == "bank") for n in nodes)  # noqa: B023
    bound = tuple(always(f"{n} is", lambda state, n=n: state.actors[n].me == n) for n in nodes)  # type: ignore
    for properties, count in ((late, 1), (bound, 0)):
        found = check(msgspec.structs.replace(world(), properties=properties)).warnings
        assert sum("'customer is' and 'bank is'" in each for each in found) == count


class Tired(Bank):
    is_closed: bool = False

    def on_deposit(self, ctx: Context, src: NodeId, m: Deposit) -> None:
        self.is_closed = int(time.time()) > 10**11


def test_an_actor_that_reads_the_system_clock_is_named() -> None:
    """By that clock, a lease of ten seconds would never end in a simulation."""
    found = check(World(processes=(Customer("customer", "bank"), Tired("bank")), properties=()))
    assert any("Tired.on_deposit reads the clock of this machine" in e for e in found.warnings)


class Patient(Customer):
    def on_deposit(self, ctx: Context, src: NodeId, m: Deposit) -> None:
        ctx.cancel_timer("agian")

    def on_start(self, ctx: Context, recovered: bool) -> None:
        ctx.set_timer("again", 100)


def test_a_timer_that_is_cancelled_by_a_wrong_name_is_named() -> None:
    found = check(World(processes=(Patient("customer", "bank"), Bank("bank")), properties=()))
    assert "Patient cancels 'agian', but the timer is called 'again'" in found.warnings


class Decided(Output, frozen=True):
    value: NodeId


class Opinionated(Actor):
    def on_start(self, ctx: Context, recovered: bool) -> None:
        ctx.output(Decided(self.me))


def test_a_property_about_another_class_of_the_same_name_is_named() -> None:
    """Otherwise, it would hold although each node decides for itself."""
    world = World(processes=(Opinionated("a"), Opinionated("b")), properties=(agreement,))
    (said,) = check(world).warnings
    assert "looks for Decided of quorate.properties.consensus, but there is only that of" in said
