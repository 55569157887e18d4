"""A cursor reads a range as it was, while the store changes."""

from __future__ import annotations

import pytest

from quorate.service.api import messages
from quorate.service.store import cursor
from support.service.store.machines import store_of


def test_a_range_is_copied_as_it_was(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(cursor, "CHUNK_ITEMS", 3)
    machine = store_of(30)
    was = list(machine.keyspace.items(b"1", b"2"))
    with machine.keyspace.cursor(b"1", b"2") as chunks:
        found = next(chunks)
        writes = [messages.Put(key, b"new") for key in (b"0", b"10", b"18", b"1x", b"20")]
        machine.write(
            messages.Write(1, 100, 1, 0, [*writes, messages.Delete(b"15"), messages.Delete(b"19")])
        )
        found += [item for chunk in chunks for item in chunk]
    assert found == was


def test_items_removed_meanwhile_are_also_copied_in_pieces(monkeypatch: pytest.MonkeyPatch) -> None:
    """Otherwise, the rest of a store that is emptied would be one chunk, too long for a message."""
    monkeypatch.setattr(cursor, "CHUNK_BYTES", 1000)
    machine = store_of(300)
    was = list(machine.keyspace.items())
    with machine.keyspace.cursor() as chunks:
        found = [next(chunks)]
        removals = [messages.Delete(key) for key, _ in was]
        machine.write(messages.Write(1, 1000, 1, 0, removals))
        found += chunks
    assert [item for chunk in found for item in chunk] == was
    assert max(map(len, found)) < 12
