"""All who propose a value for a name get the first proposal."""

import asyncio
from typing import Any

import pytest

import quorate
from quorate.recipes.keys.core import ClientCore
from quorate.store.api.key_layout import PROPOSALS_PREFIX
from support.client.helpers import spy
from support.recipes.bank import Bank
from support.recipes.objects import Site, on_site


@on_site
async def test_concurrent_proposals_of_any_built_in_type_have_one_decision(site: Site) -> None:
    proposals = ["soup", 7, {"cake": (1, 2)}]
    with spy(ClientCore, "get") as get:
        decisions = await asyncio.gather(
            *(site.new_client().propose("lunch", proposal) for proposal in proposals)
        )
    assert decisions in ([proposal] * 3 for proposal in proposals)
    assert get.call_count == 2  # the winner needs no read


@on_site
async def test_a_decision_of_another_class_is_an_error(site: Site) -> None:
    assert await site.client.propose("bank", Bank({"ada": 1})) == Bank({"ada": 1})
    with pytest.raises(quorate.InvalidType, match="Bank"):
        await site.client.propose("bank", 1)
    await site.client.propose("empty", {})
    with pytest.raises(quorate.InvalidType, match="must be Bank, got a built-in type"):
        await site.client.propose("empty", Bank())


@on_site
async def test_a_loser_decides_nothing_if_the_decision_has_been_deleted(site: Site) -> None:
    async def delete_first(get: Any) -> Any:
        await site.client.delete((await site.client.range(prefix=PROPOSALS_PREFIX))[0].key)
        return await get()

    await site.client.propose("lunch", "soup")
    site.intercept_once(ClientCore, "get", delete_first)
    with pytest.raises(quorate.Unavailable, match="lunch"):
        await site.client.propose("lunch", "cake")
