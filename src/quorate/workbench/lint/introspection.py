"""Finds out from a function's bytecode what it calls and reads."""

from __future__ import annotations

import dis
import functools
from collections.abc import Iterator
from itertools import pairwise
from types import CodeType

LOOKUPS = ("LOAD_ATTR", "LOAD_METHOD")


@functools.cache
def operations(code: CodeType) -> tuple[tuple[str, object], ...]:
    """The operations of a function and of the functions defined within it, with their arguments."""
    found = [(each.opname, each.argval) for each in dis.get_instructions(code)]
    for each in code.co_consts:
        found += operations(each) if isinstance(each, CodeType) else ()
    return tuple(each for each in found if each[0] != "EXTENDED_ARG")


def looked_up(code: CodeType, *kinds: str) -> dict[str, None]:
    """The names looked up by operations of these kinds, in order."""
    return {str(name): None for kind, name in operations(code) if kind in kinds}


def first_arguments(code: CodeType, method: str) -> Iterator[str | None]:
    """The first argument of each call of a method, if it is a constant text; otherwise None."""
    for (kind, name), (next_kind, value) in pairwise(operations(code)):
        if kind in LOOKUPS and name == method:
            first = value[0] if isinstance(value, tuple) and value else value
            yield first if next_kind == "LOAD_CONST" and isinstance(first, str) else None
