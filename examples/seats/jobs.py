"""The client, and the two jobs that close each hold as its booking says."""

import asyncio
from contextlib import suppress
from uuid import UUID

from bookings import book, engine, find_booking, outbox
from hall import Flags, Hall

import quorate.sql

client = quorate.AsyncClient()
hall = client.replicated("concert", Hall)
flags = client.replicated("flags", Flags)


@outbox.relay(client, engine)
async def confirm(message: quorate.sql.OutboxMessage) -> None:
    """Tell the hall of a payment. If the message arrives twice, its id identifies the duplicate."""
    with suppress(quorate.ResultDiscarded):  # a duplicate, if the store is short of room
        await hall.call_idempotent(message.id, Hall.confirm, UUID(message.payload))


@client.sharded("expiry", shards=4)
async def expire(run: quorate.ShardRun) -> None:
    """Free the seats of this shard's holds that were not paid in time."""
    while not run.should_stop:
        for hold in await hall.read(Hall.overdue):
            if hold.id.int % run.shards == run.shard and not run.should_stop:
                await book(hold, is_paid=False)
                # The guest may have paid first, with the message still in the outbox.
                if (booking := await find_booking(hold.id)) and not booking.is_paid:
                    await hall.call(Hall.release, hold.id)
        await asyncio.sleep(1)
