"""What can be saved of a cluster that has lost most of its disks permanently."""

import asyncio
import contextlib
import itertools
import os
import shutil
import threading
from collections.abc import Iterator
from pathlib import Path

import msgspec
import pytest

from quorate import Client, LocalCluster
from quorate.admin.backups.force_new_cluster import salvage
from quorate.cli import BAD_ARGUMENTS, run
from quorate.errors import UsageError
from quorate.kernel import Actor, Ballot, Change, Delta, Flexible, Majority, Map, Persist
from quorate.protocols.byzantine import pbft
from quorate.protocols.paxos.multi_paxos import Snapshot, Vote
from quorate.protocols.paxos.reconfigurable_paxos import (
    Member,
    Members,
    Replica,
    Timeline,
    value_of,
)
from quorate.runtime import wal_segment
from quorate.runtime.wal import Wal
from quorate.store.api import messages
from quorate.store.api.errors import ServiceError
from quorate.store.api.store_ids import id_of_copy
from quorate.store.replication.snapshots import FETCHING_FILE, SnapshotStore, snapshot_files
from quorate.store.state.log_entry import Entry, EntryKind
from quorate.store.state.state_machine import StateMachine
from support.waiting import HANG_S

KEYS = b"first", b"second", b"third"


@pytest.fixture
def saved(tmp_path: Path) -> Iterator[Path]:
    """A folder that no process serves after the test."""
    yield tmp_path / "saved"
    shutil.rmtree(tmp_path, ignore_errors=True)


def contents(directory: Path) -> dict[str, tuple[int, int, bytes]]:
    """Every file, with the times at which its contents and its name last changed."""
    return {
        path.name: (path.stat().st_mtime_ns, path.stat().st_ctime_ns, path.read_bytes())
        for path in (directory, *directory.iterdir())
        if path.is_file()
    } | {".": (directory.stat().st_mtime_ns, directory.stat().st_ctime_ns, b"")}


