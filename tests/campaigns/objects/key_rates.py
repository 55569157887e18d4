"""Measures the bytes of an idempotency key, for the table of rates in docs/reference/objects.md.

It makes calls at a steady rate on a simulated replica, until a key is rejected or the time is over.
Each key is a UUID, and each result has 100 bytes. A small quota keeps the run short, because the
rates are proportional to the quota as long as each object has the same room.

    python -m campaigns.objects.key_rates --quota-kib 640 --rate 0.22 --objects 20
    python -m campaigns.objects.key_rates --quota-kib 256 --rate 0.0167 --objects 20
    python -m campaigns.objects.key_rates --quota-kib 1024 --rate 0.03 --ttl 86400
    python -m campaigns.objects.key_rates --quota-kib 640 --rate 0.1 --ttl 86400 --objects 20

These give the last four rows: divide the quota by the calls before the rejection. The first row
needs the whole quota, and `campaigns.objects.keys` runs that.
"""

import argparse
import asyncio
import time
import uuid
from unittest import mock

import quorate
from campaigns.objects.keys import Bank
from quorate.client.async_client import core_of
from quorate.recipes.objects.maintenance.control import list_objects
from support.simulator import World, run_seed, start_service

ROUND_S = 1200
"""The time that passes between two rounds of calls. Each table of hashes gets one round."""


async def make_calls(options: argparse.Namespace) -> str:
    """Make the calls, and describe what the store holds afterwards."""
    began_at, elapsed_s, calls, outcome = time.time(), 0, 0, "no key was rejected"
    async with quorate.AsyncClient(timeout=600) as client:
        await client.set_limits(quota_bytes=options.quota_kib << 10)
        core, names = core_of(client), map(str, range(options.objects))
        banks = [client.replicated(name, Bank, idempotency_ttl=options.ttl) for name in names]
        with mock.patch.object(core.target, "known_time", side_effect=lambda: began_at + elapsed_s):
            try:
                while elapsed_s < 3600 * options.hours:
                    elapsed_s += ROUND_S
                    for bank in banks:
                        count = round(options.rate * ROUND_S / options.objects)
                        keys = (uuid.uuid4() for _ in range(count))
                        await asyncio.gather(*(bank.call_idempotent(k, Bank.deposit) for k in keys))
                        calls += count
                    await asyncio.sleep(11)  # for the work in the background
            except quorate.StoreFull:
                outcome = "a key was rejected"
        key_bytes = sum(it.idempotency_bytes for it in await list_objects(core, verifies=True))
        used_bytes = (await client.info()).used_bytes
    return (
        f"{outcome} in {elapsed_s / 3600:.1f} h and {calls} calls; for each call, the keys use "
        f"{key_bytes / calls:.1f} bytes, and the store {used_bytes / calls:.1f}"
    )


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--quota-kib", type=int, required=True)
    parser.add_argument("--rate", type=float, required=True, help="calls per second, in all")
    parser.add_argument("--objects", type=int, default=1)
    parser.add_argument("--ttl", type=float, help="the idempotency_ttl")
    parser.add_argument("--hours", type=float, default=25)
    options = parser.parse_args()

    async def scenario(world: World) -> str:
        start_service(world, ["n1"], check_invariants=False)
        return await world.host("app").run(make_calls, options)

    run = run_seed(scenario, 0)
    if run.error is not None:
        raise run.error
    print(run.result)


if __name__ == "__main__":
    main()
