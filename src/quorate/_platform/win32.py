"""The calls of the Windows API that Python's standard library does not offer.

Only the other modules of this package use them, and only on Windows. Each raises OSError.
"""
# mypy: disable-error-code="attr-defined"

import contextlib
import ctypes
import errno
import functools
import math
import os
from collections.abc import Collection
from ctypes import byref, c_size_t, c_void_p
from ctypes.wintypes import BOOL, DWORD, HANDLE, LPWSTR
from typing import Any

with contextlib.suppress(ImportError):  # tools that read the package import every module
    import msvcrt

StrPath = str | os.PathLike[str]

ERROR_INVALID_FUNCTION = 1
ERROR_CRC = 23
ERROR_LOCK_VIOLATION = 33
ERROR_HANDLE_EOF = 38
ERROR_NOT_SUPPORTED = 50
ERROR_BROKEN_PIPE = 109
ERROR_IO_DEVICE = 1117
UNSUPPORTED = ERROR_INVALID_FUNCTION, ERROR_NOT_SUPPORTED

GENERIC_READ = 0x8000_0000
GENERIC_WRITE = 0x4000_0000
FILE_ADD_FILE = 2
FILE_ADD_SUBDIRECTORY = 4
FILE_SHARE_READ_WRITE_DELETE = 7
CREATE_NEW, CREATE_ALWAYS, OPEN_EXISTING, OPEN_ALWAYS = 1, 2, 3, 4
FILE_ATTRIBUTE_NORMAL = 0x80
FILE_FLAG_BACKUP_SEMANTICS = 0x0200_0000
MOVEFILE_REPLACE_EXISTING = 1
MOVEFILE_WRITE_THROUGH = 8
LOCKFILE_FAIL_IMMEDIATELY = 1
LOCKFILE_EXCLUSIVE_LOCK = 2
DACL_SECURITY_INFORMATION = 4
PROTECTED_DACL_SECURITY_INFORMATION = 0x8000_0000
SDDL_REVISION = 1
TOKEN_QUERY = 8
TOKEN_USER = 1
CURRENT_PROCESS = HANDLE(-1)
INVALID_HANDLE = HANDLE(-1).value

OWNER, SYSTEM, ADMINISTRATORS = "S-1-3-4", "S-1-5-18", "S-1-5-32-544"
TRANSFER_BYTES_MAX = 1 << 30


class _Overlapped(ctypes.Structure):
    _fields_ = (
        ("internal", c_void_p * 2),
        ("offset", ctypes.c_uint64),
        ("event", HANDLE),
    )


class _SecurityAttributes(ctypes.Structure):
    _fields_ = (("length", DWORD), ("descriptor", c_void_p), ("inherit_handle", BOOL))


@functools.cache
def _library(name: str) -> Any:
    library = ctypes.WinDLL(name, use_last_error=True)
    if name == "kernel32":
        library.CreateFileW.restype = HANDLE
    return library


def _call(name: str, *args: object, library: str = "kernel32", path: StrPath | None = None) -> Any:
    """Call a function that reports a failure by returning zero or an invalid handle."""
    result = getattr(_library(library), name)(*args)
    if not result or result == INVALID_HANDLE:
        code = ctypes.get_last_error()
        text = ctypes.FormatError(code).rstrip(".")
        if code in (ERROR_CRC, ERROR_IO_DEVICE):  # Python would report a bad sector as EACCES
            raise OSError(errno.EIO, text)
        raise OSError(0, text, path and os.fspath(path), code)  # the code determines the errno
    return result


def _handle(fd: int) -> HANDLE:
    return HANDLE(msvcrt.get_osfhandle(fd))


def _at(offset: int) -> object:
    return byref(_Overlapped(offset=offset))


def _user_sid() -> str:
    token = HANDLE()
    security = functools.partial(_call, library="advapi32")
    security("OpenProcessToken", CURRENT_PROCESS, TOKEN_QUERY, byref(token))
    try:
        user = (c_void_p * 32)()  # a pointer to the SID, followed by attributes and the SID
        security(
            "GetTokenInformation", token, TOKEN_USER, user, ctypes.sizeof(user), byref(DWORD())
        )
    finally:
        _call("CloseHandle", token)
    text = LPWSTR()
    security("ConvertSidToStringSidW", c_void_p(user[0]), byref(text))
    return str(text.value)


@functools.cache
def _private() -> _SecurityAttributes:
    """The equivalent of mode 700, where SYSTEM and the administrators have the role of root."""
    # The user is named besides the owner, because the files of an elevated process are owned by the
    # administrators. The same user could not open them later from a process that is not elevated.
    allowed = "".join(
        f"(A;OICI;FA;;;{sid})" for sid in (_user_sid(), OWNER, SYSTEM, ADMINISTRATORS)
    )
    descriptor = c_void_p()
    _call(
        "ConvertStringSecurityDescriptorToSecurityDescriptorW",
        f"D:P{allowed}",  # P: nothing is inherited from the parent directory
        SDDL_REVISION,
        byref(descriptor),
        None,
        library="advapi32",
    )
    return _SecurityAttributes(ctypes.sizeof(_SecurityAttributes), descriptor, False)


