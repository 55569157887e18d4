"""A scheduled job on simulated hosts, under deployments and faults that a seed decides.

The promises are in job_workload/oracle.py. Besides, the job must get going again after the last
fault (progress), and no worker may log an error of the package itself (errors).

To find failing seeds: `PYTHONPATH=tests python -m campaigns.seeded_jobs FROM TO`.
"""

import asyncio
import contextlib
import random
import sys
import time
from collections.abc import Awaitable, Callable, Sequence

from campaigns.verdict import conclude, summary
from quorate import AsyncClient, RunOutcome, RunRecord, ServiceError
from quorate.errors import UsageError
from support.simulator import Fault, FaultKind, World, run_seed, start_service
from support.system.job_workload import oracle
from support.system.job_workload.fleet import Fleet
from support.system.job_workload.journal import Journal, Retry, Span
from support.system.job_workload.plan import JOB, Plan
from support.system.simulated import NAMES, TIMEOUT_S
from support.system.workload.setting import Violated

KINDS = (
    FaultKind.CRASH,
    FaultKind.POWER_LOSS,
    FaultKind.PAUSE,
    FaultKind.ISOLATION,
    FaultKind.ONE_WAY_PARTITION,
    FaultKind.CONNECTION_RESET,
)
CALM_SHARE = 0.35
"""The share of seeds without faults, in which the oracle excuses nothing."""
CLUSTER_SHARE = 0.04
"""The share of seeds with three replicas. The others have one, which is much cheaper."""
TROUBLE = 18  # in the units of the plan, as are the next two
PATIENCE = 60
LASTS = (0.05, 0.5, 2.0, 5.0)
RECONNECT_S = 4.0
RETRIER = "retrier"
CALL_S = 0.008
"""About the longest time that a call of `retry` takes without faults."""


async def scenario(world: World) -> None:
    """Deploy, steer and disturb a job for a while, let it recover, and check its records."""
    plan = Plan.draw(world.draw, has_retries=world.seed % 2 == 1)
    epoch = time.time() - world.now
    journal = Journal(lambda: epoch + world.now)
    replicas = NAMES if world.draw.random() < CLUSTER_SHARE else NAMES[:1]
    start_service(world, replicas)
    async with AsyncClient() as client:
        await client.jobs.list()  # until there is a leader
        until = journal.now() + TROUBLE * plan.unit_s
        fleet = Fleet(world, plan, journal)
        if world.draw.random() >= CALM_SHARE:
            _schedule_faults(world, plan, journal, fleet, replicas)
        operator = world.host("operator").run(_Operator(plan, journal).work, until)
        tasks = [fleet.deploy(until), operator]
        if plan.has_retries:
            tasks.append(
                world.host(RETRIER).run(_Retrier(world, plan, journal, replicas).work, until)
            )
        await asyncio.gather(*tasks)
        fleet.trouble_ends = journal.now()
        records = await _await_recovery(client, plan, fleet.trouble_ends)
    for event in world.events:
        if "failed unexpectedly" in event.what:
            raise Violated("errors", f"{event.host}: {event.what}")
    oracle.check(plan, journal, records, fleet.trouble_ends)
    for record in records:
        world.counts[record.outcome.value] += record.count
    world.counts.update(f"call {call.ending.name.lower()}" for call in journal.calls)
    world.counts.update({"job paused": len(journal.pauses), "trigger": len(journal.triggers)})
    world.counts["retry"] += sum(request.is_accepted for request in journal.retries)
    world.counts["give up"] += sum(call.gives_up for call in journal.calls)
    world.counts["retry after"] += sum(call.wait_s > 0 for call in journal.calls)


def _schedule_faults(
    world: World, plan: Plan, journal: Journal, fleet: Fleet, replicas: Sequence[str]
) -> None:
    def is_spared(fault: Fault) -> bool:
        if fleet.is_idle(fault.host):
            return True
        now = journal.now()
        journal.faults.append(Span(now, now + fault.for_s + plan.ttl_s + RECONNECT_S))
        return False

    hosts = [*fleet.first_hosts, *replicas]
    lasts_s = [each * plan.unit_s for each in LASTS]
    for _ in range(world.draw.choice((1, 1, 2))):
        pause_s = world.draw.choice((1, 4)) * plan.unit_s
        world.random_faults(hosts, TROUBLE * plan.unit_s, KINDS, pause_s, lasts_s, is_spared)


