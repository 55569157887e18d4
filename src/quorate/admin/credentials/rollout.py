"""Distributes changed credentials from the directory of `quorate init` to the running replicas."""

import asyncio
import time
from collections.abc import Callable, Collection
from pathlib import Path

from msgspec.structs import replace

from quorate._util.files import explain_os_errors
from quorate.errors import UsageError
from quorate.store.api.errors import Unavailable
from quorate.store.api.status_report import CredentialStatus
from quorate.store.config.certificates import CA_FILE
from quorate.store.config.files import (
    CLUSTER_FILE,
    Config,
    load_config,
    load_members,
    read_config,
    save_config,
)
from quorate.store.config.location import resolve
from quorate.store.config.trust import CERTIFICATE_ERRORS, Trust, key_id
from quorate.store.transports.kinds import find_target
from quorate.store.transports.native.admin import reports_in
from quorate.store.transports.replica_status import ReplicaStatus

POLL_S = 1.0


class Rollout:
    """The replicas' files in the directory of `quorate init`, and the replicas that use copies.

    Args:
        directory: The directory.
        deploy: Copies the replicas' files to their hosts, or asks the operator to.
        timeout_s: How long the replicas may take to load them.
        skipped: The replicas that are not waited for.

    Raises:
        UsageError: If the directory is not that of a cluster, or a skipped replica is unknown.
    """

    def __init__(
        self,
        directory: Path,
        deploy: Callable[[], object],
        timeout_s: float,
        skipped: Collection[str] = (),
    ) -> None:
        if not (directory / CLUSTER_FILE).exists():
            raise UsageError(
                f"{directory / CLUSTER_FILE} does not exist; set --dir to the directory written by "
                "`quorate init`. If that is lost, see `quorate cert rebuild --help`"
            )
        self.directory = directory
        self.members = load_members(directory / CLUSTER_FILE)
        self._deploy = deploy
        self._timeout_s = timeout_s
        self._skipped = frozenset(skipped)
        if unknown := sorted(self._skipped - self.members.replicas.keys()):
            known = ", ".join(self.members.replicas)
            raise UsageError(f"--skip must name one of {known}, got {unknown[0]!r}")

    @property
    def has_own_ca(self) -> bool:
        """Whether the certificates come from this directory, and not from a CA of the user."""
        return (self.directory / CA_FILE).exists()

    def configs(self) -> list[Config]:
        """Return each replica's configuration, as written in its file. Raises UsageError."""
        return [read_config(file) for file in replica_files(self.directory)]

    def save(self, config: Config) -> None:
        """Write a replica's configuration. Raises UsageError."""
        with explain_os_errors(f"cannot write to {self.directory}"):
            save_config(config, self.directory / f"{config.node}.toml")

    def trust_of(self, node: str) -> Trust:
        """Return the certificates in a replica's files. Raises UsageError."""
        files = load_config(self.directory / f"{node}.toml", environ={}).tls
        if files is None:
            raise UsageError(f"{node}.toml has no table [tls], so {node} has no certificate")
        try:
            return Trust(files)
        except (OSError, *CERTIFICATE_ERRORS) as error:
            raise UsageError(f"cannot use the certificate {files.cert}: {error}") from error

    async def check_is_latest(self) -> None:
        """Raise UsageError if these files would conflict with those of a replica that responds.

        Suppose that a colleague has rotated the secret, or revoked a certificate, in another copy
        of the directory. Deploying this copy would split the cluster, or undo the revocation.

        A copy from before a `quorate restore` or `quorate recover` is worse, because nothing would
        fail at first. Running replicas reload only credentials, so the rotation would succeed.
        Weeks later, they would refuse to start with the generation or the key in their files.
        """
        expected = self._expected()
        for report in reports_in(await self._survey()):
            ours, theirs = expected.get(report.node), report.credentials
            if not ours or not theirs or report.node in self._skipped:
                continue
            if ours.generation != theirs.generation or report.epoch > self.members.epoch:
                raise UsageError(
                    f"{report.node} has generation {theirs.generation} and epoch {report.epoch}, "
                    f"but the files in {self.directory} have {ours.generation} and "
                    f"{self.members.epoch}; use the directory in which `quorate restore` or "
                    "`quorate recover` last ran"
                )
            if _conflict(ours, theirs):
                raise UsageError(
                    f"{report.node} uses a secret, a CA or a revocation that does not match the "
                    f"files in {self.directory}; use the directory in which they were last "
                    "changed, or see `quorate cert rebuild --help`"
                )

    async def wait_for_responses(self) -> None:
        """Wait until all members respond. Raises Unavailable on timeout."""
        await self._wait(lambda ours, theirs: True)

    async def run(self) -> None:
        """Deploy the files, and wait until all members use them. Raises Unavailable on timeout."""
        self._deploy()
        await self._wait(self._matches)

    def _matches(self, ours: CredentialStatus, theirs: CredentialStatus) -> bool:
        if not self.has_own_ca:
            theirs = replace(theirs, certificate="", issuer="", authorities=[])
        return ours == theirs

    async def _wait(self, is_done: Callable[[CredentialStatus, CredentialStatus], bool]) -> None:
        expected = self._expected()
        deadline = time.monotonic() + self._timeout_s
        while problems := self._problems(await self._survey(), expected, is_done):
            if time.monotonic() >= deadline:
                raise Unavailable(f"{'; '.join(problems)} (timed out after {self._timeout_s:g} s)")
            await asyncio.sleep(POLL_S)

    def _problems(
        self,
        statuses: list[ReplicaStatus],
        expected: dict[str, CredentialStatus],
        is_done: Callable[[CredentialStatus, CredentialStatus], bool],
    ) -> list[str]:
        reports = {report.node: report for report in reports_in(statuses)}
        if not reports:
            rejection = next((status.rejection for status in statuses if status.rejection), "")
            return [f"no replica responds{rejection and f' ({rejection})'}"]
        # Ask the cluster who its members are: one that was added from another directory would
        # otherwise be overlooked, and locked out by the last step of a rotation.
        members = {node for report in reports.values() for node in report.endpoints}
        problems = []
        for node in sorted((members | reports.keys()) - self._skipped):
            if node not in expected:
                raise UsageError(
                    f"{node} is a member, but {self.directory} has no {node}.toml; copy its files "
                    "there from its host"
                )
            if node not in reports:
                problems.append(f"{node} does not respond (start it, or add --skip {node})")
            elif (theirs := reports[node].credentials) is None:
                problems.append(f"{node} shows its credentials only to an administrator")
            elif not is_done(expected[node], theirs):
                problems.append(
                    f"{node} has not loaded its new files (copy {self.directory / node}.* to its "
                    "host, check its log, and unset variables such as QUORATE_SECRET there)"
                )
        return problems

    async def _survey(self) -> list[ReplicaStatus]:
        try:
            return list(await find_target(resolve(self.directory)).replicas())
        except Unavailable:  # under PBFT, no replica has sent the signed config
            return []

    def _expected(self) -> dict[str, CredentialStatus]:
        expected = {}
        for config in self.configs():
            revoked = sorted(set(config.tls.revoked)) if config.tls else []
            status = CredentialStatus(config.secret_ids(), revoked, generation=config.generation)
            if self.has_own_ca:
                trust = self.trust_of(config.node)
                status = replace(
                    status,
                    certificate=key_id(trust.chain[0]),
                    issuer=trust.issuer_of(trust.chain[0]),
                    authorities=sorted(trust.trusted_ids),
                )
            expected[config.node] = status
        return expected


def replica_files(directory: Path) -> list[Path]:
    """Return the TOML files of the replicas in a directory."""
    return [file for file in sorted(directory.glob("*.toml")) if file.name != CLUSTER_FILE]


def _conflict(ours: CredentialStatus, theirs: CredentialStatus) -> bool:
    """Whether replicas with these credentials would reject each other, or ours revoke less."""
    pairs = (ours, theirs), (theirs, ours)
    return (
        not set(theirs.revoked) <= set(ours.revoked)
        or any(one.secrets and one.secrets[0] not in other.secrets for one, other in pairs)
        or (bool(ours.issuer) and any(one.issuer not in other.authorities for one, other in pairs))
    )