def _create_file(path: StrPath, access: int, security: object, how: int, flags: int) -> HANDLE:
    sharing = FILE_SHARE_READ_WRITE_DELETE
    arguments = os.fspath(path), DWORD(access), sharing, security, how, flags, None
    return HANDLE(_call("CreateFileW", *arguments, path=path))


def open_file(path: StrPath, flags: int, *, private: bool) -> int:
    """Like `os.open`, but binary, and the file can be renamed or deleted while it is open."""
    access = GENERIC_WRITE if flags & os.O_WRONLY else GENERIC_READ
    if flags & os.O_RDWR:
        access |= GENERIC_WRITE
    if not flags & os.O_CREAT:
        how = OPEN_EXISTING
    elif flags & os.O_EXCL:
        how = CREATE_NEW
    else:
        how = CREATE_ALWAYS if flags & os.O_TRUNC else OPEN_ALWAYS
    security = byref(_private()) if private and flags & os.O_CREAT else None
    handle = _create_file(path, access, security, how, FILE_ATTRIBUTE_NORMAL)
    return int(msvcrt.open_osfhandle(handle.value, flags & os.O_APPEND | os.O_NOINHERIT))


def read(fd: int, size: int, offset: int) -> bytes:
    """Like `os.pread`."""
    buffer = ctypes.create_string_buffer(size)
    count = DWORD()
    try:
        _call("ReadFile", _handle(fd), buffer, DWORD(size), byref(count), _at(offset))
    except OSError as error:
        if error.winerror != ERROR_HANDLE_EOF:
            raise
    return ctypes.string_at(buffer, count.value)


def write(fd: int, data: bytes | memoryview, offset: int) -> int:
    """Like `os.pwrite`."""
    part = bytes(data[:TRANSFER_BYTES_MAX])
    count = DWORD()
    _call("WriteFile", _handle(fd), part, len(part), byref(count), _at(offset))
    return count.value


def move(source: StrPath, target: StrPath) -> None:
    """Like `os.replace`, but return only when the change is on disk."""
    flags = MOVEFILE_REPLACE_EXISTING | MOVEFILE_WRITE_THROUGH
    _call("MoveFileExW", os.fspath(source), os.fspath(target), flags, path=source)


def flush_directory(path: StrPath) -> None:
    """Write the entries of a directory to disk, if its file system can."""
    rest = None, OPEN_EXISTING, FILE_FLAG_BACKUP_SEMANTICS
    # Flushing needs one of two permissions. At the root of a drive, users have only the second.
    try:
        handle = _create_file(path, FILE_ADD_FILE, *rest)
    except PermissionError:
        handle = _create_file(path, FILE_ADD_SUBDIRECTORY, *rest)
    try:
        _call("FlushFileBuffers", handle, path=path)
    except OSError as error:
        if error.winerror not in UNSUPPORTED:
            raise
    finally:
        _call("CloseHandle", handle)


def create_private_directory(path: StrPath) -> None:
    """Create a directory that other users cannot use."""
    _call("CreateDirectoryW", os.fspath(path), byref(_private()), path=path)


def make_private(path: StrPath) -> None:
    """Take a directory, and the files that are created in it later, away from other users."""
    what = DWORD(DACL_SECURITY_INFORMATION | PROTECTED_DACL_SECURITY_INFORMATION)
    descriptor = c_void_p(_private().descriptor)
    try:
        _call("SetFileSecurityW", os.fspath(path), what, descriptor, library="advapi32", path=path)
    except OSError as error:
        if error.winerror not in UNSUPPORTED:
            raise


def try_lock_byte(fd: int, offset: int, *, shared: bool) -> bool:
    """Lock one byte of a file. Returns False if another descriptor has locked it."""
    flags = LOCKFILE_FAIL_IMMEDIATELY | (0 if shared else LOCKFILE_EXCLUSIVE_LOCK)
    try:
        _call("LockFileEx", _handle(fd), flags, 0, 1, 0, _at(offset))
    except OSError as error:
        if error.winerror != ERROR_LOCK_VIOLATION:
            raise
        return False
    return True


def unlock_byte(fd: int, offset: int) -> None:
    """Unlock one byte of a file, if this descriptor has locked it."""
    _library("kernel32").UnlockFileEx(_handle(fd), 0, 1, 0, _at(offset))


def select(
    readers: Collection[int], writers: Collection[int], _: object, timeout_s: float | None
) -> tuple[list[int], list[int], list[int]]:
    """Like `select.select`, for any number of sockets. One that cannot connect is writable."""
    # An fd_set is a count that is followed by the sockets, so it can have any size.
    sets = [(c_size_t * (1 + len(fds)))(len(fds), *fds) for fds in (readers, writers, writers)]
    limit = None
    if timeout_s is not None:
        limit = (ctypes.c_long * 2)(*divmod(math.ceil(timeout_s * 1e6), 1_000_000))
    if _library("ws2_32").select(0, *sets, limit) < 0:
        raise ctypes.WinError(ctypes.get_last_error())
    readable, writable, failed = (members[1 : 1 + members[0]] for members in sets)
    return readable, writable + failed, []


def is_pipe_closed(fd: int) -> bool:
    """Whether the other end of a pipe is closed."""
    try:
        _call("PeekNamedPipe", _handle(fd), None, 0, None, None, None)
    except OSError as error:
        return bool(error.winerror == ERROR_BROKEN_PIPE)
    return False
