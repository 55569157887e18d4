"""Events that happen while a copy lags, and what the copy's next operation must then report.

`check_event` runs on simulated hosts and on real servers. To find failing seeds:
`PYTHONPATH=tests python -m campaigns.objects.lagging FROM TO`.
"""

import asyncio
import enum
import itertools
import random
import sys
from collections.abc import Awaitable, Callable
from dataclasses import dataclass
from typing import Any

import pytest

from campaigns.objects.workload import lagging_on_etcd
from campaigns.postgres.seeded import fail_over
from campaigns.verdict import conclude, summary
from quorate import AsyncClient, ObjectDeleted, OutcomeUnknown, PermissionDenied, WritesLost
from quorate.client.async_client import core_of
from quorate.recipes.state_machines.log import MachineLog
from quorate.recipes.state_machines.pacer import BUSY_ENTRIES
from quorate.store.api.auth_tokens import new_token
from quorate.store.api.messages import Compact
from support.recipes.bank import Bank
from support.recipes.object_faults import balance, deposit, store_snapshot
from support.recipes.objects import KillableClient, copy_of
from support.recipes.simulated_stores import ETCD_API, PACING_STORES, simulated_store
from support.simulator import World, run_seed
from support.waiting import HANG_S, eventually

Action = Callable[[], Awaitable[Any]]


class LagEvent(enum.StrEnum):
    """What happens during the lag. The value is also the name of the object."""

    COMPACTION = "compaction"
    DELETION = "deletion"
    OBJECT_RESTORE = "object-restore"
    STORE_RESTORE = "store-restore"
    FAILOVER = "failover"
    DENIAL = "denial"


@dataclass
class Operator:
    """What can be done to a store.

    Attributes:
        root: Where the other writer connects.
        user: Where the lagging copy connects. On PostgreSQL it must not share root's connection.
        fail_over: Kills the leader, or the only server, which is then replaced.
        back_up: Returns an action that takes the whole store back to its present state.
        deny: Takes away the permissions of `user`.
        as_root: Runs an action in the process of the other writer.
    """

    root: Any
    user: Any
    fail_over: Action
    back_up: Callable[[], Awaitable[Action]] | None = None
    deny: Action | None = None
    as_root: Callable[[Action], Awaitable[Any]] = lambda action: action()

    @property
    def events(self) -> list[LagEvent]:
        """The events that this store supports. The denial is last, because it is permanent."""
        needs = {LagEvent.STORE_RESTORE: self.back_up, LagEvent.DENIAL: self.deny}
        return [event for event in LagEvent if needs.get(event, True)]


async def add_user(root: Any) -> tuple[str, Action]:
    """Create a user of all objects. Returns its token, and an action that removes its role."""

    async def deny() -> None:
        async with AsyncClient(root, timeout=HANG_S) as client:
            await client.users.remove_role("bank")

    async with AsyncClient(root, timeout=HANG_S) as client:
        await client.users.set_role("bank", read=list(LagEvent), write=list(LagEvent))
        await client.users.set("ada", roles=["bank"])
        return (await client.users.create_token("ada")).secret, deny


