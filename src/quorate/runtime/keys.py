"""Keys of nodes: each has one private key, from which its signatures and shared secrets follow.

A node signs with Ed25519. It shares a secret with each other node, by X25519 key agreement with the
same keys, so no secrets for pairs have to be distributed. One key can be used for both: see
Thormarker, On Using the Same Key Pair for Ed25519 and an X25519 Based KEM, 2021.

A node whose name is its public key, such as a client, needs no entry in a list of nodes.

`cryptography` is imported only when there are keys, because other clusters do not need it.
"""

from __future__ import annotations

import functools
import hashlib
from collections.abc import Mapping

from quorate.errors import UsageError
from quorate.kernel import NodeId

KEY_BYTES = 32
KNOWN_MAX = 4096
_PRIME = 2**255 - 19


def public_of(private: bytes) -> bytes:
    """The public key for a private key. Both have 32 bytes."""
    from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey

    return Ed25519PrivateKey.from_private_bytes(private).public_key().public_bytes_raw()


def key_in(name: NodeId) -> bytes:
    """The public key in a node's name; b"" if the name is not a key."""
    try:
        key = bytes.fromhex(name)
    except ValueError:
        return b""
    return key if key.hex() == name and len(key) == KEY_BYTES else b""


class Keys:
    """A node's private key, and the public keys of nodes whose names are not their keys."""

    def __init__(self, private: bytes, public: Mapping[NodeId, bytes]) -> None:
        from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey
        from cryptography.hazmat.primitives.asymmetric.x25519 import X25519PrivateKey

        for key in (private, *public.values()):
            if len(key) != KEY_BYTES:
                raise UsageError(f"a key has {len(key)} bytes, not {KEY_BYTES}")
        self._public = dict(public)
        self._signing = Ed25519PrivateKey.from_private_bytes(private)
        scalar = hashlib.sha512(private).digest()[:KEY_BYTES]
        self._agreeing = X25519PrivateKey.from_private_bytes(scalar)
        self.shared_with = functools.lru_cache(KNOWN_MAX)(self._agree)

    def sign(self, body: bytes) -> bytes:
        """This node's signature of `body`."""
        return self._signing.sign(body)

    def has_signed(self, node: NodeId, body: bytes, signature: bytes) -> bool:
        """Whether this is the signature of `body` by `node`."""
        from cryptography.exceptions import InvalidSignature
        from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PublicKey

        try:
            Ed25519PublicKey.from_public_bytes(self._key_of(node)).verify(signature, body)
        except (InvalidSignature, ValueError):
            return False
        return True

    def _agree(self, node: NodeId) -> bytes:
        """The secret that only this node and `node` know; b"" if `node` has no valid key."""
        from cryptography.hazmat.primitives.asymmetric.x25519 import X25519PublicKey

        try:
            point = X25519PublicKey.from_public_bytes(as_x25519(self._key_of(node)))
            return self._agreeing.exchange(point)
        except ValueError:
            return b""

    def _key_of(self, node: NodeId) -> bytes:
        return self._public.get(node) or key_in(node)


def as_x25519(key: bytes) -> bytes:
    """Convert an Ed25519 public key to the X25519 key of the same secret (RFC 7748, section 4.1).

    Raises ValueError for a point without one."""
    y = int.from_bytes(key, "little") & (1 << 255) - 1
    return ((1 + y) * pow(1 - y, -1, _PRIME) % _PRIME).to_bytes(KEY_BYTES, "little")
