"""Renames nodes in values, as a permutation of interchangeable nodes does.

A tuple of nodes is either a list from the world's configuration, or an order that arose during a
run. It counts as configured if it occurs in the same field of an initial state. If initial states
do not have that field (for example in a message), it may occur anywhere in them. A configured list
is renamed to the configured list of the renamed nodes, in its declared order. Every other tuple is
renamed item by item.
"""

import re
from collections import Counter
from collections.abc import Iterable, Iterator, Mapping
from typing import Any

import msgspec

from quorate.errors import UsageError
from quorate.kernel import Actor, Map, NodeId, Process, Timer, World
from quorate.kernel.actor import plan_of
from quorate.kernel.process import roles_of
from quorate.kernel.records import field_names, with_fields
from quorate.workbench.modelcheck.local_state import LocalState


class DeclaredLists:
    """The lists of nodes from a world's configuration whose order has no meaning."""

    def __init__(self, found: set[tuple[Any, ...]]) -> None:
        # If the same items occur in two orders, as in a ring, their order matters.
        orders = Counter(map(_items, found))
        self._lists = {_items(one): one for one in found if orders[_items(one)] == 1}
        self._all = frozenset(self._lists.values())

    def __contains__(self, value: tuple[Any, ...]) -> bool:
        return value in self._all

    def in_order(self, value: tuple[Any, ...]) -> tuple[Any, ...]:
        """Return the configured list with the same items as `value`, or else `value` itself."""
        return self._lists.get(_items(value), value)


class ConfiguredLists:
    """The tuples in a world's initial states that mention interchangeable nodes."""

    def __init__(self, world: World, names: frozenset[NodeId]) -> None:
        self.order = {
            role.me: index
            for index, role in enumerate(
                role for process in world.processes for role in roles_of(process)
            )
        }
        found: dict[tuple[type, str], set[tuple[Any, ...]]] = {}
        for image in (*world.processes, *world.observers):
            _collect(image, found, set())
        for lists in found.values():
            lists -= {one for one in lists if not any(name in names for name in _strings(one))}
        self._fields = {field: DeclaredLists(lists) for field, lists in found.items()}
        self._kinds = {kind for kind, _ in found}
        self.anywhere = DeclaredLists(set().union(*found.values()))

    def within(self, kind: type, field: str) -> DeclaredLists:
        """Return the configured lists of nodes that may occur in `field` of the class `kind`."""
        return self._fields[kind, field] if kind in self._kinds else self.anywhere


