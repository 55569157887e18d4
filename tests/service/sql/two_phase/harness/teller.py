"""A process of the bank's application, and the handle by which the harness steers it."""

from __future__ import annotations

import contextlib
import enum
import logging
import multiprocessing
import os
import queue
import random
import secrets
import signal
import threading
import time
from collections.abc import Callable, Collection
from dataclasses import dataclass
from multiprocessing.connection import Connection
from typing import Any, NamedTuple

from sqlalchemy import create_engine, text
from sqlalchemy.orm import Session

import quorate
import quorate.sql
from service.sql.two_phase.harness.bank import ACCOUNTS, Told
from service.sql.two_phase.harness.steps import Step, Tracer
from waiting import HANG_S

UPDATE = text("UPDATE accounts SET balance = balance + :change WHERE id = :account")
RECORD = text("INSERT INTO journal VALUES (:transfer)")

# Tellers are killed by the dozen, and importing takes most of the time that one needs to start.
PROCESSES = multiprocessing.get_context("forkserver")
PROCESSES.set_forkserver_preload(
    [
        "psycopg",
        "pymysql",
        "quorate.service.sql.two_phase.coordinator",
        "sqlalchemy.dialects.mysql",
        "sqlalchemy.dialects.postgresql",
        "sqlalchemy.orm",
    ]
)


class Method(enum.StrEnum):
    """How a teller commits."""

    QUORATE = "quorate"
    TWOPHASE = "twophase"


@dataclass(frozen=True)
class Settings:
    """How the tellers work. Durations are those of `Coordinator`, and short by default.

    Attributes:
        store_timeout: The timeout of the store's client.
        mutate: Is called first in each process, to remove a guard.
    """

    method: Method = Method.QUORATE
    idle_timeout: float = 2.0
    recovery_delay: float = 0.3
    retention: float = 3600.0
    store_timeout: float = 1.0
    mutate: Callable[[], None] | None = None


class Addresses(NamedTuple):
    """Where a teller finds the store and the databases."""

    store: list[str]
    postgres: str
    mariadb: str


class Answer(NamedTuple):
    """What the caller of a transfer was told, with the id of a transaction in doubt."""

    transfer: str
    told: Told
    transaction: str | None = None


class Teller:
    """Starts a process, which passes the answer to each of its transfers to `record`."""

    def __init__(
        self,
        addresses: Addresses,
        settings: Settings,
        record: Callable[[Answer], None],
        *,
        recover: bool,
        hold: Collection[Step] = (),
    ) -> None:
        self._pipe, other_end = PROCESSES.Pipe()
        arguments = (other_end, addresses, settings, recover, hold)
        self._process = PROCESSES.Process(target=_serve, args=arguments, daemon=True)
        self._process.start()
        other_end.close()
        self._answers: queue.Queue[Answer] = queue.Queue()
        self._reached = {step: threading.Event() for step in Step}
        self._reader = threading.Thread(target=self._read, args=(record,), daemon=True)
        self._reader.start()

    def begin(self, account: int) -> None:
        """Begin one transfer."""
        self._pipe.send((_Program.transfer, account))

    def work(self, seed: int) -> None:
        """Make transfers until the process is killed."""
        self._pipe.send((_Program.work, seed))

    def answer(self) -> Told:
        """Wait for the next answer."""
        return self._answers.get(timeout=HANG_S).told

    def hold(self, step: Step) -> None:
        """Make each thread that comes to a step wait there until `release`."""
        self._reached[step].clear()
        self._pipe.send((_Program.hold, step))

    def wait_at(self, step: Step) -> None:
        """Wait until a thread is held at a step."""
        assert self._reached[step].wait(HANG_S), f"the teller did not get to: {step}"

    def has_reached(self, step: Step) -> bool:
        """Whether a thread is held at a step."""
        return self._reached[step].is_set()

    def has_answer(self) -> bool:
        """Whether `answer` would return at once."""
        return not self._answers.empty()

    def release(self, step: Step) -> None:
        """Let threads pass a step."""
        self._pipe.send((_Program.release, step))

    def pause(self) -> None:
        """Freeze the process. Its connections stay open."""
        os.kill(self._process.pid, signal.SIGSTOP)

    def resume(self) -> None:
        """Let a paused process continue."""
        os.kill(self._process.pid, signal.SIGCONT)

    def kill(self) -> None:
        """Kill the process, and record the last answers that it has sent."""
        if not self._pipe.closed:
            self._process.kill()
            self._process.join()
            self._process.close()
            self._reader.join()
            self._pipe.close()

    def _read(self, record: Callable[[Answer], None]) -> None:
        with contextlib.suppress(EOFError, OSError):
            while True:
                message = self._pipe.recv()
                if isinstance(message, Step):
                    self._reached[message].set()
                else:
                    record(message)
                    self._answers.put(message)


