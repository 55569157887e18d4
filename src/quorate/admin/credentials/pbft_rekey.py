"""Recovers a replica of a PBFT cluster: replaces its keys, and verifies its state.

Source: Castro and Liskov, TOCS 20(4) 2002, section 7. The operator's key takes the place of the
paper's secure coprocessor, and the operator that of its watchdog timer.
"""

import asyncio
import contextlib
import time
from pathlib import Path

from msgspec.structs import asdict, replace

from quorate._util.files import explain_os_errors, read_file
from quorate.admin.doctor.pbft import agreed
from quorate.admin.members.member_change_files import authority_beside
from quorate.admin.setup.cluster_init import save_certificate, save_connection
from quorate.errors import UsageError
from quorate.store.api import messages, status_report
from quorate.store.api.errors import Unavailable, Unsupported
from quorate.store.api.pbft.credentials import WINDOW
from quorate.store.api.pbft.signatures import public_key
from quorate.store.api.pbft.signed_config import new_private_key, signed_by
from quorate.store.config.connection_string import ConnectionString, Credentials
from quorate.store.config.files import (
    CLUSTER_FILE,
    CONNECTION_FILE,
    OPERATOR_KEY_FILE,
    Config,
    Members,
    load_members,
    read_config,
    save_config,
)
from quorate.store.config.location import read_connection_string, resolve
from quorate.store.state.state_machine import StateMachine
from quorate.store.transports.kinds import find_target
from quorate.store.transports.native.admin import reports_in
from quorate.store.transports.native.cluster_pin import ClusterPin
from quorate.store.transports.pbft.client_auth import ClientAuth
from quorate.store.transports.pbft.config_fetch import fetch_config
from quorate.store.transports.pbft.inspector import Inspector
from quorate.store.transports.untrusted_status import reached_by_a_correct_one
lazy from quorate.store.replication.pbft.state_tree import tree_of

ANNOUNCE_S = 10.0
"""How long to wait for the other replicas to adopt a new configuration."""
REQUEST_S = 10.0
NULL_REQUESTS = 64
"""How many no-op requests are ordered between two checks of the checkpoints."""
POLL_S = 0.2


class OperatorFiles:
    """The directory written by `quorate init`, with the key that signs the configuration.

    Raises:
        Unsupported: If the cluster does not run PBFT.
        UsageError: If the files cannot be read.
    """

    def __init__(self, directory: Path) -> None:
        self.directory = directory
        if not (directory / CLUSTER_FILE).exists():
            raise UsageError(
                f"{directory / CLUSTER_FILE} does not exist; set --dir to the directory written by "
                "`quorate init` or `quorate up`"
            )
        self.members = load_members(directory / CLUSTER_FILE)
        if self.members.protocol != "pbft":
            raise Unsupported(
                "only PBFT replicas have keys to replace; for Paxos, use `quorate member replace`"
            )
        file = directory / OPERATOR_KEY_FILE
        try:
            self._key = read_file(file).decode("ascii").strip()
            is_matching = public_key(self._key) == self.members.operator
        except (OSError, ValueError) as error:
            why = error.strerror if isinstance(error, OSError) else "the file is damaged"
            raise UsageError(
                f"cannot read {file}: {why}. Use the directory written by `quorate init`"
            ) from error
        if not is_matching:
            raise UsageError(f"{file} does not match the `operator` key in {CLUSTER_FILE}")

    @property
    def credentials(self) -> Credentials:
        """Root's credentials."""
        return resolve(self.directory).credentials

    def config_of(self, node: str) -> Config:
        """Return a replica's configuration, as written in its file. Raises UsageError."""
        if node not in self.members.replicas:
            known = ", ".join(self.members.replicas)
            raise UsageError(f"unknown replica {node!r}; the replicas are {known}")
        return read_config(self.directory / f"{node}.toml")

    def replace_keys(self, node: str) -> None:
        """Give a replica a new key and certificate, and sign the configuration for a new epoch."""
        config = replace(self.config_of(node), secret=new_private_key())
        replica = replace(self.members.replicas[node], key=public_key(config.secret))
        authority = authority_beside(self.directory / f"{node}.toml")
        if authority is not None:
            with explain_os_errors(f"cannot write to {self.directory}"):
                save_certificate(config, authority, self.directory)
        self.members = replace(self.members, replicas=self.members.replicas | {node: replica})
        self.sign(config)

    def begin_generation(self, members: Members, store: StateMachine) -> None:
        """Let the cluster begin again from a store, with new keys for all replicas.

        Replicas from before are then locked out like thieves of their keys, and running clients
        learn of the restore in the same way as of any other new epoch.
        """
        with store.snapshot() as snapshot:
            digest = tree_of(*snapshot).digest.hex()
        configs = [
            replace(
                self.config_of(node),
                secret=new_private_key(),
                first_state=digest,
                first_id=store.initial_id,
            )
            for node in members.replicas
        ]
        replicas = {
            config.node: replace(members.replicas[config.node], key=public_key(config.secret))
            for config in configs
        }
        # The directory may be a copy from before a `quorate recover`. With the next epoch of that
        # copy, running clients would ignore the restored cluster. The generation is a Unix time.
        self.members = replace(
            members, replicas=replicas, epoch=max(members.epoch, members.generation)
        )
        self.sign(*configs)

    def sign(self, *changed: Config) -> None:
        """Sign the configuration for a new epoch, and write it to all files. Raises UsageError."""
        configs = {node: self.config_of(node) for node in self.members.replicas}
        configs |= {config.node: config for config in changed}
        connection = read_connection_string(str(self.directory / CONNECTION_FILE))
        self.members = signed_by(self._key, self.members)
        with explain_os_errors(f"cannot write to {self.directory}"):
            # Write cluster.toml first, because the next epoch is derived from it. If it came last
            # and the disk filled up before it, a second run would sign different keys for the same
            # epoch, and replicas could disagree about which key belongs to a member.
            save_config(self.members, self.directory / CLUSTER_FILE)
            for node, config in configs.items():
                public = asdict(self.members) | {"insecure": config.insecure}
                save_config(replace(config, **public), self.directory / f"{node}.toml")
            if connection is not None:
                credentials = replace(connection.credentials, epoch=self.members.epoch)
                save_connection(replace(connection, credentials=credentials), self.directory)


