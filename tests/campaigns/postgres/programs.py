"""The programs of `life`, and the history that they record.

Each activity runs in a thread, and never replaces its client or its coordinator. On each route,
those that only read have a connection to the store of their own, as in a separate process.
"""

import contextlib
import itertools
import math
import threading
import time
from collections import Counter, defaultdict, deque
from collections.abc import Callable, Iterator, MutableMapping
from dataclasses import dataclass, field
from functools import partial
from pathlib import Path
from typing import Any, NamedTuple

import psycopg

import quorate
from campaigns.postgres.deployment import DATABASES, GRACE_S, ROUTES, Deployment
from campaigns.postgres.ledger import Damage, Ledger, hold_once
from quorate.sql import Aborted, Coordinator, Outbox, create_outbox
from support.servers.postgres import role_url
from support.system.workload.setting import Violated
from support.waiting import HANG_S, StillFalse, wait_until

THINK_S = 0.4
TIMEOUT_S = 10.0
LOCK_TTL_S = 2 * GRACE_S
"""It stays short if a control lengthens the grace period, because a lost release lasts as long."""
RECENT_FACTS = 50
ACTIVITIES = "holder", "writer", "reader", "sender", "teller", "auditor"
TABLES = "CREATE TABLE transfers (id text PRIMARY KEY)"


@dataclass
class Tally:
    """For each writer, the numbers that it has added."""

    numbers: MutableMapping[str, list[int]] = field(default_factory=dict)

    @quorate.command
    def add(self, writer: str, number: int) -> None:
        self.numbers[writer] = [*self.numbers.get(writer, []), number]

    def copy(self) -> dict[str, list[int]]:
        return dict(self.numbers)


class Pool:
    """The application's connection to a database, which it replaces after any error."""

    def __init__(self, url: str) -> None:
        self._url = url + "?target_session_attrs=read-write" * ("," in url)
        self._connection: Any = None

    @contextlib.contextmanager
    def use(self) -> Iterator[Any]:
        self._connection = self._connection or psycopg.connect(self._url, prepare_threshold=None)
        try:
            yield self._connection
        except BaseException:
            self.close()
            raise

    def close(self) -> None:
        if self._connection is not None:
            self._connection.close()
            self._connection = None


class Fact(NamedTuple):
    """Something that a program was told is done, with the times of its call."""

    subject: str
    value: Any
    began_s: float
    ended_s: float


class Sight(NamedTuple):
    """What an up-to-date read has returned about a subject, with the times of its call."""

    subject: str
    has: Callable[[Any], bool]
    began_s: float
    ended_s: float


class History:
    """One rule covers keys, objects, messages, transfers and transactions in doubt: a read shows
    each fact that precedes it, unless the fact dates from a time whose writes may be lost.

    Attributes:
        losses: The times whose writes may be lost.
    """

    def __init__(self) -> None:
        self.losses: list[tuple[float, float]] = []
        self._facts = defaultdict[str, list[Fact]](list)
        self._sights = deque[Sight]()
        self._latest: dict[str, Sight] = {}
        self._withdrawn_s: dict[Any, float] = {}

    @contextlib.contextmanager
    def doing(self, subject: str, value: Any) -> Iterator[None]:
        """Record a fact, unless the block raises."""
        began_s = time.monotonic()
        yield
        self._facts[subject].append(Fact(subject, value, began_s, time.monotonic()))

    def withdraw(self, value: Any) -> None:
        """From now on, a fact need not be shown."""
        self._withdrawn_s.setdefault(value, time.monotonic())

    def saw(self, subject: str, has: Callable[[Any], bool], began_s: float) -> None:
        """Record a read that has just ended. `has` says whether it shows the value of a fact."""
        self._sights.append(Sight(subject, has, began_s, time.monotonic()))

    def check_recent(self) -> None:
        """Compare each read since the last call with the latest facts. Raises Violated."""
        while self._sights:
            sight = self._sights.popleft()
            self._latest[sight.subject] = sight
            self._compare(sight, self._facts[sight.subject][-RECENT_FACTS:])

    def check_all(self) -> int:
        """Also compare the latest read of each subject with all facts. Returns their number."""
        self.check_recent()
        for subject, sight in self._latest.items():
            self._compare(sight, list(self._facts[subject]))
        return sum(len(self._facts[subject]) for subject in self._latest)

    def _compare(self, sight: Sight, facts: list[Fact]) -> None:
        for fact in facts:
            if not sight.has(fact.value) and self._must_show(sight, fact):
                promise = sight.subject.partition(" ")[0]
                raise Violated(promise, f"a read at {sight.began_s} lacks {fact}")

    def _must_show(self, sight: Sight, fact: Fact) -> bool:
        is_withdrawn = self._withdrawn_s.get(fact.value, math.inf) < sight.ended_s
        may_be_lost = any(
            fact.ended_s > began_s and fact.began_s < ended_s for began_s, ended_s in self.losses
        )
        return fact.ended_s < sight.began_s and not is_withdrawn and not may_be_lost


