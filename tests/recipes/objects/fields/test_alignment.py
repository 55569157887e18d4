"""The entries of an old sequence are found again in a new one."""

from quorate.recipes.objects.fields.alignment import Alignment, align


def test_each_entry_is_kept_moved_or_dropped_and_none_is_placed_twice() -> None:
    alignment = align(list("ABC"), [list("abc")], [list("axbb")])
    assert alignment == Alignment(["A", None, "B", None], missing=[1, 3], dropped=["C"])
