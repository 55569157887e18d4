"""Recovers the store from the remaining disks of a cluster that has permanently lost its quorum.

The data directories are only read. Each log is copied, and the copy is recovered as a restarting
replica would recover it. The result can lack acknowledged writes that only the lost disks had.
Only a few fields of a log are decoded, so this also reads logs on which a replica does not start.
"""

import contextlib
import os
import re
import shutil
from collections.abc import Iterator, Sequence
from pathlib import Path
from typing import NamedTuple

import msgspec

from quorate._platform import file_locks, files
from quorate._util.decoding import DECODE_ERRORS
from quorate._util.files import check_links, open_file, read_file
from quorate._util.type_preparation import prepared
from quorate.errors import DataLost, StorageError, UsageError
from quorate.kernel import Actor, Flexible, Majority
from quorate.kernel.actor import plan_of
from quorate.protocols.paxos.multi_paxos import Vote
from quorate.protocols.paxos.reconfigurable_paxos import Replica, members_in
from quorate.runtime import wal_segment
from quorate.runtime.disk import LOCK_FILE
from quorate.runtime.state_codec import Image, LogOfOtherVersion
from quorate.runtime.wal import Wal
from quorate.store.config.embedded import CERTIFICATE_FILE, DATA_DIRECTORY
from quorate.store.config.files import GENERATION_SEPARATOR
from quorate.store.replication.snapshots import FETCHING_FILE, SnapshotStore, snapshot_files
from quorate.store.state.log_entry import decode_entry
from quorate.store.state.state_machine import StateMachine, decode_chunk, decode_header

_FIELDS = "votes", "snapshot", "timeline"
"""The fields of a replica that hold its data, and say which store that is."""
_NOT_ZERO = re.compile(rb"[^\0]")


class _LogEntryPrefix(msgspec.Struct, array_like=True):
    """The start of an entry in a log of any protocol."""

    role: str
    field: str


_STEPS = msgspec.msgpack.Decoder(prepared(list[list[_LogEntryPrefix]]))


class Salvaged(NamedTuple):
    """The result of `salvage`.

    Attributes:
        store: Everything readable that the replicas knew to be decided, or had accepted.
        missing: The number of slots in the log that none of the replicas has.
        damage: A description of each damaged file.
        cluster: The name of the cluster.
    """

    store: StateMachine
    missing: int
    damage: list[str]
    cluster: str


class _Survivor(NamedTuple):
    """The readable contents of one data directory."""

    cluster: str
    snapshot: StateMachine
    replica: Replica
    damage: list[str]


def salvage(directories: Sequence[Path], scratch: Path) -> Salvaged:
    """Recover the store from the data directories of the remaining replicas.

    `scratch` is a new directory for copies of the logs. It is removed afterwards.

    Raises:
        UsageError: If one of the replicas is running or has no usable data, or if they belong to
            different stores.
    """
    store = StateMachine()
    votes: dict[int, tuple[Vote, Path]] = {}
    clusters = set()
    stores: dict[int, Path] = {}  # with a directory of each
    damage = []
    for directory in directories:
        is_embedded = os.path.exists(directory / CERTIFICATE_FILE)
        data = directory / DATA_DIRECTORY if is_embedded else directory
        survivor = _read_directory(data, scratch / "data")
        store = max(store, survivor.snapshot, key=lambda snapshot: snapshot.slot)
        clusters.add(survivor.cluster)
        if store_id := survivor.replica.timeline.store_id:
            stores.setdefault(store_id, directory)
        damage += survivor.damage
        # For each slot, take the vote with the highest ballot, as a new Paxos leader does. Votes
        # that are not known to be decided count, too: the lost leader may have decided that value
        # and acknowledged it to a client before this replica learned of the decision.
        for slot, vote in survivor.replica.votes.items():
            if slot not in votes or vote > votes[slot][0]:
                votes[slot] = vote, directory
    if len(clusters) > 1:
        names = ", ".join(sorted(clusters))
        raise UsageError(f"all directories must belong to the same cluster, got {names}")
    # A rehearsal's ballots may be higher than those of production. Its votes would then replace the
    # acknowledged writes that production has in the same slots.
    if len(stores) > 1:
        first, second, *_ = stores.values()
        raise UsageError(
            f"all directories must belong to the same store, but {second} has another store than "
            f"{first}, or a copy that has diverged, as in a rehearsal. Pass only the directories "
            "of the store that you want. If in doubt, back up each one separately, and compare them"
        )
    missing = _apply_votes(store, votes)
    return Salvaged(store, missing, damage, clusters.pop())


def _read_directory(directory: Path, copy: Path) -> _Survivor:
    def describe(error: BaseException) -> str:
        reason = str(error).replace(str(copy), str(directory))
        return f"the data in {directory} is damaged: {reason}"

    try:
        with _locked(directory), _copied(directory, copy):
            cluster, replica, log_error = _recover_log(directory, copy)
            snapshot, snapshot_error = _recover_snapshot(copy)
    except StorageError as error:
        raise UsageError(describe(error.__cause__ or error)) from error
    except DECODE_ERRORS as error:
        raise _other_version(directory, error) from error
    except LogOfOtherVersion as error:
        raise _other_version(directory, error.problem) from error
    except OSError as error:
        raise UsageError(f"cannot copy {error.filename or directory}: {error.strerror}") from error
    is_empty = not (snapshot.slot or replica.votes)
    was_fetching = is_empty and (directory / FETCHING_FILE).exists()
    if snapshot.slot < replica.snapshot.slot or was_fetching:
        raise UsageError(
            f"{directory} holds only part of the store: {replica.me} had not finished copying it "
            "from the other replicas, or its .state file is missing"
        )
    damage = [describe(error) for error in (log_error, snapshot_error) if error is not None]
    if is_empty and log_error is not None:
        raise UsageError(damage[-1])
    if is_empty:
        raise UsageError(f"{directory} is empty: {replica.me} had not copied the store yet")
    return _Survivor(cluster, snapshot, replica, damage)


