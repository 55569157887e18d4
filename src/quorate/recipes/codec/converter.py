"""The interface of a converter, and the state that converters share while they work."""

import abc
import enum
import sys
from collections import Counter, OrderedDict, defaultdict
from collections.abc import Callable, Iterable
from collections.abc import Set as AbstractSet
from datetime import datetime
from typing import Any, NamedTuple

import msgspec

DEPTH_MAX = 100
"""How deeply values may be nested. `copy.deepcopy` needs up to seven of Python's 1,000 frames for
each level, so without a limit, a process could store a value that no process can use."""
TYPE_KEY = "$type"
"""The key that names the class of a record, where the annotation admits several."""

to_json = msgspec.json.Encoder().encode
from_json = msgspec.json.Decoder().decode

_JSON_NAMES: dict[type, str] = {dict: "an object", list: "an array"}
_STORABLE_SUBCLASSES = bool, datetime, Counter, OrderedDict


class Mismatch(Exception):
    """A value or its JSON does not fit the annotation. Each enclosing converter extends `path`."""

    path = ""

    def within(self, step: str) -> Mismatch:
        """Put the step from the enclosing value in front of the path, and return the error."""
        self.path = step + self.path
        return self


class Unrepresentable(Mismatch):
    """A value has the right type, but JSON cannot hold it."""


class ResolvedClass(NamedTuple):
    """What a stored schema says about one class of this release.

    Attributes:
        names: The values that `$type` may have.
        defaults: The plain data of each field that a stored record may lack.
        unknown: The fields that only other releases have.
        removed: The fields whose data this release may drop.
    """

    names: list[str]
    defaults: dict[str, Any]
    unknown: AbstractSet[str]
    removed: AbstractSet[str]


class Resolution(NamedTuple):
    """How this release reads the data of a stored schema.

    Attributes:
        classes: What the schema says about each class.
        untagged: For a union that once had only one class, that class.
        on_new_default: If this is set, a missing field gets a new default, which may vary, and not
            the stored one. It is told the field, and a function that returns the JSON of a default.
    """

    classes: dict[Converter, ResolvedClass]
    untagged: dict[Converter, Converter]
    on_new_default: Callable[[object, Callable[[], bytes]], None] | None = None

    @property
    def has_unknown_fields(self) -> bool:
        """Whether any record can have a field that this release does not know."""
        return any(resolved.unknown for resolved in self.classes.values())


class PartialRecord(NamedTuple):
    """A decoded record whose class lacks some fields of the schema, and their stored values."""

    instance: Any
    converter: Converter
    unknown: dict[str, Any]


class Context:
    """What the converters remember from decoding some values until they have encoded them again.

    The tables keep their objects alive, so that no `id` in them can be reused.

    Attributes:
        resolution: What the stored data means.
        partial: The decoded records whose class lacks fields, by the `id` of the instance.
        mutable: The mutable objects that have been encoded, by their `id`.
    """

    __slots__ = ("_created", "_preserved", "mutable", "partial", "resolution")

    def __init__(self, resolution: Resolution) -> None:
        self.resolution = resolution
        self.partial: dict[int, PartialRecord] = {}
        self.mutable: dict[int, object] = {}
        self._preserved: set[int] = set()
        self._created: set[Converter] = set()

    def unknown_fields(self, instance: Any, converter: Converter) -> dict[str, Any]:
        """Note that a record is being encoded, and return the unknown fields that it came with."""
        record = self.partial.get(id(instance))
        if record is None or record.converter is not converter:
            self._created.add(converter)
            if record is not None:  # it has moved to a place whose class lacks its unknown fields
                self._created.add(record.converter)
            return {}
        self._preserved.add(id(instance))
        return record.unknown

    def first_loss(self, replaced: Iterable[PartialRecord]) -> tuple[str, str] | None:
        """Return the class and the name of an unknown field whose value would be lost, if any.

        Args:
            replaced: The records of the stored values that the encoded ones replace.
        """
        # An old release that does not know `Bid.card` drops one bid and creates another. The new
        # bid may be a changed copy, which should keep the card, or another customer's bid, which
        # must not get it. Nothing tells these cases apart, so the call has to be rejected. A call
        # that creates no bid has deleted the old one on purpose.
        return self.first_unknown_value(
            record
            for record in replaced
            if id(record.instance) not in self._preserved and record.converter in self._created
        )

    def first_unknown_value(self, records: Iterable[PartialRecord]) -> tuple[str, str] | None:
        """Return the class and the name of an unknown field whose value must not be dropped."""
        for _, converter, unknown in records:
            resolved = self.resolution.classes[converter]
            defaults = resolved.defaults
            for name, value in unknown.items():
                is_default = name in defaults and to_json(value) == to_json(defaults[name])
                if not is_default and name not in resolved.removed:
                    return converter.expected, name
        return None

    def require_unshared(self, value: object) -> None:
        """Raise Mismatch if this mutable object has already been encoded in this context."""
        # Suppose that a state has one order in two dictionaries, by id and by customer. Decoding
        # would create two orders. A command that then cancelled the order by its id would change
        # only one of them, although the same code changes both on an ordinary instance.
        if id(value) in self.mutable:
            raise Mismatch(
                f"is a {type(value).__name__} that is also stored elsewhere, and would come back "
                "as two; store a deep copy, or refer to it by a key"
            )
        self.mutable[id(value)] = value


