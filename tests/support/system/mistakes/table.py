"""Mistakes in setting up a program with jobs, and what Quorate must say about each."""

import asyncio
import contextlib
import functools
import sqlite3
import sys
from collections.abc import Awaitable, Callable
from dataclasses import dataclass, field
from pathlib import Path
from types import SimpleNamespace
from typing import Any

from msgspec.structs import replace

import quorate
from quorate import AsyncClient, HealthReason, SingletonRun, UsageError
from quorate.sql import Coordinator, Outbox, create_outbox
from quorate.store.config.connection_string import ConnectionString
from support.waiting import HANG_S

TTL_S = 2.0
CLOSED = "127.0.0.1:1"
"""An address at which nothing listens."""

Environment = dict[str, str | None]
"""Variables to set for the program; None unsets one."""


@dataclass
class Site:
    """The stores on which the programs run, real or simulated.

    Attributes:
        connection: Root's connection to a cluster that authenticates its users.
        root: A client with that connection.
        full: The address of a store that has exceeded its quota, and the reserve for jobs.
        peer: The address at which the cluster's replica listens for other replicas.
        directory: A directory with a text file `notes`.
        stack: Keeps other programs running for as long as the mistaken one runs.
    """

    connection: ConnectionString
    root: AsyncClient
    full: str
    peer: str
    directory: Path
    stack: contextlib.AsyncExitStack

    def url(self, **credentials: Any) -> str:
        changed = replace(self.connection.credentials, **credentials)
        return replace(self.connection, credentials=changed).reveal()


def healthy_job(client: Any, name: str) -> None:
    client.singleton(name, ttl=TTL_S)(forever)


async def forever() -> None:
    await asyncio.Event().wait()


@dataclass
class Mistake:
    """A row of the table.

    Attributes:
        expected: The reason of the problem that must be logged, or the error that must be raised.
            None stands for a warning that has no reason.
        mentions: Data that the message must contain; `{job}` stands for the name of the job.
        where: Returns $QUORATE for the program. The default is root's connection string.
        prepare: Does what others have done to the store before the program starts.
        meanwhile: The same, once the program's job is registered.
        define: Adds the program's jobs to its client, given a name that no other program uses.
        environment: Further variables.
        hides: Modules that are not installed.
        is_simulated: Whether the simulator can express the mistake. It has no folders, no etcd, no
            threads and no other databases, and its cluster has no TLS.
    """

    expected: HealthReason | type[Exception] | None
    mentions: str
    where: Callable[[Site], str] = Site.url
    prepare: Callable[[Site, str], Awaitable[str | None]] | None = None
    meanwhile: Callable[[Site, str], Awaitable[object]] | None = None
    define: Callable[[Any, str], object] = healthy_job
    environment: Environment = field(default_factory=dict)
    hides: tuple[str, ...] = ()
    is_simulated: bool = True

    async def set_up(self, site: Site, job: str) -> Environment:
        """Return the program's environment. `prepare` may return a token for it to use."""
        token = None if self.prepare is None else await self.prepare(site, job)
        where = self.where(site) if token is None else site.url(token=token)
        return {"QUORATE": where, **self.environment}


# Users and their tokens.


async def user(site: Site, job: str, ttl: float | None = None, **permissions: list[str]) -> str:
    await site.root.users.set_role(job, **permissions)
    await site.root.users.set(job, roles=[job])
    return (await site.root.users.create_token(job, ttl=ttl)).secret


async def expired_token(site: Site, job: str) -> str:
    return await user(site, job, ttl=0.001, lock=[job])


async def removed_user(site: Site, job: str) -> str:
    token = await user(site, job, lock=[job])
    await site.root.users.remove(job)
    return token


async def revoke_tokens(site: Site, job: str) -> None:
    for token in await site.root.users.tokens():
        if token.user == job:
            await site.root.users.revoke_token(token.id)


# Other programs.


async def hold_lock(site: Site, job: str) -> None:
    await site.root.lock(job, ttl=3600).acquire()


async def deploy(module: str, site: Site, job: str) -> None:
    """Start a worker whose module defines a singleton of the same name."""

    async def cleanup() -> None:
        pass

    cleanup.__module__ = module
    other = AsyncClient(site.url(), timeout=HANG_S)
    other.singleton(job, ttl=HANG_S)(cleanup)
    await site.stack.enter_async_context(other.lifespan(grace=0))


# Jobs.


def nightly_job(client: Any, name: str) -> None:
    client.every(10**7, name=name, ttl=60)(forever)


def two_jobs_of_one_name(client: Any, name: str) -> None:
    healthy_job(client, name)
    healthy_job(client, name)


def crashing_job(client: Any, name: str) -> None:
    @client.singleton(name)
    async def mailer() -> None:
        raise KeyError("SMTP_HOST")


def crashing_hook(client: Any, name: str) -> None:
    def hook(run: object) -> None:
        raise KeyError("SENTRY_DSN")

    client.add_hook(hook)
    healthy_job(client, name)


