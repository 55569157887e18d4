"""Health checks for the server of a folder, which tell a hung process from a slow one.

A thread of the server responds on the socket `alive`. That thread cannot run while the process gets
no core, or while another thread sorts millions of keys. Killing such a server would not help,
because its successor would be just as slow. So silence counts towards `HANG_TIMEOUT_S` only while
the process neither uses a core nor waits for one.
"""

import contextlib
import threading
import time
from collections.abc import Iterator
from pathlib import Path

from quorate._platform import local_sockets, process_info
from quorate.store.api.folder_layout import HEALTH_SOCKET

HANG_TIMEOUT_S = 2.0
"""How long a server that is stopped or deadlocked may be silent before it is killed."""
SPIN_TIMEOUT_S = 30.0
"""How long any server may be silent before it is killed, because it may be in an endless loop."""
SAMPLE_INTERVAL_S = 0.1
"""How long to wait for a response before looking at the process again."""
RETRY_INTERVAL_S = 0.02
"""How soon to connect again to a server that does not listen yet."""


def start_health_thread(folder: Path) -> None:
    """Start a thread that responds to health checks from other processes."""
    listener = local_sockets.listen_for_pings(folder / HEALTH_SOCKET)

    def respond() -> None:
        while True:
            with contextlib.suppress(ConnectionError):  # the peer has not waited
                listener.accept()[0].close()

    threading.Thread(target=respond, daemon=True).start()


def wait_for_response(folder: Path, pid: int) -> Iterator[float]:
    """Send a health check, and yield several times per second until the response has come.

    Args:
        folder: The folder.
        pid: The process that has the folder's lock; 0 or less if that process is not visible.

    Yields:
        For how many seconds the server has counted as hung, which is negative while it does not.
    """
    # The waits are added up instead of reading a clock, because this process may be suspended, too.
    silent_s = idle_s = 0.0
    with contextlib.ExitStack() as stack:
        # A new connection for each sample would leave a slow server more and more to accept.
        connection = None
        while True:
            try:
                connection = connection or stack.enter_context(
                    local_sockets.connect_blocking(folder / HEALTH_SOCKET, SAMPLE_INTERVAL_S)
                )
                connection.recv(1)
            except TimeoutError:
                waited_s = SAMPLE_INTERVAL_S
            except OSError:
                stack.close()
                connection = None
                time.sleep(waited_s := RETRY_INTERVAL_S)
            else:
                return
            silent_s += waited_s
            if pid <= 0 or not process_info.is_runnable(pid):
                idle_s += waited_s
            yield max(idle_s - HANG_TIMEOUT_S, silent_s - SPIN_TIMEOUT_S)
