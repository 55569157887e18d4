"""Idle, slow and hostile connections to real replicas: memory is bounded, and clients go on."""

import contextlib
import itertools
import re
import socket
import ssl
import time
from collections.abc import Iterator
from pathlib import Path

import msgspec
import pytest

from quorate import Client, LocalCluster
from quorate._platform.processes import raise_file_limit
from quorate._util import tls
from quorate.server.connection_limits import UNAUTHENTICATED_MAX
from quorate.store.api import framing, limits, messages
from quorate.store.config.addresses import address
from quorate.store.config.connection_string import ConnectionString
from support.prerequisites import require_linux

MIB = 1 << 20
CLIENTS_MIB = 256
"""The default limit of the buffers for all clients."""
STRANGERS_MIB = 96
"""The most for the buffers of strangers, including what arrives between two checks."""
TLS_MIB = 0.2
"""The most for the state of TLS of one connection."""


class Attacker:
    """Opens connections to the leader and to a follower, and never reads from them."""

    def __init__(self, cluster: LocalCluster) -> None:
        leader = cluster.leader()
        replicas = dict(cluster.configs[0].replicas)
        self.peer_port = address(replicas[leader].peer)
        self.client_port = address(replicas.pop(leader).client)
        self.follower = address(replicas.popitem()[1].client)
        self.sockets: list[socket.socket] = []
        self._token = ConnectionString.parse(cluster.connection_string).credentials.token
        self._context = tls.new_context(server_side=False)
        self._context.load_verify_locations(cluster.directory / "ca.pem")
        outgoing = ssl.MemoryBIO()
        with contextlib.suppress(ssl.SSLWantReadError):
            self._context.wrap_bio(ssl.MemoryBIO(), outgoing, False, "any").do_handshake()
        self.client_hello = outgoing.read()

    def tcp(self, where: tuple[str, int], data: bytes = b"") -> None:
        self._send(socket.create_connection(where, 60), data)

    def tls(self, where: tuple[str, int], data: bytes) -> None:
        raw = socket.create_connection(where, 60)
        self._send(self._context.wrap_socket(raw, server_hostname=tls.REPLICA_NAME), data)

    def log_in(self, data: bytes = b"") -> socket.socket:
        self.tls(self.client_port, framing.encode(messages.Hello(token=self._token)) + data)
        return self.sockets[-1]

    def _send(self, link: socket.socket, data: bytes) -> None:
        self.sockets.append(link)
        link.settimeout(1)
        with contextlib.suppress(OSError):  # the replica may stop reading, or hang up
            link.sendall(data)

    def close(self) -> None:
        for link in self.sockets:
            link.close()


@pytest.fixture
def cluster(tmp_path: Path) -> Iterator[LocalCluster]:
    raise_file_limit()
    with LocalCluster(tmp_path, port=0, secure=True) as running:
        yield running


def peak_mib(cluster: LocalCluster) -> list[int]:
    """The most memory that each replica has used so far."""
    require_linux()
    reports = (Path(f"/proc/{it.pid}/status").read_text() for it in cluster.processes.values())
    return [int(re.findall(r"VmHWM:\s*(\d+)", report)[0]) >> 10 for report in reports]


def answers_a_ping(link: socket.socket) -> bool:
    link.settimeout(60)
    link.sendall(framing.encode(messages.Ping()))
    frames = framing.FrameReader()
    while data := link.recv(MIB):
        for body in frames.feed(data):
            if isinstance(msgspec.msgpack.decode(body, type=messages.FromServer), messages.Pong):
                return True
    return False


def queries(count: int) -> bytes:
    return b"".join(
        framing.encode(messages.Query(id, [messages.Get(b"large")])) for id in range(count)
    )


@pytest.mark.parametrize("count", [500, pytest.param(5_000, marks=pytest.mark.nightly)])
def test_unauthenticated_connections_use_little_memory_and_disturb_no_client(
    cluster: LocalCluster, count: int
) -> None:
    with Client(cluster.connection_string, timeout=60) as client:
        client.put("progress", "0")
        with contextlib.closing(Attacker(cluster)) as attacker:
            idle_client = attacker.log_in()
            assert answers_a_ping(idle_client)
            hello = attacker.client_hello
            unfinished = limits.FRAME_BYTES_MAX.to_bytes(4) + bytes(limits.FRAME_BYTES_MAX - 1)
            attacks = itertools.cycle([
                (attacker.tcp, attacker.client_port, b""),
                (attacker.tcp, attacker.peer_port, b""),
                (attacker.tcp, attacker.client_port, hello[:100]),
                (attacker.tcp, attacker.client_port, hello),
                (attacker.tcp, attacker.peer_port, hello),
                (attacker.tcp, attacker.peer_port, b"\x16" + b"\xff" * 1000),
                (attacker.tls, attacker.client_port, framing.encode(messages.Hello(token="no"))),
                (attacker.tls, attacker.client_port, unfinished),
                (attacker.tls, attacker.client_port, queries(2_000)),
                (attacker.tls, attacker.follower, framing.encode(messages.Hello(relay=True))),
            ])  # fmt: skip
            before = peak_mib(cluster)
            slowest_s = 0.0
            for number, (attack, where, data) in enumerate(itertools.islice(attacks, count), 1):
                attack(where, data)
                if number % 50 == 0:
                    began = time.monotonic()
                    client.put("progress", str(number))
                    slowest_s = max(slowest_s, time.monotonic() - began)
            with Client(cluster.connection_string, timeout=60) as newcomer:
                assert newcomer.get("progress").value == b"%d" % count  # type: ignore[union-attr]
            assert answers_a_ping(idle_client)
            grown = [now - then for now, then in zip(peak_mib(cluster), before, strict=True)]
    print(f"replicas grew by {grown} MiB; the slowest write took {slowest_s:.3f} s")
    assert max(grown) < STRANGERS_MIB + TLS_MIB * min(count, UNAUTHENTICATED_MAX)


@pytest.mark.parametrize("count", [10, pytest.param(300, marks=pytest.mark.nightly)])
def test_users_that_never_read_use_bounded_memory(cluster: LocalCluster, count: int) -> None:
    """Each asks for 100 MB."""
    with Client(cluster.connection_string, timeout=60) as client:
        client.put("large", bytes(500_000))
        before = peak_mib(cluster)
        with contextlib.closing(Attacker(cluster)) as attacker:
            for _ in range(count):
                attacker.log_in(queries(200))
                assert client.get("large") is not None
            grown = [now - then for now, then in zip(peak_mib(cluster), before, strict=True)]
    print(f"replicas grew by {grown} MiB")
    assert max(grown) < 2 * CLIENTS_MIB
