"""Encodes a program's values by their annotations, so that each comes back exactly as it was.

A process that loads a value must behave like the process that stored it. msgspec's typed encoding
cannot promise that: it turns a tuple in a `list` field into a list, drops attributes that are not
fields, and sorts either both sets and dictionaries or neither. It also holds the GIL until a whole
value is done, which for a large state is long enough to lose a lease.

So a value is first flattened into *tokens*, and msgspec packs those a few thousand at a time. A
token is a scalar, or a header that says what follows:

    {"ada": [1, 2]}    ["dict", 1], "ada", ["list", 2], 1, 2
    Seat(row=3)        ["@Seat"], "row", 3, None
    Decimal("1.50")    ["Decimal", "1.50"]

Decoding creates only the classes that the annotation names.
"""

from __future__ import annotations

import dataclasses
import enum
import functools
import typing
from collections import Counter, OrderedDict, abc, deque
from collections.abc import Callable, Iterable, Iterator
from datetime import date, datetime, time, timedelta
from decimal import Decimal
from itertools import chain
from types import NoneType, UnionType
from typing import Any, Protocol
from uuid import UUID
from zoneinfo import ZoneInfo

import msgspec
from msgspec import msgpack

from quorate.errors import BadMessage, InvalidType, InvalidValue

Tokens = list[Any]
Defaults = dict[str, Tokens]
"""The value of each field that an encoding leaves out, by a name such as `@Seat.row`."""

FRAME_TOKENS = 4096
"""How many tokens are packed by one call of msgspec, during which no other thread runs."""
DEPTH_MAX = 200
"""How deeply values may be nested. Decoding needs more of Python's stack than encoding does, so
without a limit, a process could store a call or a snapshot that no process can load."""

_PACKED_INTS = range(-(1 << 63), 1 << 64)
_SCALARS: dict[Any, tuple[type, ...]] = {
    NoneType: (NoneType,),
    bool: (bool,),
    int: (int, bool),
    float: (float, int, bool),
    str: (str,),
    bytes: (bytes,),
}
"""The types that each annotation admits. As for type checkers, an int is a valid float."""
_COLLECTIONS = list, tuple, set, frozenset, deque
_MAPPINGS = dict, Counter, OrderedDict
_ABSTRACT: dict[Any, tuple[type, ...]] = {
    abc.Sequence: (list, tuple),
    abc.Set: (set, frozenset),
    abc.Mapping: (dict,),
}


class Codec:
    """Encodes and decodes the values of one annotation.

    Args:
        annotation: The type of the values. `Any` admits all supported types but the user's classes.
        name: What error messages call a value, such as "message".
        root_name: Is stored instead of the name of the class `annotation`, so that it may change.

    Attributes:
        scalars: The admitted types for which a token is the value itself.

    Raises:
        InvalidType: If the annotation contains a type that is not supported.
    """

    def __init__(self, annotation: Any, name: str, root_name: str | None = None) -> None:
        self._name = name
        compiler = _Compiler({} if root_name is None else {annotation: root_name})
        self._schema = compiler.schema(annotation, name)
        self.scalars = frozenset(self._schema.scalars)

    def flatten(self, value: object, defaults: Defaults | None = None) -> Tokens:
        """Return the tokens of a value. Raises InvalidType if it would not come back the same.

        With `defaults`, the value is a state that will go on changing. Fields that have the value
        in `defaults` are left out, and the table gains the defaults of fields that it lacks.
        """
        kind = type(value)
        if kind in self.scalars and (kind is not int or value in _PACKED_INTS):
            return [value]
        output = _Output(defaults)
        try:
            self._schema.write(value, output)
        except _Mismatch as error:
            raise InvalidType(f"{self._name}{error.path} {error}") from None
        except RecursionError:
            raise InvalidValue(
                f"{self._name} contains itself, or is nested more than {DEPTH_MAX} levels deep"
            ) from None
        return output.tokens

    def build(self, tokens: Iterator[Any], defaults: Defaults | None = None) -> Any:
        """Read one value from tokens. Raises BadMessage if they do not fit the annotation."""
        try:
            return self._schema.read(tokens, defaults or {})
        except _Mismatch as error:
            raise BadMessage(f"{self._name}{error.path} {error}") from None
        except _MALFORMED as error:
            raise BadMessage(f"{self._name} cannot be decoded: {error!r}") from None

    def encode(self, value: object, defaults: Defaults | None = None) -> bytes:
        """Like `flatten`, but return bytes. They do not depend on the order of a set."""
        tokens = self.flatten(value, defaults)
        starts = range(0, len(tokens), FRAME_TOKENS)
        frames = [pack(tokens[start : start + FRAME_TOKENS], self._name) for start in starts]
        return msgpack.encode(frames)

    def decode(self, data: bytes, defaults: Defaults | None = None) -> Any:
        """The inverse of `encode`. Raises BadMessage."""
        return self.build(tokens_in(data), defaults)


