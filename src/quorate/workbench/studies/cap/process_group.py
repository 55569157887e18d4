"""Runs the actors of a world as processes on this machine, with links that can be cut.

Each process has its own directory. Every output is recorded with the time at which it was safe. All
processes share the machine's clock, so the run can be checked like a simulation.
"""

import asyncio
import contextlib
import secrets
import subprocess
import sys
import time
from collections.abc import Callable, Sequence
from multiprocessing import Pipe
from multiprocessing.connection import Connection
from pathlib import Path
from typing import Any, NamedTuple, Self

from quorate._platform.requirements import require_unix
from quorate._util.net import Address
from quorate.errors import StorageError
from quorate.kernel import Actor, NodeId, Output
from quorate.kernel.process import roles_of
from quorate.runtime.event_loop import run
from quorate.runtime.fault_proxy import HOST, FaultProxy
from quorate.runtime.handshake import Cluster
from quorate.runtime.node import Node

END_S = 10.0

Emitted = tuple[int, NodeId, Output]
"""The time in ns on the machine's clock, the role, and its output."""


class ProcessSpec(NamedTuple):
    """What a process needs to start: its actor, and the addresses of the others."""

    actor: Actor
    directory: Path
    cluster: Cluster
    peers: dict[NodeId, Address]
    hosts: dict[NodeId, NodeId]


class ProcessGroup:
    """Runs actors as processes; use it as an asynchronous context manager.

    `on_output(role, output)` is called soon after each output. `emitted` has all outputs, sorted by
    time once the processes have ended. If a process ends too early, the `async with` block is
    cancelled and raises StorageError."""

    def __init__(
        self, actors: Sequence[Actor], directory: Path, on_output: Callable[[NodeId, Output], None]
    ) -> None:
        require_unix("this study on real processes", "run it in WSL")
        self.switch = FaultProxy([actor.me for actor in actors])
        self.emitted: list[Emitted] = []
        self._actors = actors
        self._directory = directory
        self._on_output = on_output
        self._pipes: dict[NodeId, Connection] = {}
        self._processes: list[subprocess.Popen[bytes]] = []
        self._ready = asyncio.Event()
        self._not_ready = {actor.me for actor in actors}
        self._ended: NodeId | None = None
        self._user: asyncio.Task[Any] | None = None

    async def __aenter__(self) -> Self:
        """Start all processes. They take their first steps together."""
        self._user = asyncio.current_task()
        try:
            await self._start()
        except BaseException as error:
            await self.__aexit__(type(error))
            raise
        return self

    async def _start(self) -> None:
        await self.switch.start()
        cluster = Cluster(f"ensemble-{secrets.token_hex(4)}", secrets.token_bytes(32))
        hosts = {role.me: actor.me for actor in self._actors for role in roles_of(actor)}

        for actor in self._actors:
            mine, theirs = Pipe()
            command = [sys.executable, "-m", __name__, str(theirs.fileno())]
            self._processes.append(subprocess.Popen(command, pass_fds=(theirs.fileno(),)))
            theirs.close()
            self._pipes[actor.me] = mine
            peers = self.switch.peers(actor.me)
            mine.send(ProcessSpec(actor, self._directory / actor.me, cluster, peers, hosts))
            asyncio.get_running_loop().add_reader(mine.fileno(), self._receive, actor.me, mine)

        await self._ready.wait()
        for pipe in self._pipes.values():
            pipe.send(None)

    def _receive(self, node: NodeId, pipe: Connection) -> None:
        """Handle one message from a child process: its ready signal, its address, or an output."""
        try:
            message = pipe.recv()
        except EOFError, ConnectionError:
            asyncio.get_running_loop().remove_reader(pipe.fileno())
            if self._ended is None and self._user is not None:
                self._ended = node
                self._user.cancel()
            return

        if message is None:
            self._not_ready.discard(node)
            if not self._not_ready:
                self._ready.set()
        elif len(message) == 2:
            self.switch.register(node, message)
        else:
            self.emitted.append(message)
            self._on_output(message[1], message[2])

    def note(self, role: NodeId, output: Output) -> None:
        """Record an output from outside the processes."""
        self.emitted.append((time.monotonic_ns(), role, output))

    async def __aexit__(self, kind: type[BaseException] | None = None, *_: object) -> None:
        """Stop all processes, and wait until they have ended."""
        loop = asyncio.get_running_loop()
        for pipe in self._pipes.values():
            loop.remove_reader(pipe.fileno())
            pipe.close()

        for process in self._processes:
            try:
                await loop.run_in_executor(None, process.wait, END_S)
            except subprocess.TimeoutExpired:
                process.kill()
                process.wait()

        await self.switch.stop()
        self.emitted.sort(key=lambda entry: entry[0])
        if kind is asyncio.CancelledError and self._ended is not None and self._user is not None:
            self._user.uncancel()
            raise StorageError(f"process of {self._ended} exited unexpectedly")


def run_child(pipe: Connection) -> None:
    """Run one node in a child process.

    The child reports that it is ready, starts when the parent tells it to, and stops when the pipe
    closes.
    """
    spec: ProcessSpec = pipe.recv()

    def on_output(role: NodeId, output: Output) -> None:
        with contextlib.suppress(OSError):  # the parent has gone
            pipe.send((time.monotonic_ns(), role, output))

    async def main() -> None:
        pipe.send(None)
        pipe.recv()
        ended = asyncio.Event()
        node = Node(
            spec.actor,
            directory=spec.directory,
            cluster=spec.cluster,
            peers=spec.peers,
            listen=(HOST, 0),
            on_output=on_output,
            on_stop=lambda _: ended.set(),
            hosts=spec.hosts,
        )
        await node.start()
        pipe.send(node.transport.address)
        asyncio.get_running_loop().add_reader(pipe.fileno(), ended.set)
        await ended.wait()
        await node.stop()

    run(main())


if __name__ == "__main__":
    with contextlib.suppress(EOFError, KeyboardInterrupt):
        run_child(Connection(int(sys.argv[1])))
