"""The watches of a sequence, and barriers that make their responses independent of timing."""

from collections import defaultdict
from collections.abc import Callable
from dataclasses import dataclass
from functools import partial
from typing import Any

from campaigns.differential.sequences import NO_END
from quorate.store.etcd import schema
from quorate.store.etcd.schema import EventType, FilterType, Method
from support.server.etcd_wire import GrpcClient

NO_WATCH = -1
PROBE_ID = 1


class _Stream:
    """A stream of watches, whose responses are sorted as they arrive.

    Attributes:
        answers: The responses to requests that create and cancel, in order.
        news: By the id of a watch, its events one by one, and any other response.
    """

    def __init__(self, client: GrpcClient) -> None:
        self._client = client
        self._id = client.open(Method.WATCH)
        self.answers: list[Any] = []
        self.news: dict[int, list[Any]] = defaultdict(list)

    async def send(self, request: Any) -> None:
        await self._client.send(self._id, request)

    async def create(self, request: Any) -> Any:
        count = len(self.answers)
        await self.send(schema.WatchRequest(create_request=request))
        await self.until(lambda: any(answer.created for answer in self.answers[count:]))
        return self.answers[-1]

    async def flush(self) -> None:
        """Wait until the server has handled all requests, including those without an answer."""
        await self.create(schema.WatchCreateRequest(key=b"b", range_end=b"a"))
        self.answers.pop()

    async def until(self, condition: Callable[[], object]) -> None:
        reply = self._client.replies[self._id]
        while True:
            while reply.messages:
                self._sort(schema.WatchResponse.FromString(reply.messages.pop(0)))
            if condition():
                return
            assert reply.status is None, f"the stream of watches has ended: {reply}"
            assert await self._client.read()

    def _sort(self, response: Any) -> None:
        if response.created or (response.canceled and not response.compact_revision):
            self.answers.append(response)
        elif response.events:
            self.news[response.watch_id] += response.events
        else:
            self.news[response.watch_id].append(response)

    def close(self) -> None:
        self._client.h2.reset_stream(self._id)


@dataclass
class _Watch:
    """A watch that was created, with the first revision that concerns it."""

    id: int
    request: Any
    first: int
    is_too_late: bool
    news: list[Any]
    taken: int = 0

    def has_seen(self, events: list[Any]) -> bool:
        if self.is_too_late:
            return bool(self.news)
        return _reached(self.news) >= _reached(list(filter(self._wants, events)))

    def _wants(self, event: Any) -> bool:
        start = self.request.key or b"\0"
        end = self.request.range_end or start + b"\0"
        is_inside = start <= event.kv.key and (end == NO_END or event.kv.key < end)
        hidden_by = FilterType.NODELETE if event.type == EventType.DELETE else FilterType.NOPUT
        is_hidden = hidden_by in self.request.filters
        return is_inside and not is_hidden and event.kv.mod_revision >= self.first

    def take(self) -> list[Any]:
        news = self.news[self.taken :]
        self.taken = len(self.news)
        events = [each for each in news if isinstance(each, schema.Event)]
        others = [each for each in news if not isinstance(each, schema.Event)]
        if events:
            return [schema.WatchResponse(watch_id=self.id, events=events), *others]
        return others


