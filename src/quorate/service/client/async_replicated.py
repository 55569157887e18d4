"""The replicated object of the asyncio client."""

from __future__ import annotations

import functools
import weakref
from collections.abc import Callable
from typing import TYPE_CHECKING, Concatenate, Generic, ParamSpec, Self, TypeVar

from quorate._util.fork import PerProcess
from quorate.errors import UsageError
from quorate.service.api.errors import Unavailable
from quorate.service.api.values import Duration, optional_seconds, require_callable
from quorate.service.recipes.core import ClientCore
from quorate.service.recipes.replicated.commands import MARK

if TYPE_CHECKING:
    from quorate.service.recipes.replicated.local_copy import LocalCopy

P = ParamSpec("P")
R = TypeVar("R")
T = TypeVar("T")


class AsyncReplicated(Generic[T]):
    """This process's copy of a replicated object. This API is provisional.

    Created by `AsyncClient.replicated`.

    The copy is loaded on first use, or on entering an `async with` block, and again in a forked
    child. Commands and reads run on the client's event loop, so they should be short.

    Example:
        >>> async with client.replicated("bank", Bank) as bank:
        ...     print(await bank.call(Bank.deposit, "ada", 5))
        5
    """

    def __init__(self, core: ClientCore, name: str, kind: type[T], timeout: float | None) -> None:
        # A program that only takes a lock should not pay for these imports.
        from quorate.service.recipes.replicated.definition import definition_of
        from quorate.service.recipes.replicated.local_copy import LocalCopy
        from quorate.service.recipes.replicated.log import ObjectLog

        self._log = ObjectLog(core, name, timeout)
        self._definition = definition_of(kind)
        self._new_copy = functools.partial(LocalCopy, self._log, self._definition)
        self._copies = PerProcess[LocalCopy]()
        self._is_closed = False
        self._open_blocks = 0
        # A program that opens the object for each request, and never closes it, would otherwise
        # accumulate copies, each of which applies every call.
        weakref.finalize(self, _close_unused, self._copies).atexit = False

    def __repr__(self) -> str:
        return f"<replicated {self._definition.kind.__name__} {self._log.name!r}>"

    async def __aenter__(self) -> Self:
        self._is_closed = False
        self._open_blocks += 1
        try:
            await self._loaded_copy()
        except BaseException:
            await self.__aexit__()
            raise
        return self

    async def __aexit__(self, *_: object) -> None:
        self._open_blocks -= 1
        if self._open_blocks <= 0:  # otherwise another task or thread is still in such a block
            await self.close()

    async def close(self) -> None:
        """Discard this process's copy. The object stays in the store.

        Raises:
            InvalidType: If a command has left a state that does not fit the annotations.
        """
        self._is_closed = True
        copy = self._copies.get()
        self._copies.discard()
        if copy is not None and copy.is_current:
            await copy.close()

    async def call(
        self, command: Callable[Concatenate[T, P], R], /, *args: P.args, **kwargs: P.kwargs
    ) -> R:
        """Apply a command to all copies, once and in the same order. This is linearizable.

        An exception of the command is raised here. Changes that the command has made before are
        kept in all copies, as on an ordinary object.

        Args:
            command: A method that is marked with `quorate.command`, such as `Bank.deposit`.
            *args: Its arguments, which must fit its annotations and 256 KiB.
            **kwargs: Its keyword arguments.

        Returns:
            A copy of the command's result. The call is durable by then.

        Raises:
            UsageError: If the method is not a command, or an argument does not fit.
            RequestFailed: If the call has no effect, now or later: for example `Unavailable`,
                `StoreFull`, `IncompatibleVersion`, `Diverged` or `WritesLost`.
            OutcomeUnknown: If the call was sent, but its result did not arrive in time.

        Example:
            >>> bank = client.replicated("bank", Bank)
            >>> await bank.call(Bank.deposit, "ada", amount=5)
            5
        """
        encoded = self._definition.command_for(command).encode(args, kwargs)
        copy = await self._loaded_copy()
        result: R = (await copy.call(encoded)).unwrap()
        return result

    async def read(
        self, function: Callable[Concatenate[T, P], R], /, *args: P.args, **kwargs: P.kwargs
    ) -> R:
        """Read the state, with every call that has returned anywhere. This is linearizable.

        Args:
            function: A method, or any function of the state. It must not change the state.
            *args: Its further arguments.
            **kwargs: Its keyword arguments.

        Returns:
            A copy of the function's result.

        Raises:
            UsageError: If the function is a command, or is found to change the state.
            RequestFailed: If the store was not reached in time, or this copy has stopped.

        Example:
            >>> bank = client.replicated("bank", Bank)
            >>> await bank.read(Bank.balance, "ada")
            0
        """
        _require_reader(function)
        copy = await self._loaded_copy()
        await copy.follower.catch_up()
        result: R = await copy.read(function, args, kwargs)
        return result

    async def read_local(
        self, function: Callable[Concatenate[T, P], R], /, *args: P.args, **kwargs: P.kwargs
    ) -> R:
        """Read this process's copy, without I/O once it is loaded. This works during an outage.

        The copy has all calls that have returned from it, but may lack those of other processes.

        Args:
            function: A method, or any function of the state. It must not change the state.
            *args: Its further arguments.
            **kwargs: Its keyword arguments.

        Returns:
            A copy of the function's result.

        Raises:
            UsageError: If the function is a command, or is found to change the state.
            RequestFailed: If this copy cannot be loaded, or has stopped.

        Example:
            >>> bank = client.replicated("bank", Bank)
            >>> await bank.read_local(lambda state: len(state.balances))
            0
        """
        _require_reader(function)
        copy = await self._loaded_copy()
        result: R = await copy.read(function, args, kwargs)
        return result

    async def wait_until(self, condition: Callable[[T], R], *, wait: Duration | None = None) -> R:
        """Wait until a condition on the state holds.

        The condition is tested on the current state, and then whenever calls have arrived. A state
        that lasts only from one call to the next may be missed.

        Args:
            condition: A function of the state. It must not change the state.
            wait: Seconds to wait for the condition. None waits forever.

        Returns:
            A copy of the condition's first true result.

        Raises:
            TimeoutError: If the condition was still false after `wait`.
            RequestFailed: If the store was not reached at first, or this copy has stopped.

        Example:
            >>> bank = client.replicated("bank", Bank)
            >>> balance = await bank.call(Bank.deposit, "ada", 5)
            >>> await bank.wait_until(lambda state: state.balance("ada") >= 5, wait=10)
            True
        """
        _require_reader(condition)
        wait_s = optional_seconds(wait, "wait")
        copy = await self._loaded_copy()
        await copy.follower.catch_up()
        result: R = await copy.wait_until(condition, wait_s)
        return result

    async def _loaded_copy(self) -> LocalCopy:
        if self._is_closed:
            raise Unavailable(f"{self._log} is closed; open it again", retryable=False)
        copy = self._copies.get()
        if copy is None or not copy.is_current:
            copy = self._new_copy()
            self._copies.set(copy)
        if not copy.follower.is_loaded:
            await copy.load()
        return copy


def _close_unused(copies: PerProcess[LocalCopy]) -> None:
    if (copy := copies.get()) is not None:
        copy.close_soon()


def _require_reader(function: Callable[..., object]) -> None:
    require_callable(function, "function")
    if hasattr(function, MARK):
        raise UsageError(f"{function.__qualname__} is a command; pass it to call()")
