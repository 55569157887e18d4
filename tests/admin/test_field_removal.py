"""What the removal of fields would lose. `tests/cli` covers the command as a whole."""

from typing import Any, NotRequired, TypedDict

from quorate.admin.field_removal import plan_removal
from quorate.recipes.objects.maintenance import examination
from quorate.recipes.objects.schema.definition import definition_of
from support.recipes.bank import Bank
from support.recipes.objects import Site, on_site
from support.recipes.releases import change_nothing, migrated, record


async def plan(site: Site, kind: type, *, is_limited: bool = False) -> Any:
    definition = definition_of(kind)
    return await plan_removal(
        site.log, definition, skips_other_classes=False, is_limited=is_limited
    )


@on_site
async def test_each_unknown_field_is_shown_with_its_own_values(site: Site) -> None:
    class Event(TypedDict):
        ip: NotRequired[str]

    host = record("Host", ip=str)
    newer = record("Log", events=list[Event], host=host, level=int)
    await site.client.create_object("bank", newer([{}, {"ip": "::1"}], host("::2"), 3))
    removal = await plan(site, record("Log", events=list[TypedDict("Event", {})], host=host))
    shown = [(str(loss.field), loss.values, loss.example) for loss in removal.losses]
    assert shown == [("Log.level", 1, "3"), ("Event.ip", 1, '"::1"')]


@on_site
async def test_an_object_without_calls_or_with_due_migrations_loses_nothing(site: Site) -> None:
    bank = await site.open()
    assert await plan(site, Bank) is None
    await bank.call(Bank.deposit, "ada", 1)
    assert (await plan(site, migrated(record("Bank"), change_nothing))).losses == []


@on_site
async def test_a_cpu_limit_applies_to_both_the_replay_and_the_search(site: Site) -> None:
    def note_limit(work: Any, limit_s: float) -> Any:
        limits.append(limit_s)
        return work()

    limits: list[float] = []
    await (await site.open()).call(Bank.deposit, "ada", 1)
    site.patch(examination, "call_with_cpu_limit", note_limit)
    await plan(site, Bank)
    assert limits == []
    await plan(site, Bank, is_limited=True)
    assert len(limits) == 2
