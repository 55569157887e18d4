"""The programs of examples/shared_locks compete for one lock, while holders and the leader fail.

The programs run unchanged. To let a fault strike at the worst moment, triggers in the database make
a program wait at a chosen statement.
"""

from __future__ import annotations

import contextlib
import enum
import os
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path

import pytest

from quorate import Client, LocalCluster
from support.server.etcd_clients import EXAMPLES, Language
from support.servers.ports import HOST
from support.servers.process import Process, ProcessFault
from support.servers.server import Database
from support.waiting import HANG_S, wait_until

pytestmark = [pytest.mark.slow, pytest.mark.nightly]

PYTHON, GO, JAVA, NODE = Language
KILL, PAUSE = ProcessFault.KILL, ProcessFault.PAUSE
LOCK = "invoices"
SHORT_TTL_S = 10
"""The TTL of a holder that is going to fail. No other lease may expire."""

BREAKPOINTS = """
CREATE FUNCTION wait_for_test() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
    PERFORM pg_advisory_xact_lock(hashtext(current_setting('application_name') || TG_TABLE_NAME));
    RETURN NEW;
END $$;
CREATE TRIGGER breakpoint BEFORE INSERT ON quorate_fence
    FOR EACH ROW EXECUTE FUNCTION wait_for_test();
CREATE TRIGGER breakpoint BEFORE INSERT ON invoices
    FOR EACH ROW EXECUTE FUNCTION wait_for_test();
"""
NO_FENCE = """
CREATE FUNCTION rename_row() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
    NEW.name = gen_random_uuid();
    RETURN NEW;
END $$;
CREATE TRIGGER no_fence BEFORE INSERT ON quorate_fence FOR EACH ROW EXECUTE FUNCTION rename_row();
"""
"""Each statement of the fence then inserts a new row, so it neither waits nor rejects."""


class Breakpoint(enum.StrEnum):
    """Where a holder waits. The value is the table into which it is about to insert."""

    BEFORE_FENCE = "quorate_fence"
    """It has its token, which the database has not seen yet."""
    AFTER_READ = "invoices"
    """It has passed the fence, and has chosen the number of its invoice."""


@dataclass(frozen=True)
class Contender:
    """A program that has joined the queue."""

    name: str
    """Its `application_name` in PostgreSQL."""
    process: Process
    token: int
    """The token of its place in the queue, according to `Client.locks`."""


class Contest:
    """Starts contenders, and causes faults. Leaving `stack` ends both."""

    def __init__(
        self, store: LocalCluster, database: Database, logs: Path, stack: contextlib.ExitStack
    ) -> None:
        self.database = database
        self._store = store
        self._logs = logs
        self._stack = stack
        self._client: Client = stack.enter_context(store.client(timeout=HANG_S))
        stack.callback(self._empty_queue)
        self._session = stack.enter_context(database.connect(autocommit=True))
        self._session.execute((EXAMPLES / "schema.sql").read_text() + BREAKPOINTS)

    def queue(self) -> list[int]:
        """The tokens of the holder and the waiters."""
        return [entry.token for entry in self._client.locks()]

    def invoices(self) -> list[tuple[int, int]]:
        """The number and the token of each row."""
        return self.database.sql("SELECT number, token FROM invoices ORDER BY number, token")

    def hold(self, language: Language, point: Breakpoint, ttl_s: float) -> Contender:
        """Start a program that takes the free lock, and waits at `point` until `proceed`."""
        self._session.execute("SELECT pg_advisory_lock(hashtext(%s))", [f"holder{point}"])
        holder = self._start("holder", language, ttl_s)
        wait_until(lambda: self.is_blocked(holder))
        return holder

    def proceed(self) -> None:
        """Let the statement at the breakpoint continue."""
        self._session.execute("SELECT pg_advisory_unlock_all()")

    def enqueue(self, *languages: Language) -> list[Contender]:
        """Let programs join the queue, one after another."""
        return [self._start(language, language, HANG_S) for language in languages]

    def is_blocked(self, contender: Contender) -> bool:
        """Whether it waits for a lock in the database."""
        query = (
            "SELECT 1 FROM pg_stat_activity WHERE datname = current_database() "
            "AND application_name = %s AND wait_event_type = 'Lock'"
        )
        return bool(self._session.execute(query, [contender.name]).fetchall())

    @contextlib.contextmanager
    def leader_fault(self, fault: ProcessFault) -> Iterator[None]:
        """A paused leader resumes after the block. A killed one stays down until the test ends."""
        if fault is KILL:
            self._store.crash("leader")
            self._stack.callback(self._store.start)
            yield
        else:
            with self._store.pause("leader"):
                yield

    def _start(self, name: str, language: Language, ttl_s: float) -> Contender:
        # The leader comes first, so that its failure also breaks the connections of the waiters.
        urls = dict(zip(self._store.addresses, self._store.etcd_endpoints, strict=True))
        endpoints = [urls.pop(self._store.leader()), *urls.values()]
        server = self.database.server
        jdbc = f"jdbc:postgresql://{HOST}:{server.port}/{self.database.name}?user={server.user}"
        environment = os.environ | {
            "QUORATE": self._store.connection_string,
            "ETCDCTL_ENDPOINTS": ",".join(endpoints),
            "LOCK_TTL": f"{ttl_s:.0f}",
            "DATABASE_URL": f"{self.database.url()}?sslmode=disable&application_name={name}",
            "JDBC_URL": f"{jdbc}&ApplicationName={name}",
        }
        before = set(self.queue())
        process = Process(language.example, self._logs / f"{name}.log", env=environment)
        self._stack.enter_context(process)
        self._stack.callback(lambda: print(f"{name}: {process.output}"))  # shown after a failure
        wait_until(lambda: set(self.queue()) - before or not process.is_running)
        (token,) = set(self.queue()) - before
        return Contender(name, process, token)

    def _empty_queue(self) -> None:
        while self._client.break_lock(LOCK):
            pass


