"""Authentication tokens: the secrets with which clients prove their identity.

A token has 256 random bits and cannot be guessed, so a fast, unsalted hash protects it as well as a
password hash would. The hash is the public half of a signing key that is derived from the token. A
client can therefore prove that it has the token without revealing it, which is necessary under
PBFT, where a replica may be faulty.
"""

import hashlib
import secrets

from quorate.store.api.pbft.signatures import public_key
from quorate.store.config.token_format import TOKEN_PREFIX

RANDOM_BYTES = 32
ID_DIGITS = 12


def new_token() -> str:
    """Return a new token. It needs no quoting in a URL or a shell."""
    return TOKEN_PREFIX + secrets.token_hex(RANDOM_BYTES)


def signing_key(token: str) -> str:
    """Return the private key that is derived from a token. It is as secret as the token."""
    return hashlib.sha256(token.encode()).hexdigest()


def hash_token(token: str) -> str:
    """Return the form in which replicas keep a token. Raises UsageError without `cryptography`."""
    return public_key(signing_key(token))


def token_id(token_hash: str) -> str:
    """Return the public id of the token with this hash, by which it is listed and revoked."""
    return token_hash[:ID_DIGITS]