class _Program:
    """The inside of a teller's process."""

    def __init__(self, pipe: Connection, addresses: Addresses, settings: Settings) -> None:
        self._pipe = pipe
        self._addresses = addresses
        self._settings = settings
        self._sending = threading.Lock()
        self._holds: dict[Step, threading.Event] = {}
        self._tracer = Tracer(self._reach)
        self._engines = {
            "postgres": create_engine(addresses.postgres),
            "mariadb": create_engine(addresses.mariadb),
        }

    def start(self, *, recover: bool) -> None:
        settings = self._settings
        if settings.method is Method.TWOPHASE:
            self._tracer.trace_sqlalchemy()
            return
        if settings.mutate:
            settings.mutate()
        self._tracer.trace_coordinator()
        self._coordinator = quorate.sql.Coordinator(
            quorate.Client(self._addresses.store, timeout=settings.store_timeout),
            self._engines,
            idle_timeout=settings.idle_timeout,
            recovery_delay=settings.recovery_delay,
            retention=settings.retention,
            recover=recover,
        )

    def hold(self, step: Step) -> None:
        self._holds[step] = threading.Event()

    def release(self, step: Step) -> None:
        self._holds.pop(step).set()

    def transfer(self, account: int) -> None:
        threading.Thread(target=self._transfer, args=(account,), daemon=True).start()

    def work(self, seed: int) -> None:
        threading.Thread(target=self._work, args=(random.Random(seed),), daemon=True).start()

    def _work(self, chance: random.Random) -> None:
        while True:
            if self._transfer(chance.randrange(ACCOUNTS)) is not Told.COMMITTED:
                time.sleep(0.1)

    def _transfer(self, account: int) -> Told:
        transfer = secrets.token_hex(8)
        self._tracer.begin_transfer()
        if self._settings.method is Method.TWOPHASE:
            answer = self._with_twophase(transfer, account)
        else:
            answer = self._with_quorate(transfer, account)
        self._send(answer)
        return answer.told

    def _with_quorate(self, transfer: str, account: int) -> Answer:
        try:
            with Session() as session, self._coordinator.transaction() as tx:
                self._move_money(tx.enlist(session), transfer, account)
        except quorate.sql.InDoubt as error:
            return Answer(transfer, Told.IN_DOUBT, error.id)
        except quorate.sql.HeuristicMixed:
            return Answer(transfer, Told.DAMAGED)
        except Exception:  # any other error promises that nothing is committed
            return Answer(transfer, Told.ABORTED)
        return Answer(transfer, Told.COMMITTED)

    def _with_twophase(self, transfer: str, account: int) -> Answer:
        try:
            with Session(twophase=True) as session, session.begin():
                self._move_money(session, transfer, account)
        except Exception:
            return Answer(transfer, Told.ERROR)
        return Answer(transfer, Told.COMMITTED)

    def _move_money(self, session: Session, transfer: str, account: int) -> None:
        amount = random.randint(1, 9)
        for engine, change in zip(self._engines.values(), (-amount, amount), strict=True):
            connection = session.connection(bind_arguments={"bind": engine})
            connection.execute(UPDATE, {"change": change, "account": account})
            connection.execute(RECORD, {"transfer": transfer})

    def _reach(self, step: Step) -> None:
        if released := self._holds.get(step):
            self._send(step)
            released.wait()

    def _send(self, message: Any) -> None:
        with self._sending:
            self._pipe.send(message)


def _serve(
    pipe: Connection,
    addresses: Addresses,
    settings: Settings,
    recover: bool,
    hold: Collection[Step],
) -> None:
    logging.disable()  # every fault would be reported several times
    program = _Program(pipe, addresses, settings)
    for step in hold:
        program.hold(step)
    program.start(recover=recover)
    with contextlib.suppress(EOFError):
        while True:
            order, argument = pipe.recv()
            order(program, argument)