class Converter(abc.ABC):
    """Converts the values of one annotation to and from the plain data that JSON can hold.

    Attributes:
        expected: What error messages call the annotation.
        classes: The exact classes of the values. A subclass would come back as its base.
        shapes: The classes of the plain data, such as `str` or `list`.
        plain: The classes whose instances are their own plain data and need no further check.
            Containers use this to skip the calls of `dump` and `load` for their items.
    """

    expected: str
    classes: AbstractSet[type]
    shapes: AbstractSet[type]
    plain: set[type] | frozenset[type] = frozenset()

    @property
    def stored_name(self) -> str:
        """What schemas and tags call the type, on every platform and with every library."""
        return self.expected

    @abc.abstractmethod
    def dump(self, value: Any, context: Context | None, depth: int) -> Any:
        """Return the plain data of a value inside `depth` containers. Raises Mismatch."""

    @abc.abstractmethod
    def load(self, data: Any, context: Context | None, depth: int) -> Any:
        """Return a fresh value for plain data. Raises Mismatch."""

    def is_canonical(self) -> bool:
        """Return whether equal keys of this converter always have the same JSON."""
        return False

    def wrong_value(self, value: object) -> Mismatch:
        """Return the error for a value whose class is not admitted."""
        cls = type(value)
        if twin := next((it for it in self.classes if it.__qualname__ == cls.__qualname__), None):
            wanted, got = (f"{it.__module__}.{it.__qualname__}" for it in (twin, cls))
            remedy = "use the same import of the class everywhere, and do not reload its module"
            return Mismatch(f"must be {wanted}, got another class, {got}; {remedy}")
        remedy = "convert the value, or change the annotation"
        if cls is defaultdict:
            remedy = "annotate it as defaultdict[..., ...], or convert it with dict()"
        elif base := next((base for base in cls.__mro__ if base in self.classes), None):
            remedy = f"it would come back as {base.__name__}, so convert it"
            # Other subclasses, such as numpy's float64, are rejected in an annotation too.
            is_record = hasattr(cls, "_fields") or base.__module__ not in sys.stdlib_module_names
            if is_record or issubclass(cls, enum.Enum) or cls in _STORABLE_SUBCLASSES:
                remedy += f", or name {cls.__name__} in the annotation"
        return Mismatch(f"must be {self.expected}, got {cls.__name__}; {remedy}")

    def wrong_data(self, data: object) -> Mismatch:
        """Return the error for plain data that does not stand for any admitted value."""
        got = _JSON_NAMES.get(type(data)) or f"{data!r:.40}"
        return Mismatch(f"must be {self.expected}, got {got}")


def deeper(depth: int) -> int:
    """Return the depth of a container's items. Raises RecursionError beyond the limit."""
    if depth >= DEPTH_MAX:
        raise RecursionError
    return depth + 1
