"""The id of the store in an etcd cluster, on which fencing tokens are based.

etcd's own cluster id is not enough: a cluster that is rebuilt with the same settings gets the same
id, but its revisions start again at 1. So the first client stores an id in a key, and every client
reads that key when it connects.
"""

import secrets
import time
from collections.abc import Callable
from typing import NamedTuple

from quorate.store.api import store_ids
from quorate.store.api.errors import InvalidArgument, PermissionDenied, StoreFull
from quorate.store.config.location import announce_new_store
from quorate.store.etcd import schema
from quorate.store.etcd.schema import CompareResult, CompareTarget, Method
from quorate.store.transports.etcd.channel import Exchange
from quorate.store.transports.native.loss_notice import LossNotice

KEY = b"quorate/store"
"""The key whose value is three hexadecimal numbers: the store id, etcd's cluster id, and the
*initial id*, which the store got when it was created or last restored."""
READ = schema.RequestOp(request_range=schema.RangeRequest(key=KEY))
"""The transaction operation that reads KEY."""


class Seen(NamedTuple):
    """What a client knew of the store when a call began."""

    recoveries: int
    revision: int


class StoreIdentity:
    """The id of the store, as this client last saw it.

    Args:
        name: The name of the store, for messages.

    Attributes:
        store_id: The id; 0 until the first connection, or if the client's user cannot get one.
        id_revision: The revision at which the store got that id.
        is_outdated: Whether the store has lost writes, and the id has not been loaded since.
        revision: The highest revision that this store has reported.
        loss_notice: Rejects one request after each such loss.
    """

    def __init__(self, name: str) -> None:
        self.store_id = 0
        self.id_revision = 0
        self.is_outdated = False
        self.revision = 0
        self.loss_notice = LossNotice("etcd was restored or replaced")
        self._name = name
        self._cluster_id = 0
        self._initial_id = 0
        self._recoveries = 0  # how often the id was loaded after a loss
        self._problem = ""

    def seen(self) -> Seen:
        """Return what `check` needs to know about the beginning of a call."""
        return Seen(self._recoveries, self.revision)

    def observe(self, header: schema.ResponseHeader) -> None:
        """Record the revision in a response, to detect a store that was restored from a backup."""
        self.revision = max(self.revision, header.revision)

    def check(self, header: schema.ResponseHeader, seen: Seen) -> None:
        """Observe the response to a linearizable call, given what was `seen` at its beginning."""
        # A read begins at revision 900, and is resent after a restore to revision 500, which the
        # client has noticed when it reconnected. That response must not count as a second loss.
        if seen.recoveries == self._recoveries:
            # A connection to a proxy outlives a restore of the cluster behind it. A client that
            # loaded the id only when it connects would go on with the old id and the lower
            # revisions, and hand out fencing tokens that earlier holders have already used.
            self._compare(header, seen.revision)
        self.observe(header)

    def _compare(self, header: schema.ResponseHeader, revision: int) -> None:
        """Note a loss if a response is from another cluster, or from before `revision`."""
        if header.revision < revision or self._cluster_id not in (0, header.cluster_id):
            self._note_loss()
        self._cluster_id = header.cluster_id

    def _note_loss(self) -> None:
        if not self.is_outdated:
            self.is_outdated = True
            self.loss_notice.log_loss()
            self.loss_notice.note_loss()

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
        value = self._value(store_id, self._initial_id)
        return schema.Compare(
            result=CompareResult.EQUAL, target=CompareTarget.VALUE, key=KEY, value=value
        )

    def matches(self, store_id: int, found: schema.ResponseOp) -> bool:
        """Whether the response to `READ` shows this id."""
        expected = self._value(store_id, self._initial_id)
        return [kv.value for kv in found.response_range.kvs] == [expected]

    async def load(self, exchange: Exchange) -> None:
        """Read the id. Store a new one if there is none, or the store is a restored copy."""
        try:
            await self.change(exchange, lambda store_id: store_id)
        except (PermissionDenied, InvalidArgument, StoreFull) as error:
            self.store_id = 0  # keys and watches work without it
            self._problem = str(error)
            if self.is_outdated:  # forget the former store, or each call would report the loss
                self.revision = self._initial_id = 0
        self._recoveries += self.is_outdated
        self.is_outdated = False

    async def change(self, exchange: Exchange, function: Callable[[int], int]) -> None:
        """Apply an idempotent function to the stored id, by compare-and-set."""
        while True:
            # Several members may be asked at once. A response proves a loss only of what the
            # client had seen before it sent the request.
            seen, seen_id = self.revision, self._initial_id
            found = await exchange(Method.RANGE, READ.request_range)
            header = found.header
            stored, cluster_id, initial_id = _parse(found.kvs[0].value if found.kvs else b"")
            self._compare(header, seen)
            # While this client is idle, etcd loses its volume, and other clients write until the
            # revision is higher than before. Only the key shows that loss. The store id would not
            # do, because `quorate raise-tokens` changes it although nothing is lost.
            if seen_id not in (0, initial_id):
                self._note_loss()
            # A restored snapshot still contains the old id, but its revisions are lower. Suppose
            # that a holder got a token at revision 900, and etcd is then restored to revision 500.
            # With the same id, the next holder would get a lower token, and resources would reject
            # it while still accepting the old holder. So a changed cluster id, or a revision below
            # one that this client has seen, gives the store a new id with higher tokens.
            went_back = stored == self.store_id and header.revision < seen
            is_valid = stored and cluster_id == header.cluster_id and not went_back
            if not is_valid:
                initial_id = _successor(stored, header.revision)
            wanted = function(stored if is_valid else initial_id)
            if wanted == stored:
                self.store_id = stored
                self.id_revision = found.kvs[0].mod_revision
                self.revision = header.revision
                self._initial_id = initial_id
                return
            replacement = _replacement(found, self._value(wanted, initial_id))
            if (await exchange(Method.TXN, replacement)).succeeded and not stored:
                announce_new_store(self._name)

    def _value(self, store_id: int, initial_id: int) -> bytes:
        return b"%x %x %x" % (store_id, self._cluster_id, initial_id)


def _replacement(found: schema.RangeResponse, value: bytes) -> schema.TxnRequest:
    """Return the transaction that puts KEY, unless KEY has changed since it was `found`."""
    unchanged = schema.Compare(
        result=CompareResult.EQUAL,
        target=CompareTarget.MOD,
        key=KEY,
        mod_revision=found.kvs[0].mod_revision if found.kvs else 0,
    )
    put = schema.PutRequest(key=KEY, value=value)
    return schema.TxnRequest(compare=[unchanged], success=[schema.RequestOp(request_put=put)])


def _parse(value: bytes) -> tuple[int, int, int]:
    try:
        store_id, cluster_id, initial_id = (int(part, 16) for part in value.split())
    except ValueError:
        return 0, 0, 0
    return store_id, cluster_id, initial_id


def _successor(store_id: int, revision: int) -> int:
    """Return an id whose tokens start at the current time, and exceed those of `store_id`."""
    origin = store_ids.new_id(int(1000 * time.time()), secrets.randbits(store_ids.RANDOM_BITS))
    return store_ids.id_of_copy(store_id, revision, origin)