def pack(tokens: object, name: str) -> bytes:
    """Return tokens, or a struct that has some, as msgpack. Raises InvalidValue."""
    try:
        return msgpack.encode(tokens)
    except UnicodeEncodeError as error:
        raise InvalidValue(f"{name} cannot be encoded as UTF-8: {error.reason}") from None


def tokens_in(data: bytes) -> Iterator[Any]:
    """The tokens in a result of `Codec.encode`, which are unpacked as they are needed."""

    def frames() -> Iterator[Tokens]:
        for frame in msgpack.decode(data, type=list[memoryview]):
            yield msgpack.decode(frame, type=list)

    return chain.from_iterable(frames())


def describe(tokens: Iterator[Any], defaults: Defaults) -> Any:
    """Read one value without its classes, as data that JSON can show. Raises BadMessage."""
    try:
        match next(tokens):
            case [str(tag)]:
                fields = {
                    key.removeprefix(f"{tag}."): describe(iter(default), defaults)
                    for key, default in defaults.items()
                    if key.startswith(f"{tag}.")
                }
                while (name := next(tokens)) is not None:
                    fields[str(name)] = describe(tokens, defaults)
                return fields
            case [tag, int(count), *_]:
                if tag not in (kind.__name__ for kind in _MAPPINGS):
                    return [describe(tokens, defaults) for _ in range(count)]
                return {
                    str(describe(tokens, defaults)): describe(tokens, defaults)
                    for _ in range(count)
                }
            case [_, text]:
                return str(text)
            case scalar:
                return scalar if isinstance(scalar, str | int | float | None) else repr(scalar)
    except _MALFORMED as error:
        raise BadMessage(f"a value cannot be decoded: {error!r}") from None


def describe_all(tokens: Tokens) -> list[Any]:
    """Like `describe`, for several values in a row."""
    rest = iter(tokens)
    return [describe(chain([first], rest), {}) for first in rest]


def is_record(kind: object) -> bool:
    """Whether `kind` is a dataclass, a `msgspec.Struct` or a named tuple."""
    return isinstance(kind, type) and (
        dataclasses.is_dataclass(kind)
        or issubclass(kind, msgspec.Struct)
        or (issubclass(kind, tuple) and hasattr(kind, "_fields"))
    )


def annotations_of(owner: Any) -> dict[str, Any]:
    """The evaluated annotations of a class or function. Raises InvalidType."""
    try:
        return typing.get_type_hints(owner)
    except NameError as error:
        raise InvalidType(
            f"cannot evaluate the annotations of {owner.__qualname__}: {error}; define or import "
            "that name at the top level of its module"
        ) from None


_MALFORMED = (
    ArithmeticError, AttributeError, LookupError, RecursionError, StopIteration, TypeError,
    ValueError, msgspec.DecodeError,
)  # fmt: skip


