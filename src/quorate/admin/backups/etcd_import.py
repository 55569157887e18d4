"""Copies keys from a running etcd, as of one revision. Nothing is written to that etcd."""

import asyncio
from collections import defaultdict
from collections.abc import AsyncIterator

import msgspec

from quorate._util.progress import OnProgress, no_progress
from quorate.client.async_client import AsyncClient, core_of
from quorate.recipes.keys.names import key_prefix, name_in
from quorate.recipes.state_machines.log import MachineLog
from quorate.store.api import key_layout
from quorate.store.api.errors import Code, Compacted, InvalidArgument
from quorate.store.api.items import Item
from quorate.store.api.values import prefix_end
from quorate.store.etcd import schema
from quorate.store.etcd.schema import Method
from quorate.store.transports.etcd import translation
from quorate.store.transports.etcd.channel import Channel
from quorate.store.transports.etcd.url import EtcdUrl

PAGE_KEYS = 200
"""How many keys are read at once, and then written together."""


class ImportReport(msgspec.Struct):
    """What an import did with each key.

    Attributes:
        revision: The etcd revision at which the keys were read.
        copied: The number of keys that were written.
        unchanged: The number that already existed with the same value.
        leased: The number that were skipped because they are attached to an etcd lease.
        reserved: The number that were skipped because they belong to locks, groups and jobs.
        conflicts: The keys that exist with another value, and were not changed.
        too_large: The keys that were skipped because they or their values exceed the limits.
    """

    revision: int = 0
    copied: int = 0
    unchanged: int = 0
    leased: int = 0
    reserved: int = 0
    conflicts: list[bytes] = []
    too_large: list[bytes] = []


class EtcdImport:
    """One import. It is safe to retry an import that has failed.

    Args:
        source: The etcd cluster.
        target: A client of the store that gets the keys.
        overwrite: Whether to replace keys that exist with another value.
        timeout_s: The timeout for reading one page.

    Attributes:
        report: The work so far.
    """

    def __init__(
        self, source: EtcdUrl, target: AsyncClient, *, overwrite: bool, timeout_s: float
    ) -> None:
        self.report = ImportReport()
        self._source = source
        self._target = target
        self._overwrite = overwrite
        self._timeout_s = timeout_s
        self._objects = defaultdict[str, list[Item]](list)

    async def run(self, prefix: bytes, on_progress: OnProgress = no_progress) -> None:
        """Copy the keys with a prefix. Raises ServiceError."""
        channel = Channel(self._source)
        done = 0
        try:
            async for page in self._pages(channel, prefix):
                on_progress("copying", done, done + page.count)
                copies = map(self._copy, page.kvs)
                for outcome in await asyncio.gather(*copies, return_exceptions=True):
                    if outcome is not None:
                        raise outcome
                done += len(page.kvs)
            for name, items in self._objects.items():
                await self._copy_object(name, items)
        except Compacted:
            raise Compacted(
                f"etcd compacted revision {self.report.revision} during the import"
            ) from None
        finally:
            await channel.close()

    async def _pages(self, channel: Channel, prefix: bytes) -> AsyncIterator[schema.RangeResponse]:
        start = prefix
        while True:
            request = schema.RangeRequest(
                **translation.span(start, prefix_end(prefix)),
                limit=PAGE_KEYS,
                revision=self.report.revision,
            )
            deadline = asyncio.get_running_loop().time() + self._timeout_s
            page = await channel.call(Method.RANGE, request, deadline)
            self.report.revision = self.report.revision or page.header.revision
            yield page
            if not page.more:
                return
            start = page.kvs[-1].key + b"\0"

    async def _copy(self, kv: schema.KeyValue) -> None:
        report = self.report
        if kv.key.startswith(key_layout.OBJECTS_PREFIX):  # these must keep their order
            self._objects[name_in(kv.key)].append(translation.item(kv))
        elif key_layout.is_coordination_key(kv.key):
            report.reserved += 1
        elif kv.lease:
            report.leased += 1
        else:
            try:
                await self._write(kv.key, kv.value)
            except InvalidArgument as error:  # the limits depend on the kind of store
                if error.code is not Code.INVALID_ARGUMENT:
                    raise
                report.too_large.append(kv.key)

    async def _copy_object(self, name: str, items: list[Item]) -> None:
        log = MachineLog(core_of(self._target), name, None)
        if self._overwrite:
            await log.delete()
        if await log.restore(items):
            self.report.copied += len(items)
            return
        existing = await self._target.range(prefix=key_prefix(key_layout.OBJECTS_PREFIX, name))
        if {item[:2] for item in existing} == {item[:2] for item in items}:
            self.report.unchanged += len(items)
        else:
            self.report.conflicts.append(log.head_key)

    async def _write(self, key: bytes, value: bytes) -> None:
        while not await self._target.compare_and_set(key, None, value):
            item = await self._target.get(key)
            if item is None:
                continue  # deleted in the meantime
            if item.value == value:
                self.report.unchanged += 1
                return
            if not self._overwrite:
                self.report.conflicts.append(key)
                return
            # `compare_and_set` would keep the old key's lease, and the imported value would expire.
            await self._target.put(key, value)
            break
        self.report.copied += 1
