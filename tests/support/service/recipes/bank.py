"""The replicated class of the documentation's examples."""

from dataclasses import dataclass, field

import quorate


@dataclass
class Bank:
    balances: dict[str, int] = field(default_factory=dict)

    @quorate.command
    def deposit(self, account: str, amount: int) -> int:
        self.balances[account] = self.balance(account) + amount
        return self.balances[account]

    def balance(self, account: str) -> int:
        return self.balances.get(account, 0)
