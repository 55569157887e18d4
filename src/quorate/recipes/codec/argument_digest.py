"""Computes a digest of a call's arguments, which tells a retry from another request with its key.

All data counts, except what its class declares not to. Equal values have the same digest in every
process, whatever their order in a set or a dict. Digests are stored, so they must never change.

Where nothing decides, a retry is rejected. Its caller then learns that the first call has taken
effect, whereas a request that is taken for a retry is lost without an error.
"""

import copyreg
import enum
import hashlib
import inspect
import numbers
import os
from collections import OrderedDict, deque
from collections.abc import Collection, Iterable, Iterator, MappingView
from datetime import UTC, datetime, time, timezone
from decimal import Decimal
from types import FunctionType, MappingProxyType, ModuleType
from typing import Any, NamedTuple

from quorate.errors import KeyReused
from quorate.recipes.codec import protobuf_maps
from quorate.recipes.codec.argument_classes import ABSENT, ArgumentClass, argument_class

_DIGEST_BYTES = 5
_SUSPECTS_SHOWN = 10


class Digest(NamedTuple):
    """What a call with an idempotency key has asked for.

    Attributes:
        values: The hash of the arguments, which is stored with the key. If pydantic has filled in
            a value, a second hash includes that value, for a retry with the saved model.
        suspects: The names of the fields that may differ in a retry, for the error's message.
    """

    values: tuple[int, ...]
    suspects: tuple[str, ...] = ()

    def require_retry_of(self, first: Collection[int], key: str, function: str) -> None:
        """Raise KeyReused unless this call repeats the one that has stored the values `first`."""
        # The key of an earlier release has no values, and stops every call of its function.
        if first and set(first).isdisjoint(self.values):
            names = ", ".join(self.suspects[:_SUSPECTS_SHOWN])
            raise KeyReused(
                f"the first call of {function} with the key {key!r} has taken effect, but had "
                "other arguments; give each request its own key. A retry must repeat all data, so "
                f"compute a value such as now() or uuid4() inside {function}, or declare its field "
                "with compare=False (eq=False in attrs, a default_factory in a pydantic model)"
                + (f". These may differ in a retry: {names}" if names else "")
            )


def digest_of(
    signature: inspect.Signature, args: tuple[Any, ...], kwargs: dict[str, Any]
) -> Digest:
    """Return the digest of the arguments of a command, or of a function of atomic commit."""
    try:
        given = signature.bind(*args, **kwargs).arguments
    except TypeError:  # a decorator has other parameters
        fields: list[tuple[object, object, object]] = [("*", [args, kwargs], ABSENT)]
    else:
        # A release may rename a parameter, so its position counts, unless it has none.
        fields = [
            (name if it.kind is it.KEYWORD_ONLY else at, given[name], it.default)
            for at, (name, it) in enumerate(signature.parameters.items())
            if name in given
        ]
    writer = _Writer()
    try:
        texts = [writer.fields(fields)]
        if writer.has_filled:
            texts.append(_Writer(with_filled=True).fields(fields))
    except Exception as error:  # the data cannot be read, as in a generator, so no call repeats it
        unreadable = f"a value that cannot be compared ({type(error).__name__}: {error})"
        return Digest((int.from_bytes(os.urandom(_DIGEST_BYTES)),), (unreadable,))
    hashes = (hashlib.blake2b(text.encode(), digest_size=_DIGEST_BYTES) for text in texts)
    values = dict.fromkeys(int.from_bytes(it.digest()) for it in hashes)
    return Digest(tuple(values), tuple(writer.suspects))


