"""Tokens: the secrets by which clients prove who they are.

A token has 256 random bits. Nobody can guess it, so a fast hash without a salt protects it as well
as a password hash would. The hash is the public half of a signing key that follows from the token.
So a client can prove that it has the token without showing it, as it must where replicas may lie.
"""

from __future__ import annotations

import hashlib
import secrets

from quorate.service.api.pbft.signatures import public_key

PREFIX = "qrt_"
"""The start of every token, by which people and secret scanners recognize one."""
RANDOM_BYTES = 32
HASH_PATTERN = r"\A[0-9a-f]{64}\Z"
ID_DIGITS = 12


def new_token() -> str:
    """Return a new token. It needs no quoting in a URL or a shell."""
    return PREFIX + secrets.token_hex(RANDOM_BYTES)


def signing_key(token: str) -> str:
    """Return the private key with which the holder of a token signs. It is as secret."""
    return hashlib.sha256(token.encode()).hexdigest()


def hash_token(token: str) -> str:
    """Return the form in which replicas keep a token. Raises UsageError without `cryptography`."""
    return public_key(signing_key(token))


def token_id(token_hash: str) -> str:
    """Return the public name of the token with this hash, by which it is listed and revoked."""
    return token_hash[:ID_DIGITS]
