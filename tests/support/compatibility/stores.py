"""Runs the recorded clusters, and describes what a store holds."""

import asyncio
import contextlib
import shutil
from collections.abc import Awaitable, Callable
from pathlib import Path
from typing import Any
from unittest import mock

from quorate import AsyncClient, Compacted
from quorate.sql.status import read_statuses
from quorate.store.config.connection_string import ConnectionString, Credentials
from quorate.store.config.files import CLUSTER_FILE, load_config, load_members
from support.compatibility.formats import ROOT_TOKEN
from support.compatibility.versions import meaning
from support.simulator import World, run_seed
from support.system.bootstrap import serve_on

WAIT_S = 60.0
RUN_S = 60.0
"""The most simulated time that a run may take."""
ROUNDS = "first", "second", "third"
"""A store is filled in three rounds. Each names its keys, locks, job and user after itself."""


def connection_of(directory: Path, token: str = ROOT_TOKEN) -> ConnectionString:
    """The connection string of the cluster whose cluster.toml is in a directory."""
    members = load_members(directory / CLUSTER_FILE)
    credentials = Credentials(token=token, operator=members.operator, epoch=members.epoch)
    return ConnectionString(tuple(members.clients().values()), members.cluster, credentials)


def beside_cluster[T](
    directory: Path, work: Callable[[World], Awaitable[T]], *, is_recording: bool = False
) -> T:
    """Run `work` beside a cluster on simulated hosts, whose addresses and dates never change.

    Args:
        directory: Has the cluster's cluster.toml, and a directory with the files of each host.
        work: Runs on the host "client".
        is_recording: Whether this run makes the files. One that reads them begins later, because
            clocks must not go back, and has another seed, because ids must not repeat.
    """
    start_s, seed = (0, 0) if is_recording else (10 * RUN_S, 1)

    async def scenario(world: World) -> T:
        await asyncio.sleep(start_s)
        for name in load_members(directory / CLUSTER_FILE).replicas:
            host = world.host(name)
            shutil.copytree(directory / name, host.directory, dirs_exist_ok=True)
            host.run(serve_on, host, load_config(host.directory / f"{name}.toml"))
        return await world.host("client").run(work, world)

    # A replica tells copies of its files by their inodes. These stand for the originals.
    with mock.patch("quorate._platform.files.identity", return_value="original"):
        run = run_seed(scenario, seed, limit_s=start_s + RUN_S)
    if run.error is not None:
        raise run.error
    return run.result


async def describe(client: AsyncClient) -> dict[str, Any]:
    """All that a store holds, as a program sees it."""
    items = await client.range()
    history = []
    with contextlib.suppress(Compacted):  # as after a restore
        async with contextlib.aclosing(client.watch(since=0, previous=True)) as watch:
            async for change in watch:
                history.append([change.revision, *map(_brief, change.events)])
                if change.revision == items.revision:
                    break
    locks = await client.locks()
    jobs = await client.jobs.list()
    info = await client.info()
    contents = {
        "keys": [item for item in items if not item.key.startswith(b"quorate/")],
        "history": history,
        "limits": [info.quota_bytes, info.history_changes, info.history_bytes],
        "leases": info.leases,
        "locks": [(entry.lock, entry.holder, entry.holds) for entry in locks],
        "published values": [(await client.lock(f"{it} lock").state()).value for it in ROUNDS],
        "fencing tokens": [entry.token for entry in locks],
        "group": await client.members("workers"),
        "jobs": [(job.name, job.kind, job.schedule, job.tz, job.paused) for job in jobs],
        "runs": {job.name: await client.jobs.runs(job.name) for job in jobs},
        "statuses": await read_statuses(client._core),
    }
    if await has_users(client):
        contents["users"] = await client.users.list()
        contents["roles"] = await client.users.roles()
        contents["tokens"] = await client.users.tokens()
        # Root is left out, because a restore deletes the keys of its locks.
        contents["quotas"] = {
            usage.user: [usage.quota_bytes, usage.key_bytes, usage.lease_bytes]
            for usage in await client.users.usage()
            if usage.user in ROUNDS
        }
    return meaning(contents)


async def has_users(client: AsyncClient) -> bool:
    """Whether a store has authentication, which a folder has not."""
    return bool((await client.users.whoami()).user)


def _brief(event: Any) -> list[bytes | None]:
    """The key, the value before, and the value after."""
    return [event.key, *(item and item.value for item in (event.previous, event.item))]