class _Writer:
    """Describes the values of one call by a text that only equal values have in common.

    Args:
        with_filled: Whether to include the values that pydantic has filled in.
    """

    def __init__(self, *, with_filled: bool = False) -> None:
        self.has_filled = False
        self.suspects: dict[str, None] = {}
        self._with_filled = with_filled
        self._numbers: dict[int, tuple[int, object]] = {}
        self._references = 0

    def fields(self, fields: Iterable[tuple[object, object, object]]) -> str:
        """Return the text of the names and values of the fields that differ from their defaults."""
        return _unordered(
            f"{name!r}:{text}"
            for name, value, default in fields
            if value is not default and not self._is_text_of(default, text := self._text(value))
        )

    def _is_text_of(self, default: object, text: str) -> bool:
        try:
            return default is not ABSENT and _Writer(with_filled=True)._text(default) == text
        except Exception:  # a default that cannot be read equals no value that can
            return False

    def _text(self, value: Any) -> str:
        kind = argument_class(value.__class__)  # a lazy proxy reports the class of its target
        if kind.is_standard and (text := _scalar(value, kind)) is not None:
            return text
        # An object that leads to a cycle is described once, and is then referred to by its number.
        # Any other object is described each time, because a retry may have two equal copies of it.
        if id(value) in self._numbers:
            self._references += 1
            return f"@{self._numbers[id(value)][0]}"
        self._numbers[id(value)], references = (len(self._numbers), value), self._references
        try:
            return self._compound(value, kind)
        finally:
            if self._references == references:
                del self._numbers[id(value)]

    def _compound(self, value: Any, kind: ArgumentClass) -> str:
        if kind.is_context:
            return "None"
        if isinstance(value, enum.Enum):  # a member of a StrEnum equals its string
            return _scalar(value, kind) or kind.name + self._text(value.name or value.value)
        if isinstance(value, type | ModuleType):
            return f"<{argument_class(value).name if isinstance(value, type) else value.__name__}>"
        if (data := kind.row_data(value)) is not None:
            return kind.name + self._text(data)
        content = _scalar(value, kind) or self._items(value, kind)
        if content and kind.is_standard:
            return content
        if content or kind.has_fields:
            return kind.name + content + self.fields(self._attributes(value, kind))
        return kind.name + self._text(self._state(value, kind))

    def _items(self, value: Any, kind: ArgumentClass) -> str:
        if isinstance(value, OrderedDict):  # its order is data
            return self._text(list(value.items()))
        if isinstance(value, dict | frozendict | MappingProxyType):
            # The `items` of Django's `QueryDict` has only the last value of each key.
            items = dict.items(value) if issubclass(type(value), dict) else value.items()  # type: ignore[arg-type]
            return _unordered(f"{self._text(key)}:{self._text(item)}" for key, item in items)
        if isinstance(value, set | frozenset):
            return "set" + _unordered(map(self._text, value))
        if isinstance(value, list | tuple | deque | MappingView) and not kind.is_named_tuple:
            return "[" + ",".join(map(self._text, value)) + "]"  # type: ignore[arg-type]
        return ""

    def _attributes(self, value: Any, kind: ArgumentClass) -> Iterator[tuple[str, object, object]]:
        for name, part in kind.attributes(value).items():
            if not self._with_filled and kind.is_filled(value, name, part):
                self.has_filled = True
                continue
            if name not in kind.given:
                self.suspects[f"{kind.name}.{name}"] = None
            yield name, part, kind.defaults.get(name, ABSENT)

    def _state(self, value: Any, kind: ArgumentClass) -> object:
        """Return what `pickle` would save of an object. Raises if it would save nothing."""
        if isinstance(value, FunctionType):
            code, cells = value.__code__, [cell.cell_contents for cell in value.__closure__ or ()]
            is_named = code.co_name != "<lambda>"
            body = () if is_named else (code.co_code, code.co_consts, code.co_names)
            return code.co_qualname, body, cells, value.__defaults__, value.__kwdefaults__
        if protobuf_maps.is_message(value) and (data := protobuf_maps.split_maps(value)):
            return data
        if "numpy.ndarray" in kind.bases:
            value = value.copy(order="C")  # the order in memory is no data
        reduce = copyreg.dispatch_table.get(type(value))
        saved: Any = reduce(value) if reduce else value.__reduce_ex__(4)
        if isinstance(saved, str):  # the name of a global
            return [saved]
        if len(saved) > 2 and isinstance(saved[2], dict):
            state = {name: part for name, part in saved[2].items() if name not in kind.ignored}
            self.suspects |= {f"{kind.name}.{name}": None for name in state}
            saved = *saved[:2], state, *saved[3:]
        return [*saved[:3], *(list(items or ()) for items in saved[3:5])]


def _scalar(value: Any, kind: ArgumentClass) -> str | None:
    if value is None:
        return "None"
    if isinstance(value, str):
        return ascii(str.__str__(value))
    if isinstance(value, int):
        return hex(value)
    if isinstance(value, bytes | bytearray | memoryview):
        return f"b'{hashlib.blake2b(bytes(value)).hexdigest()}'"
    if isinstance(value, datetime) and value.utcoffset() is not None:
        return f"instant'{value - datetime.fromtimestamp(0, UTC)}'"
    # The `str` of these two lacks the offset or the zone.
    if isinstance(value, timezone):
        return f"offset'{value.utcoffset(None)}'"
    if isinstance(value, time) and value.tzinfo is not None and value.utcoffset() is None:
        return f"time'{value}'{str(value.tzinfo)!a}"
    if kind.printable:
        return f"{kind.printable.__module__.partition('.')[0]}{kind.printable.__str__(value)!a}"
    if isinstance(value, Decimal) and value and abs(value.adjusted()) > 400:
        return str(value)  # the ratio of 1E+999999999 would take hours
    if isinstance(value, numbers.Integral) and hasattr(value, "__index__"):
        return hex(value)
    if isinstance(value, numbers.Real | Decimal) and hasattr(value, "as_integer_ratio"):
        try:
            numerator, denominator = value.as_integer_ratio()
        except OverflowError, ValueError:  # infinity or NaN
            return str(float(value))
        return hex(numerator) if denominator == 1 else f"{numerator:#x}/{denominator:#x}"
    return None


def _unordered(texts: Iterable[str]) -> str:
    return "{" + ",".join(sorted(texts)) + "}"
