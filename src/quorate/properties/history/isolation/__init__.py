"""Checks whether recorded transactions are serializable, or meet a weaker isolation level.

Transactions append to lists and read them, or write and read registers. Each value is written only
once to each key, so reads show which transactions must have come before others. A level forbids
some cycles of that relation, and some single reads. Such a cycle proves a violation. If there is
none, a search settles the order of the writes that reads leave open.

Source: Adya, Weak Consistency, MIT 1999 (the levels and their cycles); Kingsbury and Alvaro, Elle,
VLDB 14(3) 2020 (inference from reads, and the names).
"""

from quorate.properties.history.isolation.checker import (
    MODELS,
    Anomaly,
    IsolationResult,
    check_transactions,
)
from quorate.properties.history.isolation.levels import LEVELS, STRICTEST
from quorate.properties.history.isolation.report import SHOWN_MAX, report_isolation
from quorate.properties.history.isolation.transactions import (
    Transaction,
    read_transactions,
    transactions_of,
)
