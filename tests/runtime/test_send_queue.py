"""Large messages are sent in parts, and reassembled on the other side."""

import pytest

from quorate.errors import BadMessage
from quorate.runtime.send_queue import PART_BYTES, Reassembler, SendQueue

LIMIT = 1 << 20
LARGE = bytes(range(256)) * (3 * PART_BYTES // 256)


def frame(queue: SendQueue) -> memoryview:
    return memoryview(b"".join(queue.take(LIMIT)[1]))


def test_small_messages_overtake_a_large_one_in_progress() -> None:
    queue, parts = SendQueue(), Reassembler()
    queue.put(LARGE, LIMIT)
    assert parts.join(frame(queue), LIMIT) is None
    queue.put(b"small", LIMIT)
    assert bytes(parts.join(frame(queue), LIMIT) or b"").endswith(b"small")
    assert parts.join(frame(queue), LIMIT) is None
    assert bytes(parts.join(frame(queue), LIMIT) or b"") == b"\x91" + LARGE
    assert queue.take(LIMIT) == (0, [])


def test_a_large_message_that_is_still_queued_is_not_queued_again() -> None:
    queue = SendQueue()
    for _ in range(2):
        assert queue.put(LARGE, LIMIT) == 0
    assert sum(queue.take(LIMIT)[0] for _ in range(6)) == 1


def test_a_large_message_starts_again_on_a_new_connection() -> None:
    queue = SendQueue()
    queue.put(LARGE, LIMIT)
    queue.take(LIMIT)
    queue.restart()
    parts = Reassembler()
    bodies = [parts.join(frame(queue), LIMIT) for _ in range(3)]
    assert bytes(bodies[-1] or b"") == b"\x91" + LARGE


def test_large_messages_arrive_although_more_are_queued_than_the_link_can_carry() -> None:
    queue, arrived = SendQueue(), 0
    for number in range(100):
        queue.put(number.to_bytes(4) + LARGE, 4 * len(LARGE))
        arrived += sum(queue.take(LIMIT)[0] for _ in range(3))  # each message has four parts
    assert arrived > 60


def test_a_message_larger_than_the_queue_displaces_no_small_one() -> None:
    queue = SendQueue()
    queue.put(LARGE, len(LARGE) // 2)
    queue.take(LIMIT)
    for number in range(10):
        assert queue.put(b"heartbeat %d" % number, len(LARGE) // 2) == 0
    assert queue.take(LIMIT)[0] == 10


def test_parts_that_exceed_the_largest_message_are_rejected() -> None:
    queue, parts = SendQueue(), Reassembler()
    queue.put(LARGE, LIMIT)
    assert parts.join(frame(queue), 2 * PART_BYTES) is None
    with pytest.raises(BadMessage, match="bytes"):
        parts.join(frame(queue), 2 * PART_BYTES)
