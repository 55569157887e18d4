"""Replaces the CA or the secret of a running cluster, in three steps.

Replicas load their files at different times, so each step must work together with the one before
it. Two steps apart, they do not: a replica that has switched to the new secret is rejected by one
that has not added it. Hence no step begins before all replicas have taken the previous one.
"""

import enum
import secrets
from collections.abc import Callable, Collection

import msgspec
from cryptography import x509
from msgspec.structs import replace

from quorate._util import tls
from quorate._util.decoding import DECODE_ERRORS
from quorate._util.files import explain_os_errors, read_file, write_file
from quorate._util.redaction import Redacted
from quorate._util.type_preparation import prepared
from quorate.admin.credentials.rollout import Rollout
from quorate.admin.setup.cluster_init import save_certificate, save_connection
from quorate.errors import UsageError
from quorate.store.api.errors import Unsupported
from quorate.store.config import certificates
from quorate.store.config.certificates import CA_FILE, CA_KEY_FILE, CHAIN_FILE, Authority
from quorate.store.config.files import CONNECTION_FILE, KEY_BYTES, Config
from quorate.store.config.location import read_connection_string
from quorate.store.config.trust import has_signed, key_id, read_certificates, to_der, to_pem

PLAN_FILE = "rotation.json"
"""Exists while a rotation is unfinished."""


class Step(enum.StrEnum):
    """The steps of a rotation, in order."""

    ADD = "add"
    """Replicas use the old credentials, and also accept the new ones."""
    SWITCH = "switch"
    """Replicas use the new credentials, and also accept the old ones."""
    RETIRE = "retire"
    """Replicas reject the old credentials."""

    def accepted[T](self, old: T, new: T) -> list[T]:
        """Return the credentials that replicas accept, beginning with the one that they use."""
        return {Step.ADD: [old, new], Step.SWITCH: [new, old], Step.RETIRE: [new]}[self]


class CaPlan(Redacted, msgspec.Struct, frozen=True):
    """The old and the new CA, as PEM.

    Attributes:
        old: The certificate of the old CA.
        old_chain: What followed each replica's certificate before the rotation.
        new: The certificate of the new CA.
        secret: Its private key.
        cross: The new CA's certificate as signed by the old one; b"" if that was not possible.
    """

    old: bytes
    old_chain: bytes
    new: bytes
    secret: bytes
    cross: bytes


class SecretPlan(msgspec.Struct, frozen=True):
    """The old and the new secret."""

    old: str
    new: str

    def __repr__(self) -> str:
        return "SecretPlan(***)"


class Plan(Redacted, msgspec.Struct, frozen=True):
    """A rotation, and the step that has begun. All files of a step are derived from this."""

    step: Step
    ca: CaPlan | None
    secret: SecretPlan | None


