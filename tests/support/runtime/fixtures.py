"""A small durable actor, addresses, and disks that fail on demand."""

import errno
import os

from quorate.kernel import Actor, Context, Lazy, Map, Message, NodeId, Output, Receive, Stable
from quorate.runtime import Address, Cluster
from quorate.runtime.disk import Disk
from support.servers.ports import HOST, free_port

CLUSTER = Cluster("test", b"a secret that only the tests have")


class Put(Message, frozen=True):
    key: int
    value: bytes


class Drop(Message, frozen=True):
    key: int


class Glance(Message, frozen=True):
    """A change that need not be synced."""


class Ask(Message, frozen=True):
    """Asks the actor to send a Put to another node."""

    to: NodeId
    key: int


class Stored(Message, frozen=True):
    key: int


class Saved(Output, frozen=True):
    key: int
    count: int


class Confirmed(Output, frozen=True):
    by: NodeId
    key: int


class Box(Actor):
    """Stores entries durably and confirms them. Counts glances without syncing them."""

    entries: Stable[Map[int, bytes]] = Map()
    count: Stable[int] = 0
    glances: Lazy[int] = 0

    def on_put(self, ctx: Context, src: NodeId, m: Put) -> None:
        self.entries = self.entries.put(m.key, m.value)
        self.count += 1
        ctx.output(Saved(m.key, self.count))
        if src != "user":
            ctx.send(src, Stored(m.key))

    def on_drop(self, ctx: Context, src: NodeId, m: Drop) -> None:
        self.entries = self.entries.drop((m.key,))
        self.count += 1

    def on_glance(self, ctx: Context, src: NodeId, m: Glance) -> None:
        self.glances += 1

    def on_ask(self, ctx: Context, src: NodeId, m: Ask) -> None:
        ctx.send(m.to, Put(m.key, b"asked"))

    def on_stored(self, ctx: Context, src: NodeId, m: Stored) -> None:
        ctx.output(Confirmed(src, m.key))


def after(box: Box, *messages: Message) -> Box:
    """The box after it has received `messages` from its user."""
    for message in messages:
        box, _ = box.step(Receive("user", message))
    return box


def free_addresses(*names: NodeId) -> dict[NodeId, Address]:
    """A free loopback port for each name."""
    return {name: (HOST, free_port(1)) for name in names}


class FakeDisk(Disk):
    """Counts syncs without doing them, and fails on demand."""

    def __init__(self) -> None:
        self.syncs = 0
        self.fail_sync = self.fail_write = self.fail_allocate = False
        self.no_room = errno.ENOSPC
        self.short = 0  # the most bytes that a write accepts; 0 is no limit

    def allocate(self, fd: int, offset: int, length: int) -> None:
        if self.fail_allocate:
            raise OSError(self.no_room, os.strerror(self.no_room))
        super().allocate(fd, offset, length)

    def write(self, fd: int, data: bytes | memoryview, offset: int) -> int:
        if self.fail_write:
            raise OSError(self.no_room, os.strerror(self.no_room))
        return super().write(fd, data[: self.short] if self.short else data, offset)

    def sync(self, fd: int) -> None:
        if self.fail_sync:
            raise OSError(errno.EIO, os.strerror(errno.EIO))
        self.syncs += 1

    def sync_directory(self, path: object) -> None:
        self.syncs += 1
