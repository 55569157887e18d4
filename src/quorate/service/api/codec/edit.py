"""The decoding and encoding of several stored values around one run of a user's command."""

from __future__ import annotations

from collections.abc import Sequence
from contextlib import suppress
from typing import Any

from quorate.errors import BadMessage
from quorate.service.api.codec.codecs import NO_KEY, Codec
from quorate.service.api.codec.inheritance import Inheritance
from quorate.service.api.codec.schema import Context


class Edit:
    """Remembers what was decoded, so that encoding keeps the fields that only other releases know.

    Unknown fields follow their instance, wherever the command has moved it. If the instance is no
    longer stored, a new record in its place inherits them, as an SQL UPDATE keeps the columns that
    it does not name.
    """

    __slots__ = ("_context", "_decoded")

    def __init__(self) -> None:
        self._context = Context()
        self._decoded: dict[tuple[Codec, bytes, Any], Any] = {}

    @property
    def has_varying_default(self) -> bool:
        """Whether a missing field got a default that differs between calls, as from `uuid4`."""
        return self._context.has_varying_default

    @property
    def probable_renames(self) -> list[tuple[str, str, str]]:
        """The triples of a class, an unknown field and a missing field that one record had."""
        return self._context.probable_renames

    def decode(self, codec: Codec, data: bytes, key: Any = NO_KEY) -> Any:
        """Return a fresh value for the place that `codec` and `key` name. Raises BadMessage."""
        plain, value = codec.load(data, self._context, key)
        if codec.has_records:
            self._decoded[codec, data, key] = plain
        return value

    def encode(self, values: Sequence[tuple[Codec, Any, bytes | None, Any]]) -> list[bytes]:
        """Return the JSON of all values that the command has left. Call this only once.

        Args:
            values: For each value: its codec, the value, the JSON that was stored in its place, if
                any, and its key or NO_KEY.

        Raises:
            InvalidType: If a value would not come back the same, or if a mutable object is stored
                in two places.
            InvalidValue: If a value is nested too deeply, or JSON cannot hold a part of it.
        """
        context = self._context
        before = [
            self._stored(codec, previous, key) if previous and codec.has_records else None
            for codec, _, previous, key in values
        ]
        after = [codec.dump(value, context, key) for codec, value, _, key in values]
        if context.unknown:
            Inheritance(context).apply(zip(before, after, strict=True))
        return [
            codec.write(plain, key) for (codec, _, _, key), plain in zip(values, after, strict=True)
        ]

    def _stored(self, codec: Codec, data: bytes, key: Any) -> Any:
        """Return the plain data that was stored in a place, and note its unknown fields."""
        if (codec, data, key) in self._decoded:
            return self._decoded[codec, data, key]
        # The command has overwritten this value without reading it. The command has not seen the
        # defaults of missing fields, so a separate context keeps them out of this edit. The command
        # is also allowed to replace a value that this release cannot decode.
        unread = Context()
        with suppress(BadMessage):
            plain, _ = codec.load(data, unread, key)
            self._context.loaded += unread.loaded
            self._context.unknown |= unread.unknown
            return plain
        return None
