"""Compares two calls with one idempotency key, without a store."""

import inspect
from typing import Any

import quorate
from quorate.recipes.codec.argument_digest import Digest, digest_of

_SIGNATURE = inspect.signature(lambda value: None)


def digest(value: Any) -> Digest:
    """Return the digest of a call with one argument."""
    return digest_of(_SIGNATURE, (value,), {})


def rejection(first: Any, second: Any) -> str:
    """Return the message with which the second call is rejected, or "" if it is a retry."""
    try:
        digest(second).require_retry_of(digest(first).values, "17", "sell")
    except quorate.KeyReused as error:
        return str(error)
    return ""


def is_retry(first: Any, second: Any) -> bool:
    """Check whether the second call is taken for a retry of the first."""
    return not rejection(first, second)
