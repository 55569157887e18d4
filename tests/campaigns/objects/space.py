"""Whether the store and a replica's memory stay level while objects are in steady use.

To run it: `PYTHONPATH=tests python -m campaigns.objects.space [carts] [memory]`.
"""

import asyncio
import json
import os
import secrets
import subprocess
import sys
import tempfile
import uuid
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import quorate
from quorate import AsyncClient
from quorate.store.state.rules import HISTORY_MAX
from support.servers.postgres import Postgres, role_url
from support.system.workload.setting import Violated
from support.waiting import HANG_S

SHOPPERS = 4
CALLS_PER_CART = 4
RECEIPT_BYTES = 5000
NOTES = 16
SAMPLES = 20
GROWTH_MAX = 1.1


@dataclass
class Cart:
    items: int = 0

    @quorate.command
    def add(self) -> str:
        self.items += 1
        return "receipt".ljust(RECEIPT_BYTES)


@dataclass
class Note:
    text: str = ""

    @quorate.command
    def write(self, text: str) -> None:
        self.text = text


async def carts(client: AsyncClient, count: int, delay_s: float = 0.0) -> dict[str, int]:
    """Fill and close carts, beside puts and group messages. Raises StoreFull."""
    numbers, used = iter(range(count)), []

    async def shop(group: Any) -> None:
        for number in numbers:
            async with client.replicated(f"carts/{number}", Cart, idempotency_ttl=2) as cart:
                keys = (uuid.uuid4() for _ in range(CALLS_PER_CART))
                await asyncio.gather(*(cart.call_idempotent(key, Cart.add) for key in keys))
            await client.put(f"settings/{number % 10}", "x" * 1000)
            await group.send("reload")
            used.append((await client.info()).used_bytes)
            await asyncio.sleep(delay_s)

    async with client.join_group("news", "shop", messages=str, ttl=60) as group:
        await asyncio.gather(*(shop(group) for _ in range(SHOPPERS)))
    quota = (await client.info()).quota_bytes
    return {"carts": count, "peak_bytes": max(used), "final_bytes": used[-1], "quota": quota}


def _carts_on_postgres() -> dict[str, int]:
    async def run(url: str) -> dict[str, int]:
        async with AsyncClient(url, timeout=HANG_S) as client:
            return await carts(client, 3000)

    with Postgres() as server:
        url = role_url(server.create_role_database(), server.port)
        figures = asyncio.run(run(url))
        doctor = [sys.executable, "-m", "quorate", "doctor"]
        if subprocess.call(doctor, env=os.environ | {"QUORATE": url}, stdout=sys.stderr):
            raise Violated("healthy", f"doctor fails after {figures}")
    return figures


def _replica_memory(calls: int, value_bytes: int, history_changes: int) -> list[int]:
    """Call objects on one Paxos replica, and return samples of its resident memory in MiB."""

    async def write(note: Any) -> None:
        for _ in range(calls // SAMPLES // NOTES):
            await note.call(Note.write, secrets.token_hex(value_bytes // 2))

    async def run(where: str, statm: Path) -> list[int]:
        samples = []
        async with AsyncClient(where, timeout=HANG_S) as client:
            await client.set_limits(history_changes=history_changes)
            notes = [client.replicated(f"notes/{number}", Note) for number in range(NOTES)]
            for _ in range(SAMPLES):
                await asyncio.gather(*map(write, notes))
                samples.append(int(statm.read_text().split()[1]) * os.sysconf("SC_PAGESIZE") >> 20)
                print(f"{value_bytes} bytes per call: {samples[-1]} MiB", file=sys.stderr)
        return samples

    with (
        tempfile.TemporaryDirectory() as folder,
        quorate.LocalCluster(folder, nodes=1, port=0) as cluster,
    ):
        (replica,) = cluster.processes.values()
        samples = asyncio.run(run(cluster.connection_string, Path(f"/proc/{replica.pid}/statm")))
    if max(samples[SAMPLES // 2 :]) > GROWTH_MAX * max(samples[: SAMPLES // 2]):
        raise Violated("bounded", str(samples))
    return samples


def _memory() -> dict[str, list[int]]:
    """Reach the history's limit on bytes with large calls, and on changes with small ones."""
    return {
        "large": _replica_memory(32_000, 16_000, HISTORY_MAX),
        "small": _replica_memory(16_000, 2000, 2000),
    }


def main(names: list[str]) -> None:
    """Print the figures as JSON."""
    parts = {"carts": _carts_on_postgres, "memory": _memory}
    print(json.dumps({name: parts[name]() for name in names or parts}))


if __name__ == "__main__":
    main(sys.argv[1:])
