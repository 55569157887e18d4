"""No mistake in the set-up is silent, however the jobs are started."""

import asyncio
import contextlib
import itertools
import os
import subprocess
import sys
from collections.abc import AsyncIterator, Iterator
from pathlib import Path

import msgspec
import pytest
from msgspec.structs import replace

from quorate import AsyncClient, HealthReason, LocalCluster, ServiceError, UsageError
from quorate.store.api.auth_tokens import hash_token
from quorate.store.api.limits import VALUE_BYTES_MAX
from quorate.store.config.connection_string import ConnectionString
from quorate.store.config.files import Auth, Members, Replica, load_members
from quorate.store.state.quotas import compaction_reserve
from quorate.store.state.rules import RESERVE_BYTES
from support.client.helpers import logged_problems
from support.meta.source import ROOT
from support.simulator import World, simulate, start_service
from support.system.bootstrap import serve_on
from support.system.mistakes.programs import WAYS, Program, async_lifespan, async_run
from support.system.mistakes.table import MISTAKES, Mistake, Site
from support.waiting import HANG_S, eventually

LIMIT_S = 20.0
DEFAULT_TIMEOUT_S = 5.0


@contextlib.asynccontextmanager
async def open_site(connection: str, full: str, peer: str, directory: Path) -> AsyncIterator[Site]:
    async with contextlib.AsyncExitStack() as stack:
        root = await stack.enter_async_context(AsyncClient(connection, timeout=HANG_S))
        yield Site(ConnectionString.parse(connection), root, full, peer, directory, stack)


