"""Encodes the variables of a specification as columns of small numbers, and tracks reads.

Each variable has a column. Each key of a Map and each member of a frozenset also has a column of
its own, unless the variable is *kept whole*. A variable is kept whole if it has too many entries,
or keys that are equal but distinguishable, such as 1 and True.
"""

from collections.abc import Hashable, Iterable, Iterator, Mapping
from collections.abc import Set as AbstractSet
from functools import partial
from typing import Any

from quorate._util.comparison import first_difference
from quorate.errors import UsageError
from quorate.kernel.maps import Map
from quorate.kernel.ordering import in_order, sort_key
from quorate.workbench.equal_values import (
    ATOMS,
    SortedSet,
    map_parts,
    with_sets_as,
)
from quorate.workbench.modelcheck.specs.budget import Reserve
from quorate.workbench.spec import Spec, variables_of

Row = tuple[int, ...]
Writes = tuple[tuple[int, int], ...]
"""Columns, each with its new value."""

ABSENT: Any = type("Absent", (), {"__repr__": lambda self: "(absent)"})()
"""The value of an entry that does not exist."""
ENTRIES_MAX = 512
"""The most columns for one variable. Each of them takes time and memory in every state."""


class MustBeKeptWhole(BaseException):
    """The search must start again, with the variable `name` kept whole.

    This passes through the functions of the specification, which must not catch it.
    """

    def __init__(self, name: str) -> None:
        self.name = name


class Values:
    """The values of one column, numbered in the order in which they are found."""

    def __init__(self, *values: Any) -> None:
        self.values: list[Any] = []
        self._numbers: dict[Any, int] = {}
        # By number: later values that Python considers equal to that one, but that differ from it.
        # True equals 1, and Vote(1, "forged") equals Vote(1, "valid") if votes are compared by
        # their ballot. With one number for both, no property would ever see the second value.
        self._twins: dict[int, list[int]] = {}
        for value in values:
            self.number(value)

    def number(self, value: Any) -> int:
        """Return the number of `value` in this column, and assign one if the value is new.

        The value must not contain a TrackedMap or TrackedSet. Raises UsageError if it is mutable.
        """
        try:
            first = self._numbers.setdefault(value, len(self.values))
        except TypeError as error:
            raise UsageError(
                f"variables must be immutable, got {value!r}: use tuple, frozenset or Map"
            ) from error

        if first == len(self.values):
            self.values.append(with_sets_as(SortedSet, value))
            return first
        known = self.values[first]
        if known is value or _are_identical(known, value):
            return first

        twins = self._twins.setdefault(first, [])
        for twin in twins:
            if _are_identical(self.values[twin], value):
                return twin
        twins.append(len(self.values))
        self.values.append(with_sets_as(SortedSet, value))
        return twins[-1]


def _are_identical(one: Any, other: Any) -> bool:
    """Return whether two equal values are the same in all their parts. True and 1 are not."""
    found = first_difference(one, other)
    if found is not None:
        _require_distinct_types(found.one, found.other)
    return found is None


def _require_distinct_types(one: Any, other: Any) -> None:
    """Raise UsageError for named tuples of two kinds that Python considers equal."""
    if type(one) is not type(other) and hasattr(one, "_fields") and hasattr(other, "_fields"):
        raise UsageError(
            f"values of different classes must not be equal, but {one!r} equals {other!r}: use "
            "frozen dataclasses instead of named tuples"
        )


