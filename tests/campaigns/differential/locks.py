"""Random sequences of calls of the Lock and Election services, and the player that sends them.

These calls may wait for each other, so the player tracks the queues. That tells it only which
responses to wait for before the next step; what they say is compared with etcd's.
"""

from __future__ import annotations

import random
from collections import Counter, defaultdict
from dataclasses import dataclass, field
from typing import Any

from campaigns.differential.sequences import STEPS, UNKNOWN_LEASE, Fields, Step
from quorate.store.etcd.grpc import StatusCode
from quorate.store.etcd.schema import Method
from support.server.etcd_locks import go_campaign, go_lock, newest_key, oldest_key
from support.server.etcd_wire import GrpcClient

NAMES = b"l", b"m/\xff"
GO_NAME = b"go"
"""The name for the requests of Go's recipes, which see other keys than in etcd if they meet the
services."""
LEASES = 11, 12, 13, -14
VALUES = b"", b"1", b"\xff"


def sequence(seed: int) -> list[Step]:
    """The steps of a seed. A candidate is named by its lock and lease, and not by its key."""
    draw = random.Random(seed)
    names = NAMES[: draw.choice((1, 1, 2))]

    def lease() -> int:
        return UNKNOWN_LEASE if draw.random() < 0.03 else draw.choice(LEASES)

    def name() -> Fields:
        return {"name": draw.choice(names)}

    def who() -> Fields:
        return name() | {"lease": lease()}

    def leader() -> Fields:
        return {} if draw.random() < 0.03 else who() | {"is_stale": draw.random() < 0.1}

    def value() -> Fields:
        return {"value": draw.choice(VALUES)}

    kinds = [
        (6, Method.LOCK, who),
        (4, Method.UNLOCK, who),
        (6, Method.CAMPAIGN, lambda: who() | value()),
        (4, Method.PROCLAIM, lambda: leader() | value()),
        (3, Method.RESIGN, leader),
        (3, Method.LEADER, name),
        (1, Method.OBSERVE, name),
        (1, Method.LEASE_REVOKE, lambda: {"ID": lease()}),
        (1, Method.LEASE_KEEP_ALIVE, lambda: {"ID": lease()}),
        (2, Method.TXN, lambda: draw.choice((go_lock, go_campaign))(GO_NAME, lease())),
        (1, Method.DELETE_RANGE, lambda: {"key": b"%s/%x" % (GO_NAME, lease())}),
        (1, Method.RANGE, lambda: oldest_key(GO_NAME)),
        (1, Method.RANGE, lambda: newest_key(GO_NAME, draw.randrange(-3, 1))),
    ]
    weights = [weight * draw.choice((0.3, 1, 1, 3)) for weight, _, _ in kinds]
    steps = [Step(Method.LEASE_GRANT, {"ID": id, "TTL": 3_600}) for id in LEASES]
    chosen = draw.choices(kinds, weights, k=STEPS)
    return steps + [Step(method, fields()) for _, method, fields in chosen]


@dataclass
class _Candidate:
    lease: int
    value: bytes
    waiting: list[tuple[int, Method]] = field(default_factory=list)  # streams without a response
    key: bytes = b""
    revision: int = 0


