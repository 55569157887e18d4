"""The entries of a history's log, and how they pair up into operations.

A history has a line of JSON for each call and for each end of a call, in Jepsen's terms:

    {"process": 0, "type": "invoke", "f": "write", "key": "x", "value": 3}
    {"process": 0, "type": "ok", "f": "write", "key": "x", "value": null}

`invoke` begins an operation, and `ok` ends it with a result. `fail` says that it certainly did not
happen. `info` says that the outcome is unknown: it may take effect at any later time, or never. An
operation that never ends counts as `info`. A process has one open operation at a time. An `info`
that ends no operation, perhaps with process null, is about something else, such as a fault.
"""

from collections.abc import Iterable, Sequence
from typing import Any, Literal

import msgspec

from quorate.errors import UsageError
from quorate.properties.history.models import UNKNOWN, RecordedOperation
from quorate.properties.history.timestamps import positions
from quorate.properties.history.values import freeze


class Entry(msgspec.Struct, frozen=True, kw_only=True, omit_defaults=True):
    """One line of a log, which records the call or the end of an operation.

    `value` is the argument in a call, and the result at the end of an operation. `time` is a number
    in any unit, or a string in ISO 8601 format. If there is none, `unread_time` says where else the
    line seems to have a time.
    """

    process: int | str | None
    type: Literal["invoke", "ok", "fail", "info"]
    f: str = ""
    key: Any = None
    value: Any = None
    time: Any = None
    unread_time: str = ""


def operations_of(entries: Sequence[Entry]) -> tuple[RecordedOperation, ...]:
    """Return the operations of a log in the order of their calls, without those that failed.

    Raises UsageError if a process ends an operation that it did not begin, or begins two at once.
    """
    found = []
    at = positions([(entry.process, entry.time) for entry in entries])
    for called, returned in pair_entries(entries):
        call = entries[called - 1]
        end = entries[returned - 1] if returned else None
        if end is None or end.type == "info":
            found.append(_operation(call, at[called - 1], None, UNKNOWN))
        elif returned and end.type == "ok":
            found.append(_operation(call, at[called - 1], at[returned - 1], freeze(end.value)))
    return tuple(sorted(found, key=lambda operation: operation.called))


def pair_entries(entries: Sequence[Entry]) -> Iterable[tuple[int, int | None]]:
    """Return the positions of the call and the end of each operation, in the order of the calls.

    Positions are counted from 1. The end is None if the operation never ended.

    Raises UsageError as `operations_of` does.
    """
    open_at: dict[Any, int] = {}
    ends: dict[int, int | None] = {}
    for at, entry in enumerate(entries, start=1):
        begun = open_at.pop(entry.process, None)
        if entry.type == "invoke":
            if begun is not None:
                raise UsageError(
                    f"entry {at}: process {entry.process} invoked {entry.f} while its "
                    f"{entries[begun - 1].f} was still pending; use one process for each "
                    "concurrent caller, and complete the call of a crashed client with info"
                )
            open_at[entry.process] = at
            ends[at] = None
        elif begun is not None:
            _require_same_operation(entries[begun - 1], entry, at)
            ends[begun] = at
        elif entry.type != "info":  # an info may be about a fault instead
            raise UsageError(
                f"entry {at}: completion ({entry.type}) of process {entry.process} has no "
                "matching invoke"
            )
    return ends.items()


def _require_same_operation(call: Entry, end: Entry, at: int) -> None:
    """Raise UsageError if `end` names a different operation or key than `call` does."""
    for began, ended in ((call.f, end.f), (call.key, end.key)):
        if ended not in ("", None, began) and end.type != "info":
            raise UsageError(
                f"entry {at}: completion {ended!r} of process {end.process} does not match its "
                f"invoke {began!r}"
            )


def _operation(call: Entry, called: int, returned: int | None, result: Any) -> RecordedOperation:
    return RecordedOperation(
        process=call.process,
        name=call.f,
        argument=freeze(call.value),
        result=result,
        key=freeze(call.key),
        called=called,
        returned=returned,
    )
