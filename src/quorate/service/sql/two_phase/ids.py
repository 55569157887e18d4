"""The names of transactions, of their branches, and of their idempotency keys."""

from __future__ import annotations

import hashlib
import re
from typing import NamedTuple

_NAME = re.compile(r"q1\.([0-9a-f]{1,16})\.([0-9a-f]{1,16})\.([0-9]{1,18})(\.[0-9]+)?")
_KEY_ID = re.compile(r"k1\.[0-9a-f]{40}")


class TransactionId(NamedTuple):
    """A transaction's place in a store: the lane, and its number in that lane."""

    store_id: int
    counter: str
    number: int

    def __str__(self) -> str:
        return f"q1.{self.counter_name}.{self.number}"

    @property
    def counter_name(self) -> str:
        """The name of the lane among those of all stores."""
        return f"{self.store_id:x}.{self.counter}"

    def branch_name(self, index: int) -> str:
        """The name under which a database knows its branch."""
        return f"{self}.{index}"

    @classmethod
    def parse(cls, name: str) -> TransactionId | None:
        """The transaction with this id or branch name; None if Quorate has not made the name."""
        match = _NAME.fullmatch(name)
        return cls(int(match[1], 16), match[2], int(match[3])) if match else None


def key_id(key: str) -> str:
    """The id of whichever transaction commits with an idempotency key. It is safe within SQL."""
    return f"k1.{hashlib.sha256(key.encode()).hexdigest()[:40]}"


def is_key_id(id: str) -> bool:
    """Whether `key_id` has made this id."""
    return _KEY_ID.fullmatch(id) is not None
