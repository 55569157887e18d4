"""Updates the files of members on this machine when a member is added, removed or replaced."""

import contextlib
import errno
from pathlib import Path

from msgspec.structs import replace

from quorate._util.files import check_links, explain_os_errors, is_root
from quorate.admin.setup.cluster_init import with_certificate, with_http
from quorate.errors import UsageError
from quorate.store.api.status_report import Report
from quorate.store.config.files import (
    CLUSTER_FILE,
    Listen,
    Members,
    Replica,
    load_members,
    read_config,
    save_config,
)
lazy from quorate.store.config.certificates import CA_KEY_FILE, Authority


def authority_beside(template: Path) -> Authority | None:
    """Return the CA of `quorate init` if it is next to a member's file. Raises UsageError."""
    if read_config(template).tls is None:
        return None
    return Authority.load(template.parent) if (template.parent / CA_KEY_FILE).exists() else None


def check_data_directory(file: Path | None, directory: Path) -> None:
    """As root, raise OSError unless the owner of a TOML file also owns its data directory.

    Otherwise a user could edit the file, and so make root move the files of another user.
    """
    check_links(directory)
    if file is None or not is_root() or not directory.exists():
        return
    if file.stat().st_uid not in (0, directory.stat().st_uid):
        raise PermissionError(errno.EACCES, f"directory must have the same owner as {file}")


def find_config_file(node: str, directory: Path) -> Path:
    """Return the TOML file of a replica, even if it is not named NODE.toml."""
    usual = directory / f"{node}.toml"
    if not usual.exists():
        for file in sorted(directory.glob("*.toml")):
            with contextlib.suppress(UsageError):
                if read_config(file).node == node:
                    return file
    return usual


def create_config_file(
    node: str, replicas: dict[str, Replica], template: Path, authority: Authority | None = None
) -> None:
    """Write the file of a new member next to another member's, and list it in the files there.

    With an `authority`, the member also gets a certificate.
    """
    config = read_config(template)
    # Add the new member to the existing files, too. Suppose that n1's file lists only n1, n2 and n3
    # join, and n1 later loses its disk. Knowing of no other member, n1 would let an operator
    # bootstrap a second store of the same name, and would grant locks that are already held.
    for file in {template, *template.parent.glob("*.toml")}:
        add_replicas(config.cluster, replicas, file)
    new = replace(config, node=node, directory=node, replicas=replicas, listen=Listen())
    if config.listen.http:
        new = with_http(new)
    if authority is not None:
        with explain_os_errors(f"cannot write to {template.parent}"):
            new = with_certificate(new, authority, template.parent)
    elif new.tls is not None:
        new = replace(new, tls=replace(new.tls, cert=f"{node}.pem", key=""))
    _save(new, template.with_name(f"{node}.toml"))


def add_replicas(cluster: str, replicas: dict[str, Replica], file: Path) -> bool:
    """Add missing replicas to a file of this cluster, and return whether there were any.

    A node without data knows only the members in its file, and must find one that can admit it.
    """
    known = _read_if_of(cluster, file)
    if known is None or replicas.keys() <= known.replicas.keys():
        return False
    _save(replace(known, replicas=replicas | known.replicas), file)
    return True


def remove_replica(node: str, report: Report, directory: Path) -> bool:
    """Remove a former member from the files in a directory, and return whether any listed it.

    Otherwise a later restore would wait for that member. Its own file stays as it is.
    """
    has_changed = False
    for file in sorted(directory.glob("*.toml")):
        known = _read_if_of(report.cluster, file)
        if known is None or node not in known.replicas or getattr(known, "node", "") == node:
            continue
        # The file may lack a member that was added elsewhere. If it then listed only its own
        # replica, that replica would let an operator bootstrap a second store on an empty disk.
        replicas = replicas_in(report) | known.replicas
        del replicas[node]
        _save(replace(known, replicas=replicas), file)
        has_changed = True
    return has_changed


def replicas_in(report: Report) -> dict[str, Replica]:
    """Return the addresses of the current members, according to one member's report."""
    return {node: Replica(peer, report.endpoints[node]) for node, peer in report.peers.items()}


def _read_if_of(cluster: str, file: Path) -> Members | None:
    """Return the configuration in a file, if it is one of this cluster."""
    try:
        known = load_members(file) if file.name == CLUSTER_FILE else read_config(file)
    except UsageError:  # not a configuration of Quorate
        return None
    return known if known.cluster == cluster else None


def _save(config: Members, file: Path) -> None:
    with explain_os_errors(f"cannot write {file}", "fix this, and run the command again"):
        save_config(config, file)
