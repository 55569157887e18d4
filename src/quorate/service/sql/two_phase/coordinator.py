"""Atomic commit across PostgreSQL and MariaDB databases."""

from __future__ import annotations

import functools
import random
from collections.abc import Callable, Coroutine, Mapping
from datetime import timedelta
from typing import Any, Concatenate, ParamSpec, Protocol, Self, TypeVar, overload

from quorate._util.fork import current_pid
from quorate.errors import UsageError
from quorate.service.api.errors import Unsupported
from quorate.service.api.values import Duration, seconds
from quorate.service.client.async_client import AsyncClient, store_of
from quorate.service.client.sync_client import Client, async_client_of, loop_of
from quorate.service.sql.status import StatusPublisher
from quorate.service.sql.two_phase.background_threads import BackgroundThreads
from quorate.service.sql.two_phase.commit import Services
from quorate.service.sql.two_phase.databases import Database, Databases
from quorate.service.sql.two_phase.decision_log import DecisionLog
from quorate.service.sql.two_phase.dialects import Timeouts
from quorate.service.sql.two_phase.garbage_collector import GarbageCollector
from quorate.service.sql.two_phase.global_transaction import GlobalTransaction
from quorate.service.sql.two_phase.ids import TransactionId, is_key_id
from quorate.service.sql.two_phase.recovery import Outcome, PreparedBranch, Recovery
from quorate.service.sql.two_phase.retries import with_retries
from quorate.service.sql.two_phase.sources import NETWORK_TIMEOUT_S, Source

UPKEEP_S = 60.0
"""The longest time between two checks of a database's settings."""

P = ParamSpec("P")
T = TypeVar("T")


class KeyedDecorator(Protocol):
    """The result of `retrying` with a key. A call whose key was committed before returns None."""

    @overload
    def __call__(
        self, function: Callable[Concatenate[GlobalTransaction, P], Coroutine[Any, Any, T]], /
    ) -> Callable[P, Coroutine[Any, Any, T | None]]: ...
    @overload
    def __call__(
        self, function: Callable[Concatenate[GlobalTransaction, P], T], /
    ) -> Callable[P, T | None]: ...


