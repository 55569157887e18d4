"""A process of the bank's application, and the handle by which the harness steers it."""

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

import quorate
import quorate.sql
from campaigns.two_phase.bank import ACCOUNTS, BOTH, Answer, Order, Told
from campaigns.two_phase.steps import Step, Tracer
from campaigns.two_phase.transfers import STYLES, Style, Urls
from support.waiting import HANG_S

SHARED_KEY_S = 0.1
"""For this long, all tellers use the same shared key."""

# Tellers are killed by the dozen, and importing takes most of the time that one needs to start.
PROCESSES = multiprocessing.get_context("forkserver")
PROCESSES.set_forkserver_preload(
    [
        "aiomysql",
        "asyncpg",
        "django.db.models",
        "psycopg",
        "pymysql",
        "quorate.sql.two_phase.coordinator",
        "sqlalchemy.dialects.mysql",
        "sqlalchemy.dialects.postgresql",
        "sqlalchemy.ext.asyncio",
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
        keys: Whether transfers have idempotency keys.
        store_timeout: The timeout of the store's client.
        mutate: Is called first in each process, to remove a guard.
    """

    method: Method = Method.QUORATE
    style: Style = Style.BLOCKING
    keys: bool = False
    idle_timeout: float = 2.0
    recovery_delay: float = 0.3
    retention: float = 3600.0
    store_timeout: float = 1.0
    mutate: Callable[[], None] | None = None


class Addresses(NamedTuple):
    """Where a teller finds the store and the databases."""

    store: list[str]
    databases: Urls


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

    def begin(self, order: Order) -> None:
        """Begin one transfer."""
        self._pipe.send((_Program.transfer, order))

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
        self._transfers = STYLES[settings.style](addresses.databases)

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
            self._transfers.databases,
            idle_timeout=settings.idle_timeout,
            recovery_delay=settings.recovery_delay,
            retention=settings.retention,
            recover=recover,
        )

    def hold(self, step: Step) -> None:
        self._holds[step] = threading.Event()

    def release(self, step: Step) -> None:
        self._holds.pop(step).set()

    def transfer(self, order: Order) -> None:
        threading.Thread(target=self._transfer, args=(order,), daemon=True).start()

    def work(self, seed: int) -> None:
        threading.Thread(target=self._work, args=(random.Random(seed),), daemon=True).start()

    def _work(self, chance: random.Random) -> None:
        order = self._draw(chance)
        while True:
            told = self._transfer(order)
            if told not in (Told.COMMITTED, Told.REPEATED):
                time.sleep(0.1)
            if told is Told.IN_DOUBT and order.key:  # as the guide advises
                order = Order(order.account, order.key, order.databases)
            else:
                order = self._draw(chance)

    def _draw(self, chance: random.Random) -> Order:
        """With keys, some orders have none, some share one, and some write to one database."""
        if not self._settings.keys or chance.random() < 0.05:
            return Order(chance.randrange(ACCOUNTS))
        is_shared = chance.random() < 0.2
        key = f"at {time.time() // SHARED_KEY_S:.0f}" if is_shared else secrets.token_hex(8)
        of_key = random.Random(key)
        databases = BOTH if of_key.random() < 0.85 else (of_key.choice(BOTH),)
        return Order(of_key.randrange(ACCOUNTS), key, databases)

    def _transfer(self, order: Order) -> Told:
        self._tracer.begin_transfer()
        if self._settings.method is Method.TWOPHASE:
            answer = self._with_twophase(order)
        else:
            answer = self._with_quorate(order)
        self._send(answer._replace(style=self._settings.style))
        return answer.told

    def _with_quorate(self, order: Order) -> Answer:
        try:
            result = self._transfers.make(self._coordinator, order)
        except quorate.sql.InDoubt as error:
            return Answer(order, Told.IN_DOUBT, transaction=error.id)
        except quorate.sql.HeuristicMixed:
            return Answer(order, Told.DAMAGED)
        except Exception:  # any other error promises that the call has committed nothing
            return Answer(order, Told.ABORTED)
        return Answer(order, Told.REPEATED if result is None else Told.COMMITTED, result)

    def _with_twophase(self, order: Order) -> Answer:
        try:
            return Answer(order, Told.COMMITTED, self._transfers.make_without_quorate(order))
        except Exception:
            return Answer(order, Told.ERROR)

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
