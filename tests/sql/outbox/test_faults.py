"""The outbox on real databases, with slow senders, and relays that are killed and paused."""

import itertools
import os
import random
import signal
import subprocess
import sys
import threading
import time
import uuid
from collections.abc import Iterator, Sequence
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, closing, contextmanager
from datetime import UTC, datetime
from pathlib import Path
from typing import Any

import psutil
import pytest

from quorate.sql import Outbox, create_inbox, create_outbox
from quorate.sql.connection import adapt
from quorate.sql.outbox.schema import _SERIAL, now_ms
from support.servers.drivers import DRIVERS
from support.servers.process import ProcessFault
from support.sql.outbox import faulty_relay
from support.sql.outbox.faulty_relay import Step, connect, execute, fetch
from support.sql.outbox.promises import (
    MUTANTS,
    REPEATING,
    Call,
    Promise,
    broken_promises,
    broken_schedules,
)
from support.system.patches import patched
from support.waiting import HANG_S, wait_until

pytestmark = pytest.mark.external

Fault = tuple[ProcessFault, Step]
KEYS = ("a", "A", "b", "c", "d")
SENDERS = 3
INTERVAL_MS = 500
BACKLOG_MAX = 100
"""Senders wait at this backlog. On a busy machine, they would otherwise outrun the relays."""
SHORT: list[Fault] = [
    (ProcessFault.KILL, Step.AFTER_EFFECT),
    (ProcessFault.PAUSE, Step.BEFORE_EFFECT),
]
IN_TRANSACTION: Fault = ProcessFault.PAUSE, Step.BEHIND_FENCE
ALL: list[Fault] = list(itertools.product((ProcessFault.KILL, ProcessFault.PAUSE), list(Step)[1:]))


class Trial:
    """Senders in threads, and a succession of relays, each of which suffers a fault."""

    def __init__(self, endpoint: str, url: str, mutant: str = "") -> None:
        self._endpoint = endpoint
        self._url = url
        self._mutant = mutant
        self._outbox = Outbox(uuid.uuid4().hex)
        self._latest: dict[str, int] = {}
        self._delayed: dict[str, int] = {}

    def run(self, faults: Sequence[Fault]) -> set[Promise]:
        with closing(connect(self._url)) as database, ExitStack() as relays:
            prepare(database)
            repeat = {"repeat": INTERVAL_MS / 1000, "catch_up": 1000, "name": "tick"}
            self._outbox.send(database, {}, key=REPEATING, **repeat)
            database.commit()
            paused = None
            with self._sending():
                for fault in faults:
                    relay = relays.enter_context(self._relay(*fault))
                    wait_until(lambda relay=relay: is_paused_or_ended(relay))
                    finish(paused)  # only now, when its successor has been at work
                    paused = relay
            relays.enter_context(self._relay(ProcessFault.KILL, Step.NEVER))
            ticks = f"SELECT 1 FROM calls WHERE name = '{REPEATING}' AND scheduled > {now_ms()}"
            wait_until(lambda: committed_rows(database, ticks))
            assert self._outbox.cancel(database, "tick")
            database.commit()
            left = "SELECT id FROM quorate_outbox UNION SELECT id FROM quorate_outbox_scheduled"
            wait_until(lambda: not committed_rows(database, left))
            finish(paused)
            sent = committed_rows(database, "SELECT id, name FROM sent ORDER BY number")
            effects = committed_rows(database, "SELECT id FROM effects ORDER BY number")
            query = "SELECT id, name, scheduled, called FROM calls ORDER BY number"
            calls = [Call(*row) for row in committed_rows(database, query)]
        print(
            f"{len(faults)} faults, {len(sent)} messages, {len(effects)} effects, "
            f"{len(self._delayed)} delayed, {len(calls)} calls for scheduled messages"
        )
        assert len(sent) > len(KEYS)
        assert self._delayed
        broken = broken_promises(sent, [id for (id,) in effects])
        return broken | broken_schedules(self._delayed, INTERVAL_MS, calls)

    @contextmanager
    def _relay(self, fault: ProcessFault, step: Step) -> Iterator[subprocess.Popen[bytes]]:
        arguments = [self._endpoint, self._outbox.name, self._url, fault, step, self._mutant]
        command = [sys.executable, "-m", faulty_relay.__name__, *arguments]
        environment = {**os.environ, "PYTHONPATH": str(Path(__file__).parents[2])}
        with subprocess.Popen(command, env=environment) as process:
            try:
                yield process
            finally:
                process.kill()

    @contextmanager
    def _sending(self) -> Iterator[None]:
        stop = threading.Event()
        with ThreadPoolExecutor(SENDERS) as pool:
            senders = [pool.submit(self._send, random.Random(n), stop) for n in range(SENDERS)]
            try:
                yield
            finally:
                stop.set()
        for sender in senders:
            sender.result()

    def _send(self, draw: random.Random, stop: threading.Event) -> None:
        with closing(connect(self._url)) as database:
            while not stop.wait(0.03):
                [(backlog,)] = fetch(database, "SELECT count(*) FROM quorate_outbox")
                database.rollback()
                if backlog > BACKLOG_MAX:
                    stop.wait(0.2)
                    continue
                if draw.random() < 0.2:
                    self._send_for_later(draw, database)
                key = draw.choice(KEYS)
                ids = [self._outbox.send(database, {}, key=key) for _ in range(draw.randint(1, 2))]
                if draw.random() < 0.15:
                    time.sleep(draw.uniform(0, 0.3))
                if draw.random() < 0.1:
                    database.rollback()
                    continue
                # This lock puts the rows of `sent` in the order of the commits. It is taken last,
                # so that it does not do the work of the outbox's own.
                execute(database, "UPDATE turn SET count = count + 1")
                for id in ids:
                    execute(database, "INSERT INTO sent (id, name) VALUES (?, ?)", id, key)
                database.commit()

    def _send_for_later(self, draw: random.Random, database: Any) -> None:
        time_ms = now_ms() + draw.randint(300, 1000)
        # Order is promised only for messages that are committed before their times, which a busy
        # machine may prevent. Each sender has a key, and its times increase, so that cannot matter.
        key = f"later-{threading.get_ident()}"
        time_ms = self._latest[key] = max(time_ms, self._latest.get(key, 0) + 1)
        at = datetime.fromtimestamp(time_ms / 1000, UTC)
        id = self._outbox.send(database, {}, key=key, at=at)
        if draw.random() < 0.1:
            database.rollback()
        else:
            database.commit()
            self._delayed[id] = time_ms


