"""The transactions of a history."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from pathlib import Path
from typing import Any, Literal

import msgspec

from quorate.errors import UsageError
from quorate.properties.history.entries import Entry, pair_entries
from quorate.properties.history.parse import read_entries
from quorate.properties.history.timestamps import positions
from quorate.properties.history.values import format_value, freeze

VERBS: dict[str | None, Literal["read", "write", "append"]] = {
    "r": "read",
    "read": "read",
    "w": "write",
    "write": "write",
    "append": "append",
}
LONG = 8


class Access(msgspec.Struct, frozen=True):
    """A read, write or append within a transaction.

    Attributes:
        verb: "read", "write" or "append".
        key: The register or list.
        value: The value that was read, written or appended.
    """

    verb: Literal["read", "write", "append"]
    key: Any
    value: Any

    @property
    def reads(self) -> bool:
        """Whether it changes nothing."""
        return self.verb == "read"

    def __str__(self) -> str:
        return f"{self.verb} {format_value(self.key)} {_shortened(self.value)}"


class Transaction(msgspec.Struct, frozen=True):
    """A transaction of a history.

    Attributes:
        number: Its index in the history, in the order of calls.
        process: The client.
        end: "ok" if it committed, "fail" if it aborted, and "info" if that is unknown.
        accesses: Its reads and writes in order. Reads are known only if it committed.
        called: The position of its call in the history.
        returned: The position of its end; None unless it committed.
    """

    number: int
    process: int | str | None
    end: Literal["ok", "fail", "info"]
    accesses: tuple[Access, ...]
    called: int
    returned: int | None

    def __str__(self) -> str:
        return f"process {self.process}: " + ", ".join(map(str, self.accesses))


def read_transactions(path: Path | str, independent: bool | None = None) -> tuple[Transaction, ...]:
    """Read a history of transactions from a file, for `check_transactions`.

    The value of each entry is a list of accesses, such as `[[:r :x [1]] [:append :x 2]]`.

    Args:
        path: Lines of JSON, or Jepsen's history.edn, history.txt or jepsen.log. The file may be
            compressed with gzip; "-" means standard input.
        independent: Whether each value is `[key value]`, as jepsen.independent writes it. None
            detects this, provided that some call has the value `[key nil]`.

    Returns:
        The transactions in the order of their calls.

    Raises:
        UsageError: If the file cannot be read, or is not a history of transactions.
    """
    return transactions_of(read_entries(path, independent))


def transactions_of(entries: Sequence[Entry]) -> tuple[Transaction, ...]:
    """The transactions of a log, in order of their calls. Raises UsageError for other entries."""
    found = []
    at = positions([(entry.process, entry.time) for entry in entries])
    for number, (called, returned) in enumerate(pair_entries(entries)):
        call = entries[called - 1]
        end = entries[returned - 1] if returned else None
        committed = end is not None and end.type == "ok"
        result = end.value if end and committed else None
        found.append(
            Transaction(
                number=number,
                process=call.process,
                end="ok" if committed else "fail" if end and end.type == "fail" else "info",
                accesses=tuple(
                    _accesses(call.value if result is None else result, called, result is not None)
                ),
                called=at[called - 1],
                returned=at[returned - 1] if returned and committed else None,
            )
        )
    return tuple(found)


def _accesses(value: Any, at: int, with_reads: bool) -> Iterable[Access]:
    accesses = () if value is None else freeze(value)
    for each in accesses if isinstance(accesses, tuple) else (accesses,):
        name = str(each[0]).removeprefix(":") if isinstance(each, tuple) and each else None
        if name not in VERBS or len(each) not in (2, 3):
            raise UsageError(
                f"entry {at}: expected an access such as [r key value], [append key value] or "
                f"[w key value], got {format_value(each)}; if values are [key value], try "
                "--independent"
            )
        if with_reads or VERBS[name] != "read":
            yield Access(VERBS[name], each[1], each[2] if len(each) == 3 else None)


def _shortened(value: Any) -> str:
    """Format a value for people; a long list is shown by its first and last elements."""
    if isinstance(value, tuple) and len(value) > LONG:
        return (
            f"({format_value(value[0])} {format_value(value[1])} … "
            f"{' '.join(map(format_value, value[-4:]))})"
        )
    return format_value(value)
