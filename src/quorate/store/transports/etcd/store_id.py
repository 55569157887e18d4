"""The id of the store in an etcd cluster, on which fencing tokens are based.

etcd's own cluster id is not enough: a cluster that is rebuilt with the same settings gets the same
id, but its revisions start again at 1. So the first client stores an id in a key, and every client
reads that key when it connects.
"""

from __future__ import annotations

import logging
import secrets
import time
from collections.abc import Callable

from quorate.store.api import store_ids
from quorate.store.api.errors import InvalidArgument, PermissionDenied, StoreFull
from quorate.store.etcd import schema
from quorate.store.etcd.schema import CompareResult, CompareTarget, Method
from quorate.store.transports.etcd.channel import Exchange

log = logging.getLogger("quorate")

KEY = b"quorate/store"
"""The key whose value is the store id and etcd's cluster id, in hexadecimal."""
READ = schema.RequestOp(request_range=schema.RangeRequest(key=KEY))
"""The transaction operation that reads KEY."""


class StoreIdentity:
    """The id of the store, as this client last saw it.

    Attributes:
        store_id: The id; 0 until the first connection, or if the client's user cannot get one.
        is_outdated: Whether a response has shown that the id must be loaded again.
        revision: The highest revision that this store has reported.
    """

    def __init__(self) -> None:
        self.store_id = 0
        self.is_outdated = False
        self.revision = 0
        self._cluster_id = 0
        self._problem = ""

    def observe(self, header: schema.ResponseHeader) -> None:
        """Record the revision in a response, to detect a store that was restored from a backup."""
        self.revision = max(self.revision, header.revision)

    def check(self, header: schema.ResponseHeader, seen: int) -> None:
        """Observe the response to a linearizable call that was sent when `revision` was `seen`."""
        # A connection to a proxy outlives a restore of the cluster behind it. A client that loaded
        # the id only when it connects would go on with the old id and the lower revisions, and
        # hand out fencing tokens that earlier holders have already used.
        if self.store_id and (header.revision < seen or header.cluster_id != self._cluster_id):
            self.is_outdated = True
        self.observe(header)

    def require(self) -> int:
        """Return the id. Raises PermissionDenied if the client could not obtain one."""
        if not self.store_id:
            raise PermissionDenied(
                f"locks, groups and jobs on etcd require the key {KEY.decode()}, which this client "
                f"cannot read or create: {self._problem}"
            )
        return self.store_id

    def guard(self, store_id: int) -> schema.Compare:
        """Return a comparison that holds if the store has this id."""
        value = self._value(store_id)
        return schema.Compare(
            result=CompareResult.EQUAL, target=CompareTarget.VALUE, key=KEY, value=value
        )

    def matches(self, store_id: int, found: schema.ResponseOp) -> bool:
        """Whether the response to `READ` shows this id."""
        return [kv.value for kv in found.response_range.kvs] == [self._value(store_id)]

    async def load(self, exchange: Exchange) -> None:
        """Read the id. Store a new one if there is none, or the store is a restored copy."""
        try:
            await self.change(exchange, lambda store_id: store_id)
        except (PermissionDenied, InvalidArgument, StoreFull) as error:
            self.store_id = 0  # keys and watches work without it
            self._problem = str(error)
        self.is_outdated = False

    async def change(self, exchange: Exchange, function: Callable[[int], int]) -> None:
        """Apply an idempotent function to the stored id, by compare-and-set."""
        while True:
            seen = self.revision
            found = await exchange(Method.RANGE, READ.request_range)
            header = found.header
            self._cluster_id = header.cluster_id
            stored, cluster_id = _parse(found.kvs[0].value if found.kvs else b"")
            # A restored snapshot still contains the old id, but its revisions are lower. Suppose
            # that a holder got a token at revision 900, and etcd is then restored to revision 500.
            # With the same id, the next holder would get a lower token, and resources would reject
            # it while still accepting the old holder. So a changed cluster id, or a revision below
            # one that this client has seen, gives the store a new id with higher tokens.
            went_back = stored == self.store_id and header.revision < seen
            is_valid = stored and cluster_id == header.cluster_id and not went_back
            wanted = function(stored if is_valid else _successor(stored, header.revision))
            if wanted == stored:
                self.store_id = stored
                self.revision = header.revision
                return
            replaced = await exchange(Method.TXN, self._replacement(found, wanted))
            if replaced.succeeded and not stored:
                log.info("created a new store in etcd, which had no key %s", KEY.decode())

    def _replacement(self, found: schema.RangeResponse, store_id: int) -> schema.TxnRequest:
        unchanged = schema.Compare(
            result=CompareResult.EQUAL,
            target=CompareTarget.MOD,
            key=KEY,
            mod_revision=found.kvs[0].mod_revision if found.kvs else 0,
        )
        put = schema.PutRequest(key=KEY, value=self._value(store_id))
        return schema.TxnRequest(compare=[unchanged], success=[schema.RequestOp(request_put=put)])

    def _value(self, store_id: int) -> bytes:
        return b"%x %x" % (store_id, self._cluster_id)


def _parse(value: bytes) -> tuple[int, int]:
    try:
        store_id, cluster_id = (int(part, 16) for part in value.split())
    except ValueError:
        return 0, 0
    return store_id, cluster_id


def _successor(store_id: int, revision: int) -> int:
    """Return an id whose tokens start at the current time, and exceed those of `store_id`."""
    origin = store_ids.new_id(int(1000 * time.time()), secrets.randbits(store_ids.RANDOM_BITS))
    return store_ids.id_of_copy(store_id, revision, origin)
