"""Sends attacks to a cluster of our own on loopback, and measures what they cost its leader."""

import contextlib
import itertools
import os
import re
import secrets
import socket
import ssl
import struct
import subprocess
import sys
import threading
import time
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any, NamedTuple
from unittest import mock
from urllib.parse import urlsplit

import msgspec

from campaigns.hostile.payloads import (
    HANDSHAKE,
    PBFT_ONLY,
    REQUESTS,
    Attack,
    Http2,
    Wire,
    array,
    framed,
    http,
    pack,
)
from quorate import LocalCluster
from quorate._util import tls
from quorate.admin.setup.local_cluster_configs import prepare
from quorate.kernel import Authenticated
from quorate.protocols.byzantine.pbft.messages import Read, Request
from quorate.protocols.byzantine.pbft.state import Operation
from quorate.runtime.handshake import AuthenticatedLink
from quorate.runtime.keys import KEY_BYTES
from quorate.runtime.message_codec import MessageCodec
from quorate.store.api import framing, messages
from quorate.store.api.pbft import signed_config
from quorate.store.api.pbft.credentials import client_name, node_credentials
from quorate.store.config.addresses import address
from support.prerequisites import require_linux
from support.waiting import HANG_S, wait_until

SOURCE = "127.0.0.2"
"""The attacker's address. A flood may delay new logins from its own address without a bound."""
BURST_BYTES = 16 << 10
BURST_REQUESTS = 100
"""A connection repeats its request until it has reached either amount."""
_DASHBOARD = """
import sys
from quorate.admin.dashboard.server import DashboardServer
with DashboardServer(sys.stdin.readline().strip()) as server:
    print(server.url, flush=True)
    sys.stdin.read()
"""


class Target(msgspec.Struct, frozen=True, order=True):
    """A port, and whether the attacker has the token of a user without any permission."""

    protocol: str
    wire: Wire
    has_token: bool


TARGETS = [
    *(Target("multi_paxos", wire, False) for wire in Wire),
    *(Target("multi_paxos", wire, True) for wire in (Wire.CLIENT, Wire.GRPC, Wire.JSON)),
    *(Target("pbft", wire, False) for wire in (Wire.CLIENT, Wire.PEER, Wire.METRICS)),
    *(Target("pbft", wire, True) for wire in (Wire.CLIENT, Wire.PEER)),
]
"""A PBFT cluster does not serve etcd's API, and the dashboard is the same for both protocols."""


class Cost(NamedTuple):
    """What one connection has cost the process that received it."""

    cpu_s: float
    sent_bytes: int
    pause_s: float


def cpu_s(pid: int) -> float:
    """The processor time of all threads of a process."""
    return time.clock_gettime(~pid << 3 | 2)  # the id that clock_getcpuclockid returns on Linux


def peak_mib(pid: int) -> int:
    """The most memory that a process has used so far."""
    return int(re.findall(r"VmHWM:\s*(\d+)", Path(f"/proc/{pid}/status").read_text())[0]) >> 10


class _Link:
    """A blocking connection, with TLS if there is a context, which counts the bytes on the wire."""

    def __init__(self, where: tuple[str, int], context: ssl.SSLContext | None) -> None:
        self.socket = socket.create_connection(where, HANG_S, (SOURCE, 0))
        self.sent_bytes = 0
        self._incoming = ssl.MemoryBIO()
        self._outgoing = ssl.MemoryBIO()
        self._tls = context and context.wrap_bio(self._incoming, self._outgoing)

    def shake_hands(self) -> None:
        if self._tls is not None:
            self._retry(self._tls.do_handshake)
            self._send_raw(self._outgoing.read())

    def binding(self) -> bytes:
        assert self._tls is not None
        return self._tls.get_channel_binding("tls-unique") or b""

    def send(self, data: bytes) -> None:
        if self._tls is not None and data:
            self._tls.write(data)
            data = self._outgoing.read()
        self._send_raw(data)

    def receive_frame(self) -> bytes:
        assert self._tls is not None
        data = b""
        while len(data) < 4 + int.from_bytes(data[:4]):
            data += self._retry(self._tls.read)
        return data

    def discard_responses(self) -> None:
        with contextlib.suppress(OSError):
            while self.socket.recv(1 << 20):
                pass

    def _send_raw(self, data: bytes) -> None:
        view = memoryview(data)
        while view:
            sent = self.socket.send(view)
            self.sent_bytes += sent
            view = view[sent:]

    def _retry(self, call: Callable[[], Any]) -> Any:
        while True:
            try:
                return call()
            except ssl.SSLWantReadError:
                self._send_raw(self._outgoing.read())
                if not (data := self.socket.recv(1 << 16)):
                    raise ConnectionResetError from None
                self._incoming.write(data)


