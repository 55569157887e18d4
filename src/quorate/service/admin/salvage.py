"""Recover the store from the last disks of a cluster that has lost its majority for good.

The directories are only read. The logs are copied, and recovered as a replica recovers them.
"""

from __future__ import annotations

import contextlib
import fcntl
import re
import shutil
from collections.abc import Iterator, Sequence
from pathlib import Path
from typing import Any

import msgspec

from quorate.errors import DataLost, StorageError, UsageError
from quorate.kernel import Actor, Flexible, Majority, plan_of
from quorate.protocols.multi_paxos import Vote
from quorate.protocols.reconfigurable_paxos import Replica, members_in
from quorate.runtime import wal_segment
from quorate.runtime.state_codec import Image
from quorate.runtime.wal import Wal
from quorate.service.replication.snapshots import FETCHING_FILE, SnapshotStore, snapshot_files
from quorate.service.store.log_entry import decode_entry
from quorate.service.store.state_machine import StateMachine, decode_chunk, decode_header

_NOT_ZERO = re.compile(rb"[^\0]")
_steps = msgspec.msgpack.Decoder(list[list[list[Any]]])


def salvage(directories: Sequence[Path], scratch: Path) -> tuple[StateMachine, int, list[str]]:
    """Recover the store from the directories of the remaining replicas.

    Returns the store, the number of missing log entries, and a description of each damage. The
    store has everything that these replicas know to be decided or have accepted, as far as it can
    be read. `scratch` is a new directory for copies of the logs, which is removed afterwards.
    Raises UsageError if one of the replicas is running, or has no usable data.
    """
    latest, votes, clusters = StateMachine(), dict[int, Vote](), set[str]()
    copy, damaged = scratch / "data", list[str]()
    for directory in directories:
        try:
            with _ended(directory), _copied(directory, copy):
                cluster, replica, problem = _recovered(directory, copy)
                machine, lost = _snapshot(copy)
        except StorageError as error:
            said = str(error.__cause__ or error).replace(str(copy), str(directory))
            raise UsageError(f"the data in {directory} is damaged: {said}") from error
        except OSError as error:
            where = error.filename or directory
            raise UsageError(f"cannot copy {where}: {error.strerror}") from error
        empty = not (machine.slot or replica.votes)
        if machine.slot < replica.snapshot.slot or (empty and (directory / FETCHING_FILE).exists()):
            raise UsageError(
                f"{directory} holds only a part of the store: {replica.me} had not yet copied all "
                "of it from the others, or its .state file is missing"
            )
        for what in filter(None, (problem, lost.replace(str(copy), str(directory)))):
            damaged.append(f"the data in {directory} is damaged: {what}")
        if empty and problem:
            raise UsageError(damaged[-1])
        if empty:
            raise UsageError(f"{directory} is empty: {replica.me} had not copied the store yet")
        latest = max(latest, machine, key=lambda each: each.slot)
        clusters.add(cluster)
        for slot, vote in replica.votes.items():  # as a new leader does
            votes[slot] = max(vote, votes.get(slot, vote))
    if len(clusters) > 1:
        raise UsageError(f"the data is of different clusters: {', '.join(sorted(clusters))}")
    return latest, _go_on(latest, votes), damaged


def _go_on(machine: StateMachine, votes: dict[int, Vote]) -> int:
    """Apply the values accepted after the machine's slot. Returns how many slots are missing."""
    later = sorted(slot for slot in votes if slot > machine.slot)
    lacking = later[-1] - machine.slot - len(later) if later else 0
    for slot in later:
        value, machine.slot = votes[slot].value, slot
        if value and members_in(value) is None:
            machine.apply(decode_entry(value))
    return lacking


@contextlib.contextmanager
def _ended(directory: Path) -> Iterator[None]:
    """Hold the directory's lock, so that no replica runs there. Raises UsageError if one does."""
    path = directory / "lock"
    with path.open("rb") if path.exists() else contextlib.nullcontext() as lock:
        try:
            if lock is not None:
                fcntl.flock(lock, fcntl.LOCK_SH | fcntl.LOCK_NB)
        except BlockingIOError as error:
            raise UsageError(
                f"the replica of {directory} is still running. If it has a leader, back up without "
                "--survivor; if not, stop it first"
            ) from error
        yield


@contextlib.contextmanager
def _copied(directory: Path, copy: Path) -> Iterator[None]:
    """Make a temporary copy of the log, with links to the snapshots."""
    copy.mkdir(mode=0o700, parents=True)
    try:
        for file in (*directory.glob("*.wal"), *directory.glob("end*")):
            shutil.copyfile(file, copy / file.name)
        for file in snapshot_files(directory):
            (copy / file.name).symlink_to(file.absolute())
        yield
    finally:
        shutil.rmtree(copy.parent)


def _recovered(directory: Path, copy: Path) -> tuple[str, Replica, str]:
    """The cluster of a log, the replica as it would restart from it, and what is wrong with the
    log. If it is damaged, the replica has what can be read."""
    logs = sorted(copy.glob("*.wal"))
    if not logs:
        raise UsageError(
            f"{directory} holds no data of a replica. Name the directory with its .wal file; the "
            "`directory` in the replica's TOML file says where that is"
        )
    header, fields = _first(logs[-1])
    quorum = Majority((header.node,))
    initial = Replica(header.node, Flexible(quorum, quorum), served=True)
    if fields and fields.isdisjoint((*plan_of(Replica).stable, *plan_of(Replica).lazy)):
        raise UsageError(
            f"{directory} is of a PBFT cluster, where no single replica can be trusted"
        )
    try:
        wal = Wal(copy, cluster=header.cluster, initial=initial)
    except DataLost as error:
        found, problem = _readable(logs[-1], initial), str(error.__cause__)
    else:
        wal.close()
        found, problem = wal.actor, ""
    assert isinstance(found, Replica)
    return header.cluster, found, problem


def _readable(log: Path, initial: Replica) -> Actor:
    """The replica with everything that can be read from a damaged log."""
    image = Image(initial)
    for body in _whole(log):
        image.apply(body)
    return image.restore()


def _snapshot(copy: Path) -> tuple[StateMachine, str]:
    """The store of the latest snapshot, or what can be read of it, and what is wrong with it."""
    try:
        return SnapshotStore(copy).load(), ""
    except StorageError as error:
        try:
            first, *pieces = _whole(snapshot_files(copy)[-1]) or [b""]
            head = decode_header(first)
        except (StorageError, msgspec.DecodeError):  # the rest is useless without the head
            raise error from None
        return StateMachine.restored(head, map(decode_chunk, pieces)), str(error)


def _whole(file: Path) -> list[bytes]:
    """All intact records of a damaged file, including those after the damage."""
    data, bodies = file.read_bytes(), list[bytes]()
    header, at = wal_segment.read_header(data)
    while (more := _NOT_ZERO.search(data, at)) is not None:
        at = max(at, more.start() - wal_segment.BODY_AT)  # skip zeros, which may be many
        body, at = next(wal_segment.records(data, header.salt, at), (b"", at + 1))
        bodies += [body] if body else []
    return bodies


def _first(log: Path) -> tuple[wal_segment.Header, set[str]]:
    """The header of a log, and the fields in its first record."""
    data = log.read_bytes()
    header, start = wal_segment.read_header(data)
    for body, _ in wal_segment.records(data, header.salt, start):
        return header, {field for step in _steps.decode(body) for _, field, *_ in step}
    return header, set()
