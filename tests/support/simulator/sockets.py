"""Simulated TCP sockets."""

import errno
import os
import selectors
import socket
from collections import deque
from typing import Any, Self

from quorate._util.net import TCP_KEEPIDLE
from support.simulator.host_os import Machine, error_of
from support.simulator.network import Network
from support.simulator.tcp import GIVE_UP_S, End, Segment, Stream, Wire

SYNS_MAX = 7  # sent 1, 2, 4 … s apart, so that connecting times out after 127 s

Address = tuple[str, int]


class Socket(End):
    """A simulated TCP socket, with the methods that asyncio uses."""

    family = socket.AF_INET
    type = socket.SOCK_STREAM
    proto = socket.IPPROTO_TCP

    def __init__(self, host: Machine, network: Network) -> None:
        self.host = host
        self._network = network
        self._fd = host.open_socket(self)
        self._address: Address = ("0.0.0.0", 0)
        self._peer: Address | None = None
        self.out: Stream | None = None
        self.received = bytearray()
        self.ended = False
        self.closed = False
        self._broken = False
        self._error = 0
        self._connecting = False
        self._backlog: deque[Socket] | None = None
        self._backlog_max = 0
        self._options: dict[tuple[int, int | None], int] = {}
        self._blocks = True

    @property
    def name(self) -> str:  # type: ignore[override]
        """The local address of the socket, as "host:port"."""
        return f"{self._address[0]}:{self._address[1]}"

    @property
    def timeout_s(self) -> float:
        """How long unacknowledged data is retransmitted before the connection times out."""
        name = getattr(socket, "TCP_USER_TIMEOUT", None)  # only Linux has this option
        return self._options.get((socket.IPPROTO_TCP, name), 0) / 1000 or GIVE_UP_S

    @property
    def keepalive_s(self) -> float:
        """How long this end takes to notice that an idle connection is dead."""
        if not self._options.get((socket.SOL_SOCKET, socket.SO_KEEPALIVE)):
            return float("inf")
        option = self._options.get
        idle = option((socket.IPPROTO_TCP, TCP_KEEPIDLE), 7200)
        interval = option((socket.IPPROTO_TCP, socket.TCP_KEEPINTVL), 75)
        return float(idle + interval * option((socket.IPPROTO_TCP, socket.TCP_KEEPCNT), 9))

    # The methods that the simulated network calls.

    def events(self) -> int:
        """Return the selector events for which the socket is ready."""
        ready = 0
        if self.received or self.ended or self._error or self._backlog:
            ready |= selectors.EVENT_READ
        if not self._connecting and (self.out is None or self.out.room > 0 or self._error):
            ready |= selectors.EVENT_WRITE
        return ready

    def touch(self) -> None:
        """Tell the host's loop that the socket may have become ready."""
        self.host.touch(self._fd)

    def vanish(self) -> None:
        """Lose the connection without telling the other end, because the host lost power."""
        for sock in self._backlog or ():
            sock.vanish()
        if self.out is not None:
            self.out.wire.streams.pop(self.out, None)
            self._broken = True

    def fail(self, code: int) -> None:
        """Fail the connection with an error number."""
        if not self.closed and not self._broken:
            self._error = code
            self._connecting = False
            self.ended = True
            self._broken = True
            self.touch()
        if self.out is not None:
            self.out.wire.streams.pop(self.out, None)

    # The methods of socket.socket.

    def fileno(self) -> int:
        """Return the descriptor, or -1 if the socket is closed."""
        return -1 if self.closed else self._fd

    def setblocking(self, flag: bool) -> None:
        """Accept False; raise an error for True, because simulated sockets never block."""
        self._blocks = flag
        if flag:
            raise self._would_block(errno.EAGAIN)

    def _would_block(self, code: int) -> Exception:
        """Return the exception to raise where a real socket would block."""
        if self._blocks:
            return NotImplementedError("a simulated socket cannot block; use the event loop")
        return BlockingIOError(code, os.strerror(code))

    def getblocking(self) -> bool:
        """Return whether the socket is in blocking mode."""
        return self._blocks

    def set_inheritable(self, inheritable: bool) -> None:
        """Do nothing, because a simulated host runs no other programs."""

    def settimeout(self, seconds: float | None) -> None:
        """Accept only a timeout of zero."""
        self.setblocking(seconds != 0)

    def gettimeout(self) -> float:
        """Return zero, because the socket never blocks."""
        return 0.0

    def setsockopt(self, level: int, name: int, value: Any) -> None:
        """Set an option. Only those for timeouts have an effect."""
        if isinstance(value, int):
            self._options[level, name] = value

    def getsockopt(self, level: int, name: int) -> int:
        """Return the value of an option, or the pending error."""
        if (level, name) == (socket.SOL_SOCKET, socket.SO_ERROR):
            code = self._error
            self._error = 0
            return code
        return self._options.get((level, name), 0)

    def getsockname(self) -> Address:
        """Return the address of this end."""
        return self._address

    def getpeername(self) -> Address:
        """Return the address of the other end."""
        if self._peer is None:
            raise error_of(errno.ENOTCONN)
        return self._peer

    def bind(self, address: Address) -> None:
        """Choose the local address."""
        ip = self._network.resolve(address[0])
        port = address[1] or self.host.next_port()
        if self._network.host_at(ip, self.host) is not self.host:
            raise error_of(errno.EADDRNOTAVAIL)
        if port in self.host.listening:
            raise error_of(errno.EADDRINUSE)
        self._address = (ip, port)

    def listen(self, backlog: int = 128) -> None:
        """Listen for connections. At most `backlog` wait for the program to accept them."""
        port = self._address[1]
        if self.host.listening.get(port, self) is not self:
            raise error_of(errno.EADDRINUSE)
        self._backlog = self._backlog or deque()
        self._backlog_max = backlog
        self.host.listening[port] = self

    def accept(self) -> tuple[Socket, Address]:
        """Accept a waiting connection."""
        if not self._backlog:
            raise self._would_block(errno.EAGAIN)
        self.host.refuse_too_many_files()
        sock = self._backlog.popleft()
        sock._fd = self.host.open_socket(sock)
        if self._backlog:
            self.touch()
        return sock, sock.getpeername()

    def connect(self, address: Address) -> None:
        """Start the TCP handshake with `address`, without waiting for it to complete.

        Like a real non-blocking socket, this method raises an error instead of blocking.
        """
        queue = self.host.queue
        there = self._network.host_at(address[0], self.host)
        self._address = (self.host.address, self._address[1] or self.host.next_port())
        self._peer = (there.address if there else address[0], address[1])
        self._connecting = True
        queue.at(self.host.now, self._syn, there, 0)
        raise self._would_block(errno.EINPROGRESS)

    def _syn(self, there: Machine | None, sent: int) -> None:
        if not self._connecting or self.closed:
            return
        if sent == SYNS_MAX:
            return self.fail(errno.ETIMEDOUT)

        queue = self.host.queue
        queue.at(queue.now + 2**sent, self._syn, there, sent + 1)
        if there is None or not there.powered:
            return
        forth, back = self._network.wires(self.host, there)
        if forth.open and back.open:
            draw = queue.draw.random
            delay = forth.delay_s(draw()) + back.delay_s(draw())
            queue.at(queue.now + delay, self._complete_handshake, there, forth, back)

    def _complete_handshake(self, there: Machine, forth: Wire, back: Wire) -> None:
        """Complete the handshake. The other host's kernel does this without its program."""
        if not self._connecting or self.closed or self._peer is None or not there.powered:
            return
        listener = there.listening.get(self._peer[1])
        if (
            listener is None
            or listener._backlog is None
            or not listener._is_reachable_from(self.host)
        ):
            return self.fail(errno.ECONNREFUSED)
        if len(listener._backlog) >= listener._backlog_max:
            return  # this SYN is dropped; the next one may succeed

        sock = Socket.__new__(Socket)
        sock._accepted(there, self)
        self.out = Stream(forth, self, sock)
        sock.out = Stream(back, sock, self)
        self.out.back = sock.out
        sock.out.back = self.out
        forth.streams[self.out] = None
        back.streams[sock.out] = None

        self._connecting = False
        self.touch()
        listener._backlog.append(sock)
        listener.touch()

    def _is_reachable_from(self, other: Machine) -> bool:
        """Return whether `other` can reach this socket. Only its own host can reach 127.0.0.1."""
        return other is self.host or not self._address[0].startswith("127.")

    def _accepted(self, host: Machine, peer: Socket) -> None:
        """Initialize this socket as the server's end of a new connection from `peer`.

        The socket has no descriptor until the program on `host` accepts the connection.
        """
        assert peer._peer is not None
        self.host = host
        self._fd = -1
        self._address = peer._peer
        self._peer = peer._address
        self.received = bytearray()
        self.ended = False
        self.closed = False
        self._broken = False
        self._connecting = False
        self._error = 0
        self._options = {}
        self._blocks = True
        self._backlog = None
        self._backlog_max = 0

    def _raise_error(self) -> None:
        if self._error:
            code = self._error
            self._error = 0
            raise error_of(code)

    def send(self, data: Any, flags: int = 0) -> int:
        """Send as much as fits into the send buffer."""
        self._raise_error()
        if self.out is None or self.closed or self._broken:
            raise error_of(errno.EPIPE)
        taken = bytes(data[: self.out.room])
        if not taken:
            if not len(data):
                return 0
            raise self._would_block(errno.EAGAIN)
        self.out.send(taken)
        return len(taken)

    def sendmsg(self, buffers: Any) -> int:
        """Like `send`, for several buffers."""
        return self.send(b"".join(buffers))

    def recv(self, size: int, flags: int = 0) -> bytes:
        """Return data that has arrived."""
        self.host.refuse_without_memory(size)
        if self.received:
            data = bytes(self.received[:size])
            del self.received[:size]
            if self.out is not None:
                self.out.back.read()
            if self.received or self.ended:
                self.touch()  # there is more to read, or the end of the stream
            return data
        self._raise_error()
        if not self.ended:
            raise self._would_block(errno.EAGAIN)
        return b""

    def recv_into(self, buffer: Any, size: int = 0, flags: int = 0) -> int:
        """Like `recv`, into a buffer."""
        data = self.recv(size or len(buffer))
        buffer[: len(data)] = data
        return len(data)

    def shutdown(self, how: int) -> None:
        """Tell the other end that nothing more will be sent."""
        if self.out is not None and how != socket.SHUT_RD:
            self.out.send(Segment.FIN)

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *_: object) -> None:
        self.close()

    def close(self) -> None:
        """Close the connection, or stop listening."""
        if self.closed:
            return
        self.closed = True
        self.host.close_socket(self._fd)
        for sock in self._backlog or ():
            sock.close()
        if self._backlog is not None:
            self.host.listening.pop(self._address[1], None)
        if self.out is not None and not self._broken:
            self.out.send(Segment.RST if self.received else Segment.FIN)
