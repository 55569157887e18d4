"""Plays sequences to one server, and writes down its answers in a form that can be compared."""

import asyncio
import random
from collections import Counter
from typing import Any

from google.protobuf.message import Message

from campaigns.differential.sequences import (
    LONG_TTLS_S,
    NO_END,
    UNKNOWN_LEASE,
    Fields,
    Granted,
    Now,
    Step,
)
from campaigns.differential.watches import Watches
from quorate.store.etcd import schema
from quorate.store.etcd.grpc import GrpcError, StatusCode
from quorate.store.etcd.schema import Method
from support.server.etcd_wire import GrpcClient
from support.waiting import HANG_S

SILENCE = f"no answer, or not all events, within {HANG_S:.0f} s"
EVERYTHING = {"key": b"\0", "range_end": NO_END}
PROLOGUE = Step(Method.PUT, {"key": b"a"}), Step(Method.COMPACT, {"revision": Now(0)})
"""Hides the history of earlier sequences."""
EPILOGUE = Step(Method.RANGE, EVERYTHING), Step(Method.WATCH, {})
"""Shows the keys, and the last events."""

_IDENTITY = "cluster_id", "member_id", "raft_term"


class Player:
    """A client of one server, or of one cluster through the member that the seed selects.

    Attributes:
        counts: The calls, errors and events so far.
        revision: The revision of the store.
    """

    def __init__(self, clients: list[GrpcClient], *, is_old: bool) -> None:
        self.counts = Counter[str]()
        self._clients = clients
        self._client = clients[0]
        self._is_old = is_old
        self.revision = 0
        self._granted: list[int] = []
        self._leases: set[int] = set()
        self._fleeting: set[int] = set()  # short leases, which may end at any moment

    async def play(self, steps: list[Step], seed: int) -> list[Any]:
        """The answer to each step. The store must be empty, and is empty again afterwards."""
        answers: list[Any] = []
        self._granted = []
        self._client = random.Random(seed).choice(self._clients)
        watches = Watches(self._client, is_old=self._is_old)
        try:
            async with asyncio.timeout(HANG_S):
                await watches.start()
                for step in steps:
                    answers.append(await self._answer(step, watches))  # noqa: PERF401
        except TimeoutError:
            answers.append(SILENCE)
        watches.close()
        await self._clear()
        return answers

    async def skip_to(self, revision: int) -> None:
        """Bring an empty store to a revision, which is at least two ahead."""
        while self.revision < revision - 1:
            await self._call(Method.PUT, {"key": b"a"})
        await self._clear()

    async def _clear(self) -> None:
        await self._call(Method.DELETE_RANGE, EVERYTHING)
        while self._leases:
            await self._call(Method.LEASE_REVOKE, {"ID": self._leases.pop()})

    async def _answer(self, step: Step, watches: Watches) -> list[Any]:
        self.counts["calls"] += 1
        fields = self._resolve(step.fields)
        responses = []
        if step.method is Method.WATCH:
            responses += await watches.request(schema.WatchRequest(**fields), self.revision)
        else:
            if step.method is Method.COMPACT:  # otherwise it would overtake watches, or not
                responses += await watches.settle(self.revision)
            try:
                responses.append(await self._call(step.method, fields))
            except GrpcError as error:
                self.counts["errors"] += 1
                responses.append(str(error))
            else:
                self._note(step.method, fields, responses[-1], watches)
        self.counts["events"] += sum(len(getattr(each, "events", ())) for each in responses)
        return [self._describe(each) for each in responses]

    async def _call(self, method: Method, fields: Fields) -> Any:
        stream_id = self._client.open(method)
        await self._client.send(stream_id, method.request(**fields), end=True)
        reply = await self._client.result(stream_id)
        del self._client.replies[stream_id]
        if reply.status is not StatusCode.OK:
            raise GrpcError(reply.status, reply.text)
        (message,) = reply.messages
        response = method.response.FromString(message)
        self.revision = max(self.revision, response.header.revision)
        return response

    def _note(self, method: Method, fields: Fields, response: Any, watches: Watches) -> None:
        """Learn from a response, and remove the parts that depend on time or have no order."""
        match method:
            case Method.COMPACT:
                watches.compacted = fields["revision"]
            case Method.LEASE_GRANT if response.TTL not in LONG_TTLS_S:
                self._fleeting.add(response.ID)
                response.ID = 0
            case Method.LEASE_GRANT:
                self._leases.add(response.ID)
                if "ID" not in fields:
                    self._granted.append(response.ID)
            case Method.LEASE_REVOKE:
                self._leases.discard(fields["ID"])
            case Method.LEASE_TIME_TO_LIVE:
                response.keys.sort()
                if 0 <= response.grantedTTL - response.TTL <= HANG_S and response.grantedTTL:
                    response.TTL = response.grantedTTL
            case Method.LEASE_LEASES:
                leases = [it for it in response.leases if it.ID not in self._fleeting]
                leases.sort(key=lambda lease: str(self._name(lease.ID)))
                response.CopyFrom(method.response(header=response.header, leases=leases))

    def _resolve(self, value: Any) -> Any:
        """Replace the placeholders in a request."""
        match value:
            case dict():
                return {name: self._resolve(each) for name, each in value.items()}
            case list():
                return [self._resolve(each) for each in value]
            case Now(offset):
                return max(self.revision + offset, 1)
            case Granted(index):
                return self._granted[index] if index < len(self._granted) else UNKNOWN_LEASE
        return value

    def _name(self, lease: int) -> int | Granted:
        return Granted(self._granted.index(lease)) if lease in self._granted else lease

    def _describe(self, value: Any, name: str = "") -> Any:
        """A response as dicts and lists, without the ids that a server chooses."""
        if isinstance(value, Message):
            fields = {field.name: each for field, each in value.ListFields()}
            return {
                name: self._describe(each, name)
                for name, each in fields.items()
                if name not in _IDENTITY
            }
        if isinstance(value, int | bytes | str):
            return self._name(value) if name in ("ID", "lease") else value
        return [self._describe(each) for each in value]
