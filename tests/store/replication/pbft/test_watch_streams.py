"""The feeds in which a replica of PBFT sends watched changes to its clients."""

import asyncio
import time
from pathlib import Path
from typing import Any

import msgspec
import pytest

from quorate import Code
from quorate.kernel import NodeId
from quorate.protocols.byzantine.pbft.messages import Queried, Read, StateNeeded, Tick
from quorate.store.api.framing import FrameReader
from quorate.store.api.messages import (
    Changes,
    ErrorResponse,
    FromServer,
    Pace,
    Progress,
    Put,
    SetRole,
    Unwatch,
    Watch,
)
from quorate.store.api.pbft.watch_messages import FeedLost, Push, Received, Subscribe
from quorate.store.api.users import Role
from quorate.store.replication import client_memory, held_changes
from quorate.store.replication.pbft import watch_streams
from quorate.store.replication.pbft.watch_streams import SWEEP_S, Feed
from support.store.lone_replica import ALICE, ROOT, LoneReplica, tree_of
from support.virtual_time import in_virtual_time

FEED = 7


class Client:
    """A client with one feed, whose watches are on the keys under "a"."""

    def __init__(self, replica: LoneReplica, name: NodeId = ROOT, feed: int = FEED) -> None:
        self.requests = 0
        self.offset = 0
        self._replica = replica
        self._name = name
        self._feed = feed

    def send(self, request: Watch | Unwatch | Pace) -> None:
        subscription = Subscribe(self._feed, self.requests, request)
        self._replica.replicator.on_message(self._name, subscription)
        self.requests += 1

    def watch(self, id: int = 1, *, ahead: int = 0, store_id: int = 0) -> None:
        """Watch from the replica's current revision, or from one that is `ahead` of it."""
        self.send(Watch(id, b"a", b"b", self._replica.machine.revision + ahead, store_id))

    def acknowledge(self, offset: int) -> None:
        self._replica.replicator.on_message(self._name, Received(self._feed, self.requests, offset))

    def messages(self) -> list[Any]:
        """The messages since the last call."""
        told = self._replica.node.told
        mine = [message for name, message in told if name == self._name]
        told[:] = [each for each in told if each[0] != self._name]
        return mine

    def frames(self) -> list[Any]:
        """The same, if they continue the feed, as decoded frames."""
        data = b""
        for push in self.messages():
            assert (push.feed, push.offset) == (self._feed, self.offset + len(data))
            data += push.data
        self.offset += len(data)
        bodies = FrameReader().feed(data) if data else []
        return [msgspec.msgpack.decode(body, type=FromServer) for body in bodies]

    def news(self) -> list[tuple[int, bytes | Code]]:
        """The changed keys and the error codes in these frames, each with the id of its watch."""
        news: list[tuple[int, bytes | Code]] = []
        for frame in self.frames():
            if isinstance(frame, Changes):
                news += [(frame.id, event[0]) for event in frame.events]
            elif isinstance(frame, ErrorResponse):
                news.append((frame.id, frame.code))
        return news


def with_alice(expires: float | None = None) -> tuple[LoneReplica, Client]:
    replica = LoneReplica(auth=True)
    replica.add_alice(expires)
    return replica, Client(replica, ALICE)


def keeps_nothing(replica: LoneReplica) -> bool:
    """Whether a replica has no watch, and charges nobody."""
    return not (replica.replicator.watches or replica.replicator.memory.by_user)


# The stream.


