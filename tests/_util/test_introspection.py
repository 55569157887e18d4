"""Annotations may use names that are imported only for type checkers."""

from datetime import date
from typing import Any, ClassVar

import pytest

from quorate._util.introspection import annotations_of, signature_of
from quorate.errors import InvalidType
from quorate.protocols import configured, load_module
from quorate.recipes.jobs.signature import accepts, bind_run, run_parameter
from quorate.recipes.objects.schema.definition import ObjectDefinition
from quorate.workbench import check, check_spec
from support.simulator import simulate

PROGRAM = """
import json
from dataclasses import dataclass
from datetime import date
from typing import TYPE_CHECKING, ClassVar

import quorate
from quorate import workbench
from quorate.workbench import Actor, Message, Stable, always
from quorate.workbench.spec import Spec, action

if TYPE_CHECKING:
    from collections.abc import Iterable, Sequence
    from decimal import Decimal
    from quorate import JobRun
    from quorate.workbench import Context, NodeId, World

def report(dry_run: bool = False, run: JobRun | None = None):
    return dry_run, run

def purge(days: int | Decimal): ...

def only_in_stubs(decoder: json.JSONDecoder[int], size: int): ...

def only_in_a_submodule(value: json.missing.Value, size: int): ...

async def scenario(world: World, sizes: Sequence[int]):
    sizes.append(1)

@dataclass
class Sum:
    STEPS: ClassVar[Sequence[int]] = [1, 2]
    total: int = 0

    @quorate.command
    def add(self, numbers: Iterable[int]) -> int: ...

    @quorate.command
    def split(self, parts: int) -> Iterable[int]: ...

@dataclass
class DailySum(Sum):
    day: date | None = None

class Invoice:
    def date(self, total: Decimal) -> date: ...

@dataclass
class Priced:
    price: Decimal | None = None

class Ping(Message, frozen=True):
    number: int

class Node(Actor):
    STEPS: ClassVar[Sequence[int]] = (1, 2)
    number: int
    seen: Stable[int] = 0

    def on_start(self, ctx: Context, recovered: bool) -> None:
        ctx.send(self.me, Ping(self.number))

    def on_ping(self, ctx: Context, src: NodeId, m: Ping) -> None:
        self.seen = m.number

def world(number: int = 1) -> World:
    small = always("small", lambda state: all(node.seen < 2 for node in state.roles(Node)))
    return workbench.World(processes=(Node("a", number),), properties=(small,))

class Stack(Spec):
    LIMITS: ClassVar[Sequence[int]] = (2,)
    items: Sequence[int] = ()

    @action(item=(1,))
    def push(self, item: int) -> Iterable[Stack]:
        if len(self.items) < self.LIMITS[0]:
            yield self.replace(items=(*self.items, item))
"""
HEADERS = {"as_text": "from __future__ import annotations", "lazy": ""}


@pytest.fixture(scope="module", params=HEADERS)
def program(request: pytest.FixtureRequest, tmp_path_factory: pytest.TempPathFactory) -> Any:
    file = tmp_path_factory.mktemp("annotations") / f"annotated_{request.param}.py"
    file.write_text(HEADERS[request.param] + PROGRAM)
    return load_module(file)


def test_a_job_receives_its_run(program: Any) -> None:
    parameter = run_parameter("report", program.report)
    assert bind_run(program.report, parameter, "the run")() == (False, "the run")
    assert accepts(program.report, 2)
    with pytest.raises(InvalidType, match="days"):
        run_parameter("purge", program.purge)


def test_a_command_needs_only_the_types_of_what_is_stored(program: Any) -> None:
    commands = ObjectDefinition(program.Sum).commands
    add, split = commands["add"], commands["split"]
    assert add.bind(([1],), {}).arguments == {"numbers": [1]}
    assert add.result_codec.encode(3) == b"3"
    assert split.decode_arguments(split.encode_arguments((2,), {})) == ((2,), {})
    with pytest.raises(InvalidType, match=r"numbers.*Sum\.add.*Iterable"):
        add.encode_arguments(([1],), {})


def test_a_field_needs_its_type_but_a_class_variable_does_not(program: Any) -> None:
    assert annotations_of(program.DailySum) == {"STEPS": ClassVar, "total": int, "day": date | None}
    with pytest.raises(InvalidType, match=r"price.*Priced.*Decimal"):
        ObjectDefinition(program.Priced)


def test_other_expressions_that_only_type_checkers_accept(program: Any) -> None:
    for function in program.only_in_stubs, program.only_in_a_submodule:
        assert "size" in signature_of(function).parameters
        assert annotations_of(function, only={"size"}) == {"size": int}


def test_a_method_does_not_hide_a_type_with_its_name(program: Any) -> None:
    assert annotations_of(program.Invoice.date, only={"return"}) == {"return": date}


def test_only_the_requested_annotations_are_returned() -> None:
    def repeat(text: str, count: int) -> None: ...

    assert annotations_of(repeat, only={"count"}) == {"count": int}


def test_a_scenario_receives_its_fixtures(program: Any) -> None:
    sizes: list[int] = []
    simulate(seeds=1)(program.scenario)(sizes=sizes)
    assert sizes == [1]


def test_actors_are_checked(program: Any) -> None:
    assert check(configured(program.world, {"number": "1"})).violation is None
    assert check(configured(program.world, {"number": "2"})).violation.name == "small"


def test_a_specification_is_checked(program: Any) -> None:
    assert check_spec(program.Stack()).distinct == 3
