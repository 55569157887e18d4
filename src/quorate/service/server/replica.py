"""A replica of the service, with its connections to clients."""

from __future__ import annotations

import asyncio
import ipaddress
import logging
import os
import time
from collections import Counter
from collections.abc import Callable, Coroutine
from pathlib import Path
from typing import Any, cast

import msgspec

from quorate.errors import BadMessage, StorageError, UsageError
from quorate.kernel import Actor
from quorate.runtime.disk import Disk, free_bytes, open_directory
from quorate.runtime.event_loop import listen
from quorate.runtime.node import Node
from quorate.service.api import messages
from quorate.service.api.errors import Code, ServiceError
from quorate.service.api.messages import RequestKind
from quorate.service.api.paths import SOCKET
from quorate.service.config import Address, Config, address, client_address
from quorate.service.replication.backend import Ordering, now_ms
from quorate.service.replication.paxos import PaxosOrdering
from quorate.service.server.relay import relay

log = logging.getLogger(__name__)

_request = msgspec.msgpack.Decoder(messages.FromClient)
RESERVED_FILES = 128
"""How many open files are reserved for the replica and its peers, but at most half of the limit.
Clients may use the others."""
WARN_EVERY_S = 60.0
KEPT_BYTES_MAX = 256 << 20
"""The most memory for all clients together: incomplete requests, and answers not yet read."""
LOOK_BYTES = 16 << 20
"""How many bytes go to and from clients between two checks of that limit."""


class Connection(asyncio.Protocol):
    """A connection to a client."""

    def __init__(self, server: Server) -> None:
        self._server = server
        self._frames = messages.FrameReader()
        self._transport: asyncio.Transport | None = None
        self.full = False

    def connection_made(self, transport: asyncio.BaseTransport) -> None:
        self._transport = cast("asyncio.Transport", transport)
        self._server.joined(self)
        self.send(self._server.hello())

    def connection_lost(self, error: Exception | None) -> None:
        self._transport = None
        self._server.connections.pop(self, None)
        self._server.ordering.unwatch(self)

    @property
    def unsent_bytes(self) -> int:
        """How many bytes are still to be sent."""
        return 0 if self._transport is None else self._transport.get_write_buffer_size()

    @property
    def kept_bytes(self) -> int:
        """How much memory the client uses here."""
        return self._frames.buffered_bytes + self.unsent_bytes

    def pause_writing(self) -> None:
        """Stop reading requests, because the client does not read its answers."""
        self.full = True
        if self._transport is not None:
            self._transport.pause_reading()

    def resume_writing(self) -> None:
        self.full = False
        if self._transport is not None:
            self._transport.resume_reading()

    def data_received(self, data: bytes) -> None:
        self._server.heard(self)
        self._server.passes(len(data))
        try:
            for body in self._frames.feed(data):
                self._server.request(self, _request.decode(body), body)
        except (BadMessage, msgspec.DecodeError, UnicodeDecodeError, RecursionError) as error:
            self._server.warn("a client sent an invalid request and was disconnected")
            self.send(
                messages.Refused(RequestKind.FRAME, 0, Code.INVALID_ARGUMENT, f"bad frame: {error}")
            )
            self.close()

    def send(self, message: Any) -> None:
        """Send a message, unless the client has gone."""
        if self._transport is not None:
            frame = messages.encode(message)
            self._transport.write(frame)
            self._server.passes(len(frame))

    def close(self) -> None:
        """Close the connection after everything has been sent."""
        if self._transport is not None:
            self._transport.close()

    def abort(self) -> None:
        """Close the connection at once, even if the client does not read."""
        if self._transport is not None:
            self._transport.abort()

    async def relay(self, where: Address) -> None:
        """Relay the connection to the leader at `where`."""
        if self._transport is not None:
            await relay(self._transport, where, lambda: self._server.heard(self))


def ordering_of(config: Config) -> type[Ordering]:
    """The Ordering class for a cluster's protocol."""
    if config.protocol == "pbft":
        from quorate.service.replication.pbft import PbftOrdering  # it needs another package

        return PbftOrdering
    return PaxosOrdering


def initial_state(config: Config) -> Actor:
    """The initial state of a replica with an empty disk."""
    return ordering_of(config).initial_state(config)


def as_it_is(actor: Actor) -> Actor:
    """Return the replica unchanged."""
    return actor


