"""A client that is closed while it waits for a relay leaves no socket behind."""

import asyncio
from unittest.mock import Mock

from quorate.store.transports.native.connection import ReplicaConnection


def test_a_cancelled_request_for_a_relay_ends_the_connection() -> None:
    transport = Mock(asyncio.Transport)

    async def cancel_the_request() -> None:
        link = ReplicaConnection(Mock())
        link.connection_made(transport)
        asking = asyncio.create_task(link.request_relay(60))
        await asyncio.sleep(0)
        asking.cancel()
        await asyncio.wait([asking])

    asyncio.run(cancel_the_request())
    transport.abort.assert_called_once()
