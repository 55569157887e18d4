"""The workload on real processes with uvloop, while they are killed, paused and cut off.

The cluster has TLS and authentication, and the clients are those of a user with few rights. If
the cluster serves etcd's API, some of them use that. Besides the promises of the workload, this
checks that replicas serve renewed certificates, that none exits by itself, and that no log has a
traceback. No check depends on the speed of the machine.

To run it: `PYTHONPATH=tests python -m campaigns.live_faults SECONDS [SEED]`. The seed decides the
faults, but not their timing.
"""

import asyncio
import contextlib
import gc
import json
import logging
import random
import shutil
import signal
import ssl
import sys
import tempfile
import time
import warnings
from collections import Counter
from collections.abc import AsyncIterator, Callable, Coroutine, Iterator, Mapping, Sequence
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import uvloop
from msgspec.structs import replace

from quorate import AsyncClient
from quorate._util import tls
from quorate.admin.setup.cluster_init import with_certificate
from quorate.errors import UsageError
from quorate.runtime.disk import used_mark
from quorate.store.api.limits import PAGE_BYTES
from quorate.store.config.addresses import address
from quorate.store.config.certificates import CA_FILE, Authority
from quorate.store.config.connection_string import ConnectionString
from quorate.store.transports.etcd.url import EtcdUrl
from quorate.testing import FaultyCluster
from support.system.workload import replicas
from support.system.workload.clients import Workload
from support.system.workload.setting import Setting, Violated

WAIT_MAX_S = 120.0
RENEWAL_MAX_S = WAIT_MAX_S
SIZES = (0,) * 80 + (1_000,) * 10 + (50_000,) * 9 + (400_000,)  # a snapshot or two each minute
LASTS_S = (0.1, 0.7, 2.0, 4.0)
OVERLAP = 0.25
"""The share of faults during which another one strikes."""
POLL_S = 0.1
ENOUGH = Counter({"watched revisions": 300, "native changes of registers": 30})
"""Faults go on at least until clients have done this much."""
ENOUGH_THROUGH_ETCD = Counter(
    {"etcd changes of registers": 30, "etcd reads": 30, "etcd watched revisions": 100}
)
NODES = ("n1", "n2", "n3")
SPARE = "n4"
"""The replica that is a member only now and then."""
WRITABLE = ("bank/*", "leased/*", "register/*", "nothing*")

Fault = Callable[[str], contextlib.AbstractAsyncContextManager[None]]
Observer = Callable[[], Coroutine[Any, Any, None]]
"""Runs beside the workload until it is cancelled."""


@dataclass(frozen=True)
class Plan:
    """How hard a run is.

    Attributes:
        survivors: The replicas whose processes live through the run.
        pause_s: The mean pause between two faults.
        think_s: The mean pause of a busy client between two requests.
        backup_s: The mean pause between two backups.
        sizes: The sizes of values in bytes, from which one is drawn for each write.
        history_bytes: The limit of the history, so that it is compacted, and backups stay small.
        lasts_s: The durations, from which one is drawn for each fault.
    """

    survivors: tuple[str, ...]
    pause_s: float
    think_s: float
    backup_s: float
    sizes: tuple[int, ...]
    history_bytes: int = 8 << 20
    lasts_s: tuple[float, ...] = LASTS_S


HARSH = Plan(survivors=(), pause_s=1.0, think_s=0.07, backup_s=10.0, sizes=SIZES)


