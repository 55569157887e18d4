"""The file objects of `open()` on a simulated disk."""

import io
import os
from typing import Any

from support.simulator.file_system import FileSystem

_CREATION = {
    "r": 0,
    "w": os.O_CREAT | os.O_TRUNC,
    "a": os.O_CREAT | os.O_APPEND,
    "x": os.O_CREAT | os.O_EXCL,
}


class _RawFile(io.FileIO):
    """A file whose writes go through the file system of its host.

    The object outlives a process that is killed. It then writes nothing, so buffered data is lost.
    """

    def __init__(self, files: FileSystem, fd: int, mode: str, closefd: bool) -> None:
        super().__init__(fd, mode, closefd=False)
        self._files = files
        self._owns_fd = closefd

    def _is_alive(self) -> bool:
        return self.fileno() in self._files.open_files

    def write(self, data: Any) -> int:
        if not self._is_alive():
            return memoryview(data).nbytes
        return self._files.write(self.fileno(), data)

    def truncate(self, size: int | None = None) -> int:
        size = self.tell() if size is None else size
        if self._is_alive():
            self._files.ftruncate(self.fileno(), size)
        return size

    def close(self) -> None:
        if not self.closed and self._owns_fd and self._is_alive():
            self._files.close(self.fileno())
        super().close()


def flags_of(mode: str) -> int:
    """Return the flags of `os.open` for a mode of `open()` that writes."""
    creation = next(flags for letter, flags in _CREATION.items() if letter in mode)
    return creation | os.O_CLOEXEC | (os.O_RDWR if "+" in mode else os.O_WRONLY)


def file_object(
    files: FileSystem, fd: int, name: Any, mode: str, buffering: int, closefd: bool, **text: Any
) -> Any:
    """Wrap a descriptor of `files` in a file object, as `open()` does.

    `text` holds the options for text mode: `encoding`, `errors` and `newline`.
    """
    raw = _RawFile(files, fd, mode.replace("t", ""), closefd)
    raw.name = name
    if buffering == 0:
        return raw

    buffer = io.BufferedRandom if "+" in mode else io.BufferedWriter
    file: Any = buffer(raw, buffering if buffering > 1 else io.DEFAULT_BUFFER_SIZE)
    if "b" not in mode:
        file = io.TextIOWrapper(file, line_buffering=buffering == 1, **text)
        file.mode = mode
    files.file_objects[file] = None
    return file
