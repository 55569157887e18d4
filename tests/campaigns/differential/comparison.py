"""Sends the same sequences to our cluster and to etcd, and explains the first difference."""

import asyncio
import contextlib
import tempfile
from collections import Counter
from collections.abc import AsyncIterator, Iterable
from dataclasses import dataclass
from pathlib import Path
from typing import Any
from urllib.parse import urlsplit

from campaigns.differential.player import EPILOGUE, PROLOGUE, SILENCE, Player
from campaigns.differential.sequences import Step, sequence
from quorate.admin.setup.local_cluster_configs import prepare
from quorate.server.replica import Server
from quorate.store.config.files import load_config
from support.server.etcd_wire import GrpcClient
from support.servers.etcd import Etcd
from support.system.bootstrap import bootstrap
from support.waiting import HANG_S


class Mismatch(AssertionError):
    """The two servers have answered differently."""


@dataclass(frozen=True)
class _Difference:
    steps: list[Step]  # the last one has the different answers
    ours: Any
    theirs: Any


class Comparison:
    """Two stores that have the same history, so that their revisions are equal, too."""

    def __init__(self, ours: Player, theirs: Player, *, is_old: bool) -> None:
        self._ours = ours
        self._theirs = theirs
        self._is_old = is_old

    async def check(self, seeds: Iterable[int]) -> Counter[str]:
        """Compare the sequences of some seeds, and count what was compared. Raises Mismatch."""
        before = self._theirs.counts.copy()
        sequences = 0
        for seed in seeds:
            steps = sequence(seed, is_old=self._is_old)
            if difference := await self._compare(steps, seed):
                raise Mismatch(_report(await self._shrink(difference, seed), seed))
            sequences += 1
        return Counter(sequences=sequences) + (self._theirs.counts - before)

    async def _compare(self, steps: list[Step], seed: int) -> _Difference | None:
        players = self._ours, self._theirs
        steps = [*PROLOGUE, *steps, *EPILOGUE]
        ours, theirs = await asyncio.gather(*(player.play(steps, seed) for player in players))
        for count, (our, their) in enumerate(zip(ours, theirs, strict=True), 1):
            if our != their or our == SILENCE:
                revision = max(player.revision for player in players) + 2
                await asyncio.gather(*(player.skip_to(revision) for player in players))
                return _Difference(steps[len(PROLOGUE) : count], our, their)
        return None

    async def _shrink(self, difference: _Difference, seed: int) -> _Difference:
        """Leave out ever smaller runs of steps, as long as the answers differ."""
        size = len(difference.steps) // 2
        while size and SILENCE not in (difference.ours, difference.theirs):
            end = len(difference.steps) - 1
            while end > 0:
                start = max(end - size, 0)
                steps = difference.steps[:start] + difference.steps[end:]
                shorter = await self._compare(steps, seed)
                if shorter and len(shorter.steps) < len(difference.steps):
                    difference = shorter
                end = min(start, len(difference.steps) - 1)
            size //= 2
        return difference


def _narrow(ours: Any, theirs: Any, path: str = "") -> tuple[Any, Any, str]:
    """The first parts of two answers that differ, and the path to them."""
    if isinstance(ours, list) and isinstance(theirs, list) and len(ours) == len(theirs):
        index = next(index for index, each in enumerate(ours) if each != theirs[index])
        return _narrow(ours[index], theirs[index], f"{path}[{index}]")
    if isinstance(ours, dict) and isinstance(theirs, dict) and ours.keys() == theirs.keys():
        name = next(name for name, each in ours.items() if each != theirs[name])
        return _narrow(ours[name], theirs[name], f"{path}.{name}")
    return ours, theirs, path


def _report(difference: _Difference, seed: int) -> str:
    ours, theirs, path = _narrow(difference.ours, difference.theirs, "responses")
    lines = [
        f"seed {seed}: after the last of these calls, there is a difference in {path}",
        *(f"  {step}" for step in (*PROLOGUE, *difference.steps)),
        f"Quorate: {ours}",
        f"etcd:    {theirs}",
    ]
    return "\n".join(lines)


@contextlib.asynccontextmanager
async def comparison(*, is_old: bool) -> AsyncIterator[Comparison]:
    """Start etcd, and three replicas in this process, where a test can plant bugs in them.

    Args:
        is_old: Whether etcd may be as old as 3.4.
    """
    async with contextlib.AsyncExitStack() as stack:
        # The shortest lease follows from the election timeout, so that has its default.
        etcd = stack.enter_context(Etcd(election_timeout=1000, unsafe_no_fsync="true"))
        theirs = [await _connect(stack, f"http://{etcd.members[0].endpoint}")]
        ours = [await _connect(stack, url) for url in await _start_replicas(stack)]
        yield Comparison(Player(ours, is_old=is_old), Player(theirs, is_old=is_old), is_old=is_old)


async def _start_replicas(stack: contextlib.AsyncExitStack) -> list[str]:
    directory = Path(stack.enter_context(tempfile.TemporaryDirectory(prefix="quorate-")))
    configs = [load_config(path) for path in prepare(directory, 3, 0, None, False, etcd=True)]
    servers = [Server(config, lambda _: None) for config in configs]
    for server in servers:
        await server.start()
        stack.push_async_callback(server.stop)
    async with asyncio.timeout(HANG_S):
        await bootstrap(servers)
        while any(server.replicator.unready_reason() for server in servers):
            await asyncio.sleep(0.05)
    return configs[0].etcd_urls()


async def _connect(stack: contextlib.AsyncExitStack, url: str) -> GrpcClient:
    parts = urlsplit(url)
    client = await GrpcClient.connect((parts.hostname, parts.port))
    stack.callback(client.writer.transport.abort)
    return client