class Nemesis:
    """Causes faults. Each kind is a context that lasts as long as the fault."""

    def __init__(self, cluster: FaultyCluster, setting: Setting, seed: int, plan: Plan) -> None:
        self._cluster = cluster
        self._setting = setting
        self._draw = random.Random(seed)
        self._spare = cluster.configs[-1]
        self._plan = plan
        self._overlapping = (self.kill, self.pause, self.isolation, self.one_way_partition)
        self._kinds = [*self._overlapping, self.restart, self.member_change, self.renewal]
        if not plan.survivors:
            self._kinds.append(self.outage)

    async def strike(self, seconds: float) -> None:
        """Cause faults for so many seconds, or on a slow machine until each kind has occurred, and
        clients have done enough."""
        setting = self._setting
        end_s = setting.now() + seconds
        await self._await_progress()
        await self._remove_spare()
        kinds = self._shuffled()
        is_first_round = True
        enough = ENOUGH if setting.etcd is None else ENOUGH + ENOUGH_THROUGH_ETCD
        while is_first_round or setting.now() < end_s or enough - setting.counts:
            if setting.now() > end_s + 5 * WAIT_MAX_S and (missing := enough - setting.counts):
                raise Violated("progress", f"clients have done too little, by {dict(missing)}")
            await self._await_progress()
            await asyncio.sleep(self._draw.uniform(0, 2 * self._plan.pause_s))
            victim, other = await self._victims()
            faults = [(kinds.pop(), victim)]
            if self._draw.random() < OVERLAP and faults[0][0] != self.outage:
                faults.append((self._draw.choice(self._overlapping), other))
            async with contextlib.AsyncExitStack() as stack:
                for kind, node in self._sparing_survivors(faults):
                    logging.getLogger(__name__).warning("%s (%s)", kind.__name__, node)
                    setting.counts[kind.__name__.replace("_", " ")] += 1
                    await stack.enter_async_context(kind(node))
                await asyncio.sleep(self._draw.choice(self._plan.lasts_s))
            if not kinds:
                kinds = self._shuffled()
                is_first_round = False
        setting.until_s = setting.now()

    def _sparing_survivors(self, faults: list[tuple[Fault, str]]) -> list[tuple[Fault, str]]:
        """The faults, with those that would end a survivor moved to a replica that may end."""
        survivors = self._plan.survivors
        by_node: dict[str, Fault] = {}  # one fault for each
        for kind, node in faults:
            is_spared = kind in (self.kill, self.restart) and node in survivors
            by_node.setdefault(min({*NODES} - {*survivors}) if is_spared else node, kind)
        return [(kind, node) for node, kind in by_node.items()]

    def _shuffled(self) -> list[Fault]:
        return self._draw.sample(self._kinds, len(self._kinds))

    async def _victims(self) -> tuple[str, str]:
        """Two replicas, of which the first is usually the leader."""
        nodes = self._draw.sample(NODES, len(NODES))
        if self._draw.random() < 0.7 and (leader := await replicas.leader_report(self._setting)):
            nodes.sort(key=lambda node: node != leader.node)
        return nodes[0], nodes[1]

    async def _await_progress(self) -> None:
        """Wait until clients get on again, so that faults do not pile up on a slow machine."""
        setting = self._setting
        since_s = setting.now()
        while not any(times and times[-1] > since_s for times in setting.successes.values()):
            if setting.now() > since_s + WAIT_MAX_S:
                raise Violated("progress", "no client gets on, although there is no fault")
            await asyncio.sleep(POLL_S)

    @contextlib.asynccontextmanager
    async def kill(self, node: str) -> AsyncIterator[None]:
        self._cluster.crash(node)
        yield
        self._cluster.start(wait=False)

    @contextlib.asynccontextmanager
    async def outage(self, _: str) -> AsyncIterator[None]:
        for node in NODES:
            self._cluster.crash(node)
        yield
        self._cluster.start(wait=False)

    @contextlib.asynccontextmanager
    async def restart(self, node: str) -> AsyncIterator[None]:
        with self._cluster.processes.pop(node) as process:
            process.terminate()
            code = await asyncio.to_thread(process.wait, WAIT_MAX_S)
        if code not in (0, -signal.SIGTERM):  # it has no handler while it starts
            raise Violated("crash", f"{node} was asked to stop, and exited with {code}")
        yield
        self._cluster.start(wait=False)

    @contextlib.asynccontextmanager
    async def pause(self, node: str) -> AsyncIterator[None]:
        with self._cluster.pause(node):
            yield

    @contextlib.asynccontextmanager
    async def isolation(self, node: str) -> AsyncIterator[None]:
        with self._cluster.partition(node):
            yield

    @contextlib.asynccontextmanager
    async def one_way_partition(self, node: str) -> AsyncIterator[None]:
        other = self._draw.choice([name for name in (*NODES, "clients") if name != node])
        with self._cluster.partition(*self._draw.sample((node, other), 2), one_way=True):
            yield

    @contextlib.asynccontextmanager
    async def member_change(self, _: str) -> AsyncIterator[None]:
        """A replica with an empty disk joins, takes over, and is removed."""
        cluster = self._cluster
        cluster.configs.append(self._spare)
        cluster.start(wait=False)
        peer = self._spare.replicas[SPARE].peer
        async with asyncio.timeout(2 * WAIT_MAX_S):
            await replicas.add_member(self._setting, SPARE, peer, cluster.endpoints[-1])
        await replicas.transfer_leadership(self._setting, SPARE)
        yield
        await self._remove_spare()

    @contextlib.asynccontextmanager
    async def renewal(self, _: str) -> AsyncIterator[None]:
        """All replicas get new keys and certificates, and must serve them on both ports."""
        cluster = self._cluster
        # A replica that is still starting would read the new files without having to reload them.
        await self._await_certificates(WAIT_MAX_S)
        authority = Authority.load(cluster.directory)
        for config in (*cluster.configs, self._spare):
            with_certificate(config, authority, cluster.directory)
        await self._await_certificates(RENEWAL_MAX_S)
        yield

    async def _await_certificates(self, timeout_s: float) -> None:
        """Wait until each replica serves the certificate that is in its file."""
        cluster = self._cluster
        deadline_s = self._setting.now() + timeout_s
        for config in cluster.configs:
            file = cluster.directory / f"{config.node}.pem"
            replica = config.replicas[config.node]
            for endpoint in (replica.client, replica.peer):
                while not await _serves(endpoint, file):
                    if self._setting.now() > deadline_s:
                        raise Violated("renewal", f"{endpoint} does not serve {file.name}")
                    await asyncio.sleep(2 * POLL_S)

    async def _remove_spare(self) -> None:
        async with asyncio.timeout(2 * WAIT_MAX_S):
            await replicas.remove_member(self._setting, SPARE)
        self._cluster.crash(SPARE)
        self._cluster.configs.remove(self._spare)
        data = Path(self._spare.directory)
        shutil.rmtree(data, ignore_errors=True)
        used_mark(data).unlink(missing_ok=True)


