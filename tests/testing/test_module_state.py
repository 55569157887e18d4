"""Restoring the variables of a program's modules after a simulated run."""

from __future__ import annotations

from collections import Counter

from quorate.testing.module_state import _content, _refill


def test_a_counter_is_restored_with_its_counts() -> None:
    visits = Counter(home=3)
    saved = _content(visits)
    visits.update(["home", "cart"])
    _refill(visits, saved)
    assert visits == {"home": 3}
