"""Ed25519 signatures on statements, with keys in hexadecimal as configurations have them.

`cryptography` is imported only when it is needed: a client of a Paxos cluster runs without it.
"""

import enum
from typing import TYPE_CHECKING

import msgspec

from quorate.errors import UsageError

if TYPE_CHECKING:
    from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey


class Purpose(enum.StrEnum):
    """The kind of a statement. A signature for one purpose is not valid for another."""

    CONFIG = "quorate config"
    """The operator: these are the replicas, their keys and their settings."""
    GREETING = "quorate greeting"
    """A replica: this connection leads to me."""
    LOGIN = "quorate login"
    """A token: this connection to this replica is mine."""
    TICKET = "quorate ticket"
    """A token: the client with this key acts for me."""


def public_key(private: str) -> str:
    """Return the public key for a private one. Raises UsageError without `cryptography`."""
    return _load(private).public_key().public_bytes_raw().hex()


def sign(private: str, purpose: Purpose, *statement: object) -> bytes:
    """Return the signature on a statement. Raises UsageError without `cryptography`."""
    return _load(private).sign(_encode(purpose, statement))


def is_signed(public: str, signature: bytes, purpose: Purpose, *statement: object) -> bool:
    """Return whether the owner of a key has signed a statement; False for a malformed key."""
    from cryptography.exceptions import InvalidSignature
    from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PublicKey

    try:
        key = Ed25519PublicKey.from_public_bytes(bytes.fromhex(public))
        key.verify(signature, _encode(purpose, statement))
    except InvalidSignature, ValueError:
        return False
    return True


def require_cryptography() -> None:
    """Raise UsageError unless `cryptography` is installed."""
    try:
        import cryptography  # noqa: F401
    except ImportError as error:
        raise UsageError(
            "PBFT and tokens require cryptography: pip install 'quorate[byzantine]'"
        ) from error


def _load(private: str) -> Ed25519PrivateKey:
    require_cryptography()
    from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey

    return Ed25519PrivateKey.from_private_bytes(bytes.fromhex(private))


def _encode(purpose: Purpose, statement: tuple[object, ...]) -> bytes:
    return msgspec.msgpack.encode((purpose, *statement), order="sorted")
