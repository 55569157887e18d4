"""The converters of sequences, sets and mappings, and the strings that stand for keys."""

from collections import defaultdict, deque
from collections.abc import Callable, Collection, Sequence
from typing import Any

import msgspec

from quorate.recipes.codec.converter import (
    Context,
    Converter,
    Mismatch,
    deeper,
    from_json,
    to_json,
)
from quorate.recipes.codec.leaves import Float

Conversion = Callable[[Any, Context | None, int], Any]
"""The `dump` or the `load` of a converter."""

_MERGED = "has two {} that are equal in this release, and would lose one of them"


def _convert_all(
    items: Collection[Any], convert: Conversion, context: Context | None, depth: int
) -> list[Any]:
    results: list[Any] = []
    try:
        for item in items:
            results.append(convert(item, context, depth))  # noqa: PERF401 (the length is the index)
    except Mismatch as error:
        raise error.within(f"[{len(results)}]") from None
    return results


class Array(Converter):
    """A list, or a tuple of any length. Also the base of the other collections."""

    shapes: frozenset[type] = frozenset({list})

    def __init__(self, cls: type, items: Converter) -> None:
        self.expected = cls.__name__
        self.classes = frozenset({cls})
        self._cls: Any = cls
        self.items = items
        self._is_mutable = cls not in (tuple, frozenset)

    def dump(self, value: Any, context: Context | None, depth: int) -> Any:
        if type(value) is not self._cls:
            raise self.wrong_value(value)
        if context and self._is_mutable:
            context.require_unshared(value)
        depth = deeper(depth)
        if self.items.plain.issuperset(map(type, value)):
            return list(value)
        return _convert_all(value, self.items.dump, context, depth)

    def load(self, data: Any, context: Context | None, depth: int) -> Any:
        if type(data) is not list:
            raise self.wrong_data(data)
        depth = deeper(depth)
        if self.items.plain.issuperset(map(type, data)):
            return self._cls(data)
        return self._cls(_convert_all(data, self.items.load, context, depth))

    def is_canonical(self) -> bool:
        return self.items.is_canonical()


class SortedArray(Array):
    """A set. It is sorted, because the order of iteration differs between processes."""

    def dump(self, value: Any, context: Context | None, depth: int) -> Any:
        data = super().dump(value, context, depth)
        data.sort(key=None if set(map(type, data)) in ({int}, {str}, {float}) else to_json)
        return data

    def load(self, data: Any, context: Context | None, depth: int) -> Any:
        value = super().load(data, context, depth)
        if len(value) != len(data):
            raise Mismatch(_MERGED.format("members"))
        return value


class Deque(Array):
    """A deque. One with a limit is stored as `{"items": [...], "maxlen": 3}`."""

    shapes = frozenset({list, dict})

    def dump(self, value: Any, context: Context | None, depth: int) -> Any:
        items = super().dump(value, context, depth)
        return items if value.maxlen is None else {"items": items, "maxlen": value.maxlen}

    def load(self, data: Any, context: Context | None, depth: int) -> Any:
        match data:
            case {"items": list(items), "maxlen": int(maxlen)} if len(items) <= maxlen:
                return deque(super().load(items, context, depth), maxlen)
        return super().load(data, context, depth)


class FixedTuple(Converter):
    """A tuple with one annotation for each item."""

    expected = "tuple"
    classes = frozenset({tuple})
    shapes = frozenset({list})

    def __init__(self, items: Sequence[Converter]) -> None:
        self.items = items
        self._dumps = [item.dump for item in items]
        self._loads = [item.load for item in items]

    def dump(self, value: Any, context: Context | None, depth: int) -> Any:
        if type(value) is not tuple:
            raise self.wrong_value(value)
        return self._convert(value, self._dumps, context, deeper(depth))

    def load(self, data: Any, context: Context | None, depth: int) -> Any:
        if type(data) is not list:
            raise self.wrong_data(data)
        return tuple(self._convert(data, self._loads, context, deeper(depth)))

    def is_canonical(self) -> bool:
        return all(item.is_canonical() for item in self.items)

    @staticmethod
    def _convert(
        items: Sequence[Any], conversions: Sequence[Conversion], context: Context | None, depth: int
    ) -> list[Any]:
        if len(items) != len(conversions):
            raise Mismatch(f"must have {len(conversions)} items, got {len(items)}")
        results: list[Any] = []
        try:
            for item, convert in zip(items, conversions, strict=True):
                results.append(convert(item, context, depth))
        except Mismatch as error:
            raise error.within(f"[{len(results)}]") from None
        return results


