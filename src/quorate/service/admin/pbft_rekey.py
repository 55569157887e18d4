"""Recovers a replica of a Byzantine cluster: it gets new keys, and its state is checked.

Source: Castro and Liskov, TOCS 20(4) 2002, section 7. The operator's key takes the place of the
paper's secure coprocessor, and the operator that of its watchdog timer.
"""

from __future__ import annotations

import asyncio
import contextlib
import time
from pathlib import Path

from msgspec.structs import asdict, replace

from quorate._util.files import explain_os_errors, read_file
from quorate.errors import UsageError
from quorate.service.admin.cluster_init import save_certificate, save_connection
from quorate.service.admin.doctor.pbft import agreed
from quorate.service.admin.member_configs import authority_beside
from quorate.service.api import messages
from quorate.service.api.errors import Unavailable, Unsupported
from quorate.service.api.pbft.credentials import WINDOW
from quorate.service.api.pbft.signatures import public_key
from quorate.service.api.pbft.signed_config import new_private_key, signed_by
from quorate.service.client.rpc.admin import reports_in
from quorate.service.client.rpc.cluster_pin import ClusterPin
from quorate.service.client.rpc.pbft.client_auth import ClientAuth
from quorate.service.client.rpc.pbft.config_fetch import fetch_config
from quorate.service.client.rpc.pbft.inspector import Inspector
from quorate.service.client.rpc.pbft.untrusted_status import reached_by_a_correct_one
from quorate.service.config import (
    CLUSTER_FILE,
    CONNECTION_FILE,
    OPERATOR_KEY_FILE,
    Config,
    Members,
    load_members,
    read_config,
    save_config,
)
from quorate.service.connection_string import ConnectionString, Credentials
from quorate.service.location import read_connection_string, resolve
from quorate.service.targets.kinds import find_target

ANNOUNCE_S = 10.0
"""How long the other replicas get to learn a new roster."""
REQUEST_S = 10.0
NULL_REQUESTS = 64
"""How many requests without effect are ordered between two looks at the checkpoints."""
POLL_S = 0.2


class OperatorFiles:
    """The directory that `quorate init` has written, with the key that signs the roster.

    Raises:
        Unsupported: If the cluster is not a Byzantine one.
        UsageError: If the files cannot be read.
    """

    def __init__(self, directory: Path) -> None:
        self.directory = directory
        if not (directory / CLUSTER_FILE).exists():
            raise UsageError(
                f"there is no {directory / CLUSTER_FILE}: with --dir, name the directory that "
                "`quorate init` or `quorate up` has written"
            )
        self.roster = load_members(directory / CLUSTER_FILE)
        if self.roster.protocol != "pbft":
            raise Unsupported(
                "only the replicas of pbft have keys of their own: see `quorate member replace`"
            )
        file = directory / OPERATOR_KEY_FILE
        try:
            self._key = read_file(file).decode("ascii").strip()
            is_right = public_key(self._key) == self.roster.operator
        except (OSError, ValueError) as error:
            why = error.strerror if isinstance(error, OSError) else "it is damaged"
            raise UsageError(
                f"cannot read {file}: {why}. Use the directory that `quorate init` has written"
            ) from error
        if not is_right:
            raise UsageError(f"{file} is not the key of the operator in {CLUSTER_FILE}")

    @property
    def credentials(self) -> Credentials:
        """Root's credentials."""
        return resolve(self.directory).credentials

    def config_of(self, node: str) -> Config:
        """The configuration of a replica, as it is written. Raises UsageError."""
        if node not in self.roster.replicas:
            known = ", ".join(self.roster.replicas)
            raise UsageError(f"there is no replica {node!r}. There is: {known}")
        return read_config(self.directory / f"{node}.toml")

    def replace_keys(self, node: str) -> None:
        """Give a replica a new key and certificate, in the roster of a new epoch."""
        config = replace(self.config_of(node), secret=new_private_key())
        replica = replace(self.roster.replicas[node], key=public_key(config.secret))
        authority = authority_beside(self.directory / f"{node}.toml")
        if authority is not None:
            with explain_os_errors(f"cannot write to {self.directory}"):
                save_certificate(config, authority, self.directory)
        self.roster = replace(self.roster, replicas=self.roster.replicas | {node: replica})
        self.sign(config)

    def sign(self, *changed: Config) -> None:
        """Sign the roster for a new epoch, and put it into all files. Raises UsageError."""
        configs = {node: self.config_of(node) for node in self.roster.replicas}
        configs |= {config.node: config for config in changed}
        connection = read_connection_string(str(self.directory / CONNECTION_FILE))
        self.roster = signed_by(self._key, self.roster)
        with explain_os_errors(f"cannot write to {self.directory}"):
            # This file comes first: if a later one fails, its epoch is never signed again.
            save_config(self.roster, self.directory / CLUSTER_FILE)
            for node, config in configs.items():
                public = asdict(self.roster) | {"insecure": config.insecure}
                save_config(replace(config, **public), self.directory / f"{node}.toml")
            if connection is not None:
                credentials = replace(connection.credentials, epoch=self.roster.epoch)
                save_connection(replace(connection, credentials=credentials), self.directory)


