"""The workload on simulated hosts, under faults that a seed decides.

Besides the promises of the workload, this checks two that need virtual time:

progress      while a majority is up and connected, no writer waits for long
traffic       no replica sends many times more messages than usual

To find failing seeds:
`PYTHONPATH=tests python -m campaigns.seeded_faults FROM TO [AT_ONCE [KIND,…]]`.

In the mode `lasting`, only a majority and the client are healed, and the other faults last forever:
`PYTHONPATH=tests python -m campaigns.seeded_faults lasting FROM TO [paxos|pbft]`.
"""

import asyncio
import itertools
import random
import sys
from collections.abc import Sequence
from functools import partial
from typing import Any

from campaigns.verdict import conclude, summary
from quorate.store.api.status_report import Report
from quorate.store.config.files import Members
from quorate.store.transports.etcd.url import EtcdUrl
from support.simulator import FaultKind, SeedRun, World, run_seed
from support.simulator.service import RESTART_S, run_replica
from support.system.lasting_faults import lasting_faults
from support.system.members import ADDRESSES
from support.system.simulated import (
    ENDPOINTS,
    ETCD_PORT,
    NAMES,
    SPECIAL,
    TIMEOUT_S,
    WAIT_MAX_S,
    Operator,
    limits,
    start_replicas,
)
from support.system.workload import replicas
from support.system.workload.clients import HOLDERS, PARTS, TELLERS, WRITERS, Workload
from support.system.workload.setting import Setting, Violated

CONNECT_S = 1.0
THINK_S = 0.25
LASTS_S: tuple[float, ...] = (0.05, 0.5, 1.5, 5.0)
SIZES = ((0,), (0,), (0,), (0, 1_000, 50_000), (0,) * 9 + (500_000,))
MESSAGES_PER_S_MAX = 500  # of one replica, on average; usually it is a hundred
LONG_SHARE = 0.02
"""The share of seeds with a single fault that lasts a minute."""
QUIET_SHARE = 0.1
"""The share of seeds in which only leases are used."""
MEMBERS_SHARE = 0.15
"""The share of seeds in which a fourth replica joins, takes over and is removed."""
ETCD_EVERY = 10
"""In a campaign, every so many seeds have clients of etcd's API, too."""
DEPOSED_EVERY = 25
"""In a campaign with all kinds of fault, every so many seeds have the plan DEPOSED instead."""
DEPOSED: dict[str, Any] = {
    "kinds": ("deposed",),
    "parts": ("registers",),
    "faults_s": 10.0,
    "think_s": 0.1,
}
"""Clients read at leaders that were deposed without their knowledge. Random faults hardly ever
cause that, because a leader that is cut off steps down before its successor writes."""
FILES_EVERY = 7
"""Of the other seeds, every so many have the plan FILES."""
FILES: dict[str, Any] = {"kinds": ("file operations",), "faults_s": 15.0, "at_once": 2}
"""Single file operations fail, or are the last ones of a process. A fault that strikes at a random
moment hardly ever falls between two of them. One replica may be struck while another starts."""
SPARE = "n4"


async def scenario(
    world: World,
    kinds: Sequence[str] = tuple(FaultKind),
    at_once: int = 1,
    faults_s: float = 6.0,
    pause_s: float = 0.5,
    lasts_s: Sequence[float] = LASTS_S,
    clients_too: bool = False,
    parts: Sequence[str] = (),
    think_s: float = THINK_S,
    etcd: bool = False,
) -> int:
    """Faults of these kinds strike up to `at_once` replicas at a time and, with `clients_too`, also
    clients that hold the lock. One of SPECIAL may be the only kind. Unless `parts` of the workload
    are named, the seed draws some. With `etcd`, there are also clients of etcd's API.

    With one fault at a time, a majority is always up and connected, so every wait of a client
    counts. With more, only waits after the last fault count. Returns how many steps of clients
    succeeded.
    """
    changes_members = False
    special = SPECIAL.get(kinds[0]) if kinds else None
    if special is None and kinds:
        if world.draw.random() < LONG_SHARE:
            faults_s = 65.0
            lasts_s = (60.0,)
            think_s *= 5
        changes_members = world.draw.random() < MEMBERS_SHARE
    anybody = ",".join(ENDPOINTS)
    setting = Setting(
        anybody,
        anybody,
        lambda: world.now,
        world.counts,
        timeout_s=TIMEOUT_S,
        wait_max_s=WAIT_MAX_S,
        think_s=think_s,
        backup_s=10 * think_s,
        sizes=world.draw.choice(SIZES),
        until_s=CONNECT_S + faults_s,
        calm=not kinds,
        etcd=EtcdUrl(tuple(f"{name}:{ETCD_PORT}" for name in NAMES)) if etcd else None,
    )
    operator = Operator(world, at_once)

    async def strike() -> None:
        await asyncio.sleep(CONNECT_S)
        if special is not None:
            await special(world, setting.until_s)
            return
        struck = (*NAMES, *HOLDERS[:2]) if clients_too else NAMES
        for _ in range(at_once if kinds else 0):
            world.random_faults(struck, faults_s, kinds, pause_s, lasts_s, operator.spares)
        if changes_members:
            await _change_members(world, setting)

    with limits(world):
        start_replicas(world, etcd=etcd)
        world.host("operator").run(operator.work)
        backup_file = world.host("archivist").directory / "backup"
        workload = Workload(setting, backup_file, parts=parts or _draw_parts(world))
        reports = await workload.run(lambda name, program: world.host(name).run(program), strike())
    _check_waits(setting, CONNECT_S if at_once == 1 else setting.until_s)
    _check_traffic(reports, world.now, load=max(THINK_S / think_s, 1))
    return sum(map(len, setting.successes.values()))


