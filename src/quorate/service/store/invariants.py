"""How the store's invariants are checked.

A replica whose store is inconsistent must stop. If it went on, it would serve wrong results, and
pass them on to other replicas in its snapshots. There are two kinds of checks:

- Those that take constant time are always made, at the place where the invariant could break. They
  are written as `if ...: raise violation(...)`, which costs a write no function call.
- `StateMachine.check_invariants` recomputes every counter and index, which takes time in proportion
  to the size of the store. Simulations run it through an `InvariantChecker`.
"""

from __future__ import annotations

from typing import TYPE_CHECKING

from quorate.errors import ProtocolBug

if TYPE_CHECKING:
    from quorate.service.store.state_machine import StateMachine

OBJECTS_PER_ENTRY = 100
"""How many keys, leases and sessions, and how many changes, are checked per entry on average."""


def violation(invariant: str) -> ProtocolBug:
    """The error that stops a replica. `invariant` says what should have been true."""
    return ProtocolBug(f"invariant violated: {invariant}")


def require(condition: bool, invariant: str) -> None:
    """Raise ProtocolBug unless the condition holds. Unlike `assert`, this runs under `-O`, too."""
    if not condition:
        raise violation(invariant)


class InvariantChecker:
    """Checks a store as log entries are applied, at a bounded average cost per entry.

    A store of up to OBJECTS_PER_ENTRY objects is checked after every entry, and a larger one
    proportionally less often. The history has its own count, because it grows with every write.
    """

    def __init__(self, machine: StateMachine) -> None:
        self._machine = machine
        self._credit = 0
        self._history_credit = 0

    def after_entry(self) -> None:
        """Check the store if that is due. Raises ProtocolBug if an invariant is violated."""
        machine = self._machine
        self._credit += OBJECTS_PER_ENTRY
        self._history_credit += OBJECTS_PER_ENTRY
        if self._credit < len(machine.keyspace) + len(machine.leases) + len(machine.sessions):
            return
        self._credit = 0
        with_history = self._history_credit >= len(machine.keyspace.history)
        if with_history:
            self._history_credit = 0
        machine.check_invariants(with_history=with_history)
