"""An embedded cluster on loopback, whose hosts are played by the clients of one process."""

import asyncio
import contextlib
import os
from pathlib import Path
from typing import Self
from unittest import mock

import psutil

from campaigns.counting import server_of
from quorate import Client, RequestFailed
from quorate.admin.setup.bootstrap import StoreCreation
from quorate.admin.setup.cluster_init import init_embedded
from quorate.store.config.embedded import node_name
from quorate.store.config.location import resolve
from quorate.store.transports.kinds import find_target
from support.servers.ports import free_port
from support.servers.process import is_alive
from support.waiting import HANG_S, wait_until


def replica_processes(directory: Path) -> list[psutil.Process]:
    """Return the supervisors and replicas whose folders are in this directory."""
    return [
        process
        for process in psutil.process_iter(["cmdline"])
        if (command := process.info["cmdline"] or [""])[-1] == "embedded"
        and Path(command[-2]).is_relative_to(directory)
    ]


def kill_replicas(directory: Path) -> None:
    """Kill the replicas in a directory together with their supervisors."""
    processes = replica_processes(directory)
    for action in (psutil.Process.suspend, psutil.Process.kill):
        for process in processes:
            with contextlib.suppress(psutil.NoSuchProcess):
                action(process)
    wait_until(lambda: not any(is_alive(process.pid) for process in processes))


def bootstrap(string: str) -> None:
    """Create the store, once programs have started all replicas."""
    asyncio.run(StoreCreation(find_target(string)).run(HANG_S, lambda _reason: None))


def error_with(client: Client, *parts: str) -> str:
    """Wait until a read fails with a message that has all these parts. No read may succeed."""
    messages = [""]

    def has_parts() -> bool:
        try:
            client.get("colour", timeout=0.5)
        except RequestFailed as error:
            messages[0] = str(error)
            print(error)
            return all(part in messages[0] for part in parts)
        raise AssertionError("the read has succeeded")

    wait_until(has_parts)
    return messages[0]


class EmbeddedHosts:
    """Creates clients that each start the replica of one host. Use it in a `with` block.

    Attributes:
        state: The directory with the data of all hosts.
        endpoints: The addresses of four possible hosts.
        string: The connection string, once `init` has been called.
    """

    def __init__(self, state: Path) -> None:
        port = free_port(4)
        self.state = state
        self.endpoints = [f"127.0.0.1:{port + index}" for index in range(4)]
        self.string = ""
        self._clients: list[Client] = []
        self._environment = mock.patch.dict(os.environ)

    def __enter__(self) -> Self:
        self._environment.start()
        return self

    def __exit__(self, *_: object) -> None:
        self.stop()
        self._environment.stop()

    def init(self, count: int) -> str:
        """Create a connection string for the first hosts, with a new secret."""
        self.string = init_embedded(
            self.endpoints[:count], name="shop", directory=self.state
        ).reveal()
        return self.string

    def client(self, index: int, string: str = "") -> Client:
        """Create a client on one host."""
        with mock.patch.dict(os.environ, QUORATE_NODE=self.endpoints[index]):
            self._clients.append(Client(string or self.string, timeout=HANG_S))
        return self._clients[-1]

    def start(self, count: int) -> list[Client]:
        """Create a cluster with its store, and return a client on each host."""
        self.init(count)
        clients = [self.client(index) for index in range(count)]
        bootstrap(self.string)
        return clients

    def folder(self, index: int) -> Path:
        """Return the folder of one host's replica."""
        return self.state / resolve(self.string).cluster / node_name(self.endpoints[index])

    def pid(self, index: int) -> int:
        """Return the process of one host's replica; 0 if there is none."""
        return server_of(self.folder(index))

    def stop(self) -> None:
        """Close all clients, and kill all replicas."""
        while self._clients:
            self._clients.pop().close()
        kill_replicas(self.state)
