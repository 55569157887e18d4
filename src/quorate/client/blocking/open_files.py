"""Writes the buffers of the program's open files, which Python does only after all exit hooks."""

import gc
import io
import os
import stat
import sys

_BUFFERED = io.TextIOWrapper, io.BufferedWriter, io.BufferedRandom
_ARCHIVES = {
    "bz2": "BZ2File",
    "compression.zstd": "ZstdFile",
    "gzip": "GzipFile",
    "lzma": "LZMAFile",
    "zipfile": "ZipFile",
}
"""The classes, by module, whose output is complete only once they are closed."""


def flush_open_files() -> bool:
    """Flush each regular file. Returns False if Python may still write to one of them at exit."""
    archives = tuple(
        getattr(sys.modules[module], name)
        for module, name in _ARCHIVES.items()
        if hasattr(sys.modules.get(module), name)
    )
    gc.unfreeze()  # otherwise the files that a preloaded server has opened are not listed
    is_complete = True
    for each in gc.get_objects():
        # Unlike `isinstance`, this does not make a lazy proxy, such as Django's, load its object.
        if issubclass(type(each), _BUFFERED):
            is_complete &= _flush(each)
        elif issubclass(type(each), archives):
            is_complete &= not _is_being_written(each)
    return is_complete


def _flush(file: io.IOBase) -> bool:
    try:
        # Flushing a pipe or a socket would wait for its reader, or for a thread that is blocked in
        # writing to it, possibly forever.
        if not (file.writable() and stat.S_ISREG(os.fstat(file.fileno()).st_mode)):
            return True
    except Exception:  # it is closed, or is no file of the operating system
        return True
    try:
        file.flush()
    except Exception:  # Python tries again, and reports the error, when it closes the file
        return False
    return True


def _is_being_written(archive: object) -> bool:
    if isinstance(archive, io.IOBase):
        return not archive.closed and archive.writable()
    return getattr(archive, "fp", None) is not None and getattr(archive, "mode", "r") != "r"
