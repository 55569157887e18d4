"""The simulated network: host names, delays and link faults."""

import errno
import itertools
import math
import socket
from collections.abc import Iterable
from typing import Any

from support.simulator.event_queue import EventQueue
from support.simulator.host_os import Machine
from support.simulator.tcp import Stream, Wire

DELAY_S = (0.0001, 0.001)
LOOKUP_TIMEOUT_S = 10.0


def names_of(some: Iterable[str]) -> list[str]:
    """Return the names as a list. A single string counts as one name."""
    return [some] if isinstance(some, str) else list(some)


class Link:
    """The link between two hosts, in both directions. Created by `World.link`.

    Connections behave as TCP does: data sent during a partition arrives after the link heals,
    unless the connection has timed out by then.
    """

    def __init__(self, forth: Wire, back: Wire, delay_s: tuple[float, float]) -> None:
        self._forth = forth
        self._back = back
        self._delay_s = delay_s

    def partition(self, one_way: bool = False) -> None:
        """Stop carrying data until `heal`. Neither end is notified.

        Args:
            one_way: Stop only the data from the first host to the second.
        """
        for wire in (self._forth,) if one_way else (self._forth, self._back):
            wire.open = False
        for stream in self._streams():
            stream.stall(stream.src.keepalive_s)

    def heal(self) -> None:
        """Carry data again, at the usual speed."""
        for wire in (self._forth, self._back):
            wire.open = True
            wire.loss = 0.0
            wire.drops_full_segments = False
            wire.range_s = self._delay_s
            wire.bytes_per_s = math.inf
        for stream in self._streams():
            stream.resume()

    def delay(
        self, low_s: float, high_s: float, drop: float = 0.0, bytes_per_s: float = math.inf
    ) -> None:
        """Add a delay to every TCP segment on this link. The setting lasts until `heal`.

        Args:
            low_s: The shortest delay, in seconds.
            high_s: The longest delay, in seconds.
            drop: The fraction of segments that are dropped, which TCP then retransmits.
            bytes_per_s: The bandwidth of each connection.
        """
        for wire in (self._forth, self._back):
            wire.range_s = (low_s, high_s)
            wire.loss = drop
            wire.bytes_per_s = bytes_per_s

    def drop_full_segments(self) -> None:
        """Lose each segment of the full size until `heal`, as a link with a wrong MTU does.

        A connection that has lost such a segment carries nothing more in that direction.
        """
        for wire in (self._forth, self._back):
            wire.drops_full_segments = True

    def drop_connections(self) -> None:
        """Drop every connection without notifying either end, as a restarted firewall does."""
        for stream in self._streams():
            stream.lost = True
            stream.stall(stream.src.keepalive_s)

    def reset_connections(self) -> None:
        """Reset every connection. Both ends get an error."""
        for stream in self._streams():
            for end in (stream.src, stream.dst):  # one end may have shut down its side
                end.fail(errno.ECONNRESET)

    def _streams(self) -> list[Stream]:
        return [*self._forth.streams, *self._back.streams]


class Network:
    """All hosts and the links between them."""

    def __init__(self, queue: EventQueue) -> None:
        self._queue = queue
        self.delay_s = DELAY_S
        self.has_name_servers = True
        self.hosts: dict[str, Machine] = {}
        self._by_address: dict[str, Machine] = {}
        self._wires: dict[tuple[Machine, Machine], Wire] = {}
        self._isolated: set[str] = set()

    def add(self, host: Machine) -> None:
        """Add a host to the network, so that other hosts can find it by name or by IP address."""
        self.hosts[host.name] = host
        self._by_address[host.address] = host

    def link(self, one: str, other: str) -> Link:
        """Return the link between two hosts."""
        return Link(*self.wires(self.hosts[one], self.hosts[other]), self.delay_s)

    def isolate(self, name: str) -> None:
        """Cut the links between one host and all others."""
        self.partition([name], self.hosts.keys() - {name})
        self._isolated.add(name)  # also from hosts created later

    def partition(self, *sides: Iterable[str]) -> None:
        """Cut every link between hosts on different sides."""
        for one, other in itertools.combinations([sorted(names_of(side)) for side in sides], 2):
            for a, b in itertools.product(one, other):
                self.link(a, b).partition()

    def heal(self, name: str | None = None) -> None:
        """Heal every link, or those of one host."""
        self._isolated -= self.hosts.keys() if name is None else {name}
        for one, other in itertools.combinations(self.hosts, 2):
            if name in (None, one, other):
                self.link(one, other).heal()

    def wires(self, one: Machine, other: Machine) -> tuple[Wire, Wire]:
        """Return the wire from `one` to `other` and the wire back, creating them on first use."""
        wires = []
        for pair in ((one, other), (other, one)):
            if pair not in self._wires:
                wire = Wire(self._queue, *pair, self.delay_s)
                self._wires[pair] = wire
                wire.open = one is other or self._isolated.isdisjoint((one.name, other.name))
            wires.append(self._wires[pair])
        return wires[0], wires[1]

    def reconnect(self, host: Machine) -> None:
        """Resume sending TCP data to a host whose power has been restored.

        The host no longer knows these connections, so it resets them.
        """
        for (_, dst), wire in self._wires.items():
            if dst is host:
                for stream in list(wire.streams):
                    stream.resume()

    def resolve(self, name: str | bytes | None) -> str:
        """Return the IP address for a host name. Raises socket.gaierror if the name is unknown."""
        text = name.decode() if isinstance(name, bytes) else name or "0.0.0.0"
        if text in self.hosts:
            return self.hosts[text].address
        if text == "localhost":
            return "127.0.0.1"
        try:
            socket.inet_aton(text)
        except OSError:
            raise socket.gaierror(socket.EAI_NONAME, f"unknown host {text!r}") from None
        return text

    def addresses(self, name: str | bytes | None, port: Any, *_: Any, **__: Any) -> list[Any]:
        """Like socket.getaddrinfo."""
        number = port.decode() if isinstance(port, bytes) else port or 0
        if isinstance(number, str):  # from an environment variable, or a name such as "http"
            try:
                number = int(number) if number.isdecimal() else socket.getservbyname(number)
            except OSError:
                text = f"unknown service {number!r}"
                raise socket.gaierror(socket.EAI_SERVICE, text) from None
        address = self.resolve(name), number
        return [(socket.AF_INET, socket.SOCK_STREAM, socket.IPPROTO_TCP, "", address)]

    def host_at(self, address: str, asking: Machine) -> Machine | None:
        """Return the host with `address`, or None. A loopback address means the host `asking`."""
        resolved = self.resolve(address)
        if resolved.startswith("127.") or resolved == "0.0.0.0":
            return asking
        return self._by_address.get(resolved)