class _Mismatch(Exception):
    """A value does not fit its annotation. Each container on the way out extends the `path`."""

    path = ""

    def within(self, step: str) -> _Mismatch:
        self.path = step + self.path
        return self


class _Output:
    """The tokens of the value that is being flattened."""

    __slots__ = ("_mutable_ids", "defaults", "depth", "tokens")

    def __init__(self, defaults: Defaults | None) -> None:
        self.tokens: Tokens = []
        self.defaults = defaults
        self.depth = 0
        self._mutable_ids: set[int] = set()

    def require_unshared(self, value: object) -> None:
        # Suppose that a state has one order in two dictionaries, by id and by customer. Decoding
        # would create two orders. A command that then cancelled the order by its id would change
        # both entries in an old process, and only one in a process that has loaded the state.
        if self.defaults is not None:
            if id(value) in self._mutable_ids:
                raise _Mismatch(
                    f"is a {type(value).__name__} that is also stored elsewhere, and would come "
                    "back as two; store a copy, or refer to it by a key"
                )
            self._mutable_ids.add(id(value))


class _Form(Protocol):
    """The encoding of one class, which begins with a header whose first element is `tag`."""

    @property
    def tag(self) -> str: ...

    def write(self, value: Any, output: _Output) -> None: ...

    def read(self, header: Tokens, tokens: Iterator[Any], defaults: Defaults) -> Any: ...


class _Schema:
    """The classes that an annotation admits. A subclass is not admitted: it would not come back."""

    def __init__(self, expected: str) -> None:
        self.expected = expected
        self.scalars: set[type] = set()
        self.literals: set[tuple[type, object]] = set()
        self._by_class: dict[type, _Form] = {}
        self._by_tag: dict[str, _Form] = {}

    def admit(self, kind: type, form: _Form) -> None:
        if self._by_tag.setdefault(form.tag, form) is not form:
            raise InvalidType(f"a union must have only one {kind.__name__}, got {self.expected}")
        self._by_class[kind] = form

    def write(self, value: Any, output: _Output) -> None:
        kind = type(value)
        if kind in self.scalars and (kind is not int or value in _PACKED_INTS):
            output.tokens.append(value)
        elif form := self._by_class.get(kind):
            output.depth += 1
            if output.depth > DEPTH_MAX:
                raise RecursionError
            form.write(value, output)
            output.depth -= 1
        else:
            output.tokens.append(self._literal(value))

    def read(self, tokens: Iterator[Any], defaults: Defaults) -> Any:
        token = next(tokens)
        if type(token) in self.scalars:
            return token
        if type(token) is not list:
            return self._literal(token)
        if form := self._by_tag.get(token[0]):
            return form.read(token, tokens, defaults)
        raise _Mismatch(f"must be {self.expected}, got {token[0].lstrip('@')}")

    def _literal(self, value: object) -> object:
        kind = type(value)
        if kind in _SCALARS and (kind, value) in self.literals:
            return value
        got = f"{value!r:.40}" if self.literals else kind.__name__
        raise _Mismatch(f"must be {self.expected}, got {got}")


class _Text(typing.NamedTuple):
    """A value that is stored as a string."""

    tag: str
    format: Callable[[Any], str]
    parse: Callable[[str], Any]

    def write(self, value: Any, output: _Output) -> None:
        output.tokens.append([self.tag, self.format(value)])

    def read(self, header: Tokens, tokens: Iterator[Any], defaults: Defaults) -> Any:
        return self.parse(header[1])


def _format_time(value: datetime | time) -> str:
    # An offset alone is enough only if it never changes. Adding a day must respect the zone's
    # daylight saving time, in a process that has loaded the value as in the one that stored it.
    zone = value.tzinfo
    if isinstance(zone, ZoneInfo) and zone.key:
        return f"{value.isoformat()} {value.fold} {zone.key}"
    if zone is not None and zone.utcoffset(None) is None:
        raise _Mismatch(
            f"must have a named ZoneInfo or a fixed offset as its time zone, got {zone!r:.60}; "
            'use a zone such as ZoneInfo("Europe/Berlin")'
        )
    return value.isoformat()


