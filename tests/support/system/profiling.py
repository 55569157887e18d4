"""Measures work in function calls, which do not depend on the speed of the machine."""

import cProfile
from pathlib import Path
from typing import Self
from unittest import mock

import quorate
from quorate.store.replication.invariant_checker import InvariantChecker

PACKAGE = Path(quorate.__file__).parent


class CallCounter:
    """Counts the calls of Python and C functions within a `with` block, on all simulated hosts.

    The checks of the whole store, which real replicas do not make, are suspended in the block.
    """

    def __init__(self) -> None:
        self._profile = cProfile.Profile()
        self._no_checks = mock.patch.object(InvariantChecker, "after_entry", _no_check)

    def __enter__(self) -> Self:
        self._no_checks.start()
        self._profile.enable()
        return self

    def __exit__(self, *_: object) -> None:
        self._profile.disable()
        self._no_checks.stop()

    @property
    def count(self) -> int:
        return sum(entry.callcount for entry in self._profile.getstats())

    @property
    def count_in_service(self) -> int:
        """Only the calls that Quorate's own code makes, without the simulator and the tests."""
        return sum(
            callee.callcount
            for entry in self._profile.getstats()
            if not isinstance(entry.code, str) and _is_shipped(Path(entry.code.co_filename))
            for callee in entry.calls or ()
        )


def _no_check(checker: InvariantChecker) -> None:
    """A Mock would add many calls of its own to the count."""


def _is_shipped(file: Path) -> bool:
    return file.is_relative_to(PACKAGE)
