"""The record with which a replica compares its replay."""

import contextlib
import os
from pathlib import Path
from unittest import mock

import pytest

from quorate._platform import files
from quorate.errors import DataLost, StorageError
from quorate.kernel import Ballot, Map
from quorate.protocols.paxos.multi_paxos import Vote
from quorate.protocols.paxos.reconfigurable_paxos import Begin, Member, Members, value_of
from quorate.protocols.paxos.reconfigurable_paxos.disk import DiskIdentity
from quorate.store.api.messages import Put
from quorate.store.replication.replay_check import DIGEST_FILE, ReplayCheck
from quorate.store.state.state_machine import StateMachine
from support.store.fakes import config_of, decided, paxos_replicator
from support.virtual_time import in_virtual_time

WRITE = decided(1, Put(b"k", b"v")).value


def replay(directory: Path, *digests: int, store_id: int = 1) -> int:
    """Apply slots with these digests, and return the slot of the record that was found."""
    with contextlib.closing(ReplayCheck("n1", directory)) as check:
        check.load()
        found = check.awaited_slot
        for slot, digest in enumerate(digests, 1):
            check.applied(slot, store_id, digest)
    return found


def test_a_wrong_replay_is_rejected_each_time(tmp_path: Path) -> None:
    replay(tmp_path, 5, 6)
    for _ in range(2):
        with pytest.raises(DataLost, match="at slot 2"):
            replay(tmp_path, 7, 8)
    assert replay(tmp_path, 5, 6, 7) == 2


def test_a_damaged_record_and_one_of_another_store_are_ignored(tmp_path: Path) -> None:
    replay(tmp_path, 5)
    replay(tmp_path, 6, store_id=2)
    file = tmp_path / DIGEST_FILE
    file.write_bytes(b"x" + file.read_bytes()[1:])
    assert replay(tmp_path, 7) == 0


async def restart(
    directory: Path, value: bytes, *peers: str, storage: str = "a disk", members: bytes = b""
) -> StateMachine:
    """Start a replica that has voted for a value in slot 1, but has not learned the decision."""
    votes = Map[int, Vote]().put(1, Vote(Ballot(1, "n2"), value))
    config = config_of(*peers, directory=directory)
    replicator, _ = paxos_replicator(config, votes=votes, disk=DiskIdentity(storage=storage))
    replicator.machine.members = members
    with contextlib.closing(replicator.replay_check) as check:
        check.load()
        replicator.start()
        await replicator.stop()
    return replicator.machine


@pytest.mark.parametrize(
    ("storage", "peers", "applied"),
    [("a disk", ("n2", "n3"), 1), ("the original", ("n2", "n3"), 0), ("the original", (), 1)],
)
@in_virtual_time
async def test_the_votes_of_a_copy_are_taken_as_chosen_only_by_a_sole_voter(
    tmp_path: Path, storage: str, peers: tuple[str, ...], applied: int
) -> None:
    replay(tmp_path, 5)
    machine = await restart(tmp_path, WRITE, *peers, storage=storage)
    assert machine.slot == replay(tmp_path) == applied


@in_virtual_time
async def test_a_copy_does_not_truncate_a_replayed_vote(tmp_path: Path) -> None:
    """A sole voter applies slot 1 from its vote. No snapshot has that slot, so the log must."""
    replay(tmp_path, 5)
    votes = Map({1: Vote(Ballot(1, "n1"), WRITE)})
    disk = DiskIdentity(storage="the original")
    replicator, node = paxos_replicator(config_of(directory=tmp_path), votes=votes, disk=disk)
    with contextlib.closing(replicator.replay_check) as check:
        check.load()
        replicator.start()
        await replicator.stop()
    assert replicator.machine.slot == 1
    assert [it.applied.slot for it in node.submitted if isinstance(it, Begin)] == [0]


@in_virtual_time
async def test_a_record_beyond_the_votes_is_discarded(tmp_path: Path) -> None:
    replay(tmp_path, 5, 6)
    assert (await restart(tmp_path, WRITE)).slot == replay(tmp_path) == 0


@in_virtual_time
async def test_a_replayed_change_of_the_members_is_not_taken_for_a_write(tmp_path: Path) -> None:
    replay(tmp_path, 5)
    members = value_of(Members(2, (Member("n1", "a disk"),)))
    assert (await restart(tmp_path, members)).members == members


@pytest.mark.parametrize(("version", "takes_effect"), [(2, False), (3, True)])
@in_virtual_time
async def test_a_replayed_change_that_is_superseded_has_no_effect(
    tmp_path: Path, version: int, takes_effect: bool
) -> None:
    """The store has version 2 of the members, and another leader's version 2 may follow it."""
    replay(tmp_path, 5)
    known = value_of(Members(2, (Member("n1", "a disk"),)))
    change = value_of(Members(version, (Member("n1", "another disk"),)))
    machine = await restart(tmp_path, change, members=known)
    assert machine.members == (change if takes_effect else known)


@in_virtual_time
async def test_a_snapshot_is_checked_although_no_entry_follows(tmp_path: Path) -> None:
    replay(tmp_path, 5, store_id=0)
    replicator, _ = paxos_replicator(config_of(directory=tmp_path))
    replicator.machine.slot = 1
    replicator.replay_check.load()
    with pytest.raises(DataLost):
        replicator.start()


def test_one_descriptor_is_used_and_nothing_is_recorded_after_the_close(tmp_path: Path) -> None:
    replay(tmp_path, 5)
    check = ReplayCheck("n1", tmp_path)
    check.load()
    with mock.patch.object(files, "write_at", wraps=files.write_at) as write:
        for slot in 1, 2:
            check.applied(slot, 1, 5)
    assert not check.awaited_slot
    [fd] = {call.args[0] for call in write.call_args_list}
    for _ in range(2):
        check.close()
    with pytest.raises(OSError, match="descriptor"):
        os.fstat(fd)
    check.applied(3, 1, 5)
    assert replay(tmp_path) == 2


def test_a_discarded_record_is_not_compared(tmp_path: Path) -> None:
    replay(tmp_path, 5)
    with contextlib.closing(ReplayCheck("n1", tmp_path)) as check:
        check.load()
        check.discard()
        check.applied(1, 1, 6)
    assert replay(tmp_path, 6) == 1
    with pytest.raises(StorageError, match="missing"):
        ReplayCheck("n1", tmp_path / "missing").discard()