async def check_is_latest(members: Members, credentials: Credentials) -> None:
    """Raise UsageError if the cluster has a newer configuration: the directory is an old copy."""
    with contextlib.suppress(Unavailable):
        endpoints = list(members.clients().values())
        latest = await fetch_config(endpoints, replace(credentials, epoch=0), ask_all=True)
        if latest.epoch > members.epoch:
            raise UsageError(
                f"the cluster is at epoch {latest.epoch}, but this {CLUSTER_FILE} is at epoch "
                f"{members.epoch}; use the directory in which keys were last replaced"
            )


def recovery_point(checkpoints: list[int], members: Members) -> int:
    """Return a sequence number beyond which the replica that is being recovered has no old votes.

    `checkpoints` are the stable checkpoints that other replicas have reported.
    """
    # The f highest reports may be invented. A replica that has not reported counts among those: if
    # it is ahead, and a faulty replica reports too little, the estimate would otherwise be the
    # checkpoint of a replica that lags, and the recovery would end while old votes still counted.
    silent = len(members.replicas) - 1 - len(checkpoints)
    estimate = reached_by_a_correct_one(checkpoints, max(members.faults_max - silent, 0))
    # A correct replica's checkpoint is at most one window ahead of this estimate, and that replica
    # takes votes for one more.
    return estimate + 2 * WINDOW


class Rekeying:
    """The steps of a recovery, once `members` has the new key of `node`."""

    def __init__(self, node: str, members: Members, credentials: Credentials) -> None:
        self._node = node
        self._members = members
        pinned = replace(credentials, operator=members.operator, epoch=members.epoch)
        self._target = replace(ConnectionString.of(members), credentials=pinned)

    async def announce(self) -> set[str]:
        """Send the new configuration to the others. Returns those that did not confirm it."""
        async with await self._inspector() as inspector:
            others = self._members.replicas.keys() - {self._node}
            return await inspector.wait_for_links(others, ANNOUNCE_S)

    async def wait_until_back(self, timeout_s: float) -> None:
        """Wait until the replica serves clients with its new key. Raises Unavailable on timeout."""
        async with await self._inspector() as inspector:
            if not await inspector.wait_for_links({self._node}, timeout_s):
                return
        # An emptied disk admits no client until it votes. A report needs the new key, too.
        for report in reports_in(await find_target(self._target).replicas()):
            if report.node == self._node and report.role == status_report.ReplicaRole.JOINING:
                raise Unavailable(
                    f"{self._node} has its new key, but was still joining at the timeout: "
                    f"{report.problem}"
                )
        raise Unavailable(f"{self._node} did not start with its new key in time")

    async def pass_recovery_point(self, timeout_s: float) -> int:
        """Order no-op requests until the replica's old votes no longer matter.

        An attacker may have used the old key to vote for conflicting requests. Such votes lie
        within one log window of the other replicas' current checkpoints, so a stable checkpoint
        beyond that window discards all of them. Until then, the replica still counts as faulty.

        Returns:
            That checkpoint, for which the replica has the same digest as f + 1 others.

        Raises:
            Unavailable: On timeout.
        """
        deadline = time.monotonic() + timeout_s
        faults_max = self._members.faults_max
        point = None
        async with await self._inspector() as inspector:
            while time.monotonic() < deadline:
                reports = reports_in(await find_target(self._target).replicas())
                others = [report for report in reports if report.node != self._node]
                stable = reached_by_a_correct_one([other.snapshot for other in others], faults_max)
                if point is None and len(others) > 2 * faults_max:
                    point = recovery_point([other.snapshot for other in others], self._members)
                if point is not None and stable > point and (seq := self._checked(reports, point)):
                    return seq
                await self._order_null_requests(inspector, deadline)
        raise Unavailable(
            f"{self._node} has its new key, but timed out before reaching the other replicas' "
            "checkpoint; run `quorate doctor`"
        )

    def _checked(self, reports: list[status_report.Report], point: int) -> int:
        """Return the replica's stable checkpoint if it is agreed and beyond `point`, or else 0."""
        mine = next((report for report in reports if report.node == self._node), None)
        if mine is None or mine.snapshot <= point:
            return 0
        digests = {
            report.node: report.checkpoints.get(report.node, {}).get(mine.snapshot)
            for report in reports
        }
        digest = digests.pop(self._node)
        is_agreed = digest is not None and digest in agreed(digests, self._members.faults_max)
        return mine.snapshot if is_agreed else 0

    async def _order_null_requests(self, inspector: Inspector, deadline: float) -> None:
        query = messages.Query(0, [messages.Get(b"")])
        for _ in range(NULL_REQUESTS):
            timeout_s = min(REQUEST_S, deadline - time.monotonic())
            if not await inspector.ask(
                [query], lambda responses: len(responses) > self._members.faults_max, timeout_s
            ):
                return await asyncio.sleep(POLL_S)

    async def _inspector(self) -> Inspector:
        auth = ClientAuth(self._members, self._target.endpoints, ClusterPin(self._target))
        await auth.renew()
        return Inspector(auth)
