"""Finds out which members are working right now, before the members are changed."""

from __future__ import annotations

import asyncio
import contextlib
import itertools
from collections.abc import Callable

from quorate.kernel import Message, NodeId
from quorate.runtime import Node

TIMEOUT_S = 2.0
"""How long members have to answer. A connection proves nothing: its other end may be paused."""
RESEND_S = 0.25


class HealthPing(Message, frozen=True, tag="Call"):
    """Leader → backends: asks whether they are running, and may vote."""

    number: int


class HealthPong(Message, frozen=True, tag="Present"):
    """Backend → leader: it is, and may."""

    number: int


class HealthCheck:
    """Asks the other members whether they can vote, and answers when they ask.

    Args:
        me: The name of this replica.
        node: Its node.
        may_vote: Returns whether this replica may vote.
    """

    def __init__(self, me: NodeId, node: Node, may_vote: Callable[[], bool]) -> None:
        self._me = me
        self._node = node
        self._may_vote = may_vote
        self._numbers = itertools.count(1)
        self._answers: dict[int, asyncio.Queue[NodeId]] = {}  # by the number of the call

    async def take(self, is_enough: Callable[[set[NodeId]], bool]) -> set[NodeId]:
        """Return this replica and those that answer, once they are enough or the time is up."""
        number = next(self._numbers)
        answers = self._answers[number] = asyncio.Queue()
        present = {self._me}
        try:
            with contextlib.suppress(TimeoutError):
                async with asyncio.timeout(TIMEOUT_S):
                    while not is_enough(present):
                        for peer in sorted(self._node.transport.peers - present):
                            self._node.tell(peer, HealthPing(number))
                        with contextlib.suppress(TimeoutError):
                            async with asyncio.timeout(RESEND_S):
                                present.add(await answers.get())
        finally:
            del self._answers[number]
        return present

    def on_message(self, peer: NodeId, message: HealthPing | HealthPong) -> None:
        """Handle a message from another replica."""
        if isinstance(message, HealthPing):
            if self._may_vote():
                self._node.tell(peer, HealthPong(message.number))
        elif message.number in self._answers:
            self._answers[message.number].put_nowait(peer)
