"""A replicated object and a decision, with both clients."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import datetime
from typing import assert_type

import quorate


@dataclass
class Tickets:
    sold: int = 0

    @quorate.command
    def sell(self, count: int) -> int:
        self.sold += count
        return self.sold

    @quorate.command(replaces="0123456789")
    def draw(self) -> tuple[datetime, int]:
        return quorate.command_time(), quorate.command_random().randrange(self.sold)

    def exceeds(self, limit: int) -> bool:
        return self.sold > limit


def blocking(client: quorate.Client) -> None:
    assert_type(Tickets().sell(1), int)
    assert_type(client.propose("draw", Tickets()), Tickets)
    with client.replicated("tickets", Tickets) as tickets:
        assert_type(tickets, quorate.Replicated[Tickets])
        assert_type(tickets.call(Tickets.sell, count=2), int)
        assert_type(tickets.call(Tickets.draw), tuple[datetime, int])
        assert_type(tickets.read(Tickets.exceeds, 5), bool)
        assert_type(tickets.read_local(lambda state: state.sold), int)
        assert_type(tickets.wait_until(lambda state: state.sold, wait=1), int)
        tickets.call(Tickets.sell, "2")  # rejected
        tickets.read(Tickets.exceeds)  # rejected
        tickets.call(int.bit_length)  # rejected


async def asynchronous(client: quorate.AsyncClient) -> None:
    assert_type(await client.propose("draw", [1]), list[int])
    async with client.replicated("tickets", Tickets) as tickets:
        assert_type(tickets, quorate.AsyncReplicated[Tickets])
        assert_type(await tickets.call(Tickets.sell, 2), int)
        assert_type(await tickets.read(Tickets.exceeds, limit=5), bool)
        await tickets.call(Tickets.sell, amount=2)  # rejected
