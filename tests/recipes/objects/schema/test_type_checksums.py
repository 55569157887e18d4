"""A stored result is rejected by a release that would read it with other types."""

from dataclasses import dataclass, make_dataclass
from decimal import Decimal
from enum import Enum
from typing import Any
from uuid import UUID

import pytest

import quorate
from quorate.recipes.codec import Codec
from quorate.recipes.objects.schema.outcomes import decode_result, outcome_of_result
from support.recipes.objects import Site, on_site

Receipt = make_dataclass("Receipt", [("total", Decimal)])
TextReceipt = make_dataclass("Receipt", [("total", str)])
Invoice = make_dataclass("Invoice", [("total", Decimal), ("tax", Decimal, Decimal(0))])
Colour = Enum("Colour", "RED")
Color = Enum("Color", "RED BLUE")


def reloaded(old: Any, value: Any, new: Any) -> Any:
    codec = Codec(old, "result")
    return decode_result(Codec(new, "result"), outcome_of_result(codec, codec.encode(value)))


@pytest.mark.parametrize(
    ("old", "value", "new"),
    [
        (list[Decimal], [Decimal(1)], list[Decimal | str]),
        (dict[str, str], {"a": "1"}, dict[str, Decimal]),
        (dict[int, int], {1: 1}, dict[str, int]),
        (tuple[int, ...], (1,), set[int]),
        (Receipt, Receipt(Decimal(1)), TextReceipt),
        (TextReceipt, TextReceipt("1"), Receipt),
        (TextReceipt, TextReceipt("1"), dict[str, str]),
    ],
)
def test_other_types_are_rejected(old: Any, value: Any, new: Any) -> None:
    assert reloaded(old, value, old) == value
    with pytest.raises(quorate.InvalidType):
        reloaded(old, value, new)


def test_classes_can_be_renamed_and_extended() -> None:
    assert reloaded(Receipt, Receipt(Decimal(1)), Invoice | None) == Invoice(Decimal(1))
    assert reloaded(Invoice, Invoice(Decimal(1)), Receipt) == Receipt(Decimal(1))
    assert reloaded(Colour, Colour.RED, Color) is Color.RED


def test_a_plain_result_is_stored_without_checksums() -> None:
    assert outcome_of_result(Codec(Any, "result"), b'{"a":[1,"b",null]}').types == {}


def release(price: Any) -> Any:
    @dataclass
    class Shop:
        sold: int = 0

        @quorate.command
        def sell(self) -> price:
            self.sold += 1
            return price(self.sold)

    return Shop


@on_site
async def test_idempotent_and_tentative_results_keep_their_types(site: Site) -> None:
    old, new, key = release(Decimal), release(str), UUID(int=7)
    directory = site.world.host("app").directory / "calls"
    async with site.client.replicated("shop", old, offline_directory=directory) as shop:
        assert await shop.call_idempotent(key, old.sell) == Decimal(1)
        assert await shop.call_idempotent(str(key), old.sell) == Decimal(1)
        await shop.call_tentative(old.sell)
        assert (await shop.wait_committed(1)).result() == Decimal(2)
    async with site.client.replicated("shop", new, offline_directory=directory) as shop:
        with pytest.raises(quorate.InvalidType):
            await shop.call_idempotent(key, new.sell)
        with pytest.raises(quorate.InvalidType):
            (await shop.wait_committed(1)).result()
        assert await shop.read(lambda state: state.sold) == 2
