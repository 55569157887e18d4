"""The entries of an old sequence are found again in a new one."""

from quorate.recipes.objects.fields.alignment import Alignment, align


def test_each_entry_is_kept_moved_or_dropped_and_none_is_placed_twice() -> None:
    alignment = align(list("ABC"), [list("abc")], [list("axbb")])
    assert alignment == Alignment(
        ["A", None, "B", None], displaced=[1, 2, 3], missing=[1, 3], dropped=["C"]
    )
    assert alignment.column(list("abc"), str.lower) == ["a", None, "b", None]


def test_an_equal_object_does_not_match_by_identity() -> None:
    """True has replaced the equal 1, and the object at index 2 has moved to index 0."""
    moved, fixed = object(), object()
    alignment = align(list("ABC"), [[1, fixed, moved]], [[moved, fixed, True]], by_identity=True)
    assert alignment == Alignment(["C", "B", None], displaced=[0, 2], missing=[2], dropped=["A"])
