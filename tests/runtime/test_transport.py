"""Transports on loopback: strangers are dropped and counted, without disturbing healthy peers."""

import asyncio
import contextlib
import logging
import socket
from collections.abc import Callable, Coroutine
from typing import Any

import pytest

from quorate.errors import BadMessage
from quorate.kernel import NodeId
from quorate.runtime import Address, Cluster, Keys, Limits, run
from quorate.runtime.handshake import AuthenticatedLink
from quorate.runtime.message_codec import Envelope
from quorate.runtime.rejections import Rejection
from quorate.runtime.transport import Transport
from runtime.test_signing import PUBLIC, secret
from support.runtime.fixtures import CLUSTER, Glance, Put, Stored, free_addresses

ELSEWHERE = Cluster("elsewhere", CLUSTER.secret)
FAST = Limits(redial_s=(0.01, 0.02), frame_bytes=2000, queue_bytes=1000)


class Inbox:
    """Collects what a transport received, and can wait for a number of messages."""

    def __init__(self) -> None:
        self.items: list[tuple[NodeId, Envelope]] = []
        self._changed = asyncio.Event()

    def receive(self, peer: NodeId, items: list[Envelope]) -> None:
        self.items += [(peer, item) for item in items]
        self._changed.set()

    async def until(self, count: int) -> None:
        async with asyncio.timeout(20):
            while len(self.items) < count:
                self._changed.clear()
                await self._changed.wait()


def transport_of(
    me: NodeId, peers: dict[NodeId, Address], inbox: Inbox, cluster: Cluster = CLUSTER
) -> Transport:
    return Transport(
        me,
        cluster,
        peers,
        peers[me],
        messages=(Put, Stored),
        receive=inbox.receive,
        limits=FAST,
    )


def with_pair(
    main: Callable[[Transport, Transport, Inbox, dict[NodeId, Address]], Coroutine[Any, Any, None]],
) -> None:
    """Run `main` once a and b are connected, with their transports and what b received."""

    async def body() -> None:
        peers = free_addresses("a", "b", "c")
        inbox = Inbox()
        a, b = transport_of("a", peers, Inbox()), transport_of("b", peers, inbox)
        await b.start()
        await a.start()
        await say(a, inbox, "hello")
        await main(a, b, inbox, peers)
        await a.stop()
        await b.stop()

    run(body())


async def say(a: Transport, inbox: Inbox, text: str) -> None:
    """Send one message from a to b, and wait for it."""
    count, bytes_before = len(inbox.items), a.sent_bytes
    a.send("b", "a", "b", Put(1, text.encode()))
    a.flush()
    await inbox.until(count + 1)
    assert inbox.items[-1] == ("a", ("a", "b", Put(1, text.encode())))
    assert a.sent_bytes > bytes_before + len(text)


async def rejected(transport: Transport, reason: str) -> None:
    """Wait until something was dropped for this reason."""
    async with asyncio.timeout(20):
        while not any(reason in said for said in transport.counts):
            await asyncio.sleep(0.001)