async def _serves(endpoint: str, file: Path) -> bool:
    """Whether a new connection is shown the certificate in this file."""
    context = tls.new_context(server_side=False)
    context.load_verify_locations(file.with_name(CA_FILE))
    context.load_cert_chain(file)
    try:
        _, writer = await asyncio.open_connection(*address(endpoint), ssl=context)
    except OSError:  # it is still starting
        return False
    link: ssl.SSLObject = writer.get_extra_info("ssl_object")
    served = link.getpeercert(binary_form=True)
    writer.transport.abort()
    return served == tls.certificates_in(file.read_text())[0]


def check_processes(cluster: FaultyCluster) -> None:
    """Raise Violated if a replica has exited by itself."""
    for node, process in cluster.processes.items():
        if (code := process.poll()) is not None:
            log = (cluster.directory / f"{node}.log").read_text()
            raise Violated("crash", f"{node} exited with {code}:\n{log[-2_000:]}")


def check_logs(directory: Path) -> None:
    """Raise Violated if a log has a traceback."""
    for path in sorted(directory.rglob("*log")):
        _, found, rest = path.read_text(errors="replace").partition("Traceback")
        if found:
            raise Violated("crash", f"{path} has a traceback{rest[:2_000]}")


@contextlib.contextmanager
def logging_to(path: Path) -> Iterator[None]:
    """Write the log of this process to a file. It has the faults, and the errors of clients."""
    handler = logging.FileHandler(path)
    handler.setFormatter(logging.Formatter("%(asctime)s %(levelname)s %(name)s: %(message)s"))
    gc.collect()  # asyncio logs the error of a forgotten task when it is collected
    logging.root.addHandler(handler)
    try:
        yield
        gc.collect()
    finally:
        logging.root.removeHandler(handler)
        handler.close()