class LockPlayer:
    """Plays one sequence on a connection.

    Attributes:
        revision: The revision of the store.
    """

    def __init__(self, client: GrpcClient, revision: int, counts: Counter[str]) -> None:
        self.revision = revision
        self._client = client
        self._counts = counts
        self._live: set[int] = set()
        self._queues = defaultdict[bytes, list[_Candidate]](list)
        self._former: dict[tuple[bytes, int], _Candidate] = {}
        self._observers: dict[bytes, int] = {}
        self._abandoned: list[int] = []

    async def close(self) -> None:
        """Remove all leases and their keys, and end all calls."""
        streams = [*self._abandoned, *self._observers.values()]
        for queue in self._queues.values():
            streams += (stream for candidate in queue for stream, _ in candidate.waiting)
        for lease in sorted(self._live):
            await self._call(Method.LEASE_REVOKE, {"ID": lease})
        for stream in streams:
            if self._client.replies[stream].status is None:
                self._client.h2.reset_stream(stream)

    async def answer(self, step: Step) -> list[Any]:
        """The response to a step, and those of the waiting calls and observers that it affects."""
        leaders = {name: self._leader(name) for name in NAMES}
        before = self.revision
        answers = await self._perform(step.method, step.fields)
        for name in NAMES:
            queue = self._queues[name]
            while queue and queue[0].waiting:
                stream, method = queue[0].waiting.pop(0)
                answers.append(await self._acquired(queue[0], stream, method))
            is_proclaimed = step.method is Method.PROCLAIM and self.revision > before
            is_proclaimed = is_proclaimed and step.fields["name"] == name
            if (
                name in self._observers
                and queue
                and (leaders[name] != self._leader(name) or is_proclaimed)
            ):
                answers.append(await self._observed(name))
        if answers:  # otherwise the step was skipped
            self._counts["calls"] += 1
            self._counts[f"{step.method.name.lower()} calls in lock sequences"] += 1
        return answers

    def _leader(self, name: bytes) -> tuple[int, bytes] | None:
        return next(((it.lease, it.value) for it in self._queues[name]), None)

    async def _perform(self, method: Method, fields: Fields) -> list[Any]:
        match method:
            case Method.LOCK | Method.CAMPAIGN if fields["lease"] in self._live:
                return await self._join(method, fields)
            case Method.UNLOCK | Method.RESIGN | Method.PROCLAIM:
                return await self._use_key(method, fields)
            case Method.OBSERVE:
                name = fields["name"]
                # Without a leader, nothing would show when the server has begun to observe.
                if name in self._observers or not self._queues[name]:
                    return []
                self._observers[name] = await self._open(method, fields)
                return [await self._observed(name)]
            case Method.RANGE if "max_create_revision" in fields:
                newest = self.revision + fields["max_create_revision"]
                fields = fields | {"max_create_revision": max(newest, 1)}
            case Method.COMPACT:
                fields = {"revision": self.revision}
            case Method.LEASE_GRANT:
                self._live.add(fields["ID"])
            case Method.LEASE_REVOKE:
                self._live.discard(fields["ID"])
                for name in NAMES:
                    self._leave(name, fields["ID"])
        return [self._describe(await self._call(method, fields))]

    async def _join(self, method: Method, fields: Fields) -> list[Any]:
        queue = self._queues[fields["name"]]
        candidate = self._find(fields["name"], fields["lease"])
        if candidate is None:
            candidate = _Candidate(fields["lease"], b"")
            queue.append(candidate)
        elif candidate.waiting:  # nothing would show when the server has received the retry
            return []
        is_new = not candidate.key
        candidate.value = fields.get("value", candidate.value)
        before = self.revision
        candidate.waiting.append((await self._open(method, fields), method))
        if is_new and candidate is not queue[0]:
            self._counts["waits for a lock"] += 1
            while self.revision == before:
                await self._call(Method.RANGE, {"key": b"a"})
            stream, _ = candidate.waiting[0]
            return [self._client.replies[stream].status]  # None, unless it has jumped the queue
        return []

    async def _acquired(self, candidate: _Candidate, stream: int, method: Method) -> Any:
        response = await self._result(stream, method)
        if not isinstance(response, str):
            if method is Method.LOCK:
                candidate.key = response.key
                found = await self._call(Method.RANGE, {"key": response.key})
                candidate.revision = found.kvs[0].create_revision
            else:
                candidate.key = response.leader.key
                candidate.revision = response.leader.rev
                await self._call(Method.RANGE, {"key": b"a"})  # its header omits a new value
        return self._describe(response)

    async def _use_key(self, method: Method, fields: Fields) -> list[Any]:
        request = {name: fields[name] for name in ("value",) if name in fields}
        if "name" in fields:
            name, lease = fields["name"], fields["lease"]
            current = self._find(name, lease)
            candidate = current or self._former.get((name, lease))
            if candidate is None or not candidate.key:  # only a holder learns its key
                return []
            is_stale = fields.get("is_stale", False)
            if method is Method.UNLOCK:
                request["key"] = candidate.key
            else:
                revision = candidate.revision - is_stale
                request["leader"] = {"name": name, "key": candidate.key, "rev": revision}
                request["leader"]["lease"] = lease
            if current is not None and not is_stale:
                if method is Method.PROCLAIM:
                    current.value = fields["value"]
                else:
                    self._leave(name, lease)
        return [self._describe(await self._call(method, request))]

    def _find(self, name: bytes, lease: int) -> _Candidate | None:
        return next((it for it in self._queues[name] if it.lease == lease), None)

    def _leave(self, name: bytes, lease: int) -> None:
        if (candidate := self._find(name, lease)) is not None:
            self._queues[name].remove(candidate)
            self._former[name, lease] = candidate
            # etcd responds only when the keys ahead are gone, and to Campaign with success.
            self._abandoned += (stream for stream, _ in candidate.waiting)

    async def _observed(self, name: bytes) -> Any:
        reply = self._client.replies[self._observers[name]]
        while not reply.messages and reply.status is None:
            assert await self._client.read()
        self._counts["observed leaders"] += 1
        if not reply.messages:
            return f"{reply.status}: {reply.text}"
        return self._describe(Method.OBSERVE.response.FromString(reply.messages.pop(0)))

    async def _open(self, method: Method, fields: Fields) -> int:
        stream = self._client.open(method)
        await self._client.send(stream, method.request(**fields), end=True)
        return stream

    async def _call(self, method: Method, fields: Fields) -> Any:
        return await self._result(await self._open(method, fields), method)

    async def _result(self, stream: int, method: Method) -> Any:
        """The response on a stream, or the text of its error."""
        reply = await self._client.result(stream)
        del self._client.replies[stream]
        if reply.status is not StatusCode.OK:
            self._counts["errors"] += 1
            return f"{reply.status.name}: {reply.text}"
        response = method.response.FromString(reply.messages[0])
        self.revision = max(self.revision, response.header.revision)
        return response

    def _describe(self, value: Any, name: str = "") -> Any:
        """A response as dicts and lists, without the ids of servers and the services' keys."""
        if hasattr(value, "ListFields"):
            return {
                each.name: self._describe(part, each.name)
                for each, part in value.ListFields()
                if each.name not in ("cluster_id", "member_id", "raft_term")
            }
        if name == "key" and not value.startswith(GO_NAME):
            return "a key"
        if isinstance(value, int | bytes | str):
            return value
        return [self._describe(each) for each in value]
