"""Converts between the name of a lock, group, job or object and the prefix of its keys."""

from urllib.parse import quote, unquote

from quorate.errors import InvalidType, InvalidValue
from quorate.store.api.limits import KEY_BYTES_MAX

NAME_BYTES_MAX = KEY_BYTES_MAX - 100
"""The maximum length of a percent-encoded name, which leaves room for the rest of the key."""


def key_prefix(kind: bytes, name: str) -> bytes:
    """Return the prefix of the keys with this name, below the prefix `kind` of all such names.

    Raises UsageError if `name` is invalid.
    """
    try:
        quoted = quote(name, safe="")
    except TypeError, UnicodeEncodeError:
        raise InvalidType(f"name must be a str that is valid Unicode, got {name!r:.60}") from None
    if len(quoted) > NAME_BYTES_MAX:
        raise InvalidValue(
            f"name {name[:20]!r}... is too long: {len(quoted):,} bytes when percent-encoded "
            f"(limit {NAME_BYTES_MAX:,})"
        )
    return b"%s%s/" % (kind, quoted.encode())


def name_in(key: bytes) -> str:
    """Return the name in a key that begins with a `key_prefix`, such as quorate/jobs/NAME/state.

    A record may hold a name too, but that lacks the namespace of the client that wrote it.
    """
    return unquote(key.decode(errors="replace").split("/")[2])
