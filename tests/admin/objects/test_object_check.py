"""The details of a check's result. `tests/cli` covers the command as a whole."""

from dataclasses import field, make_dataclass
from fractions import Fraction
from typing import Any

import pytest

from quorate import IncompatibleVersion
from quorate.admin.objects.object_check import CheckStatus, ObjectCheck, check_object
from quorate.recipes.objects.schema.definition import definition_of
from quorate.recipes.state_machines.inspection import MESSAGE_CHARACTERS_SHOWN
from quorate.recipes.state_machines.listing import ListedObject
from support.recipes.bank import Bank
from support.recipes.objects import Site, on_site
from support.recipes.releases import change_nothing, migrated, record


async def check(site: Site, kind: type, *, skips_other_classes: bool = False) -> ObjectCheck:
    definition = definition_of(kind)
    return await check_object(
        ListedObject(site.log), definition, skips_other_classes=skips_other_classes
    )


def divide_by_zero(data: dict[str, Any]) -> None:
    Fraction(1, 0)


@on_site
async def test_a_missing_object_fails_only_if_it_was_asked_for(site: Site) -> None:
    assert (await check(site, Bank)).status is CheckStatus.FAILS
    assert (await check(site, Bank, skips_other_classes=True)).status is CheckStatus.SKIPPED


@on_site
async def test_an_object_without_calls_fits_and_needs_no_migration(site: Site) -> None:
    await site.open()
    result = await check(site, migrated(Bank, divide_by_zero))
    assert result == ObjectCheck("bank", CheckStatus.FITS, "Bank")


@on_site
async def test_an_error_in_a_library_is_shown_at_the_line_of_the_migration(site: Site) -> None:
    await (await site.open()).call(Bank.deposit, "ada", 1)
    (error,) = (await check(site, migrated(Bank, divide_by_zero))).errors
    assert f"{__file__}, line {divide_by_zero.__code__.co_firstlineno + 1}" in error


@on_site
async def test_reordered_migrations_are_not_due_and_fail_as_in_a_program(site: Site) -> None:
    deployed = migrated(Bank, change_nothing)
    await (await site.open(deployed)).call(Bank.deposit, "ada", 1)
    assert await check(site, deployed) == ObjectCheck("bank", CheckStatus.FITS, "Bank")
    reordered = migrated(Bank, divide_by_zero, change_nothing)
    with pytest.raises(IncompatibleVersion) as caught:
        await site.open(reordered)
    result = await check(site, reordered)
    assert (result.due_migrations, result.errors) == ([], [str(caught.value)])


@on_site
async def test_warnings_and_errors_are_shortened(site: Site) -> None:
    long_name = "x" * 2 * MESSAGE_CHARACTERS_SHOWN

    def fail(data: dict[str, Any]) -> None:
        raise KeyError(long_name)

    def bank_with(item: Any, *values: int) -> type:
        extra = ("item", item, field(default_factory=lambda: item(*values)))
        return make_dataclass("Bank", [extra], bases=(Bank,))

    newer = bank_with(make_dataclass("Item", [(long_name, int, 0)]), 1)
    await (await site.open(newer)).call(Bank.deposit, "ada", 1)
    (warning,) = (await check(site, bank_with(record("Item")))).warnings
    (error,) = (await check(site, migrated(Bank, fail))).errors
    assert max(len(warning), len(error)) <= MESSAGE_CHARACTERS_SHOWN


@on_site
async def test_a_new_field_without_a_default_fails(site: Site) -> None:
    await (await site.open()).call(Bank.deposit, "ada", 1)
    newer = make_dataclass("Bank", [("owner", str)], bases=(Bank,), kw_only=True)
    (error,) = (await check(site, newer)).errors
    assert "Bank.owner" in error


@on_site
async def test_each_conflict_is_an_error_and_a_wider_type_is_a_warning(site: Site) -> None:
    await site.client.create_object("bank", record("Shop", a=int, b=int, c=int)(1, 2, 3))
    result = await check(site, record("Shop", a=str, b=str, c=int | None))
    assert [text.split()[0] for text in result.errors] == ["Shop.a", "Shop.b"]
    assert [text.split()[0] for text in result.warnings] == ["Shop.c"]
