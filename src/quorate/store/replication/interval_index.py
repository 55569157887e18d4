"""An index of ranges of keys, which finds the ranges that contain a key.

It is an interval tree: a search tree of ranges in which each node knows the greatest end below it
(Cormen et al., Introduction to Algorithms, section 14.3). Random priorities keep it balanced, as in
a treap. So single keys, prefixes and arbitrary ranges all take logarithmic time.
"""

import random

from quorate.store.api.limits import KEY_BYTES_MAX

_AFTER_ALL_KEYS = b"\xff" * (KEY_BYTES_MAX + 2)
"""The key that stands in for the end of an unbounded range.

This key is longer than any end that a client can send. Otherwise two nodes could have the same
bounds. They would have no order, and `remove` could leave one of them in the tree forever.
"""


class IndexedRange[T]:
    """A node of the tree.

    Attributes:
        members: The values that were added for this range, as an ordered set.
        reach: The greatest end of this node and those below it.
    """

    __slots__ = ("end", "left", "members", "priority", "reach", "right", "start")

    def __init__(self, start: bytes, end: bytes, priority: float) -> None:
        self.start = start
        self.end = end
        self.priority = priority
        self.reach = end
        self.members: dict[T, None] = {}
        self.left: IndexedRange[T] | None = None
        self.right: IndexedRange[T] | None = None

    def update_reach(self) -> IndexedRange[T]:
        """Recompute `reach` after a child has changed, and return this node."""
        self.reach = self.end
        for child in (self.left, self.right):
            if child is not None and child.reach > self.reach:
                self.reach = child.reach
        return self


class RangeIndex[T]:
    """Stores values under ranges of keys, and finds the ranges that contain a given key.

    A range goes from `start` up to, but not including, `end`. If `end` is b"", the range has no
    upper bound.
    """

    def __init__(self) -> None:
        self._root: IndexedRange[T] | None = None
        self._nodes: dict[tuple[bytes, bytes], IndexedRange[T]] = {}
        self._random = random.Random(0)

    def add(self, start: bytes, end: bytes, value: T) -> None:
        """Add a value for a range."""
        node = self._nodes.get((start, end))
        if node is None:
            node = IndexedRange(start, end or _AFTER_ALL_KEYS, self._random.random())
            self._nodes[start, end] = node
            before, after = _split(self._root, node)
            self._root = _join(_join(before, node), after)
        node.members[value] = None

    def remove(self, start: bytes, end: bytes, value: T) -> None:
        """Remove a value that was added for this range."""
        node = self._nodes[start, end]
        del node.members[value]
        if not node.members:
            del self._nodes[start, end]
            self._root = _join(*_split(self._root, node))

    def containing(self, key: bytes) -> list[IndexedRange[T]]:
        """Return the ranges that contain a key."""
        found: list[IndexedRange[T]] = []
        _search(self._root, key, found)
        return found


def _search[T](node: IndexedRange[T] | None, key: bytes, found: list[IndexedRange[T]]) -> None:
    while node is not None and key < node.reach:
        if key < node.start:
            node = node.left
            continue
        if node.left is not None and key < node.left.reach:  # so there is a match on the left
            _search(node.left, key, found)
        if key < node.end:
            found.append(node)
        node = node.right


def _split[T](
    node: IndexedRange[T] | None, pivot: IndexedRange[T]
) -> tuple[IndexedRange[T] | None, IndexedRange[T] | None]:
    """Split a tree into the nodes before `pivot` and those after it. `pivot` is in neither."""
    if node is None:
        return None, None
    if node is pivot:
        return node.left, node.right
    if (node.start, node.end) < (pivot.start, pivot.end):
        node.right, after = _split(node.right, pivot)
        return node.update_reach(), after
    before, node.left = _split(node.left, pivot)
    return before, node.update_reach()


def _join[T](
    before: IndexedRange[T] | None, after: IndexedRange[T] | None
) -> IndexedRange[T] | None:
    """Join two trees into one. All nodes of `before` must sort before those of `after`."""
    if before is None or after is None:
        return before or after
    if before.priority > after.priority:
        before.right = _join(before.right, after)
        return before.update_reach()
    after.left = _join(before, after.left)
    return after.update_reach()