def _parse_time(kind: type[datetime | time], text: str) -> datetime | time:
    stamp, *zone = text.split()
    value = kind.fromisoformat(stamp)
    return value.replace(fold=int(zone[0]), tzinfo=ZoneInfo(zone[1])) if zone else value


_TEXTS: dict[type, _Text] = {
    int: _Text("int", hex, lambda text: int(text, 16)),
    Decimal: _Text("Decimal", str, Decimal),
    UUID: _Text("UUID", str, UUID),
    date: _Text("date", date.isoformat, date.fromisoformat),
    datetime: _Text("datetime", _format_time, functools.partial(_parse_time, datetime)),
    time: _Text("time", _format_time, functools.partial(_parse_time, time)),
    timedelta: _Text(
        "timedelta", msgspec.to_builtins, lambda text: msgspec.convert(text, timedelta)
    ),
}


class _Collection:
    """A sequence or a set. `items` has the schema of all items, or of each in a fixed tuple."""

    def __init__(self, kind: Any, items: _Schema | list[_Schema]) -> None:
        self.tag: str = kind.__name__
        self._kind = kind
        self._items = items

    def _schemas(self, count: int) -> Iterable[_Schema]:
        items = self._items
        if isinstance(items, _Schema):
            return (items for _ in range(count))
        if count != len(items):
            raise _Mismatch(f"must have {len(items)} items, got {count}")
        return items

    def write(self, value: Any, output: _Output) -> None:
        if self._kind not in (tuple, frozenset):
            output.require_unshared(value)
        tokens = output.tokens
        tokens.append([self.tag, len(value), *([value.maxlen] if self._kind is deque else [])])
        is_set = self._kind in (set, frozenset)
        members: list[Tokens] = []
        for index, (schema, item) in enumerate(zip(self._schemas(len(value)), value, strict=True)):
            if is_set:
                output.tokens = []
                members.append(output.tokens)
            try:
                schema.write(item, output)
            except _Mismatch as error:
                raise error.within(f"[{index}]") from None
        # The order of a set differs between processes, whose digests must nevertheless agree.
        tokens += chain.from_iterable(sorted(members, key=lambda member: pack(member, "a set")))
        output.tokens = tokens

    def read(self, header: Tokens, tokens: Iterator[Any], defaults: Defaults) -> Any:
        items = [schema.read(tokens, defaults) for schema in self._schemas(header[1])]
        return self._kind(items, *header[2:])


class _Mapping:
    """A dictionary, in its order. `values` has one schema, or that of each key of a TypedDict."""

    def __init__(self, kind: Any, keys: _Schema, values: _Schema | dict[str, _Schema]) -> None:
        self.tag: str = kind.__name__
        self._kind = kind
        self._keys = keys
        self._values = values

    def write(self, value: Any, output: _Output) -> None:
        output.require_unshared(value)
        output.tokens.append([self.tag, len(value)])
        values = self._values
        for key, item in value.items():
            try:
                self._keys.write(key, output)
            except _Mismatch as error:
                raise error.within(" has a key that") from None
            try:
                (values[key] if isinstance(values, dict) else values).write(item, output)
            except _Mismatch as error:
                raise error.within(f"[{key!r:.40}]") from None

    def read(self, header: Tokens, tokens: Iterator[Any], defaults: Defaults) -> Any:
        mapping = self._kind()
        values = self._values
        for _ in range(header[1]):
            key = self._keys.read(tokens, defaults)
            schema = values[key] if isinstance(values, dict) else values
            mapping[key] = schema.read(tokens, defaults)
        return mapping


class _RecordField(typing.NamedTuple):
    key: str
    schema: _Schema
    make_default: Callable[[], Any] | None


