"""The watches of a client of a Byzantine cluster.

A watch begins with an ordered request, which gives it an agreed revision to start from. Then each
replica tells its changes over a feed, and a Tally compares them. Only an ordered answer ends a
watch: a replica that refuses may be lying, or merely behind.
"""

from __future__ import annotations

import asyncio
import secrets
from collections import deque
from collections.abc import Callable
from itertools import count
from typing import Any

import msgspec
from msgspec.structs import replace

from quorate._util.decoding import DECODE_ERRORS
from quorate.errors import BadMessage
from quorate.kernel import Message, NodeId
from quorate.protocols.pbft.messages import Group
from quorate.service.api import messages
from quorate.service.api.errors import Code
from quorate.service.api.pbft.watch_messages import (
    PUSH_BYTES,
    WINDOW_BYTES,
    FeedLost,
    Push,
    Received,
    Subscribe,
)
from quorate.service.client.rpc.pbft.watch_quorum import Account, WatchQuorum

CHECK_S = 1.0
"""How often a client that watches looks for lost messages, and asks again where it was refused."""
UNCONFIRMED_BYTES_MAX = 32 << 20
"""The most memory for the events that one replica has told, and too few others. Beyond it, they are
dropped, and the replica is asked again later."""

_Item = tuple[bytes, int, int, int, int] | None
_Events = list[tuple[bytes, _Item, int, _Item]]
_frames = msgspec.msgpack.Decoder(messages.Changes | messages.Progress | messages.ErrorResponse)


class _Feed:
    """The client's end of the stream from one replica; see `api.pbft.feeds`."""

    def __init__(self, replica: NodeId, tell: Callable[[NodeId, Message], None]) -> None:
        self.replica = replica
        self.id = int.from_bytes(secrets.token_bytes(7))
        self.opened_at = asyncio.get_running_loop().time()
        self.unconfirmed_bytes = 0
        self._tell = tell
        self._requests = 0
        self._offset = 0
        self._acknowledged = 0
        self._reader = messages.FrameReader()

    def send(self, request: messages.Watch | messages.Unwatch, snapshot: bool = False) -> None:
        self._tell(self.replica, Subscribe(self.id, self._requests, request, snapshot))
        self._requests += 1

    def acknowledge(self) -> None:
        self._acknowledged = self._offset
        self._tell(self.replica, Received(self.id, self._requests, self._offset))

    def ask_for_more(self) -> None:
        """Keep the replica sending, unless it is far ahead. Then it gets one window for each check,
        because the others may be just as far ahead with other watches."""
        is_ahead = self.unconfirmed_bytes > UNCONFIRMED_BYTES_MAX // 4
        if self._offset - self._acknowledged > WINDOW_BYTES // 2 and not is_ahead:
            self.acknowledge()

    def read(self, push: Push) -> list[Any]:
        """The frames that a push completes. Raises BadMessage after a gap, or if one is invalid."""
        if push.offset != self._offset:
            raise BadMessage("a gap in a feed")
        if len(push.data) > PUSH_BYTES:  # all its frames would be in memory at once
            raise BadMessage("a push that is too long")
        self._offset += len(push.data)
        try:
            return [_decode(body) for body in self._reader.feed(push.data)]
        except DECODE_ERRORS as error:
            raise BadMessage("an invalid frame in a feed") from error


def _decode(body: bytes) -> Any:
    frame = _frames.decode(body)
    if type(frame) is messages.Changes and frame.events:
        return replace(frame, events=msgspec.convert(frame.events, _Events))
    return frame


