"""One instance of the user's class, and all calls into the user's code. Nothing here does I/O."""

from __future__ import annotations

import contextlib
from collections import Counter
from collections.abc import Callable, Collection
from copy import deepcopy
from typing import Any, NamedTuple, Self

from msgspec import msgpack

from quorate.errors import InvalidType, UsageError
from quorate.service.recipes.codec import Defaults
from quorate.service.recipes.replicated.commands import CallContext, current_call
from quorate.service.recipes.replicated.definition import Invocation, ObjectDefinition
from quorate.service.recipes.replicated.log import (
    Call,
    CallOrigin,
    Manifest,
    ObjectEntry,
    OriginProgress,
    Segment,
    StoredOutcome,
    call_id,
    decode,
    digest_of,
)
from quorate.service.recipes.replicated.outcomes import outcome_of_error, outcome_of_value

CHECKED_BYTES_MAX = 256 << 10
"""The largest state in which reads are checked for changes. Digests reveal those in larger ones."""
CHECKED_BYTES_PER_READ = 128
"""The average cost of that check: for a state ten times as large, every tenth read is checked."""

_IMMUTABLE = frozenset({type(None), bool, int, float, str, bytes})


class CallResult(NamedTuple):
    """What a command has returned or raised."""

    value: Any = None
    error: BaseException | None = None

    def unwrap(self) -> Any:
        """Return the value, or raise the error."""
        if self.error is not None:
            raise self.error
        return self.value


