"""What the programs replicate. Each class has an old and a new release, which run at once.

Each call has a unique number, which the state keeps. The number is odd if the new release has made
the call. The new release also keeps it in a field that the old release does not have.
"""

import zlib
from collections.abc import MutableMapping
from dataclasses import dataclass, field

import quorate

Summary = tuple[int, int]
View = tuple[Summary, ...]

ACCOUNTS = 6
OPENING_BALANCE = 5


@dataclass
class Numbers:
    """A list on which all calls conflict. Its length and checksum identify the whole list."""

    numbers: list[int] = field(default_factory=list)
    checksum: int = 0

    @quorate.command
    def append(self, number: int) -> View:
        self.numbers.append(number)
        self.checksum = zlib.crc32(b"%d" % number, self.checksum)
        return self.view()

    def view(self) -> View:
        return ((len(self.numbers), self.checksum),)


@dataclass
class NewNumbers(Numbers):
    signed: list[int] = field(default_factory=list)

    @quorate.command
    def append(self, number: int) -> View:
        self.signed.append(number)
        return super().append(number)


class Machine:
    """The same list on the lower layer."""

    def __init__(self) -> None:
        self.state = Numbers()

    def apply(self, command: bytes) -> bytes:
        return b"%d %d" % self.state.append(int(command))[0]

    def snapshot(self) -> bytes:
        return b" ".join(b"%d" % number for number in self.state.numbers)

    def restore(self, snapshot: bytes) -> None:
        self.state = Numbers()
        for number in snapshot.split():
            self.state.append(int(number))

    def view(self) -> View:
        return self.state.view()


class NewMachine(Machine):
    """Other code with the same meaning, which is all that a release of a state machine may be."""

    def restore(self, snapshot: bytes) -> None:
        numbers = snapshot.split()
        self.state = Numbers([*map(int, numbers)], zlib.crc32(b"".join(numbers)))


@dataclass
class Room:
    """A list that is deleted and created again. Its `id` is the number of the call that created it.

    Both releases use this class.
    """

    id: int
    numbers: list[int] = field(default_factory=list)

    @quorate.command
    def join(self, number: int) -> View:
        self.numbers.append(number)
        return self.view()

    def view(self) -> View:
        return ((self.id, len(self.numbers)),)

    def may_close(self) -> bool:
        """Return the condition for a deletion, which each call reverses."""
        return len(self.numbers) % 2 == 1


@dataclass
class Queue:
    """Numbers in their order of arrival. A put and a take undo each other.

    A batch with both can therefore have no writes. Both releases use this class.
    """

    numbers: list[int] = field(default_factory=list)

    @quorate.command
    def put(self, number: int) -> None:
        self.numbers.append(number)

    @quorate.command
    def take(self) -> int | None:
        return self.numbers.pop(0) if self.numbers else None


class Overdrawn(Exception):
    """A transfer was rejected. The argument is what the command has seen."""


def partner_of(account: int) -> int:
    """Return the account that covers the debts of this one."""
    return account ^ 1


@dataclass
class Account:
    balance: int = OPENING_BALANCE
    numbers: list[int] = field(default_factory=list)


@dataclass
class Bank:
    """Accounts in pairs. An account may be overdrawn, but a pair may not.

    A transfer reads the partner of its source, and does not change that partner. Two transfers from
    the accounts of one pair can therefore have write skew, although they change different items.
    """

    accounts: MutableMapping[int, Account] = field(default_factory=dict)

    @quorate.command
    def transfer(self, number: int, source: int, target: int, amount: int) -> View:
        seen = self.view(source, partner_of(source), target)
        self._book(number, source, -amount)
        self._book(number, target, amount)
        if sum(balance for balance, _ in self.view(source, partner_of(source))) < 0:
            raise Overdrawn(seen)  # after the changes, which must be undone
        return seen

    def _book(self, number: int, key: int, amount: int) -> None:
        account = self.accounts.setdefault(key, Account())
        account.balance += amount
        account.numbers.append(number)

    def view(self, *keys: int) -> View:
        """Return the balance and the number of transfers of some accounts, or of all."""
        accounts = (self.accounts.get(key) or Account() for key in keys or range(ACCOUNTS))
        return tuple((account.balance, len(account.numbers)) for account in accounts)


@dataclass
class NewAccount(Account):
    signed: list[int] = field(default_factory=list)


@dataclass
class NewBank(Bank):
    accounts: MutableMapping[int, NewAccount] = field(default_factory=dict)

    def _book(self, number: int, key: int, amount: int) -> None:
        self.accounts.setdefault(key, NewAccount()).signed.append(number)
        super()._book(number, key, amount)
