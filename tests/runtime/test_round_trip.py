"""A value means the same to the checker, the simulator and a real node, or all three reject it."""

import enum
from collections.abc import Callable
from dataclasses import dataclass
from pathlib import Path
from typing import Any, NamedTuple

import msgspec
import pytest

from quorate.errors import UsageError
from quorate.kernel import Actor, Context, Lazy, Map, Message, Process, Send, Stable, Start, World
from quorate.protocols import build_world, names
from quorate.runtime import Node, run
from quorate.runtime.round_trip import RoundTrip
from quorate.workbench import Faults, check, round_trips, simulate
from quorate.workbench.sim.trace_executor import Execution
from support.runtime.fixtures import CLUSTER, FakeDisk


class Command(msgspec.Struct, frozen=True):
    key: str


class Put(Command, frozen=True):
    value: int


class Entry(NamedTuple):
    term: int
    command: str


@dataclass(frozen=True)
class Vote:
    entry: Entry


class Level(enum.IntEnum):
    LOW = 1


class Wrapped[T](Message, frozen=True):
    content: T


def keeper(hint: Any, value: Any, durable: Any = Stable) -> Actor:
    def on_start(self: Any, ctx: Context, recovered: bool) -> None:
        self.kept = value

    field = (
        ("kept", durable[hint], Map())
        if type(value) is Map
        else ("kept", durable[hint | None], None)
    )
    namespace = {"on_start": on_start}
    return msgspec.defstruct(
        "Keeper", [field], bases=(Actor,), namespace=namespace, module=__name__
    )("n1")


def lazy_role(hint: Any, value: Any) -> Actor:
    return Process("node", (keeper(hint, value, Lazy),))


def sender(hint: Any, value: Any) -> Actor:
    letter = msgspec.defstruct("Letter", [("kept", hint)], bases=(Message,), frozen=True)

    class Sender(Actor):
        def on_start(self, ctx: Context, recovered: bool) -> None:
            ctx.send("n2", letter(value))

    return Sender("n1")


def executors(actor: Actor, folder: Path) -> list[Callable[[], object]]:
    world = World(processes=(actor, Actor("n2")), properties=())

    async def serve() -> None:
        node = Node(
            actor,
            directory=folder / "n1",
            cluster=CLUSTER,
            peers={},
            listen=None,
            on_output=print,
            disk=FakeDisk(),
        )
        await node.start()
        await node.stop()

    return [
        lambda: check(world),
        lambda: simulate(world, seed=0, faults=Faults()),
        lambda: Execution(world).happen(actor.me, Start()),
        lambda: run(serve()),
    ]


@pytest.mark.parametrize("role", [keeper, lazy_role, sender])
@pytest.mark.parametrize(
    ("hint", "right", "wrong", "named"),
    [
        (tuple[Command, ...], (Command("x"),), (Put("x", 7),), r"value=7.*Command\(key='x'\)"),
        (Map[str, Command], Map({"a": Command("x")}), Map({"a": Put("x", 7)}), "value=7"),
        (tuple[int, ...], (1,), frozenset({1}), "frozenset"),
        (int, 1 << 60, 1 << 70, "64"),
        (int, 1, 1.5, "1.5"),
        (tuple[int, str], (1, "x"), Entry(1, "x"), "write Entry in the annotation"),
        (Vote, Vote(Entry(1, "x")), Vote((1, "x")), "would come back as Entry"),
        (int, 1, Level.LOW, "write Level"),
        (float, 1, 2**53 + 1, "9007199254740993"),
    ],
)
def test_each_executor_names_the_field_that_would_change(
    tmp_path: Path, role: Callable[..., Actor], hint: Any, right: Any, wrong: Any, named: str
) -> None:
    for execute in executors(role(hint, wrong), tmp_path):
        with pytest.raises(UsageError, match=rf"\.kept .*{named}"):
            execute()
    for execute in executors(role(hint, right), tmp_path):
        execute()


def test_the_configured_value_of_a_durable_field_is_verified() -> None:
    with pytest.raises(UsageError, match="kept"):
        RoundTrip(msgspec.structs.replace(keeper(Command, None), kept=Put("x", 7)))


def test_a_generic_message_is_decoded_as_its_receiver_declares() -> None:
    class Receiver(Actor):
        def on_wrapped(self, ctx: Context, src: str, m: Wrapped[Command]) -> None:
            pass

    sent = (Send("n2", Wrapped(Put("x", 7))),)
    RoundTrip(Actor("n1")).check(sent)
    with pytest.raises(UsageError, match=r"Wrapped\.content"):
        RoundTrip(Actor("n1"), [Receiver("n2")]).check(sent)


@pytest.mark.parametrize("name", names())
def test_the_values_of_the_catalogue_come_back_the_same(
    name: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(round_trips, "has_user_roles", lambda world: True)
    faults = Faults(crash_rate=1.0, unsafe_ms=3_000)
    assert simulate(build_world(name), seed=1, faults=faults, steps_max=600).steps
