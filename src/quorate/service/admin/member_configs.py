"""Updates the files of members on this machine when a member is added or replaced."""

from __future__ import annotations

import contextlib
import itertools
import os
import tomllib
from pathlib import Path

from msgspec.structs import replace

from quorate.errors import StorageError, UsageError
from quorate.runtime.disk import Disk, open_directory
from quorate.service.config import (
    CLUSTER_FILE,
    Config,
    Members,
    Replica,
    load_config,
    load_members,
    save_config,
)


def find_config_file(node: str, directory: Path) -> Path:
    """Return the TOML file of a replica, even if it is not named NODE.toml."""
    usual = directory / f"{node}.toml"
    if not usual.exists():
        for file in sorted(directory.glob("*.toml")):
            with contextlib.suppress(UsageError):
                if load_config(file).node == node:
                    return file
    return usual


def create_config_file(node: str, replicas: dict[str, Replica], template: Path) -> None:
    """Write the file of a new member next to another member's, and list it in the files there."""
    config = load_config(template)
    # With an outdated file, a member that loses its data would bootstrap a new cluster.
    for file in {template, *template.parent.glob("*.toml")}:
        add_replicas(config.cluster, replicas, file)
    new = replace(config, node=node, directory=node, replicas=replicas)
    _save(new, template.with_name(f"{node}.toml"))


def add_replicas(cluster: str, replicas: dict[str, Replica], file: Path) -> None:
    """Add missing replicas to a file, if it is a configuration of this cluster.

    A node without data knows only the members in its file, and must find one that can admit it.
    """
    try:
        known = load_members(file) if file.name == CLUSTER_FILE else load_config(file)
    except UsageError:  # the file is something else
        return
    if known.cluster != cluster or replicas.keys() <= known.replicas.keys():
        return
    changed = replace(known, replicas=replicas | known.replicas)
    if isinstance(changed, Config):  # keep the directory as it was written, which may be relative
        written = tomllib.loads(file.read_text(encoding="utf-8-sig"))
        changed = replace(changed, directory=written["directory"])
    _save(changed, file)


def move_data_aside(node: str, directory: Path) -> Path:
    """Move a node's data into a new subdirectory, and return that.

    The directory itself stays: it may be a volume, and contain other files.

    Raises:
        UsageError: If the node is running.
    """
    try:
        lock = open_directory(directory, Disk())
    except StorageError as error:
        raise UsageError(f"{node} is running, or its disk is missing: {error}") from error
    try:
        candidates = (directory / f"old-{number}" for number in itertools.count(1))
        aside = next(path for path in candidates if not path.exists())
        aside.mkdir(mode=0o700)
        files = [file for file in directory.iterdir() if file.suffix in ("", ".wal", ".state")]
        for file in sorted(files, key=lambda file: file.name == "lock"):  # the lock file last
            if file.is_file():
                file.rename(aside / file.name)
    finally:
        os.close(lock)
    return aside


def _save(config: Members, file: Path) -> None:
    try:
        save_config(config, file)
    except OSError as error:
        raise UsageError(
            f"cannot write {file}: {error.strerror}; fix this, and run the command again"
        ) from error
