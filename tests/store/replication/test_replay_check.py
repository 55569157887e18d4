"""The record with which a replica compares its replay."""

from __future__ import annotations

import contextlib
from pathlib import Path

import pytest

from quorate.errors import DataLost
from quorate.kernel import Ballot, Map
from quorate.protocols.paxos.multi_paxos import Vote
from quorate.store.api.messages import Put
from quorate.store.replication.replay_check import DIGEST_FILE, ReplayCheck
from support.store.fakes import config_of, decided, paxos_replicator
from support.virtual_time import in_virtual_time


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


@pytest.mark.parametrize(("storage", "applied"), [("a disk", 1), ("the original", 0)])
@in_virtual_time
async def test_the_votes_of_a_copy_are_not_taken_as_chosen(
    tmp_path: Path, storage: str, applied: int
) -> None:
    replay(tmp_path, 5)
    votes = Map[int, Vote]().put(1, Vote(Ballot(1, "n2"), decided(1, Put(b"k", b"v")).value))
    config = config_of("n2", "n3", directory=tmp_path)
    replicator, _ = paxos_replicator(config, votes=votes, storage=storage)
    with contextlib.closing(replicator.replay_check) as check:
        check.load()
        replicator.start()
        await replicator.stop()
    assert replicator.machine.slot == replay(tmp_path) == applied
