"""The ids of transactions, branches and idempotency keys.

A branch is named `q1.STORE.COUNTER.NUMBER.INDEX`. A database keeps that name with the prepared
branch, and it is all that recovery needs in order to look up the decision. COUNTER ends with the
tag of its decision log, unless that is the default log of a client without a namespace.
"""

import hashlib
import re
import secrets
from typing import NamedTuple

DEFAULT_LOG = "transactions"
"""The name of the decision log of a coordinator that is given no other."""

_NAME = re.compile(
    r"q1\.([0-9a-f]{1,16})\.([0-9a-f]{1,16}(?:-[0-9a-f]{10})?)\.([0-9]{1,18})(\.[0-9]+)?"
)
_KEY_ID = re.compile(r"k1\.[0-9a-f]{40}")


class TransactionId(NamedTuple):
    """Where a transaction is decided: the store, the decision counter, and the number in it."""

    store_id: int
    counter: str
    number: int

    def __str__(self) -> str:
        return f"q1.{self.counter_name}.{self.number}"

    @property
    def counter_name(self) -> str:
        """The name of the counter, which is unique across stores."""
        return f"{self.store_id:x}.{self.counter}"

    @property
    def log_tag(self) -> str:
        """The result of `log_tag` for the decision log that has the counter."""
        return "".join(self.counter.partition("-")[1:])

    def branch_name(self, index: int) -> str:
        """Return the name under which a database prepares this transaction's `index`th branch."""
        return f"{self}.{index}"

    @classmethod
    def parse(cls, name: str) -> TransactionId | None:
        """Parse a transaction id or a branch name. Return None if it is not one of Quorate's."""
        match = _NAME.fullmatch(name)
        return cls(int(match[1], 16), match[2], int(match[3])) if match else None


def log_tag(name: str) -> str:
    """Return the suffix of the counters in a decision log, whose name includes its namespace."""
    # The name itself would not fit: MySQL allows only 64 bytes for the name of a branch.
    return "" if name == DEFAULT_LOG else f"-{hashlib.sha256(name.encode()).hexdigest()[:10]}"


def key_id(key: str) -> str:
    """Return the id under which an idempotency key is stored. It needs no quoting in SQL."""
    return f"k1.{hashlib.sha256(key.encode()).hexdigest()[:40]}"


def unique_key_id() -> str:
    """Return an id of the same form that no other transaction uses."""
    return f"k1.{secrets.token_hex(20)}"


def is_key_id(id: str) -> bool:
    """Return whether `id` has the form of a result of `key_id`."""
    return _KEY_ID.fullmatch(id) is not None
