"""A replica that is described by a connection string, and runs while local programs need it.

The replica itself is an ordinary one. This module decides when it may start, and when it ends.
ADR 98 has the reasons.
"""

from __future__ import annotations

import asyncio
import contextlib
import errno
import gc
import logging
import time
from collections.abc import Callable
from pathlib import Path

import msgspec
from msgspec.structs import replace

from quorate._platform import local_sockets
from quorate._util.files import write_file
from quorate._util.type_preparation import prepared
from quorate.errors import DataLost, StorageError, UsageError
from quorate.runtime.event_loop import listen, run
from quorate.server.attached_programs import AttachedPrograms
from quorate.server.data_directory import has_joined
from quorate.server.log_format import configure_logging
from quorate.server.main import serve
from quorate.server.replica import Server
from quorate.store.api.attachment import Attach
from quorate.store.api.auth_tokens import hash_token
from quorate.store.api.folder_layout import SOCKET
from quorate.store.api.messages import MemberRole
from quorate.store.config import environment
from quorate.store.config.addresses import address, is_loopback
from quorate.store.config.connection_string import NO_BOOTSTRAP, ConnectionString
from quorate.store.config.embedded import DIRECTORY_VARIABLE, replicas_of, setting_variables
from quorate.store.config.files import ALL_INTERFACES, Auth, Config, Listen, LogFormat, Tls
from quorate.store.replication.paxos.replicator import PaxosReplicator
from quorate.store.transports.native.admin import (
    STATUS_TIMEOUT_S,
    collect_reports,
    reports_in,
    survey_cluster,
)

log = logging.getLogger(__name__)

DATA_DIRECTORY = "data"
CERTIFICATE_FILE = "replica.pem"
IDLE_TIMEOUT_S = 60.0
"""How long a replica keeps running after the last local program has detached."""
CHECK_S = 0.5
"""The interval at which a replica checks whether it can start, and whether it should end."""
JOIN_CHECK_S = 0.02
"""Replaces CHECK_S until the replica has joined, so that even a short program logs a new store."""
STANDBY_S = 10.0
"""How long another process that has run the same replica must be gone before this one starts."""
RESTART_STAGGER_S = 2.0
RESTART_DELAY_MAX_S = 30.0


def replica_config(connection: ConnectionString, node: str, folder: Path) -> Config:
    """Issue a replica's certificate into its folder, and return the replica's configuration.

    Raises:
        UsageError: If a setting in the environment is invalid.
        OSError: If the certificate cannot be written.
    """
    from quorate.store.config.certificates import CA_LIFETIME  # needs the extra "server"

    secret = connection.secret
    assert secret is not None
    replicas = replicas_of(connection)
    host, _ = address(replicas[node].client)
    certificate = secret.authority().issue_replica(node, [host], lifetime=CA_LIFETIME)
    write_file(folder / CERTIFICATE_FILE, certificate)

    config = Config(
        cluster=connection.cluster,
        replicas=replicas,
        node=node,
        secret=secret.peer_secret(),
        directory=str(folder / DATA_DIRECTORY),
        # Suppose that the list on host3 was cut down to host3 alone. Its replica would need nobody
        # else to create a store, and would grant the same locks as the real cluster. So a store is
        # created only by the hosts that `quorate init` was given, and only by all of them together.
        bootstrap=connection.bootstrap and secret.was_generated_for(connection.endpoints),
        listen=Listen() if is_loopback(host) else Listen(ALL_INTERFACES, ALL_INTERFACES),
        tls=Tls(str(folder / CERTIFICATE_FILE)),
        auth=Auth(hash_token(secret.root_token())),
    )

    fields = msgspec.to_builtins(config)
    environment.override(fields, Config, setting_variables())
    try:
        config = msgspec.convert(fields, prepared(Config))
    except msgspec.ValidationError as error:
        raise UsageError(f"the environment: {error}") from error
    config.validate()
    return config


class RestartDelay:
    """Delays a planned restart, so that hosts which are deployed together restart one by one.

    Each replica waits until all others have been connected for a time that grows with its position
    among the members. A member that stays down delays the restart by RESTART_DELAY_MAX_S.
    """

    def __init__(self, now: float) -> None:
        self._began = now
        self._complete_since = now

    def is_over(self, now: float, position: int, *, all_connected: bool) -> bool:
        """Record the state of the other members, and return whether to restart now."""
        if not all_connected:
            self._complete_since = now
        turn = self._complete_since + (position + 1) * RESTART_STAGGER_S
        return now >= min(turn, self._began + RESTART_DELAY_MAX_S)


