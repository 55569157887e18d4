"""A cursor reads a range as it was, while the store changes."""

import cProfile
from itertools import islice
from unittest import mock

import pytest

from quorate.store.api import messages
from quorate.store.state import cursor
from support.store.state.machines import run, store_of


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


def test_items_removed_concurrently_are_also_copied_in_pieces(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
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


def test_changes_outside_the_range_are_not_copied() -> None:
    machine = store_of(30)
    was = list(machine.keyspace.items(b"1", b"2"))
    with machine.keyspace.cursor(b"1", b"2") as chunks:
        run(machine, *(messages.Put(key, b"new") for key in (b"0", b"1", b"2")))
        assert list(chunks) == [was]


def test_items_after_many_removed_ones_are_copied_once(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(cursor, "CHUNK_BYTES", 1000)
    machine = store_of(50)
    was = list(machine.keyspace.items())
    with machine.keyspace.cursor() as chunks:
        run(machine, *(messages.Delete(key) for key, _ in was[:-2]))
        assert [item for chunk in chunks for item in chunk] == was


def test_a_cursor_at_a_past_revision_undoes_the_later_changes() -> None:
    machine = store_of(3)
    was = list(machine.keyspace.items())
    run(machine, messages.Put(b"0", b"new"), messages.Delete(b"1"), messages.Put(b"3", b""))
    with machine.keyspace.cursor(revision=3) as chunks:
        assert list(chunks) == [was]


def test_a_key_that_changes_repeatedly_is_copied_as_it_first_was() -> None:
    """Key 0 is overwritten twice, key 1 is deleted and created again, and key 10 exists only in
    the meantime. The same must hold for a cursor that is opened later, at the earlier revision."""
    machine = store_of(3)
    was, revision = list(machine.keyspace.items()), machine.revision
    with machine.keyspace.cursor() as chunks:
        run(machine, messages.Put(b"0", b"second"), messages.Put(b"0", b"third"))
        run(machine, messages.Delete(b"1"), messages.Put(b"1", b"again"))
        run(machine, messages.Put(b"10", b"brief"), messages.Delete(b"10"))
        assert list(chunks) == [was]
    with machine.keyspace.cursor(revision=revision) as chunks:
        assert list(chunks) == [was]


def test_a_cursor_does_not_chase_keys_that_are_appended(monkeypatch: pytest.MonkeyPatch) -> None:
    """A client appends 3 keys for each chunk of 3. The 7 keys of the store still take 3 chunks."""
    monkeypatch.setattr(cursor, "CHUNK_ITEMS", 3)
    machine = store_of(7)
    sizes = []
    with machine.keyspace.cursor() as chunks:
        for number, chunk in enumerate(islice(chunks, 10)):
            sizes.append(len(chunk))
            run(machine, *(messages.Put(b"new/%d/%d" % (number, i), b"") for i in range(3)))
    assert sizes == [3, 3, 1]


def test_a_new_key_costs_no_more_within_the_range_of_a_cursor_than_outside() -> None:
    """The 100 new keys lie between the old keys 0 and 1. To record each of them would take at least
    100 further calls."""

    def calls(start: bytes) -> int:
        keyspace = store_of(2).keyspace
        was = list(keyspace.items(start))
        with keyspace.cursor(start) as chunks:
            with cProfile.Profile() as profile:
                for number in range(100):
                    keyspace.put(b"0/%d" % number, b"")
            assert list(chunks) == [was]
        return sum(entry.callcount for entry in profile.getstats())

    assert calls(b"0") < calls(b"1") + 100


def test_a_chunk_with_an_old_item_keeps_its_last_key(monkeypatch: pytest.MonkeyPatch) -> None:
    """The first chunk has the keys 0 to 2, of which only key 1 has changed."""
    monkeypatch.setattr(cursor, "CHUNK_ITEMS", 3)
    machine = store_of(5)
    was = list(machine.keyspace.items())
    with machine.keyspace.cursor() as chunks:
        run(machine, messages.Put(b"1", b"new"))
        assert list(chunks) == [was[:3], was[3:]]


def test_a_closed_cursor_keeps_no_further_items() -> None:
    machine = store_of(1)
    with machine.keyspace.cursor():
        pass
    with mock.patch.object(cursor.Cursor, "preserve") as preserve:
        run(machine, messages.Delete(b"0"))
    preserve.assert_not_called()


def test_chunks_of_records_are_limited_in_bytes_and_items(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(cursor, "CHUNK_BYTES", 10)
    monkeypatch.setattr(cursor, "CHUNK_ITEMS", 3)
    sizes = [[12], [5, 5], [5, 2, 2], [2, 2, 2], [2]]
    chunks = [[bytes(size - 2) for size in chunk] for chunk in sizes]  # MessagePack adds 2 bytes
    assert list(cursor.in_chunks(record for chunk in chunks for record in chunk)) == chunks
    assert list(cursor.in_chunks([])) == []
