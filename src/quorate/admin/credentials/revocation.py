"""Revokes certificates, by listing their IDs in the configuration of each replica."""

import re
from collections.abc import Collection
from pathlib import Path

from msgspec.structs import replace

from quorate._util.files import explain_os_errors
from quorate.admin.credentials.rollout import Rollout
from quorate.admin.setup.cluster_init import save_certificate
from quorate.errors import UsageError
from quorate.store.config.certificates import Authority, read_issued
from quorate.store.config.files import KEY_ID_PATTERN
from quorate.store.config.trust import CERTIFICATE_ERRORS, is_ca, key_id, read_certificates


def id_of(file_or_id: str) -> str:
    """Return the ID that is given, or that of the certificate in a file. Raises UsageError."""
    if re.search(KEY_ID_PATTERN, file_or_id):
        return file_or_id
    try:
        certificates = read_certificates(Path(file_or_id))
    except (OSError, *CERTIFICATE_ERRORS):
        certificates = []
    if not certificates:
        raise UsageError(
            "expected a PEM file with a certificate, or an ID from `quorate cert list`, got "
            f"{file_or_id!r}"
        )
    if is_ca(certificates[0]):
        raise UsageError(f"{file_or_id} is a CA; replace it with `quorate rotate ca`")
    return key_id(certificates[0])


def require_known(rollout: Rollout, ids: Collection[str]) -> None:
    """Raise UsageError if the directory knows of no certificate with one of these IDs."""
    # Replicas would reject a mistyped ID just as well, and the stolen certificate would stay valid.
    unknown = set(ids) - {certificate.id for certificate in read_issued(rollout.directory)}
    for config in rollout.configs():
        if unknown and config.tls is not None:
            unknown -= set(config.tls.revoked)
            if rollout.has_own_ca:
                trust = rollout.trust_of(config.node)
                unknown -= {key_id(trust.chain[0]), *trust.trusted_ids}
    if unknown:
        raise UsageError(
            f"no certificate with the ID {min(unknown)} is recorded in {rollout.directory}; pass "
            "an ID from `quorate cert list`, or the certificate's file"
        )


def ids_issued_to(rollout: Rollout, *, user: str = "", replica: str = "") -> set[str]:
    """Return the IDs of all certificates of a user or a replica. Raises UsageError if none."""
    issued = read_issued(rollout.directory)
    ids = {
        certificate.id
        for certificate in issued
        if (certificate.user, certificate.replica) == (user, replica)
    }
    if replica in (config.node for config in rollout.configs()):
        ids.add(key_id(rollout.trust_of(replica).chain[0]))
    if not ids:
        raise UsageError(
            f"no certificate of {user or replica!r} is recorded in {rollout.directory}; see "
            "`quorate cert list`"
        )
    return ids


async def revoke(rollout: Rollout, ids: Collection[str]) -> list[str]:
    """Make all replicas reject these certificates. A replica that has one of them gets a new one.

    Returns:
        The replicas with new certificates.

    Raises:
        Unavailable: If a replica has not loaded its files in time.
        UsageError: If the files are unsuitable.
    """
    configs = rollout.configs()
    if any(config.tls is None for config in configs):
        raise UsageError(f"the cluster in {rollout.directory} has no TLS, and so no certificates")
    trusts = {
        config.node: rollout.trust_of(config.node) for config in configs if rollout.has_own_ca
    }
    if any(trust.trusted_ids.intersection(ids) for trust in trusts.values()):
        raise UsageError("that is the ID of the cluster's CA; replace it with `quorate rotate ca`")
    await rollout.check_is_latest()
    affected = [node for node, trust in trusts.items() if key_id(trust.chain[0]) in ids]
    with explain_os_errors(f"cannot write to {rollout.directory}"):
        for config in configs:
            if config.node in affected:
                save_certificate(config, Authority.load(rollout.directory), rollout.directory)
    for config in configs:
        assert config.tls is not None
        revoked = tuple(sorted({*config.tls.revoked, *ids}))
        rollout.save(replace(config, tls=replace(config.tls, revoked=revoked)))
    await rollout.run()
    return affected