class Programs:
    """All ACTIVITIES, an outbox relay and recovery, by each of ROUTES.

    Attributes:
        history: What the programs have done and seen.
        errors: How often each type of error has been raised.
        aborted: The transfers whose tellers have got `Aborted`.
        delivered: The numbers of the messages that each route's relay has delivered, in order.
    """

    def __init__(self, site: Deployment, directory: Path, stack: contextlib.ExitStack) -> None:
        self.history = History()
        self.errors = Counter[str]()
        self.aborted = set[str]()
        self.delivered: dict[str, list[int]] = {route: [] for route in ROUTES}
        self._site = site
        self._stack = stack
        self._ledger = stack.enter_context(contextlib.closing(Ledger(directory / "ledger.db")))
        self._is_over = threading.Event()
        self._turns = {it: threading.Lock() for it in itertools.product(ACTIVITIES, ROUTES)}
        self._succeeded_s = dict.fromkeys(self._turns, -math.inf)
        self._latest_errors: dict[tuple[str, str], str] = {}
        self._crashes: list[BaseException] = []
        self._attempts = Counter[tuple[str, str]]()
        cluster = stack.enter_context(quorate.LocalCluster(directory / "store", nodes=1, port=0))
        self._elsewhere = stack.enter_context(cluster.client(timeout=HANG_S))
        self._install()
        threads = [
            threading.Thread(target=self._repeat, args=(name, route, step), daemon=True)
            for route in ROUTES
            for name, step in self._steps(route).items()
        ]
        for thread in threads:
            thread.start()
            stack.callback(thread.join, HANG_S)
        stack.callback(self._is_over.set)

    @contextlib.contextmanager
    def paused(self, activity: str) -> Iterator[None]:
        """Let an activity finish its step on each route, and hold back the next."""
        with contextlib.ExitStack() as stack:
            for route in ROUTES:
                stack.enter_context(self._turns[activity, route])
            yield

    def await_progress(self, patience_s: float) -> None:
        """Wait until each activity has begun and completed a step."""
        since_s = time.monotonic()

        def stuck() -> dict[tuple[str, str], str | None]:
            self.history.check_recent()
            if self._crashes:
                raise self._crashes[0]
            late = (it for it, began_s in self._succeeded_s.items() if began_s < since_s)
            return {it: self._latest_errors.get(it) for it in late}

        try:
            wait_until(lambda: not stuck(), patience_s)
        except StillFalse:
            raise Violated("progress", f"these are stuck: {stuck()}") from None

    def await_attempts(self, activity: str, count: int) -> None:
        """Wait until an activity has ended so many more steps on each route, even with errors."""
        goals = {route: self._attempts[activity, route] + count for route in ROUTES}
        wait_until(lambda: all(self._attempts[activity, it] >= goals[it] for it in ROUTES))

    def check_locks(self) -> int:
        """Check all holds of the lock, and return their number."""
        if (damage := self._ledger.damage()) != Damage():
            raise Violated("exclusion", f"the ledger has {damage}")
        return len(self._ledger.holds())

    def _install(self) -> None:
        for name in DATABASES:
            with psycopg.connect(role_url(self._site.database(name))) as connection:
                connection.execute(TABLES)
                create_outbox(connection)
                quorate.create_fence(connection)

    def _client(self, route: str, name: str) -> quorate.Client:
        # The clients of one URL would share their connection, and a writer would move a reader.
        url = f"{self._site.url(route)}?failover_grace={GRACE_S}&application_name={name}"
        return self._stack.enter_context(quorate.Client(url, timeout=TIMEOUT_S))

    def _steps(self, route: str) -> dict[str, Callable[[int], None]]:
        worker, reader = self._client(route, "worker"), self._client(route, "reader")
        urls = {name: self._site.url(route, name) for name in DATABASES}
        # With a log of its own, each coordinator has to recover its transactions by itself.
        coordinator = Coordinator(worker, urls, decision_log=route)
        self._stack.enter_context(coordinator).install()
        auditor = self._stack.enter_context(Coordinator(reader, urls, recover=False))
        outbox = Outbox(route)
        # A relay that loses its lock reconnects for that reason. So one has its lock in a cluster.
        host, ttl_s = (self._elsewhere, HANG_S) if route == ROUTES[0] else (worker, 5)
        relay = outbox.relay(host, urls["shop"], ttl=ttl_s)
        relay(lambda message: self.delivered[route].append(message.payload))
        host.start()
        # A reader lets leases expire, which is a write. So the keys are in a store without any.
        setter, getter = (self._client(route, f"{it}&store=keys") for it in ("setter", "getter"))
        return {
            "holder": partial(self._hold, worker, route),
            "writer": partial(self._write, setter, worker.replicated("tally", Tally), route),
            "reader": partial(self._read, getter, reader.replicated("tally", Tally)),
            "sender": partial(self._send, outbox, self._pool(urls["shop"])),
            "teller": partial(
                self._transfer, coordinator, [*map(self._pool, urls.values())], route
            ),
            "auditor": partial(self._audit, auditor),
        }

    def _repeat(self, activity: str, route: str, step: Callable[[int], None]) -> None:
        for number in itertools.count(1):
            with self._turns[activity, route]:
                began_s = time.monotonic()
                try:
                    step(number)
                except (quorate.QuorateError, psycopg.Error) as error:
                    self.errors[type(error).__name__] += 1
                    self._latest_errors[activity, route] = repr(error)
                except BaseException as error:
                    self._crashes.append(error)
                    return
                else:
                    self._succeeded_s[activity, route] = began_s
            self._attempts[activity, route] += 1
            if self._is_over.wait(THINK_S):
                return

    def _hold(self, client: quorate.Client, route: str, _: int) -> None:
        with contextlib.closing(Ledger(self._ledger.path)) as ledger:
            hold_once(ledger, client, route, LOCK_TTL_S)

    def _write(self, client: quorate.Client, tally: Any, route: str, number: int) -> None:
        with self.history.doing(f"stale key {route}", number):
            client.put(f"latest/{route}", str(number))
        with self.history.doing(f"stale object {route}", number):
            tally.call(Tally.add, route, number)

    def _read(self, client: quorate.Client, tally: Any, _: int) -> None:
        began_s = time.monotonic()
        keys = {item.key.decode(): int(item.value) for item in client.range(prefix="latest/")}
        numbers = tally.read(Tally.copy)
        for route in ROUTES:
            latest, added = keys.get(f"latest/{route}", 0), numbers.get(route, [])
            self.history.saw(f"stale key {route}", latest.__ge__, began_s)
            self.history.saw(f"stale object {route}", set(added).__contains__, began_s)
            if len(set(added)) < len(added):
                raise Violated("once", f"a call of {route} was applied twice: {added}")

    def _send(self, outbox: Outbox, shop: Pool, number: int) -> None:
        with self.history.doing(f"outbox {outbox.name}", number), shop.use() as connection:
            outbox.send(connection, number, key="all")
            connection.commit()

    def _transfer(self, coordinator: Coordinator, pools: list[Pool], route: str, n: int) -> None:
        id = f"{route} {n}"
        with pools[0].use() as shop, pools[1].use() as bank:
            try:
                with self.history.doing("transfer", id), coordinator.transaction() as tx:
                    for connection in shop, bank:
                        tx.enlist(connection).execute("INSERT INTO transfers VALUES (%s)", [id])
            except Aborted:
                self.aborted.add(id)
                raise

    def _pool(self, url: str) -> Pool:
        return self._stack.enter_context(contextlib.closing(Pool(url)))

    def _audit(self, coordinator: Coordinator, _: int) -> None:
        began_s = time.monotonic()
        names = {branch.name for branch in coordinator.in_doubt()}
        self.history.saw("hidden", names.__contains__, began_s)
