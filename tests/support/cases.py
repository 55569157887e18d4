"""Marks that apply to some cases of a parametrized test."""

import pytest


def case_of(item: pytest.Item) -> str:
    """Return the name of a test's case, which pytest shows in brackets."""
    return item.name.partition("[")[2].removesuffix("]")


def is_marked(item: pytest.Item, name: str) -> bool:
    """Return whether a test has a mark.

    The mark may name the cases that it is for, or with `except_for` those that it is not for.
    """
    return any(
        (not mark.args or case_of(item) in mark.args)
        and case_of(item) not in mark.kwargs.get("except_for", ())
        for mark in item.iter_markers(name)
    )
