"""The fields and commands of a class, and the arguments of saved calls."""

import threading
from collections.abc import MutableMapping
from dataclasses import dataclass, field, make_dataclass
from typing import Annotated, Any, NamedTuple, TypeAliasType
from unittest import mock

import attrs
import pytest

import quorate
from quorate.recipes.objects.schema.definition import definition_of
from support.recipes.bank import Bank


@dataclass
class Echo:
    @quorate.command
    def echo(self, first: int, /, *rest: str, last=None, **options: int) -> Any:
        return first, rest, last, options


def test_all_kinds_of_parameter_arrive() -> None:
    command = definition_of(Echo).command_for(Echo.echo)
    args, kwargs = command.decode_arguments(command.encode_arguments((1, "a", "b"), {"size": 2}))
    assert Echo().echo(*args, **kwargs) == (1, ("a", "b"), None, {"size": 2})


def test_saved_arguments_follow_their_names_or_are_rejected() -> None:
    class Reordered(Bank):
        @quorate.command
        def deposit(self, fee: int = 0, amount: int = 0, *, account: str) -> Any:
            return fee, amount, account

    saved = definition_of(Bank).commands["deposit"].encode_arguments(("a", 5), {})
    command = definition_of(Reordered).commands["deposit"]
    args, kwargs = command.decode_arguments(saved)
    assert Reordered().deposit(*args, **kwargs) == (0, 5, "a")
    for outdated, message in ((b'{"cents":1}', "'cents'"), (b'{"amount":"1"}', "amount")):
        with pytest.raises(quorate.InvalidType, match=message):
            command.decode_arguments(outdated)


def test_mistakes_in_a_call_are_found_in_the_caller() -> None:
    definition = definition_of(Bank)
    for args in (("a",), ("a", "5")):
        with pytest.raises(quorate.InvalidType, match="amount"):
            definition.command_for(Bank.deposit).encode_arguments(args, {})
    with pytest.raises(quorate.UsageError, match=r"@quorate\.command"):
        definition.command_for(Bank.balance)
    with pytest.raises(quorate.InvalidType, match=r"Bank\.deposit"):
        definition.command_for("deposit")


def test_mistakes_in_a_class_are_rejected() -> None:
    async def waits(self: object) -> None: ...

    for kind in (dict, Bank()):
        with pytest.raises(quorate.UsageError):
            definition_of(kind)
    for method in (waits, staticmethod(len)):
        with pytest.raises(quorate.InvalidType):
            quorate.command(method)


class Seat(NamedTuple):
    row: int


@pytest.mark.parametrize("key", [float, Seat, make_dataclass("Id", [("n", int)], frozen=True)])
def test_a_key_whose_json_can_vary_needs_a_dict(key: type) -> None:
    def holder(mapping: Any) -> type:
        return make_dataclass("Hall", [("seats", mapping[key, int], field(default_factory=dict))])

    with pytest.raises(quorate.InvalidType, match=r"Hall\.seats.*use a dict"):
        definition_of(holder(MutableMapping))
    assert not definition_of(holder(dict)).fields["seats"].is_lazy


def test_a_class_with_an_attribute_that_is_not_a_field_is_rejected() -> None:
    @dataclass
    class Cached:
        def __post_init__(self) -> None:
            self.cache = {}

    with pytest.raises(quorate.UsageError, match="cache"):
        definition_of(Cached)


def test_a_mutable_mapping_is_lazy_behind_metadata_and_aliases() -> None:
    seats = TypeAliasType("Seats", Annotated[MutableMapping[str, int], "by name"])
    hall = make_dataclass("Hall", [("seats", seats, field(default_factory=dict))])
    assert definition_of(hall).fields["seats"].is_lazy


def test_one_error_lists_all_unsupported_fields() -> None:
    event = threading.Event
    door = make_dataclass("Door", [("opened", event), ("closed", event), ("width", int)])
    fields = [("full", event), ("empty", event), ("doors", list[door]), ("exit", door | None)]
    with pytest.raises(quorate.InvalidType) as raised:
        definition_of(make_dataclass("Hall", fields, namespace={"seats": [], "rows": []}))
    named = " ".join(line.split()[0] for line in str(raised.value).splitlines())
    assert named == "Hall.full Hall.empty Door.closed Door.opened Hall.seats Hall.rows"


def test_a_class_that_needs_arguments_has_only_its_independent_defaults() -> None:
    @attrs.define
    class Room:
        host: str
        seats: int = 4
        title: str = attrs.Factory(lambda room: room.host, takes_self=True)

    assert definition_of(Room).defaults() == {"seats": b"4"}
    assert "'host'" in definition_of(Room).constructor_error


def test_the_error_of_a_constructor_is_forgotten_once_it_succeeds() -> None:
    setting = ""
    seats = field(default_factory=lambda: int(setting))
    definition = definition_of(make_dataclass("Room", [("seats", int, seats)]))
    assert definition.constructor_error is not None
    setting = "4"
    assert (definition.defaults(), definition.constructor_error) == ({"seats": b"4"}, None)


def test_a_mocked_method_is_not_taken_for_state() -> None:
    @dataclass
    class Game:
        position: int = 0

        def roll(self) -> int:
            return 1

    with mock.patch.object(Game, "roll"):
        assert list(definition_of(Game).fields) == ["position"]
