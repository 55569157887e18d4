"""The replicated object of the asyncio client."""

from __future__ import annotations

import functools
import weakref
from collections.abc import Callable
from pathlib import Path
from typing import TYPE_CHECKING, Any, Concatenate, Generic, ParamSpec, Self, TypeVar

from quorate._util.fork import PerProcess
from quorate.errors import UsageError
from quorate.service.api.errors import Unavailable
from quorate.service.api.values import Duration, as_int, optional_seconds, require_callable
from quorate.service.recipes.core import ClientCore
from quorate.service.recipes.replicated.commands import MARK
from quorate.service.recipes.replicated.tentative_call import TentativeCall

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

    def __init__(
        self,
        core: ClientCore,
        name: str,
        kind: type[T],
        directory: Path | None,
        timeout: float | None,
    ) -> None:
        # A program that only takes a lock should not pay for these imports.
        from quorate.service.recipes.replicated.definition import definition_of
        from quorate.service.recipes.replicated.local_copy import LocalCopy
        from quorate.service.recipes.replicated.log import ObjectLog

        self._log = ObjectLog(core, name, timeout)
        self._definition = definition_of(kind)
        self._new_copy = functools.partial(LocalCopy, self._log, self._definition, directory)
        self._copies = PerProcess[LocalCopy]()
        self._is_closed = False
        self._open_blocks = 0
        # A program that opens the object for each request, and never closes it, would otherwise
        # accumulate copies, each of which applies every call.
        weakref.finalize(self, _close_unused, self._copies).atexit = False

    def __repr__(self) -> str:
        return f"<replicated {self._definition.kind.__name__} {self._log.name!r}>"

    if not TYPE_CHECKING:  # a type checker would otherwise accept every attribute

        def __getattr__(self, name: str) -> Any:
            # `copy` asks an empty instance for `__setstate__`. Reading `_definition` would recurse.
            advice = "" if name.startswith("_") else self._definition.advice_on(name)
            raise AttributeError(f"a replicated object has no attribute {name!r}{advice}")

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
        await copy.catch_up()
        result: R = await copy.read(function, args, kwargs)
        return result

    async def read_local(
        self, function: Callable[Concatenate[T, P], R], /, *args: P.args, **kwargs: P.kwargs
    ) -> R:
        """Read this process's copy, without I/O once it is loaded. This works during an outage.

        The copy has the effect of each `call` that has returned from it, but may lack those of
        other processes. It has no tentative call that is not committed yet.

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
        await copy.catch_up()
        result: R = await copy.wait_until(condition, wait_s)
        return result

    # Tentative calls.

    async def call_tentative(
        self, command: Callable[Concatenate[T, P], R], /, *args: P.args, **kwargs: P.kwargs
    ) -> TentativeCall[R]:
        """Apply a command here without waiting for the store, and commit it when that is possible.

        The call is in the object's `directory` when this returns. It is committed once, after the
        earlier ones, even if the command has raised an exception here. The command then runs again
        on top of what others have done, so its final result may differ.

        Args:
            command: A method that is marked with `quorate.command`. Its result must fit its
                annotation, because the result is stored.
            *args: Its arguments.
            **kwargs: Its keyword arguments.

        Returns:
            The call, with its number and its tentative result.

        Raises:
            UsageError: If the call is invalid, or the directory is missing, in use or a copy.
            StorageError: If the directory cannot be written.
            RequestFailed: If this copy has never reached the store, or has stopped.

        Example:
            >>> async with client.replicated("bank", Bank, directory="offline") as bank:
            ...     call = await bank.call_tentative(Bank.deposit, "ada", 5)
            ...     final = await bank.wait_committed(call.number)
            >>> call.result(), final.result()
            (5, 5)
        """
        encoded = self._definition.command_for(command).encode(args, kwargs)
        return await (await self._loaded_copy()).tentative.call(encoded)

    async def read_tentative(
        self, function: Callable[Concatenate[T, P], R], /, *args: P.args, **kwargs: P.kwargs
    ) -> R:
        """Read the state with this copy's tentative calls on top. This does not need the store.

        Args:
            function: A method, or any function of the state. It must not change the state.
            *args: Its further arguments.
            **kwargs: Its keyword arguments.

        Returns:
            A copy of the function's result.

        Raises:
            UsageError: If the object has no `directory`, or the function changes the state.
            RequestFailed: If this copy has never reached the store, or has stopped.

        Example:
            >>> async with client.replicated("bank", Bank, directory="offline") as bank:
            ...     call = await bank.call_tentative(Bank.deposit, "ada", 5)
            ...     print(await bank.read_tentative(Bank.balance, "ada"))
            5
        """
        _require_reader(function)
        result: R = await (await self._loaded_copy()).tentative.read(function, args, kwargs)
        return result

    async def wait_committed(
        self, number: int, *, wait: Duration | None = None
    ) -> TentativeCall[Any]:
        """Wait until a tentative call is committed, also one from an earlier run of the program.

        Args:
            number: The number of the call.
            wait: Seconds to wait. None waits forever.

        Returns:
            The call, with its final result or exception.

        Raises:
            TimeoutError: If the call was still tentative after `wait`. It stays in the directory.
            UsageError: If there is no such call, or the directory is a copy.
            RequestFailed: If this copy has stopped, or the store rejects the call, as with
                `StoreFull`. The call stays in the directory.
        """
        number, wait_s = as_int(number, "number"), optional_seconds(wait, "wait")
        return await (await self._loaded_copy()).tentative.wait_committed(number, wait_s)

    async def tentative_calls(self) -> list[TentativeCall[Any]]:
        """List the calls in the object's directory, committed or not, except forgotten ones.

        Returns:
            The calls, oldest first.

        Raises:
            UsageError: If the object has no `directory`.
        """
        return await (await self._loaded_copy()).tentative.calls()

    async def forget_calls(self, through: int) -> None:
        """Delete the results of committed calls from the directory. Other calls are kept.

        Args:
            through: The number of the last call whose result the program has handled.

        Raises:
            UsageError: If the object has no `directory`.
        """
        await (await self._loaded_copy()).tentative.forget(as_int(through, "through"))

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
