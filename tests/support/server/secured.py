"""A replica with authentication, without sockets: the test decides when entries are ordered."""

import asyncio
import itertools
from pathlib import Path
from typing import Any
from unittest import mock

from msgspec.structs import replace

from quorate.properties.log import Decided
from quorate.protocols.paxos import multi_paxos
from quorate.server.auth import Principal
from quorate.server.handler import Handler
from quorate.store.api import messages
from quorate.store.api.auth_tokens import hash_token
from quorate.store.api.errors import Code
from quorate.store.api.users import Role, User
from quorate.store.config.files import Auth
from support.store.fakes import FakeClient, config_of, first_write, paxos_replicator

ROOT = Principal.of(token="the token of root")


class SecuredReplica:
    """A handler in front of a replicator that leads, unless it is told otherwise."""

    def __init__(self, directory: Path, root: Principal = ROOT, *, leads: bool = True) -> None:
        config = replace(config_of("n2", directory=directory), auth=Auth(root.token_hash))
        state = {"state": multi_paxos.ReplicaState.LEADER} if leads else {}
        self.replicator, self.node = paxos_replicator(
            config, leader="n1" if leads else "n2", **state
        )
        self.machine = self.replicator.machine
        self.handler = Handler(self.replicator, mock.Mock())
        self.root = root
        self.log: list[bytes] = []
        self._sessions = itertools.count(1)

    def send(self, principal: Principal, request: messages.Request) -> FakeClient:
        """Hand a request to the handler, on a new connection."""
        client = FakeClient()
        self.handler.handle(principal, request, client)
        return client

    def batch(self, *commands: messages.Command) -> messages.Write:
        """A write in a new session."""
        return first_write(*commands, session=next(self._sessions))

    async def answer(self, client: FakeClient) -> Any:
        """Play the protocol until a client has an answer, or has been disconnected (None)."""
        while not (client.received or client.closed):
            await asyncio.sleep(0)
            while self.node.submitted:
                message = self.node.submitted.pop(0)
                if isinstance(message, multi_paxos.Propose):
                    self.decide(message.value)
                elif isinstance(message, multi_paxos.ReadIndex):
                    ready = multi_paxos.ReadIndexReady(tag=message.tag, slot=self.machine.slot)
                    self.replicator.on_output("n1", ready)
        return client.received[0] if client.received else None

    def decide(self, value: bytes) -> None:
        """Apply the next entry of the log."""
        self.log.append(value)
        self.replicator.on_output("n1", Decided(len(self.log), value))

    async def ask(self, principal: Principal, request: messages.Request) -> Any:
        """The first answer to a request."""
        return await self.answer(self.send(principal, request))

    async def write(self, principal: Principal, *commands: messages.Command) -> Any:
        """The result of the last command, or the code of the refusal."""
        answer = await self.ask(principal, self.batch(*commands))
        return answer.code if isinstance(answer, messages.ErrorResponse) else answer.results[-1]

    async def start(self) -> SecuredReplica:
        """Use root's token for the first time, which puts it into the store."""
        assert await self.write(self.root, messages.NoOp()) is Code.NOT_LEADER
        return self

    async def add_user(
        self, name: str, *, expires: float | None = None, **rights: Any
    ) -> Principal:
        """Create a user with a role of the same name, and with a token."""
        token = f"the token of {name}"
        result = await self.write(
            self.root,
            messages.SetRole(Role(name, **rights)),
            messages.SetUser(User(name, (name,))),
            messages.AddToken(hash_token(token), name, expires),
        )
        assert result.succeeded
        return Principal.of(token=token)
