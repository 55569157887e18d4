"""Finds out how much of its quota etcd has used.

A member's status has the size of its database, but the quota only since etcd 3.6, and some versions
show the status only to root. The member's page of metrics has both, on the same port.
"""

import asyncio
import contextlib
import math
import re
import time

from quorate.store.api.errors import PermissionDenied, TlsError
from quorate.store.api.limits import ETCD_USABLE_SHARE
from quorate.store.api.messages import Put, Txn
from quorate.store.api.results import Space
from quorate.store.config.addresses import address
from quorate.store.etcd import schema
from quorate.store.etcd.schema import Method
from quorate.store.transports.etcd.channel import Channel
from quorate.store.transports.etcd.member_connection import tls_context
from quorate.store.transports.etcd.url import EtcdUrl

DEFAULT_QUOTA_BYTES = 2 << 30
LARGE_QUOTA_BYTES = 8 << 30
"""If the quota is unknown, it is taken to be etcd's default. For a database that has outgrown the
default, it is taken to be the largest that etcd recommends."""
SMALL_BYTES = 1 << 20
"""For a database up to this size, the quota is not worth a request for the metrics."""
FILE_MARGIN_BYTES = 16 << 20
"""If etcd's file comes this close to the quota, and exceeds the usable share, all of it counts as
used. The margin is about ten of the largest requests that etcd accepts by default."""
SIZE_S = 5.0
QUOTA_S = 600.0
"""For how long the size and the quota are reused, so that many objects cost no more than one."""
LAG_S_MAX = 5.0
"""A size that has not changed for this long is taken to include all earlier writes."""
METRICS_TIMEOUT_S = 2.0
METRICS_BYTES_MAX = 4 << 20


class SpaceMeter:
    """Measures the space of the member to which a channel is connected."""

    def __init__(self, url: EtcdUrl, channel: Channel) -> None:
        self._url = url
        self._channel = channel
        self._lock = asyncio.Lock()
        self._size_bytes = self._file_bytes = self._quota_bytes = 0
        self._size_read_at = self._quota_read_at = -math.inf
        self._unreported_bytes = 0  # that this client has put since the size last changed
        self._counted_since = -math.inf

    def note_write(self, txn: Txn) -> None:
        """Count the values of a transaction, until etcd's size includes them."""
        # etcd updates its size only every 100 ms. If the writes in between did not count, a sweep
        # or a burst of calls would use the same free space many times, and raise etcd's alarm.
        self._unreported_bytes += sum(len(op.value) for op in txn.success if isinstance(op, Put))

    async def read(self, deadline: float, *, may_be_cached: bool) -> Space:
        """Return the room in the whole store. Raises the errors of the store."""
        async with self._lock:
            if not may_be_cached or abs(time.time() - self._size_read_at) > SIZE_S:
                former_bytes, earlier_bytes = self._size_bytes, self._unreported_bytes
                await self._measure(deadline)
                self._size_read_at, now = time.time(), time.monotonic()
                if self._size_bytes != former_bytes or now > self._counted_since + LAG_S_MAX:
                    self._unreported_bytes -= earlier_bytes
                    self._counted_since = now
        size = self._file_bytes if self._is_file_near_quota() else self._size_bytes
        size += self._unreported_bytes
        assumed = DEFAULT_QUOTA_BYTES if size <= DEFAULT_QUOTA_BYTES else LARGE_QUOTA_BYTES
        quota = self._quota_bytes or assumed
        free_bytes = int(ETCD_USABLE_SHARE * quota) - size
        return Space("", size / quota, is_own=True, free_bytes=free_bytes)

    def _is_file_near_quota(self) -> bool:
        # The file does not shrink when keys are deleted, but etcd reuses its free pages, so usually
        # only the pages in use count. The alarm, however, adds each request to the size of the
        # whole file. After a peak, one result could thus stop every client of an empty etcd.
        quota = self._quota_bytes
        return self._file_bytes > max(ETCD_USABLE_SHARE * quota, quota - FILE_MARGIN_BYTES) > 0

    async def _measure(self, deadline: float) -> None:
        try:
            status = await self._channel.call(Method.STATUS, schema.StatusRequest(), deadline)
        except PermissionDenied:
            await self._read_metrics(deadline)
            return
        self._size_bytes, self._file_bytes = status.dbSizeInUse, status.dbSize
        if status.dbSizeQuota > 0:
            self._quota_bytes = status.dbSizeQuota
        elif self._file_bytes > SMALL_BYTES and abs(time.time() - self._quota_read_at) > QUOTA_S:
            await self._read_metrics(deadline)

    async def _read_metrics(self, deadline: float) -> None:
        """Update the figures that the metrics have. A proxy may not pass them on."""
        connection, page = await self._channel.connect(deadline), b""
        with contextlib.suppress(OSError, TlsError):
            async with asyncio.timeout(METRICS_TIMEOUT_S):
                page = await self._get_metrics(connection.endpoint, connection.ip)
        self._size_bytes = _gauge(page, b"mvcc_db_total_size_in_use_in_bytes") or self._size_bytes
        self._file_bytes = _gauge(page, b"mvcc_db_total_size_in_bytes") or self._file_bytes
        self._quota_bytes = _gauge(page, b"server_quota_backend_bytes") or self._quota_bytes
        # After one lost response, a small etcd could fill up before the next attempt.
        self._quota_read_at = time.time() - (0 if page else 0.9 * QUOTA_S)

    async def _get_metrics(self, endpoint: str, ip: str) -> bytes:
        (host, port), context = address(endpoint), None
        if self._url.uses_tls:
            context = tls_context(self._url)
            context.set_alpn_protocols(["http/1.1"])
        reader, writer = await asyncio.open_connection(
            ip, port, ssl=context, server_hostname=host if context else None
        )
        try:
            writer.write(b"GET /metrics HTTP/1.0\r\n\r\n")
            return await reader.readexactly(METRICS_BYTES_MAX)
        except asyncio.IncompleteReadError as end:
            return end.partial
        finally:
            writer.transport.abort()


def _gauge(page: bytes, name: bytes) -> int:
    """Return the value of one of etcd's metrics, or 0 if it is missing or negative."""
    found = re.search(rb"^etcd_%b (\d+(?:\.\d+)?(?:e\+\d\d)?)\n" % name, page, re.MULTILINE)
    return int(float(found[1])) if found else 0