class Server:
    """A replica that serves clients. `arm` may replace its actor, say, by a Byzantine one."""

    def __init__(
        self,
        config: Config,
        on_stop: Callable[[BaseException | None], None],
        record: Path | None = None,
        arm: Callable[[Actor], Actor] = as_it_is,
    ) -> None:
        self.config = config
        self.connections: dict[Connection, None] = {}  # the longest silent one first
        self._listener: asyncio.Server | None = None
        self._tasks: set[asyncio.Task[None]] = set()
        self._warned: dict[str, float] = {}
        self._kept_back: Counter[str] = Counter()
        self._passed_bytes = 0
        self.ordering = ordering_of(config)(config)
        credentials = self.ordering.credentials(config)
        files, limits = raise_file_limit(), credentials.limits
        room = files - min(RESERVED_FILES, files // 2)
        guests = min(limits.guests, room // 2)  # guests need files, too
        self._clients_max = room - guests
        self._place = client_address(config.replicas[config.node].client)
        self.node = self.ordering.node = Node(
            arm(self.ordering.initial_state(config)),
            directory=Path(config.directory),
            cluster=credentials.cluster,
            authenticator=credentials.authenticator,
            limits=msgspec.structs.replace(limits, guests=guests),
            peers={n: address(r.peer) for n, r in config.replicas.items() if n != config.node},
            listen=address(config.replicas[config.node].peer) if self._place[1] else None,
            on_output=self.ordering.on_output,
            on_stop=on_stop,
            record=record,
            host_messages=self.ordering.host_messages,
            on_message=self.ordering.on_message,
        )

    async def start(self) -> None:
        """Recover, join the cluster, and listen for clients."""
        lock = open_directory(Path(self.config.directory), Disk())  # unless it is in use
        try:
            self.ordering.load()
        finally:
            os.close(lock)
        await self.node.start()
        host, port = self._place
        if port and (problem := hidden(self.config, self.node.transport.address[0])):
            log.warning(problem)
        try:
            self.ordering.begin()
            if port:
                self._listener = await listen(lambda: Connection(self), host, port)
            else:  # a folder, which is the working directory: socket paths must be short
                loop = asyncio.get_running_loop()
                self._listener = await loop.create_unix_server(lambda: Connection(self), SOCKET)
        except OSError as error:
            await self.node.stop()
            raise UsageError(f"cannot listen for clients on {host}:{port}: {error}") from error
        except StorageError:
            await self.node.stop()
            raise

    async def stop(self) -> None:
        """Leave the cluster. All acknowledged writes are on disk."""
        if self._listener is not None:
            self._listener.close()
        for connection in list(self.connections):
            connection.close()
        await self.ordering.stop()
        await self.node.stop()

    # Connections. Idle ones must not get in the way of the others.

    def joined(self, connection: Connection) -> None:
        """Add a client that has connected."""
        self.connections[connection] = None
        self._make_room()

    def _make_room(self) -> None:
        """If there are too many connections, close the one that has been silent longest. A relayed
        connection counts twice."""
        if len(self.connections) + len(self._tasks) > self._clients_max:
            self.warn("too many clients: the connection that was idle longest is closed")
            idle = next(iter(self.connections))
            del self.connections[idle]
            idle.abort()

    def heard(self, connection: Connection) -> None:
        """Note that a client has sent something."""
        if self.connections.pop(connection, 0) is None:
            self.connections[connection] = None

    def passes(self, size: int) -> None:
        """Count bytes sent to clients or received from them. If clients use too much memory,
        disconnect the one that uses most."""
        self._passed_bytes += size
        if self._passed_bytes < LOOK_BYTES:
            return
        self._passed_bytes = 0
        kept = {each: each.kept_bytes for each in self.connections}
        while sum(kept.values()) > KEPT_BYTES_MAX:
            most = max(kept, key=kept.__getitem__)
            del kept[most]
            self.warn("clients use too much memory: the connection that uses most is closed")
            most.abort()

    def warn(self, text: str) -> None:
        """Log a warning that clients can cause, at most once a minute."""
        now = time.monotonic()
        if now - self._warned.get(text, -WARN_EVERY_S) >= WARN_EVERY_S:
            self._warned[text] = now
            more = self._kept_back.pop(text, 0)
            log.warning("%s%s", text, f" ({more} more since the last one)" if more else "")
        else:
            self._kept_back[text] += 1

    # Requests.

    def hello(self) -> messages.Hello:
        """The first message to a client."""
        config, leader = self.config, self.ordering.leader()
        leads = self.ordering.status().leader == config.node
        return messages.Hello(
            messages.VERSION, config.cluster, config.node, now_ms(), leads, leader
        )

    def request(self, connection: Connection, message: messages.FromClient, body: bytes) -> None:
        """Handle one request of a client."""
        kind = type(message)
        if kind is messages.Write or kind is messages.Query:
            self.ordering.take(connection, message, body)  # type: ignore[arg-type]
        elif isinstance(message, messages.Watch):
            self.ordering.watch(connection, message)
        elif isinstance(message, messages.Unwatch):
            self.ordering.unwatch(connection, message.id)
        elif kind is messages.Ping:
            connection.send(messages.Pong(now_ms()))
        elif kind is messages.Status:
            connection.send(self._report())
        elif isinstance(message, messages.Reconfigure):
            self._run(self._reconfigure(connection, message))
        elif isinstance(message, messages.Hello) and message.version != messages.VERSION:
            age = "a newer" if message.version > messages.VERSION else "an older"
            self.warn(f"a client is not served: it has {age} version of Quorate than this replica")
            connection.send(
                messages.Refused(
                    RequestKind.FRAME,
                    0,
                    Code.INCOMPATIBLE_VERSION,
                    f"this replica speaks version {messages.VERSION}",
                )
            )
            connection.close()
        elif isinstance(message, messages.Hello) and message.relay:
            if leader := self.hello().leader:
                self._run(connection.relay(client_address(leader)))
                self._make_room()
            else:
                connection.close()  # the client will ask again

    def _run(self, work: Coroutine[Any, Any, None]) -> None:
        self._tasks.add(task := asyncio.get_running_loop().create_task(work))
        task.add_done_callback(self._tasks.discard)

    async def _reconfigure(self, connection: Connection, request: messages.Reconfigure) -> None:
        try:
            await self.ordering.reconfigure(request)
        except (ServiceError, UsageError) as error:
            code = error.code if isinstance(error, ServiceError) else Code.INVALID_ARGUMENT
            connection.send(
                messages.Refused(RequestKind.RECONFIGURE, 0, code, str(error), self.hello().leader)
            )
        else:
            connection.send(messages.Done())

    def _report(self) -> messages.Report:
        import quorate  # here, because type checkers would see a circular import

        status, machine = self.ordering.status(), self.ordering.machine
        return messages.Report(
            node=self.config.node,
            cluster=self.config.cluster,
            role=status.role,
            leader=status.leader,
            ballot=status.ballot,
            decided=status.decided,
            applied=machine.slot,
            revision=machine.revision,
            keys=len(machine),
            snapshot=status.snapshot,
            endpoints=self.ordering.endpoints(),
            sent=dict(self.node.transport.sent),
            members=self.ordering.members(),
            warning=self.ordering.warning,
            peers=self.ordering.peers(),
            version=quorate.__version__,
            clock=time.time(),
            disk_free=0 if self.node.disk_is_full else free_bytes(Path(self.config.directory)),
            clients=len(self.connections),
            clients_max=self._clients_max,
            linked=sorted(self.node.transport.peers & self.node.transport.linked),
        )


def hidden(config: Config, listens: str) -> str:
    """A warning if a replica `listens` at an address that only its own host can reach, although
    others are on other hosts. Many systems give such an address to the host's own name."""
    hosts = {address(replica.peer)[0] for replica in config.replicas.values()}
    name = address(config.replicas[config.node].peer)[0]
    if len(hosts) < 2 or name == listens or not ipaddress.ip_address(listens).is_loopback:
        return ""
    return f"{name} is {listens} here, so no other host can reach {config.node}: see /etc/hosts"


def raise_file_limit() -> int:
    """Raise the limit of open files as far as possible, and return it."""
    try:
        import resource
    except ImportError:  # Windows
        return 512
    soft, hard = resource.getrlimit(resource.RLIMIT_NOFILE)
    wanted = min(hard, 65_536) if hard != resource.RLIM_INFINITY else 65_536
    while soft < wanted:
        try:
            resource.setrlimit(resource.RLIMIT_NOFILE, (wanted, hard))
            return wanted
        except ValueError:  # macOS has a lower limit that it does not report
            wanted //= 2
    return soft
