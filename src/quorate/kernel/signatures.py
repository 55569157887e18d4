"""Authenticated and signed messages, kept apart because they guarantee different things.

`Authenticated` carries a MAC. A receiver can verify the sender, but cannot prove to others who sent
the message, because the receiver holds the same key as the sender. `Signed` is a proof that anyone
may check and relay.

Inside actors, both types are symbolic values that only the kernel creates. The runtime adds the
real signature or MACs when a message leaves the node, and verifies them when the message arrives.
If a signature is invalid, the runtime drops the whole message. If a MAC is invalid, the runtime
drops only the receiver's entry in the `Authenticated` value. So no actor ever sees a forgery. Two
such values are equal if they have the same content, author and receivers. The bytes of the
signature or MACs are not compared.

Source: Castro and Liskov, Practical Byzantine Fault Tolerance, TOCS 20(4) 2002, section 3.2.
"""

import msgspec

from quorate.kernel.values import Message, NodeId


class Signed[C: Message](msgspec.Struct, frozen=True, tag=True, cache_hash=True, gc=False):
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
        """The node whose key was used to sign or authenticate the content."""
        return self.signer

    def convinces(self, node: NodeId) -> bool:
        """Tell whether a node can verify the signature.

        Args:
            node: The name of the node.

        Returns:
            True, because anyone can.
        """
        return True


class Authenticated[C: Message](msgspec.Struct, frozen=True, tag=True, cache_hash=True, gc=False):
    """A message with a MAC for each receiver. Made by `ctx.authenticate`.

    Only the receivers can verify who sent the message.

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
        """The node whose key was used to sign or authenticate the content."""
        return self.sender

    def convinces(self, node: NodeId) -> bool:
        """Tell whether a node can verify the sender.

        Args:
            node: The name of the node.

        Returns:
            Whether it is one of the receivers.
        """
        return node in self.receivers