def prepare(database: Any) -> None:
    create_outbox(database)
    create_inbox(database)
    serial = _SERIAL[adapt(database).dialect]
    execute(database, f"CREATE TABLE sent (number {serial}, id TEXT, name TEXT)")
    execute(database, f"CREATE TABLE effects (number {serial}, id TEXT)")
    times = "scheduled BIGINT, called BIGINT"
    execute(database, f"CREATE TABLE calls (number {serial}, id TEXT, name TEXT, {times})")
    execute(database, "CREATE TABLE turn (count INTEGER)")
    execute(database, "INSERT INTO turn VALUES (0)")
    database.commit()


def committed_rows(database: Any, query: str) -> list[Any]:
    database.rollback()  # for a new snapshot
    return fetch(database, query)


def is_paused_or_ended(process: subprocess.Popen[bytes]) -> bool:
    return psutil.Process(process.pid).status() in (psutil.STATUS_STOPPED, psutil.STATUS_ZOMBIE)


def finish(relay: subprocess.Popen[bytes] | None) -> None:
    """Let a paused relay go on until it notices that it is a former one."""
    if relay is not None:
        relay.send_signal(signal.SIGCONT)
        assert relay.wait(HANG_S) in (0, -signal.SIGKILL)


@pytest.mark.parametrize(
    ("driver", "faults"),
    [
        pytest.param("psycopg", [*SHORT, IN_TRANSACTION], id="postgres"),
        pytest.param("pymysql", [SHORT[0], IN_TRANSACTION], id="mariadb"),
        pytest.param("psycopg", 4 * ALL, id="postgres-long", marks=pytest.mark.nightly),
        pytest.param("pymysql", 4 * ALL, id="mariadb-long", marks=pytest.mark.nightly),
        pytest.param("pymysql-mysql", 4 * ALL, id="mysql-long", marks=pytest.mark.nightly),
        # In SQLite, a process that is paused in a transaction stops all writers.
        pytest.param(
            "sqlite3",
            2 * [fault for fault in ALL if fault != IN_TRANSACTION],
            id="sqlite-long",
            marks=pytest.mark.nightly,
        ),
    ],
)
def test_each_committed_message_has_its_effect_once_and_in_order(
    driver: str, faults: list[Fault], endpoints: str, request: pytest.FixtureRequest
) -> None:
    assert Trial(endpoints, DRIVERS[driver].new_database(request)).run(faults) == set()


@pytest.mark.nightly
@pytest.mark.parametrize("name", MUTANTS)
def test_the_trial_detects_a_missing_guard(
    name: str, endpoints: str, request: pytest.FixtureRequest
) -> None:
    def trial() -> set[Promise]:
        url = request.getfixturevalue("postgres_server").create_database().url()
        return Trial(endpoints, url, name).run(2 * SHORT)

    with patched(MUTANTS[name].patch):
        assert any(MUTANTS[name].breaks in trial() for _ in range(5))
