"""Runs the actor of one node in real time, on sockets and a disk.

An actor does no I/O. It returns effects, and the runtime performs them. A protocol that the checker
has verified is correct on real machines only if the runtime keeps the checker's assumptions.

| module | duty |
| --- | --- |
| `node` | feeds events to the actor, and performs its effects |
| `group_commit` | delays messages and outputs until the state that they depend on is durable |
| `wal`, `wal_segment`, `wal_marks` | the write-ahead log, its file format, rollback detection |
| `state_codec`, `message_codec` | the encodings of durable fields and of messages |
| `round_trip` | rejects a value that these encodings would change |
| `transport`, `connections`, `send_queue` | delivers messages over TCP |
| `handshake`, `keys`, `signing`, `tls` | authenticates and encrypts connections and messages |
| `rejections` | the reasons for which a connection or message is rejected |
| `disk`, `timers`, `event_loop` | the interfaces to the operating system |
| `recording`, `fault_proxy` | records a live run for replay; partitions a local cluster |

Invariants:

- **Nothing leaves a node before the `Stable` fields behind it are on disk** (`group_commit`).
- **After a crash, a node recovers every synced step, or fails to start** (`wal`). It never resumes
  silently with less than it has promised.
- **A node stops at the first disk error or protocol bug** (`Node.fail`). The protocols tolerate a
  crashed node, but not one that continues in an unknown state.
- **Messages can be lost, but not forged or modified** (`handshake`, `signing`).

To study the source, read `node` first.
"""

from quorate._util.net import Address
from quorate.runtime.connections import Limits
from quorate.runtime.event_loop import run
from quorate.runtime.handshake import Cluster
from quorate.runtime.keys import Keys
from quorate.runtime.node import Node
from quorate.runtime.signing import Authenticator
from quorate.runtime.tls import Tls

__all__ = ["Address", "Authenticator", "Cluster", "Keys", "Limits", "Node", "Tls", "run"]
