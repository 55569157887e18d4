"""A queue and a text that share their memory with the earlier versions of themselves.

The search keeps every state that it has reached. If each step copied a tuple or a string, a history
of n appends would need memory and time in proportion to n squared.

Equality is exact, and a hash serves only to reject early. If two different states were taken for
equal, the search would skip one of them, and could report a violation that does not exist.
"""

import zlib
from collections.abc import Iterator
from typing import Any

_PRIME = (1 << 61) - 1
_BASE = 1_000_003


class _Link:
    """A value that was enqueued, and the chain of all those before it.

    `jump` leads further back, so that any link is reached in logarithmic time (Myers, An
    Applicative Random-Access Stack, IPL 17(5) 1983).
    """

    __slots__ = ("before", "count", "jump", "value")

    def __init__(self, before: _Link | None = None, value: Any = None) -> None:
        self.value = value
        self.before: _Link = before or self
        self.jump: _Link = self.before
        self.count: int = before.count + 1 if before else 0
        if before and before.count + before.jump.jump.count == 2 * before.jump.count:
            self.jump = before.jump.jump


_NO_LINK = _Link()


class SharedQueue:
    """An immutable queue of hashable values: the last `length` values of a chain."""

    __slots__ = ("_digest", "_last", "_length")

    def __init__(self, last: _Link = _NO_LINK, length: int = 0, digest: int = 0) -> None:
        self._last = last if length else _NO_LINK
        self._length = length
        self._digest = digest

    def __len__(self) -> int:
        return self._length

    def __hash__(self) -> int:
        return self._digest

    def __eq__(self, other: object) -> bool:
        if not isinstance(other, SharedQueue):
            return NotImplemented
        if (self._length, self._digest) != (other._length, other._digest):
            return False
        mine, theirs = self._last, other._last
        for _ in range(self._length):
            if mine is theirs:
                break
            if mine.value != theirs.value:
                return False
            mine, theirs = mine.before, theirs.before
        return True

    def __reversed__(self) -> Iterator[Any]:
        link = self._last
        for _ in range(self._length):
            yield link.value
            link = link.before

    def appended(self, value: Any) -> SharedQueue:
        """Return the queue with a further value at its end."""
        digest = (self._digest * _BASE + hash(value)) % _PRIME
        return SharedQueue(_Link(self._last, value), self._length + 1, digest)

    def popped(self) -> tuple[Any, SharedQueue]:
        """Return the oldest value, and the queue without it. The queue must not be empty."""
        rest = self._length - 1
        link, count = self._last, self._last.count - rest
        while link.count > count:
            link = link.jump if link.jump.count >= count else link.before
        digest = (self._digest - hash(link.value) * pow(_BASE, rest, _PRIME)) % _PRIME
        return link.value, SharedQueue(self._last, rest, digest)


class SharedText:
    """An immutable text that consists of an earlier text and one more piece."""

    __slots__ = ("_before", "_checksum", "_length", "_piece")

    def __init__(self, piece: str, before: SharedText | None = None) -> None:
        self._before = before
        self._piece = piece
        length, checksum = (0, 0) if before is None else (before._length, before._checksum)
        self._length: int = length + len(piece)
        self._checksum: int = zlib.crc32(piece.encode(errors="surrogatepass"), checksum)

    def __len__(self) -> int:
        return self._length

    def __hash__(self) -> int:
        return self._checksum

    def __eq__(self, other: object) -> bool:
        if not isinstance(other, SharedText):
            return NotImplemented
        if (self._length, self._checksum) != (other._length, other._checksum):
            return False
        # Compare only the pieces that follow the latest version which both texts share.
        texts: list[SharedText | None] = [self, other]
        pieces: tuple[list[str], list[str]] = [], []
        while texts[0] is not texts[1]:
            lengths = [-1 if text is None else text._length for text in texts]
            longer = lengths.index(max(lengths))
            text = texts[longer]
            assert text is not None
            pieces[longer].append(text._piece)
            texts[longer] = text._before
        return "".join(reversed(pieces[0])) == "".join(reversed(pieces[1]))

    def __str__(self) -> str:
        pieces = []
        text: SharedText | None = self
        while text is not None:
            pieces.append(text._piece)
            text = text._before
        return "".join(reversed(pieces))

    def matches(self, text: str) -> bool:
        """Return whether this is the given text."""
        if len(text) != self._length or text != str(self):
            return False
        self._before, self._piece = None, text  # the next read need not join the pieces again
        return True

    def is_prefix_of(self, text: str) -> bool:
        """Return whether a text begins with this one."""
        may_be = text.startswith(self._piece, self._length - len(self._piece))
        return may_be and text.startswith(str(self))
