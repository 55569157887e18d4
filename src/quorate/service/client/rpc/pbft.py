"""The client of a Byzantine cluster: it believes an answer that f + 1 replicas give.

It runs the client role of PBFT on links to all replicas. Its name is the public key of a key pair
that it generates. It trusts only the public keys in the cluster's file.
"""

from __future__ import annotations

import asyncio
import secrets
import time
from collections import deque
from typing import Any

import msgspec

from quorate._util.fork import process
from quorate.kernel import NodeId, Output
from quorate.properties.replication import Accepted
from quorate.protocols import pbft
from quorate.protocols.pbft.messages import Invoke
from quorate.runtime import Node
from quorate.runtime.event_loop import require_assertions
from quorate.runtime.keys import KEY_BYTES, public_of
from quorate.service.api import messages
from quorate.service.api.errors import Unsupported
from quorate.service.api.pbft import Answers, node_credentials, replica_group
from quorate.service.client.async_client import AsyncClient
from quorate.service.client.rpc.connection import Link
from quorate.service.client.rpc.dispatcher import SILENCE_S
from quorate.service.client.rpc.watch import Watch
from quorate.service.config import Members, address, find_cluster, locate

OPERATION_BYTES_SOFT = 1 << 20
LINKS_S = 0.002
IDLE_S = 30.0
"""How long an unused client stays connected: replicas have room for a thousand clients."""

_told = msgspec.msgpack.Decoder(Answers)


class _QuorumLink:
    """A link to all replicas, which believes an answer that enough of them give.

    They execute one operation at a time. Messages that are written meanwhile form the next one. A
    new link takes over the key and the numbers of the `former` one, because the client's session
    belongs to them.
    """

    def __init__(self, client: AsyncClient, members: Members, former: _QuorumLink | None) -> None:
        self._client = client
        self._unasked: deque[bytes] = deque()
        self._number: int = former._number if former else 0
        self._busy, self._asked = False, 0.0
        self.lost = asyncio.Event()
        self.hello, self.since, self.heard = messages.Hello(), 0.0, float("inf")  # never "silent"
        self._private: bytes = former._private if former else secrets.token_bytes(KEY_BYTES)
        me, self._group = public_of(self._private).hex(), replica_group(members)
        cluster, authenticator = node_credentials(me, self._private, members)
        self.node = Node(
            pbft.Client(me, self._group, 0),
            directory=None,
            cluster=cluster,
            authenticator=authenticator,
            peers={node: address(replica.peer) for node, replica in members.replicas.items()},
            listen=None,
            on_output=self._on_output,
            on_stop=lambda _: self.lost.set(),
        )

    async def start(self) -> None:
        """Connect to all replicas but f: the correct ones among them are enough for an answer."""
        await self.node.start()
        enough = len(self._group.nodes) - self._group.strong.faults
        while len(self.node.transport.linked) < enough:
            await asyncio.sleep(LINKS_S)
        self._rest(-1)

    def _rest(self, number: int) -> None:
        """Disconnect if there was no operation since `number`; otherwise check again later."""
        if self._number == number and not self._busy:
            self.abort()
        if not self.lost.is_set():
            asyncio.get_running_loop().call_later(IDLE_S, self._rest, self._number)

    def write(self, message: Any) -> None:
        if type(message) is messages.Ping:
            return  # `hangs` tells whether replicas answer
        self._unasked.append(messages.encode_body(message))
        if not self._busy:
            self._ask()

    @property
    def hangs(self) -> bool:
        """Whether an operation has waited too long for its answer."""
        return self._busy and time.monotonic() > self._asked + SILENCE_S

    def _ask(self) -> None:
        taken, size = [], 0
        while self._unasked and size < OPERATION_BYTES_SOFT:
            taken.append(msgspec.Raw(self._unasked.popleft()))
            size += len(taken[-1])
        self._busy, self._asked = True, time.monotonic()
        self._number += 1
        self.node.submit(self.node.actor.me, Invoke(self._number, messages.encode_body(taken)))

    def _on_output(self, role: NodeId, output: Output) -> None:
        if type(output) is Accepted:
            self._busy = False
            for answer in _told.decode(output.result):
                self._client.received(self, answer)
            if self._unasked and not self._busy:
                self._ask()

    def close(self) -> None:
        self.lost.set()

    def abort(self) -> None:
        self.node.transport.abort()
        self.lost.set()


class PbftClient(AsyncClient):
    """An AsyncClient for a Byzantine cluster, which no single replica can deceive."""

    def __init__(self, endpoints: Any = None, timeout: float = 5.0) -> None:
        members = endpoints if isinstance(endpoints, Members) else find_cluster(locate(endpoints))
        assert members is not None
        super().__init__(list(members.clients().values()), timeout)
        # Errors are raised here; otherwise they would end the task that connects.
        require_assertions()
        _QuorumLink(self, members, None)
        self._members = members
        self._quorum: _QuorumLink | None = None

    def __reduce__(self) -> tuple[type[AsyncClient], tuple[Any, float]]:
        return type(self), (self._members, self._timeout)

    async def _keep_linked(self) -> None:
        self._quorum = None  # a former one belongs to another event loop
        try:
            await super()._keep_linked()
        finally:
            if self._linking is asyncio.current_task() and self._pid in (0, process()):
                await self._dismiss()

    async def _open_link(self) -> Link:
        await self._dismiss()
        self._quorum = _QuorumLink(self, self._members, self._quorum)
        await self._quorum.start()
        return self._quorum

    def _tick(self) -> None:
        super()._tick()
        if self._quorum is None or not self._session.has_given_up:
            return
        if self._quorum.hangs:
            self._quorum.abort()  # otherwise it would keep asking until the replicas are back
        else:
            self._due = min(self._due, self._time() + SILENCE_S)
            self._tick_at(self._due)

    def begin_watch(self, start: bytes, end: bytes, since: int = -1, of: int = 0) -> Watch:
        raise Unsupported("PBFT clusters do not support watches, and so no mirrors")

    async def _dismiss(self) -> None:
        if self._quorum is not None:
            await self._quorum.node.stop()