class _Record:
    """An instance of one of the user's classes: the name and value of each field, and then None."""

    def __init__(self, kind: Any, name: str) -> None:
        self.tag = f"@{name}"
        self.fields: dict[str, _RecordField] = {}
        self._kind = kind
        self._header = [self.tag]
        self._is_dataclass = dataclasses.is_dataclass(kind)
        options = getattr(kind, "__dataclass_params__", getattr(kind, "__struct_config__", None))
        self._is_mutable = options is not None and not options.frozen

    def write(self, value: Any, output: _Output) -> None:
        if self._is_mutable:
            output.require_unshared(value)
        if undeclared := getattr(value, "__dict__", {}).keys() - self.fields.keys():
            error = _Mismatch("is not a field, and would be lost; declare it with an annotation")
            raise error.within(f".{min(undeclared)}")
        tokens, defaults = output.tokens, output.defaults
        tokens.append(self._header)
        for name, field in self.fields.items():
            tokens.append(name)
            start = len(tokens)
            try:
                field.schema.write(getattr(value, name), output)
                default = None if defaults is None else self._default(field, defaults)
            except _Mismatch as error:
                raise error.within(f".{name}") from None
            except AttributeError:
                raise _Mismatch("has no value").within(f".{name}") from None
            # Unlike `==`, `repr` tells 0 from 0.0 and False.
            if default and len(tokens) - start == len(default):  # noqa: SIM102
                if tokens[start:] == default and repr(tokens[start:]) == repr(default):
                    del tokens[start - 1 :]
        tokens.append(None)

    @staticmethod
    def _default(field: _RecordField, defaults: Defaults) -> Tokens | None:
        # Leaving defaults out gives a state the same bytes before and after a field was added. The
        # table keeps the first default that it saw: if the class's current one counted, editing
        # `limit: int = 10` would silently change every stored record whose limit is 10.
        if field.key not in defaults and field.make_default is not None:
            output = _Output(defaults)
            field.schema.write(field.make_default(), output)
            defaults[field.key] = output.tokens
        return defaults.get(field.key)

    def read(self, header: Tokens, tokens: Iterator[Any], defaults: Defaults) -> Any:
        values = {}
        try:
            while (name := next(tokens)) is not None:
                if name not in self.fields:
                    raise _Mismatch("has a stored value, but is not a field")
                values[name] = self.fields[name].schema.read(tokens, defaults)
            for name, field in self.fields.items():
                if name in values:
                    continue
                if field.key in defaults:
                    values[name] = field.schema.read(iter(defaults[field.key]), defaults)
                elif field.make_default is not None:
                    values[name] = field.make_default()
                else:
                    raise _Mismatch("has neither a stored value nor a default")
        except _Mismatch as error:
            raise error.within(f".{name}") from None
        if not self._is_dataclass:
            return self._kind(**values)
        # `__post_init__` has run when the instance was created, and must not change it again.
        instance = object.__new__(self._kind)
        for name, value in values.items():
            object.__setattr__(instance, name, value)
        return instance


def _default_makers(kind: Any) -> Iterator[tuple[str, Callable[[], Any] | None]]:
    """The fields of a record, each with a function that returns its default, if it has one."""

    def constant(value: Any) -> Callable[[], Any] | None:
        is_missing = value is dataclasses.MISSING or value is msgspec.NODEFAULT
        return None if is_missing else lambda: value

    if hasattr(kind, "_field_defaults"):
        for name in kind._fields:
            yield name, constant(kind._field_defaults.get(name, dataclasses.MISSING))
        return
    fields: Any = dataclasses.fields if dataclasses.is_dataclass(kind) else msgspec.structs.fields
    for field in fields(kind):
        factory = field.default_factory
        yield field.name, factory if callable(factory) else constant(field.default)