class QuorumWatches:
    """The watches on one link, which look to the client as if one correct leader served them.

    Args:
        group: The replicas.
        order: Has all replicas execute a request. Its answer must go to `on_answer`.
        tell: Sends a message to one replica.
        deliver: Passes a message on to the client.
    """

    def __init__(
        self,
        group: Group,
        order: Callable[[messages.Watch], None],
        tell: Callable[[NodeId, Message], None],
        deliver: Callable[[Any], None],
    ) -> None:
        self._group = group
        self._order = order
        self._tell = tell
        self._deliver = deliver
        # Each request gets a new id for the replicas. The client reuses its own id when it restarts
        # a watch, while pages for the earlier request may still be on their way.
        self._new_ids = count(1)
        self._ids: dict[int, int] = {}  # by the client's id
        self._requests: dict[int, messages.Watch] = {}
        self._awaiting_order: set[int] = set()  # the watches whose request is being ordered
        self._tallies: dict[int, WatchQuorum] = {}  # those that were admitted
        self._feeds: dict[NodeId, _Feed] = {}
        self._answers: deque[messages.ReadResponse] = deque()  # that wait for the watches
        self._timer: asyncio.TimerHandle | None = None

    def __bool__(self) -> bool:
        return bool(self._ids)

    @property
    def unconfirmed_bytes(self) -> int:
        """About the memory of the events that too few replicas have told."""
        return sum(feed.unconfirmed_bytes for feed in self._feeds.values())

    def stop(self) -> None:
        """Send nothing more."""
        if self._timer is not None:
            self._timer.cancel()

    # Requests of the client, and ordered answers.

    def begin(self, request: messages.Watch) -> None:
        """Begin a watch, in place of any other with the same id."""
        self.end(request.id)
        id = self._ids[request.id] = next(self._new_ids)
        self._requests[id] = request
        self._ask(replace(request, id=id))

    def end(self, client_id: int) -> None:
        """End a watch."""
        id = self._ids.pop(client_id, 0)
        self._requests.pop(id, None)
        self._awaiting_order.discard(id)
        tally = self._tallies.pop(id, None)
        if tally is not None:
            for replica, feed in self._feeds.items():
                feed.unconfirmed_bytes -= tally.accounts[replica].size_bytes
                feed.send(messages.Unwatch(id))
            self._release_answers()

    def _ask(self, request: messages.Watch) -> None:
        if request.id not in self._awaiting_order:
            self._awaiting_order.add(request.id)
            self._order(request)

    def on_answer(self, answer: Any) -> None:
        """Handle an answer on which enough replicas have agreed, or pass it on."""
        if type(answer) is messages.ReadResponse and self._ids:
            self._hold(answer)
        elif type(answer) is messages.Changes:
            self._on_admitted(answer)
        elif type(answer) is messages.ErrorResponse and answer.kind is messages.RequestKind.WATCH:
            self._on_refused(answer)
        else:
            self._deliver(answer)

    def _on_admitted(self, start: messages.Changes) -> None:
        id = start.id
        self._awaiting_order.discard(id)
        if id not in self._requests or id in self._tallies:
            return
        if not self._tallies:
            self._feeds = {}  # they were not checked while there was no watch, and may be lost
        group = self._group
        self._tallies[id] = WatchQuorum(self._requests[id], start, group.nodes, group.strong.faults)
        for replica in group.nodes:
            if replica in self._feeds:
                self._subscribe(self._feeds[replica], id)
            else:
                self._open(replica)
        self._schedule_check()

    def _on_refused(self, refusal: messages.ErrorResponse) -> None:
        id = refusal.id
        self._awaiting_order.discard(id)
        request = self._requests.get(id)
        if request is None:
            return
        tally = self._tallies.get(id)
        if refusal.code is Code.OVERLOADED:  # its operation had no room left
            self._ask(replace(request, id=id) if tally is None else tally.remainder(id))
            return
        # Tell the client first. If it restarts the watch, that must happen before `end` releases
        # the answers that were held for it.
        self._deliver(replace(refusal, id=request.id))
        if self._ids.get(request.id) == id:
            self.end(request.id)

    # A read is answered after the watches have got all earlier changes.

    def _hold(self, answer: messages.ReadResponse) -> None:
        for tally in self._tallies.values():
            tally.target = max(tally.target, answer.revision)
        self._answers.append(answer)
        self._release_answers()

    def must_wait(self, answer: messages.ReadResponse) -> bool:
        """Whether a watch that the client takes to be in sync lacks changes before an answer."""
        return any(it.is_in_sync and it.is_behind(answer) for it in self._tallies.values())

    def _release_answers(self) -> None:
        while self._answers and not self.must_wait(self._answers[0]):
            self._deliver(self._answers.popleft())

    # Feeds.

    def _open(self, replica: NodeId) -> None:
        feed = self._feeds[replica] = _Feed(replica, self._tell)
        for id in self._tallies:
            self._subscribe(feed, id)

    def _subscribe(self, feed: _Feed, id: int) -> None:
        tally = self._tallies[id]
        feed.unconfirmed_bytes -= tally.accounts[feed.replica].size_bytes
        tally.accounts[feed.replica] = Account()
        feed.send(tally.remainder(id), tally.needs_snapshot)

    def _give_up(self, feed: _Feed) -> None:
        """Forget a feed and all that it has told. Open another, at most once in CHECK_S."""
        del self._feeds[feed.replica]
        for tally in self._tallies.values():
            tally.accounts[feed.replica] = Account()
        if self._tallies and asyncio.get_running_loop().time() > feed.opened_at + CHECK_S:
            self._open(feed.replica)

    def on_message(self, replica: NodeId, message: Message) -> None:
        """Handle a message from one replica, which may be lying."""
        feed = self._feeds.get(replica)
        if feed is None or not isinstance(message, Push | FeedLost) or message.feed != feed.id:
            return
        try:
            if isinstance(message, FeedLost):
                raise BadMessage("a feed has ended")
            for frame in feed.read(message):
                self._on_frame(feed, frame)
                if self.is_flooding(feed):
                    raise BadMessage("too many events that nobody confirms")
        except BadMessage:
            self._give_up(feed)
        for each in self._feeds.values():
            each.ask_for_more()
        self._release_answers()

    def is_flooding(self, feed: _Feed) -> bool:
        """Whether a replica is too far ahead of the others, or invents events."""
        return feed.unconfirmed_bytes > UNCONFIRMED_BYTES_MAX

    def _on_frame(self, feed: _Feed, frame: Any) -> None:
        if type(frame) is messages.Progress:
            for tally in list(self._tallies.values()):
                tally.accounts[feed.replica].advance(frame)
                if tally.is_behind(frame):
                    self._count(tally)
        elif frame.id not in self._tallies:
            return
        elif type(frame) is messages.Changes:
            tally = self._tallies[frame.id]
            feed.unconfirmed_bytes += tally.accounts[feed.replica].add(frame)
            self._count(tally)
        else:
            self.on_refusal_by(feed.replica, frame)

    def _count(self, tally: WatchQuorum) -> None:
        """Pass on what is agreed, now that an account has got a page or has advanced."""
        for replica, feed in self._feeds.items():
            feed.unconfirmed_bytes -= tally.accounts[replica].size_bytes
        pages = tally.count()
        for replica, feed in self._feeds.items():
            feed.unconfirmed_bytes += tally.accounts[replica].size_bytes
        for page in pages:
            self._deliver(page)

    def on_refusal_by(self, replica: NodeId, refusal: messages.ErrorResponse) -> None:
        """Note that one replica has ended a watch. If f + 1 have, ask all whether it can go on."""
        tally = self._tallies[refusal.id]
        account = tally.accounts[replica]
        if not account.is_refused:
            account.is_refused = True
            account.is_in_sync = False
            if tally.is_agreed(sum(each.is_refused for each in tally.accounts.values())):
                self._ask(tally.remainder(refusal.id))

    def _schedule_check(self) -> None:
        if self._tallies and self._timer is None:
            self._timer = asyncio.get_running_loop().call_later(CHECK_S, self._check)

    def _check(self) -> None:
        self._timer = None
        for replica in self._group.nodes if self._tallies else ():
            feed = self._feeds.get(replica)
            if feed is None:
                self._open(replica)
                continue
            for id, tally in self._tallies.items():
                if tally.accounts[replica].is_refused:
                    self._subscribe(feed, id)
            feed.acknowledge()
        self._schedule_check()
