"""A TCP proxy that breaks connections at chosen requests, silences them, or delays them."""

import contextlib
import socket
import threading
import time
from dataclasses import dataclass, field
from typing import Self

from support.servers.ports import HOST

CHUNK_BYTES = 1 << 16


@dataclass
class Cut:
    """The end of the next connection that carries a certain request. Its sender gets no answer.

    Attributes:
        request: Bytes that occur in the request.
        arrives_s: How much later the server gets the request nevertheless; None for never.
        struck: Set once a connection has been cut.
        due: Set it to deliver the request before `arrives_s` has passed.
        ended: Set once the request has been delivered or dropped.
    """

    request: bytes
    arrives_s: float | None
    struck: threading.Event = field(default_factory=threading.Event)
    due: threading.Event = field(default_factory=threading.Event)
    ended: threading.Event = field(default_factory=threading.Event)


class Wire:
    """Forwards connections from `port` to a server, during a `with` block.

    Attributes:
        port: The port for clients.
        is_down: While it is true, new connections are closed at once.
        server_port: Where new connections lead.
        delay_s: The least time that data takes in each direction.
    """

    def __init__(self, server_port: int) -> None:
        self.server_port = server_port
        self._listener = socket.create_server((HOST, 0))
        self._lock = threading.Lock()
        self._clients: set[socket.socket] = set()
        self._cut: Cut | None = None
        self._stays_down = False
        self.port: int = self._listener.getsockname()[1]
        self.is_down = False
        self.delay_s = 0.0
        self._silent: set[socket.socket] = set()
        self._closed = threading.Event()

    def __enter__(self) -> Self:
        threading.Thread(target=self._accept, daemon=True).start()
        return self

    def __exit__(self, *_: object) -> None:
        _shut(self._listener)
        self._listener.close()
        self._closed.set()
        self.cut_all()

    def cut_at(self, request: bytes, *, arrives_s: float | None, stays_down: bool = False) -> Cut:
        """Plan a cut. With `stays_down`, the wire carries nothing from then until `repair`."""
        self._stays_down = stays_down
        self._cut = cut = Cut(request, arrives_s)
        return cut

    def cut_all(self) -> None:
        """End all connections now."""
        with self._lock:
            for client in self._clients:
                _shut(client)

    def silence(self) -> None:
        """Let the present connections carry nothing any more, not even their end."""
        with self._lock:
            self._silent |= self._clients

    def repair(self) -> None:
        """Accept connections again, and drop a planned cut."""
        self._cut = None
        self.is_down = False

    def _accept(self) -> None:
        with contextlib.suppress(OSError):
            while True:
                client, _ = self._listener.accept()
                threading.Thread(target=self._serve, args=(client,), daemon=True).start()

    def _serve(self, client: socket.socket) -> None:
        with client, contextlib.suppress(OSError):
            with self._lock:
                self._clients.add(client)
            try:
                if not self.is_down:
                    self._connect(client)
            finally:
                with self._lock:
                    self._clients.remove(client)

    def _connect(self, client: socket.socket) -> None:
        with socket.create_connection((HOST, self.server_port)) as server:
            for end in client, server:
                end.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
            answers = threading.Thread(
                target=self._carry_answers, args=(server, client), daemon=True
            )
            answers.start()
            try:
                self._carry_requests(client, server)
            finally:
                _shut(server)
                answers.join()

    def _carry_requests(self, client: socket.socket, server: socket.socket) -> None:
        while data := self._receive(client, client):
            if cut := self._take_cut(data):
                self._strike(cut, data, client, server)
                return
            server.sendall(data)

    def _take_cut(self, data: bytes) -> Cut | None:
        with self._lock:
            cut = self._cut
            if cut is None or cut.request not in data:
                return None
            self._cut = None
            return cut

    def _strike(self, cut: Cut, data: bytes, client: socket.socket, server: socket.socket) -> None:
        if self._stays_down:
            self.is_down = True
            self.cut_all()
        _shut(client)
        cut.struck.set()
        try:
            if cut.arrives_s is not None:
                cut.due.wait(cut.arrives_s)
                server.sendall(data)
                time.sleep(0.1)  # a server may drop a request whose connection has ended
        finally:
            cut.ended.set()

    def _carry_answers(self, server: socket.socket, client: socket.socket) -> None:
        with contextlib.suppress(OSError):
            while data := self._receive(server, client):
                client.sendall(data)
        _shut(client)

    def _receive(self, source: socket.socket, client: socket.socket) -> bytes:
        """The next data from one end of a client's connection, once it is due at the other."""
        try:
            return source.recv(CHUNK_BYTES)
        finally:
            if client in self._silent:
                self._closed.wait()
            if self.delay_s:
                time.sleep(self.delay_s)


def _shut(end: socket.socket) -> None:
    with contextlib.suppress(OSError):
        end.shutdown(socket.SHUT_RDWR)
