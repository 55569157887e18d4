"""A relay and its receiver, in a process that kills or pauses itself at one step of its work.

Usage: python -m support.sql.outbox.faulty_relay ENDPOINT NAME URL SIGNAL STEP MUTANT
"""

import contextlib
import enum
import os
import random
import signal
import sqlite3
import sys
import threading
import time
from functools import partial
from typing import Any
from unittest import mock
from urllib.parse import urlsplit

from quorate import Client
from quorate.sql import Outbox, OutboxMessage, record_once
from quorate.sql.connection import adapt
from quorate.sql.outbox.relay import Relay
from support.servers.process import ProcessFault
from support.sql.outbox.promises import MUTANTS
from support.system.patches import patched

TTL_S = 1.0
CONCURRENCY = 4
FAILURE_SHARE = 0.1
DELIVERIES_BEFORE_FAULT = 20


class Step(enum.StrEnum):
    """Where the fault strikes."""

    NEVER = "never"
    BEFORE_EFFECT = "before-effect"
    AFTER_EFFECT = "after-effect"
    BEHIND_FENCE = "behind-fence"


def connect(url: str) -> Any:
    """A blocking connection that begins transactions by itself."""
    parts = urlsplit(url)
    if parts.scheme == "sqlite":
        return sqlite3.connect(url.removeprefix("sqlite:///"), timeout=120)
    if parts.scheme == "postgresql":
        import psycopg

        return psycopg.connect(url)
    import pymysql

    address = {"host": parts.hostname, "port": parts.port, "user": parts.username}
    return pymysql.connect(**address, database=parts.path[1:], ssl_disabled=True)


def execute(connection: Any, statement: str, *parameters: object) -> None:
    sql = adapt(connection)
    sql.run(sql.execute(statement, *parameters))


def fetch(connection: Any, query: str, *parameters: object) -> list[Any]:
    sql = adapt(connection)
    return sql.run(sql.fetch(query, *parameters))


class Receiver:
    """Records an effect for each message, fails at random, and suffers one fault."""

    def __init__(self, url: str, fault: ProcessFault, step: Step) -> None:
        self._url = url
        self._fault = fault
        self._step = step
        self._local = threading.local()
        # No fault strikes in a transaction of the receiver, whose locks have no timeout; nor in
        # one of the relay in SQLite, where a paused writer stops all others.
        self.writing = threading.Lock()
        self.relaying = threading.Lock() if url.startswith("sqlite") else contextlib.nullcontext()
        self._deliveries = 0
        self.has_struck = False

    def receive(self, message: OutboxMessage) -> None:
        self._deliveries += 1
        self.reach(Step.BEFORE_EFFECT)
        if random.random() < FAILURE_SHARE:
            raise ConnectionError("the receiver is busy")
        called = time.time()
        connection = vars(self._local).pop("connection", None) or connect(self._url)
        with self.relaying, self.writing:
            if message.scheduled is not None:
                times = (round(message.scheduled.timestamp() * 1000), int(called * 1000))
                insert = "INSERT INTO calls (id, name, scheduled, called) VALUES (?, ?, ?, ?)"
                execute(connection, insert, message.id, message.key, *times)
            elif record_once(connection, message.id):
                execute(connection, "INSERT INTO effects (id) VALUES (?)", message.id)
            connection.commit()
        self._local.connection = connection
        self.reach(Step.AFTER_EFFECT)

    def reach(self, step: Step) -> None:
        if step is not self._step or self._deliveries < DELIVERIES_BEFORE_FAULT:
            return
        is_relay = step is Step.BEHIND_FENCE
        with contextlib.nullcontext() if is_relay else self.relaying, self.writing:
            if not self.has_struck:
                self.has_struck = True
                signal.raise_signal(self._fault.signal)


def main(endpoint: str, name: str, url: str, fault: str, step: str, mutant: str) -> None:
    receiver = Receiver(url, ProcessFault(fault), Step(step))
    record, work, iterate = Relay._record, Relay._work, Relay._iterate

    async def record_after_fault(*arguments: Any) -> None:
        receiver.reach(Step.BEHIND_FENCE)
        await record(*arguments)

    async def iterate_exclusively(*arguments: Any) -> bool:
        with receiver.relaying:
            return await iterate(*arguments)

    async def work_then_exit(relay: Relay) -> None:
        try:
            await work(relay)
        finally:
            if receiver.has_struck:  # it has done all that a former relay does after a pause
                os._exit(0)

    with (
        mock.patch.multiple(
            Relay, _record=record_after_fault, _work=work_then_exit, _iterate=iterate_exclusively
        ),
        patched(MUTANTS[mutant].patch) if mutant else contextlib.nullcontext(),
        Client([endpoint]) as client,
    ):
        options = {"attempts": 1000, "backoff": 0.05, "poll": 0.02, "ttl": TTL_S}
        Outbox(name).relay(client, partial(connect, url), concurrency=CONCURRENCY, **options)(
            receiver.receive
        )
        client.run()


if __name__ == "__main__":
    main(*sys.argv[1:])