class Keys:
    """Converts the keys of a mapping to and from the strings of a JSON object.

    A key whose plain data is a string is that string, and any other key is its JSON: `7`, `[1,2]`.
    If both kinds are admitted, the JSON follows a `$`. A string's own leading `$` is always
    doubled, so that it looks like neither such JSON nor a tag if another release widens the type.
    """

    def __init__(self, converter: Converter) -> None:
        self.converter = converter
        self._is_json = str not in converter.shapes or isinstance(converter, Float)

    def are_unchanged(self, keys: Collection[Any]) -> bool:
        """Return whether all keys are strings that stand for themselves."""
        if str not in self.converter.plain or not set(map(type, keys)) <= {str}:
            return False
        return "$" not in "".join(keys)

    def dump(self, key: Any, context: Context | None, depth: int) -> str:
        """Return the string of a key. Raises Mismatch."""
        data = self.converter.dump(key, context, depth)
        if self._is_json:
            return to_json(data).decode()
        if type(data) is not str:
            return "$" + to_json(data).decode()
        return "$" + data if data.startswith("$") else data

    def load(self, text: str, context: Context | None, depth: int) -> Any:
        """Return the key of a string. Raises Mismatch."""
        is_json = self._is_json
        if not is_json and text.startswith("$"):
            text = text[1:]
            is_json = not text.startswith("$")
            if is_json and self.converter.shapes == {str}:
                raise Mismatch(
                    f"must be {self.converter.expected}, whose leading $ is stored as $$, got "
                    f"${text:.40}"
                )
        try:
            data = from_json(text) if is_json else text
        except msgspec.DecodeError:
            raise self.converter.wrong_data(text) from None
        return self.converter.load(data, context, depth)


class Mapping(Converter):
    """A dict, an OrderedDict or a Counter, in its own order."""

    shapes = frozenset({dict})

    def __init__(self, cls: type, keys: Converter, values: Converter) -> None:
        self.expected = cls.__name__
        self.classes = frozenset({cls})
        self._cls: Any = cls
        self.keys = Keys(keys)
        self.values = values

    def dump(self, value: Any, context: Context | None, depth: int) -> Any:
        if type(value) is not self._cls:
            raise self.wrong_value(value)
        if context:
            context.require_unshared(value)
        return self._convert(value, self.keys.dump, self.values.dump, context, deeper(depth))

    def load(self, data: Any, context: Context | None, depth: int) -> Any:
        if type(data) is not dict:
            raise self.wrong_data(data)
        return self.build(
            self._convert(data, self.keys.load, self.values.load, context, deeper(depth))
        )

    def build(self, items: dict[Any, Any]) -> Any:
        """Return a mapping of the annotated class with these items."""
        return self._cls(items)

    def _convert(
        self,
        items: dict[Any, Any],
        convert_key: Conversion,
        convert_value: Conversion,
        context: Context | None,
        depth: int,
    ) -> dict[Any, Any]:
        keeps_keys = self.keys.are_unchanged(items)
        if keeps_keys and self.values.plain.issuperset(map(type, items.values())):
            return dict(items)
        results = {}
        plain = self.values.plain
        for key, item in items.items():
            try:
                converted = key if keeps_keys else convert_key(key, context, depth)
            except Mismatch as error:
                raise error.within(
                    " has a key whose part " if error.path else " has a key that"
                ) from None
            try:
                results[converted] = (
                    item if type(item) in plain else convert_value(item, context, depth)
                )
            except Mismatch as error:
                raise error.within(f"[{key!r:.40}]") from None
        if len(results) != len(items):
            raise Mismatch(_MERGED.format("keys"))
        return results


class DefaultMapping(Mapping):
    """A defaultdict. A function cannot be stored, so `factory` is derived from the annotation."""

    def __init__(self, keys: Converter, values: Converter, factory: Callable[[], Any]) -> None:
        super().__init__(defaultdict, keys, values)
        self.factory = factory

    def dump(self, value: Any, context: Context | None, depth: int) -> Any:
        data = super().dump(value, context, depth)
        own = value.default_factory
        if own is not self.factory and not self._is_equivalent(own, depth):
            got = "no factory" if own is None else f"one that returns {own()!r:.40}"
            raise Mismatch(
                f"must have a factory that returns {self.factory()!r:.40}, as it will when it "
                f"comes back, got {got}; use a dict with get() or setdefault()"
            )
        return data

    def _is_equivalent(self, factory: Callable[[], Any] | None, depth: int) -> bool:
        if factory is None:
            return False
        try:
            product = self.values.dump(factory(), None, deeper(depth))
        except Mismatch:
            return False
        return to_json(product) == to_json(self.values.dump(self.factory(), None, depth))

    def build(self, items: dict[Any, Any]) -> Any:
        return defaultdict(self.factory, items)