async def fill(endpoints: str) -> None:
    async with AsyncClient(endpoints, timeout=HANG_S) as client:
        for number in range((compaction_reserve(1000) + RESERVE_BYTES) // VALUE_BYTES_MAX + 1):
            await client.put(f"ballast/{number}", bytes(VALUE_BYTES_MAX))
        await client.set_limits(quota_bytes=1000)


async def interfere(site: Site, mistakes: dict[str, Mistake]) -> None:
    """As soon as each of these jobs has a worker, do what its mistake does in the meantime."""
    pending = {job: mistake.meanwhile for job, mistake in mistakes.items() if mistake.meanwhile}

    async def start_all() -> bool:
        for job in await site.root.jobs.list():
            if job.workers and job.name in pending:
                tasks.create_task(pending.pop(job.name)(site, job.name))
        return not pending

    if pending:
        async with asyncio.TaskGroup() as tasks:
            await eventually(start_all)


@pytest.mark.parametrize("way", ["run", "lifespan"])
@pytest.mark.parametrize("name", [name for name, each in MISTAKES.items() if each.is_simulated])
@simulate(seeds=1)
async def test_a_mistake_is_named_within_20_seconds(world: World, name: str, way: str) -> None:
    mistake = MISTAKES[name]
    members = Members(cluster="shop", replicas={"n1": Replica("n1:7101", "n1:7001")}, insecure=True)
    config = members.of("n1", "a secret of all replicas")
    host = world.host("n1")
    auth = Auth(hash_token("qrt_root"))
    host.run(serve_on, host, replace(config, directory=str(host.directory / "data"), auth=auth))
    full = ""
    if mistake.expected is HealthReason.STORE_FULL:
        (full,) = start_service(world, ["full"])
        await fill(full)
    said: list[tuple[object, str]] = []

    async def program() -> None:
        start = async_run if way == "run" else async_lifespan
        try:
            await start(lambda client: mistake.define(client, "mailer"), DEFAULT_TIMEOUT_S)
        except UsageError as error:
            said.append((UsageError, str(error)))
        except ServiceError:
            pass  # a denial must be logged as well, because `lifespan` raises it only at the end

    def messages() -> list[str]:
        everything = [*said, *((problem.reason, str(problem)) for problem in problems)]
        return [text for kind, text in everything if kind is mistake.expected]

    connection = "quorate://qrt_root@n1:7001/shop?insecure"
    async with open_site(connection, full, "n1:7101", Path()) as site:
        for variable, value in (await mistake.set_up(site, "mailer")).items():
            assert value is not None
            os.environ[variable] = value  # the simulator restores the environment
        with logged_problems() as problems:
            world.host("worker").run(program)
            await interfere(site, {"mailer": mistake})
            await eventually(messages, LIMIT_S)
    assert mistake.mentions.format(job="mailer") in messages()[0]


@pytest.fixture(scope="module")
def stores(tmp_path_factory: pytest.TempPathFactory) -> Iterator[tuple[str, str, str]]:
    """The connection string of a secured cluster, a full store, and the cluster's peer address."""
    with (
        LocalCluster(tmp_path_factory.mktemp("secured"), 1, port=0, secure=True) as secured,
        LocalCluster(tmp_path_factory.mktemp("full"), 1, port=0) as full,
    ):
        asyncio.run(fill(full.endpoints[0]))
        (replica,) = load_members(secured.directory / "cluster.toml").replicas.values()
        yield secured.connection_string, full.endpoints[0], replica.peer


def awaited(mistake: Mistake, way: str, job: str) -> list[str]:
    """What stderr must contain: the reason or the class of the error, and the mentioned data."""
    expected = mistake.expected
    if expected is HealthReason.NO_JOBS and way == "quorate worker":
        expected = UsageError  # the command does nothing else, so it exits
    kind = [] if expected is None else [f"[{getattr(expected, '__name__', expected)}]"]
    return [*kind, mistake.mentions.format(job=job)]


def sample() -> list[tuple[str, str]]:
    """Each mistake in one way, and in all ways one mistake for each path that a report takes."""
    ways = itertools.cycle(WAYS)
    paths = "malformed port", "store is down", "wrong token", "jobs not imported"
    return [
        (name, way)
        for name in MISTAKES
        for way in (WAYS if name in paths else itertools.islice(ways, 1))
    ]


CELLS = {"sample": sample()} | {way: [(name, way) for name in MISTAKES] for way in WAYS}


@pytest.mark.nightly(except_for=["sample"])
@pytest.mark.parametrize("cells", CELLS)
def test_each_mistake_is_named_on_stderr(
    cells: str, stores: tuple[str, str, str], tmp_path: Path
) -> None:
    """The programs do not configure logging, so this is what a new user sees."""
    jobs = {f"job-{list(CELLS).index(cells)}-{n:03}": cell for n, cell in enumerate(CELLS[cells])}
    (tmp_path / "notes").write_text("remember the milk")

    async def main() -> tuple[list[Program], str]:
        async with open_site(*stores, tmp_path) as site:
            programs = []
            for job, (name, way) in jobs.items():
                mistake = MISTAKES[name]
                environment = await mistake.set_up(site, job)
                programs.append(Program(name, way, job, environment, awaited(mistake, way, job)))
            mistakes = {job: MISTAKES[name] for job, (name, _) in jobs.items()}
            interfering = asyncio.create_task(interfere(site, mistakes))
            ran = await asyncio.to_thread(
                subprocess.run,
                [sys.executable, "-m", "support.system.mistakes.programs"],
                input=msgspec.json.encode(programs),
                stdout=subprocess.PIPE,
                cwd=tmp_path,
                env={**os.environ, "PYTHONPATH": str(ROOT / "tests")},
                check=True,
            )
            await interfering
        return programs, ran.stdout.decode()

    programs, output = asyncio.run(main())
    said = msgspec.json.decode(output, type=dict[str, str])
    silent = [each for each in programs if not all(text in said[each.job] for text in each.awaited)]
    assert not silent, "\n".join(f"{jobs[each.job]}: {said[each.job][-600:]!r}" for each in silent)
    token = ConnectionString.parse(stores[0]).credentials.token
    assert [jobs[job] for job, text in said.items() if token in text] == []
