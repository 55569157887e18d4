"""Which requests are told that the store has lost writes."""

import asyncio
from unittest import mock

import pytest

from quorate.store.api.errors import WritesLost
from quorate.store.api.key_layout import LOCKS_PREFIX, PROPOSALS_PREFIX
from quorate.store.api.messages import Get, Query
from quorate.store.transports.native.loss_notice import LossNotice
from support.virtual_time import in_virtual_time


@pytest.mark.parametrize(
    ("key", "is_told"),
    [(b"a", True), (PROPOSALS_PREFIX + b"a", True), (LOCKS_PREFIX + b"a", False)],
)
@in_virtual_time
async def test_a_recipe_that_recovers_by_itself_leaves_the_error_to_the_program(
    key: bytes, is_told: bool
) -> None:
    def is_rejected(key: bytes) -> bool:
        return notice.reject_if_due(Query(1, [Get(key)]), asyncio.Event(), mock.Mock())

    notice = LossNotice("the database has failed over")
    assert not is_rejected(b"own")
    notice.note_loss()
    assert [is_rejected(key), is_rejected(b"own")] == [is_told, not is_told]


def test_a_transport_without_links_raises_the_error_once() -> None:
    """The first loss precedes any use of keys, so only the second one concerns the program."""
    notice = LossNotice("etcd was restored")
    notice.note_loss()
    notice.raise_if_due()
    notice.note_loss()
    with pytest.raises(WritesLost):
        notice.raise_if_due()
    notice.raise_if_due()