class ObjectMachine:
    """The state of one copy.

    Attributes:
        definition: The class.
        defaults: The values that an encoding of the state leaves out.
        calls: How many calls have been applied or skipped since the object was created.
        size: The length of the latest encoding of the state, in bytes.
        origins: What has been committed of the tentative calls of each directory.
    """

    def __init__(
        self, definition: ObjectDefinition, encoded: bytes | None, defaults: Defaults, calls: int
    ) -> None:
        self.definition = definition
        self.defaults = dict(defaults)
        self.calls = calls
        self.size = len(encoded or b"")
        self.origins: dict[str, OriginProgress] = {}
        self._reads = Counter[object]()
        self._state = (
            definition.kind() if encoded is None else definition.codec.decode(encoded, defaults)
        )

    @classmethod
    def from_snapshot(
        cls, definition: ObjectDefinition, manifest: Manifest, snapshot: bytes
    ) -> Self:
        """Decode a snapshot. Raises BadMessage if it does not fit the class."""
        machine = cls(
            definition, snapshot[: manifest.state_size], manifest.defaults, manifest.calls
        )
        machine.origins = decode(snapshot[manifest.state_size :], dict[str, OriginProgress])
        return machine

    def snapshot(self, object_id: str, segment: Segment) -> tuple[Manifest, bytes]:
        """Encode the machine as it is at the start of a segment. Raises UsageError."""
        state = self.encode()
        snapshot = state + msgpack.encode(self.origins)
        manifest = Manifest(
            object_id=object_id,
            segment=segment,
            calls=self.calls,
            size=len(snapshot),
            digest=digest_of(snapshot),
            state_size=len(state),
            state_digest=digest_of(state),
            defaults=dict(self.defaults),
            class_name=self.definition.kind.__name__,
            versions={name: command.version for name, command in self.definition.commands.items()},
        )
        return manifest, snapshot

    def clone(self) -> Self:
        """Return a machine that shares nothing mutable with this one. Raises UsageError."""
        machine = type(self)(self.definition, self.encode(), self.defaults, self.calls)
        machine.origins = deepcopy(self.origins)
        return machine

    def encode(self) -> bytes:
        """Encode the state. Raises UsageError if it would not come back the same."""
        encoded = self.definition.codec.encode(self._state, self.defaults)
        self.size = len(encoded)
        return encoded

    def apply(
        self, entry_id: str, entry: ObjectEntry, skipped: Collection[str], *, has_callers: bool
    ) -> list[CallResult]:
        """Apply the calls of an entry, and return their results if `has_callers`.

        Raises IncompatibleVersion or BadMessage before it has changed anything.
        """
        prepare = self.definition.prepare
        calls = [decode(call, Call) for call in entry.calls]
        invocations: list[Invocation] = [
            (_skipped, []) if skipped and call_id(entry_id, index) in skipped else prepare(call)
            for index, call in enumerate(calls)
        ]
        results = []
        for index, invocation in enumerate(invocations):
            value = error = None
            if (origin := calls[index].origin) is None:
                value, error = self._run(invocation, CallContext(entry.timestamp, entry_id, index))
            else:
                self._commit_tentative(calls[index], origin, invocation)
            if has_callers:  # copy the result now, before the next call changes it
                results.append(detached_result(value, error))
        self.calls += len(invocations)
        return results

    def _commit_tentative(self, call: Call, origin: CallOrigin, invocation: Invocation) -> None:
        # A program that is killed while it reconnects sends its calls again after the restart, in
        # new entries. A call counts only directly after its predecessor, so a repeated call is
        # ignored, and so is one that has overtaken an earlier call whose entry was lost.
        progress = self.origins.setdefault(origin.directory, OriginProgress())
        if origin.after == progress.nonce:
            context = CallContext(origin.timestamp, origin.nonce, 0)
            progress.outcomes.append(self._outcome(call, invocation, context))
            del progress.outcomes[: origin.saved - origin.number]
            progress.number, progress.nonce = origin.number, origin.nonce

    def run_tentative(self, call: Call, nonce: str, timestamp: float) -> StoredOutcome:
        """Apply a call that is not in the log yet, with the time and seed that it will have
        there."""
        return self._outcome(call, self.definition.prepare(call), CallContext(timestamp, nonce, 0))

    def _outcome(self, call: Call, invocation: Invocation, context: CallContext) -> StoredOutcome:
        value, error = self._run(invocation, context)
        if error is not None:
            return outcome_of_error(error)
        return outcome_of_value(lambda: self.definition.result_codec(call), value)

    def _run(
        self, invocation: Invocation, context: CallContext
    ) -> tuple[Any, BaseException | None]:
        """Run a command. Returns its value and its exception, which may be parts of the state."""
        method, arguments = invocation
        token = current_call.set(context)
        try:
            return method(self._state, *arguments), None
        except MemoryError:  # other copies may have completed the command, so this one must stop
            raise
        except Exception as error:
            return None, error
        finally:
            current_call.reset(token)

    def read(
        self, function: Callable[..., Any], args: tuple[Any, ...], kwargs: dict[str, Any]
    ) -> Any:
        """Return a copy of a function's result. Raises UsageError if it changes the state."""
        name = getattr(function, "__qualname__", type(function).__name__)
        before = self._encode_if_valid() if self._is_check_due(function) else None
        try:
            return _detached(function(self._state, *args, **kwargs), f"the result of {name}")
        except Exception as error:
            _detach_error(error)
            raise
        finally:
            if before is not None and before != self._encode_if_valid():
                self._state = self.definition.codec.decode(before, self.defaults)
                self._reads.clear()  # the next read is checked, too
                raise UsageError(
                    f"a read must not change the state, but {name} did, and was undone; decorate "
                    "it with @quorate.command, and pass it to call()"
                )

    def _is_check_due(self, function: Callable[..., Any]) -> bool:
        key = getattr(function, "__code__", None)
        count = self._reads[key]
        self._reads[key] += 1
        interval = 1 + self.size // CHECKED_BYTES_PER_READ
        return self.size <= CHECKED_BYTES_MAX and count % interval == 0

    def _encode_if_valid(self) -> bytes | None:
        try:
            return self.encode()
        except UsageError:  # the next checkpoint reports this
            return None


def _skipped(_state: object) -> None:
    raise UsageError("an operator has skipped this call, so it had no effect")


def detached_result(value: Any, error: BaseException | None) -> CallResult:
    """Return a result that shares nothing mutable with the state."""
    if error is not None:
        _detach_error(error)
        return CallResult(error=error)
    try:
        return CallResult(_detached(value, "the call took effect, but its result"))
    except InvalidType as failure:
        return CallResult(error=failure)


def _detach_error(error: BaseException) -> None:
    with contextlib.suppress(Exception):
        error.args, error.__dict__ = deepcopy((error.args, error.__dict__))


def _detached(value: Any, subject: str) -> Any:
    # A caller that appended to a returned list would otherwise change this copy and no other.
    try:
        return value if type(value) in _IMMUTABLE else deepcopy(value)
    except Exception as error:
        raise InvalidType(
            f"{subject} cannot be copied, because it is or contains an iterator, a view or a "
            f"resource; return plain data such as a list, got {type(value).__name__}"
        ) from error
