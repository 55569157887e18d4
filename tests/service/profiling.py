"""Measures work in function calls, which do not depend on the speed of the machine."""

from __future__ import annotations

import cProfile
from typing import Self


class CallCounter:
    """Counts the calls of Python and C functions within a `with` block, on all simulated hosts."""

    def __init__(self) -> None:
        self._profile = cProfile.Profile()

    def __enter__(self) -> Self:
        self._profile.enable()
        return self

    def __exit__(self, *_: object) -> None:
        self._profile.disable()

    @property
    def count(self) -> int:
        return sum(entry.callcount for entry in self._profile.getstats())
