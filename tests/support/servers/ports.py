"""Ports for the servers of tests.

A port that was chosen looks free until its server starts, and while that is killed. So each worker
of pytest chooses from ranges of its own, below the ports that the system assigns.
"""

from __future__ import annotations

import itertools
import os
import secrets
import socket
from collections.abc import Iterator

HOST = "127.0.0.1"

_worker = int(os.environ.get("PYTEST_XDIST_WORKER", "gw0").removeprefix("gw"))
CLUSTER_PORTS = range(10_000 + _worker * 1_000, 11_000 + _worker * 1_000)
"""Those from which a cluster with `port=0` chooses; see conftest.py."""


def _starts_of(worker: int) -> Iterator[int]:
    ports = range(20_000 + worker * 3_000, 22_800 + worker * 3_000, 7)
    # Two runs of pytest on one machine must not begin at the same port.
    return itertools.islice(itertools.cycle(ports), secrets.randbelow(len(ports)), None)


_starts = _starts_of(_worker)


def use_ports_of(worker: int) -> None:
    """Give this process a range of its own. Forked workers would all choose the same ports."""
    global _starts
    _starts = _starts_of(worker)


def free_port(count: int = 3) -> int:
    """The first of `count` free ports in a row. Those 100 and 200 above them are free, too."""
    for port in _starts:
        if all(_is_free(port + i + offset) for i in range(count) for offset in (0, 100, 200)):
            return port
    raise AssertionError("unreachable: the ports repeat forever")


def _is_free(port: int) -> bool:
    with socket.socket() as probe:
        probe.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
        try:
            probe.bind((HOST, port))
        except OSError:
            return False
    return True