class Variables:
    """The columns of a specification that have been found so far.

    `whole` names the variables that are stored in a single column, with none for their entries.
    """

    def __init__(self, spec: type[Spec], whole: frozenset[str] = frozenset()) -> None:
        self.spec = spec
        self.whole = whole
        self.reserve = Reserve()
        self.columns: list[Values] = []
        self.places: list[tuple[str, Any]] = []
        """By column: its variable, and its key. The variable's own column has the key ABSENT."""
        self.bases = {name: self._add(name, ABSENT) for name in spec.__variables__}
        self.entries: dict[str, dict[Hashable, int]] = {name: {} for name in spec.__variables__}
        self._sort_keys: dict[int, Any] = {}  # by column

        own = {"__new__": lambda _, /, **values: spec(**values)}
        self._tracked_class: Any = type(spec.__name__, (spec,), own)
        # The properties are added only now, because `Spec.__init_subclass__` would mistake them for
        # the initial values of the variables.
        fields = {name: property(partial(_get, name=name)) for name in spec.__variables__}
        for name, value in {"replace": replace_tracked, **fields}.items():
            setattr(self._tracked_class, name, value)
        self.plain_class = _plain_class(spec)

    def _add(self, name: str, key: Any) -> int:
        self.columns.append(Values() if key is ABSENT else Values(ABSENT))
        self.places.append((name, key))
        return len(self.columns) - 1

    def entry(self, name: str, key: Hashable) -> int:
        """Return the column for the Map key or set member `key` of the variable `name`.

        The column is created if necessary. Raises MustBeKeptWhole if the variable has too many
        entries, or if `key` is equal to a known key but distinguishable from it, like 1 and True.
        """
        known = self.entries[name].get(key)
        if known is None:
            if len(self.entries[name]) >= ENTRIES_MAX:
                raise MustBeKeptWhole(name)
            key = untracked(key)
            known = self._add(name, key)
            self._sort_keys[known] = sort_key(key)
            # Entries are kept by ascending key, which is the order of a Map and of a SortedSet.
            entries = [*self.entries[name].items(), (key, known)]
            self.entries[name] = dict(sorted(entries, key=lambda entry: self._sort_keys[entry[1]]))
        elif not _are_identical(self.places[known][1], key):
            # A column records only whether its key is present. If the keys 1 and True shared one,
            # the sets {1} and {True} would be the same state. As whole values they are twins.
            raise MustBeKeptWhole(name)
        return known

    def write(self, name: str, key: Hashable, item: Any) -> tuple[int, int]:
        """Encode the assignment of `item` to the entry `key` of the variable `name`.

        Returns the entry's column, and the number of `item` in that column, which is 0 for ABSENT.
        """
        column = self.entry(name, key)
        return column, 0 if item is ABSENT else self.columns[column].number(item)

    def split(self, name: str, value: Any) -> tuple[dict[Hashable, Any], Any]:
        """Split a variable's value into its entries and the content of the variable's column.

        For a Map or frozenset, that column holds only the type. Any other value, and the value of a
        variable in `whole`, has no entries and is stored in the column as it is.
        """
        if name not in self.whole:
            if type(value) is Map:
                return value._entries.copy(), Map
            if type(value) is frozenset or type(value) is SortedSet:
                return dict.fromkeys(value, True), frozenset
        return {}, value

    def sizes(self, ahead: bool = False) -> list[int]:
        """Return the number of values in each column.

        With `ahead`, the numbers include room for values that are expected soon.
        """
        sizes = [len(column.values) for column in self.columns]
        if ahead:
            sizes = [size if size == 1 else size + 1 + size // 8 for size in sizes]
            for name, entries in self.entries.items():
                is_set = self.columns[self.bases[name]].values == [frozenset]
                for column in entries.values():
                    sizes[column] = 2 if is_set else max(sizes[column], 2)
        return sizes

    def tracked_state(self, row: Row) -> Any:
        """Return a state for a row that records in `_read_set` which columns are read."""
        state = object.__new__(self._tracked_class)
        state.__dict__.update(_read_set=ReadSet(self, row), _changed={})
        return state

    def row(self, state: Spec) -> Row:
        """Encode a state as a row of numbers."""
        row = {}
        for name, value in variables_of(state).items():
            entries, rest = self.split(name, value)
            base = self.bases[name]
            row[base] = self.columns[base].number(rest)
            row.update(self.write(name, key, item) for key, item in entries.items())
        return tuple([row.get(column, 0) for column in range(len(self.columns))])

    def state[S: Spec](self, spec: type[S], row: Row) -> S:
        """Decode a row of numbers into an instance of `spec`."""
        reading = ReadSet(self, row)
        return spec(**{name: untracked(reading.get(name)) for name in self.bases})

    def writes(self, state: Any) -> Writes:
        """Return the writes that `replace` has made to a tracked state."""
        found: dict[int, int] = {}
        reading: ReadSet = state._read_set
        for name, value in state._changed.items():
            if isinstance(value, TrackedEntries) and value.derives_from(reading, name):
                entries = value.changed
            else:
                entries, rest = self.split(name, untracked(value))
                base = self.bases[name]
                found[base] = self.columns[base].number(rest)
                entries |= {key: ABSENT for key in reading.entries(name) if key not in entries}
            found.update(self.write(name, *untracked(entry)) for entry in entries.items())
        return tuple(found.items())


class ReadSet:
    """A row, and the columns that have been read from it so far.

    `scanned` maps each variable that was iterated over to its number of entries at that time.
    """

    def __init__(self, variables: Variables, row: Row) -> None:
        self.variables = variables
        self.row = row
        self.columns: dict[int, None] = {}
        self.scanned: dict[str, int] = {}

    def at(self, column: int) -> Any:
        """Return the row's value in `column`, and record that the column was read."""
        self.columns[column] = None
        row = self.row
        return self.variables.columns[column].values[row[column] if column < len(row) else 0]

    def get(self, name: str) -> Any:
        """Return the value of a variable."""
        value = self.at(self.variables.bases[name])
        if value is Map:
            return TrackedMap(self, name, {})
        return TrackedSet(self, name, {}) if value is frozenset else value

    def entry(self, name: str, key: Hashable) -> Any:
        """Return the entry `key` of the variable `name`, or ABSENT, and record the read."""
        return self.at(self.variables.entry(name, key))

    def entries(self, name: str) -> dict[Hashable, Any]:
        """Return all entries of the Map or set variable `name`, and record them as read."""
        entries = self.variables.entries[name]
        columns = self.variables.columns
        row = self.row
        self.scanned.setdefault(name, len(entries))  # using them may add more
        self.columns |= dict.fromkeys(entries.values())
        found = {
            key: columns[column].values[row[column] if column < len(row) else 0]
            for key, column in entries.items()
        }
        return {key: value for key, value in found.items() if value is not ABSENT}


class TrackedEntries:
    """The base class of stand-ins for a Map or frozenset that record which entries are read."""

    def __init__(self, reading: ReadSet, name: str, changed: dict[Hashable, Any]) -> None:
        self._read_set = reading
        self._name = name
        self.changed = changed

    def derives_from(self, reading: ReadSet, name: str) -> bool:
        """Return whether this value derives from the variable `name` of the row in `reading`."""
        return self._read_set is reading and self._name == name

    def _with(self, changed: dict[Hashable, Any]) -> Any:
        if not self.changed.keys().isdisjoint(changed):
            # The dict below keeps only one of two equal keys, so `entry` must compare them now.
            for key in (*self.changed, *changed):
                self._read_set.variables.entry(self._name, key)
        return type(self)(self._read_set, self._name, {**self.changed, **changed})

    def _at(self, key: Hashable) -> Any:
        if key in self.changed:
            return self.changed[key]
        return self._read_set.entry(self._name, key)

    def _all(self) -> dict[Hashable, Any]:
        entries = self._read_set.entries(self._name)
        if not self.changed:
            return entries
        entries |= self.changed
        return {key: entries[key] for key in in_order(entries) if entries[key] is not ABSENT}

    def __contains__(self, key: object) -> bool:
        return bool(self._at(key) is not ABSENT)

    def __iter__(self) -> Iterator[Any]:
        return iter(self._all())

    def __len__(self) -> int:
        return len(self._all())

    def __hash__(self) -> int:
        return hash(self.untracked())

    def __repr__(self) -> str:
        return repr(self.untracked())

    def __getattr__(self, name: str) -> Any:
        if name.startswith("_"):
            raise AttributeError(name)
        return getattr(self.untracked(), name)  # a method without special treatment

    def untracked(self) -> Any:
        """Return the contents as an ordinary Map or frozenset, which does not record reads."""
        raise NotImplementedError


class TrackedMap(TrackedEntries, Mapping[Any, Any]):
    """A stand-in for a Map variable that records which entries an action or predicate reads."""

    __class__ = property(lambda self: Map)  # for isinstance
    _entries = property(TrackedEntries._all)  # used when a Map is compared with this

    def __getitem__(self, key: Hashable) -> Any:
        value = self._at(key)
        if value is ABSENT:
            raise KeyError(key)
        return value

    def values(self) -> Any:
        """Return the values, as `Map.values` does."""
        return self._all().values()

    def items(self) -> Any:
        """Return the entries, as `Map.items` does."""
        return self._all().items()

    def put(self, key: Hashable, value: Any) -> Any:
        """Return a copy with one entry set, as `Map.put` does."""
        return self._with({key: value})

    def update(self, entries: Mapping[Any, Any]) -> Any:
        """Return a copy with entries changed, as `Map.update` does."""
        return self._with(dict(entries))

    def drop(self, keys: Iterable[Any]) -> Any:
        """Return a copy with entries removed, as `Map.drop` does."""
        return self._with(dict.fromkeys(keys, ABSENT))

    def __eq__(self, other: object) -> bool:
        return bool(self.untracked() == untracked(other))

    __hash__ = TrackedEntries.__hash__

    def untracked(self) -> Any:
        return Map(self._all())


class TrackedSet(TrackedEntries, AbstractSet[Any]):
    """A stand-in for a set variable that records which members an action or predicate reads."""

    __class__ = property(lambda self: frozenset)  # for isinstance

    @classmethod
    def _from_iterable(cls, items: Iterable[Any]) -> Any:
        return SortedSet(items)

    def __or__(self, other: Iterable[Any]) -> Any:
        return self._with(dict.fromkeys(other, True))

    def __sub__(self, other: Iterable[Any]) -> Any:
        return self._with(dict.fromkeys(other, ABSENT))

    def __ge__(self, other: Iterable[Any]) -> bool:
        return all(member in self for member in other)

    __hash__ = TrackedEntries.__hash__

    def untracked(self) -> Any:
        return SortedSet.of_sorted([*self._all()])


def untracked(value: Any) -> Any:
    """Return a value in which all tracked maps and sets are replaced by ordinary ones."""
    if type(value) in ATOMS:
        return value
    if isinstance(value, TrackedEntries):
        return value.untracked()
    return map_parts(value, untracked)


def _get(state: Any, name: str) -> Any:
    return state._changed[name] if name in state._changed else state._read_set.get(name)


def _plain_class(spec: type[Spec]) -> Any:
    """Return the class of the ordinary states that are made from rows."""
    kind: Any = type(spec.__name__, (spec,), {"__new__": lambda _, /, **values: spec(**values)})
    kind.replace = _replace_plain
    return kind


def _replace_plain(state: Any, /, **values: Any) -> Any:
    """Implement `Spec.replace` without the constructor, which takes longer than most actions."""
    names = state.__variables__
    new = object.__new__(type(state))
    own = new.__dict__
    own.update(state.__dict__)
    own.update(values)
    if len(own) > len(names):  # there is a cached property, or a name is wrong
        return type(state)(**variables_of(state) | values)
    return new


def replace_tracked(state: Any, /, **values: Any) -> Any:
    """Implement `Spec.replace` for a state that records which variables are read.

    The unchanged variables are not copied, so they do not count as read.
    """
    if not values.keys() <= state.__variables__.keys():
        type(state)(**values)  # raises a helpful error
    new = object.__new__(type(state))
    new.__dict__.update(_read_set=state._read_set, _changed={**state._changed, **values})
    return new
