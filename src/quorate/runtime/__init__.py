"""Runs the actor of one node in real time, on sockets and a disk."""

from quorate._util.net import Address
from quorate.runtime.connections import Limits
from quorate.runtime.disk import Disk
from quorate.runtime.event_loop import run
from quorate.runtime.handshake import Cluster
from quorate.runtime.keys import Keys
from quorate.runtime.node import Node
from quorate.runtime.signing import Authenticator
from quorate.runtime.transport import Transport
from quorate.runtime.wal import Wal

__all__ = [
    "Address", "Authenticator", "Cluster", "Disk", "Keys", "Limits", "Node", "Transport", "Wal",
    "run",
]  # fmt: skip
