"""etcd's messages as JSON, in the form that its gateway reads and writes."""

import asyncio
import re
from collections.abc import Iterable
from typing import Any

import msgspec
from google.protobuf import json_format
from google.protobuf.message import Message

from quorate._util.decoding import DECODE_ERRORS
from quorate.server.etcd.call_dispatch import REQUEST_BYTES_MAX
from quorate.store.etcd.grpc import GrpcError, StatusCode

PUNCTUATION_MAX = 16_384
"""The maximum number of brackets and commas in a request. Decoding blocks the event loop."""
DEPTH_MAX = 100
CHEAP_JSON_BYTES_MAX = 16 << 10
CHEAP_ELEMENTS_MAX = 64
"""A request within both of these limits, such as an ordinary put, is not charged for."""
SLICE_BYTES = 8 << 10
"""How much of a large response is converted before yielding to the event loop."""

_SIGNIFICANT = re.compile(rb'[][{},"\\]')
_BASE64 = re.compile(r"[\w+/\r\n-]*+=*[\r\n]*", re.ASCII)
_NOT_BLANK = re.compile(rb"\S")


class Splitter:
    """Splits a body into its JSON objects, and rejects those that would be costly to decode.

    The requests of a stream follow each other without a separator, and may arrive in any pieces.

    Args:
        request_bytes_max: The limit for a request as protobuf. As JSON it may be half as large
            again, because keys and values are a third longer in base64.
    """

    def __init__(self, request_bytes_max: int = REQUEST_BYTES_MAX) -> None:
        self._bytes_max = request_bytes_max * 3 // 2
        self._buffer = bytearray()
        self._position = 0
        self._depth = 0
        self._punctuation = 0
        self._is_in_string = False

    @property
    def buffered(self) -> int:
        """The number of bytes that have arrived of an incomplete object."""
        return len(self._buffer)

    def feed(self, data: bytes) -> list[bytes]:
        """Return the objects that `data` completes. Raises GrpcError."""
        self._buffer += data
        objects = []
        while self._find_start() and self._find_end():
            objects.append(bytes(self._buffer[: self._position]))
            del self._buffer[: self._position]
            self._position = 0
            self._punctuation = 0
        if len(self._buffer) > self._bytes_max:
            raise GrpcError(
                StatusCode.RESOURCE_EXHAUSTED,
                f"request is too large (limit {self._bytes_max} bytes)",
            )
        return objects

    def _find_start(self) -> bool:
        if self._depth == 0:
            start = _NOT_BLANK.search(self._buffer)
            del self._buffer[: start.start() if start else None]
            if self._buffer and not self._buffer.startswith(b"{"):
                raise GrpcError(StatusCode.INVALID_ARGUMENT, "a request must be a JSON object")
        return bool(self._buffer)

    def _find_end(self) -> bool:
        while match := _SIGNIFICANT.search(self._buffer, self._position):
            self._position = match.end()
            character = match[0]
            if character == b"\\":
                self._position += 1
            elif character == b'"':
                self._is_in_string = not self._is_in_string
            elif not self._is_in_string:
                self._punctuation += 1
                self._depth += (character in b"{[") - (character in b"]}")
                if self._depth > DEPTH_MAX or self._punctuation > PUNCTUATION_MAX:
                    raise GrpcError(
                        StatusCode.INVALID_ARGUMENT,
                        "request has too many elements or is nested too deeply",
                    )
                if self._depth == 0:
                    return True
        self._position = max(self._position, len(self._buffer))
        return False


def is_cheap(raw: bytes) -> bool:
    """Whether a JSON object has few elements, and none of them is very long."""
    return len(raw) <= CHEAP_JSON_BYTES_MAX and sum(map(raw.count, b",[{")) <= CHEAP_ELEMENTS_MAX


def decode(raw: bytes, cls: type[Message]) -> Message:
    """Return the message in a JSON object. Unknown fields are ignored. Raises GrpcError."""
    try:
        fields = msgspec.json.decode(raw, type=dict[str, Any])
        return json_format.ParseDict(_known(fields, cls.DESCRIPTOR), cls())
    except (json_format.ParseError, OverflowError, *DECODE_ERRORS) as error:
        raise GrpcError(StatusCode.INVALID_ARGUMENT, f"invalid request: {error}"[:200]) from None


def _known(value: Any, descriptor: Any) -> Any:
    """Return a value without its unknown fields, and check its base64.

    protobuf can ignore unknown fields, but then treats a misspelled enum as the default value. It
    also skips characters that are not base64, and so would write to a different key than intended.
    """
    if isinstance(value, list):
        return [_known(item, descriptor) for item in value]
    if not isinstance(value, dict) or descriptor is None:
        return value
    known = {}
    for name, member in value.items():
        field = descriptor.fields_by_name.get(name) or descriptor.fields_by_camelcase_name.get(name)
        if field is None:
            continue
        if field.type == field.TYPE_ENUM and isinstance(member, bool):  # protobuf only warns
            raise json_format.ParseError(f"{name} must be an enum name or number, got a boolean")
        if field.type == field.TYPE_BYTES and isinstance(member, str):
            known[field.name] = _url_safe_base64(name, member)
        else:
            known[field.name] = _known(member, field.message_type)
    return known


def _url_safe_base64(name: str, text: str) -> str:
    if not _BASE64.fullmatch(text):
        raise json_format.ParseError(f"{name} must be base64")
    # Clients may use either alphabet, but protobuf decodes both with `urlsafe_b64decode`. Python
    # 3.15 warns that this function will come to skip "+" and "/", which would change the key.
    return text.replace("+", "-").replace("/", "_")


def fields_of(message: Message) -> dict[str, Any]:
    """Return a message as a JSON object: without zeros, and with 64-bit numbers as strings."""
    return json_format.MessageToDict(message, preserving_proto_field_name=True)


async def fields_in_slices(message: Message) -> dict[str, Any]:
    """Like `fields_of`, but let other tasks run: a large range takes seconds to convert."""
    if message.ByteSize() <= SLICE_BYTES:
        return fields_of(message)
    fields: dict[str, Any] = {}
    for field, value in message.ListFields():
        if field.message_type is None:
            fields |= fields_of(type(message)(**{field.name: value}))
        elif isinstance(value, Message):
            fields[field.name] = await fields_in_slices(value)
        else:
            fields[field.name] = await _list_in_slices(value)
    return fields


async def _list_in_slices(messages: Iterable[Message]) -> list[dict[str, Any]]:
    converted = []
    size = 0
    for message in messages:
        converted.append(await fields_in_slices(message))
        size += message.ByteSize()
        if size >= SLICE_BYTES:
            size = 0
            await asyncio.sleep(0)
    return converted
