"""Formats the values of a run for people, with field names, short digests and logs as slots.

The lines that are stored in a trace use `kernel.brief`, which needs no context. A `Notation`
belongs to one run, because it numbers digests in the order in which they appear.
"""

import re
from collections.abc import Callable
from typing import Any

import msgspec

from quorate.kernel import Actor, Authenticated, Map, NodeId, Output, Signed
from quorate.kernel.formatting import brief

Show = Callable[[Any], str]
"""A function that formats a value: `brief`, or a `Notation`."""

DIGEST_BYTES = range(16, 65)
"""The lengths of common digests, from MD5 to SHA-512."""
SLOTS_MAX = 12
_HEX_DIGEST = re.compile(r"(?=.*[a-f])(?=.*\d)[0-9a-f]{32,128}")


class Slots(msgspec.Struct, frozen=True):
    """A log as a row of numbered slots. An empty text is a gap in the log.

    `omitted` counts the earlier entries that are left out of a long log.
    """

    role: NodeId
    field: str
    cells: tuple[tuple[int, str], ...]
    omitted: int = 0


class Notation:
    """Formats values with the names of their fields, and digests as d1, d2, and so on."""

    def __init__(self) -> None:
        self._digests: dict[bytes | str, str] = {}

    def copy(self) -> Notation:
        """Return an independent copy that starts with the same names for digests."""
        other = Notation()
        other._digests = dict(self._digests)
        return other

    def __call__(self, value: Any) -> str:
        """Format a value, such as `Promise(ballot=1p1, vote=–)`."""
        return self._write(value, named=True)

    def compact(self, value: Any) -> str:
        """Format a value without the names of fields, for places with little room."""
        return self._write(value, named=False)

    def _write(self, value: Any, named: bool) -> str:
        # A traitor forges a digest by appending a prime. If that got a number of its own, the name
        # would depend on which other forgeries had been formatted before.
        if (
            isinstance(value, bytes | str)
            and value[-1:] in (b"'", "'")
            and value[:-1] in self._digests
        ):
            return self._digests.setdefault(value, f"{self._digests[value[:-1]]}'")
        if _is_digest(value):
            return self._digests.setdefault(value, f"d{len(self._digests) + 1}")
        if isinstance(value, tuple):
            return "(" + " ".join(self._write(item, named) for item in value) + ")"
        if isinstance(value, frozenset):
            # Sort first, so that the numbers of digests do not depend on hash order.
            items = (self._write(item, named) for item in sorted(value, key=brief))
            return "{" + " ".join(sorted(items)) + "}"
        if isinstance(value, Map):
            pairs = ([self._write(part, named) for part in entry] for entry in value.sorted())
            return "{" + ", ".join(map(": ".join, pairs)) + "}"
        if isinstance(value, Signed | Authenticated):
            how = "signed" if isinstance(value, Signed) else "authenticated"
            return f"{self._write(value.content, named)} {how} by {value.author}"
        if isinstance(value, msgspec.Struct) and type(value).__repr__ is msgspec.Struct.__repr__:
            return f"{type(value).__name__}({self.fields(value, named)})"
        return brief(value) or "''"

    def fields(self, value: msgspec.Struct, named: bool = True) -> str:
        """Format the fields of a struct. If `named` is true, unused optional fields are omitted."""
        names = value.__struct_fields__
        if not named or (isinstance(value, Output) and len(names) == 1):  # as in Decided(v1)
            return ", ".join(self._write(getattr(value, name), named) for name in names)
        defaults = dict(zip(reversed(names), reversed(value.__struct_defaults__), strict=False))
        return ", ".join(
            f"{name}={self(item)}"
            for name, item in zip(names, msgspec.structs.astuple(value), strict=True)
            if not (name in defaults and _is_empty(item) and defaults[name] == item)
        )

    def logs(self, role: Actor) -> list[Slots]:
        """Return the logs among the fields of a role, except for empty ones.

        A log is a `Map` with integer keys, or a tuple in a field named `log` or `*_log`.
        """
        found = []
        for field in role.__struct_fields__:
            entries = _log_entries(field, getattr(role, field))
            if entries:
                numbers = sorted(entries)[-SLOTS_MAX:]
                omitted = len(entries) - len(numbers)
                if numbers[-1] - numbers[0] < SLOTS_MAX:
                    numbers = list(range(numbers[0], numbers[-1] + 1))
                cells = tuple((n, self._cell(entries[n]) if n in entries else "") for n in numbers)
                found.append(Slots(role.me, field, cells, omitted))
        return found

    def _cell(self, entry: Any) -> str:
        if isinstance(entry, tuple) and len(entry) == 1:
            return self._cell(entry[0])
        text = self(entry)
        if isinstance(entry, msgspec.Struct) and text.startswith(f"{type(entry).__name__}("):
            return self.fields(entry) or text
        return text


def _is_digest(value: object) -> bool:
    if isinstance(value, bytes):
        return len(value) in DIGEST_BYTES and not (value.isascii() and value.decode().isprintable())
    return isinstance(value, str) and _HEX_DIGEST.fullmatch(value) is not None


def _is_empty(value: object) -> bool:
    return value is None or (isinstance(value, str | bytes | tuple | frozenset) and not value)


def _log_entries(field: str, value: object) -> dict[int, Any]:
    if isinstance(value, Map) and all(type(key) is int for key in value):
        return dict(value.sorted())
    if isinstance(value, tuple) and field.rpartition("_")[2] == "log":
        return dict(enumerate(value))
    return {}
