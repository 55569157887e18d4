"""A PBFT client for operators, which returns each replica's own result without voting."""

import asyncio
import contextlib
import secrets
import time
from collections.abc import Callable
from typing import Self

from quorate.kernel import NodeId, Signed
from quorate.kernel.process import messages_of
from quorate.protocols.byzantine import pbft
from quorate.protocols.byzantine.pbft.messages import Reply, Request
from quorate.protocols.byzantine.pbft.state import Operation
from quorate.runtime.keys import KEY_BYTES
from quorate.runtime.message_codec import Envelope
from quorate.runtime.transport import Transport
from quorate.store.api import framing
from quorate.store.api.pbft.credentials import Requests, node_credentials, replica_group
from quorate.store.transports.pbft.client_auth import ClientAuth
from quorate.store.transports.pbft.store_choice import StoreChoice

RESEND_S = 0.5
POLL_S = 0.05


class Inspector:
    """Connections to all replicas, open during an `async with` block. Renew `auth` first."""

    def __init__(self, auth: ClientAuth) -> None:
        members = auth.members
        private_key = secrets.token_bytes(KEY_BYTES)
        self.group = replica_group(members)
        self._name = auth.name(private_key)
        self._timestamp = 0
        self._results: dict[NodeId, bytes] = {}
        self._has_result = asyncio.Event()
        cluster, authenticator = node_credentials(self._name, private_key, members)
        self._transport = Transport(
            self._name,
            cluster,
            auth.peers,
            None,
            messages=messages_of((pbft.Client(self._name, self.group, 0),)),
            receive=self._on_frame,
            authenticator=authenticator,
            secure=auth.secure,
        )
        self._choice = StoreChoice(self._transport, self.group, lambda: None)
        self._transport.policy = self._choice
        auth.follow(self._transport, lambda: None)

    async def __aenter__(self) -> Self:
        await self._transport.start()
        return self

    async def __aexit__(self, *_: object) -> None:
        await self._transport.stop()

    async def wait_for_links(self, nodes: set[NodeId], timeout_s: float) -> set[NodeId]:
        """Wait until these replicas have authenticated. Returns those that have not.

        A connected correct replica has adopted the inspector's configuration or a later one.
        """
        deadline = time.monotonic() + timeout_s
        while nodes - self._transport.linked and time.monotonic() < deadline:
            await asyncio.sleep(POLL_S)
        return nodes - self._transport.linked

    async def ask(
        self, requests: Requests, enough: Callable[[set[NodeId]], bool], timeout_s: float
    ) -> dict[NodeId, bytes]:
        """Submit an operation for ordering, and return the result from each replica.

        This returns when the set of replicas that have responded is `enough`, or on timeout.
        """
        self._timestamp += 1
        self._results = {}
        operation = Operation(self._name, self._timestamp, framing.encode_body(requests))
        # Sign the request: only then do the backups replace a primary that is down.
        request = Request(Signed(self._name, operation))
        with contextlib.suppress(TimeoutError):
            async with asyncio.timeout(timeout_s):
                while not self._choice.store_id:
                    await asyncio.sleep(POLL_S)
                while not enough(set(self._results)):
                    for node in self._transport.linked - self._results.keys():
                        self._transport.send(node, self._name, node, request)
                    self._transport.flush()
                    await self._wait(enough)
        return self._results

    async def _wait(self, enough: Callable[[set[NodeId]], bool]) -> None:
        with contextlib.suppress(TimeoutError):
            async with asyncio.timeout(RESEND_S):
                while not enough(set(self._results)):
                    self._has_result.clear()
                    await self._has_result.wait()

    def _on_frame(self, replica: NodeId, envelopes: list[Envelope]) -> None:
        for _, _, message in envelopes:
            if type(message) is Reply and message.timestamp == self._timestamp:
                self._results.setdefault(replica, message.result)
                self._has_result.set()
