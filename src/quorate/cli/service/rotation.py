"""Commands that change the credentials of a running cluster: `rotate`, and parts of `cert`."""

import asyncio
import enum
import subprocess
import sys
from pathlib import Path
from typing import Annotated

from quorate._util import terminal
from quorate._util.parameters import Argument, Json, Option
from quorate.admin.credentials import directory_audit
from quorate.cli.service.certs import Directory
from quorate.cli.service.failures import UNAVAILABLE, fail
from quorate.cli.service.init import DEFAULT_DIRECTORY
from quorate.cli.units import time_option
from quorate.client.blocking.client import Client
from quorate.errors import UsageError
from quorate.store.api.errors import Unavailable
from quorate.store.config.files import CONNECTION_FILE
from quorate.store.replication.audit_log import AuditEvent
lazy from quorate.admin.credentials import revocation
lazy from quorate.admin.credentials.directory_rebuild import rebuild
lazy from quorate.admin.credentials.rollout import Rollout
lazy from quorate.admin.credentials.rotation import Rotation

TIMEOUT_S = 600.0
STEPS = {
    "add": "Step 1 of 3, add: replicas also accept the new {}.",
    "switch": "Step 2 of 3, switch: replicas use the new {}.",
    "retire": "Step 3 of 3, retire: replicas reject the old {}.",
}

Deploy = Annotated[
    str | None,
    Option(
        metavar="COMMAND",
        help="A shell command that copies each replica's TOML and PEM file to its host.",
    ),
]
Wait = Annotated[float, time_option("How long replicas may take to load their files.", least_s=0)]
Skip = Annotated[list[str] | None, Option(metavar="NODE", help="Do not wait for this replica.")]


class Credential(enum.StrEnum):
    """The credentials of a cluster that `quorate rotate` can replace."""

    CA = "ca"
    SECRET = "secret"


class Confirmation(enum.StrEnum):
    """The values of --confirm: the steps of a rotation that can lock clients out of the cluster."""

    SWITCH = "switch"
    RETIRE = "retire"


def rotate_command(
    what: Annotated[
        list[Credential], Argument(metavar="WHAT…", help="What to replace: ca, secret, or both.")
    ],
    directory: Directory = DEFAULT_DIRECTORY,
    deploy: Deploy = None,
    timeout: Wait = TIMEOUT_S,
    skip: Skip = None,
    confirm: Annotated[
        list[Confirmation] | None,
        Option(
            help="Confirm that the programs affected by this step have been updated, and take the "
            "step."
        ),
    ] = None,
    json: Json = False,
) -> int:
    """Replace the CA or the secret of a running cluster, without an outage.

    A rotation has three steps. Each step rewrites the replicas' files in the directory, runs
    --deploy, and waits until all replicas have loaded them. Without --deploy, copy the files
    yourself while the command waits. Connection strings keep working.

    Exits with 3 if a replica has not completed a step in time. Run the same command again to
    continue.
    """
    ca, secret = Credential.CA in what, Credential.SECRET in what
    subject = " and ".join(["CA"] * ca + ["secret"] * secret)
    rotation = Rotation(
        _rollout(directory, deploy, timeout, skip),
        lambda step: terminal.warn(STEPS[step].format(subject)),
        confirm or (),
    )

    directory_audit.record(directory, AuditEvent.ROTATION_STARTED, ca=ca, secret=secret)
    try:
        plan = asyncio.run(rotation.run(ca=ca, secret=secret))
    except Unavailable as error:
        return _incomplete("rotation", error)

    if json:
        terminal.print_json({"ca": ca, "secret": secret, "skipped": skip or []})
        return 0
    terminal.say(f"✓ {_replicas(skip)} reject the old {subject}.")
    if plan.ca is not None:
        terminal.say(
            "Programs trust the old CA until they get the `ca` option from "
            f"{directory / CONNECTION_FILE}, or the new ca.pem. If its key was stolen, update them."
        )
    terminal.say(f"Replace your backup of {directory}.")
    return 0