def _draw_parts(world: World) -> list[str]:
    """A few parts of the workload: that is cheaper than all, and varies the traffic more."""
    if world.draw.random() < QUIET_SHARE:
        return ["leases"]
    return world.draw.sample(PARTS, world.draw.choice((2, 2, 3)))


async def _change_members(world: World, setting: Setting) -> None:
    await asyncio.sleep(random.uniform(0, 2))
    host = world.host(SPARE)
    host.restart_s = RESTART_S
    addresses = {name: ADDRESSES[name] for name in (*NAMES, SPARE)}
    members = Members(cluster="simulated", replicas=addresses)
    host.run(run_replica, host, members, setting.etcd is not None)
    await replicas.add_member(setting, SPARE, addresses[SPARE].peer, addresses[SPARE].client)
    await replicas.transfer_leadership(setting, SPARE)
    await asyncio.sleep(random.uniform(0, 1))
    await replicas.remove_member(setting, SPARE)
    host.crash()


def _check_waits(setting: Setting, since_s: float) -> None:
    for name in (*WRITERS, *TELLERS):
        times = [since_s, *(at for at in setting.successes.get(name, ()) if at > since_s)]
        for before, after in itertools.pairwise(times):
            if after - before > WAIT_MAX_S:
                text = f"{name} waited {after - before:.1f} s, from {before:.1f} s on"
                raise Violated("progress", text)


def _check_traffic(reports: Sequence[Report], seconds: float, load: float) -> None:
    for report in reports:
        if sum(report.sent.values()) > MESSAGES_PER_S_MAX * load * seconds:
            raise Violated("traffic", f"{report.node} has sent {report.sent} in {seconds:.1f} s")


def campaign(
    first: int, end: int, at_once: int = 1, kinds: str = ",".join(FaultKind)
) -> dict[str, Any]:
    """Run these seeds, and return the results."""

    def run(seed: int) -> SeedRun[int]:
        plan = {"kinds": kinds.split(","), "at_once": at_once}
        if kinds == ",".join(FaultKind) and seed % DEPOSED_EVERY == 0:
            plan = DEPOSED
        elif kinds == ",".join(FaultKind) and seed % FILES_EVERY == 0:
            plan = FILES
        return run_seed(partial(scenario, **plan, etcd=seed % ETCD_EVERY == 0), seed)

    return summary(map(run, range(first, end)))


SLOW_MAX = 0.15
"""The share of seeds that may stay below a quarter of the rate. About a tenth of them do."""
RATED_MIN = 200
"""With fewer seeds, chance alone could exceed that share."""


def lasting_campaign(first: int, end: int, protocol: str = "paxos") -> dict[str, Any]:
    """Run these seeds with lasting faults. Every third Paxos cluster has five replicas."""
    shares, slow = [], []

    def run(seed: int) -> SeedRun[Any]:
        async def judged(world: World) -> None:
            replicas = 4 if protocol == "pbft" else 3 if seed % 3 else 5
            outcome = await lasting_faults(world, replicas)
            if outcome.share is not None:
                shares.append(outcome.share)
            if outcome.is_slow:
                slow.append(f"seed {seed}: {outcome.share:.3f}; {'; '.join(outcome.plan)}")

        return run_seed(judged, seed)

    results = summary(map(run, range(first, end)))
    if len(shares) >= RATED_MIN and len(slow) > SLOW_MAX * len(shares):
        results["failures"].append(f"{len(slow)} of {len(shares)} seeds were slow")
    return results | {"rated": len(shares), "slow": slow}


if __name__ == "__main__":
    if sys.argv[1] == "lasting":
        conclude(lasting_campaign(int(sys.argv[2]), int(sys.argv[3]), *sys.argv[4:]))
    conclude(campaign(*map(int, sys.argv[1:4]), *sys.argv[4:]))