def test_the_last_disk_has_all_acknowledged_writes_thanks_to_its_votes(
    saved: Path, tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    """It is a follower's disk, so it does not know that the last writes were decided."""
    acknowledged: list[str] = []
    done = threading.Event()

    def write(writer: int) -> None:
        with Client(cluster.endpoints, timeout=2) as client:
            for number in itertools.count():
                if done.is_set():
                    return
                with contextlib.suppress(ServiceError):
                    client.put(f"{writer}.{number}", "v")
                    acknowledged.append(f"{writer}.{number}")

    def more(count: int) -> None:
        enough = len(acknowledged) + count
        while len(acknowledged) < enough:
            writers[0].join(0.01)
            assert any(writer.is_alive() for writer in writers)

    with LocalCluster(tmp_path / "data", 3, 0) as cluster:
        leader = cluster.leader()
        last, other = sorted({*cluster.addresses} - {leader})
        writers = [
            threading.Thread(target=write, args=(number,), daemon=True) for number in range(4)
        ]
        for writer in writers:
            writer.start()
        more(50)
        for lost in (other, leader):  # from the first loss on, the last disk's vote is needed
            cluster.crash(lost)
            shutil.rmtree(tmp_path / "data" / lost)
            if lost == other:
                more(200)
        done.set()
        for writer in writers:
            writer.join()
        disk = tmp_path / "data" / last
        command = ["backup", str(tmp_path / "backup"), "--survivor", str(disk)]
        assert run(command) == BAD_ARGUMENTS
        assert "--survivor" in " ".join(capsys.readouterr().err.split())
    before = contents(disk)
    assert run(command) == 0
    assert "lost replicas" in " ".join(capsys.readouterr().err.split())
    assert contents(disk) == before
    assert run(["restore", str(tmp_path / "backup"), str(saved)]) == 0
    with Client(saved, timeout=HANG_S) as client:
        assert {*acknowledged} <= {item.key.decode() for item in client.range()}


def disk(directory: Path, actor: Actor, cluster: str = "c") -> Path:
    """A data directory as a replica leaves it."""
    wal = Wal(directory, cluster=cluster, initial=actor)
    for work in wal.rewrite(actor):
        work()
    wal.close()
    return directory


def replica(node: str, votes: dict[int, tuple[int, bytes]], snapshot: int = 0) -> Replica:
    """A replica that has accepted these values, each at the ballot of a round."""
    quorum = Majority(("n1", "n2", "n3"))
    accepted = Map({slot: Vote(Ballot(r, "n1"), value) for slot, (r, value) in votes.items()})
    state = Snapshot(snapshot, b"")
    return Replica(node, Flexible(quorum, quorum), votes=accepted, snapshot=state)


def put(session: int, key: bytes, value: bytes) -> bytes:
    """A value of the log."""
    batch = messages.Write(session, 1, 1, 0, [messages.OpenSession(), messages.Put(key, value)])
    return msgspec.msgpack.encode(Entry(1, 0, 0, [batch]))


def test_the_later_vote_of_two_disks_counts(tmp_path: Path) -> None:
    """As for a new leader, only the later vote can have been decided."""
    change = value_of(Members(2, (Member("n1", "a disk"),)))
    one = replica("n1", {1: (1, change), 2: (1, put(1, b"k", b"old")), 5: (3, put(3, b"l", b""))})
    two = replica("n2", {2: (2, put(2, b"k", b"new")), 3: (2, b"")})
    disks = [disk(tmp_path / each.me, each) for each in (one, two)]
    machine, lacking, damaged, _ = salvage(disks, tmp_path / "scratch")
    assert [(key, item[0]) for key, item in machine.keyspace.items()] == [
        (b"k", b"new"),
        (b"l", b""),
    ]
    assert lacking == 1
    assert not damaged
    assert not (tmp_path / "scratch").exists()


def test_a_vote_of_another_version_is_reported_with_the_disk_that_has_it(tmp_path: Path) -> None:
    """Only the second disk has slot 2, whose entry this release cannot decode."""
    one = replica("n1", {1: (1, put(1, b"k", b"v"))})
    two = replica("n2", {2: (1, msgspec.msgpack.encode(["unknown"]))})
    disks = [disk(tmp_path / each.me, each) for each in (one, two)]
    with pytest.raises(UsageError, match=f"cannot read {disks[1]}, which another version"):
        salvage(disks, tmp_path / "scratch")


@pytest.mark.parametrize("other_id", [7, 8])
def test_only_the_disks_of_one_store_are_combined(other_id, tmp_path):
    """Production is store 7. A rehearsal on copies has become store 8, with a higher ballot."""
    one = replica("n1", {1: (1, put(1, b"invoice", b"paid"))})
    two = replica("n2", {1: (5, put(2, b"invoice", b"later"))})
    disks = [
        disk(tmp_path / each.me, msgspec.structs.replace(each, timeline=Timeline(store_id)))
        for each, store_id in ((one, 7), (two, other_id))
    ]
    if other_id == 7:
        assert salvage(disks, tmp_path / "scratch").store.keyspace.get(b"invoice")[0] == b"later"
    else:
        with pytest.raises(UsageError, match=f"{disks[1]} .*{disks[0]}"):
            salvage(disks, tmp_path / "scratch")


def test_what_was_written_after_a_store_was_brought_back_from_a_copy_is_saved(
    tmp_path: Path,
) -> None:
    """An atomic function names the store that it has read."""
    change = messages.Txn([], [messages.Put(b"k", b"v")], [], id_of_copy(1, 0, 7 << 40))
    entries = (
        Entry(1, 1, 0, []),
        Entry(7 << 40, 0, 0, [], EntryKind.RESTORED),
        Entry(1, 2, 0, [messages.Write(1, 1, 1, 0, [messages.OpenSession(), change])]),
    )
    values = {slot: (1, msgspec.msgpack.encode(entry)) for slot, entry in enumerate(entries, 1)}
    machine, *_ = salvage([disk(tmp_path / "n1", replica("n1", values))], tmp_path / "scratch")
    assert [key for key, _ in machine.keyspace.items()] == [b"k"]


@pytest.mark.parametrize("cut", [False, True])
def test_the_readable_part_of_a_damaged_log_is_saved(cut: bool, tmp_path: Path) -> None:
    """No other copy exists. One that was made while the replica ran may be truncated."""
    wal = Wal(tmp_path / "n1", cluster="c", initial=replica("n1", {}))
    ends = list[int]()
    for slot in (1, 2, 3):
        vote = Vote(Ballot(1, "n1"), put(slot, b"%d" % slot, b"v"))
        wal.append((Persist((Change("votes", Delta(((slot, vote),))),)),))
        wal.sync()
        ends.append(wal.size_bytes)
    wal.close()
    (log,) = (tmp_path / "n1").glob("*.wal")
    if cut:
        os.truncate(log, ends[1])
    else:
        data = bytearray(log.read_bytes())
        data[ends[1] - 9] ^= 1
        log.write_bytes(data)
    machine, lacking, (damaged,), _ = salvage([tmp_path / "n1"], tmp_path / "scratch")
    assert [key for key, _ in machine.keyspace.items()] == [b"1", b"2" if cut else b"3"]
    assert lacking == (not cut)
    assert f"{tmp_path / 'n1'} is damaged: offset {ends[cut]}" in damaged


def test_the_readable_part_of_a_damaged_snapshot_is_saved(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """Later writes in the log are saved too."""
    monkeypatch.setattr("quorate.store.state.cursor.CHUNK_ITEMS", 1)
    directory = disk(tmp_path / "n1", replica("n1", {2: (1, put(2, b"later", b""))}, snapshot=1))
    store = StateMachine()
    store.slot = 1
    store.write(
        messages.Write(1, 1, 1, 0, [messages.OpenSession(), *(messages.Put(k, k) for k in KEYS)])
    )
    asyncio.run(SnapshotStore(directory).save(store))
    (path,) = snapshot_files(directory)
    whole = path.read_bytes()
    path.write_bytes(whole.replace(b"second", b"SECOND", 1))
    machine, _, (damaged,), _ = salvage([directory], tmp_path / "scratch")
    assert [key for key, _ in machine.keyspace.items()] == [b"first", b"later", b"third"]
    assert f"{path} is damaged" in damaged
    _, head = wal_segment.read_header(whole)
    for kept in (head, head - 1):  # without any item, or without a complete header
        path.write_bytes(whole[:kept])
        with pytest.raises(UsageError, match=f"{path}.*(damaged|corrupt)"):
            salvage([directory], tmp_path / "scratch")


def test_an_unusable_disk_is_rejected_with_the_reason(tmp_path: Path) -> None:
    def refused(why: str, *directories: Path) -> None:
        before = [contents(each) for each in directories]
        with pytest.raises(UsageError, match=why):
            salvage(directories, tmp_path / "scratch")
        assert [contents(each) for each in directories] == before

    whole = replica("n1", {1: (1, put(1, b"k", b"v"))})
    good, new = disk(tmp_path / "good", whole), disk(tmp_path / "new", replica("n1", {}))
    refused("n1 had not copied the store yet", new)
    (new / FETCHING_FILE).touch()
    refused(r"\.state", new)
    refused(r"\.state", disk(tmp_path / "cut", replica("n1", {}, snapshot=7)))
    (tmp_path / "none").mkdir()
    refused(r"\.wal", tmp_path / "none")
    refused("c, d", good, disk(tmp_path / "other", whole, "d"))
    byzantine = pbft.Replica("r1", pbft.group_of(4, False, 1, 2, 1, False))
    refused("Byzantine", disk(tmp_path / "pbft", byzantine))
    (log,) = good.glob("*.wal")
    data = log.read_bytes()
    log.write_bytes(data.replace(b"n1", b"n2"))
    refused(f"{good} is damaged: offset 0", good)
