"""The process that serves the temporary stores of tests: `python -m quorate.testing.store_server`.

Starting a process for each test would take half a second, and deleting the keys of a shared store
would leave its users, limits, leases and history behind. This process instead starts a new replica
for each test. It is separate from the tests, so that their mocks, frozen clocks and debuggers do
not affect the store.

Each line on stdin is a request. An empty line creates a store, and the response on stdout is its
folder. A folder deletes that store. At the end of stdin, the process deletes all stores and exits.
"""

import asyncio
import itertools
import os
import shutil
import sys
import tempfile
import time
from pathlib import Path
from unittest import mock

from quorate._platform.processes import enter_directory
from quorate.runtime.disk import Disk
from quorate.runtime.event_loop import run
from quorate.server import replica
from quorate.server.folder_daemon import folder_config
from quorate.server.replica import Server
from quorate.store.api import store_ids

LINEAGE = 1
"""The random part of the id of every temporary store. A fence accepts tokens of only one lineage,
and a test database often outlives a test, or a whole run with Django's `--keepdb`."""


def _new_origin() -> int:
    return store_ids.new_id(int(1000 * time.time()), LINEAGE)


async def _start(folder: Path) -> Server:
    folder.mkdir(parents=True)
    enter_directory(folder)
    server = Server(folder_config(folder), lambda _: None)
    await server.start()
    return server


async def _stop(folder: Path, server: Server) -> None:
    await server.stop()
    # Delete the parent too. A process that the test has left behind could otherwise create the
    # folder again, and start a server of its own for it.
    shutil.rmtree(folder.parent, ignore_errors=True)


async def serve(root: Path) -> None:
    """Create and delete stores below `root`, until stdin ends."""
    folders = (root / str(number) / "store" for number in itertools.count())
    servers: dict[Path, Server] = {}
    while line := await asyncio.to_thread(sys.stdin.buffer.readline):
        if name := os.fsdecode(line.rstrip(b"\n")):
            await _stop(Path(name), servers.pop(Path(name)))
        else:
            folder = next(folders)
            servers[folder] = await _start(folder)
            sys.stdout.buffer.write(os.fsencode(folder) + b"\n")
            sys.stdout.buffer.flush()
    for folder, server in servers.items():
        await _stop(folder, server)


if __name__ == "__main__":
    with (
        tempfile.TemporaryDirectory(prefix="quorate-", ignore_cleanup_errors=True) as directory,
        mock.patch.object(replica, "new_origin", _new_origin),
        # No data has to survive a crash, and waiting for the disk would slow down every test.
        mock.patch.multiple(Disk, sync=lambda *_: None, sync_directory=lambda *_: None),
    ):
        run(serve(Path(directory)))
