"""Keys of nodes: each has one private key, from which its signatures and shared secrets follow.

A node signs with Ed25519. It shares a secret with each other node, by X25519 key agreement with the
same keys, so no secrets for pairs have to be distributed. One key can be used for both: see
Thormarker, On Using the Same Key Pair for Ed25519 and an X25519 Based KEM, 2021.

A node whose name is its public key, such as a client, needs no entry in a list of nodes. A dot may
follow the key, and then a suffix to which the host gives a meaning.

`cryptography` is imported only when there are keys, because other clusters do not need it.
"""

import functools
import hashlib
from collections.abc import Callable, Mapping

import msgspec

from quorate.errors import UsageError
from quorate.kernel import NodeId

KEY_BYTES = 32
NAME_LENGTH_MAX = 256
CACHED_SECRETS_MAX = 4096
CACHED_SIGNATURES_MAX = 4096
_PRIME = 2**255 - 19


def public_of(private: bytes) -> bytes:
    """The public key for a private key. Both have 32 bytes."""
    from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey

    return Ed25519PrivateKey.from_private_bytes(private).public_key().public_bytes_raw()


def key_in(name: NodeId) -> bytes:
    """The public key in a node's name; b"" if the name is not a key."""
    digits = name.partition(".")[0] if len(name) <= NAME_LENGTH_MAX else ""
    try:
        key = bytes.fromhex(digits)
    except ValueError:
        return b""
    return key if key.hex() == digits and len(key) == KEY_BYTES else b""


class Keys:
    """The keys of one node, for clusters that tolerate Byzantine faults. Needs `cryptography`.

    Args:
        private: The node's private Ed25519 key: 32 random bytes.
        public: The public key of each other node. A node needs no entry if its name is its public
            key in hex.

    Attributes:
        announcement: Bytes that this node sends in each handshake, for example to tell the other
            node about new keys.
        on_announcement: Called with the other node's announcement, before that node is
            authenticated.

    Raises:
        UsageError: If a key does not have 32 bytes.
    """

    def __init__(self, private: bytes, public: Mapping[NodeId, bytes]) -> None:
        from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey
        from cryptography.hazmat.primitives.asymmetric.x25519 import X25519PrivateKey

        for key in (private, *public.values()):
            if len(key) != KEY_BYTES:
                raise UsageError(f"a key must have {KEY_BYTES} bytes, got {len(key)}")
        self._public = dict(public)
        self._signing_key = Ed25519PrivateKey.from_private_bytes(private)
        scalar = hashlib.sha512(private).digest()[:KEY_BYTES]
        self._exchange_key = X25519PrivateKey.from_private_bytes(scalar)
        self.shared_with = functools.lru_cache(CACHED_SECRETS_MAX)(self._shared_secret)
        self._valid: set[bytes] = set()  # digests of signatures that were verified, with their keys
        self.announcement = b""
        self.on_announcement: Callable[[bytes], None] = lambda _: None

    def set_public(self, public: Mapping[NodeId, bytes]) -> None:
        """Replace the keys of the other nodes. Connections that are open are not affected.

        Args:
            public: The public key of each other node, by name.
        """
        self._public = dict(public)
        self.shared_with.cache_clear()

    def sign(self, body: bytes) -> bytes:
        """Sign some bytes with this node's key.

        Args:
            body: The bytes to sign.

        Returns:
            The signature, of 64 bytes.
        """
        return self._signing_key.sign(body)

    def has_signed(self, node: NodeId, body: bytes, signature: bytes) -> bool:
        """Verify a signature.

        Args:
            node: The node that is said to have signed.
            body: The bytes that were signed.
            signature: The signature.

        Returns:
            Whether the signature is valid. False if the node's key is unknown.
        """
        from cryptography.exceptions import InvalidSignature
        from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PublicKey

        key = self._key_of(node)
        # Messages are repeated just when a node is busy, and hashing is far cheaper than verifying.
        seen = hashlib.blake2b(msgspec.msgpack.encode((key, signature, body))).digest()
        if seen in self._valid:
            return True
        try:
            Ed25519PublicKey.from_public_bytes(key).verify(signature, body)
        except InvalidSignature, ValueError:
            return False
        if len(self._valid) >= CACHED_SIGNATURES_MAX:
            self._valid.clear()
        self._valid.add(seen)
        return True

    def _shared_secret(self, node: NodeId) -> bytes:
        """The secret that only this node and `node` know; b"" if `node` has no valid key."""
        from cryptography.hazmat.primitives.asymmetric.x25519 import X25519PublicKey

        try:
            point = X25519PublicKey.from_public_bytes(as_x25519(self._key_of(node)))
            return self._exchange_key.exchange(point)
        except ValueError:
            return b""

    def _key_of(self, node: NodeId) -> bytes:
        return self._public.get(node) or key_in(node)


def as_x25519(key: bytes) -> bytes:
    """Convert an Ed25519 public key to the X25519 key of the same secret (RFC 7748, section 4.1).

    Raises ValueError for a point without one."""
    y = int.from_bytes(key, "little") & (1 << 255) - 1
    return ((1 + y) * pow(1 - y, -1, _PRIME) % _PRIME).to_bytes(KEY_BYTES, "little")
