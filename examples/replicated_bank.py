"""A teller of a replicated bank. `make run` starts three, and kills their store's leader.

To try one alone, run `python examples/replicated_bank.py`. The teller makes random transfers until
you press Enter, and prints what it has moved. After another Enter, it prints its copy of the bank.
An optional argument is the delay between two transfers, in seconds.
"""

import contextlib
import json
import random
import sys
import threading
from collections.abc import MutableMapping
from dataclasses import asdict, dataclass, field

import quorate

ACCOUNTS = ("ada", "grace", "leslie")


class Overdrawn(Exception):
    """The payer has too little money."""


@dataclass
class Bank:
    balances: MutableMapping[str, int] = field(
        default_factory=lambda: dict.fromkeys(ACCOUNTS, 1000)
    )
    transfers: int = 0

    @quorate.command
    def transfer(self, payer: str, payee: str, amount: int) -> None:
        if self.balances[payer] < amount:
            raise Overdrawn(payer)
        self.balances[payer] -= amount
        self.balances[payee] += amount
        self.transfers += 1


def main(delay_s: float = 0.0) -> None:
    enter = threading.Thread(target=sys.stdin.readline, daemon=True)
    enter.start()
    moved, transfers = dict.fromkeys(ACCOUNTS, 0), 0
    with quorate.Client(timeout=60) as client, client.replicated("bank", Bank) as bank:
        print("The teller is open.", flush=True)
        while enter.is_alive():
            payer, payee = random.sample(ACCOUNTS, 2)
            amount = random.randint(1, 100)
            with contextlib.suppress(Overdrawn):
                bank.call(Bank.transfer, payer, payee, amount)
                moved[payer] -= amount
                moved[payee] += amount
                transfers += 1
            enter.join(delay_s)
        print(json.dumps({"moved": moved, "transfers": transfers}), flush=True)
        sys.stdin.readline()
        print(json.dumps(bank.read(lambda state: asdict(state))), flush=True)


if __name__ == "__main__":
    main(*map(float, sys.argv[1:]))
