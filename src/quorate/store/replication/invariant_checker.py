"""Decides when a simulated replica checks its whole store; see `state/invariants.py`."""

from quorate.store.state.state_machine import StateMachine

OBJECTS_PER_ENTRY = 100
"""How many keys, leases and sessions, and how many changes, are checked per entry on average."""


class InvariantChecker:
    """Checks a store as log entries are applied, at a bounded average cost per entry.

    A store of up to OBJECTS_PER_ENTRY objects is checked after every entry, and a larger store
    proportionally less often. The history of changes grows with every write, so its own size
    determines how often a check includes the history.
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
