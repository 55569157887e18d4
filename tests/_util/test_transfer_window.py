"""A window of parts in flight, on links of several speeds."""

import asyncio
import math
import time

import pytest

from quorate._util.transfer_window import (
    QUEUEING_S_MAX,
    WINDOW_BYTES_MAX,
    WINDOW_PARTS_MAX,
    send_parts,
)
from support.virtual_time import in_virtual_time

PART_BYTES = 250_000


class Link:
    """A link that carries one part after another, to a receiver that takes them only in order."""

    def __init__(
        self, round_trip_s: float, bytes_per_s: float, part_bytes: int = PART_BYTES
    ) -> None:
        self.round_trip_s = round_trip_s
        self.bytes_per_s = bytes_per_s
        self.part_bytes = part_bytes
        self.late: set[int] = set()  # the parts that later ones overtake
        self.sent: list[int] = []
        self.accepted: list[int] = []
        self.in_flight = self.most_in_flight = 0
        self.waits_s: list[float] = []  # of each part, behind the others
        self._free_at = -math.inf

    async def send(self, part: int) -> bool:
        now = time.monotonic()
        self.sent.append(part)
        self.waits_s.append(max(self._free_at - now, 0))
        self._free_at = max(self._free_at, now) + self.part_bytes / self.bytes_per_s
        self.in_flight += 1
        self.most_in_flight = max(self.most_in_flight, self.in_flight)
        await asyncio.sleep(self._free_at - now + self.round_trip_s * (1 + (part in self.late)))
        self.in_flight -= 1
        if is_next := part == len(self.accepted):
            self.accepted.append(part)
        return is_next

    async def transfer(self, parts: int, send=None) -> bool:
        return await send_parts(
            range(parts),
            lambda _: self.part_bytes,
            send or self.send,
            lambda: asyncio.sleep(self.round_trip_s),
        )


@pytest.mark.parametrize("round_trip_s", [0.001, 0.03, 0.2])
@pytest.mark.parametrize("bytes_per_s", [3e6, 12e6])
@in_virtual_time
async def test_a_link_is_kept_busy_with_a_short_queue(
    round_trip_s: float, bytes_per_s: float
) -> None:
    link, began = Link(round_trip_s, bytes_per_s, 50_000), time.monotonic()
    assert await link.transfer(1_000)
    bytes_per_s = min(bytes_per_s, WINDOW_PARTS_MAX * link.part_bytes / round_trip_s)
    assert time.monotonic() - began < 1.5 * 1_000 * link.part_bytes / bytes_per_s
    assert max(link.waits_s) < QUEUEING_S_MAX + 2 * link.part_bytes / link.bytes_per_s


@in_virtual_time
async def test_a_narrow_link_carries_one_part_at_a_time() -> None:
    link = Link(0.03, 2e6 / 8)
    assert await link.transfer(20)
    assert link.most_in_flight == 1


@in_virtual_time
async def test_the_window_closes_when_the_link_becomes_narrow() -> None:
    link = Link(0.03, 1e9)
    asyncio.get_running_loop().call_later(0.3, setattr, link, "bytes_per_s", 2e6 / 8)
    assert await link.transfer(150)
    assert link.most_in_flight > 10
    assert max(link.waits_s[-20:]) == 0


@pytest.mark.parametrize("part_bytes", [10, 1 << 20])
@in_virtual_time
async def test_the_window_is_bounded(part_bytes: int) -> None:
    link = Link(0.03, part_bytes * 1e5, part_bytes)
    assert await link.transfer(200)
    assert link.most_in_flight == min(WINDOW_PARTS_MAX, WINDOW_BYTES_MAX // part_bytes)


@pytest.mark.parametrize("late", range(12))
@in_virtual_time
async def test_parts_that_have_overtaken_another_are_sent_again(late: int) -> None:
    link = Link(0.03, 1e9)
    link.late = {late}
    assert await link.transfer(30)
    assert link.accepted == [*range(30)]
    assert len(link.sent) <= 30 + 2 * link.most_in_flight


@pytest.mark.parametrize("raises", [False, True])
@pytest.mark.parametrize("failing", [0, 9])
@in_virtual_time
async def test_a_failure_ends_the_transfer_with_nothing_in_flight(
    failing: int, raises: bool
) -> None:
    async def send(part: int) -> bool:
        if part != failing:
            return await link.send(part)
        if raises:
            raise OSError
        return False

    link = Link(0.03, 1e9)
    [outcome] = await asyncio.gather(link.transfer(100, send), return_exceptions=True)
    assert isinstance(outcome, OSError) if raises else outcome is False
    assert (link.accepted, link.in_flight) == ([*range(failing)], 0)
    assert len(link.sent) < 30


@in_virtual_time
async def test_a_cancelled_transfer_leaves_no_task() -> None:
    before = asyncio.all_tasks()
    with pytest.raises(TimeoutError):
        await asyncio.wait_for(Link(0.03, 1e9).transfer(1_000), 0.2)
    await asyncio.sleep(0)
    assert asyncio.all_tasks() == before