class Rotation:
    """Begins or continues the rotation of one cluster.

    Args:
        rollout: The cluster's files and replicas.
        on_step: Called when a step has been written, before it is deployed.
        confirmed: The steps that may be taken although they can lock programs out.
    """

    def __init__(
        self, rollout: Rollout, on_step: Callable[[Step], object], confirmed: Collection[str] = ()
    ) -> None:
        self._rollout = rollout
        self._directory = rollout.directory
        self._file = rollout.directory / PLAN_FILE
        self._on_step = on_step
        self._confirmed = confirmed

    async def run(self, *, ca: bool, secret: bool) -> Plan:
        """Take all remaining steps.

        Raises:
            Unavailable: If a replica has not taken a step in time.
            UsageError: If the files are unsuitable, or a step has to be confirmed.
            Unsupported: For the secret of a Byzantine cluster, which has none.
        """
        plan = self._unfinished(ca=ca, secret=secret)
        is_new = plan is None
        plan = plan or self._new_plan(ca=ca, secret=secret)
        if is_new:
            await self._rollout.wait_for_responses()
        await self._rollout.check_is_latest()
        steps = list(Step)
        for step in steps[steps.index(plan.step) :]:
            if step is not plan.step and plan.ca is not None and step not in self._confirmed:
                self._check_programs(step, plan.ca)
            plan = replace(plan, step=step)
            self._write(plan)
            self._on_step(step)
            await self._rollout.run()
        with explain_os_errors(f"cannot delete {self._file}"):
            self._file.unlink()
        return plan

    def _unfinished(self, *, ca: bool, secret: bool) -> Plan | None:
        if not self._file.exists():
            return None
        try:
            plan = msgspec.json.decode(read_file(self._file), type=prepared(Plan))
        except (OSError, *DECODE_ERRORS) as error:
            raise UsageError(f"cannot read {self._file}: {error}") from error
        if (ca, secret) != (plan.ca is not None, plan.secret is not None):
            words = " ".join(name for name in ("ca", "secret") if getattr(plan, name) is not None)
            raise UsageError(f"another rotation is unfinished; run `quorate rotate {words}` first")
        return plan

    def _new_plan(self, *, ca: bool, secret: bool) -> Plan:
        return Plan(
            Step.ADD, self._plan_ca() if ca else None, self._plan_secret() if secret else None
        )

    def _plan_secret(self) -> SecretPlan:
        if self._rollout.members.protocol == "pbft":
            raise Unsupported(
                "a Byzantine cluster has no shared secret; replace the key of one replica after "
                "another with `quorate recover NODE`"
            )
        known = {config.secret for config in self._rollout.configs()}
        if len(known) != 1:
            raise UsageError(
                f"the replicas' files in {self._directory} must have one secret, got {len(known)}"
            )
        return SecretPlan(known.pop(), secrets.token_hex(KEY_BYTES))

    def _plan_ca(self) -> CaPlan:
        if not self._rollout.has_own_ca:
            raise UsageError(
                f"{self._directory / CA_FILE} does not exist, so this cluster has no CA from "
                "`quorate init` to rotate"
            )
        new = Authority.create(self._rollout.members.cluster)
        has_key = (self._directory / CA_KEY_FILE).exists()
        cross = Authority.load(self._directory).cross_sign(new) if has_key else b""
        old, chain = certificates.read_public(self._directory)
        return CaPlan(to_pem([old]), chain, new.certificate_pem, new.key_pem, cross)

    def _check_programs(self, step: Step, plan: CaPlan) -> None:
        """Raise UsageError if a step could lock out programs that the operator must update."""
        if step is Step.SWITCH and not plan.cross:
            raise UsageError(
                "the old CA cannot sign the new one, so programs must be told to trust it: append "
                f"&ca={_fingerprint(plan.new)} to each connection string, or give programs the "
                f"new {CA_FILE}. Then run this command again with --confirm switch"
            )
        if step is Step.RETIRE and (users := self._users_of_old_ca(plan)):
            raise UsageError(
                f"the next step rejects the client certificates of {users}: replace those that are "
                "in use with `quorate cert issue`. Then run this command again with "
                "--confirm retire"
            )

    def _users_of_old_ca(self, plan: CaPlan) -> str:
        if not plan.cross:
            return "the old CA, if it has issued any"  # its record is lost with its key
        old = x509.load_pem_x509_certificate(plan.old)
        revoked = {
            key for config in self._rollout.configs() if config.tls for key in config.tls.revoked
        }
        users = {
            certificate.user
            for certificate in certificates.read_issued(self._directory)
            if certificate.user
            and certificate.is_valid(revoked)
            and has_signed(old, certificate.certificate)
        }
        return ", ".join(sorted(users))

    def _write(self, plan: Plan) -> None:
        """Write the files of a step. Repeating this is harmless, and completes a partial write."""
        with explain_os_errors(f"cannot write to {self._directory}"):
            # The plan comes first. If the command were killed after writing a new secret for n1
            # only, the next run would otherwise invent another one, while n1 may already use this.
            write_file(self._file, msgspec.json.encode(plan))
            if plan.ca is not None:
                self._write_authority(plan.step, plan.ca)
            for config in self._rollout.configs():
                if plan.ca is not None:
                    config = self._with_ca(config, plan.step, plan.ca)
                if plan.secret is not None:
                    secret, *others = plan.step.accepted(plan.secret.old, plan.secret.new)
                    config = replace(config, secret=secret, accepted_secrets=tuple(others))
                self._rollout.save(config)

    def _write_authority(self, step: Step, plan: CaPlan) -> None:
        roots = step.accepted(plan.old, plan.new)
        # Cross-signed certificates must precede self-signed ones. OpenSSL follows the first issuer
        # that fits, and the new CA's self-signed certificate leads to no CA that old clients trust.
        cross = b"" if step is Step.ADD else plan.cross
        write_file(self._directory / CHAIN_FILE, cross + plan.old_chain + plan.new, mode=0o644)
        if step is not Step.ADD:
            write_file(self._directory / CA_KEY_FILE, plan.secret)
        write_file(self._directory / CA_FILE, b"".join(roots), mode=0o644)
        connection = read_connection_string(str(self._directory / CONNECTION_FILE))
        if connection is not None and connection.credentials.ca:
            credentials = replace(connection.credentials, ca=tuple(map(_fingerprint, roots)))
            save_connection(replace(connection, credentials=credentials), self._directory)

    def _with_ca(self, config: Config, step: Step, plan: CaPlan) -> Config:
        """Write a replica's certificate file for a step, and return its configuration."""
        assert config.tls is not None  # `Rollout` has read its certificate
        file = self._directory / f"{config.node}.pem"
        if step is Step.ADD:
            if plan.new not in (content := read_file(file)):
                write_file(file, content + plan.new)
        elif not has_signed(x509.load_pem_x509_certificate(plan.new), read_certificates(file)[0]):
            save_certificate(config, Authority.load(self._directory), self._directory)
        if step is not Step.RETIRE:
            return config
        # The old CA stays in the file, for clients that have pinned it. Replicas stop trusting it.
        old = x509.load_pem_x509_certificates(plan.old_chain)
        revoked = {*config.tls.revoked, *map(key_id, old)}
        return replace(config, tls=replace(config.tls, revoked=tuple(sorted(revoked))))


def _fingerprint(pem: bytes) -> str:
    return tls.fingerprint(to_der([x509.load_pem_x509_certificate(pem)])[0])
