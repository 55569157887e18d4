"""A change that is larger than the whole quota is rejected before it fills the store."""

import asyncio
from dataclasses import dataclass
from unittest import mock

import pytest

import quorate
from quorate.recipes.objects.commit.quota import require_quota_for
from quorate.store.api.results import Space
from support.recipes.objects import Site, on_site

QUOTA = 2 << 20


@dataclass
class Note:
    text: str = ""

    @quorate.command
    def write(self, text: str) -> None:
        self.text = text


@on_site
async def test_a_call_or_an_initial_state_beyond_the_quota_writes_nothing(site: Site) -> None:
    await site.client.set_limits(quota_bytes=QUOTA)
    note = await site.open(Note)
    await note.call(Note.write, "short")
    before = (await site.client.info()).revision
    with pytest.raises(quorate.StoreFull, match=r"4\.0 MiB.* 2\.0 MiB"):
        await note.call(Note.write, "x" * 2 * QUOTA)
    with pytest.raises(quorate.StoreFull, match=r"4\.0 MiB.* 2\.0 MiB"):
        await site.client.create_object("large", Note("x" * 2 * QUOTA))
    assert (await site.client.info()).revision == before
    await note.call(Note.write, "x" * (QUOTA // 4))


@pytest.mark.parametrize(
    ("user", "size_mib", "error"),
    [
        ("alice", 3, None),  # it may fit once space has been reclaimed
        ("alice", 5, quorate.QuotaExceeded),
        ("alice", 17, quorate.StoreFull),
        ("", 5, None),
    ],
)
def test_the_quota_of_the_user_counts_too(user: str, size_mib: int, error: type | None) -> None:
    """Alice has used 3 of her 4 MiB. Without users, 15 of the store's 16 MiB are used."""
    log = mock.AsyncMock()
    log.core.space.return_value = Space(user, 0.75 if user else 15 / 16, free_bytes=1 << 20)
    log.core.info.return_value.quota_bytes = 16 << 20
    try:
        asyncio.run(require_quota_for(log, size_mib << 20))
    except quorate.StoreFull as raised:
        assert type(raised) is error  # noqa: PT017
    else:
        assert error is None
