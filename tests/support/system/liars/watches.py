"""Replicas of a PBFT cluster that lie to the clients about their watches."""

import asyncio
from collections.abc import Callable, Iterable
from typing import Any

from msgspec.structs import replace

from quorate.kernel import NodeId
from quorate.server.replica import Server
from quorate.store.api import messages
from quorate.store.api.errors import Code
from quorate.store.api.messages import Changes, ErrorResponse, Progress, RequestKind
from quorate.store.replication.pbft.watch_streams import Feed
from support.system.liars.forgery import Send, pass_through, replicator_of

FAR_AHEAD = 1_000_000
FLOOD_PAGES = 8
DELAY_S = 20.0


def _forges(server: Server, forge: Callable[[Any, Send], None]) -> None:
    """Let `forge` decide what is sent in place of each frame of each feed."""
    feeds = replicator_of(server).feeds
    open_feed = feeds._open

    def open_forged(client: NodeId, id: int) -> None:
        open_feed(client, id)
        feed = feeds._feeds[client]
        feed.send = lambda frame: pass_through(forge, frame, lambda it: Feed.send(feed, it))  # type: ignore[method-assign, assignment]
        feed.hold = feed.send  # type: ignore[method-assign, assignment]  # forges paced pages too

    feeds._open = open_forged  # type: ignore[method-assign]


def _changes_events(server: Server, change: Callable[[Changes], Iterable[Any]]) -> None:
    def forge(frame: Any, send: Send) -> None:
        send(replace(frame, events=list(change(frame))) if type(frame) is Changes else frame)

    _forges(server, forge)


def _invented(key: bytes, revision: int, value: bytes = b"invented") -> messages.WatchEvent:
    return key, (value, revision, revision, 1, 0), revision, None


def invents_events(server: Server) -> None:
    """Announce a further change after each page, before it could happen."""

    def forge(frame: Any, send: Send) -> None:
        send(frame)
        if type(frame) is Changes and frame.events and not frame.more:
            revision = frame.revision + 1
            event = _invented(frame.events[-1][0], revision)
            send(replace(frame, revision=revision, is_snapshot=False, events=[event]))

    _forges(server, forge)


def hides_events(server: Server) -> None:
    """Claim that nothing ever changes."""
    _changes_events(server, lambda page: ())


def reorders_events(server: Server) -> None:
    """Tell the events of each page backwards."""
    _changes_events(server, lambda page: reversed(page.events))


def garbles_events(server: Server) -> None:
    """Send events whose items are no items."""
    _changes_events(server, lambda page: [(key, [[]], at, 7) for key, _, at, _ in page.events])


def delays_events(server: Server) -> None:
    """Tell everything much later."""
    loop = asyncio.get_running_loop()

    def forge(frame: Any, send: Send) -> None:
        loop.call_later(DELAY_S, send, frame)

    _forges(server, forge)


def floods_with_events(server: Server) -> None:
    """Send many large changes of the far future with each page."""

    def forge(frame: Any, send: Send) -> None:
        if type(frame) is Changes:
            event = _invented(b"flood", frame.revision + FAR_AHEAD, bytes(10_000))
            for _ in range(FLOOD_PAGES):
                send(replace(frame, is_snapshot=False, events=[event], more=True))

    _forges(server, forge)


def claims_false_progress(server: Server) -> None:
    """Claim that nothing changes until far in the future."""

    def forge(frame: Any, send: Send) -> None:
        if type(frame) is Changes:
            send(Changes(frame.id, frame.revision, False, [], False, frame.store_id))
            send(Progress(frame.revision + FAR_AHEAD, frame.store_id))

    _forges(server, forge)


def refuses_falsely(server: Server) -> None:
    """Claim that the client may not have its watches."""

    def forge(frame: Any, send: Send) -> None:
        if type(frame) is Changes:
            send(ErrorResponse(RequestKind.WATCH, frame.id, Code.PERMISSION_DENIED, "a lie"))

    _forges(server, forge)


LIARS: dict[str, Callable[[Server], None]] = {
    liar.__name__: liar
    for liar in (
        invents_events,
        hides_events,
        reorders_events,
        garbles_events,
        delays_events,
        floods_with_events,
        claims_false_progress,
        refuses_falsely,
    )
}
