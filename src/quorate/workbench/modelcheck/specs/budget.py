"""Decides whether a memo table saves more work than it costs.

Costs are counted, not timed, so that a search behaves the same on every machine. The unit is one
plain call of an action or a predicate. A table earns one unit for each state that it serves. It
spends many units to learn a result, because it must record everything that the function reads.

A table therefore pays off only if many states look the same to its function. That is not the case
if, for example, the function loops over a set of messages that differs in almost every state.
"""

LEARNING_COST = 8
"""The fixed cost of learning a result. Each column that was read adds COLUMN_COST."""
COLUMN_COST = 0.5
OWN_ALLOWANCE = 200
"""What each table may spend at first, when no state has been seen twice."""
SHARED_ALLOWANCE = 6_000
SHARE_OF_SAVED = 1 / 2
"""What the reserve gains for each call that a table saves."""
SHARE_OF_PLAIN = 1 / 16
"""What the reserve gains for each plain call, so that suspended tables get another chance."""
RETRY_FACTOR = 4
"""A suspended table is retried once the number of states served has grown by this factor."""


class Reserve:
    """A shared allowance of work, which memo tables spend once their own budget is exhausted.

    It limits the total time that a search loses on tables that cost more than they save.
    """

    def __init__(self) -> None:
        self.balance: float = SHARED_ALLOWANCE


class Budget:
    """Tracks the work that one memo table has saved and spent, to decide whether to use it.

    `served` counts the states for which a result was given, from the table or by a plain call.
    """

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
        """Record that results were given for `states` more states, and credit the budget.

        Part of the credit goes to the reserve that all tables share. While the table is suspended,
        only the reserve is credited.
        """
        if self.is_suspended:
            self._reserve.balance += SHARE_OF_PLAIN * states
        else:
            self._balance += (1 - SHARE_OF_SAVED) * states
            self._reserve.balance += SHARE_OF_SAVED * states
        self.served += states

    def spend(self, columns: int) -> bool:
        """Charge the cost of caching one result, for which the function read `columns` columns.

        Returns False if both this budget and the shared reserve are exhausted.
        """
        self._balance -= LEARNING_COST + COLUMN_COST * columns
        if self._balance >= 0:
            return True
        self._reserve.balance += self._balance
        self._balance = 0
        return self._reserve.balance >= 0

    def suspend(self, pending: int) -> None:
        """Stop using the memo table for now, because it costs more than it saves.

        The table is tried again once the number of states served, including the `pending` ones, has
        grown by RETRY_FACTOR.
        """
        self._retry_at = RETRY_FACTOR * (self.served + pending)
