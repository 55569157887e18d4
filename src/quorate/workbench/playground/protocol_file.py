"""Keeps the code of a user's protocol up to date while the playground is running."""

import contextlib
import linecache
import sys
from collections.abc import Iterator
from importlib.util import cache_from_source
from pathlib import Path

from quorate import protocols
from quorate.workbench.lint.introspection import is_user_module


class ProtocolFile:
    """A protocol's file, and the modules that it imports from its folder or the current one.

    Attributes:
        version: How often the code has been loaded.
    """

    def __init__(self, path: str) -> None:
        self.version = 0
        self._path = Path(path).resolve()
        self._is_loaded = False
        self._sources: dict[str, tuple[Path, bytes]] = {}

    def refresh(self) -> None:
        """Load the code, unless it is unchanged. Raises UsageError if it cannot be imported."""
        if self._is_loaded and all(_content(file) == text for file, text in self._sources.values()):
            return
        # Forget all of these modules: an unchanged one may hold classes of a changed one.
        for name, (file, _) in self._sources.items():
            sys.modules.pop(name, None)
            # Python would miss an edit that keeps the file's size, within the same second.
            with contextlib.suppress(OSError):
                Path(cache_from_source(file)).unlink()
        linecache.clearcache()

        self._is_loaded = False
        before = set(sys.modules)
        try:
            protocols.load_module(self._path)
        finally:
            files = self._own_files(before)
            self._sources = {name: (file, _content(file)) for name, file in files}
        self._is_loaded = True
        self.version += 1

    def _own_files(self, before: set[str]) -> Iterator[tuple[str, Path]]:
        """Yield the protocol's modules. Opening a trace may already have loaded those beside it."""
        for name, module in list(sys.modules.items()):
            source = getattr(module, "__dict__", {}).get("__file__")
            if source and is_user_module(name):
                file = Path(source).resolve()
                top = name.partition(".")[0]
                homes = (self._path.parent / top, Path.cwd() / top)
                is_local = any(home in (*file.parents, file.with_suffix("")) for home in homes)
                is_beside = file.with_suffix("") == homes[0]
                if file == self._path or is_beside or (is_local and name not in before):
                    yield name, file


def _content(file: Path) -> bytes:
    try:
        return file.read_bytes()
    except OSError:  # loading the file again reports this
        return b""
