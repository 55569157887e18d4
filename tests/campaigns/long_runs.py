"""Runs each long-running protocol on three processes, with a kill and a restart of all.

    python -m campaigns.long_runs [INPUTS [PROTOCOL ...]]

After each phase, the nodes must agree, and each input must have taken effect once. The memory
and the writes of n1, which is not killed, must not grow from an early tenth to the last one.
"""

import asyncio
import logging
import multiprocessing
import os
import signal
import sys
import tempfile
from collections import Counter
from multiprocessing.connection import Connection
from pathlib import Path
from typing import Any, NamedTuple

import psutil

from quorate.kernel import NodeId, Output
from quorate.properties.delivery import Rejected, Unconfirmed
from quorate.protocols.detectors import failure_detector, heartbeat
from quorate.runtime import Address, Node, run
from quorate.runtime.disk import Disk
from support.protocols.long_running import HOSTS, NODES, SUBJECTS, Subject
from support.runtime.fixtures import CLUSTER, free_addresses
from support.waiting import HANG_S, wait_until

BACKLOG_MAX = 100
POLL_S = 0.005
JUDGED_INPUTS = 20_000
"""Growth is judged in runs of at least this length. In shorter ones, buffers are still filling."""
VICTIM = NODES[-1]


class Status(NamedTuple):
    """What a node reports when it has worked off its inputs."""

    counts: dict[str, int]
    summary: object
    doubtful: int  # inputs that it has reported as rejected or unconfirmed
    received: int
    written_bytes: int
    memory_bytes: int


class CountingDisk(Disk):
    written_bytes = 0

    def write(self, fd: int, data: bytes | memoryview, offset: int) -> int:
        self.written_bytes += len(data)
        return super().write(fd, data, offset)


class Host:
    """The program of one process: it feeds its node as many inputs as it is told."""

    def __init__(
        self, subject: Subject, me: NodeId, folder: Path, peers: dict[NodeId, Address]
    ) -> None:
        self.subject = subject
        self.disk = CountingDisk()
        self.doubtful = 0
        self.node = Node(
            subject.build(me),
            directory=folder / me,
            cluster=CLUSTER,
            peers=peers,
            listen=peers[me],
            hosts=HOSTS,
            disk=self.disk,
            on_output=self.on_output,
            on_stop=lambda error: os._exit(1),
        )

    def on_output(self, role: NodeId, output: Output) -> None:
        self.doubtful += isinstance(output, Rejected | Unconfirmed)

    async def serve(self, pipe: Connection) -> None:
        await self.node.start()
        while True:
            count, is_killed = await asyncio.to_thread(pipe.recv)
            await self.feed(count)
            if is_killed:  # with inputs in flight
                await asyncio.sleep(0.001)
                os.kill(os.getpid(), signal.SIGKILL)
            while self.subject.backlog(self.node.actor):
                await asyncio.sleep(POLL_S)
            pipe.send(self.status())

    async def feed(self, count: int) -> None:
        node = self.node
        if self.subject.input is None:  # the inputs of a detector are the messages of its peers
            goal = node.transport.counts["messages received"] + count
            while node.transport.counts["messages received"] < goal:
                await asyncio.sleep(POLL_S)
            return
        while count:
            await asyncio.sleep(POLL_S)
            for _ in range(min(count, BACKLOG_MAX - self.subject.backlog(node.actor))):
                role, message = self.subject.input(node.actor.me, count)
                node.submit("user", message, role)
                count -= 1

    def status(self) -> Status:
        actor = self.node.actor
        return Status(
            self.subject.counts(actor),
            self.subject.summary(actor),
            self.doubtful,
            self.node.transport.counts["messages received"],
            self.disk.written_bytes,
            psutil.Process().memory_info().rss,
        )


