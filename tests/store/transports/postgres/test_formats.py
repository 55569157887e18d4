"""A process appends nothing that a process with the store's format could not apply."""

import pytest

from campaigns.postgres.seeded import URL, database
from quorate import IncompatibleVersion
from quorate.recipes.keys.core import ClientCore
from quorate.store.api.messages import Put, RaiseFormat, RaiseTokens
from support.simulator import World, simulate
from support.store.newer_formats import NEWER, act_as_newer_release


@simulate(seeds=1)
async def test_a_format_that_the_process_itself_cannot_apply_is_not_appended(world: World) -> None:
    with database(world):
        async with ClientCore(URL, 10) as core:
            with pytest.raises(IncompatibleVersion):
                await core.write(RaiseFormat(NEWER))
            assert (await core.write(Put(b"k", b""))).succeeded


@simulate(seeds=1)
async def test_a_new_command_is_rejected_until_the_format_is_raised(world: World) -> None:
    with database(world), pytest.MonkeyPatch.context() as monkeypatch:
        act_as_newer_release(monkeypatch)
        async with ClientCore(URL, 10) as core:
            with pytest.raises(IncompatibleVersion):
                await core.write(RaiseTokens(1))
            await core.write(RaiseFormat(NEWER))
            assert (await core.write(RaiseTokens(1))).succeeded
