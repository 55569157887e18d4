"""Tentative calls of a replicated object."""

from functools import partial

from support.recipes.bank import Bank
from support.system.conformance.stage import Stage


async def tentative_calls_are_committed_once_and_in_their_order(stage: Stage) -> None:
    one = stage.client.replicated(stage.name, Bank, offline_directory=stage.path("one"))
    other = stage.rival.replicated(stage.name, Bank, offline_directory=stage.path("other"))
    async with one, other:
        await stage.outage(
            partial(one.call_tentative, Bank.deposit, "ada", 1),
            partial(other.call_tentative, Bank.deposit, "ada", 1),
        )
    balances = []
    for bank in (one, other):
        async with bank:  # as after a restart
            total = await bank.read(Bank.balance, "ada")
            own = [call.result() for call in await bank.tentative_calls()]
        assert len(own) >= 3
        assert own == sorted(own)
        balances += own
    assert sorted(balances) == list(range(1, total + 1))
