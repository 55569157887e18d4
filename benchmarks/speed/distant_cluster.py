"""A local cluster whose replicas seem to be far from each other."""

import asyncio
import time
from collections.abc import Collection
from pathlib import Path

from quorate.kernel import NodeId
from quorate.runtime.fault_proxy import CHUNK_BYTES, FaultProxy, Link
from quorate.testing.cluster import FaultyCluster


class DelayingProxy(FaultProxy):
    """Delays all data by the same time, and does not limit the bandwidth."""

    def __init__(self, nodes: Collection[NodeId], delay_s: float) -> None:
        super().__init__(nodes)
        self._delay_s = delay_s

    async def _carry(
        self, link: Link, reader: asyncio.StreamReader, writer: asyncio.StreamWriter
    ) -> None:
        in_flight: asyncio.Queue[tuple[float, bytes]] = asyncio.Queue()

        async def deliver() -> None:
            while True:
                due, data = await in_flight.get()
                await asyncio.sleep(due - time.monotonic())
                if not writer.is_closing():
                    writer.write(data)

        delivering = asyncio.create_task(deliver())
        try:
            while data := await reader.read(CHUNK_BYTES):
                in_flight.put_nowait((time.monotonic() + self._delay_s, data))
        finally:
            delivering.cancel()


class DistantCluster(FaultyCluster):
    """Replicas with TLS, and the same round-trip time between any two. Clients have no delay."""

    def __init__(self, directory: Path, nodes: int, *, round_trip_s: float) -> None:
        super().__init__(directory, nodes, secure=True)
        self._peer_proxy = DelayingProxy(self.names, round_trip_s / 2)