class EmbeddedReplica:
    """One replica of an embedded cluster, in a process that has locked the replica's folder.

    Args:
        connection: The string that describes the cluster.
        node: The name of this replica.
        folder: The replica's folder, as `enter_folder` has returned it.
        is_permanent: Whether to keep running regardless of the local programs.
    """

    def __init__(
        self, connection: ConnectionString, node: str, folder: Path, *, is_permanent: bool = False
    ) -> None:
        self._connection = connection
        self._folder = folder
        self._path = folder.absolute()
        self._is_permanent = is_permanent
        self._config = replica_config(connection, node, folder)
        self._endpoint = self._config.replicas[node].client
        self._own_settings = Attach.of(connection)
        self._programs = AttachedPrograms()
        self._problem: str | None = None  # None until the first attempt to start has ended
        self._replicator: PaxosReplicator | None = None
        self._is_blank = False
        self._restart: RestartDelay | None = None

    def run(
        self, on_settled: Callable[[], None] = lambda: None, log_format: LogFormat | None = None
    ) -> None:
        """Run until the replica is no longer needed, or is signalled to stop.

        Args:
            on_settled: Called once the replica runs, or knows what it has to wait for.
            log_format: Overrides the format in the settings.

        Raises:
            QuorateError: If the replica fails.
        """
        settings = self._config.log
        configure_logging(
            replace(settings, format=log_format or settings.format), self._config.node
        )
        try:
            run(self._run(on_settled))
        except DataLost as error:
            raise StorageError(
                f"{error.problem}. If `quorate status` shows that the other hosts have a leader, "
                f"move {self._path} away, and the replica will copy the data from them"
            ) from error

    async def _run(self, on_settled: Callable[[], None]) -> None:
        listener = await local_sockets.listen(self._programs.accept, self._folder / SOCKET)
        serving = asyncio.create_task(self._serve())
        serving.add_done_callback(lambda _: self._programs.changed.set())

        logged = None
        while not serving.done() and not self._should_end():
            if self._problem is not None:
                if logged is None:
                    on_settled()
                if self._problem not in ("", logged):
                    log.error("%s", self._problem)
                logged = self._problem
                self._notice_new_store()
                self._programs.publish(self._problem)

            self._programs.changed.clear()
            with contextlib.suppress(TimeoutError):
                async with asyncio.timeout(JOIN_CHECK_S if self._is_blank else CHECK_S):
                    await self._programs.changed.wait()

        listener.close()
        serving.cancel()
        with contextlib.suppress(asyncio.CancelledError):
            await serving

    def _set_problem(self, problem: str) -> None:
        self._problem = problem
        self._programs.changed.set()

    def _warn(self, warning: str) -> None:
        log.warning("%s", warning)
        self._programs.warn(warning)

    # Starting.

    async def _serve(self) -> None:
        self._is_blank = not has_joined(self._config, Path(self._config.directory))
        while problem := await self._check_ports() or await self._check_store_exists():
            self._set_problem(problem)
            await asyncio.sleep(CHECK_S)
        await serve(self._config, ready=self._on_started)

    def _on_started(self, server: Server) -> None:
        assert isinstance(server.replicator, PaxosReplicator)
        self._replicator = server.replicator
        gc.freeze()  # as in `run_replica`
        log.info("serving the cluster %s from %s", self._config.cluster, self._path)
        self._set_problem("")

    async def _check_ports(self) -> str | None:
        """Return why the replica cannot listen on its ports, or None if it can."""
        for host, port in (self._config.client_listener(), self._config.peer_listener()):
            try:
                (await listen(asyncio.Protocol, host, port)).close()
            except OSError as error:
                if error.errno != errno.EADDRINUSE:
                    return f"cannot listen on port {port}: {error.strerror}"
                if await self._runs_elsewhere():
                    await self._stand_by()
                    return await self._check_ports()
                return (
                    f"port {port} is in use; stop the process that listens there, or give this "
                    "host another port. The replica of another embedded cluster ends "
                    f"{IDLE_TIMEOUT_S:g} seconds after its last program"
                )
        return None

    async def _runs_elsewhere(self) -> bool:
        """Return whether another process runs this replica, such as that of another user."""
        credentials = self._connection.credentials
        reports = await collect_reports([self._endpoint], STATUS_TIMEOUT_S, credentials=credentials)
        return any(report.node == self._config.node for report in reports)

    async def _stand_by(self) -> None:
        """Let the programs use the cluster while another process runs this replica."""
        # A deployment may have changed the programs' user on all hosts. The new programs work
        # until the old replicas end, and must not silently continue with an empty store then.
        self._config = replace(self._config, bootstrap=False)
        self._warn(
            f"the replica {self._config.node} is already running, but not with its data in "
            f"{self._path}; run all programs of a host as the same user, and with the same "
            f"{DIRECTORY_VARIABLE}"
        )
        self._set_problem("")

        seen_at = time.monotonic()
        while time.monotonic() < seen_at + STANDBY_S:
            await asyncio.sleep(STANDBY_S / 4)
            if await self._runs_elsewhere():
                seen_at = time.monotonic()

    async def _check_store_exists(self) -> str | None:
        """Return why a replica without data must wait, or None if it may start."""
        # `bootstrap` binds only the replica that creates the store. If this one started, it would
        # report its blank disk, and so let a host with another string create an empty store.
        if not self._is_blank or self._config.bootstrap:
            return None
        statuses = await survey_cluster(self._connection)
        if members := {node for report in reports_in(statuses) for node in report.members}:
            if self._config.node not in members:
                self._warn(
                    f"{self._config.node} is not a member of the cluster, so its replica does not "
                    f"vote; run `quorate member add {self._endpoint}`"
                )
            return None
        if rejection := next((status.rejection for status in statuses if status.rejection), None):
            return str(rejection)

        problem = f"{self._path} has no data, and no host that responds has the store"
        remedy = f"start the hosts that have the data, or check the user and {DIRECTORY_VARIABLE}"
        assert self._connection.secret is not None
        if not self._connection.bootstrap:
            return f"{problem}. {NO_BOOTSTRAP} forbids creating an empty store; {remedy}"
        if not self._connection.secret.was_generated_for(self._connection.endpoints):
            return (
                f"the list of hosts differs from the one that `quorate init` printed, {problem}. "
                f"For the first start, use the unchanged string on all hosts. Otherwise, {remedy}"
            )
        return f"{problem}; {remedy}"

    def _notice_new_store(self) -> None:
        """Warn if this replica has just taken part in creating a store."""
        if not self._is_blank or self._replicator is None:
            return
        replica = self._replicator.replica
        if replica.members.version:
            self._is_blank = False
            # The first list of members names the disks that have created the store.
            disks = [member.disk for member in replica.members.all]
            if replica.members.version == 1 and replica.disk in disks:
                self._warn(
                    f"created a new, empty store for the cluster {self._config.cluster} in "
                    f"{self._path}; append ?{NO_BOOTSTRAP} to the connection string to forbid that"
                )

    # Ending.

    def _should_end(self) -> bool:
        # If the folder was deleted or moved away, the next start will not find what this process
        # writes. So the replica must stop voting, and be admitted again with a new directory.
        if not self._is_in_place():
            log.error("stopping, because %s was deleted or moved", self._path)
            return True
        if self._is_permanent:
            return False

        requests = self._programs.requests
        if any(request.takes_over for request in requests):
            return True
        if not requests or self._own_settings in requests:
            self._restart = None
            return self._programs.idle_s > IDLE_TIMEOUT_S

        # All local programs have other settings, and will start a replica with those.
        has_new_secret = all(request.ca != self._own_settings.ca for request in requests)
        return has_new_secret or self._may_restart()

    def _is_in_place(self) -> bool:
        try:
            return (self._path / SOCKET).samefile(self._folder / SOCKET)
        except OSError:
            return False

    def _may_restart(self) -> bool:
        roles = {} if self._replicator is None else self._replicator.members()
        voters = sorted(node for node, role in roles.items() if role is MemberRole.VOTER)
        me = self._config.node
        if self._replicator is None or me not in voters:
            return True

        now = time.monotonic()
        self._restart = self._restart or RestartDelay(now)
        connected = {me, *self._replicator.node.transport.linked}
        return self._restart.is_over(now, voters.index(me), all_connected=connected >= {*voters})