def _other_version(directory: Path, problem: object) -> UsageError:
    return UsageError(
        f"cannot read {directory}, which another version of Quorate wrote ({problem}). Run "
        "`quorate backup` with that version, or restore a backup that you already have"
    )


def _apply_votes(store: StateMachine, votes: dict[int, tuple[Vote, Path]]) -> int:
    """Apply the values accepted after the store's slot. Returns how many slots are missing."""
    later = sorted(slot for slot in votes if slot > store.slot)
    missing = later[-1] - store.slot - len(later) if later else 0
    for slot in later:
        store.slot = slot
        vote, directory = votes[slot]
        if vote.value and members_in(vote.value) is None:
            try:
                store.apply(decode_entry(vote.value))
            except StorageError as error:
                raise _other_version(directory, error.__cause__ or error) from error
    return missing


@contextlib.contextmanager
def _locked(directory: Path) -> Iterator[None]:
    """Hold the directory's lock, so that no replica runs there. Raises UsageError if one does."""
    path = directory / LOCK_FILE
    with open(path, "rb", opener=open_file) if path.exists() else contextlib.nullcontext() as lock:
        if lock is not None and not file_locks.try_lock(lock.fileno(), shared=True):
            raise UsageError(
                f"the replica in {directory} is still running. If the cluster has a leader, back "
                "up without --survivor; otherwise stop the replica first. An embedded replica "
                "ends one minute after the last program on its host"
            )
        yield


@contextlib.contextmanager
def _copied(directory: Path, copy: Path) -> Iterator[None]:
    """Make a temporary copy of the log, with links to the snapshots."""
    check_links(directory)
    check_links(copy)
    files.make_private_directory(copy, parents=True)
    try:
        for file in (*directory.glob("*.wal"), *directory.glob("end*")):
            with (
                open(file, "rb", opener=open_file) as source,
                open(copy / file.name, "xb", opener=open_file) as target,
            ):
                shutil.copyfileobj(source, target)
        for file in snapshot_files(directory):
            files.link_or_copy(file, copy / file.name)
        yield
    finally:
        shutil.rmtree(copy.parent)


def _recover_log(directory: Path, copy: Path) -> tuple[str, Replica, BaseException | None]:
    """Return the cluster of a log, the replica as it would restart from it, and any damage.

    If the log is damaged, the replica has what can be read.
    """
    logs = sorted(copy.glob("*.wal"))
    if not logs:
        raise UsageError(
            f"{directory} contains no replica data. Pass the directory with the replica's .wal "
            "file, which is the `directory` setting in its TOML file"
        )
    header, fields = _first_record(logs[-1])
    quorum = Majority((header.node,))
    initial = Replica(header.node, Flexible(quorum, quorum), served=True)
    if fields and fields.isdisjoint((*plan_of(Replica).stable, *plan_of(Replica).lazy)):
        raise UsageError(
            f"{directory} belongs to a Byzantine cluster, in which no single replica can be trusted"
        )
    damage = None
    try:
        wal = Wal(copy, cluster=header.cluster, initial=initial, fields=_FIELDS)
    except DataLost as error:
        replica = _replay_damaged(logs[-1], initial)
        damage = error.__cause__ or error
    else:
        wal.close()
        replica = wal.actor
    assert isinstance(replica, Replica)
    return header.cluster.partition(GENERATION_SEPARATOR)[0], replica, damage


def _replay_damaged(log: Path, initial: Replica) -> Actor:
    """Return the replica's state, from every record that can be read from a damaged log."""
    image = Image(initial, _FIELDS)
    for body in _intact_records(log):
        image.apply(body)
    return image.restore()


def _recover_snapshot(copy: Path) -> tuple[StateMachine, StorageError | None]:
    """Return as much of the latest snapshot as can be read, and the error if it is damaged."""
    try:
        return SnapshotStore(copy).load(), None
    except StorageError as error:
        try:
            first, *chunks = _intact_records(snapshot_files(copy)[-1]) or [b""]
            header = decode_header(first)
        except (StorageError, *DECODE_ERRORS):  # the rest is useless without the header
            raise error from None
        return StateMachine.restored(header, map(decode_chunk, chunks)), error


def _intact_records(file: Path) -> list[bytes]:
    """Return all intact records of a damaged file, including those after the damage."""
    data = read_file(file, None)
    bodies = []
    header, at = wal_segment.read_header(data)
    while (more := _NOT_ZERO.search(data, at)) is not None:
        at = max(at, more.start() - wal_segment.BODY_AT)  # skip zeros, which may be many
        body, at = next(wal_segment.records(data, header.salt, at), (b"", at + 1))
        if body:
            bodies.append(body)
    return bodies


def _first_record(log: Path) -> tuple[wal_segment.SegmentHeader, set[str]]:
    """Return the header of a log, and the names of the fields in its first record."""
    data = read_file(log, None)
    header, start = wal_segment.read_header(data)
    for body, _ in wal_segment.records(data, header.salt, start):
        return header, {change.field for step in _STEPS.decode(body) for change in step}
    return header, set()
