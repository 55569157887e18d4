"""The acknowledgements of a frame that is arriving, and the error if that takes too long."""

import asyncio

import pytest

from quorate.server.uploads import Uploads
from support.virtual_time import in_virtual_time


async def receive(uploads: Uploads, chunks: int, gap_s: float, *, is_inside_frame: bool) -> int:
    """Let chunks arrive at an interval, and return how many were acknowledged."""
    acknowledged = 0
    for _ in range(chunks):
        acknowledged += uploads.on_progress(is_inside_frame)
        await asyncio.sleep(gap_s)
    return acknowledged


@in_virtual_time
async def test_a_fast_upload_gets_few_acknowledgements() -> None:
    """100 chunks arrive within a second, and every thirteenth completes an interval of 0.125 s."""
    assert await receive(Uploads(), 100, 0.01, is_inside_frame=True) == 8


@pytest.mark.parametrize(
    ("gap_s", "is_inside_frame", "is_rejected"),
    [(2.05, True, True), (1.95, True, False), (4, True, False), (2.05, False, False)],
)
@in_virtual_time
async def test_only_the_time_in_which_a_frame_keeps_arriving_counts(
    gap_s: float, is_inside_frame: bool, is_rejected: bool
) -> None:
    """Fifteen gaps make 30 s at 2 s each. Gaps of 4 s are stalls, and the parts of TLS records
    between two small frames belong to no upload. The next frame starts from zero."""
    uploads = Uploads()
    await receive(uploads, 15, gap_s, is_inside_frame=is_inside_frame)
    assert (uploads.on_complete(1000) is not None) == is_rejected
    assert uploads.on_complete(1000) is None
