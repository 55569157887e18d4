"""The imported modules, and which of them belong to the project under test.

A test suite imports thousands of modules. Classifying them for each seed would take longer than
most runs, so the result is kept until `sys.modules` or the current directory changes.
"""

from __future__ import annotations

import functools
import operator
import os
import re
import sys
from collections.abc import Collection
from types import ModuleType

_INSTALLED = re.compile(r"(site|dist)-packages|(^|/)\.")  # or in a hidden directory
_TEST_FILE = re.compile(r"test_.*\.py|.*_test\.py")  # pytest's default patterns


class LoadedModules:
    """The content of `sys.modules` at one time.

    Attributes:
        entries: A copy of `sys.modules`, where some libraries put objects other than modules.
        own: The project's modules by name: those below the current directory, unless installed.
        programs: The project's modules without its test files.
        libraries: The modules that are not the project's.
    """

    _latest: LoadedModules | None = None

    def __init__(self, directory: str) -> None:
        self._directory = directory
        self.entries = sys.modules.copy()
        self.own: dict[str, ModuleType] = {}
        self.programs: dict[str, ModuleType] = {}
        self.libraries: list[ModuleType] = []

        for module in self.entries.values():
            if not issubclass(type(module), ModuleType):
                continue
            file = vars(module).get("__file__")
            if isinstance(file, str) and _is_own(module.__name__, file, directory):
                self.own[module.__name__] = module
                if not _is_test_file(file):
                    self.programs[module.__name__] = module
            else:
                self.libraries.append(module)

    @classmethod
    def current(cls) -> LoadedModules:
        """Return a snapshot of the modules that are imported now.

        The previous snapshot is reused unless `sys.modules` or the current directory has changed.
        """
        directory = f"{os.getcwd()}{os.sep}"
        if (
            cls._latest is None
            or cls._latest._directory != directory
            or not are_identical(cls._latest.entries.values(), list(sys.modules.values()))
        ):
            cls._latest = cls(directory)
        return cls._latest


def are_identical(some: Collection[object], others: Collection[object]) -> bool:
    """Return whether two collections hold the same objects in the same order, by identity."""
    return len(some) == len(others) and all(map(operator.is_, some, others))


@functools.cache
def _is_own(name: str, file: str, directory: str) -> bool:
    is_below = file.startswith(directory) and not _INSTALLED.search(file.removeprefix(directory))
    return is_below and name.partition(".")[0] != "quorate"


@functools.cache
def _is_test_file(file: str) -> bool:
    return _TEST_FILE.fullmatch(os.path.basename(file)) is not None