@pytest.fixture
def contest(open_store: LocalCluster, postgres: Database, tmp_path: Path) -> Iterator[Contest]:
    with contextlib.ExitStack() as stack:
        yield Contest(open_store, postgres, tmp_path, stack)


def numbered(writers: list[Contender]) -> list[tuple[int, int]]:
    """The invoices that result if these contenders write in turn."""
    return [(number, writer.token) for number, writer in enumerate(writers, start=1)]


def overtake(
    contest: Contest, holder: Contender, fault: ProcessFault, leader: ProcessFault, then: Contender
) -> None:
    """Let a holder lose the lock. It continues once the next waiter has got as far as it can."""
    fault.strike(holder.process.pid)
    with contest.leader_fault(leader):
        wait_until(lambda: holder.token not in contest.queue())
    wait_until(lambda: not then.process.is_running or contest.is_blocked(then))
    contest.proceed()
    fault.end(holder.process.pid)


@pytest.mark.parametrize("leader", [KILL, PAUSE])
def test_waiters_keep_their_order_when_the_leader_fails(
    contest: Contest, open_store: LocalCluster, leader: ProcessFault
) -> None:
    holder = contest.hold(PYTHON, Breakpoint.AFTER_READ, HANG_S)
    contenders = [holder, *contest.enqueue(NODE, JAVA, GO, PYTHON)]
    former = open_store.leader()
    with contest.leader_fault(leader):
        wait_until(lambda: open_store.leader() != former)
    assert contest.queue() == [contender.token for contender in contenders]
    contest.proceed()
    assert [contender.process.wait() for contender in contenders] == [0] * len(contenders)
    assert contest.invoices() == numbered(contenders)
    assert contest.queue() == []


@pytest.mark.parametrize(
    ("language", "leader", "waiting"),
    [
        (PYTHON, KILL, [GO, NODE, PYTHON]),
        (GO, PAUSE, [NODE, PYTHON, GO]),
        (NODE, KILL, [PYTHON, GO, NODE]),
    ],
)
def test_a_killed_holder_leaves_no_row(
    contest: Contest, language: Language, leader: ProcessFault, waiting: list[Language]
) -> None:
    holder = contest.hold(language, Breakpoint.AFTER_READ, SHORT_TTL_S)
    waiters = contest.enqueue(*waiting)
    overtake(contest, holder, KILL, leader, waiters[0])
    assert [waiter.process.wait() for waiter in waiters] == [0] * len(waiters)
    assert contest.invoices() == numbered(waiters)


@pytest.mark.parametrize(
    ("language", "leader", "waiting"),
    [
        (PYTHON, PAUSE, [NODE, GO]),
        (GO, KILL, [PYTHON, NODE]),
        (NODE, PAUSE, [GO, PYTHON]),
        (JAVA, KILL, [PYTHON, GO]),
    ],
)
def test_the_fence_rejects_a_holder_that_was_paused_before_it(
    contest: Contest, language: Language, leader: ProcessFault, waiting: list[Language]
) -> None:
    holder = contest.hold(language, Breakpoint.BEFORE_FENCE, SHORT_TTL_S)
    waiters = contest.enqueue(*waiting)
    overtake(contest, holder, PAUSE, leader, waiters[0])
    assert [waiter.process.wait() for waiter in waiters] == [0] * len(waiters)
    assert holder.process.wait() == 1
    assert str(holder.token) in holder.process.output
    assert contest.invoices() == numbered(waiters)


@pytest.mark.parametrize(
    ("language", "leader", "waiting"),
    [(PYTHON, KILL, [GO, NODE]), (GO, PAUSE, [PYTHON, NODE]), (NODE, KILL, [GO, PYTHON])],
)
def test_no_number_is_doubled_by_a_holder_that_was_paused_in_its_transaction(
    contest: Contest, language: Language, leader: ProcessFault, waiting: list[Language]
) -> None:
    """The fence's row stays locked, so the next holder reads only after the paused one commits."""
    holder = contest.hold(language, Breakpoint.AFTER_READ, SHORT_TTL_S)
    waiters = contest.enqueue(*waiting)
    overtake(contest, holder, PAUSE, leader, waiters[0])
    assert [waiter.process.wait() for waiter in waiters] == [0] * len(waiters)
    assert contest.invoices() == numbered([holder, *waiters])


def test_without_the_fence_the_same_pause_doubles_a_number(contest: Contest) -> None:
    contest.database.sql(NO_FENCE)
    holder = contest.hold(GO, Breakpoint.AFTER_READ, SHORT_TTL_S)
    (waiter,) = contest.enqueue(PYTHON)
    overtake(contest, holder, PAUSE, PAUSE, waiter)
    assert [holder.process.wait(), waiter.process.wait()] == [0, 0]
    assert contest.invoices() == [(1, holder.token), (1, waiter.token)]
