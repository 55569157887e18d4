"""The replicated class and the state machine of the documentation's examples."""

from collections.abc import MutableMapping
from dataclasses import dataclass, field

import quorate


@dataclass
class Bank:
    balances: MutableMapping[str, int] = field(default_factory=dict)

    @quorate.command
    def deposit(self, account: str, amount: int) -> int:
        self.balances[account] = self.balance(account) + amount
        return self.balances[account]

    def balance(self, account: str) -> int:
        return self.balances.get(account, 0)


class Counter:
    total = 0

    def apply(self, command: bytes) -> bytes:
        self.total += int(command)
        return b"%d" % self.total

    def snapshot(self) -> bytes:
        return b"%d" % self.total

    def restore(self, snapshot: bytes) -> None:
        self.total = int(snapshot)
