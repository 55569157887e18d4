"""A TCP proxy that makes a server on this machine seem to be across a network.

A round trip of 1 ms needs a delay of less than half a millisecond in each direction. Toxiproxy and
the timers of asyncio count in whole milliseconds, and netem needs root. This proxy therefore waits
in `select`, which counts in microseconds.
"""

import contextlib
import multiprocessing
import select
import socket
import statistics
import time
from collections import deque
from collections.abc import Iterator

HOST = "127.0.0.1"
CHUNK_BYTES = 1 << 16
PROBES = 50
CORRECTIONS_MAX = 10
TOLERANCE = 0.03
"""By which share a measured round trip may differ from the wanted one without a correction."""

_context = multiprocessing.get_context("fork")


class DelayedNetwork:
    """Proxies that share one round-trip time, which any forked process may change."""

    def __init__(self) -> None:
        self._delay_s = _context.RawValue("d", 0.0)
        self._calibrated_s = 0.0

    @contextlib.contextmanager
    def proxy(self, server_port: int) -> Iterator[int]:
        """Run a proxy for a server in a process of its own, and yield the proxy's port."""
        with socket.create_server((HOST, 0)) as listener:
            process = _context.Process(target=self._serve, args=(listener, server_port))
            process.start()
            try:
                yield listener.getsockname()[1]
            finally:
                process.kill()
                process.join()

    def calibrate(self, round_trip_ms: float) -> float:
        """Find the delay for a round-trip time. Returns the time that is then measured, in ms."""
        # Waking the proxy takes time, too. Without this correction, the round trip would be longer
        # than stated, which would favour the systems that need few round trips.
        self._delay_s.value = round_trip_ms / 2000
        measured_ms = self._measure_ms()
        for _ in range(CORRECTIONS_MAX):
            excess_ms = measured_ms - round_trip_ms
            if abs(excess_ms) <= TOLERANCE * round_trip_ms:
                break
            self._delay_s.value = max(self._delay_s.value - excess_ms / 2000, 0)
            measured_ms = self._measure_ms()
        self._calibrated_s = self._delay_s.value
        return measured_ms

    def add_delay(self) -> None:
        """Switch all connections to the round-trip time that has been calibrated."""
        self._delay_s.value = self._calibrated_s

    def remove_delay(self) -> None:
        """Forward all data at once, until the next `add_delay`."""
        self._delay_s.value = 0

    def _measure_ms(self) -> float:
        """Return the median time that one byte takes through a proxy and back."""
        with (
            socket.create_server((HOST, 0)) as listener,
            self.proxy(listener.getsockname()[1]) as port,
        ):
            return _round_trip_ms(listener, port)

    def _serve(self, listener: socket.socket, server_port: int) -> None:
        """Forward data in both directions, until this process is killed."""
        peers: dict[socket.socket, socket.socket] = {}
        in_flight: deque[tuple[float, socket.socket, bytes]] = deque()
        while True:
            wait_s = max(in_flight[0][0] - time.monotonic(), 0) if in_flight else None
            for source in select.select([listener, *peers], [], [], wait_s)[0]:
                if source is listener:
                    peers |= _connect(listener, server_port)
                    continue
                data = b""
                with contextlib.suppress(ConnectionError):
                    data = source.recv(CHUNK_BYTES)
                target = peers[source] if data else peers.pop(source)
                in_flight.append((time.monotonic() + self._delay_s.value, target, data))

            while in_flight and in_flight[0][0] <= time.monotonic():
                _, target, data = in_flight.popleft()
                with contextlib.suppress(OSError):  # the other side has disconnected
                    if data:
                        target.sendall(data)
                    else:
                        target.shutdown(socket.SHUT_WR)


def loopback_round_trip_ms() -> float:
    """Return the median round-trip time without a proxy, which scripts/with-delay lengthens."""
    with socket.create_server((HOST, 0)) as listener:
        return _round_trip_ms(listener, listener.getsockname()[1])


def _round_trip_ms(listener: socket.socket, port: int) -> float:
    """Return the median time that one byte takes to a listener behind `port`, and back."""
    times_s = []
    with socket.create_connection((HOST, port)) as client, listener.accept()[0] as server:
        for _ in range(PROBES):
            began_at = time.monotonic()
            client.sendall(b"?")
            server.sendall(server.recv(1))
            client.recv(1)
            times_s.append(time.monotonic() - began_at)
    return 1000 * statistics.median(times_s)


def _connect(listener: socket.socket, server_port: int) -> dict[socket.socket, socket.socket]:
    """Accept a client, and connect it to the server. Returns the peer of each of the sockets."""
    client, server = listener.accept()[0], socket.create_connection((HOST, server_port))
    for each in client, server:
        each.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
    return {client: server, server: client}
