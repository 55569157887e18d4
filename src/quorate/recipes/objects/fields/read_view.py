"""A view of a large `dict` that records which items a read function could have changed.

The value is a real, filled subclass of `dict`, so that encoders and other C code accept it. Such
code can bypass the subclass, as `dict.values(view)` does. That is tolerable only in a read: an item
that was changed unnoticed is still checked by the next read that looks it up, and before each
command. A command never gets a view, because a change that bypassed the view would be lost.
"""

import functools
from collections import OrderedDict, defaultdict
from collections.abc import Callable
from operator import is_not
from typing import Any

FULL_CHECK_INTERVAL_MIN = 64
"""The number of reads between two checks of all items is this number plus the number of items. Such
a check finds the changes that have bypassed the view."""

_ITERATING = "__iter__", "__reversed__", "__or__", "__ror__", "copy", "items", "keys", "values"
_MUTATING = (
    "__delitem__", "__ior__", "__setattr__", "__setitem__", "clear", "move_to_end", "pop",
    "popitem", "setdefault", "update",
)  # fmt: skip


class Uses:
    """What has been done with a view since its last check.

    Attributes:
        values: The values that were looked up.
        is_iterated: Whether any item may have been handed out.
        is_mutated: Whether the mapping itself may have changed.
    """

    __slots__ = ("is_iterated", "is_mutated", "values")

    def __init__(self) -> None:
        self.values: list[Any] = []
        self.is_iterated = False
        self.is_mutated = False


class ReadView:
    """A mapping that several reads use, one after another.

    Args:
        original: The items, in a mapping of the field's class. Nothing else may refer to this
            mapping.

    Attributes:
        mapping: What a read function gets.
    """

    def __init__(self, original: dict[Any, Any]) -> None:
        base: Any = type(original)
        self._original = original
        self._reads = 0
        self.mapping = base.__new__(_view_class(base))
        self._reset()
        fill: Any = OrderedDict.update if base is OrderedDict else dict.update
        fill(self.mapping, original)
        if isinstance(original, defaultdict):
            self.mapping.default_factory = original.default_factory
        self._reset()

    def _reset(self) -> None:
        object.__setattr__(self.mapping, "_uses", Uses())

    def take_uses(self) -> Uses:
        """Return what has been done with the mapping since the last call, and start a new record.

        In the result, `is_mutated` is true only if the mapping really differs from the original.
        """
        uses: Uses = self.mapping._uses
        self._reads += 1
        is_due = self._reads % (FULL_CHECK_INTERVAL_MIN + len(self._original)) == 0
        if uses.is_mutated or is_due or len(self.mapping) != len(self._original):
            uses.is_iterated = True
            uses.is_mutated = self._differs()
        self._reset()
        return uses

    def _differs(self) -> bool:
        mapping, original = self.mapping, self._original
        return (
            len(mapping) != len(original)
            or any(map(is_not, mapping, original, strict=False))
            or any(map(is_not, mapping.values(), original.values(), strict=False))
            or getattr(mapping, "default_factory", None)
            is not getattr(original, "default_factory", None)
        )


@functools.cache
def _view_class(base: Any) -> Any:
    """Return a subclass of the `dict` class `base` whose instances record how they are used.

    Copying such an instance gives an ordinary instance of `base`.
    """

    def lookup(method: Callable[..., Any]) -> Callable[..., Any]:
        def noting(self: Any, *args: Any) -> Any:
            value = method(self, *args)
            if not self._uses.is_iterated:
                self._uses.values.append(value)
            return value

        return noting

    def bulk(method: Callable[..., Any], *, mutates: bool) -> Callable[..., Any]:
        def noting(self: Any, /, *args: Any, **kwargs: Any) -> Any:
            self._uses.is_iterated = True
            self._uses.is_mutated |= mutates
            return method(self, *args, **kwargs)

        return noting

    def reduce(self: Any, _protocol: int) -> tuple[Any, ...]:
        arguments = (self.default_factory,) if base is defaultdict else ()
        return base, arguments, None, None, iter(self.items())

    members = {
        "__slots__": ("_uses",),
        # `dataclasses.asdict` creates its copy with `type(view)(...)`.
        "__new__": lambda _cls, /, *args, **kwargs: base(*args, **kwargs),
        "__reduce_ex__": reduce,
        "__getitem__": lookup(base.__getitem__),
        "get": lookup(base.get),
    }
    for name in (*_ITERATING, *_MUTATING):
        if hasattr(base, name):
            members[name] = bulk(getattr(base, name), mutates=name in _MUTATING)
    return type(base.__name__, (base,), members)
