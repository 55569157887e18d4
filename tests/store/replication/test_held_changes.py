"""Held changes are merged, are bounded, and precede the next message."""

from quorate.store.api.framing import encode
from quorate.store.api.messages import Changes, Progress
from quorate.store.replication.held_changes import EVENT_BYTES, HELD_BYTES_MAX, HeldChanges

PROGRESS = Progress(9, 1)


def page(id: int, *revisions: int, value: bytes = b"", store_id: int = 1) -> Changes:
    events = [(b"key", (value, 1, revision, 1, 0), revision, None) for revision in revisions]
    return Changes(id, revisions[-1], False, events, False, store_id)


def test_each_watch_gets_one_page_ahead_of_the_next_message() -> None:
    held = HeldChanges()
    assert all(map(held.add, [page(1, 3), page(2, 4), page(1, 5)]))
    expected = page(1, 3, 5), page(2, 4), PROGRESS
    assert held.encode_before(PROGRESS) == b"".join(map(encode, expected))
    assert held.encode_before(PROGRESS) == encode(PROGRESS)


def test_a_page_is_not_held_beyond_the_limit_or_with_another_store_id() -> None:
    held, large = HeldChanges(), page(1, 3, value=bytes(HELD_BYTES_MAX // 2))
    for _ in range(2):
        assert [*map(held.add, [large, large, page(1, 4, store_id=2)])] == [True, False, False]
        assert held.encode_before(PROGRESS) == encode(large) + encode(PROGRESS)


def test_the_previous_value_of_a_deleted_key_counts_towards_the_limit() -> None:
    def deletion(size: int) -> Changes:
        return Changes(1, 3, False, [(b"key", None, 3, (bytes(size), 1, 2, 1, 0))], False, 1)

    room = HELD_BYTES_MAX - EVENT_BYTES - len(b"key")
    assert HeldChanges().add(deletion(room))
    assert not HeldChanges().add(deletion(room + 1))
