"""Measures a replica's peak memory while clients without a token open short connections:

    PYTHONPATH=tests python -m campaigns.hostile.short_connections [CONNECTIONS]

Each port gets a new replica, which is told that it has 256 MiB. The run fails if a replica exceeds
that, or accepts no write afterwards.
"""

import contextlib
import json
import os
import re
import resource
import socket
import struct
import sys
import tempfile
import time
from collections import deque
from pathlib import Path
from typing import Any

from quorate import LocalCluster
from quorate.admin.setup.local_cluster_configs import prepare

MEMORY_MIB = 256
OPEN_MAX = 900
BURST = 50
BURST_INTERVAL_S = 0.04
TIMEOUT_S = 60
FIRST_BYTES = {"client": b"\x16", "peer": b"\x16", "etcd": b"\x16", "http": b"GET /"}
"""The beginning of a TLS handshake or of a request, for each port."""


def peak_mib(pid: int) -> int:
    """Return the largest resident size that a process has had."""
    return int(re.findall(r"VmHWM:\s*(\d+)", Path(f"/proc/{pid}/status").read_text())[0]) >> 10


def flood(port: int, first_bytes: bytes, count: int) -> None:
    """Open connections on the loopback interface, and reset the oldest ones."""
    held = deque[socket.socket]()
    for number in range(1, count + 1):
        held.append(socket.create_connection(("127.0.0.1", port), TIMEOUT_S))
        held[-1].setsockopt(socket.SOL_SOCKET, socket.SO_LINGER, struct.pack("ii", 1, 0))
        with contextlib.suppress(OSError):  # the replica has already closed it
            held[-1].send(first_bytes)
        if len(held) > OPEN_MAX:
            held.popleft().close()
        if number % BURST == 0:
            time.sleep(BURST_INTERVAL_S)
    for connection in held:
        connection.close()


def ports_of(config: Any) -> dict[str, int]:
    """Return the number of each port of a replica."""
    return {name: getattr(config, f"{name}_listener")()[1] for name in FIRST_BYTES}


def measure(name: str, count: int) -> dict[str, int]:
    """Flood one port of a new replica, and return its memory before and at the peak."""
    with tempfile.TemporaryDirectory() as directory:
        prepare(Path(directory), 1, 0, None, signed=False, secure=True, etcd=True, http=True)
        with LocalCluster(directory) as cluster, cluster.client(timeout=TIMEOUT_S) as client:
            client.put("before", "1")
            pid = cluster.processes["n1"].pid
            idle_mib = peak_mib(pid)
            flood(ports_of(cluster.configs[0])[name], FIRST_BYTES[name], count)
            client.put("after", "1")
            return {"idle_mib": idle_mib, "peak_mib": peak_mib(pid)}


def measure_all(count: int) -> dict[str, dict[str, int]]:
    """Measure each port with the version of Quorate that this process has imported."""
    _, hard_limit = resource.getrlimit(resource.RLIMIT_NOFILE)
    resource.setrlimit(resource.RLIMIT_NOFILE, (min(4096, hard_limit), hard_limit))
    os.environ["QUORATE_LIMITS_MEMORY_BYTES"] = str(MEMORY_MIB << 20)
    return {name: measure(name, count) for name in FIRST_BYTES}


def main(count: int) -> None:
    ports = measure_all(count)
    print(json.dumps(ports, indent=1))
    if any(port["peak_mib"] > MEMORY_MIB for port in ports.values()):
        sys.exit(f"a replica has used more than {MEMORY_MIB} MiB")


if __name__ == "__main__":
    main(int(sys.argv[1]) if sys.argv[1:] else 16_000)