async def until_hung_up(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> bytes:
    """What arrives before the other end closes the connection."""
    answer = b""
    with contextlib.suppress(ConnectionError):  # closing with unread data resets the connection
        async with asyncio.timeout(20):
            while data := await reader.read(4096):
                answer += data
    writer.close()
    with contextlib.suppress(ConnectionError):
        await writer.wait_closed()
    return answer


async def shake(
    link: AuthenticatedLink, address: Address
) -> tuple[asyncio.StreamReader, asyncio.StreamWriter]:
    """Dial, and prove what `link` can prove."""
    reader, writer = await asyncio.open_connection(*address)
    writer.write(link.take_reply())
    async with asyncio.timeout(20):
        assert not list(link.receive(await reader.read(4096)))
    writer.write(link.take_reply())
    return reader, writer


def rogue(peer: NodeId, cluster: Cluster = CLUSTER) -> AuthenticatedLink:
    """A node that claims to be `peer` and dials b."""
    return AuthenticatedLink(peer, cluster, frozenset({"b"}), dial="b", frame_bytes_max=1 << 20)


@pytest.mark.parametrize(
    ("data", "reason"),
    [
        (b"GET / HTTP/1.1\r\nHost: x\r\n\r\n", "a frame larger than 16384 bytes"),
        (b"\xff\xff\xff\xff", "a frame larger than 16384 bytes"),
        (b"\x00\x00\x00\x03abc", Rejection.MALFORMED_HANDSHAKE),
        (rogue("x").take_reply(), Rejection.NOT_A_PEER),
        (
            rogue("c", Cluster("elsewhere", CLUSTER.secret)).take_reply(),
            Rejection.WRONG_CLUSTER,
        ),
    ],
    ids=["another protocol", "a huge frame", "garbage", "an unknown node", "another cluster"],
)
def test_an_unauthenticated_connection_is_dropped_and_counted_without_disturbing_peers(
    data: bytes, reason: str, caplog: pytest.LogCaptureFixture
) -> None:
    async def main(a: Transport, b: Transport, inbox: Inbox, peers: dict[NodeId, Address]) -> None:
        for _ in range(3):
            reader, writer = await asyncio.open_connection(*peers["b"])
            writer.write(data)
            assert await until_hung_up(reader, writer) == b""
        assert b.counts[reason] == 3
        await say(a, inbox, "still here")

    with caplog.at_level(logging.WARNING):
        with_pair(main)
    assert sum(reason in record.getMessage() for record in caplog.records) == 1


def test_a_node_with_another_secret_cannot_connect() -> None:
    other = Cluster(CLUSTER.id, b"some other secret than ours")

    async def main(a: Transport, b: Transport, inbox: Inbox, peers: dict[NodeId, Address]) -> None:
        c = transport_of("b", {**peers, "b": ("127.0.0.1", 0)}, Inbox(), other)
        await c.start()
        peers["c"] = c.address
        stranger = Transport(
            "a", other, peers, ("127.0.0.1", 0), messages=(Put,), receive=Inbox().receive
        )
        await stranger.start()
        await rejected(stranger, Rejection.WRONG_SECRET)
        assert stranger.counts["links opened"] == 0
        await say(a, inbox, "still here")
        await stranger.stop()
        await c.stop()

    with_pair(main)


PUT = b"\x91\x93\xa1c\xa1b\x83\xa4type\xa3Put\xa3key\x07\xa5value\xc4\x00"
GLANCE = b"\x91\x93\xa1c\xa1b\x81\xa4type\xa6Glance"


@pytest.mark.parametrize(
    ("bad", "reason"),
    [
        (lambda link, good: good, Rejection.INVALID_FRAME_MAC),
        (lambda link, good: link.seal([b"\xc1\xc1"]), Rejection.MALFORMED_FRAME),
        (lambda link, good: (2001).to_bytes(4), "a frame larger than 2000 bytes"),
    ],
    ids=["repeated", "garbage", "oversized"],
)
def test_a_peer_that_sends_a_bad_frame_is_disconnected_and_may_return(
    bad: Callable[[AuthenticatedLink, bytes], bytes], reason: str
) -> None:
    async def main(a: Transport, b: Transport, inbox: Inbox, peers: dict[NodeId, Address]) -> None:
        for life in range(2):
            link, count = rogue("c"), len(inbox.items)
            reader, writer = await shake(link, peers["b"])
            good = link.seal([PUT])
            writer.write(good + bad(link, good) + link.seal([PUT]))
            await until_hung_up(reader, writer)
            assert b.counts[reason] == life + 1
            assert inbox.items[count:] == [("c", ("c", "b", Put(7, b"")))]
            await say(a, inbox, "still here")

    with_pair(main)


def test_only_unknown_messages_of_a_newer_peer_are_dropped() -> None:
    async def main(a: Transport, b: Transport, inbox: Inbox, peers: dict[NodeId, Address]) -> None:
        link, count = rogue("c"), len(inbox.items)
        _, writer = await shake(link, peers["b"])
        writer.write(link.seal([b"\x93", PUT[1:], GLANCE[1:], PUT[1:]]) + link.seal([PUT]))
        await inbox.until(count + 3)
        assert inbox.items[count:] == [("c", ("c", "b", Put(7, b"")))] * 3
        assert sum("another version" in why and "'Glance'" in why for why in b.counts) == 1
        writer.close()

    with_pair(main)


def test_with_keys_a_frame_with_an_unknown_message_is_rejected() -> None:
    """Nodes that may lie get no second reading of what they send."""
    inbox, cluster = Inbox(), Cluster("test", keys=Keys(secret("b"), PUBLIC))
    b = Transport("b", cluster, {"c": None}, None, messages=(Put,), receive=inbox.receive)
    b._on_frame("c", memoryview(PUT))
    with pytest.raises(BadMessage, match=Rejection.MALFORMED_FRAME):
        b._on_frame("c", memoryview(GLANCE))
    assert inbox.items == [("c", ("c", "b", Put(7, b"")))]


def test_unauthenticated_connections_are_limited() -> None:
    async def main(a: Transport, b: Transport, inbox: Inbox, peers: dict[NodeId, Address]) -> None:
        writers = []
        for _ in range(FAST.handshakes + 5):
            _, writer = await asyncio.open_connection(*peers["b"])
            writers.append(writer)
        await rejected(b, Rejection.TOO_MANY_HANDSHAKES)
        await say(a, inbox, "still here")
        for writer in writers:
            writer.close()

    with_pair(main)


def test_unauthenticated_connections_are_limited_when_they_arrive_at_once() -> None:
    async def main() -> None:
        b = transport_of("b", {"b": ("127.0.0.1", 0)}, Inbox())
        await b.start()
        with contextlib.ExitStack() as strangers:
            for _ in range(FAST.handshakes + 20):
                strangers.enter_context(socket.create_connection(b.address))
            async with asyncio.timeout(20):
                while b.counts[Rejection.TOO_MANY_HANDSHAKES] < 20:
                    await asyncio.sleep(0)
            assert len(b._pool._all) == FAST.handshakes
        await b.stop()

    asyncio.run(main())  # uvloop accepts them one by one


def test_a_rejected_client_retries_less_and_less_often() -> None:
    async def main() -> None:
        limits = Limits(clients=1, redial_s=(0.001, 0.1))
        host = Transport(
            "b", CLUSTER, {}, ("127.0.0.1", 0),
            messages=(Put,), receive=Inbox().receive, limits=limits,
        )  # fmt: skip
        await host.start()
        guests = [
            Transport(
                name, CLUSTER, {"b": host.address}, None,
                messages=(Put,), receive=Inbox().receive, limits=limits,
            )
            for name in ("c", "d")
        ]  # fmt: skip
        began = asyncio.get_running_loop().time()
        for guest in guests:
            await guest.start()
        async with asyncio.timeout(20):
            while host.counts[Rejection.TOO_MANY_CLIENTS] < 8:
                await asyncio.sleep(0.001)
        passed_s = asyncio.get_running_loop().time() - began
        for transport in (*guests, host):
            await transport.stop()
        assert passed_s > sum(0.5 * 0.001 * 2**times for times in range(1, 7))

    run(main())


def test_messages_in_one_tick_share_a_frame() -> None:
    async def main(a: Transport, b: Transport, inbox: Inbox, peers: dict[NodeId, Address]) -> None:
        frames, count = a.counts["frames sent"], len(inbox.items)
        for key in range(10):
            a.send("b", "a", "b", Stored(key))
        a.flush()
        await inbox.until(count + 10)
        assert a.counts["frames sent"] == frames + 1
        assert [item[2] for _, item in inbox.items[count:]] == [Stored(key) for key in range(10)]

    with_pair(main)


def test_a_queue_keeps_the_newest_messages_and_splits_a_burst_into_frames() -> None:
    async def main() -> None:
        peers = free_addresses("a", "b")
        inbox = Inbox()
        a, b = transport_of("a", peers, Inbox()), transport_of("b", peers, inbox)
        await a.start()
        for key in range(20):
            a.send("b", "a", "b", Put(key, bytes(150)))
        a.flush()
        lost = a.counts["messages lost"]
        assert 10 < lost < 20
        await b.start()
        await inbox.until(20 - lost)
        kept = [item[2] for _, item in inbox.items]
        assert kept == [Put(key, bytes(150)) for key in range(lost, 20)]
        a.send("b", "a", "b", Put(99, bytes(1800)))  # exceeds the queue, but fits in a frame
        a.send("b", "a", "b", Put(100, bytes(2000)))  # exceeds a frame
        a.flush()
        await inbox.until(20 - lost + 1)
        assert a.counts["a Put that exceeds the frame size limit"] == 1
        await a.stop()
        await b.stop()

    run(main())


def test_a_large_message_arrives_although_its_connection_is_lost_halfway() -> None:
    async def main(a: Transport, b: Transport, inbox: Inbox, peers: dict[NodeId, Address]) -> None:
        a.limits = b.limits = Limits(redial_s=(0.01, 0.02))  # from the next connection on
        large = Put(1, bytes(16 << 20))
        for lives in (1, 2):
            a._pool.established["b"].abort()
            async with asyncio.timeout(20):
                while a.counts["links opened"] == lives:
                    await asyncio.sleep(0.001)
            if lives == 1:
                a.send("b", "a", "b", large)
                a.flush()  # as much as the system accepts at once
        count = len(inbox.items)
        await inbox.until(count + 1)
        assert inbox.items[-1][1][2] == large
        assert b.counts[Rejection.MALFORMED_FRAME] == 0

    with_pair(main)


def test_a_message_to_an_unknown_node_is_counted() -> None:
    async def main(a: Transport, b: Transport, inbox: Inbox, peers: dict[NodeId, Address]) -> None:
        a.send("z", "a", "z", Glance())
        assert a.counts["a message to 'z', which is not a peer"] == 1

    with_pair(main)


def test_a_peer_that_returns_is_dialled_again() -> None:
    async def main() -> None:
        peers = free_addresses("a", "b")
        a = transport_of("a", peers, Inbox())
        await a.start()
        for life in range(3):
            inbox = Inbox()
            b = transport_of("b", peers, inbox)
            await b.start()
            async with asyncio.timeout(20):
                while not b.counts["links opened"]:
                    await asyncio.sleep(0.001)
            await say(a, inbox, f"life {life}")
            await b.stop()
        assert a.counts["links opened"] == 3
        await a.stop()

    run(main())


def test_a_peer_added_before_the_start_is_dialled_once() -> None:
    """Two connections to a peer would replace each other forever."""

    async def main() -> None:
        peers = free_addresses("a", "b")
        a = transport_of("a", {"a": peers["a"]}, Inbox())
        before = asyncio.all_tasks()
        a.set_peers(peers)
        await a.start()
        dialling = asyncio.all_tasks() - before
        await a.stop()
        assert len(dialling) == 1

    run(main())


def test_a_node_that_the_host_rejects_neither_delivers_nor_displaces_its_namesake() -> None:
    async def main(a: Transport, b: Transport, inbox: Inbox, peers: dict[NodeId, Address]) -> None:
        b.policy.admits = lambda peer, sent, received: not received
        link = AuthenticatedLink("a", CLUSTER, None, dial="b", label=b"other", frame_bytes_max=2000)
        reader, writer = await asyncio.open_connection(*peers["b"])
        writer.write(link.take_reply())
        while not link.open:
            list(link.receive(await reader.read(2000)))
        message = a._codec.encode("a", "b", Put(1, b"foreign"))
        writer.write(link.take_reply() + link.seal([b"\x91", message]))
        assert await reader.read() == b""
        writer.close()
        await say(a, inbox, "again")
        assert (len(inbox.items), b.counts["links opened"]) == (2, 1)

    with_pair(main)


def test_the_system_closes_a_connection_to_a_peer_whose_host_is_gone() -> None:
    """Keepalive covers an idle connection, and Linux's user timeout one with unsent data."""

    async def main(a: Transport, b: Transport, *_: object) -> None:
        for transport in a, b:
            (connection,) = transport._pool._all
            option = connection._socket.get_extra_info("socket").getsockopt
            assert option(socket.SOL_SOCKET, socket.SO_KEEPALIVE)
            if hasattr(socket, "TCP_USER_TIMEOUT"):
                assert option(socket.IPPROTO_TCP, socket.TCP_USER_TIMEOUT) >= FAST.silence_ms

    with_pair(main)