async def _set_up(cluster: FaultyCluster, plan: Plan) -> str:
    """Limit the history, and create the user of the workload. Returns its connection string."""
    root = ConnectionString.parse(cluster.connection_string)
    async with AsyncClient(root, timeout=WAIT_MAX_S) as client:
        await client.set_limits(history_bytes=plan.history_bytes)
        await client.users.set_role("workload", read=["*"], write=WRITABLE, lock=["it"])
        await client.users.set("worker", roles=["workload"])
        token = await client.users.create_token("worker")
    return replace(root, credentials=replace(root.credentials, token=token.secret)).reveal()


def _etcd_url(cluster: FaultyCluster, user: str) -> EtcdUrl | None:
    """Where the user of a connection string finds etcd's API, if that is served."""
    endpoints = tuple(url.removeprefix("https://") for url in cluster.etcd_endpoints)
    token = ConnectionString.parse(user).credentials.token
    ca = str(cluster.directory / CA_FILE)
    return EtcdUrl(endpoints, password=token, ca=ca) if endpoints else None


async def _run(
    cluster: FaultyCluster, seconds: float, seed: int, plan: Plan, observers: Sequence[Observer]
) -> Counter[str]:
    async def supervise() -> None:
        while True:
            check_processes(cluster)
            await asyncio.sleep(POLL_S)

    try:
        async with asyncio.TaskGroup() as tasks:
            observing = [tasks.create_task(observe()) for observe in (supervise, *observers)]
            user = await _set_up(cluster, plan)
            setting = Setting(
                user,
                cluster.connection_string,
                time.monotonic,
                Counter(),
                timeout_s=2.0,
                wait_max_s=WAIT_MAX_S,
                think_s=plan.think_s,
                backup_s=plan.backup_s,
                sizes=plan.sizes,
                ballast_bytes=PAGE_BYTES * 2 // 5,
                etcd=_etcd_url(cluster, user),
            )
            workload = Workload(setting, cluster.directory / "backup", has_folders=True)
            faults = tasks.create_task(Nemesis(cluster, setting, seed, plan).strike(seconds))
            await workload.run(lambda _, program: tasks.create_task(program()), faults)
            for task in observing:
                task.cancel()
    except ExceptionGroup as errors:
        raise errors.exceptions[0] from None
    check_processes(cluster)
    return setting.counts


def new_cluster(directory: Path, *, etcd: bool = False) -> FaultyCluster:
    """The cluster that `run` needs."""
    return FaultyCluster(directory, len((*NODES, SPARE)), secure=True, etcd=etcd)


def run(
    cluster: FaultyCluster,
    seconds: float,
    seed: int,
    *,
    plan: Plan = HARSH,
    observers: Sequence[Observer] = (),
) -> Counter[str]:
    """Run the test on a new cluster. Returns how often each thing has happened."""
    with logging_to(cluster.directory / "clients.log"), contextlib.ExitStack() as stack:
        stack.callback(cluster.stop)
        # If this warning is an error, as under pytest, uvloop hangs forever when it is closed.
        stack.enter_context(warnings.catch_warnings())
        warnings.filterwarnings("default", "unclosed resource", ResourceWarning)
        with contextlib.suppress(UsageError):  # the run reports a replica that has exited
            cluster.start(wait=False)
        counts = uvloop.run(_run(cluster, seconds, seed, plan, observers))
    check_logs(cluster.directory)
    return counts


def main(test: Callable[[Path, float, int], Mapping[str, object]]) -> None:
    """Run a test in a new folder, for the seconds and with the seed that the command line gives,
    and print its result. A failure keeps data and logs."""
    seconds = float(sys.argv[1])
    seed = int(sys.argv[2]) if sys.argv[2:] else random.randrange(1 << 32)
    directory = Path(tempfile.mkdtemp(prefix="quorate-live-"))
    print(f"seed {seed}; data and logs are in {directory}", file=sys.stderr, flush=True)
    result = test(directory, seconds, seed)
    shutil.rmtree(directory)
    print(json.dumps(dict(sorted(result.items())), indent=1))


if __name__ == "__main__":
    main(lambda directory, *rest: run(new_cluster(directory, etcd=True), *rest))
