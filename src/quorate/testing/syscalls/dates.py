"""Replacements for `datetime.now` and `date.today`, whose C code reads the real clock.

The methods are replaced inside the classes. Substitute classes would break `type(x) is datetime`,
and with it the libraries that encode values by their types.
"""

from __future__ import annotations

import ctypes
import gc
import time
from collections.abc import Iterator
from datetime import UTC, date, datetime, tzinfo
from types import MethodType
from typing import Any

from quorate.testing.run_state import Simulation
from quorate.testing.syscalls.copies import DATE_METHODS
from quorate.testing.syscalls.patches import Patch


def _now(cls: type[datetime], tz: tzinfo | None = None) -> datetime:
    return cls.fromtimestamp(time.time(), tz)


def _utcnow(cls: type[datetime]) -> datetime:
    return _now(cls, UTC).replace(tzinfo=None)


def _today(cls: type[date]) -> date:
    return cls.fromtimestamp(time.time())


class _Attributes:
    """A writable view of the attributes of a built-in class, which are normally read-only."""

    _cls: type
    _own: dict[str, Any]

    def __init__(self, cls: type) -> None:
        [own] = gc.get_referents(vars(cls))  # the dict behind the read-only view
        vars(self).update(_cls=cls, _own=own)

    def __getattr__(self, name: str) -> Any:
        return self._own[name]

    def __setattr__(self, name: str, value: Any) -> None:
        self._own[name] = value
        ctypes.pythonapi.PyType_Modified(ctypes.py_object(self._cls))  # clears cached lookups


def date_patches(_: Simulation) -> Iterator[Patch]:
    """Yield patches that make `datetime` and `date` read the host's clock through `time.time`."""
    methods: list[tuple[type, str, Any]] = [
        (datetime, "now", _now),
        (datetime, "utcnow", _utcnow),
        (date, "today", _today),
    ]
    for cls, name, method in methods:
        yield _Attributes(cls), name, classmethod(method)
        yield DATE_METHODS, name, MethodType(method, cls)
