"""The index of watched ranges, against a plain list."""

from hypothesis import given
from hypothesis import strategies as st

from quorate.store.api.limits import KEY_BYTES_MAX
from quorate.store.replication.interval_index import IndexedRange, RangeIndex

KEYS = [b"", b"a", b"a\0", b"aa", b"ab", b"b", b"ba", b"c", b"\xff", b"\xff\xff"]


@given(st.lists(st.tuples(st.sampled_from(KEYS), st.sampled_from(KEYS), st.booleans())))
def test_the_index_finds_exactly_the_ranges_that_contain_a_key(
    steps: list[tuple[bytes, bytes, bool]],
) -> None:
    index = RangeIndex[int]()
    model: dict[int, tuple[bytes, bytes]] = {}
    for number, (start, end, also_remove) in enumerate(steps):
        index.add(start, end, number)
        model[number] = start, end
        if also_remove:
            victim = list(model)[len(model) // 2]
            index.remove(*model.pop(victim), victim)
        for key in KEYS[1:]:
            found = [value for node in index.containing(key) for value in node.members]
            assert sorted(found) == [
                value for value, (low, high) in model.items() if low <= key < (high or key + b"\0")
            ]


def test_ranges_that_are_added_in_order_leave_the_tree_shallow() -> None:
    def depth(node: IndexedRange[int] | None) -> int:
        return 0 if node is None else 1 + max(depth(node.left), depth(node.right))

    index = RangeIndex[int]()
    for number in range(2_000):
        index.add(b"%05d" % number, b"%05d\0" % number, number)
    assert depth(index._root) < 40


def test_a_range_that_is_removed_leaves_nothing_in_the_tree() -> None:
    def ends(node: IndexedRange[int] | None) -> list[bytes]:
        if node is None:
            return []
        below = [*ends(node.left), node.end, *ends(node.right)]
        assert node.reach == max(below)
        return below

    greatest_end = b"\xff" * (KEY_BYTES_MAX + 1)
    ranges = [(start, end) for start in KEYS for end in (b"", greatest_end, start + b"\0")]
    index = RangeIndex[int]()
    for start, end in ranges:
        index.add(start, end, 0)
    for removed, (start, end) in enumerate(ranges, 1):
        index.remove(start, end, 0)
        assert len(ends(index._root)) == len(ranges) - removed
