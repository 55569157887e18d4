"""`GlobalTransaction`: a `with` block whose changes commit in all databases or in none."""

import asyncio
import contextlib
import contextvars
import logging
from collections.abc import Callable
from typing import Any, Protocol, Self, overload

from quorate._util.contexts import EntryReminder
from quorate.errors import UsageError
from quorate.sql.connection import Asynchronous, Awaited, wait
from quorate.sql.two_phase.commit import Commit, Offload, Services, aborted_by
from quorate.sql.two_phase.databases import in_background
from quorate.sql.two_phase.dialects import Timeouts, is_conflict
from quorate.sql.two_phase.enlistment import (
    DriverConnection,
    Resource,
    is_asynchronous,
    rejecting_unenlisted_writes,
    resource_for,
)
from quorate.sql.two_phase.errors import DatabaseUnsuitable, HeuristicMixed, InDoubt
from quorate.sql.two_phase.ids import key_id
from quorate.sql.two_phase.keyed_call import KeyedCall
from quorate.sql.two_phase.participant import AnyParticipant, AsyncParticipant, Participant
from quorate.sql.two_phase.recovery import Outcome

log = logging.getLogger("quorate")


class _OfSqlAlchemy(Protocol):
    @property
    def run_sync(self) -> object: ...


class GlobalTransaction:
    """A transaction across databases. Use it in exactly one `with` or `async with` block.

    Created by `Coordinator.transaction`, which describes the exceptions that the block can raise.
    """

    def __init__(
        self, services: Services, timeouts: Timeouts, key: str | None, call: KeyedCall | None = None
    ) -> None:
        self._services = services
        self._timeouts = timeouts
        self._key_id = None if key is None else key_id(key)
        self._call = call
        self._commit: Commit | None = None
        self._resources: list[Resource] = []
        self._enlisted: list[object] = []
        self._is_open = False
        self._is_async = False
        self._guards = contextlib.ExitStack()
        self._reminder = EntryReminder("transaction")

    @property
    def id(self) -> str | None:
        """The id to pass to `Coordinator.outcome`, or None until the transaction needs one."""
        return self._commit.id if self._commit else None

    @property
    def outcome(self) -> Outcome:
        """The outcome, as far as it was known when the block ended."""
        if self._commit is None or self._is_open:
            return Outcome.UNKNOWN
        if self.repeated:
            return Outcome.COMMITTED
        return Outcome.UNKNOWN if isinstance(self._commit.error, InDoubt) else self._commit.outcome

    @property
    def repeated(self) -> bool:
        """Whether another transaction committed the idempotency key, so this one did nothing."""
        return self._commit is not None and self._commit.repeated

    @property
    def pending(self) -> list[str]:
        """The names of the databases and participants that failed after the decision to commit.

        Recovery commits the transaction there once they are reachable again.
        """
        return list(self._commit.pending) if self._commit else []

    @overload
    def enlist[T](self, resource: Participant[T] | AsyncParticipant[T]) -> T: ...
    @overload
    def enlist[AsyncSqlAlchemy: _OfSqlAlchemy](
        self, resource: AsyncSqlAlchemy
    ) -> AsyncSqlAlchemy: ...
    @overload
    def enlist[AsyncDriver: Asynchronous](self, resource: AsyncDriver) -> Awaited[AsyncDriver]: ...
    @overload
    def enlist[T](self, resource: T) -> T: ...
    def enlist(self, resource: Any) -> Any:
        """Add a session, connection or participant. Call this before its first statement.

        Args:
            resource: A SQLAlchemy `Session`, `Connection`, `AsyncSession` or `AsyncConnection`; a
                connection of psycopg, PyMySQL or aiomysql; the alias of a Django database; or one
                of the coordinator's `participants`.

        Returns:
            `resource`. If that is a connection of an asynchronous driver, used without SQLAlchemy,
            the call must be awaited. For a participant, the call instead returns the result of the
            participant's `begin` method.

        Raises:
            DatabaseUnsuitable: If the resource is not supported or is already in a transaction, or
                if this is called outside the transaction's block.

        Example:
            >>> from sqlalchemy import text
            >>> from sqlalchemy.orm import Session
            >>> with Session(orders) as session, coordinator.transaction() as tx:
            ...     tx.enlist(session).scalar(text("SELECT 1"))
            1
        """
        if self._commit is None or not self._is_open:
            raise DatabaseUnsuitable("enlist() must be called inside the transaction() block")
        if isinstance(resource, Participant | AsyncParticipant):
            return self._enlist_participant(self._commit, resource)
        if not self._services.has_databases:
            raise DatabaseUnsuitable(
                "the coordinator has no `databases`, so only a participant can be enlisted, "
                f"got {type(resource).__name__}"
            )
        if resource in self._enlisted:
            enlisted = self._resources[self._enlisted.index(resource)]
            return asyncio.sleep(0, resource) if self._is_awaited(enlisted) else resource
        if is_asynchronous(resource) != self._is_async:
            raise DatabaseUnsuitable(
                "asynchronous sessions and connections require `async with transaction()`, and "
                "blocking ones require `with transaction()`"
            )
        enlisted = resource_for(self._commit, resource)
        self._enlisted.append(resource)
        self._resources.append(enlisted)
        if self._is_awaited(enlisted):
            return _join_later(enlisted, resource)
        enlisted.join()
        return resource

    def _enlist_participant(self, commit: Commit, participant: AnyParticipant) -> object:
        is_in_greenlet = self._is_async and self._services.has_databases
        offload = _wait_for_own_thread if is_in_greenlet else _directly
        for adapter in self._services.participants:
            if adapter.participant is participant:
                return commit.add_participant(adapter, offload).changes
        raise DatabaseUnsuitable(
            f"this {type(participant).__name__} is not one of the coordinator's `participants`, so "
            "it could not be recovered after a crash; add the same object to `participants`"
        )

    def _is_awaited(self, enlisted: Resource) -> bool:
        return self._is_async and isinstance(enlisted, DriverConnection)

    def __enter__(self) -> Self:
        self._begin(_directly)
        for database in self._services.databases:
            if database.alias is not None:
                self._guards.enter_context(rejecting_unenlisted_writes(database.alias))
        return self

    def __exit__(self, _cls: object, error: BaseException | None, _traceback: object) -> bool:
        commit = self._commit
        assert commit is not None
        failure = error
        try:
            if error is None:
                self._commit_within(commit, self._resources)
        except Exception as raised:
            failure = raised
        finally:
            self._leave(commit)
        if not isinstance(failure, Exception | None):
            return False  # let a cancellation or KeyboardInterrupt propagate
        to_raise = _error_to_raise(commit, failure)
        if to_raise is None or to_raise is error:
            return to_raise is None
        raise to_raise

    async def __aenter__(self) -> Self:
        self._is_async = True
        # Only the connections of databases are bound to the event loop. Without them, the commit
        # runs in a thread, and needs neither SQLAlchemy nor greenlet.
        if self._services.has_databases:
            await _in_greenlet(self._begin, _in_thread)
        else:
            await asyncio.to_thread(self._begin, _directly)
        return self

    async def __aexit__(self, cls: object, error: BaseException | None, traceback: object) -> bool:
        run = _in_greenlet if self._services.has_databases else _in_own_thread
        return bool(await run(self.__exit__, cls, error, traceback))

    def _begin(self, offload: Offload) -> Self:
        self._reminder.dismiss()
        if self._commit is not None:
            raise UsageError("a transaction cannot be reused; call transaction() again")
        self._commit = Commit(self._services, self._timeouts, self._key_id, offload, self._call)
        self._is_open = True
        return self

    def _commit_within(self, commit: Commit, resources: list[Resource]) -> None:
        if resources:
            resources[0].around_commit(lambda: self._commit_within(commit, resources[1:]))
        else:
            commit.run()

    def _leave(self, commit: Commit) -> None:
        self._is_open = False
        self._guards.close()
        with contextlib.ExitStack() as stack:
            for resource in self._resources:
                stack.callback(_leave_quietly, resource, commit.outcome is Outcome.COMMITTED)
            commit.end_branches()
            commit.release_counter()


