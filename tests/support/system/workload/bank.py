"""Transfers between accounts, and readers that must never see half of one.

An account that does not exist has a balance of 0, so the balances always add up to 0.
"""

import asyncio
import random
from collections import deque
from collections.abc import Iterable, Mapping

from quorate import AsyncClient, AsyncTransaction, Compacted, Item, Key
from support.system.workload.journal import Journal
from support.system.workload.setting import Setting, Violated

PREFIX = b"bank/"
ACCOUNTS = [b"bank/%d" % number for number in range(5)]
BALLAST = [account + b" ballast" for account in ACCOUNTS[:4]]
"""Values between the accounts, so that a range of all accounts has several pages."""


class Bank:
    """The clients of the bank."""

    def __init__(self, setting: Setting, journal: Journal) -> None:
        self._setting = setting
        self._journal = journal
        self._revisions: deque[int] = deque(maxlen=20)  # of recent transfers
        self._has_ballast = False

    async def transfer(self, name: str) -> None:
        """Run a client that moves money."""
        await self._setting.repeat(name, self._transfer, self._setting.think_s)

    async def _transfer(self, client: AsyncClient) -> None:
        payer, *payees = random.sample(ACCOUNTS, random.choice((2, 3)))
        amount = random.randint(1, 99)
        changes = {payer: -amount * len(payees)} | dict.fromkeys(payees, amount)
        if random.random() < 0.5:
            await client.atomic(_add)(changes)
        else:
            await self._add_by_txn(client, changes)
        self._setting.counts["transfers"] += 1

    async def _add_by_txn(self, client: AsyncClient, changes: Mapping[bytes, int]) -> None:
        items = await asyncio.gather(*map(client.get, changes))
        unchanged = []
        values: dict[bytes, bytes] = {}
        for (key, change), item in zip(changes.items(), items, strict=True):
            unchanged.append(Key(key).mod_revision == (item.mod_revision if item else 0))
            values[key] = b"%d" % (change + (int(item.value) if item else 0))
        puts = [Key(key).put(value) for key, value in values.items()]
        result = await client.txn(*unchanged, then=puts)
        if result.succeeded:
            self._journal.written(result.revision, values)
            self._revisions.append(result.revision)

    async def audit(self, name: str) -> None:
        """Run a client that reads all accounts, now or in the past."""
        await self._setting.repeat(name, self._audit, 5 * self._setting.think_s)

    async def _audit(self, client: AsyncClient) -> None:
        if not self._has_ballast:
            for key in BALLAST:
                await client.put(key, "x" * self._setting.ballast_bytes)
            self._has_ballast = True
        acknowledged = self._journal.acknowledged
        past = random.choice(self._revisions) if self._revisions and random.random() < 0.5 else None
        try:
            items = await client.range(prefix=PREFIX, revision=past)
        except Compacted:
            self._setting.counts["compacted reads"] += 1
            return
        check_balances("snapshot", balances_of(items))
        if past is None and items.revision < acknowledged:
            raise Violated(
                "snapshot", f"a range is of revision {items.revision}, not {acknowledged}"
            )
        self._journal.read("snapshot", past or items.revision, PREFIX, items)
        self._setting.counts["ranges" if past is None else "past reads"] += 1


async def _add(transaction: AsyncTransaction, changes: Mapping[bytes, int]) -> None:
    for key, change in changes.items():
        transaction.put(key, await transaction.get(key, 0) + change)


def balances_of(items: Iterable[Item]) -> dict[bytes, int]:
    """The balance of each account among these items."""
    return {item.key: int(item.value) for item in items if item.key in ACCOUNTS}


def check_balances(promise: str, balances: Mapping[bytes, int]) -> None:
    """Raise Violated unless they add up."""
    if sum(balances.values()):
        raise Violated(promise, f"a part of a transfer is missing from {balances}")
