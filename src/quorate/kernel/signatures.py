"""Authenticated and signed messages, kept apart because they guarantee different things.

`Authenticated` carries a MAC. It convinces its receivers but proves nothing to others, because each
receiver holds the same key. `Signed` is a proof that anyone may check and relay.

Inside actors both are symbols that only the kernel creates. A runtime adds the real tags when a
message leaves the node. On arrival it drops whatever does not verify before an actor sees it: for a
signature the whole message, for a MAC the receiver's entry. So no actor ever sees a forgery.
Two symbols are equal if content, author and receivers are; the bytes of the proof do not matter.

Source: Castro and Liskov, Practical Byzantine Fault Tolerance, TOCS 20(4) 2002, section 3.2.
"""

from __future__ import annotations

from typing import Generic, TypeVar

import msgspec

from quorate.kernel.values import Message, NodeId

C = TypeVar("C", bound=Message)


class Signed(msgspec.Struct, Generic[C], frozen=True, tag=True, cache_hash=True, gc=False):
    """A proof that a node said something, which anyone can verify and relay. Made by `ctx.sign`.

    Attributes:
        signer: The node that signed.
        content: What it said.
        proof: The real signature, which the runtime adds when the message leaves the node.
    """

    signer: NodeId
    content: C
    proof: bytes = b""

    def __eq__(self, other: object) -> bool:
        if type(other) is not Signed:
            return False
        return self.signer == other.signer and self.content == other.content

    def __hash__(self) -> int:
        return hash((self.signer, self.content))

    @property
    def author(self) -> NodeId:
        """The node whose key this is made with."""
        return self.signer

    def convinces(self, node: NodeId) -> bool:
        """Tell whether a node can verify the signature.

        Args:
            node: The name of the node.

        Returns:
            True, because anyone can.
        """
        return True


class Authenticated(msgspec.Struct, Generic[C], frozen=True, tag=True, cache_hash=True, gc=False):
    """A message with a MAC for each receiver, convincing no others. Made by `ctx.authenticate`.

    Attributes:
        sender: The node that made the MACs.
        content: What it said.
        receivers: The nodes that can verify it.
        tags: The real MACs, which the runtime adds when the message leaves the node.
    """

    sender: NodeId
    content: C
    receivers: tuple[NodeId, ...]
    tags: tuple[bytes, ...] = ()

    def __eq__(self, other: object) -> bool:
        if type(other) is not Authenticated:
            return False
        mine = (self.sender, self.receivers)
        others = (other.sender, other.receivers)
        return mine == others and self.content == other.content

    def __hash__(self) -> int:
        return hash((self.sender, self.content, self.receivers))

    @property
    def author(self) -> NodeId:
        """The node whose key this is made with."""
        return self.sender

    def convinces(self, node: NodeId) -> bool:
        """Tell whether a node can verify the sender.

        Args:
            node: The name of the node.

        Returns:
            Whether it is one of the receivers.
        """
        return node in self.receivers
