"""A new PostgreSQL server for this test run only, reached through a Unix socket."""

from __future__ import annotations

import contextlib
import os
import shutil
import signal
import subprocess
import tempfile
from collections.abc import Iterator
from pathlib import Path


@contextlib.contextmanager
def postgres() -> Iterator[str]:
    """Run a server and yield the directory of its socket, for use as `host`. User and database are
    `postgres`."""
    programs = max(Path("/usr/lib/postgresql").glob("*/bin"), default=None)
    assert programs, "PostgreSQL is missing: sudo apt-get install postgresql"
    user = "postgres" if os.getuid() == 0 else None  # it refuses to run as root
    directory = Path(tempfile.mkdtemp(prefix="quorate-postgres-"))
    if user:
        shutil.chown(directory, user)
    data = directory / "data"
    try:
        subprocess.run(
            [programs / "initdb", "-D", data, "-U", "postgres", "-A", "trust", "--no-sync"],
            user=user, cwd=directory, check=True, capture_output=True,
        )  # fmt: skip
        server = subprocess.Popen(
            [programs / "postgres", "-D", data, "-k", directory, "-c", "listen_addresses=", "-F"],
            user=user, cwd=directory, stdin=subprocess.DEVNULL, stderr=subprocess.DEVNULL,
        )  # fmt: skip
        try:
            ready = [programs / "pg_isready", "-q", "-h", directory]
            while subprocess.run(ready).returncode:
                assert server.poll() is None, "PostgreSQL has ended"
            yield str(directory)
        finally:
            server.send_signal(signal.SIGINT)  # do not wait for clients
            server.wait()
    finally:
        shutil.rmtree(directory)
