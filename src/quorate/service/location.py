"""Where a client connects: the ways to name a folder or a cluster."""

from __future__ import annotations

import contextlib
import os
import re
from collections.abc import Iterable, Sequence
from pathlib import Path

from quorate._util.files import read_file
from quorate.errors import UsageError
from quorate.service.api.errors import Unsupported
from quorate.service.api.tokens import PREFIX as TOKEN_PREFIX
from quorate.service.config import (
    CLUSTER_FILE,
    CONNECTION_FILE,
    DEFAULT_FOLDER,
    Members,
    is_path,
    load_members,
    redact,
)
from quorate.service.connection_string import NO_CREDENTIALS, SCHEME, ConnectionString, Credentials
from quorate.service.etcd_url import SCHEME as ETCD_SCHEME
from quorate.service.etcd_url import EtcdUrl

STRAY_CHARACTERS = " \t\r\n,;'\""
"""Characters that environment files and some shells leave around an argument."""
CONNECTION_STRING = re.compile(rf"{SCHEME}|{TOKEN_PREFIX}|[^/]*\?|.*\?ca=")
"""Text that is meant as a connection string. It must never be taken for a new folder."""
Where = str | os.PathLike[str] | Sequence[str] | ConnectionString | EtcdUrl | None
"""How a caller names a store; see `locate`."""
Location = str | list[str] | ConnectionString | EtcdUrl


def split_endpoints(text: str) -> list[str]:
    """The addresses in a list that is separated by commas, spaces or quotes."""
    return re.split(r"""[\s,;'"]+""", text.strip(STRAY_CHARACTERS))


def locate(where: Where) -> Location:
    """Where a client connects: endpoints, a connection string, the URL of etcd, or a path.

    The path is that of a folder, a `cluster.toml`, or a file with such a string. None stands
    for $QUORATE, or for the folder ./.quorate if that is not set.
    """
    if isinstance(where, ConnectionString | EtcdUrl):
        return where
    if where is None:
        where = os.environ.get("QUORATE", DEFAULT_FOLDER)
        if not where.strip(STRAY_CHARACTERS):  # in a folder of its own, each host gets every lock
            raise UsageError(
                "QUORATE is set but empty: set it to the addresses of the replicas or to a "
                f"folder, or unset it to use the folder {DEFAULT_FOLDER}"
            )
    if isinstance(where, os.PathLike):
        where = os.path.join(".", os.path.expanduser(where))
    if not isinstance(where, str):
        endpoints = list(where) if isinstance(where, Iterable) else [where]
        if any(not isinstance(each, str) for each in endpoints):
            shown = redact(repr(where))
            raise TypeError(f"name a folder, or replicas as in host1:7001, not {shown}")
        return endpoints
    where = where.strip(STRAY_CHARACTERS)
    if where.startswith(ETCD_SCHEME):
        return EtcdUrl.parse(where)
    if CONNECTION_STRING.match(where):
        return ConnectionString.parse(where)
    if is_path(where):  # nothing has expanded ~ after --endpoints= or in an environment file
        return os.path.abspath(os.path.expanduser(where))
    return split_endpoints(where)


def find_cluster(path: Where) -> Members | None:
    """The cluster that a `cluster.toml` describes, given its path or its directory; None if there
    is no such file, or `path` is a list of endpoints."""
    if not isinstance(path, str):
        return None
    if path.endswith(".toml"):
        return load_members(Path(path))
    file = os.path.join(path, CLUSTER_FILE)
    if not os.path.exists(file):  # or this user has no access to it
        return None
    return load_members(Path(file))


def find_etcd(location: Location) -> EtcdUrl | None:
    """The URL of etcd that a location is, or that its file has. Raises UsageError."""
    if not isinstance(location, str):
        return location if isinstance(location, EtcdUrl) else None
    text = _text_in(location) or ""
    return EtcdUrl.parse(text) if text.startswith(ETCD_SCHEME) else None


def find_connection_string(location: Location) -> ConnectionString | None:
    """The connection string that a location is, or that its file has.

    Raises UsageError; Unsupported for etcd, because the caller needs replicas of Quorate.
    """
    if etcd := find_etcd(location):
        raise Unsupported(f"this needs a cluster of Quorate: manage {etcd} with etcd's own tools")
    if not isinstance(location, str):
        return location if isinstance(location, ConnectionString) else None
    text = _text_in(location)
    if text is None:
        return None
    if not text.startswith(SCHEME):
        raise UsageError(f"{location} is not a folder, nor a file with a connection string")
    return ConnectionString.parse(text)


def _text_in(path: str) -> str | None:
    """The text of a file that is not a `cluster.toml`; None for any other path."""
    if path.endswith(".toml") or not os.path.isfile(path):
        return None
    try:
        return read_file(Path(path)).decode("utf-8-sig", "replace").strip()
    except OSError as error:
        raise UsageError(f"cannot read {path}: {error.strerror}") from error


def named_cluster(where: Where) -> str:
    """The cluster that `where` names, in a file, a connection string or as in orders@host1."""
    found = locate(where)
    if isinstance(found, list):
        names = (endpoint.rpartition("@")[0] for endpoint in found if not is_path(endpoint))
        return next(filter(None, names), "")
    with contextlib.suppress(UsageError):  # the file is gone, but the cluster may still run
        if named := find_connection_string(found) or find_cluster(found):
            return named.cluster
    return ""


def resolve_endpoints(where: Where) -> list[str]:
    """The addresses of the replicas; for a folder, its path. Raises UsageError."""
    found = locate(where)
    if isinstance(found, list):
        endpoints = (endpoint for endpoint in found if endpoint.strip())
        return [each if is_path(each) else each.rpartition("@")[2] for each in endpoints]
    if connection := find_connection_string(found):
        return list(connection.endpoints)
    if cluster := find_cluster(found):
        return list(cluster.clients().values())
    return [str(found)]


def resolve_credentials(where: Where) -> Credentials:
    """The credentials for a location. Raises UsageError.

    The folder of a cluster has them in its file `connection`. So the clients of a folder continue
    when it grows into a cluster with TLS.
    """
    found = locate(where)
    connection = find_connection_string(found)
    if connection is None and isinstance(found, str):
        connection = find_connection_string(os.path.join(found, CONNECTION_FILE))
    if connection is not None:
        return connection.credentials
    cluster = find_cluster(found)
    if cluster and cluster.operator:
        beside = find_connection_string(os.path.join(os.path.dirname(str(found)), CONNECTION_FILE))
        if beside is not None and beside.credentials.operator == cluster.operator:
            return beside.credentials
        return Credentials(
            insecure=cluster.insecure, operator=cluster.operator, epoch=cluster.epoch
        )
    return Credentials(insecure=True) if cluster and cluster.insecure else NO_CREDENTIALS