class Renaming:
    """A renaming of nodes, for any value in actors, messages and outputs."""

    def __init__(self, names: Mapping[NodeId, NodeId], lists: ConfiguredLists) -> None:
        self.names = {old: new for old, new in names.items() if old != new}
        self._lists = lists
        self._pattern = re.compile(rf"\b({'|'.join(map(re.escape, self.names)) or '(?!)'})\b")

    def __call__(self, value: Any, declared: DeclaredLists | None = None) -> Any:
        """Rename the nodes in `value`. `declared` holds the configured lists that may occur."""
        kind = type(value)
        if kind is str:
            return self.names.get(value, value)
        if isinstance(value, Process):
            roles = sorted(map(self, value.actors), key=self._place)
            return msgspec.structs.replace(value, me=self(value.me), actors=tuple(roles))
        if field_names(value):
            return self._record(value)
        declared = declared or self._lists.anywhere
        if kind is tuple:
            return self._tuple(value, declared)
        if kind is frozenset:
            return frozenset(self(item, declared) for item in value)
        if kind is Map:
            return Map((self(k, declared), self(item, declared)) for k, item in value.items())
        return value

    def local(self, local: LocalState) -> LocalState:
        """Rename the nodes in every part of a local state."""
        offers = (
            (self(role), self._checked_name(key), map(self, some))
            for role, key, some in local.offers
        )
        return LocalState(
            actor=self(local.actor),
            timers=frozenset((self(role), self._timer(timer)) for role, timer in local.timers),
            offers=_sorted_options(offers),
            outputs=self.emitted(local.outputs),
            unforced=tuple(self._lazy(local.actor, image) for image in local.unforced),
            up=local.up,
            failure=self.text(local.failure),
            rounds=local.rounds,
            clock=local.clock,
        )

    def emitted(self, outputs: Iterable[tuple[NodeId, Any]]) -> tuple[tuple[NodeId, Any], ...]:
        """Rename the nodes in some outputs, and the nodes that emitted them, keeping the order."""
        return tuple((self(node), self(output)) for node, output in outputs)

    def text(self, text: str) -> str:
        """Rename the nodes that a human-readable text mentions."""
        return self._pattern.sub(lambda match: self.names[match[0]], text)

    def _timer(self, timer: Timer) -> Timer:
        if type(timer) is str:
            return self._checked_name(timer)
        return timer[0], *map(self, timer[1:])

    def _checked_name(self, name: str) -> str:
        """Return the name of a timer or choice unchanged.

        Raises UsageError if one of the renamed nodes has the same name, because it is then unclear
        whether the name refers to that node.
        """
        if name in self.names:
            raise UsageError(
                "a timer or choice must not have the name of an interchangeable node, got "
                f"{name!r}: name a timer about that node ('wait', {name!r}), and rename any other"
            )
        return name

    def _place(self, role: Actor) -> int:
        return self._lists.order.get(role.me, 0)

    def _tuple(self, value: tuple[Any, ...], declared: DeclaredLists) -> tuple[Any, ...]:
        renamed = tuple(self(item, declared) for item in value)
        if value in declared:
            return declared.in_order(renamed)
        if renamed == value:
            return value
        if renamed in declared:
            raise UsageError(
                f"cannot apply symmetry to the computed sequence {value!r}: it is renamed to "
                f"{renamed!r}, which also occurs in an initial state; make one of them a frozenset"
            )
        return renamed

    def _record(self, value: Any) -> Any:
        changed = {}
        for field in field_names(value):
            old = getattr(value, field)
            new = self._field(type(value), field, old)
            if new is not old and new != old:
                changed[field] = new
        return with_fields(value, changed) if changed else value

    def _field(self, kind: type, field: str, value: Any) -> Any:
        return self(value, self._lists.within(kind, field))

    def _lazy(self, actor: Actor, image: tuple[Any, ...]) -> tuple[Any, ...]:
        if isinstance(actor, Process):
            roles = zip(actor.actors, image, strict=True)
            parts = sorted(
                (self._place(self(role)), self._lazy(role, part)) for role, part in roles
            )
            return tuple(part for _, part in parts)
        kind = type(actor)
        fields = zip(plan_of(kind).lazy, image, strict=True)
        return tuple(self._field(kind, field, value) for field, value in fields)


def with_sorted_options(local: LocalState) -> LocalState:
    """Return a local state with its options in an order that does not depend on names."""
    return local._replace(offers=_sorted_options(local.offers))


def _sorted_options(offers: Iterable[Any]) -> tuple[Any, ...]:
    return tuple(
        sorted(
            (role, key, tuple(sorted(options, key=lambda option: (str(type(option)), option))))
            for role, key, options in offers
        )
    )


def _items(value: tuple[Any, ...]) -> frozenset[tuple[Any, int]]:
    return frozenset(Counter(value).items())


def _collect(
    value: Any, found: dict[tuple[type, str], set[tuple[Any, ...]]], here: set[tuple[Any, ...]]
) -> None:
    """Add every tuple within a value to `found`, under the field that holds it.

    A process's tuple of roles is left out. `here` is the set for the field that holds `value`.
    """
    if isinstance(value, Process):
        for role in value.actors:
            _collect(role, found, here)
    elif field_names(value):
        for field in field_names(value):
            _collect(getattr(value, field), found, found.setdefault((type(value), field), set()))
    else:
        if type(value) is tuple:
            here.add(value)
        for part in _parts(value):
            _collect(part, found, here)


def _strings(value: Any) -> Iterator[str]:
    if type(value) is str:
        yield value
    for part in _parts(value):
        yield from _strings(part)


def _parts(value: Any) -> Iterable[Any]:
    if isinstance(value, tuple | frozenset):
        return value
    if isinstance(value, Map):
        return [part for entry in value.items() for part in entry]
    return [getattr(value, field) for field in field_names(value)]
