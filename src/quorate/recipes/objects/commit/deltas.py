"""Describes a new value by the parts that it shares with the old one.

Appending to a long list, or changing one element, then logs only a few bytes.
"""

from collections.abc import Callable, Iterator

from quorate.errors import BadMessage
from quorate.recipes.state_machines.log import Count

Piece = bytes | tuple[Count, Count]
"""New bytes, or the start and the end of a range of the old value."""
Delta = bytes | list[Piece]
"""A whole value, or its pieces in order."""

SIZE_MIN = 256
"""A value below this size is logged whole. Likewise, a changed range below this size is not
searched for bytes that it shares with the old value."""
PROBE_BYTES = 64
DEPTH_MAX = 5


def delta_between(old: bytes | None, new: bytes) -> Delta:
    """Return a delta that turns `old` into `new`."""
    if old is None or len(new) < SIZE_MIN:
        return new
    return list(_pieces(old, new, 0, DEPTH_MAX))


def apply_delta(old: bytes | None, delta: Delta) -> bytes:
    """Return the new value. Raises BadMessage if the delta does not fit `old`."""
    if isinstance(delta, bytes):
        return delta
    source, used, parts = memoryview(old or b""), 0, list[bytes | memoryview]()
    for piece in delta:
        if isinstance(piece, bytes):
            parts.append(piece)
            continue
        # No byte may be used twice. A few small entries could otherwise double a value again and
        # again, and exhaust the memory of every process that has the object open.
        if not used <= piece[0] <= piece[1] <= len(source):
            raise BadMessage("a logged change does not fit the value that it changes")
        parts.append(source[piece[0] : piece[1]])
        used = piece[1]
    return b"".join(parts)


def _pieces(old: bytes, new: bytes, offset: int, depth: int) -> Iterator[Piece]:
    """Yield the pieces of `new`. `old` begins at `offset` in the whole old value."""
    limit = min(len(old), len(new))
    head = _longest(limit, lambda start, end: old[start:end] == new[start:end])
    tail = _longest(
        limit - head, lambda start, end: old[-end : -start or None] == new[-end : -start or None]
    )
    if head:
        yield offset, offset + head
    old_rest, new_rest = old[head : len(old) - tail], new[head : len(new) - tail]
    # The value may have changed at both ends, as a queue does. So look for the middle of the new
    # value in the old one, and compare the two halves separately.
    middle = len(new_rest) // 2
    is_worthwhile = depth > 0 and len(new_rest) >= SIZE_MIN
    found = old_rest.find(new_rest[middle : middle + PROBE_BYTES]) if is_worthwhile else -1
    if found >= 0:
        yield from _pieces(old_rest[:found], new_rest[:middle], offset + head, depth - 1)
        yield from _pieces(old_rest[found:], new_rest[middle:], offset + head + found, depth - 1)
    elif new_rest:
        yield new_rest
    if tail:
        yield offset + len(old) - tail, offset + len(old)


def _longest(limit: int, is_equal: Callable[[int, int], bool]) -> int:
    """Return the greatest length up to `limit` at which two values still match.

    This uses bisection. `is_equal(start, end)` compares the values between two offsets.
    """
    equal = 0
    while equal < limit:
        end = (equal + limit + 1) // 2
        if is_equal(equal, end):
            equal = end
        else:
            limit = end - 1
    return equal
