"""The CAP experiment on processes of this machine, with real sockets and disks."""

import asyncio
import tempfile
from collections import Counter
from pathlib import Path

from quorate.kernel import NodeId, Output
from quorate.properties.linearizable import Called
from quorate.workbench.studies.cap.experiment import NETWORK, Healed, Partitioned, Plan, Transcript
from quorate.workbench.studies.cap.process_group import ProcessGroup
from quorate.workbench.studies.cap.stores import STORES, Store

LIMIT_S = 300.0
MAJORITY = ("n1", "n2")
MINORITY = ("n3",)


async def run_all(plan: Plan, seed: int) -> list[Transcript]:
    """Run all stores once, at the same time."""
    return await asyncio.gather(*(run_store(store, plan, seed) for store in STORES))


async def run_store(store: Store, plan: Plan, seed: int) -> Transcript:
    """Run a store on real processes, and return its outputs.

    The network is cut when all clients have made `plan.cut` calls, and healed when they have made
    `plan.mend` calls. Raises TimeoutError if the run takes more than five minutes.
    """
    sites = store.sites(plan.tasks(seed), plan.pace_ms)
    calls = Counter[NodeId]()
    told = asyncio.Event()

    def on_output(role: NodeId, output: Output) -> None:
        if isinstance(output, Called):
            calls[role] += 1
            told.set()

    async def until(number: int) -> None:
        while len(calls) < len(sites) or min(calls.values()) < number:
            told.clear()
            await told.wait()

    with tempfile.TemporaryDirectory(prefix="quorate-cap-") as directory:
        async with (
            asyncio.timeout(LIMIT_S),
            ProcessGroup(sites, Path(directory), on_output) as group,
        ):
            await until(plan.cut)
            group.switch.partition(MAJORITY, MINORITY)
            group.note(NETWORK, Partitioned())
            await until(plan.mend)
            group.note(NETWORK, Healed())
            group.switch.cut(())
            await until(plan.calls)
            await asyncio.sleep(plan.pace_ms / 1_000)  # for the last responses
        return tuple((role, output) for _, role, output in group.emitted)
