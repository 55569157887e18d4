"""Ports for the servers of tests.

A port that was chosen looks free until its server starts, and again while that server is killed.
So each process that chooses ports first reserves a block of them, which neither another worker of
pytest nor another run on this machine uses. The blocks lie below the ports that the system assigns.
"""

import atexit
import itertools
import os
import socket
from functools import cache

HOST = "127.0.0.1"
PORTS = range(10_000, 32_000)
BLOCK_SIZE = 1_000
BLOCKS = PORTS[::BLOCK_SIZE][::-1]
"""The first port of each block. The highest come first, because few other programs use them."""
WORKERS_MAX = len(BLOCKS) - 4
"""The most workers of `pytest -n auto`. The other blocks are for the children of tests."""
CLUSTER_SHARE = 500
"""How many ports of a block are for clusters with `port=0`."""
OFFSETS = (0, 100, 200)
"""The distances between the client port, the peer port and the HTTP port of a replica."""
STRIDE = 7
"""The most ports in a row that a test may ask for."""


class PortBlock:
    """Ports that belong to this object until it is closed, or the process ends.

    The reservation is a socket that is bound to the first port, so the system releases it even if
    the process is killed.

    Attributes:
        for_clusters: The ports from which a cluster with `port=0` chooses; see conftest.py.
        for_servers: The ports from which `free_port` chooses.

    Raises:
        RuntimeError: If all blocks are reserved.
    """

    def __init__(self) -> None:
        self._reservation = socket.socket()
        first = next((port for port in BLOCKS if _bind(self._reservation, port)), None)
        if first is None:
            self.close()
            raise RuntimeError(f"other runs of the tests have reserved all ports in {PORTS}")
        self.for_clusters = range(first + 1, first + CLUSTER_SHARE)
        self.for_servers = range(first + CLUSTER_SHARE, first + BLOCK_SIZE)
        self._starts = itertools.cycle(self.for_servers[: -max(OFFSETS) - STRIDE : STRIDE])

    def close(self) -> None:
        """Release the reservation."""
        self._reservation.close()

    def free_port(self, count: int) -> int:
        """The first of `count` free ports in a row. Those at each of `OFFSETS` are free, too."""
        for port in itertools.islice(self._starts, len(self.for_servers)):
            if all(_is_free(port + i + offset) for i in range(count) for offset in OFFSETS):
                return port
        raise RuntimeError(f"there are no {count} free ports in a row in {self.for_servers}")


def own_block() -> PortBlock:
    """The block of this process. A forked child reserves another one."""
    return _block_of(os.getpid())


def free_port(count: int = 3) -> int:
    """The first of `count` free ports in a row. Those 100 and 200 above them are free, too."""
    return own_block().free_port(count)


@cache
def _block_of(_pid: int) -> PortBlock:
    block = PortBlock()
    atexit.register(block.close)
    return block


def _is_free(port: int) -> bool:
    with socket.socket() as probe:
        probe.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
        return _bind(probe, port)


def _bind(unbound: socket.socket, port: int) -> bool:
    try:
        unbound.bind((HOST, port))
    except OSError:
        return False
    return True