class Attacker:
    """Attacks the leader of a secure cluster. Its methods may be called from several threads."""

    def __init__(self, cluster: LocalCluster, dashboard: tuple[int, str] | None) -> None:
        self.cluster = cluster
        self.leader = cluster.leader()
        self._config = next(each for each in cluster.configs if each.node == self.leader)
        self._dashboard = dashboard
        self._context = tls.new_context(server_side=False)
        self._context.check_hostname = False
        self._context.verify_mode = ssl.CERT_NONE
        self._idle_shares: dict[int, float] = {}
        self._links: set[_Link] = set()
        with cluster.client(timeout=HANG_S) as root:
            root.users.set("mallory")
            self._token = root.users.create_token("mallory").secret

    def pid(self, wire: Wire = Wire.CLIENT) -> int:
        """The process that serves a port."""
        if wire is Wire.DASHBOARD and self._dashboard is not None:
            return self._dashboard[0]
        return self.cluster.processes[self.leader].pid

    def take_pause_s(self, pid: int) -> float:
        """The longest pause of a process's event loop since the previous call."""
        with (self.cluster.directory / "pauses" / str(pid)).open("r+b", buffering=0) as file:
            (pause_s,) = struct.unpack("d", file.read())
            file.seek(0)
            file.write(bytes(8))
        return float(pause_s)

    def measure(self, target: Target, attack: Attack) -> Cost:
        """Send an attack over one connection, and wait until the server has finished with it."""
        pid = self.pid(target.wire)
        idle_share = self._idle_share(pid)
        before_s = cpu_s(pid)
        began_s = time.monotonic()
        self.take_pause_s(pid)
        sent_bytes = self.send(target, attack)
        seen_s = 0.0
        is_ordered = target.protocol == "pbft" and target.wire is Wire.PEER
        quiet_s = 0.4 if is_ordered else 0.05  # an operation is executed some time after it arrives
        while (now_s := cpu_s(pid)) - seen_s > 0.003 + quiet_s * idle_share:
            seen_s = now_s
            time.sleep(quiet_s)
        idle_s = idle_share * (time.monotonic() - began_s)
        return Cost(max(now_s - before_s - idle_s, 0), sent_bytes, self.take_pause_s(pid))

    def _idle_share(self, pid: int) -> float:
        """The share of a core that a process needs for its heartbeats and timers."""
        if pid not in self._idle_shares:
            before_s = cpu_s(pid)
            time.sleep(1)
            self._idle_shares[pid] = cpu_s(pid) - before_s
        return self._idle_shares[pid]

    def send(self, target: Target, attack: Attack) -> int:
        """Send an attack, and wait for the server to hang up. Returns the bytes sent."""
        has_tls = target.wire not in (Wire.METRICS, Wire.DASHBOARD)
        link = _Link(self._address(target.wire), self._context if has_tls else None)
        self._links.add(link)
        reader = threading.Thread(target=link.discard_responses)
        burst: list[bytes] = []
        with contextlib.suppress(OSError):  # the server may hang up at any time
            link.shake_hands()
            encode = self._begin(link, target)
            reader.start()
            while attack.shape != HANDSHAKE and len(burst) < BURST_REQUESTS:
                burst.append(encode(attack))
                if sum(map(len, burst)) >= BURST_BYTES:
                    break
            link.send(b"".join(burst))
            if target.wire in (Wire.METRICS, Wire.JSON):
                time.sleep(0.3)  # the end of the input cancels pipelined requests
            link.socket.shutdown(socket.SHUT_WR)
        if reader.ident is not None:
            reader.join()
        self._links.discard(link)
        link.socket.close()
        return link.sent_bytes

    def hang_up(self) -> None:
        """End the calls of `send` in other threads."""
        for link in list(self._links):
            with contextlib.suppress(OSError):
                link.socket.shutdown(socket.SHUT_RDWR)

    def _address(self, wire: Wire) -> Any:
        config = self._config
        match wire:
            case Wire.CLIENT:
                return address(config.replicas[self.leader].client)
            case Wire.PEER:
                return address(config.replicas[self.leader].peer)
            case Wire.METRICS:
                return config.http_listener()
            case Wire.DASHBOARD:
                assert self._dashboard is not None
                return address(urlsplit(self._dashboard[1]).netloc)
        return config.etcd_listener()

    def _begin(self, link: _Link, target: Target) -> Callable[[Attack], bytes]:
        """Log in, or try to. Returns a function that encodes the next request."""
        token = self._token if target.has_token else f"qrt_{secrets.token_hex(32)}"
        match target.wire:
            case Wire.GRPC:
                http2 = Http2(token)
                link.send(http2.start())
                return http2.encode
            case Wire.JSON:
                return lambda attack: http(attack, "/health", f"Authorization: {token}\r\n")
            case Wire.METRICS | Wire.DASHBOARD:
                return lambda attack: http(attack, "/metrics")
            case Wire.PEER if target.protocol == "pbft":
                return self._begin_pbft(link, token)
            case Wire.CLIENT if target.protocol == "pbft":
                hello = msgspec.msgpack.decode(link.receive_frame()[4:], type=messages.Hello)
                link.send(framing.encode(signed_config.login(token, hello, link.binding())))
            case Wire.CLIENT:
                link.send(framing.encode(messages.Hello(token=token)))
        return lambda attack: framed(REQUESTS.get(attack.shape, REQUESTS["gets"])(attack))

    def _begin_pbft(self, link: _Link, token: str) -> Callable[[Attack], bytes]:
        key = secrets.token_bytes(KEY_BYTES)
        name = client_name(key, self._config.cluster, token)
        cluster, authenticator = node_credentials(name, key, self._config)
        codec = MessageCodec((Request, Read), authenticator, print, strict=True)
        peer = AuthenticatedLink(name, cluster, None, dial=self.leader, frame_bytes_max=1 << 26)
        peer.channel_binding = link.binding
        link.send(peer.take_reply())
        list(peer.receive(link.receive_frame()))
        link.send(peer.take_reply())
        timestamps = itertools.count(1)

        def encode(attack: Attack) -> bytes:
            receivers = tuple(self._config.replicas)
            copies = min(attack.count, 4_000) if attack.shape == "many messages" else 1
            if attack.shape == "several writes":
                write = REQUESTS["no-ops"](Attack("", min(attack.count, 19_000)))
                op = bytes(array(write, attack.depth + 1))
            elif attack.shape in PBFT_ONLY:
                count = attack.count if attack.shape in ("many requests", "many reads") else 1
                op = bytes(array(pack(messages.Query(1, [messages.Info()])), count))
            else:
                op = b"\x91" + REQUESTS[attack.shape](attack)
            if attack.shape == "many receivers":
                receivers += tuple(map(str, range(min(attack.count, 2_000))))
            operation = Operation(name, next(timestamps), op)
            message: Any = Request(Authenticated(name, operation, receivers))
            if attack.shape == "many reads":
                message = Read(operation.timestamp, op)
            return peer.seal([bytes(array(codec.encode(name, self.leader, message), copies))])

        return encode


