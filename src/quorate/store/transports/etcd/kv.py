"""Reads and transactions on etcd."""

from typing import Any

from msgspec.structs import replace

from quorate.store.api import messages, store_ids
from quorate.store.api.errors import Code, error_for
from quorate.store.api.items import Item
from quorate.store.api.results import RangeResult
from quorate.store.etcd import schema
from quorate.store.etcd.schema import Method
from quorate.store.transports.etcd import store_id as identity
from quorate.store.transports.etcd import translation
from quorate.store.transports.etcd.channel import Channel, Exchange, changes_keys
from quorate.store.transports.etcd.store_id import StoreIdentity
from quorate.store.transports.etcd.url import EtcdUrl

PAGE_KEYS = 1000
"""The maximum number of items in a page. etcd cannot limit a page by bytes."""


class EtcdKeys:
    """The keys of one cluster, and the identity of the store that they are in.

    A method that is called with `reports_loss` raises WritesLost if the program has yet to be told
    that etcd was restored or replaced. Only the program's own requests may pass that option.

    Attributes:
        identity: The id of the store.
        channel: The way to the cluster.
    """

    def __init__(self, url: EtcdUrl, store: StoreIdentity) -> None:
        self.identity = store
        self.channel = Channel(url, self._greet, detects_proxy=True)

    async def _greet(self, exchange: Exchange) -> None:
        before = self.identity.store_id
        await self.identity.load(exchange)
        if self.identity.store_id != before:
            self.channel.reconnect()  # so that watches on a draining connection notice

    async def call(
        self,
        method: Method,
        request: Any,
        deadline: float,
        *,
        is_repeatable: bool = True,
        is_urgent: bool = False,
        reports_loss: bool = False,
    ) -> Any:
        """Send a request and return the response; see `Channel.call`."""
        # A call may begin before etcd is restored, and be sent or resent afterwards. The client
        # learns of the loss only when it connects again, so each attempt needs its own check.
        report_loss = self.identity.loss_notice.raise_if_due if reports_loss else None
        seen = self.identity.seen()
        response = await self.channel.call(
            method,
            request,
            deadline,
            is_repeatable=is_repeatable,
            is_urgent=is_urgent,
            before_sending=report_loss,
        )
        if method in (Method.RANGE, Method.TXN):
            self.identity.check(response.header, seen)
            if self.identity.is_outdated:
                self.channel.reconnect()  # a new connection reloads the id
        # Behind a proxy, this response may be the first sign of the loss. The result of a read is
        # then withheld. A write has taken effect, so the error is left for the next call.
        if report_loss is not None and is_repeatable:
            report_loss()
        return response

    async def get(self, key: bytes, deadline: float, *, reports_loss: bool = False) -> Item | None:
        """Read a key."""
        request = schema.RangeRequest(**translation.span(key, None))
        found = await self.call(Method.RANGE, request, deadline, reports_loss=reports_loss)
        return translation.item(found.kvs[0]) if found.kvs else None

    async def page(
        self, query: messages.Range, deadline: float, *, reports_loss: bool = False
    ) -> RangeResult:
        """Read one page of a range."""
        query = replace(query, limit=min(query.limit or PAGE_KEYS, PAGE_KEYS))
        request = translation.range_request(query)
        found = await self.call(Method.RANGE, request, deadline, reports_loss=reports_loss)
        return translation.range_result(query, found, found.header.revision, self.identity.store_id)

    async def transact(
        self,
        txn: schema.TxnRequest,
        store_id: int,
        deadline: float,
        *,
        is_repeatable: bool = False,
        reports_loss: bool = False,
    ) -> schema.TxnResponse:
        """Run a transaction in the store with this id (0: any store). Raises WrongStore.

        The result may have more responses than the branch that ran had operations.
        """
        is_repeatable = is_repeatable or not changes_keys(txn)
        if not store_id:
            request = _linearizable(txn)
            return await self._run(request, deadline, is_repeatable, reports_loss)

        await self.channel.connect(deadline)  # the guard needs the id of the cluster
        guard = self.identity.guard(store_id)
        # The id is checked inside the transaction, and its failure branch must not write to the
        # wrong store either, so a branch that writes is nested under the same guard. Nest no more
        # than that: older versions of etcd do not check permissions in nested operations.
        is_nested = not all(step.HasField("request_range") for step in txn.failure)
        failure = list(txn.failure)
        if is_nested:
            inner = schema.TxnRequest(compare=[guard], success=failure)
            failure = [schema.RequestOp(request_txn=inner)]
        request = schema.TxnRequest(
            compare=[*txn.compare, guard], success=txn.success, failure=[*failure, identity.READ]
        )
        response = await self._run(request, deadline, is_repeatable, reports_loss)
        is_expected = response.succeeded or self.identity.matches(store_id, response.responses[-1])
        if is_expected != (store_id == self.identity.store_id):
            self.channel.reconnect()  # a new connection reloads the id
        if not is_expected:
            raise error_for(Code.WRONG_STORE)
        if is_nested and not response.succeeded:
            steps = response.responses[0].response_txn.responses
            return schema.TxnResponse(header=response.header, succeeded=False, responses=steps)
        return response

    async def _run(
        self, txn: schema.TxnRequest, deadline: float, is_repeatable: bool, reports_loss: bool
    ) -> schema.TxnResponse:
        response: schema.TxnResponse = await self.call(
            Method.TXN, txn, deadline, is_repeatable=is_repeatable, reports_loss=reports_loss
        )
        return response

    async def raise_tokens(self, above: int, deadline: float) -> None:
        """Give the store an id whose fencing tokens are greater than `above`."""
        await self.identity.change(
            lambda method, request: self.call(method, request, deadline),
            lambda store_id: store_ids.id_above(store_id, above),
        )
        self.channel.reconnect()  # so that watches notice


def _linearizable(txn: schema.TxnRequest) -> schema.TxnRequest:
    """Add a read to a transaction that has only comparisons.

    Otherwise a member evaluates them locally without a quorum, possibly on stale data.
    """
    if txn.success or txn.failure or not txn.compare:
        return txn
    read = schema.RangeRequest(key=txn.compare[0].key, count_only=True)
    return schema.TxnRequest(compare=txn.compare, failure=[schema.RequestOp(request_range=read)])