# Databases.


class Immediate(sqlite3.Connection):
    """Counts as asynchronous, but needs no thread, which would be outside the simulation."""

    async def execute(self, *_: Any) -> Any:
        raise NotImplementedError("the adapter uses cursors")


def relay_without(table: str, client: Any, name: str) -> None:
    async def connect() -> sqlite3.Connection:
        with contextlib.closing(sqlite3.connect(":memory:")) as template:
            create_outbox(template)
            template.execute(f"DROP TABLE {table}")
            template.commit()
            database = sqlite3.connect(":memory:", factory=Immediate)
            template.backup(database)
        return database

    async def send(message: object) -> None:
        pass

    Outbox(name).relay(client, connect)(send)


def relay_from(url: str, client: Any, name: str) -> None:
    Outbox(name).relay(client, url)(print)


def fenced_job(client: Any, name: str, *, other_token: int = 0, other_lineage: int = 0) -> None:
    """A job whose database has been written by a holder with a higher token or another store."""

    @client.singleton(name)
    async def writer(run: SingletonRun) -> None:
        other = SimpleNamespace(
            name=name, token=run.token + other_token, lineage=run.lineage + other_lineage
        )
        with contextlib.closing(sqlite3.connect(":memory:")) as database:
            quorate.create_fence(database)
            quorate.fence(database, other)
            quorate.fence(database, run)


def coordinator_without_database(client: Any, name: str) -> None:
    healthy_job(client, name)
    Coordinator(client, {"ledger": f"postgresql://app@{CLOSED}/ledger"})


def real(*args: Any, **kwargs: Any) -> Mistake:
    return Mistake(*args, **kwargs, is_simulated=False)


