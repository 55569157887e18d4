"""The codecs of a value and of a key, which turn a converter's mismatches into public errors."""

import functools
from typing import Any

import msgspec

from quorate._util.interrupts import reraise_interrupt
from quorate.errors import BadMessage, InvalidType, InvalidValue, QuorateError
from quorate.recipes.codec.compiler import Compiler
from quorate.recipes.codec.containers import Array, DefaultMapping, FixedTuple, Keys, Mapping
from quorate.recipes.codec.converter import (
    DEPTH_MAX,
    Context,
    Converter,
    Mismatch,
    Unrepresentable,
    from_json,
    to_json,
)
from quorate.recipes.codec.records import Fields
from quorate.recipes.codec.unions import Union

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
        annotation: The type of the values, or a converter that was compiled from it. `Any` admits
            all supported built-in types.
        name: What error messages call a value, such as "message".
        names_classes: Whether each record is stored with the name of its class, and is decoded
            only by a class of that name. Otherwise, classes outside unions can be renamed.

    Raises:
        InvalidType: If the annotation contains a type that is not supported.
    """

    def __init__(self, annotation: Any, name: str, *, names_classes: bool = False) -> None:
        if not isinstance(annotation, Converter):
            annotation = Compiler(names_classes=names_classes).converter(annotation, name)
        self.converter: Converter = annotation
        self._name = name

    @functools.cached_property
    def has_defaultdict(self) -> bool:
        """Whether the annotation contains a defaultdict, which a mere lookup can change."""
        return _has_defaultdict(self.converter, set())

    def encode(self, value: object, context: Context | None = None, key: Any = NO_KEY) -> bytes:
        """Return a value's JSON. Raises InvalidType or InvalidValue if JSON would change it.

        Args:
            value: The value.
            context: The context in which the value's records were decoded, if it has a schema.
            key: The key or the index of the value, if it is an item of a container.
        """
        try:
            # An item counts its container, so that the container can also be decoded as a whole.
            plain = self.converter.dump(value, context, 0 if key is NO_KEY else 1)
        except _DUMP_ERRORS as error:
            raise _rejection(self.path(key), error) from None
        try:
            data = to_json(plain)
        except ValueError as error:
            raise _rejection(self.path(key), _find_unwritable(plain) or error) from None
        may_have_long_int = _TOO_MANY_DIGITS in data.translate(_DIGITS_AS_ZEROS)
        if may_have_long_int and (found := _find_unwritable(plain)):
            raise _rejection(self.path(key), found)
        return data

    def decode(
        self, data: bytes | msgspec.Raw, context: Context | None = None, key: Any = NO_KEY
    ) -> Any:
        """Return a fresh value. Raises BadMessage if the data does not fit the annotation.

        Without a context, a missing field gets this release's default, and an unknown field is
        ignored.
        """
        try:
            return self.converter.load(from_json(data), context, 0)
        except _LOAD_ERRORS as error:
            raise _bad_message(self.path(key), error) from None

    def check(self, data: bytes, context: Context) -> None:
        """Raise BadMessage unless the data can be decoded, and its value could be stored again."""
        self.decode(data, context)
        if _TOO_MANY_DIGITS in data.translate(_DIGITS_AS_ZEROS) and (
            found := _find_unwritable(from_json(data))
        ):
            raise _bad_message(self._name, found)

    def path(self, key: Any) -> str:
        """Return what error messages call the value with this key."""
        return self._name if key is NO_KEY else f"{self._name}[{key!r:.40}]"


class KeyCodec:
    """Converts the keys of a mapping to and from the strings in its JSON object.

    Args:
        annotation: The type of the keys, or a converter that was compiled from it.
        name: What error messages call the mapping.

    Attributes:
        is_canonical: Whether equal keys always have equal strings. The floats 0.0 and -0.0 do not.

    Raises:
        InvalidType: If the annotation contains a type that is not supported.
    """

    def __init__(self, annotation: Any, name: str) -> None:
        if not isinstance(annotation, Converter):
            annotation = Compiler().converter(annotation, name, is_key=True)
        self._name = f"a key of {name}"
        self._keys = Keys(annotation)
        self._has_plain_strings = self._keys.are_unchanged([""])
        self.is_canonical: bool = annotation.is_canonical()

    def encode(self, key: object, context: Context | None = None) -> str:
        """Return a key's string. Raises InvalidType or InvalidValue if JSON would change it."""
        if type(key) is str and self._has_plain_strings and key.isascii() and "$" not in key:
            return key
        try:
            text = self._keys.dump(key, context, 1)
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


def _has_defaultdict(converter: Converter, visited: set[Converter]) -> bool:
    visited.add(converter)
    match converter:
        case DefaultMapping():
            return True
        case Mapping():
            parts = [converter.values]
        case Array():
            parts = [converter.items]
        case FixedTuple():
            parts = list(converter.items)
        case Fields():
            parts = list(converter.fields.values())
        case Union():
            parts = converter.members
        case _:
            return False
    return any(_has_defaultdict(part, visited) for part in parts if part not in visited)


def _rejection(name: str, error: Exception) -> QuorateError:
    reraise_interrupt(error)
    if isinstance(error, Mismatch):
        error_class = InvalidValue if isinstance(error, Unrepresentable) else InvalidType
        return error_class(f"{name}{error.path} {error}")
    if isinstance(error, RecursionError):
        return InvalidValue(
            f"{name} contains itself, or is nested more than {DEPTH_MAX} levels deep; refer to "
            "its parts by keys"
        )
    return InvalidValue(f"{name} cannot be encoded: {error}")


def _bad_message(name: str, error: Exception) -> BadMessage:
    reraise_interrupt(error)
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
