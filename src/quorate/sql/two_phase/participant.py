"""The interface through which any resource takes part in two-phase commit, in the terms of XA."""

import abc
from collections.abc import Iterable
from typing import Any


class Participant[Changes](abc.ABC):
    """The base class of a resource that commits together with databases or other participants.

    This API is provisional. Give an instance to the `Coordinator` of each process, and pass it to
    `GlobalTransaction.enlist`. `FileDirectory` is a complete participant.

    A transaction can span several resources. The work that it does in one resource is called a
    branch.

    Any thread of any process may call the methods, and calls for the same branch may be repeated or
    concurrent. In an `async with` block, all methods except `begin` run in a thread. The
    coordinator does not interrupt a method, so give each network request a timeout.
    """

    @abc.abstractmethod
    def identity(self) -> str:
        """Return a string that distinguishes this resource from all others, like XA's `isSameRM`.

        Recovery considers a branch finished once any participant with this identity no longer lists
        it in `recover`. The transaction's decision may then be deleted from the store. Two
        participants may therefore have the same identity only if they list the same branches.

        Returns:
            A short string that is the same in every process, such as a random id that is stored in
            the resource. The string is written to the store, so it must not contain a password.
        """

    @abc.abstractmethod
    def begin(self, xid: str) -> Changes:
        """Start a branch. This must not block, because `enlist` may call it on an event loop.

        Args:
            xid: The unique name of the branch: at most 64 letters, digits and dots.

        Returns:
            The object in which the application collects its changes. `enlist` returns that object.
        """

    @abc.abstractmethod
    def prepare(self, xid: str, changes: Changes) -> None:
        """Prepare a branch to commit. Raising any exception votes no, and aborts the transaction.

        Returning False votes no, too. By returning anything else, the method votes yes. It promises
        that the changes are durable, that `recover` lists the branch, and that any process can
        commit the branch or roll it back, however much later.

        Args:
            xid: The name of the branch.
            changes: The result of `begin`.
        """

    @abc.abstractmethod
    def commit(self, xid: str) -> None:
        """Apply a prepared branch durably. After an exception, recovery retries the call.

        Args:
            xid: The name of the branch. If the branch has already ended, do nothing.
        """

    @abc.abstractmethod
    def rollback(self, xid: str) -> None:
        """Discard the changes of a branch, whether or not the branch has been prepared.

        Args:
            xid: The name of the branch. If the branch is unknown or has committed, do nothing.
        """

    @abc.abstractmethod
    def recover(self) -> Iterable[str]:
        """List the prepared branches of all processes. Raise if the resource is unreachable.

        Returns:
            The `xid` of each branch that is prepared, and whose commit or rollback is not yet
            complete and durable. By omitting a branch, the participant confirms that it no longer
            needs the transaction's decision, which may then be deleted from the store.
        """

    def install(self) -> None:  # noqa: B027 - optional
        """Create what the resource needs, if that is missing. `Coordinator.install` calls this."""

    def clean_up(self) -> None:  # noqa: B027 - optional
        """Discard the branches of processes that died before preparing them.

        Recovery calls this method about once a minute.
        """


class AsyncParticipant[Changes](abc.ABC):
    """A `Participant` whose methods are coroutines, except for `begin`.

    This API is provisional. Create the `Coordinator` in a coroutine: the methods run on that event
    loop, also for recovery. They may be called repeatedly and concurrently for one branch.
    """

    @abc.abstractmethod
    async def identity(self) -> str:
        """Return a string that distinguishes this resource from all others, like XA's `isSameRM`.

        Recovery considers a branch finished once any participant with this identity no longer lists
        it in `recover`. The transaction's decision may then be deleted from the store. Two
        participants may therefore have the same identity only if they list the same branches.

        Returns:
            A short string that is the same in every process, such as a random id that is stored in
            the resource. The string is written to the store, so it must not contain a password.
        """

    @abc.abstractmethod
    def begin(self, xid: str) -> Changes:
        """Start a branch. This must not block, because `enlist` may call it on an event loop.

        Args:
            xid: The unique name of the branch: at most 64 letters, digits and dots.

        Returns:
            The object in which the application collects its changes. `enlist` returns that object.
        """

    @abc.abstractmethod
    async def prepare(self, xid: str, changes: Changes) -> None:
        """Prepare a branch to commit. Raising any exception votes no, and aborts the transaction.

        Returning False votes no, too. By returning anything else, the method votes yes. It promises
        that the changes are durable, that `recover` lists the branch, and that any process can
        commit the branch or roll it back, however much later.

        Args:
            xid: The name of the branch.
            changes: The result of `begin`.
        """

    @abc.abstractmethod
    async def commit(self, xid: str) -> None:
        """Apply a prepared branch durably. After an exception, recovery retries the call.

        Args:
            xid: The name of the branch. If the branch has already ended, do nothing.
        """

    @abc.abstractmethod
    async def rollback(self, xid: str) -> None:
        """Discard the changes of a branch, whether or not the branch has been prepared.

        Args:
            xid: The name of the branch. If the branch is unknown or has committed, do nothing.
        """

    @abc.abstractmethod
    async def recover(self) -> Iterable[str]:
        """List the prepared branches of all processes. Raise if the resource is unreachable.

        Returns:
            The `xid` of each branch that is prepared, and whose commit or rollback is not yet
            complete and durable. By omitting a branch, the participant confirms that it no longer
            needs the transaction's decision, which may then be deleted from the store.
        """

    async def install(self) -> None:  # noqa: B027 - optional
        """Create what the resource needs, if that is missing. `Coordinator.install` calls this."""

    async def clean_up(self) -> None:  # noqa: B027 - optional
        """Discard the branches of processes that died before preparing them.

        Recovery calls this method about once a minute.
        """


type AnyParticipant = Participant[Any] | AsyncParticipant[Any]
