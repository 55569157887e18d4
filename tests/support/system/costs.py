"""Makes the work of simulated replicas take virtual time, so that they can be overloaded."""

import contextlib
import ssl
import time
from collections.abc import Callable, Iterator
from typing import Any
from unittest import mock
from weakref import WeakSet

from quorate._util import scheduling
from quorate.kernel import Event
from quorate.protocols.byzantine import pbft
from quorate.runtime import Node
from quorate.server.native import NativeConnection
from quorate.store.state.state_machine import StateMachine

# The leader's CPU time, rounded from `python -m benchmarks.overload costs` on a slow machine.
HANDSHAKE_S = 0.005
FRAME_S = 0.000_16
COMMAND_S = 0.000_02


class _BusyTime:
    """The scheduler's clocks. Virtual time passes in a step only while a replica works."""

    @staticmethod
    def monotonic() -> float:
        return time.monotonic()

    thread_time = monotonic


@contextlib.contextmanager
def charged(slowdown: float = 1.0, handshake_s: float = HANDSHAKE_S) -> Iterator[None]:
    """Charge the replicas for handshakes, frames and commands within a `with` block.

    With a `slowdown`, each of them takes that many times as long, so that fewer calls or clients
    make an overload. A read counts as a command, and a step of a PBFT replica as a frame.
    """
    shake_hands, step = ssl.SSLObject.do_handshake, Node._step
    begun = WeakSet[ssl.SSLObject]()

    def charged_handshake(tls: ssl.SSLObject) -> None:
        if tls.server_side and tls not in begun:
            begun.add(tls)
            time.sleep(slowdown * handshake_s)
        shake_hands(tls)

    def charged_step(node: Node, event: Event) -> None:
        if isinstance(node.actor, pbft.Replica):
            time.sleep(slowdown * FRAME_S)
        step(node, event)

    def charging(owner: type, name: str, cost_s: float) -> Any:
        method: Callable[..., Any] = getattr(owner, name)

        def charged_method(*arguments: Any, **options: Any) -> Any:
            time.sleep(slowdown * cost_s)
            return method(*arguments, **options)

        return mock.patch.object(owner, name, charged_method)

    with (
        mock.patch.object(scheduling, "time", _BusyTime),
        mock.patch.object(ssl.SSLObject, "do_handshake", charged_handshake),
        mock.patch.object(Node, "_step", charged_step),
        charging(NativeConnection, "_on_frame", FRAME_S),
        charging(StateMachine, "_execute", COMMAND_S),
        charging(StateMachine, "read", COMMAND_S),
    ):
        yield
