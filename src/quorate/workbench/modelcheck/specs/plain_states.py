"""Converts between rows and ordinary states, for the functions that are called without a table."""

from collections.abc import Iterator
from itertools import pairwise
from typing import Any

import numpy as np

from quorate.kernel.maps import Map
from quorate.workbench.equal_values import SortedSet
from quorate.workbench.modelcheck.specs.variables import ABSENT, Variables, Writes
from quorate.workbench.modelcheck.state_table import Numbers
from quorate.workbench.spec import Spec


def plain_states(variables: Variables, table: Numbers) -> list[Spec]:
    """Convert unpacked rows to ordinary states.

    `table` is indexed by column and then by row. Columns that it lacks are taken to be 0.
    """
    names = tuple(variables.bases)
    states = []
    for values in zip(*(_values_of(variables, name, table) for name in names), strict=True):
        state = object.__new__(variables.plain_class)
        state.__dict__.update(zip(names, values, strict=True))
        states.append(state)
    return states


def _values_of(variables: Variables, name: str, table: Numbers) -> Iterator[Any]:
    """Yield the value of one variable in each row."""
    base = variables.bases[name]
    bases = [*map(variables.columns[base].values.__getitem__, table[base].tolist())]
    entries = {key: at for key, at in variables.entries[name].items() if at < len(table)}
    columns = list(entries.values())
    numbers = table.take(np.array(columns, np.int64), axis=0).T
    places, present = np.nonzero(numbers)
    keys = np.fromiter(entries, object, len(entries)).take(present).tolist()
    items = []
    if any(value is Map for value in bases):
        known = [variables.columns[column].values for column in columns]
        pairs = zip(present.tolist(), numbers[places, present].tolist(), strict=True)
        items = [known[entry][number] for entry, number in pairs]

    spans = pairwise(np.searchsorted(places, np.arange(len(numbers) + 1)).tolist())
    for value, (start, end) in zip(bases, spans, strict=True):
        if value is frozenset:
            yield SortedSet.of_sorted(keys[start:end])
        elif value is Map:
            yield Map(zip(keys[start:end], items[start:end], strict=True))
        else:
            yield value


def differences(variables: Variables, before: Spec, after: Spec) -> Writes:
    """Return the column updates that turn the state `before` into the state `after`.

    Each update is a pair of a column and the number of its new value. `before` must come from
    `plain_states`.
    """
    # Members and keys are compared by identity. One that was replaced by an equal one is written
    # too, so that `Variables.entry` notices if the two differ, as 1 and True do.
    found = []
    was = before.__dict__
    now = after.__dict__
    for name, base in variables.bases.items():
        old = was[name]
        new = now[name]
        if new is old:
            continue
        if name in variables.whole:
            found.append((base, variables.columns[base].number(new)))
        elif type(old) is SortedSet is type(new):  # a fast path for the most common case
            own = {*map(id, old)}
            added = [member for member in frozenset.__iter__(new) if id(member) not in own]
            found += [variables.write(name, member, True) for member in added]
            if len(old) + len(added) > len(new):
                found += [
                    (variables.entry(name, member), 0) for member in frozenset.difference(old, new)
                ]
        else:
            old_entries, old_base = variables.split(name, old)
            new_entries, new_base = variables.split(name, new)
            if new_base is not old_base:
                found.append((base, variables.columns[base].number(new_base)))
            own = {*map(id, old_entries)}
            for key, item in new_entries.items():
                if old_entries.pop(key, ABSENT) is not item or id(key) not in own:
                    found.append(variables.write(name, key, item))
            if old_entries:
                found += [(variables.entry(name, key), 0) for key in old_entries]
    return tuple(found)
