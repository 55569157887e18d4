"""More calls arrive than an object can commit."""

import asyncio
import dataclasses
import time

import quorate
from support.simulator import World, simulate, start_service


@dataclasses.dataclass
class Tickets:
    sold: int = 0

    @quorate.command
    def sell(self) -> None:
        time.sleep(0.004)  # stands for computing
        self.sold += 1

    def count(self) -> int:
        return self.sold


@simulate(seeds=1)
async def test_an_overloaded_object_keeps_committing_when_its_store_slows_down(
    world: World,
) -> None:
    """For 6 s, 300 calls a second arrive, with a timeout of 1 s. After 2 s, the round trip rises
    from 5 ms to 150 ms, so a call needs far more time than its predecessors did."""

    async def sell() -> None:
        try:
            await tickets.call(Tickets.sell)
            sold_at.append(world.now - began_at)
        except quorate.ServiceError as error:
            errors.append(type(error))

    sold_at: list[float] = []
    errors: list[type] = []
    start_service(world, ["n1"])
    world.link("scenario", "n1").delay(0.0025, 0.0025)
    async with quorate.AsyncClient(timeout=30) as client:
        tickets = client.replicated("tickets", Tickets, timeout=1)
        await client.put("ready", "")
        began_at = world.now
        async with asyncio.TaskGroup() as calls:
            for number in range(1800):
                if number == 600:
                    world.link("scenario", "n1").delay(0.075, 0.075)
                if (delay_s := began_at + number / 300 - world.now) > 0:
                    await asyncio.sleep(delay_s)
                calls.create_task(sell())
        sold = await tickets.read(Tickets.count)
    early, late = (sum(start < at < start + 1 for at in sold_at) for start in (1, 5))
    assert (early > 100, late > 10) == (True, True)
    assert errors.count(quorate.Overloaded) > 500
    assert len(sold_at) <= sold <= len(sold_at) + errors.count(quorate.OutcomeUnknown)