class Watches:
    """The stream that a sequence uses, and a second one with a witness: a watch of all keys.

    The witness has an event for each revision, so it is known when it is up to date. Its events
    then say how long to wait for each of the other watches. They do not say what is right: the
    other server does.

    Attributes:
        compacted: The revision of the last compaction.
    """

    def __init__(self, client: GrpcClient, *, is_old: bool) -> None:
        self.compacted = 0
        self._is_old = is_old
        self._stream = _Stream(client)
        self._witness = _Stream(client)
        self._open: dict[int, _Watch] = {}
        self._may_lag = False

    async def start(self) -> None:
        """Create the witness."""
        everything = schema.WatchCreateRequest(key=b"\0", range_end=NO_END)
        await self._witness.create(everything)

    def close(self) -> None:
        """End both streams."""
        self._stream.close()
        self._witness.close()

    async def request(self, request: Any, revision: int) -> list[Any]:
        """Send a request while the store is at a revision, and return what has arrived."""
        if request.HasField("create_request"):
            await self._create(request.create_request, revision)
            return self._take_answers()
        news = await self.settle(revision)
        if request.HasField("progress_request"):
            news += await self._ask_for_progress(request, revision)
        else:
            await self._send(request)
        return news + self._take_answers()

    async def _create(self, request: Any, revision: int) -> None:
        if request.start_revision == self.compacted and await self._is_thinned_out(revision):
            request.start_revision += 1
        answer = await self._stream.create(request)
        if answer.canceled:
            return
        id = answer.watch_id
        first = request.start_revision or revision + 1
        self._open[id] = _Watch(id, request, first, first < self.compacted, self._stream.news[id])
        self._may_lag |= first <= revision

    async def _is_thinned_out(self, revision: int) -> bool:
        """Whether etcd, at some time, drops events of the compacted revision: all but the last of
        each key, and in 3.4 also deletes."""
        events = [it for it in await self._events(revision) if it.kv.mod_revision == self.compacted]
        if self._is_old and any(event.type == EventType.DELETE for event in events):
            return True
        return len({event.kv.key for event in events}) < len(events)

    async def _send(self, request: Any) -> None:
        await self._stream.send(request)
        await self._stream.flush()
        id = request.cancel_request.watch_id
        if request.HasField("cancel_request") and (watch := self._open.pop(id, None)):
            self._stream.answers += watch.take()
            watch.news.clear()

    async def _ask_for_progress(self, request: Any, revision: int) -> list[Any]:
        # In etcd, a watch that compaction has ended prevents all answers until it is cancelled.
        for id in [id for id, watch in self._open.items() if watch.is_too_late]:
            await self._send(schema.WatchRequest(cancel_request={"watch_id": id}))
        await self._send(request)
        starts = [watch.request.start_revision for watch in self._open.values()]
        if starts and max(starts) <= revision:
            await self._stream.until(lambda: self._stream.news[NO_WATCH])
        return self._stream.news.pop(NO_WATCH, [])

    def _take_answers(self) -> list[Any]:
        answers = self._stream.answers
        self._stream.answers = []
        return answers

    async def settle(self, revision: int) -> list[Any]:
        """Wait until all watches have reached a revision, and return their new responses. All
        events of a watch are put into one, because servers group them as they like."""
        if self._may_lag:
            await self._wait_for_laggards()
        events = await self._events(revision) if self._open else []
        for watch in self._open.values():
            await self._stream.until(partial(watch.has_seen, events))
        responses = [each for _, watch in sorted(self._open.items()) for each in watch.take()]
        return responses + self._take_strays()

    def _take_strays(self) -> list[Any]:
        """The responses about watches that do not exist, and unexpected reports of progress."""
        news = self._stream.news
        return [each for id in sorted(news.keys() - self._open.keys()) for each in news.pop(id)]

    async def _wait_for_laggards(self) -> None:
        """etcd serves all watches of the past together, ten times a second. Until then, it would
        ignore a request for progress, and a compaction could overtake them. A further one, which
        begins too early, is cancelled in the same round or a later one."""
        probe = schema.WatchCreateRequest(key=b"a", start_revision=1, watch_id=PROBE_ID)
        await self._witness.create(probe)
        await self._witness.until(lambda: self._witness.news.pop(PROBE_ID, None))
        await self._witness.send(schema.WatchRequest(cancel_request={"watch_id": PROBE_ID}))
        self._may_lag = False

    async def _events(self, revision: int) -> list[Any]:
        events = self._witness.news[0]
        await self._witness.until(lambda: _reached(events) >= revision)
        return events


def _reached(news: list[Any]) -> int:
    return max((it.kv.mod_revision for it in news if isinstance(it, schema.Event)), default=0)
