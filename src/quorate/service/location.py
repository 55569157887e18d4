"""The ways to say where a store is.

A user names a folder, addresses, a connection string, the URL of etcd, or a file that has one of
these. `locate` tells them apart by their spelling. `resolve` also reads the files, and turns each
of them but etcd into a `ConnectionString`, which is all that the other modules need.
"""

from __future__ import annotations

import os
import re
from collections.abc import Iterable, Sequence
from pathlib import Path

from msgspec.structs import replace

from quorate._util.files import explain_os_errors, read_file
from quorate.errors import UsageError
from quorate.service.addresses import is_path, redact
from quorate.service.api.auth_tokens import PREFIX as TOKEN_PREFIX
from quorate.service.api.errors import Unsupported
from quorate.service.config import (
    CLUSTER_FILE,
    CONNECTION_FILE,
    DEFAULT_FOLDER,
    Members,
    load_members,
)
from quorate.service.connection_string import SCHEME, ConnectionString
from quorate.service.etcd_url import SCHEME as ETCD_SCHEME
from quorate.service.etcd_url import EtcdUrl

STRAY_CHARACTERS = " \t\r\n,;'\""
"""Characters that environment files and some shells leave around an argument."""
CONNECTION_STRING = re.compile(rf"{SCHEME}|{TOKEN_PREFIX}|[^/]*\?|.*\?ca=")
"""Text that is meant as a connection string. It must never be taken for a new folder."""
Where = str | os.PathLike[str] | Sequence[str] | ConnectionString | EtcdUrl | None
"""How a caller names a store; see `locate`."""
Location = str | list[str] | ConnectionString | EtcdUrl
"""A `Where` that no longer depends on the environment. A string is an absolute path."""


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


def resolve(where: Where) -> ConnectionString:
    """The endpoints, name and credentials of a cluster. The endpoint of a folder is its path.

    Raises:
        UsageError: If a file cannot be read, or an address is invalid.
        Unsupported: For etcd, because the caller needs replicas of Quorate.
    """
    location = locate(where)
    if isinstance(location, list):
        return _from_endpoints(location)
    if isinstance(location, str):
        return read_connection_string(location) or _from_path(location)
    if isinstance(location, EtcdUrl):
        raise _not_quorate(location)
    return location


def find_members(location: Location) -> Members | None:
    """The content of the TOML file that a location names, or of its folder's `cluster.toml`."""
    if not isinstance(location, str):
        return None
    file = location if location.endswith(".toml") else os.path.join(location, CLUSTER_FILE)
    if file != location and not os.path.exists(file):  # or this user has no access to it
        return None
    return load_members(Path(file))


def find_etcd(where: Where) -> EtcdUrl | None:
    """The URL of etcd that `where` is, or that its file has. Raises UsageError."""
    location = locate(where)
    if not isinstance(location, str):
        return location if isinstance(location, EtcdUrl) else None
    text = _text_in(location) or ""
    return EtcdUrl.parse(text) if text.startswith(ETCD_SCHEME) else None


def read_connection_string(path: str) -> ConnectionString | None:
    """The connection string in a file; None for a folder, a TOML file or a missing file."""
    text = _text_in(path)
    if text is None:
        return None
    if text.startswith(ETCD_SCHEME):
        raise _not_quorate(EtcdUrl.parse(text))
    if not text.startswith(SCHEME):
        raise UsageError(f"{path} is not a folder, nor a file with a connection string")
    return ConnectionString.parse(text)


def _from_endpoints(texts: list[str]) -> ConnectionString:
    """Any address may name the cluster, as in orders@host1:7001."""
    endpoints = []
    cluster = ""
    for text in filter(str.strip, texts):
        name, _, endpoint = ("", "", text) if is_path(text) else text.rpartition("@")
        endpoints.append(endpoint)
        cluster = cluster or name
    return ConnectionString(tuple(endpoints), cluster)


def _from_path(path: str) -> ConnectionString:
    """Resolve a folder or a TOML file.

    The folder of a secured cluster has root's credentials in its file `connection`. So the clients
    of a folder continue when it grows into such a cluster.
    """
    members = find_members(path)
    found = ConnectionString((path,)) if members is None else ConnectionString.of(members)
    root = read_connection_string(os.path.join(path, CONNECTION_FILE))
    if root is None and found.credentials.operator:
        beside = read_connection_string(os.path.join(os.path.dirname(path), CONNECTION_FILE))
        if beside is not None and beside.credentials.operator == found.credentials.operator:
            root = beside
    return found if root is None else replace(found, credentials=root.credentials)


def _text_in(path: str) -> str | None:
    """The text of a file that is not TOML; None for any other path."""
    if path.endswith(".toml") or not os.path.isfile(path):
        return None
    with explain_os_errors(f"cannot read {path}"):
        return read_file(Path(path)).decode("utf-8-sig", "replace").strip()


def _not_quorate(etcd: EtcdUrl) -> Unsupported:
    return Unsupported(f"this needs a cluster of Quorate: manage {etcd} with etcd's own tools")