async def check_event(operator: Operator, event: LagEvent) -> None:
    """Let a copy lag, cause an event, and check the copy."""

    async def other_writer(deposits: int, then: Callable[[Any], Any] | None = None) -> Any:
        async def work() -> Any:
            # Closing an ordinary client may compact the log, which is an event of its own here.
            client = KillableClient(operator.root, timeout=HANG_S)
            try:
                writer = client.replicated(event.value, Bank)
                for _ in range(deposits):
                    await deposit(writer)
                return await (then(writer) if then else writer.read(balance))
            finally:
                await client.close()

        return await operator.as_root(work)

    async def cause(writer: Any) -> int:
        # A replica's periodic messages end a lag, so it may take several calls to build one up.
        total, missed = await deposit(writer), random.randint(2, 4)
        async with asyncio.timeout(HANG_S):
            while _applied(writer) < _applied(bank) + missed:
                total = await deposit(writer)

        log = copy_of(writer).log
        if event is LagEvent.COMPACTION:
            await store_snapshot(writer, ends_segment=random.random() < 0.5)
            await log.core.write(Compact((await log.read_head())[1]))
        elif event in (LagEvent.DELETION, LagEvent.OBJECT_RESTORE):
            await log.delete()
            if event is LagEvent.OBJECT_RESTORE:
                await log.restore(items)
        return total

    await other_writer(1)
    restore = await operator.back_up() if event is LagEvent.STORE_RESTORE else None
    async with AsyncClient(operator.user, timeout=HANG_S) as client:
        log = MachineLog(core_of(client), event.value, None)
        items = await log.read_items(log.prefix)
        bank = await client.replicated(event.value, Bank, refresh_interval=HANG_S).__aenter__()
        seen = await other_writer(BUSY_ENTRIES + 1)
        assert await bank.read(balance) == seen
        if not str(operator.user).startswith("etcd"):
            await eventually(lambda: copy_of(bank).follower.pacing.is_paced)

        with lagging_on_etcd(1.0, copy_of(bank).follower):
            total = await other_writer(0, cause)
            actions = {LagEvent.FAILOVER: operator.fail_over, LagEvent.DENIAL: operator.deny}
            if action := actions.get(event, restore):
                await action()
            expected = await _check_next_operation(bank, event, total)
    assert await other_writer(0) == expected


def _applied(bank: Any) -> int:
    return copy_of(bank).follower.position.entries


async def _check_next_operation(bank: Any, event: LagEvent, total: int) -> int:
    """Make a call or a read. Returns the balance that the store must have afterwards."""
    amount = random.randint(0, 1)
    operation = deposit(bank) if amount else bank.read(balance)
    if event in (LagEvent.COMPACTION, LagEvent.FAILOVER):
        assert await operation == total + amount
        return total + amount

    error, remaining = {
        LagEvent.DELETION: (ObjectDeleted, 0),
        LagEvent.OBJECT_RESTORE: (ObjectDeleted, 1),
        LagEvent.STORE_RESTORE: (WritesLost, 1),
        LagEvent.DENIAL: (PermissionDenied, total),
    }[event]
    try:
        with pytest.raises(error):
            await operation
    except OutcomeUnknown:  # the connection broke with the call in flight
        assert amount
        assert event in (LagEvent.STORE_RESTORE, LagEvent.DENIAL)
    return remaining


STORES = (*PACING_STORES, ETCD_API)


async def scenario(world: World, name: str = "") -> None:
    """Cause each event on one simulated store."""
    name = name or STORES[world.seed % len(STORES)]

    async def restart_hosts() -> None:
        if name == "postgres":
            fail_over(world, store.server, store.server.tables.backup())
            return await asyncio.sleep(0.05)  # a call in flight would have an unknown outcome
        for host in store.hosts[: 3 if name == "paxos" else 1]:
            world.host(host).crash()
            world.host(host).restart()

    async def back_up() -> Action:
        async def restore() -> None:
            fail_over(world, store.server, tables)

        tables = store.server.tables.backup()
        return restore

    async def as_root(action: Action) -> Any:
        return await world.host(f"writer{next(numbers)}").run(action)

    async def program() -> None:
        operator = Operator(store.where, store.where, restart_hosts, as_root=as_root)
        if name == "postgres":
            operator.back_up = back_up
        elif name == "pbft":
            token, operator.deny = await add_user(store.admin)
            operator.user = store.server.connection(token)
        for event in operator.events:
            await check_event(operator, event)
            world.counts[event.value] += 1

    numbers = itertools.count()
    world.counts[name] += 1
    with simulated_store(world, name, root_token=new_token()) as store:
        await world.host("app").run(program)


if __name__ == "__main__":
    results = summary(run_seed(scenario, seed) for seed in range(*map(int, sys.argv[1:3])))
    conclude(results)