@in_virtual_time
async def test_the_changes_of_a_paced_watch_are_held_until_there_are_too_many(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.setattr(held_changes, "HELD_BYTES_MAX", 1_000)
    replica, alice = with_alice()
    alice.watch()
    alice.send(Pace(1, is_paced=True))
    replica.write(Put(b"a1", b""))
    assert alice.news() == []
    replica.write(Put(b"a2", bytes(1_000)))
    assert alice.news() == [(1, b"a1"), (1, b"a2")]


@in_virtual_time
@pytest.mark.parametrize("ahead", [0, 1])
async def test_a_watch_gets_changes_until_it_is_cancelled(ahead: int) -> None:
    replica, alice = with_alice()
    alice.watch(1, ahead=ahead)
    alice.watch(2, ahead=ahead)
    assert replica.replicator.memory.by_user.keys() == {"alice"}
    alice.send(Unwatch(1))
    replica.write(Put(b"other", b""))
    replica.write(Put(b"a", b""))
    assert alice.news() == [(2, b"a")]
    alice.send(Unwatch(2))
    assert keeps_nothing(replica)


@in_virtual_time
async def test_a_feed_is_lost_if_a_request_is_missing_or_belongs_to_another() -> None:
    replica = LoneReplica()
    client = Client(replica)
    client.acknowledge(0)
    assert client.messages() == [FeedLost(FEED)]
    client.watch()
    client.frames()
    client.requests += 1
    client.watch(2)
    client.acknowledge(client.offset)
    replica.replicator.on_message(ROOT, Subscribe(FEED + 1, 1, Unwatch(1)))
    assert client.messages() == [FeedLost(FEED), FeedLost(FEED), FeedLost(FEED + 1)]
    assert replica.replicator.watches == 1


@in_virtual_time
async def test_an_acknowledgement_of_less_than_was_sent_gets_the_end_of_the_feed() -> None:
    client = Client(LoneReplica())
    client.watch()
    client.frames()
    client.acknowledge(client.offset - 1)
    assert client.messages() == [Push(FEED, client.offset, b"")]
    client.acknowledge(client.offset)
    assert not client.messages()


def test_a_feed_is_congested_while_more_than_a_window_is_unacknowledged(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    node: Any = LoneReplica().node
    feed = Feed(node, ROOT, FEED)
    feed.send(Progress(1, 1))
    frame = feed.sent
    monkeypatch.setattr(watch_streams, "WINDOW_BYTES", 2 * frame)
    for is_congested in (False, True):
        feed.send(Progress(1, 1))
        assert feed.congested == is_congested
    for offset, is_congested in ((frame - 1, True), (frame, False), (0, False)):
        feed.acknowledge(offset)
        assert feed.congested == is_congested
    feed.acknowledge(100 * frame)  # a faulty client cannot acknowledge in advance
    assert feed.unsent_bytes == 0


@in_virtual_time
async def test_a_client_learns_the_progress_of_its_watches_with_each_reply() -> None:
    replica, alice = with_alice()
    root = Client(replica)

    def read() -> None:
        replica.replicator.on_output("n1", Queried(ALICE, Read(1, b"")))

    alice.send(Unwatch(1))
    read()
    assert not alice.frames()
    for client in (alice, root):
        client.watch()
        client.frames()
    replica.write(Put(b"other", b""))
    progress = Progress(1, replica.machine.store_id)
    assert (root.frames(), alice.frames()) == ([progress], [])
    read()
    read()
    assert alice.frames() == [progress]


# Watches from a revision that the replica has yet to reach.


@in_virtual_time
@pytest.mark.parametrize("store", ["not named", "the same", "not created"])
async def test_a_watch_from_a_future_revision_waits_for_it(store: str) -> None:
    replica = LoneReplica()
    if store != "not created":
        replica.order()
    client = Client(replica)
    client.watch(ahead=2, store_id=0 if store == "not named" else replica.machine.store_id or 5)
    replica.machine.store_id = replica.machine.store_id or 5
    for key in (b"a1", b"a2", b"a3"):
        replica.write(Put(key, b""))
    assert client.news() == [(1, b"a3")]


@in_virtual_time
async def test_a_watch_from_a_future_revision_of_another_store_is_rejected() -> None:
    replica = LoneReplica()
    replica.order()
    client = Client(replica)
    client.watch(ahead=1, store_id=replica.machine.store_id + 1)
    assert client.news() == [(1, Code.COMPACTED)]


# Limits.


@in_virtual_time
async def test_a_client_has_few_early_watches_and_a_limit_for_all(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.setattr(watch_streams, "EARLY_WATCHES_MAX", 2)
    monkeypatch.setattr(watch_streams, "WATCHES_MAX", 4)
    client = Client(LoneReplica())
    for id, ahead in enumerate((1, 1, 1, 0, 0, 0)):
        client.watch(id, ahead=ahead)
    early, any_kind = (frame for frame in client.frames() if isinstance(frame, ErrorResponse))
    assert [(it.id, it.code) for it in (early, any_kind)] == [
        (2, Code.OVERLOADED),
        (5, Code.OVERLOADED),
    ]
    assert "2" in early.message
    assert "4" in any_kind.message
    client.send(Unwatch(3))
    client.watch(6)
    assert not client.news()


@in_virtual_time
@pytest.mark.parametrize("ahead", [0, 1])
async def test_watches_count_towards_the_quota(monkeypatch: pytest.MonkeyPatch, ahead: int) -> None:
    monkeypatch.setattr(client_memory, "RESERVE_BYTES", 0)
    replica = LoneReplica()
    replica.machine.quota_bytes = 1
    client = Client(replica)
    client.watch(1, ahead=ahead)
    client.watch(2, ahead=ahead)
    assert client.news() == [(2, Code.QUOTA_EXCEEDED)]


# Permissions.


@in_virtual_time
async def test_a_watch_without_permission_is_rejected() -> None:
    replica, alice = with_alice()
    replica.write(Put(b"secret", b"before"))
    alice.send(Watch(1, b"secret", b"secrets", 0))
    assert alice.news() == [(1, Code.PERMISSION_DENIED)]
    replica.write(Put(b"secret", b"after"))
    assert not alice.news()


@in_virtual_time
async def test_a_watch_does_not_see_the_batch_that_revokes_its_permission() -> None:
    replica, alice = with_alice()
    alice.watch()
    replica.write(Put(b"a1", b""))
    replica.write(SetRole(Role("reader")), Put(b"a2", b""))
    replica.write(SetRole(Role("reader")))
    assert alice.news() == [(1, b"a1"), (1, Code.PERMISSION_DENIED)]


@in_virtual_time
async def test_a_watch_does_not_see_the_batch_at_which_its_token_expires() -> None:
    expires = int(time.time()) + 100
    replica, alice = with_alice(float(expires))
    alice.watch()
    for key, now_ms in ((b"a1", 1_000 * expires - 1), (b"a2", 1_000 * expires)):
        replica.request(replica.in_new_session(Put(key, b"")), stamp=replica.clock.stamp(now_ms))
    assert alice.news() == [(1, b"a1"), (1, Code.UNAUTHENTICATED)]


@in_virtual_time
@pytest.mark.parametrize("watches", [True, False])
async def test_a_tick_is_requested_once_a_token_has_expired_under_a_watch(watches: bool) -> None:
    replica, alice = with_alice(time.time() + 2.5 * SWEEP_S)
    for id in (1, 2):
        Client(replica, ROOT, id).send(Unwatch(1))
    if watches:
        alice.watch()
    await asyncio.sleep(3.5 * SWEEP_S)
    assert len(replica.submitted(Tick)) == watches


# The end of a feed.


@in_virtual_time
@pytest.mark.parametrize("end", ["replaced", "disconnected", "restored", "stopped"])
async def test_nothing_is_left_of_a_feed_that_has_ended(tmp_path: Path, end: str) -> None:
    replica = LoneReplica(tmp_path)
    replicator = replica.replicator
    checkpoint = tree_of(replica.machine)
    await replicator.checkpoints.make_durable(checkpoint)
    client = Client(replica)
    client.watch(1)
    client.watch(2, ahead=1)
    client.frames()
    if end == "replaced":
        Client(replica, feed=FEED + 1).send(Unwatch(3))
    elif end == "disconnected":
        await asyncio.sleep(1.5 * SWEEP_S)
        assert replicator.watches == 1
        replica.node.transport.linked.remove(ROOT)
        await asyncio.sleep(SWEEP_S)
    elif end == "restored":
        replicator.on_output("n1", StateNeeded(1, 0, checkpoint.digest))
        assert client.messages() == [FeedLost(FEED)]
    else:
        await replicator.stop()
    replica.write(Put(b"a", b""))
    assert keeps_nothing(replica)
    assert not replicator.memory.users
    assert not client.messages()