async def _await_recovery(client: AsyncClient, plan: Plan, since: float) -> list[RunRecord]:
    """Return all records, as soon as a run that was scheduled after `since` is done."""
    for _ in range(PATIENCE // 2):
        await asyncio.sleep(2 * plan.unit_s)
        with contextlib.suppress(ServiceError, UsageError):
            records = await client.jobs.runs(JOB)
            done = [it for it in records if it.outcome is RunOutcome.DONE and not it.triggered]
            if any(it.scheduled.timestamp() > since + oracle.SKEW_S for it in done):
                return records
    raise Violated(
        "progress", f"no run is done long after the last fault: {await client.jobs.list()}"
    )


class _Operator:
    """Pauses, resumes and triggers the job at random."""

    def __init__(self, plan: Plan, journal: Journal) -> None:
        self._unit_s = plan.unit_s
        self._journal = journal

    async def work(self, until: float) -> None:
        async with AsyncClient(timeout=TIMEOUT_S) as client:
            while self._journal.now() < until - 8 * self._unit_s:
                await self._wait(1, 10)
                await random.choice((self._trigger, self._pause))(client)

    async def _wait(self, least: float, most: float) -> None:
        await asyncio.sleep(random.uniform(least, most) * self._unit_s)

    async def _trigger(self, client: AsyncClient) -> None:
        trigger = Span(self._journal.now())
        self._journal.triggers.append(trigger)
        if await _succeeds(client.jobs.trigger):
            trigger.end = self._journal.now()

    async def _pause(self, client: AsyncClient) -> None:
        now = self._journal.now
        pause = Span(now())
        self._journal.pauses.append(pause)
        is_paused = await _succeeds(client.jobs.pause)
        since = now()
        await self._wait(0, 6)
        if random.random() < 0.3:
            await self._trigger(client)
            await self._wait(0, 2)
        if is_paused:
            self._journal.certain_pauses.append(Span(since, now()))
        while not await _succeeds(client.jobs.resume):
            await self._wait(0, 1)
        pause.end = now()


class _Retrier:
    """Retries runs at random, also those that are done, and loses some of the responses."""

    def __init__(self, world: World, plan: Plan, journal: Journal, replicas: Sequence[str]) -> None:
        self._world = world
        self._unit_s = plan.unit_s
        self._journal = journal
        self._replicas = replicas

    async def work(self, until: float) -> None:
        async with AsyncClient(timeout=TIMEOUT_S) as client:
            while self._journal.now() < until - 3 * self._unit_s:
                await asyncio.sleep(random.uniform(0, 3) * self._unit_s)
                with contextlib.suppress(ServiceError, UsageError):
                    if records := await client.jobs.runs(JOB):
                        await self._retry(client, records)

    async def _retry(self, client: AsyncClient, records: Sequence[RunRecord]) -> None:
        unfinished = [record.id for record in records if record.outcome is not RunOutcome.DONE]
        id = random.choice([None, random.choice(records).id, *unfinished[:3]])
        request = Retry(
            self._journal.now(), id=id, operators=1 if id is None else random.choice((1, 3))
        )
        self._journal.retries.append(request)

        async def call() -> None:
            with contextlib.suppress(ServiceError, UsageError):
                # This timeout outlasts the loss, so the call goes on after an unknown outcome.
                request.id = await client.jobs.retry(JOB, id, timeout=10 * TIMEOUT_S)
                request.is_accepted = True

        calls = [call() for _ in range(request.operators)]
        if request.operators == 1 and random.random() < 0.7:
            calls.append(self._lose_responses())
        await asyncio.gather(*calls)
        request.end = self._journal.now()

    async def _lose_responses(self) -> None:
        await asyncio.sleep(random.uniform(0, CALL_S))
        self._world.counts["responses lost"] += 1
        links = [self._world.link(replica, RETRIER) for replica in self._replicas]
        for link in links:
            link.partition(one_way=True)
        await asyncio.sleep(1.5 * TIMEOUT_S)
        for link in links:
            link.heal()


async def _succeeds(request: Callable[[str], Awaitable[None]]) -> bool:
    try:
        await request(JOB)
    except ServiceError, UsageError:  # faults may keep the first worker from creating the job
        return False
    return True


if __name__ == "__main__":
    conclude(summary(run_seed(scenario, seed) for seed in range(*map(int, sys.argv[1:3]))))
