"""The codecs of a value and of a key, which turn a schema's mismatches into public errors."""

from __future__ import annotations

from typing import Any

import msgspec

from quorate.errors import BadMessage, InvalidType, InvalidValue, QuorateError
from quorate.service.api.codec.compiler import Compiler, mapping_annotations
from quorate.service.api.codec.containers import Keys
from quorate.service.api.codec.schema import (
    DEPTH_MAX,
    Context,
    Mismatch,
    Unrepresentable,
    from_json,
    to_json,
)

NO_KEY: Any = object()
"""Stands for the key of a value that is not an item of a mapping."""

_DIGITS_MAX = 4000
"""The most digits of an int. msgspec can write more digits than it can read."""
_DIGITS_AS_ZEROS = bytes.maketrans(b"123456789", b"0" * 9)
_TOO_MANY_DIGITS = b"0" * (_DIGITS_MAX + 1)
_INT_LIMIT = 10**_DIGITS_MAX

_DUMP_ERRORS = Mismatch, RecursionError, ValueError
_LOAD_ERRORS = (
    Mismatch, ArithmeticError, RecursionError, TypeError, ValueError, msgspec.DecodeError,
)  # fmt: skip


class Codec:
    """Encodes the values of one annotation as JSON, and decodes them.

    Args:
        annotation: The type of the values. `Any` admits all supported built-in types.
        name: What error messages call a value, such as "message".
        names_classes: Whether each record is stored with the name of its class, and is decoded
            only by a class of that name. Otherwise, classes can be renamed.

    Attributes:
        has_defaultdict: Whether the annotation contains a defaultdict, which a lookup can change.
        has_records: Whether the annotation contains a class to which a release can add fields.
        mapping: The annotations of the keys and the values, if the annotation is of a mapping.

    Raises:
        InvalidType: If the annotation contains a type that is not supported.
    """

    def __init__(self, annotation: Any, name: str, *, names_classes: bool = False) -> None:
        compiler = Compiler(names_classes=names_classes)
        self._name = name
        self._schema = compiler.schema(annotation, name)
        self.has_defaultdict = compiler.has_defaultdict
        self.has_records = compiler.has_records
        self.mapping = mapping_annotations(annotation)

    def encode(self, value: object) -> bytes:
        """Return a value's JSON. Raises InvalidType or InvalidValue if JSON would change it."""
        return self.write(self.dump(value, None, NO_KEY), NO_KEY)

    def decode(self, data: bytes | msgspec.Raw) -> Any:
        """Return a fresh value. Raises BadMessage if the data does not fit the annotation."""
        try:
            return self._schema.load(from_json(data), None, 0)
        except _LOAD_ERRORS as error:
            raise _bad_message(self._name, error) from None

    def dump(self, value: object, context: Context | None, key: Any) -> Any:
        """Check a value and return its plain data, as the first half of `encode`."""
        try:
            return self._schema.dump(value, context, 0)
        except _DUMP_ERRORS as error:
            raise _rejection(self._path(key), error) from None

    def write(self, plain: Any, key: Any) -> bytes:
        """Return plain data as JSON, as the second half of `encode`."""
        try:
            data = to_json(plain)
        except ValueError as error:
            raise _rejection(self._path(key), _find_unwritable(plain) or error) from None
        may_have_long_int = _TOO_MANY_DIGITS in data.translate(_DIGITS_AS_ZEROS)
        if may_have_long_int and (found := _find_unwritable(plain)):
            raise _rejection(self._path(key), found)
        return data

    def load(self, data: bytes, context: Context, key: Any) -> tuple[Any, Any]:
        """Decode as a part of an edit, and return both the plain data and the value."""
        try:
            plain = from_json(data)
            return plain, self._schema.load(plain, context, 0)
        except _LOAD_ERRORS as error:
            raise _bad_message(self._path(key), error) from None

    def _path(self, key: Any) -> str:
        return self._name if key is NO_KEY else f"{self._name}[{key!r:.40}]"


class KeyCodec:
    """Converts the keys of a mapping to and from the strings in its JSON object.

    Args:
        annotation: The type of the keys.
        name: What error messages call the mapping.

    Attributes:
        is_canonical: Whether equal keys always have equal strings. The floats 0.0 and -0.0 do not.

    Raises:
        InvalidType: If the annotation contains a type that is not supported.
    """

    def __init__(self, annotation: Any, name: str) -> None:
        schema = Compiler().schema(annotation, name, is_key=True)
        self._name = f"a key of {name}"
        self._keys = Keys(schema)
        self.is_canonical = schema.is_canonical()

    def encode(self, key: object) -> str:
        """Return a key's string. Raises InvalidType or InvalidValue if JSON would change it."""
        try:
            text = self._keys.dump(key, None, 1)
            text.encode()  # rejects a lone surrogate
        except _DUMP_ERRORS as error:
            raise _rejection(self._name, error) from None
        return text

    def decode(self, text: str) -> Any:
        """Return the key of a string. Raises BadMessage if it does not fit the annotation."""
        try:
            return self._keys.load(text, None, 1)
        except _LOAD_ERRORS as error:
            raise _bad_message(self._name, error) from None


def _rejection(name: str, error: Exception) -> QuorateError:
    if isinstance(error, Mismatch):
        kind = InvalidValue if isinstance(error, Unrepresentable) else InvalidType
        return kind(f"{name}{error.path} {error}")
    if isinstance(error, RecursionError):
        return InvalidValue(
            f"{name} contains itself, or is nested more than {DEPTH_MAX} levels deep; refer to "
            "its parts by keys"
        )
    return InvalidValue(f"{name} cannot be encoded: {error}")


def _bad_message(name: str, error: Exception) -> BadMessage:
    if isinstance(error, Mismatch):
        return BadMessage(f"{name}{error.path} {error}")
    if isinstance(error, RecursionError):
        return BadMessage(f"{name} is nested more than {DEPTH_MAX} levels deep")
    return BadMessage(f"{name} cannot be decoded: {error}")


def _find_unwritable(plain: Any) -> Mismatch | None:
    """Return the error for the first string or int in plain data that JSON cannot hold."""
    if type(plain) is int and abs(plain) >= _INT_LIMIT:
        return Unrepresentable(f"must have at most {_DIGITS_MAX} digits; store it as bytes")
    if type(plain) is str:
        try:
            plain.encode()
        except UnicodeEncodeError as error:
            return Unrepresentable(f"cannot be encoded as UTF-8: {error.reason}; store it as bytes")
    elif type(plain) in (dict, list):
        for key, item in plain.items() if type(plain) is dict else enumerate(plain):
            if found := _find_unwritable(key) or _find_unwritable(item):
                return found.within(f"[{key!r:.40}]")
    return None
