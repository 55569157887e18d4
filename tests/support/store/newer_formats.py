"""Requests of a newer release, and a way to act like that release within this process."""

from typing import Any

import pytest

from quorate.store.api import messages as m
from quorate.store.api import store_format
from quorate.store.api.store_format import FORMAT
from quorate.store.state import state_machine

NEWER = FORMAT + 1
REPLICAS = "n1", "n2", "n3", "n4"


def write_around(command: Any) -> Any:
    """A write with a command between two puts."""
    return "w", 1, 1, 1, 0, [m.OpenSession(), m.Put(b"k", b"1"), command, m.Put(b"k", b"2")]


def act_as_newer_release(monkeypatch: pytest.MonkeyPatch) -> None:
    """Pretend that RaiseTokens and ListLeases are the additions of a format that this one knows."""
    monkeypatch.setattr(store_format, "FORMAT", NEWER)
    monkeypatch.setattr(state_machine, "FORMAT", NEWER)
    monkeypatch.setattr(store_format, "ADDED_IN", {"RaiseTokens": NEWER, "ListLeases": NEWER})
    monkeypatch.setattr(store_format, "_tags", store_format._tags.__wrapped__)