Reason = HealthReason
MISTAKES = {
    # Addresses.
    "store is down": Mistake(Reason.STORE_UNAVAILABLE, CLOSED, lambda _: CLOSED),
    "store is down at night": Mistake(
        Reason.STORE_UNAVAILABLE, CLOSED, lambda _: CLOSED, define=nightly_job
    ),
    "unknown host": Mistake(Reason.STORE_UNAVAILABLE, "db..local", lambda _: "db..local:7001"),
    "port for peers": Mistake(Reason.STORE_UNAVAILABLE, "quorate doctor", lambda site: site.peer),
    "another cluster": Mistake(
        Reason.STORE_UNAVAILABLE,
        "staging",
        lambda site: replace(site.connection, cluster="staging").reveal(),
    ),
    "malformed port": Mistake(UsageError, "db1:port", lambda _: "db1:port"),
    "unknown scheme": Mistake(UsageError, "redis", lambda _: "redis://db1:6379"),
    "empty variable": Mistake(UsageError, "QUORATE", lambda _: ""),
    "unset variable in a container": real(
        None, "QUORATE", environment={"QUORATE": None, "container": "docker", "CI": "true"}
    ),
    "folder without a parent": real(
        Reason.STORE_UNAVAILABLE, "volume/store", lambda site: f"{site.directory}/volume/store"
    ),
    "missing connection file": real(
        UsageError, "app/connection", lambda site: f"{site.directory}/app/connection"
    ),
    "missing cluster file": real(
        UsageError, "cluster.toml", lambda site: f"{site.directory}/cluster.toml"
    ),
    "file with other text": real(UsageError, "notes", lambda site: f"{site.directory}/notes"),
    "etcd is down": real(Reason.STORE_UNAVAILABLE, CLOSED, lambda _: f"etcd://{CLOSED}"),
    # Credentials.
    "no token": Mistake(Reason.UNAUTHENTICATED, "{job}", lambda site: site.url(token="")),
    "wrong token": Mistake(Reason.UNAUTHENTICATED, "{job}", lambda site: site.url(token="qrt_0")),
    "expired token": Mistake(Reason.UNAUTHENTICATED, "{job}", prepare=expired_token),
    "removed user": Mistake(Reason.UNAUTHENTICATED, "{job}", prepare=removed_user),
    "token revoked at night": Mistake(
        Reason.UNAUTHENTICATED,
        "{job}",
        prepare=lambda site, job: user(site, job, lock=[job]),
        meanwhile=revoke_tokens,
        define=nightly_job,
    ),
    "no TLS": real(Reason.TLS_FAILED, "TLS", lambda site: site.url(ca=())),
    "another CA": real(Reason.TLS_FAILED, "CA", lambda site: site.url(ca=("sha256:" + "0" * 64,))),
    "missing CA file": real(
        Reason.TLS_FAILED,
        "ca.pem",
        lambda site: site.url(ca=(), ca_file=f"{site.directory}/ca.pem"),
    ),
    # Permissions.
    "no permissions": Mistake(Reason.PERMISSION_DENIED, "{job}", prepare=user),
    "permission to read only": Mistake(
        Reason.PERMISSION_DENIED, "{job}", prepare=functools.partial(user, read=["*"])
    ),
    "permission for other jobs": Mistake(
        Reason.PERMISSION_DENIED, "{job}", prepare=functools.partial(user, lock=["billing/*"])
    ),
    "permission withdrawn at night": Mistake(
        Reason.PERMISSION_DENIED,
        "{job}",
        prepare=lambda site, job: user(site, job, lock=[job]),
        meanwhile=lambda site, job: site.root.users.set_role(job),
        define=nightly_job,
    ),
    # The store.
    "full store": Mistake(Reason.STORE_FULL, "quorate limits", lambda site: site.full),
    "full store at night": Mistake(
        Reason.STORE_FULL, "quorate limits", lambda site: site.full, define=nightly_job
    ),
    # Names.
    "two jobs of one name": Mistake(UsageError, "{job}", define=two_jobs_of_one_name),
    "a lock has the name": Mistake(Reason.LOCK_HELD, "{job}", prepare=hold_lock),
    "another version is active": Mistake(
        Reason.VERSION_INACTIVE,
        "{job}",
        meanwhile=functools.partial(deploy, __name__),
        define=nightly_job,
    ),
    "another program has the name": Mistake(
        Reason.JOB_NAME_CLASH, "billing.tasks", meanwhile=functools.partial(deploy, "billing.tasks")
    ),
    "empty namespace": Mistake(
        UsageError, "QUORATE_NAMESPACE", environment={"QUORATE_NAMESPACE": ""}
    ),
    "invalid namespace": Mistake(UsageError, "a/b", environment={"QUORATE_NAMESPACE": "a/b"}),
    "namespace without permission": Mistake(
        Reason.PERMISSION_DENIED,
        "staging",
        prepare=lambda site, job: user(site, job, lock=[job]),
        environment={"QUORATE_NAMESPACE": "staging"},
    ),
    "paused": Mistake(
        Reason.JOB_PAUSED,
        "quorate jobs resume {job}",
        meanwhile=lambda site, job: site.root.jobs.pause(job),
    ),
    # The program.
    "jobs not imported": Mistake(Reason.NO_JOBS, "singleton", define=lambda *_: None),
    "invalid cron expression": Mistake(
        UsageError, "0 25 * * *", define=lambda client, _: client.cron("0 25 * * *")
    ),
    "unknown time zone": Mistake(
        UsageError, "Mars/Base", define=lambda client, _: client.cron("@daily", tz="Mars/Base")
    ),
    "required parameters": Mistake(
        UsageError, "{job}", define=lambda client, name: client.singleton(name)(lambda a, b: None)
    ),
    "singleton crashes": Mistake(Reason.SINGLETON_FAILING, "SMTP_HOST", define=crashing_job),
    "singleton exits": real(
        Reason.SINGLETON_FAILING,
        "SMTP_HOST",
        define=lambda client, name: client.singleton(name)(lambda: sys.exit("set SMTP_HOST")),
    ),
    "hook crashes": Mistake(Reason.SINGLETON_FAILING, "SENTRY_DSN", define=crashing_hook),
    "hook is a generator": Mistake(
        UsageError, "contextmanager", define=lambda client, _: client.add_hook(lambda run: (yield))
    ),
    "unwritable health directory": real(
        Reason.HEARTBEAT_FAILED,
        "QUORATE_HEALTH_DIR",
        environment={"QUORATE_HEALTH_DIR": "/dev/null/health"},
    ),
    # Extras and databases.
    "no extra for etcd": real(
        UsageError, "quorate[etcd]", lambda _: f"etcd://{CLOSED}", hides=("h2",)
    ),
    "no driver": real(
        UsageError,
        "pip install",
        define=functools.partial(relay_from, f"mariadb://app@{CLOSED}/shop"),
        hides=("pymysql", "MySQLdb"),
    ),
    "no outbox table": Mistake(
        Reason.MISSING_TABLE,
        "create_outbox",
        define=functools.partial(relay_without, "quorate_outbox"),
    ),
    # A relay on an empty database misses this table first. `create_outbox` creates it too.
    "no fence table": Mistake(
        Reason.MISSING_TABLE,
        "create_outbox",
        define=functools.partial(relay_without, "quorate_fence"),
    ),
    "database of a relay is down": real(
        Reason.SINGLETON_FAILING,
        "127.0.0.1",
        define=functools.partial(relay_from, f"postgresql://app@{CLOSED}/shop"),
    ),
    "database of a coordinator is down": real(
        Reason.RECOVERY_FAILING, "ledger", define=coordinator_without_database
    ),
    "fence has a higher token": Mistake(
        Reason.FENCED, "{job}", define=functools.partial(fenced_job, other_token=1)
    ),
    "fence of another store": Mistake(
        Reason.WRONG_STORE, "{job}", define=functools.partial(fenced_job, other_lineage=1)
    ),
}
