"""Decides whether a memo table pays, by counting: a search does the same on every machine.

The unit is one plain call of an action or a predicate. A table earns one for each state that it
serves, and spends many to learn a result, because it notes all that the function reads. It
pays if many states look the same to the function. That is not so if the function loops over a set
of messages, for example, which differs in almost every state.
"""

from __future__ import annotations

LEARNING_COST = 8
"""The cost of learning a result, besides the columns that were read."""
COLUMN_COST = 0.5
OWN_ALLOWANCE = 200
"""What each table may spend at first, when no state has been seen twice."""
SHARED_ALLOWANCE = 6_000
SHARE_OF_SAVED = 1 / 2
"""What the reserve gains for each call that a table saves."""
SHARE_OF_PLAIN = 1 / 16
"""What it gains for each plain call, so that tables get another try as the search goes on."""
RETRY_FACTOR = 4
"""A table is retried when its function has been needed for so many times more states."""


class Reserve:
    """What all tables of a search may draw on. It bounds the cost of tables that never pay."""

    def __init__(self) -> None:
        self.balance: float = SHARED_ALLOWANCE


class Budget:
    """The account of one table. `served`: the states that were served, in either way."""

    def __init__(self, reserve: Reserve) -> None:
        self._reserve = reserve
        self._balance: float = OWN_ALLOWANCE
        self._retry_at = 0
        self.served = 0

    @property
    def is_suspended(self) -> bool:
        """Whether the function is to be called for each state, without the table."""
        return self.served < self._retry_at

    def record(self, states: int) -> None:
        """Note that so many states were served."""
        if self.is_suspended:
            self._reserve.balance += SHARE_OF_PLAIN * states
        else:
            self._balance += (1 - SHARE_OF_SAVED) * states
            self._reserve.balance += SHARE_OF_SAVED * states
        self.served += states

    def spend(self, columns: int) -> bool:
        """Pay for a result that read so many columns. Returns False if that overdraws."""
        self._balance -= LEARNING_COST + COLUMN_COST * columns
        if self._balance >= 0:
            return True
        self._reserve.balance += self._balance
        self._balance = 0
        return self._reserve.balance >= 0

    def suspend(self, pending: int) -> None:
        """Do without the table for the `pending` states, and for a while after them."""
        self._retry_at = RETRY_FACTOR * (self.served + pending)