class Coordinator:
    """Commits transactions in several databases, or in none, even if this process dies.

    This is two-phase commit whose decision is one write to the store. Until `close`, background
    threads finish the transactions that other processes have left prepared. Threads and tasks may
    share a coordinator, and a forked child starts afresh when it first uses it.

    Args:
        client: The client of the store. All programs that share a database need the same store.
        databases: The databases by name: each a URL, an engine of SQLAlchemy, or a function that
            returns a new connection of psycopg or PyMySQL. Recovery opens one connection to each.
        idle_timeout: Seconds of silence after which a database rolls back a branch that is not
            prepared.
        lock_timeout: Seconds, roughly, that a statement waits for a lock. This ends deadlocks that
            span databases, which none of them can see.
        recovery_delay: Seconds for which a prepared branch is left to its own process.
        retention: Seconds, at least, for which the store remembers an outcome. Use the same value
            in all processes.
        key_retention: Seconds, at least, for which the databases remember an idempotency key.
        recover: Whether to run recovery in this process.

    Raises:
        DatabaseUnsuitable: If a database is SQLite.
        UsageError: If a duration is not positive, or a database is given in another way.
        Unsupported: If the client uses etcd.

    Example:
        >>> import os, quorate.sql
        >>> from sqlalchemy import create_engine, text
        >>> orders = create_engine(os.environ["ORDERS_URL"])
        >>> ledger = create_engine(os.environ["LEDGER_URL"])
        >>> databases = {"orders": orders, "ledger": ledger}
        >>> coordinator = quorate.sql.Coordinator(client, databases, recovery_delay=30)
        >>> coordinator.install()
        >>> with orders.connect() as one, ledger.connect() as other:
        ...     with coordinator.transaction() as tx:
        ...         _ = tx.enlist(one).execute(text("INSERT INTO entries VALUES (-5)"))
        ...         _ = tx.enlist(other).execute(text("INSERT INTO entries VALUES (5)"))
        >>> tx.outcome.value
        'committed'
        >>> coordinator.close()
        >>> orders.dispose()
        >>> ledger.dispose()
    """

    def __init__(
        self,
        client: Client | AsyncClient,
        databases: Mapping[str, Source],
        *,
        idle_timeout: Duration = 10.0,
        lock_timeout: Duration = 2.0,
        recovery_delay: Duration = 1.0,
        retention: Duration = 3600.0,
        key_retention: Duration = timedelta(days=7),
        recover: bool = True,
    ) -> None:
        store = store_of(async_client_of(client))
        if not store.target.has_sessions:
            raise Unsupported(
                f"transactions across databases need a cluster of Quorate: on {store.name}, a "
                "decision whose answer is lost could still take effect later. An outbox works there"
            )
        self._timeouts = Timeouts(
            _positive("lock_timeout", lock_timeout), _positive("idle_timeout", idle_timeout)
        )
        self._recovery_delay_s = _positive("recovery_delay", recovery_delay)
        self._retention_s = _positive("retention", retention)
        self._key_retention_s = _positive("key_retention", key_retention)
        self._sources = dict(databases)
        self._recover = recover
        self._owns_client = isinstance(client, AsyncClient)
        self._client = _blocking_twin(client) if isinstance(client, AsyncClient) else client
        self._is_closed = False
        self._background = BackgroundThreads()
        # A child keeps its parent's entry: collecting it would close the parent's connections.
        self._by_process: dict[int, Services] = {}
        self._services()

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *_: object) -> None:
        self.close()

    def install(self) -> None:
        """Check each database, and create three small tables in it. Calling it again is harmless.

        Raises:
            DatabaseUnsuitable: If a database cannot take part. The message says why.
        """
        self._services().databases.install()

    def start(self) -> None:
        """Start recovery in a forked child now. Otherwise it starts with the first use there."""
        self._services()

    def transaction(self, *, key: str | None = None) -> GlobalTransaction:
        """Begin a block, for `with` or `async with`, that commits in all databases or in none.

        If leaving the block raises nothing, the transaction is committed. `Aborted`, or an error of
        the block's own, means that nothing is. `InDoubt` means that it is not known yet, and
        `HeuristicMixed` that it is committed, but a database lost its part. Deadlocks, timeouts
        and serialization failures are raised as `Aborted`.

        Args:
            key: An idempotency key. If a transaction with this key has committed before, the block
                is left at its first use of a database, without an error, and `repeated` is true.

        Returns:
            The transaction, in which the block enlists its sessions or connections.

        Raises:
            TypeError: If `key` is not text, or is empty.

        Example:
            >>> from sqlalchemy import text
            >>> for attempt in range(2):
            ...     with orders.connect() as connection:
            ...         with coordinator.transaction(key="order 7") as tx:
            ...             _ = tx.enlist(connection)
            ...             _ = connection.execute(text("INSERT INTO entries VALUES (5)"))
            ...             print("inserted")
            ...     print(tx.outcome.value, tx.repeated)
            inserted
            committed False
            committed True
        """
        # An empty key is usually a missing one, and would make all such calls look repeated.
        if not isinstance(key, str | None) or key == "":
            raise TypeError(f"an idempotency key is text that is not empty, or None; not {key!r}")
        # With different timeouts, one side of a deadlock survives.
        lock_s = self._timeouts.lock_s * random.uniform(0.75, 1.25)
        return GlobalTransaction(self._services(), self._timeouts._replace(lock_s=lock_s), key)

    @overload
    def retrying(
        self, *, attempts: int = 5, backoff: Duration = 0.1, key: None = None
    ) -> Callable[[Callable[Concatenate[GlobalTransaction, P], T]], Callable[P, T]]: ...
    @overload
    def retrying(
        self, *, attempts: int = 5, backoff: Duration = 0.1, key: Callable[..., str]
    ) -> KeyedDecorator: ...
    def retrying(
        self,
        *,
        attempts: int = 5,
        backoff: Duration = 0.1,
        key: Callable[..., str] | None = None,
    ) -> Callable[..., Any]:
        """Decorate a function so that it runs in a transaction, and again after `Aborted`.

        The function, which may be `async`, gets the transaction before the caller's arguments.

        Args:
            attempts: The most times to call it. The last error is raised; or `InDoubt`, if an
                earlier attempt may still commit.
            backoff: Seconds to wait, on average, after the first attempt. The pause then doubles.
            key: Computes an idempotency key from the caller's arguments. With it, `InDoubt` is
                retried too, and a call whose key was committed before returns None.

        Returns:
            The decorator.

        Raises:
            UsageError: If `attempts` is less than 1.

        Example:
            >>> from sqlalchemy import text
            >>> @coordinator.retrying(key=lambda connection, order: f"payment {order}")
            ... def pay(tx, connection, order):
            ...     tx.enlist(connection).execute(text("INSERT INTO entries VALUES (5)"))
            ...     return "paid"
            >>> with ledger.connect() as connection:
            ...     print(pay(connection, 7), pay(connection, 7))
            paid None
        """
        if attempts < 1:
            raise UsageError(f"`attempts` is at least 1, not {attempts}")
        backoff_s = seconds(backoff)
        return lambda function: with_retries(function, self.transaction, attempts, backoff_s, key)

    def outcome(self, id: str) -> Outcome:
        """Find out what has become of a transaction. One that is still undecided is aborted.

        Args:
            id: The `id` of an `InDoubt` or of a transaction.

        Returns:
            The outcome. It is UNKNOWN for a transaction that has been forgotten, and for a commit
            in one phase, unless a database shows its idempotency key.

        Raises:
            ServiceError: If the store cannot be reached, and no database shows a commit.

        Example:
            >>> import quorate.sql
            >>> from sqlalchemy import text
            >>> with orders.connect() as one, ledger.connect() as other:
            ...     try:
            ...         with coordinator.transaction() as tx:
            ...             _ = tx.enlist(one).execute(text("INSERT INTO entries VALUES (-5)"))
            ...             _ = tx.enlist(other).execute(text("INSERT INTO entries VALUES (5)"))
            ...     except quorate.sql.InDoubt as doubt:
            ...         print("ask later about", doubt.id)
            >>> coordinator.outcome(tx.id).value
            'committed'
        """
        services = self._services()
        if transaction := TransactionId.parse(id):
            return services.recovery.outcome(transaction)
        if is_key_id(id) and services.databases.any_confirms(
            lambda database: database.has_key(id), NETWORK_TIMEOUT_S
        ):
            return Outcome.COMMITTED
        return Outcome.UNKNOWN

    def in_doubt(self) -> list[PreparedBranch]:
        """List the branches that Quorate has prepared in the databases. This changes nothing.

        Returns:
            The branches, the oldest first. Those of running commits are among them.

        Example:
            >>> [branch.id for branch in coordinator.in_doubt() if branch.age > 60]
            []
        """
        return self._services().recovery.in_doubt()

    def resolve(self, id: str, *, adopt: bool = False) -> Outcome:
        """Finish a transaction now, as recovery would. One that is undecided is aborted.

        Args:
            id: The id of the transaction.
            adopt: Also finish it if it began with another store: commit if some database has, and
                otherwise roll back. This is safe only if all programs of that store have stopped,
                and this coordinator has all databases that they used.

        Returns:
            The outcome.

        Raises:
            DatabaseUnsuitable: If it began with another store and `adopt` is false.
            UsageError: If `id` is not the id of a transaction that can be prepared.

        Example:
            >>> # Their store is lost for good, and all of its programs have stopped.
            >>> for id in {branch.id for branch in coordinator.in_doubt() if branch.foreign}:
            ...     print(id, coordinator.resolve(id, adopt=True).value)
        """
        transaction = TransactionId.parse(id)
        if transaction is None:
            raise UsageError(
                f"{id!r} is not the id of a prepared transaction; those begin with q1."
            )
        return self._services().recovery.resolve(transaction, adopt=adopt)

    def close(self) -> None:
        """Stop recovery, and close its connections. The client stays open."""
        self._is_closed = True
        if services := self._by_process.get(current_pid()):
            self._background.stop()
            for database in services.databases:
                database.close()
        if self._owns_client:
            self._client.close()

    def _services(self) -> Services:
        """The parts for this process. Two processes must never share a lane or a connection."""
        if self._is_closed:
            raise UsageError("the coordinator is closed: make a new one")
        pid = current_pid()
        if pid not in self._by_process:
            decisions = DecisionLog(self._client, self._retention_s / 2)
            databases = Databases(self._sources)
            services = Services(
                decisions, databases, Recovery(decisions, databases, self._recovery_delay_s)
            )
            if self._by_process.setdefault(pid, services) is services:
                self._background = BackgroundThreads()
                if self._recover:
                    self._start_recovery(services)
        return self._by_process[pid]

    def _start_recovery(self, services: Services) -> None:
        repeat = self._background.repeat
        upkeep_s = min(UPKEEP_S, self._retention_s / 4)
        for database in services.databases:
            sweep = functools.partial(services.recovery.sweep, database)
            repeat(f"recovery of {database.name}", self._recovery_delay_s / 4, sweep)
            upkeep = functools.partial(self._maintain, database)
            repeat(f"upkeep of {database.name}", upkeep_s, upkeep)
        collector = GarbageCollector(services.decisions, services.databases, self._retention_s)
        repeat("collection of lanes", self._retention_s / 4, collector.collect)
        publisher = StatusPublisher(store_of(async_client_of(self._client)))
        publish = functools.partial(self._publish, publisher, services.recovery)
        repeat("publishing the status", self._recovery_delay_s, publish)

    def _publish(self, publisher: StatusPublisher, recovery: Recovery) -> None:
        for status in list(recovery.statuses.values()):
            loop_of(self._client).call(publisher.publish(status))

    def _maintain(self, database: Database) -> None:
        database.inspect()
        while database.delete_old_keys(self._key_retention_s):
            pass


def _blocking_twin(client: AsyncClient) -> Client:
    """Recovery must go on while the application's event loop is busy, so it has its own client."""
    store = store_of(client)
    return Client(store.location(), timeout=store.timeout)


def _positive(name: str, duration: Duration) -> float:
    if seconds(duration) <= 0:
        raise UsageError(f"`{name}` must be positive, not {duration}")
    return seconds(duration)
