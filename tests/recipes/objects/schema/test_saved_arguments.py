"""The arguments of a pending call keep their meaning in another release, or are rejected."""

from dataclasses import make_dataclass
from decimal import Decimal
from enum import Enum
from typing import Any

import pydantic
import pytest

import quorate
from quorate.errors import BadMessage
from quorate.recipes.objects.schema import saved_arguments

Deposit = make_dataclass("Deposit", [("cents", int)])
Withdrawal = make_dataclass("Withdrawal", [("cents", int)])
Credit = make_dataclass("Credit", [("cents", int)])
WithNote = make_dataclass("Deposit", [("cents", int), ("note", str, "")])
WithoutNote = quorate.schema_changes(removed_fields=["note"])(
    make_dataclass("Deposit", [("cents", int)])
)
Season = Enum("Season", "SUMMER")
Seasons = Enum("Season", "SUMMER WINTER")


def codecs(annotation: Any) -> dict[str, saved_arguments.ArgumentCodec]:
    return {"entry": saved_arguments.ArgumentCodec("Bank.book()", "entry", annotation)}


def reloaded(old: Any, value: Any, new: Any) -> Any:
    saved = saved_arguments.encode(codecs(old), {"entry": value})
    assert list(saved_arguments.for_display(saved)) == ["entry"]
    return saved_arguments.decode(codecs(new), saved)["entry"]


@pytest.mark.parametrize(
    ("old", "value", "new", "expected"),
    [
        (Deposit, Deposit(5), Deposit | Withdrawal, Deposit(5)),
        (Deposit | Withdrawal, Deposit(5), Deposit, Deposit(5)),
        (list[Deposit], [Deposit(5)], list[Credit | None], [Credit(5)]),
        (Deposit, Deposit(5), WithNote, WithNote(5)),
        (WithNote, WithNote(5), Deposit, Deposit(5)),
        (WithNote, WithNote(5, "rent"), WithoutNote, WithoutNote(5)),
        (Season, Season.SUMMER, Seasons, Seasons.SUMMER),
        (Any, [5], list[int | str], [5]),
    ],
)
def test_a_compatible_change_keeps_the_argument(
    old: Any, value: Any, new: Any, expected: Any
) -> None:
    assert reloaded(old, value, new) == expected


@pytest.mark.parametrize(
    ("old", "value", "new"),
    [
        (str, "1.50", Decimal),
        (Decimal, Decimal("1.50"), Decimal | str),
        (dict[str, int], {"cents": 5}, Deposit),
        (dict[int, int], {1: 5}, dict[str, int]),
        (Deposit | Withdrawal, Deposit(5), Withdrawal),
        (WithNote, WithNote(5, "rent"), Deposit),
    ],
)
def test_an_argument_that_would_change_is_rejected(old: Any, value: Any, new: Any) -> None:
    with pytest.raises(BadMessage, match="entry"):
        reloaded(old, value, new)


def test_a_plain_argument_is_saved_without_a_schema() -> None:
    assert saved_arguments.encode(codecs(list[int]), {"entry": [5]}) == b'{"entry":[5]}'


def test_a_damaged_schema_is_rejected() -> None:
    saved = saved_arguments.encode(codecs(Deposit), {"entry": Deposit(5)})
    with pytest.raises(BadMessage, match="Other"):
        saved_arguments.decode(codecs(Deposit), saved.replace(b'"id":"Deposit"', b'"id":"Other"'))


def test_a_model_keeps_which_fields_were_set() -> None:
    class Address(pydantic.BaseModel):
        city: str = ""
        street: str = ""

    class Patch(pydantic.BaseModel):
        name: str | None = None
        email: str | None = None
        addresses: list[Address | Deposit] = []

    class LaterPatch(Patch):
        phone: str = ""

    patch = Patch(email=None, addresses=[Address(city="Bonn")])
    for release in Patch, LaterPatch:
        changes = reloaded(Patch, patch, release).model_dump(exclude_unset=True)
        assert changes == {"email": None, "addresses": [{"city": "Bonn"}]}
