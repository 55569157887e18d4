"""Certificates: `quorate cert renew`, `issue` and `list`."""

import contextlib
from datetime import timedelta
from pathlib import Path
from typing import Annotated

from quorate._util import terminal
from quorate._util.files import explain_os_errors, write_file
from quorate._util.parameters import Argument, Json, Option
from quorate.admin.credentials import directory_audit
from quorate.admin.setup.cluster_init import checked_name, hosts_of
from quorate.cli.service.init import DEFAULT_DIRECTORY
from quorate.errors import UsageError
from quorate.store.api.errors import Unsupported
from quorate.store.config.connection_string import (
    NO_CLIENT_CERTIFICATES,
    ConnectionString,
    Credentials,
)
from quorate.store.config.files import CLUSTER_FILE, load_members, read_config
from quorate.store.replication.audit_log import AuditEvent
lazy from quorate.admin.credentials.rollout import Rollout
lazy from quorate.store.config.certificates import Authority, Issued, read_issued, record_issued
lazy from quorate.store.config.trust import CERTIFICATE_ERRORS, is_ca, read_certificates

Directory = Annotated[Path, Option("--dir", help="The directory created by `quorate init`.")]
Days = Annotated[int, Option(min=1, max=3650, help="Days until the certificate expires.")]


def renew_command(
    nodes: Annotated[
        list[str] | None,
        Argument(metavar="NODE…", help="The replicas (default: all)."),
    ] = None,
    directory: Directory = DEFAULT_DIRECTORY,
    days: Days = 730,
    json: Json = False,
) -> None:
    """Issue new keys and certificates for replicas. Copy each file over the old one on its host.

    A running replica reloads the file within seconds, without dropping its connections.
    """
    authority = Authority.load(directory)
    known = [file.stem for file in sorted(directory.glob("*.toml")) if file.name != CLUSTER_FILE]
    configs = [read_config(directory / f"{checked_name(node)}.toml") for node in nodes or known]

    files = {}
    for config in configs:
        file = files[config.node] = directory / f"{checked_name(config.node)}.pem"
        hosts = hosts_of(config)
        pem = authority.issue_replica(
            config.node, hosts, lifetime=timedelta(days), byzantine=config.protocol == "pbft"
        )
        _write(file, pem, directory)
        if not json:
            print(f"{file} is valid for {days} days: copy it to {hosts[0]}")
    if json:
        terminal.print_json({node: str(file) for node, file in files.items()})


def issue_command(
    user: Annotated[str, Argument(metavar="USER", help="The name of the user.")],
    file: Annotated[Path, Argument(metavar="FILE", help="The PEM file to create.")],
    directory: Directory = DEFAULT_DIRECTORY,
    days: Days = 365,
    json: Json = False,
) -> None:
    """Issue a client certificate, which authenticates a user without a token.

    The command prints a connection string that uses the certificate. The PEM file also contains the
    private key. An existing file is replaced only if it has a certificate of the same user.
    """
    authority = Authority.load(directory)
    members = load_members(directory / CLUSTER_FILE)
    if members.protocol == "pbft":
        raise Unsupported(NO_CLIENT_CERTIFICATES)
    pem = authority.issue_client(user, lifetime=timedelta(days))
    _check_replaceable(file, user)
    _write(file, pem, directory)
    credentials = Credentials(ca=(authority.fingerprint,), cert=str(file))
    connection = ConnectionString(tuple(members.clients().values()), members.cluster, credentials)
    if json:
        terminal.print_json({"connection": connection.reveal(), "file": str(file)})
    else:
        print(connection.reveal())


def list_command(directory: Directory = DEFAULT_DIRECTORY, json: Json = False) -> None:
    """List the certificates that the CA has issued, with the IDs by which they can be revoked.

    The command reads only the cluster's directory, and does not contact the replicas.
    """
    rollout = Rollout(directory, lambda: None, 0)
    config = rollout.configs()[0]
    trust = rollout.trust_of(config.node)
    revoked = config.tls.revoked if config.tls else ()

    rows = []
    for certificate in read_issued(directory):
        is_revoked = certificate.id in revoked or not trust.issuer_of(certificate.certificate)
        rows.append(
            {
                "id": certificate.id,
                "kind": "user" if certificate.user else "replica",
                "name": certificate.user or certificate.replica,
                "expires": certificate.certificate.not_valid_after_utc.date().isoformat(),
                "status": "revoked"
                if is_revoked
                else "valid"
                if certificate.is_valid(())
                else "expired",
            }
        )

    if json:
        terminal.print_json(rows)
    else:
        terminal.table(
            ["id", "kind", "name", "expires", "status"], [[*row.values()] for row in rows]
        )


def _check_replaceable(file: Path, user: str) -> None:
    """Raise UsageError if a file has anything else than an earlier certificate of the user."""
    # The file may be the only copy of the CA's key, or the certificate of a replica.
    with explain_os_errors(f"cannot write {file}"):
        if not (file.is_file() and file.stat().st_size):
            return
    with contextlib.suppress(OSError, IndexError, *CERTIFICATE_ERRORS):
        certificate = read_certificates(file)[0]
        if not is_ca(certificate) and Issued.of(certificate).user == user:
            return
    raise UsageError(
        f"{file} exists, and is not a certificate of the user {user}; name a new file. For the "
        "certificate of a replica, run `quorate cert renew`"
    )


def _write(file: Path, pem: bytes, directory: Path) -> None:
    with explain_os_errors(f"cannot write to {directory}"):
        record_issued(directory, pem)
    issued = read_issued(directory)[-1]
    holder = {"replica": issued.replica} if issued.replica else {"name": issued.user}
    directory_audit.record(directory, AuditEvent.CERTIFICATE_ISSUED, id=issued.id, **holder)
    with explain_os_errors(f"cannot write {file}"):
        write_file(file, pem)