def revoke_command(
    certificates: Annotated[
        list[str] | None,
        Argument(metavar="CERT…", help="PEM files, or IDs from `quorate cert list`."),
    ] = None,
    user: Annotated[
        list[str] | None,
        Option(metavar="NAME", help="Revoke all certificates of this user. Can be repeated."),
    ] = None,
    replica: Annotated[
        list[str] | None,
        Option(metavar="NODE", help="Revoke all certificates of this replica. Can be repeated."),
    ] = None,
    directory: Directory = DEFAULT_DIRECTORY,
    deploy: Deploy = None,
    timeout: Wait = TIMEOUT_S,
    skip: Skip = None,
    json: Json = False,
) -> int:
    """Revoke certificates. Replicas reject them on all ports, and close their connections.

    The command rewrites the replicas' files in the directory, runs --deploy, and waits until all
    replicas have loaded them. A replica whose certificate is revoked gets a new one.

    Exits with 3 if a replica has not loaded its files in time. That replica then still accepts the
    revoked certificates.
    """
    if not (certificates or user or replica):
        raise UsageError("name a certificate file or an ID, or use --user or --replica")

    rollout = _rollout(directory, deploy, timeout, skip)
    ids = set(map(revocation.id_of, certificates or ()))
    revocation.require_known(rollout, ids.intersection(certificates or ()))  # not those of files
    for name in user or ():
        ids |= revocation.ids_issued_to(rollout, user=name)
    for node in replica or ():
        ids |= revocation.ids_issued_to(rollout, replica=node)

    directory_audit.record(directory, AuditEvent.REVOCATION_STARTED, ids=sorted(ids))
    try:
        renewed = asyncio.run(revocation.revoke(rollout, ids))
    except Unavailable as error:
        return _incomplete("revocation", error)

    if json:
        terminal.print_json({"revoked": sorted(ids), "renewed": renewed, "skipped": skip or []})
        return 0
    terminal.say(f"✓ {_replicas(skip)} reject {', '.join(sorted(ids))}.")
    is_pbft = rollout.members.protocol == "pbft"
    for node in renewed:
        remedy = f"recover {node}" if is_pbft else "rotate ca secret"
        terminal.say(
            f"{node} has a new certificate. After a break-in, run `quorate {remedy}`, too."
        )
    return 0


def rebuild_command(
    directory: Annotated[
        Path, Option("--dir", help="A directory with each replica's TOML and PEM file.")
    ] = DEFAULT_DIRECTORY,
    deploy: Deploy = None,
    timeout: Wait = TIMEOUT_S,
    skip: Skip = None,
    json: Json = False,
) -> int:
    """Rebuild the lost directory of `quorate init` from the files of the replicas.

    First copy NODE.toml and NODE.pem of each replica into a new directory. The command gives root a
    new token, which replaces the lost one, runs --deploy, and waits until all replicas have loaded
    their files. The key of the CA cannot be rebuilt, so run `quorate rotate ca secret` next.
    """
    rebuild(directory)
    connection = directory / CONNECTION_FILE
    try:
        asyncio.run(_rollout(directory, deploy, timeout, skip).run())
        with Client(connection, timeout=max(timeout, 5)) as client:
            client.get("/")  # the first use of the new token revokes the lost one
    except Unavailable as error:
        return _incomplete("rebuild", error)

    if json:
        terminal.print_json({"connection_file": str(connection)})
    else:
        terminal.say(f"✓ Root's new token is in {connection}, and the lost one is revoked.")
        terminal.say("To issue certificates again, run `quorate rotate ca secret`.")
    return 0


def _rollout(
    directory: Path, command: str | None, timeout_s: float, skip: list[str] | None
) -> Rollout:
    def deploy() -> None:
        if command is None:
            terminal.warn(
                f"  Waiting until each replica has its TOML and PEM file from {directory}."
            )
            return
        result = subprocess.run(command, shell=True, stdout=subprocess.PIPE, check=False)
        print(result.stdout.decode(errors="replace"), end="", file=sys.stderr)
        if result.returncode:
            raise Unavailable(f"the command of --deploy exited with {result.returncode}")

    return Rollout(directory, deploy, timeout_s, skip or ())


def _replicas(skip: list[str] | None) -> str:
    return f"All replicas except {', '.join(skip)}" if skip else "All replicas"


def _incomplete(what: str, error: Unavailable) -> int:
    return fail(
        f"the {what} is incomplete: {error}. Run the command again to continue", UNAVAILABLE
    )
