"""What a server needs from the system: an event loop, its ports, and the end of its parent."""

import asyncio
import selectors
import socket
import sys
from collections.abc import Callable

STDIN_POLL_S = 0.1

if sys.platform == "win32":
    from quorate._platform import win32

    class _UnlimitedSelector(selectors.SelectSelector):
        """Python's own `select` fails with more than 512 sockets."""

        _select = staticmethod(win32.select)


def new_event_loop() -> asyncio.AbstractEventLoop:
    """Create the best event loop for a server."""
    if sys.platform == "win32":
        # Not the default loop. If reading is resumed, paused and resumed within one iteration, as
        # a busy server does, that loop starts two reads into one buffer, and corrupts the stream.
        # It also closes a listening socket permanently if a client is gone before it is accepted.
        return asyncio.SelectorEventLoop(_UnlimitedSelector())
    try:
        import uvloop
    except ImportError:  # asyncio's loop is slower, but otherwise the same
        return asyncio.new_event_loop()
    return uvloop.new_event_loop()


def check_can_listen(host: str, port: int) -> None:
    """Raise the OSError that listening at an address would raise."""
    with socket.socket(socket.AF_INET6 if ":" in host else socket.AF_INET) as probe:
        if sys.platform != "win32":  # there, this option allows a port that is in use
            probe.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
        probe.bind((host, port))


def call_at_end_of_stdin(callback: Callable[[], None]) -> None:
    """Let the running loop call a function, perhaps repeatedly, once stdin is closed.

    Stdin must be a pipe to which nothing is written.
    """
    loop = asyncio.get_running_loop()
    if sys.platform != "win32":
        loop.add_reader(sys.stdin.fileno(), callback)
    elif win32.is_pipe_closed(sys.stdin.fileno()):
        callback()
    else:  # a thread that waited in a read would block every other use of stdin, such as by a DLL
        loop.call_later(STDIN_POLL_S, call_at_end_of_stdin, callback)
