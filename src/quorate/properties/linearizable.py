"""Linearizability as a property of a world.

Clients output `Called` and `Returned`, the observer `History` records their operations, and
`linearizable(model)` checks that history.

Source: Herlihy and Wing, Linearizability, TOPLAS 12(3) 1990.
"""

import functools
from typing import Self

import msgspec

from quorate.errors import UsageError
from quorate.kernel import (
    GlobalState,
    NodeId,
    Observer,
    Output,
    Property,
    Request,
    always,
    eventually,
)
from quorate.properties.history.linearizability import check_history
from quorate.properties.history.models import (
    UNKNOWN,
    Counter,
    Model,
    RecordedOperation,
    Register,
    Value,
)


class Called(Request, frozen=True):
    """The output with which a client calls an operation.

    Attributes:
        name: The name of the operation.
        argument: Its argument; a tuple if there are several.
        key: The object that it applies to, if there are several.
    """

    name: str
    argument: Value = None
    key: Value = None


class Returned(Output, frozen=True):
    """The output with which a client's open operation returns.

    Attributes:
        result: The result of the operation.
    """

    result: Value = None


class History(Observer, frozen=True):
    """An observer that records the operations of all clients.

    Times are normalized to the order of calls and returns, so that equivalent histories are equal.
    An operation that is still open when its client calls another one, as after a crash, never
    returns.

    Attributes:
        operations: The operations so far, by client and in order.
    """

    operations: tuple[RecordedOperation, ...] = ()

    def see(self, node: NodeId, output: Output) -> Self:
        """Add an output to the history, if it is `Called` or `Returned`.

        Args:
            node: The client.
            output: Its output.

        Returns:
            The history after that output.

        Raises:
            UsageError: If a client outputs `Returned` without an open operation.
        """
        if not isinstance(output, Called | Returned):
            return self
        now = max((op.called for op in self.operations), default=0)
        others = tuple(op for op in self.operations if op.process != node)
        mine = tuple(op for op in self.operations if op.process == node)
        if isinstance(output, Called):
            now += any(op.returned == now for op in self.operations)
            call = RecordedOperation(
                process=node,
                name=output.name,
                argument=output.argument,
                result=UNKNOWN,
                key=output.key,
                called=now,
                returned=None,
            )
            mine = (*mine, call)
        elif not mine or mine[-1].returned is not None:
            raise UsageError(f"{node} must output Called before it outputs Returned")
        else:
            done = msgspec.structs.replace(mine[-1], result=output.result, returned=now)
            mine = (*mine[:-1], done)
        inorder = sorted((*others, *mine), key=lambda op: (str(op.process), op.called))
        return type(self)(self.me, tuple(inorder))


def linearizable(model: Model, name: str = "linearizable") -> Property:
    """Make the property that the operations recorded by `History` are linearizable.

    Args:
        model: The sequential specification of each object.
        name: The name of the property in verdicts.

    Returns:
        An invariant for a world that has a `History` among its observers.

    Raises:
        UsageError: When the property is evaluated, if a history is too long to check.
    """

    @functools.lru_cache(maxsize=1 << 16)
    def explained(operations: tuple[RecordedOperation, ...]) -> bool:
        outcome = check_history(operations, model)
        if outcome.verdict == "unknown":
            raise UsageError(
                f"the history is too long to check for linearizability: {outcome.reason}"
            )
        return outcome.verdict == "holds"

    def holds(state: GlobalState) -> bool:
        """Each operation appears to take effect at one instant between its call and its return."""
        return all(explained(history.operations) for history in state.roles(History))

    return always(name, holds, reads_actors=True)


linearizable_register = linearizable(Register(), "linearizable register")
"""The history of reads and writes is linearizable as one register."""


linearizable_counter = linearizable(Counter(), "linearizable counter")
"""The history of additions and reads is linearizable as one counter."""


def _answered(state: GlobalState) -> bool:
    last = {op.process: op for history in state.roles(History) for op in history.operations}
    return bool(last) and all(op.returned is not None for op in last.values())


answered = eventually("every client is answered", _answered, reads_actors=True)
"""Once faults have ceased, the last operation of each client has returned."""