def commit_of(transaction: GlobalTransaction) -> Commit | None:
    """Return the state of a transaction's commit, or None if its block was never entered."""
    return transaction._commit


def resources_of(transaction: GlobalTransaction) -> list[object]:
    """Return a transaction itself, and the sessions and connections that it has enlisted."""
    return [transaction, *transaction._enlisted]


def _error_to_raise(commit: Commit, failure: BaseException | None) -> BaseException | None:
    """Return the exception that leaving the block raises, or None if the transaction committed."""
    if commit.repeated:
        return None
    if commit.outcome is Outcome.COMMITTED:
        # Callers take any other exception to mean that nothing was committed, and may retry. So an
        # error after the decision, as from a framework's hook, is logged and not raised.
        if isinstance(commit.error, HeuristicMixed):
            return commit.error
        if failure is not None:
            log.warning(
                "transaction %s is committed; ignoring the later error %r", commit.id, failure
            )
        return None
    if commit.outcome is Outcome.UNKNOWN and not isinstance(commit.error, InDoubt):
        # Something unforeseen has interrupted the commit, such as an exception from a signal
        # handler, or from a framework's cleanup after a cancellation.
        commit.error = InDoubt(str(commit.id), f"the commit was interrupted by {failure!r}")
        commit.error.__cause__ = failure
    if commit.error is not None:
        return commit.error
    if failure is not None and is_conflict(failure):
        aborted = aborted_by(failure)
        aborted.__cause__ = failure
        return aborted
    return failure


def _leave_quietly(resource: Resource, committed: bool) -> None:
    """Run a framework's cleanup and hooks. An error in them must not hide the outcome."""
    try:
        resource.leave(committed=committed)
    except Exception:
        level = logging.WARNING if committed else logging.DEBUG
        log.log(level, "ignoring an error raised after the transaction ended", exc_info=True)


async def _join_later(resource: Resource, connection: object) -> object:
    await _in_greenlet(resource.join)
    return connection


async def _in_greenlet(function: Callable[..., Any], *arguments: object) -> Any:
    try:
        import greenlet  # noqa: F401
        from sqlalchemy.util import greenlet_spawn
    except ImportError:
        raise UsageError(
            "`async with transaction()` requires SQLAlchemy and greenlet; "
            "run `pip install 'sqlalchemy[asyncio]'`"
        ) from None
    return await greenlet_spawn(function, *arguments)


def _in_thread(function: Callable[..., Any], *arguments: object) -> Any:
    return wait(asyncio.to_thread(function, *arguments))


def _directly(function: Callable[..., Any], *arguments: object) -> Any:
    return function(*arguments)


async def _in_own_thread(function: Callable[..., Any], *arguments: object) -> Any:
    # The function may wait for an `AsyncParticipant` that needs a thread of the loop's executor. If
    # such functions occupied all of those threads, no transaction could proceed.
    context = contextvars.copy_context()
    return await asyncio.wrap_future(in_background(context.run, function, *arguments))


def _wait_for_own_thread(function: Callable[..., Any], *arguments: object) -> Any:
    return wait(_in_own_thread(function, *arguments))
