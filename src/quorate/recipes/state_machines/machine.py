"""What the log needs from a state machine, and the adapter for a machine of the user."""

import contextlib
import inspect
import threading
from collections.abc import Callable, Iterable
from typing import Any, NamedTuple, Protocol, cast
from weakref import WeakValueDictionary

from quorate._util.deferred_bodies import reject_generator
from quorate._util.fork import PerProcess
from quorate._util.threads import native_mutex
from quorate.errors import InvalidType, InvalidValue
from quorate.recipes.keys.core import ClientCore
from quorate.recipes.keys.repetition import Kind, Run, call_in
from quorate.recipes.state_machines.interface import StateMachine
from quorate.recipes.state_machines.log import Expiry, ObjectKind
from quorate.store.api.errors import Diverged

_IN_PLACE = "write `def restore(self, snapshot)`, and set the attributes of `self` in it"


class CommandOutcome(NamedTuple):
    """What a command has returned, or why it has failed."""

    value: Any = None
    error: BaseException | None = None

    def unwrap(self) -> Any:
        """Return the value, or raise the error."""
        if self.error is not None:
            raise self.error
        return self.value


class DrivenMachine(Protocol):
    """A state machine, as the follower drives it.

    Attributes:
        kind: Whether this is a replicated object or a user's state machine. Only the copies of a
            user's machine compare the digests of their snapshots, because only those copies run
            user code that could make them differ.
        class_name: The name of the user's class; "" if the machine was opened without that class,
            as in an operator's command.
        size: The approximate length of a snapshot of the present state, in bytes.
    """

    kind: ObjectKind
    class_name: str
    size: int

    def apply(self, command: bytes) -> object:
        """Apply a command, and return its result. Any exception stops the copy."""

    def snapshot(self) -> Iterable[bytes]:
        """Return the present state in pieces, which later commands do not affect."""

    def state_checksum(self) -> bytes:
        """Return a value that is cheap to compute, and equal in all copies with the same log."""

    def expiries(self) -> tuple[Expiry, ...]:
        """Return the parts of the state that become garbage at some time."""

    def restore(self, snapshot: bytes | None) -> None:
        """Replace the state with a snapshot, or with the initial state. This runs in a thread."""


_adapters: WeakValueDictionary[int, UserMachine] = WeakValueDictionary()
"""The adapters that are in use, by the ids of their instances."""


class UserMachine:
    """Adapts the user's `StateMachine` to the interface that the follower needs.

    The constructor raises InvalidType if the user's object lacks a required method. Its `core` is
    the client through which `apply` must not write.

    Attributes:
        instance: The user's object.
    """

    kind = ObjectKind.STATE_MACHINE

    def __init__(self, name: str, instance: StateMachine, core: ClientCore | None = None) -> None:
        if isinstance(instance, type):
            raise InvalidType(f"machine must be an instance, such as {instance.__name__}()")
        self.class_name = type(instance).__name__
        for method in ("apply", "snapshot", "restore"):
            if not callable(getattr(instance, method, None)):
                raise InvalidType(f"machine must have the method {method}, got {self.class_name}")
            reject_generator(getattr(instance, method), f"{self.class_name}.{method}")
            if inspect.iscoroutinefunction(getattr(instance, method)):
                raise InvalidType(f"{self.class_name}.{method} must not be `async def`")
        # Two copies in one instance would apply each command twice.
        if _adapters.setdefault(id(instance), self) is not self:
            raise InvalidValue(f"machine is already in use; pass a new {self.class_name}()")
        self.instance = instance
        # The thread of a closed copy may still be running when the next copy loads the machine.
        self._mutex: PerProcess[threading.RLock] = PerProcess()
        self.size = 0
        self._name = name
        self._core = core
        (self._initial,) = self.snapshot()
        self._is_restore_proven = False

    def apply(self, command: bytes) -> object:
        """Apply a command. Raises Diverged if the user's code raises."""
        try:
            # Each copy applies the command, and so does each later process that loads the log.
            return call_in(Run(self._core, Kind.COMMAND), self.instance.apply, command)
        except Exception as error:
            # The exception may have a local cause, such as a missing module, and other copies may
            # have applied the command. If this copy went on, its next snapshot would erase that
            # command for everybody.
            raise self._stopped("apply", error) from error

    def snapshot(self) -> list[bytes]:
        """Return the state. Raises whatever the user's code raises, and InvalidType."""
        with self._mutex.get_or_create(native_mutex):
            snapshot = self.instance.snapshot()
        if not isinstance(snapshot, bytes):
            raise InvalidType(
                f"{self.class_name}.snapshot() must return bytes, got {type(snapshot).__name__}"
            )
        self.size = len(snapshot)
        return [snapshot]

    def state_checksum(self) -> bytes:
        """Return no checksum, because the copies compare the digests of their whole snapshots."""
        return b""

    def expiries(self) -> tuple[Expiry, ...]:
        """Return nothing, because only the user's commands remove anything from the state."""
        return ()

    def restore(self, snapshot: bytes | None) -> None:
        """Replace the state. Raises Diverged if the user's code raises."""
        snapshot = self._initial if snapshot is None else snapshot
        try:
            with self._mutex.get_or_create(native_mutex):
                before = snapshot if self._is_restore_proven else self.instance.snapshot()
                result = cast("Callable[[bytes], object]", self.instance.restore)(snapshot)
                is_ignored = before != snapshot and self.instance.snapshot() == before
            # The copy would go on without the snapshot's state, and its next snapshot would erase
            # that state for everybody.
            if result is not self.instance and isinstance(result, type(self.instance)):
                raise InvalidType(f"it must not return a new {self.class_name}; {_IN_PLACE}")
            # An earlier release may have encoded the present state with other bytes.
            if is_ignored and _leaves_blank(type(self.instance), snapshot):
                raise InvalidType(f"it has changed nothing, as with `self = …`; {_IN_PLACE}")
            self._is_restore_proven |= before != snapshot
        except Exception as error:
            raise self._stopped("restore", error) from error
        self.size = len(snapshot)

    def _stopped(self, method: str, error: Exception) -> Diverged:
        return Diverged(
            f"this copy of {self._name!r} has stopped, because {self.class_name}.{method}() raised "
            f"{error!r}. The store still has all commands; correct the code, and open it again"
        )


def _leaves_blank(cls: type[StateMachine], snapshot: bytes) -> bool:
    """Return whether `restore` neither needs nor sets an attribute of a blank instance."""
    with contextlib.suppress(Exception):
        (blank := object.__new__(cls)).restore(snapshot)
        return object.__getstate__(blank) is None
    return False
