"""The pages of the dashboard's panel of keys."""

import codecs
from collections.abc import Mapping
from typing import Any
from urllib.parse import quote, unquote_to_bytes

from quorate._util.escaping import LAYOUT, escaped_bytes
from quorate.client.async_client import AsyncClient
from quorate.store.api.items import Item
from quorate.store.api.key_layout import RESERVED_PREFIX
from quorate.store.api.name_patterns import NamePattern
from quorate.store.api.permitted_keys import AFTER_ALL_KEYS, PermittedKeys, Span, span_of
from quorate.store.api.users import Identity
from quorate.store.api.values import prefix_end, qualified_name
from quorate.store.state.permissions import KeySet

KEYS_PER_PAGE = 50
VALUE_BYTES_SHOWN = 1000


async def keys(client: AsyncClient, query: Mapping[str, str]) -> dict[str, Any]:
    """Return a page of the keys below `prefix`, from `start` on. Both are percent-encoded.

    Keys with a further slash are shown as one folder, however many there are. Only the keys that
    the user may read are listed. Quorate's own keys are counted apart, unless they are asked for.
    """
    prefix = unquote_to_bytes(query.get("prefix", ""))
    spans = readable_spans(await client.users.whoami(), client.namespace, prefix)
    if prefix and not spans:
        spans = [span_of(prefix)]  # the store's error then says which permission is missing
    total = await _count(client, spans)
    internal = 0
    if not client.namespace and not prefix.startswith(RESERVED_PREFIX):
        internal = await _count(client, KeySet(spans).within(*span_of(RESERVED_PREFIX)))

    cursor = unquote_to_bytes(query.get("start", ""))
    entries: list[dict[str, Any]] = []
    for start, end in spans:
        cursor = max(cursor, start)
        while len(entries) <= KEYS_PER_PAGE and cursor < end:
            limit = KEYS_PER_PAGE + 1 - len(entries)
            if not (items := await client.range(cursor, _end(end), limit=limit)):
                break
            for item in items:
                if item.key >= cursor:
                    entry, cursor = _entry(item, prefix)
                    entries.append(entry)
    following = entries[KEYS_PER_PAGE]["key"]["quoted"] if len(entries) > KEYS_PER_PAGE else None
    return {
        "total": total - internal,
        "internal": internal,
        "entries": entries[:KEYS_PER_PAGE],
        "next": following,
    }


def readable_spans(user: Identity, namespace: str, prefix: bytes) -> list[Span]:
    """Return the ranges of keys with a prefix that a user may read, as a namespace names them."""
    if user.admin:
        return [span_of(prefix)]
    # Each role can also read the internal keys of its locks and objects. They have panels of their
    # own, so they are listed only for a role that names them.
    named = tuple(NamePattern.parse(pattern).text for pattern in user.read)
    readable = KeySet(
        span
        for span in PermittedKeys(user).readable
        if not span[0].startswith(RESERVED_PREFIX) or span[0] in named
    )
    root = qualified_name(namespace, "").encode()
    return [
        (
            start.removeprefix(root),
            end.removeprefix(root) if end.startswith(root) else AFTER_ALL_KEYS,
        )
        for start, end in readable.within(*span_of(root + prefix))
    ]


def home_of(user: Identity, namespace: str) -> dict[str, Any]:
    """Return the prefix at which the panel starts: the one folder that a user may read, if any."""
    match readable_spans(user, namespace, b""):
        case [(start, end)] if end == prefix_end(start):
            return _key(start)
    return _key(b"")


def _end(end: bytes) -> bytes:
    return b"" if end == AFTER_ALL_KEYS else end


async def _count(client: AsyncClient, spans: list[Span]) -> int:
    return sum([await client.count(start, _end(end)) for start, end in spans])


def _entry(item: Item, prefix: bytes) -> tuple[dict[str, Any], bytes]:
    """Return the line for a key or for its folder, and the first key after that line."""
    slash = item.key.find(b"/", len(prefix))
    if slash >= 0:
        folder = item.key[: slash + 1]
        return {"key": _key(folder)}, prefix_end(folder)
    is_truncated = len(item.value) > VALUE_BYTES_SHOWN
    shown = item.value[:VALUE_BYTES_SHOWN]
    # Leave out a character that the cut has split. Its first bytes would look like invalid UTF-8.
    _, length = codecs.utf_8_decode(shown, "replace", not is_truncated)
    value = {
        **_text(shown[:length], LAYOUT),
        "truncated": is_truncated,
        "size": len(item.value),
        "revision": item.mod_revision,
        "leased": bool(item.lease),
    }
    return {"key": _key(item.key), "value": value}, item.key + b"\0"


def _key(key: bytes) -> dict[str, Any]:
    return {**_text(key), "quoted": quote(key)}


def _text(raw: bytes, keep: str = "") -> dict[str, Any]:
    r"""Return bytes as a terminal gets them. `escaped` tells the byte 0xff from the text "\xff"."""
    text = escaped_bytes(raw, keep)
    return {"text": text, "escaped": text.encode() != raw}