class Deployment:
    """Three processes, and the number of inputs that have taken effect on them."""

    def __init__(self, subject: Subject, folder: Path) -> None:
        self.subject = subject
        self.folder = folder
        self.peers = free_addresses(*NODES)
        self.processes: dict[NodeId, Any] = {}
        self.pipes: dict[NodeId, Connection] = {}
        self.statuses: list[Status] = []

    def start(self, *names: NodeId) -> None:
        for name in names:
            self.pipes[name], theirs = multiprocessing.Pipe()
            process = multiprocessing.get_context("fork").Process(
                target=self.host, args=(name, theirs)
            )
            process.start()
            self.processes[name] = process
            theirs.close()

    def host(self, name: NodeId, pipe: Connection) -> None:
        for ours in self.pipes.values():  # so that this process ends with its parent
            ours.close()
        run(Host(self.subject, name, self.folder, self.peers).serve(pipe))

    def kill_all(self) -> None:
        for process in self.processes.values():
            process.kill()
        for process in self.processes.values():
            process.join()

    def exchange(self, count: int, victim: NodeId | None = None) -> None:
        """Let each node take `count` inputs. The victim is killed halfway, and restarted."""
        limit_s = HANG_S + count / 20
        for name, pipe in self.pipes.items():
            pipe.send((count // 2, True) if name == victim else (count, False))
        if victim is not None:
            self.processes[victim].join(limit_s)
            assert self.processes[victim].exitcode == -signal.SIGKILL
            self.start(victim)
            self.pipes[victim].send((count - count // 2, False))
        assert all(pipe.poll(limit_s) for pipe in self.pipes.values()), "a node makes no progress"
        self.statuses = [pipe.recv() for pipe in self.pipes.values()]

    def agrees(self) -> bool:
        self.exchange(0)
        return all(status.summary == self.statuses[0].summary for status in self.statuses)

    @property
    def applied(self) -> int:
        highest: Counter[str] = Counter()
        for status in self.statuses:
            highest |= Counter(status.counts)
        return highest.total()

    def phase(self, inputs: int, victim: NodeId | None = None) -> dict[str, float]:
        """Feed the nodes, verify the result, and return the figures of n1."""
        count = -(-inputs // len(NODES))
        inputs = count * len(NODES)
        before, applied = self.statuses[0], self.applied
        self.exchange(count, victim)
        wait_until(self.agrees)
        after = self.statuses[0]
        if self.subject.input is None:
            inputs = after.received - before.received
        else:
            excused = sum(status.doubtful for status in self.statuses)
            if victim is not None:  # what it had in flight, or had reported before its end
                excused += count // 2
            missing = applied + inputs - self.applied
            assert 0 <= missing <= excused, f"{missing} of {inputs} inputs are missing"
        return {
            "written_bytes": round((after.written_bytes - before.written_bytes) / inputs),
            "memory_mb": round(after.memory_bytes / 1e6, 1),
        }


def check(name: str, inputs: int) -> None:
    tenth = inputs // 10
    with tempfile.TemporaryDirectory() as folder:
        nodes = Deployment(SUBJECTS[name], Path(folder))
        try:
            nodes.start(*NODES)
            wait_until(nodes.agrees)
            nodes.phase(tenth)
            start = nodes.phase(tenth)
            nodes.phase(tenth, VICTIM)
            nodes.phase(6 * tenth)
            end = nodes.phase(tenth)
            kept = nodes.applied if nodes.subject.is_durable else 0
            nodes.kill_all()
            nodes.start(*NODES)
            wait_until(nodes.agrees)
            assert nodes.applied == kept, f"{nodes.applied} inputs after the restart, not {kept}"
            nodes.phase(min(tenth, 300))
        finally:
            nodes.kill_all()
    print(f"{name}: from {start} to {end}", flush=True)
    if inputs >= JUDGED_INPUTS:
        assert end["memory_mb"] < start["memory_mb"] + 5, "memory grows"
        if SUBJECTS[name].is_durable:  # a group writes for view changes, which depend on the load
            assert end["written_bytes"] < 2 * start["written_bytes"] + 10, "writes grow"


def main(inputs: str = "100000", *names: str) -> None:
    logging.basicConfig(level=logging.ERROR)
    heartbeat.BEAT_MS = failure_detector.REST_MS = (1, 1)  # half an hour of messages in a minute
    for name in names or SUBJECTS:
        check(name, int(inputs))


if __name__ == "__main__":
    main(*sys.argv[1:])