@contextlib.contextmanager
def attacked_cluster(directory: Path, protocol: Any, *, dashboard: bool) -> Iterator[Attacker]:
    """Run a secure cluster with all its ports, and perhaps a dashboard."""
    require_linux()
    etcd = protocol != "pbft"
    prepare(directory, 0, 0, protocol, signed=False, secure=True, etcd=etcd, http=True)
    (directory / "pauses").mkdir()
    probe = Path(__file__).with_name("probe")
    environment = {"PYTHONPATH": str(probe), "PAUSES_DIRECTORY": str(directory / "pauses")}
    with contextlib.ExitStack() as stack:
        stack.enter_context(mock.patch.dict(os.environ, environment))
        cluster = stack.enter_context(LocalCluster(directory))
        logs = [directory / f"{node}.log" for node in cluster.processes]
        wait_until(lambda: all(" serves " in log.read_text() for log in logs))  # not just a quorum
        served = None
        if dashboard:
            command = [sys.executable, "-c", _DASHBOARD]
            pipes: dict[str, Any] = {"stdin": subprocess.PIPE, "stdout": subprocess.PIPE}
            process = stack.enter_context(
                subprocess.Popen(command, text=True, stderr=subprocess.DEVNULL, **pipes)
            )
            print(cluster.connection_string, file=process.stdin, flush=True)
            assert process.stdout is not None
            served = process.pid, process.stdout.readline()
        yield Attacker(cluster, served)
