"""Tokens: the secrets by which clients prove who they are.

A token has 256 random bits. Nobody can guess it, so a fast hash without a salt protects it as well
as a password hash would, and checking it costs a microsecond.
"""

from __future__ import annotations

import hashlib
import secrets

PREFIX = "qrt_"
"""The start of every token, by which people and secret scanners recognize one."""
RANDOM_BYTES = 32
HASH_PATTERN = r"\A[0-9a-f]{64}\Z"
ID_DIGITS = 12


def new_token() -> str:
    """Return a new token. It needs no quoting in a URL or a shell."""
    return PREFIX + secrets.token_hex(RANDOM_BYTES)


def hash_token(token: str) -> str:
    """Return the form in which replicas keep a token: its SHA-256, in hexadecimal."""
    return hashlib.sha256(token.encode()).hexdigest()


def token_id(token_hash: str) -> str:
    """Return the public name of the token with this hash, by which it is listed and revoked."""
    return token_hash[:ID_DIGITS]
