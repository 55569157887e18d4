"""One worker of a scenario, as a real process with threads and a fenced SQL database.

Its arguments are a folder with the file `setup.json`, its name, and its `Worker` as JSON.
"""

import contextlib
import itertools
import json
import logging
import os
import random
import signal
import sqlite3
import sys
import threading
import time
from pathlib import Path
from typing import Any
from urllib.parse import urlsplit

import msgspec
lazy import psycopg
lazy import pymysql

import quorate
from support.system.promises.calls import (
    GRACE_S,
    TICK_S,
    TURN_TICKS,
    CallNotes,
    define_job,
    lock_in,
    nested_mode,
)
from support.system.promises.journal import LogReports
from support.system.promises.scenario import Scenario, Worker
from support.waiting import HANG_S


class Setup(msgspec.Struct):
    """What all workers of a scenario are told. `database` is a URL, or the file of SQLite."""

    scenario: Scenario
    store: str
    database: str


def connect(database: str) -> Any:
    """Open a connection that begins a transaction with its first statement."""
    url = urlsplit(database)
    if not url.scheme:
        return sqlite3.connect(database, timeout=HANG_S)
    if url.scheme == "postgresql":
        return psycopg.connect(database)
    return pymysql.connect(
        host=url.hostname, port=url.port, user=url.username, database=url.path[1:]
    )


def write(database: str, lock: Any, id: str, *, lasts_s: float = 0.0) -> bool:
    """Add a row in a fenced transaction. Returns whether the commit has succeeded."""
    # Each driver has its own errors for a transaction that a successor's fence has ended.
    with contextlib.suppress(Exception), contextlib.closing(connect(database)) as connection:
        quorate.fence(connection, lock)
        connection.cursor().execute(f"INSERT INTO written (writer) VALUES ('{id}')")
        time.sleep(lasts_s)
        connection.commit()
        return True
    return False


class _Program:
    def __init__(self, folder: Path, name: str, worker: Worker) -> None:
        setup = msgspec.json.decode((folder / "setup.json").read_bytes(), type=Setup)
        self._scenario = setup.scenario
        self._database = setup.database
        self._client = quorate.Client(setup.store, timeout=HANG_S)
        self._folder = folder
        self._name = name
        self._worker = worker
        self._notes = os.open(folder / "notes", os.O_WRONLY | os.O_APPEND)

    def _note(self, *fields: object) -> None:
        os.write(self._notes, json.dumps(fields).encode() + b"\n")

    def serve(self) -> None:
        logging.basicConfig(level=logging.INFO, format="%(asctime)s %(message)s")
        logging.getLogger().addHandler(LogReports(self._note))
        if self._scenario.kind == "lock":
            signal.signal(signal.SIGTERM, lambda *_: sys.exit())
            self._take_turns()

        def function(run):
            self._call(CallNotes(self._note, self._name, run))

        def companion():
            self._note("accompany", self._name)

        define_job(self._client, self._scenario, self._worker, function, self._on_failure)
        if self._scenario.kind == "scheduled":
            self._client.singleton(f"companion-{self._name}")(companion)
        _in_thread(self._keep_noting_health)
        self._client.run(grace=10 * GRACE_S)

    def _keep_noting_health(self) -> None:
        while True:
            problems = self._client.health().problems
            self._note("health", self._name, [problem.subject for problem in problems])
            time.sleep(TICK_S)

    def _take_turns(self) -> None:
        while True:
            with (
                contextlib.suppress(quorate.ServiceError),
                lock_in(self._client, self._worker.mode) as lock,
            ):
                call = CallNotes(self._note, self._name, lock, self._worker.mode)
                time.sleep(TICK_S)  # so that a writer can queue behind this hold
                self._nest(call)
                self._work(call, TURN_TICKS)

    def _call(self, call: CallNotes) -> None:
        if self._worker.is_broken:
            raise call.error(self._scenario.oddity)
        self._nest(call)
        ticks = TURN_TICKS if self._scenario.kind == "scheduled" else None
        match self._scenario.behaviour:
            case "returns":
                _in_thread(self._observe, call)
            case "leaves a task":
                _in_thread(self._work, call, None)
            case "raises sometimes" if not (self._folder / "calm").exists():
                self._work(call, random.choice((0, 1, 5)))
                raise call.error(self._scenario.oddity)
            case "raises in shard 0" if call.shard == 0:
                raise call.error(self._scenario.oddity)
            case "raises while it stops":
                self._work(call, ticks)
                if call.run.interrupted:
                    raise call.error(self._scenario.oddity)
            case "hangs once" if self._worker.may_hang and self._is_first():
                self._note("hang", call.id)
                while True:
                    call.holds()
                    self._write(call)
            case _:
                self._work(call, ticks)

    def _is_first(self) -> bool:
        with contextlib.suppress(FileExistsError):
            (self._folder / "has hung").touch(exist_ok=False)
            return True
        return False

    def _work(self, call: CallNotes, ticks: int | None) -> None:
        # The write comes first, so that a call whose fence waits forever does not count as working.
        for _ in itertools.islice(itertools.count(), ticks):
            if not call.goes_on(is_work=self._write(call)):
                return

    def _write(self, call: CallNotes) -> bool:
        """Spend a tick in a transaction, so that a freeze finds it open.

        SQLite has one writer at a time, so there, the tick follows the transaction.
        """
        inside_s = TICK_S if "://" in self._database else 0.0
        is_written = write(self._database, call.run, call.id, lasts_s=inside_s)
        time.sleep(TICK_S - inside_s if is_written else TICK_S)
        return is_written

    def _observe(self, call: CallNotes) -> None:
        while call.holds():
            time.sleep(TICK_S)

    def _on_failure(self, run: Any, error: BaseException) -> None:
        self._note("report", "on_failure", type(error).__name__)
        if self._scenario.nesting == "in on_failure":
            self._ask(run, "any", "exclusive")

    def _nest(self, call: CallNotes) -> None:
        if inner := nested_mode(self._scenario, call.mode):
            self._ask(call.run, call.mode, inner)

    def _ask(self, run: Any, outer: str, inner: str) -> None:
        """Ask for the lock again. If that hangs, the caller makes no progress."""
        try:
            with lock_in(self._client, inner):
                outcome = "acquired"
        except quorate.UsageError:
            outcome = "rejected"
        if run.held:
            self._note("answer", outer, inner, outcome)


def _in_thread(function: Any, *arguments: object) -> None:
    threading.Thread(target=function, args=arguments, daemon=True).start()


if __name__ == "__main__":
    _Program(Path(sys.argv[1]), sys.argv[2], msgspec.json.decode(sys.argv[3], type=Worker)).serve()