class _Compiler:
    """Turns annotations into schemas. It remembers each, because a type may refer to itself."""

    def __init__(self, stored_names: dict[type, str]) -> None:
        self._stored_names = stored_names
        self._schemas: dict[Any, _Schema] = {}
        self._classes: dict[type, _Form] = {}

    def schema(self, annotation: Any, where: str) -> _Schema:
        if annotation not in self._schemas:
            is_class = isinstance(annotation, type)
            expected = annotation.__name__ if is_class else str(annotation).replace("typing.", "")
            if annotation is Any:
                expected = "of a built-in type, unless its class is declared"
            self._schemas[annotation] = _Schema(expected)
            self._extend(self._schemas[annotation], annotation, where)
        return self._schemas[annotation]

    def _extend(self, schema: _Schema, annotation: Any, where: str) -> None:
        kind: Any = typing.get_origin(annotation) or annotation or NoneType
        arguments = typing.get_args(annotation)
        if kind in (Any, object):
            for option in (*_SCALARS, *_TEXTS, *_COLLECTIONS, *_MAPPINGS):
                self._extend(schema, option, where)
        elif kind in (typing.Union, UnionType):
            for option in arguments:
                self._extend(schema, option, where)
        elif kind is typing.Literal:
            schema.literals |= {(type(value), value) for value in arguments}
        elif alias := getattr(kind, "__supertype__", getattr(kind, "__value__", None)):
            self._extend(schema, alias, where)  # a NewType, or a `type` statement
        elif kind in _SCALARS:
            schema.scalars.update(_SCALARS[kind])
            if int in schema.scalars:
                schema.admit(int, _TEXTS[int])
        elif typing.is_typeddict(kind):
            hints = annotations_of(kind)
            keys = _Schema(f"one of {', '.join(map(repr, hints))}")
            keys.literals = {(str, key) for key in hints}
            values = {key: self.schema(hint, f"{where}[{key!r}]") for key, hint in hints.items()}
            schema.admit(dict, _Mapping(dict, keys, values))
        elif kind is tuple and arguments and ... not in arguments:
            schema.admit(
                tuple, _Collection(tuple, [self.schema(item, where) for item in arguments])
            )
        else:
            for concrete in _ABSTRACT.get(kind, (kind,)):
                schema.admit(concrete, self._form(concrete, (*arguments, Any, Any), where))

    def _form(self, kind: Any, arguments: tuple[Any, ...], where: str) -> _Form:
        if known := _TEXTS.get(kind) or self._classes.get(kind):
            return known
        if kind in _COLLECTIONS:
            return _Collection(kind, self.schema(arguments[0], where))
        if kind in _MAPPINGS:
            return _Mapping(
                kind, self.schema(arguments[0], where), self.schema(arguments[1], where)
            )
        if isinstance(kind, enum.EnumType):
            tag, members = f"@{kind.__name__}", typing.cast("Any", kind)
            if issubclass(kind, enum.Flag):  # a combination of flags has no name
                return _Text(tag, lambda flags: str(flags.value), lambda text: members(int(text)))
            return _Text(tag, lambda member: member.name, lambda name: members[name])
        if is_record(kind):
            if issubclass(kind, msgspec.Struct) and hasattr(kind, "__post_init__"):
                raise InvalidType(
                    f"a struct must not have __post_init__, which would run again whenever it is "
                    f"loaded, got {kind.__name__}; use a dataclass"
                )
            record = self._classes[kind] = _Record(
                kind, self._stored_names.get(kind, kind.__name__)
            )
            hints = annotations_of(kind)
            for name, make_default in sorted(_default_makers(kind)):
                schema = self.schema(hints.get(name, Any), f"{kind.__name__}.{name}")
                record.fields[name] = _RecordField(f"{record.tag}.{name}", schema, make_default)
            return record
        raise InvalidType(
            f"{where} must have a type that can be stored, got {getattr(kind, '__name__', kind)}; "
            "use dataclasses, enums, dict, list, set, tuple, numbers, strings, bytes or times"
        )