async def check_is_latest(roster: Members, credentials: Credentials) -> None:
    """Raise UsageError if the cluster has a later roster, as when the directory is an old copy."""
    with contextlib.suppress(Unavailable):
        endpoints = list(roster.clients().values())
        latest = await fetch_config(endpoints, replace(credentials, epoch=0), ask_all=True)
        if latest.epoch > roster.epoch:
            raise UsageError(
                f"the cluster is at epoch {latest.epoch}, but this {CLUSTER_FILE} at "
                f"{roster.epoch}: use the directory in which keys were last replaced"
            )


class Rekeying:
    """The steps of a recovery, once `roster` has the new key of `node`."""

    def __init__(self, node: str, roster: Members, credentials: Credentials) -> None:
        self._node = node
        self._roster = roster
        pinned = replace(credentials, operator=roster.operator, epoch=roster.epoch)
        self._target = replace(ConnectionString.of(roster), credentials=pinned)

    async def announce(self) -> set[str]:
        """Show the roster to the other replicas. Returns those that have not confirmed it."""
        async with await self._probe() as probe:
            others = self._roster.replicas.keys() - {self._node}
            return await probe.wait_for_links(others, ANNOUNCE_S)

    async def wait_until_back(self, timeout_s: float) -> None:
        """Wait until the replica proves its new key. Raises Unavailable if it does not."""
        async with await self._probe() as probe:
            if await probe.wait_for_links({self._node}, timeout_s):
                raise Unavailable(f"{self._node} has not started with its new key in time")

    async def pass_recovery_point(self, timeout_s: float) -> int:
        """Order requests without effect until the replica's log no longer matters.

        Whatever it has voted for with its old key lies within one window of the others' present
        checkpoint. A stable checkpoint beyond that discards all of it.

        Returns:
            That checkpoint, for which the replica has the same digest as f + 1 others.

        Raises:
            Unavailable: If the time is up before.
        """
        deadline = time.monotonic() + timeout_s
        faults_max = self._roster.faults_max
        point = None
        async with await self._probe() as probe:
            while time.monotonic() < deadline:
                reports = reports_in(await find_target(self._target).replicas())
                others = [report for report in reports if report.node != self._node]
                stable = reached_by_a_correct_one([it.snapshot for it in others], faults_max)
                if point is None and len(others) > 2 * faults_max:
                    # A correct replica's checkpoint is at most one window ahead of this
                    # estimate, and it takes votes for one more.
                    point = stable + 2 * WINDOW
                if point is not None and stable > point and (seq := self._checked(reports, point)):
                    return seq
                await self._order_null_requests(probe, deadline)
        raise Unavailable(
            f"{self._node} has its new key, but has not reached the others' checkpoint in time: "
            "see `quorate doctor`"
        )

    def _checked(self, reports: list[messages.Report], point: int) -> int:
        """The replica's stable checkpoint if it is beyond `point` and is that of the others."""
        mine = next((report for report in reports if report.node == self._node), None)
        if mine is None or mine.snapshot <= point:
            return 0
        digests = {it.node: it.checkpoints.get(it.node, {}).get(mine.snapshot) for it in reports}
        digest = digests.pop(self._node)
        is_agreed = digest is not None and digest in agreed(digests, self._roster.faults_max)
        return mine.snapshot if is_agreed else 0

    async def _order_null_requests(self, probe: Inspector, deadline: float) -> None:
        query = messages.Query(0, [messages.Get(b"")])
        for _ in range(NULL_REQUESTS):
            timeout_s = min(REQUEST_S, deadline - time.monotonic())
            if not await probe.ask(
                [query], lambda it: len(it) > self._roster.faults_max, timeout_s
            ):
                return await asyncio.sleep(POLL_S)

    async def _probe(self) -> Inspector:
        passport = ClientAuth(self._roster, self._target.endpoints, ClusterPin(self._target))
        await passport.renew()
        return Inspector(passport)
