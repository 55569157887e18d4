"""Snapshots of the store: saved while it changes, read at startup, and fetched by others."""

from __future__ import annotations

import asyncio
import errno
import itertools
import sys
import time
from collections.abc import Awaitable, Callable
from pathlib import Path
from types import SimpleNamespace
from typing import Any, cast
from unittest import mock

import msgspec
import pytest

from quorate.errors import StorageError, UsageError
from quorate.kernel import Ballot, Message
from quorate.protocols.multi_paxos import Truncate, Vote
from quorate.runtime import Wal
from quorate.service.api.messages import OpenSession, Put, Write
from quorate.service.replication import state_transfer
from quorate.service.replication.snapshots import (
    FETCHED,
    FETCHED_S,
    NEW,
    Checkpoints,
    Fetch,
    Record,
)
from quorate.service.replication.state_transfer import Digest, StateTransfer
from quorate.service.store import cursor
from quorate.service.store.state_machine import Head, StateMachine, encode
from quorate.testing import World, run_seed
from runtime.fixtures import Box, FakeDisk

ITEMS = 40
END_MARK = 0xA5


@pytest.fixture(autouse=True)
def small_pieces(monkeypatch: pytest.MonkeyPatch) -> None:
    """Make a few items fill many pieces."""
    monkeypatch.setattr(cursor, "PIECE_ITEMS", 3)


def change(store: StateMachine) -> None:
    """Apply the next command of the log, which overwrites every item."""
    store.slot += 1
    puts = [Put(b"%02d" % number, b"%d" % store.slot) for number in range(ITEMS)]
    store.write(Write(1, 1 + store.slot * 100, 1, 0, [OpenSession(), *puts]))


def store_at(slot: int) -> StateMachine:
    store = StateMachine()
    store.members = b"members"
    store.write(Write(1, 1, 1, 0, [OpenSession()]))
    for _ in range(slot):
        change(store)
    return store


def test_a_snapshot_of_another_version_is_refused_with_a_clear_message(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """Skipping unknown data would lose it for good with the next snapshot. Nor is it damage, for
    which the user would be told to start the node with an empty disk."""

    def newer(part: object) -> bytes:
        whole = encode(part)
        return encode([*msgspec.msgpack.decode(whole), 7]) if isinstance(part, Head) else whole

    monkeypatch.setattr("quorate.service.replication.snapshots.encode", newer)
    there = checkpoints(tmp_path / "there", 3)
    with pytest.raises(UsageError, match="another version of Quorate wrote this snapshot"):
        Checkpoints(tmp_path / "there").load()

    async def ask(what: Fetch) -> Record:
        return there.record(what)

    with pytest.raises(UsageError, match="another version of Quorate wrote this snapshot"):
        asyncio.run(checkpoints(tmp_path / "here").fetch(ask, 1))


def checkpoints(directory: Path, *slots: int, disk: FakeDisk | None = None) -> Checkpoints:
    """Snapshots in a directory, saved one after another."""
    directory.mkdir(exist_ok=True)
    made = Checkpoints(directory, disk or FakeDisk())
    for slot in slots:
        asyncio.run(made.save(store_at(slot)))
    return made


def on_disk(directory: Path) -> bytes:
    return Checkpoints(directory).load().to_bytes()


def test_without_a_snapshot_the_store_is_empty(tmp_path: Path) -> None:
    assert on_disk(tmp_path) == StateMachine().to_bytes()


def test_a_snapshot_is_the_store_as_it_was_when_saving_began(tmp_path: Path) -> None:
    store = store_at(1)
    store.members = b"members"
    expected = store.to_bytes()

    async def save_while_it_changes() -> None:
        saving = asyncio.create_task(Checkpoints(tmp_path, FakeDisk()).save(store))
        await asyncio.sleep(0)
        assert not saving.done()
        while not saving.done():
            change(store)
            await asyncio.sleep(0)
        assert saving.result() == (1, b"members")

    asyncio.run(save_while_it_changes())
    assert store.slot > 1
    assert store.copies == []
    assert on_disk(tmp_path) == expected


def test_the_latest_snapshot_replaces_earlier_ones(tmp_path: Path) -> None:
    checkpoints(tmp_path, 1, 2)
    assert [path.name for path in tmp_path.iterdir()] == ["000000000002.state"]
    assert on_disk(tmp_path) == store_at(2).to_bytes()


def test_files_of_other_programs_are_left_alone(tmp_path: Path) -> None:
    for name in ("old.state", "._000000000002.state"):  # a copy, and a file that macOS adds for it
        (tmp_path / name).write_bytes(b"")
    checkpoints(tmp_path, 1, 2)
    assert len(list(tmp_path.iterdir())) == 3
    assert on_disk(tmp_path) == store_at(2).to_bytes()


def test_a_snapshot_begun_earlier_does_not_replace_a_later_one(tmp_path: Path) -> None:
    """This happens when a state is fetched while an older one is being saved. The log begins after
    the fetched one."""
    checkpoints(tmp_path, 2, 1)
    assert on_disk(tmp_path) == store_at(2).to_bytes()


@pytest.mark.parametrize("fault", ["fail_write", "fail_sync"])
def test_a_snapshot_that_cannot_be_written_leaves_the_previous_one(
    tmp_path: Path, fault: str
) -> None:
    disk = FakeDisk()
    made = checkpoints(tmp_path, 1, disk=disk)
    setattr(disk, fault, True)
    with pytest.raises(OSError, match=r"No space|Input/output"):
        asyncio.run(made.save(store_at(2)))
    assert on_disk(tmp_path) == store_at(1).to_bytes()
    assert [path.name for path in tmp_path.iterdir()] == ["000000000001.state"]


@pytest.mark.skipif(sys.platform != "linux", reason="looks at /proc")
def test_the_space_of_earlier_snapshots_is_freed(tmp_path: Path) -> None:
    made = checkpoints(tmp_path, 1, 2)
    assert held(tmp_path) == ["000000000002.state"]
    assert made.record(Fetch(0, 0)).slot == 2


def held(directory: Path) -> list[str]:
    """The files in a directory that this process has mapped into memory."""
    lines = Path("/proc/self/maps").read_text().splitlines()
    return [line.partition(f"{directory}/")[2] for line in lines if f"{directory}/" in line]


@pytest.mark.skipif(sys.platform != "linux", reason="looks at /proc")
@pytest.mark.parametrize("whole", [True, False])
def test_the_space_of_a_fetched_snapshot_is_freed(whole: bool, tmp_path: Path) -> None:
    """Otherwise, the next snapshot may not fit, and the log would no longer be truncated."""
    made = checkpoints(tmp_path, 1)
    record = made.record(Fetch(0, 0))
    while whole and record.body:
        record = made.record(Fetch(1, record.next))
    asyncio.run(made.save(store_at(2)))
    if not whole:
        assert "000000000001.state (deleted)" in held(tmp_path)
        with mock.patch("time.monotonic", return_value=time.monotonic() + 2 * FETCHED_S):
            made.room_bytes(StateMachine())
    assert held(tmp_path) == ["000000000002.state"]


def test_a_full_disk_makes_a_snapshot_due_as_soon_as_it_fits(tmp_path: Path) -> None:
    """Otherwise, deleting keys would never free any space."""
    told: list[Message] = []
    node: Any = SimpleNamespace(
        disk_is_full=True,
        room_bytes=0,
        transport=SimpleNamespace(peers=()),
        submit=lambda _, message: told.append(message),
        compact=lambda: None,
    )

    async def apply(free: int) -> None:
        with mock.patch("shutil.disk_usage", return_value=SimpleNamespace(free=free)):
            transfer = StateTransfer("n1", Checkpoints(tmp_path, FakeDisk()))
            transfer.applied(store_at(1), node, 5000)
        await asyncio.gather(*transfer._tasks)

    asyncio.run(apply(free=100))
    assert not told
    asyncio.run(apply(free=1 << 20))
    assert told == [Truncate(1, b"members")]


def test_small_writes_use_no_more_memory_than_large_ones_before_a_snapshot() -> None:
    """Lease renewals are such writes. Each slot of the log takes more memory than its value."""
    room = mock.Mock(are_fetched=False, are_damaged=False, room_bytes=lambda _: 1 << 40)
    node: Any = SimpleNamespace(disk_is_full=False, transport=SimpleNamespace(peers=()))
    transfer, store, value = StateTransfer("n1", room), StateMachine(), bytes(50)
    store.slot, slots = 1, 0
    with (
        mock.patch.object(state_transfer, "CHECKPOINT_BYTES_MIN", 20_000),
        mock.patch.object(transfer, "_run", side_effect=lambda work: work.close()) as begun,
    ):
        while not begun.called:
            transfer.applied(store, node, len(value))
            slots += 1
    assert slots * sum(map(sys.getsizeof, (slots, value, Vote(Ballot(), value)))) < 20_000


def test_a_snapshot_is_written_soon_after_its_process_was_paused(tmp_path: Path) -> None:
    """The log grows until then."""

    async def save(loop: asyncio.AbstractEventLoop) -> float:
        began, clock = loop.time(), itertools.count(0, 3600)
        with mock.patch(
            "quorate.service.replication.snapshots.time", mock.Mock(monotonic=clock.__next__)
        ):
            await Checkpoints(tmp_path, FakeDisk()).save(store_at(1))
        return loop.time() - began

    async def scenario(world: World) -> None:
        assert await world.host("n1").run(lambda: save(asyncio.get_running_loop())) < 60

    if (error := run_seed(scenario, 0).error) is not None:
        raise error


def test_what_a_killed_process_left_of_a_snapshot_is_removed(tmp_path: Path) -> None:
    """Otherwise, it would take space from the next snapshot and from a fetched one."""
    made = checkpoints(tmp_path, 1)
    for name in (NEW, FETCHED):
        (tmp_path / name).write_bytes(bytes(1000))
    made.load()
    assert [path.name for path in tmp_path.iterdir()] == ["000000000001.state"]


def test_an_unfinished_snapshot_takes_no_space_from_the_next_one(tmp_path: Path) -> None:
    made = checkpoints(tmp_path, 1)
    (tmp_path / NEW).write_bytes(bytes(1000))
    with mock.patch("shutil.disk_usage", return_value=SimpleNamespace(free=5000)):
        assert made.room_bytes(StateMachine()) == 6000


def test_a_replica_goes_on_when_its_directory_is_moved(tmp_path: Path) -> None:
    """This happens when the directory of a program that contains the cluster is renamed. The
    replica used to end."""
    (tmp_path / "data").mkdir()
    made = checkpoints(tmp_path / "data/n1", 1)
    (tmp_path / "data").rename(tmp_path / "moved")
    assert made.room_bytes(StateMachine()) > 0


def test_a_replica_whose_directory_was_moved_leaves_its_successor_alone(tmp_path: Path) -> None:
    """The old path may now belong to a new cluster, whose snapshots and log would be removed."""
    data = tmp_path / "n1"
    made = checkpoints(data)
    made.load()
    wal = Wal(data, cluster="c", initial=Box("n1"))
    data.rename(tmp_path / "moved")
    checkpoints(data, 1)
    there = [*data.iterdir()]
    with pytest.raises(OSError, match="another directory"):
        asyncio.run(made.save(store_at(2)))
    with pytest.raises(StorageError, match="another directory"):
        wal.rewrite(wal.actor)[0]()
    wal.close()
    assert [*data.iterdir()] == there


def test_the_free_disk_space_is_not_checked_for_each_write() -> None:
    free = mock.Mock(return_value=1 << 40)
    transfer = StateTransfer("n1", SimpleNamespace(room_bytes=free))  # type: ignore[arg-type]
    store, node = mock.MagicMock(), mock.Mock(disk_is_full=False, room_bytes=1 << 20)
    store.__len__.return_value = 1_000_000
    write = Write(1, 1, 1, 0, [OpenSession()])
    assert all(transfer.has_room(store, node, write, 100) for _ in range(100))
    assert free.call_count == 1


def test_a_warning_of_different_states_ends_when_they_match_again() -> None:
    transfer = StateTransfer("n1", mock.Mock())
    node = mock.Mock(**{"transport.peers": {"n2", "n3"}})

    def warned(slot: int, **digests: int) -> bool:
        for name, digest in digests.items():
            transfer.on_message(node, name, Digest(slot, digest))
        return "n3 differs" in transfer.warning

    assert not warned(256, n1=5, n2=5)
    assert warned(512, n1=6, n2=6, n3=7)
    assert warned(256, n3=5)  # a late message
    assert warned(768, n1=8, n2=8)
    assert not warned(768, n3=8)


def test_a_damaged_snapshot_is_refused_wherever_it_is_damaged(tmp_path: Path) -> None:
    checkpoints(tmp_path, 1)
    (path,) = tmp_path.iterdir()
    whole = path.read_bytes()
    for at in range(0, len(whole) - 1, 5):
        rotten = bytearray(whole)
        rotten[at] ^= 1 << at % 8
        for damaged in (whole[:at], rotten):
            if damaged is rotten and whole[at] == END_MARK:
                continue  # the end mark of a record, which holds no data
            path.write_bytes(damaged)
            with pytest.raises(StorageError, match=path.name):
                Checkpoints(tmp_path).load()


def test_a_bad_sector_is_reported_clearly(tmp_path: Path) -> None:
    """It must not end the process by SIGBUS."""
    checkpoints(tmp_path, 1)
    bad = mock.patch("os.pread", side_effect=OSError(errno.EIO, "Input/output error"))
    with bad, pytest.raises(StorageError, match=r"1\.state: Input/output error: a part"):
        Checkpoints(tmp_path).load()


def test_a_damaged_snapshot_is_written_again(tmp_path: Path) -> None:
    """Otherwise, a replica that needs it could not catch up until much more had been written."""
    made, told = checkpoints(tmp_path, 1), list[Message]()
    (path,) = tmp_path.iterdir()
    at = made.record(Fetch(0, 0)).next
    with path.open("r+b") as file:
        file.seek(at)
        file.write(b"rot")
    node: Any = SimpleNamespace(
        disk_is_full=False,
        transport=SimpleNamespace(peers=()),
        submit=lambda _, message: told.append(message),
        compact=lambda: None,
    )

    async def apply() -> None:
        transfer = StateTransfer("n1", made)
        transfer.applied(store_at(2), node, 0)
        await asyncio.gather(*transfer._tasks)

    asyncio.run(apply())
    assert not told
    assert made.record(Fetch(1, at)).slot == 0
    asyncio.run(apply())
    assert told == [Truncate(2, b"members")]
    assert made.record(Fetch(0, 0)).slot == 2


# Fetching a snapshot from another replica.

Ask = Callable[[Fetch], Awaitable[Record | None]]


def answers(source: Checkpoints) -> Ask:
    async def ask(fetch: Fetch) -> Record | None:
        return source.record(fetch)

    return ask


def fetched(directory: Path, ask: Ask, slot: int = 1) -> StateMachine | None:
    """What a replica receives that needs the state of `slot` or a later one."""
    directory.mkdir()
    return asyncio.run(Checkpoints(directory, FakeDisk()).fetch(ask, slot))


def test_a_fetched_snapshot_is_the_same_in_memory_and_on_disk(tmp_path: Path) -> None:
    store = fetched(tmp_path / "b", answers(checkpoints(tmp_path / "a", 3)))
    assert store is not None
    assert store.to_bytes() == on_disk(tmp_path / "b") == store_at(3).to_bytes()
    assert store.bytes == store_at(3).bytes


@pytest.mark.parametrize(("saves", "slot"), [(1, 1), (2, 3)])
def test_a_source_may_save_more_snapshots_meanwhile(tmp_path: Path, saves: int, slot: int) -> None:
    """The source keeps the one before the latest. If that is gone too, fetching starts again."""
    source = checkpoints(tmp_path / "a", 1)
    asked = 0

    async def ask(fetch: Fetch) -> Record | None:
        nonlocal asked
        asked += 1
        if asked == 5:
            for later in range(2, 2 + saves):
                await source.save(store_at(later))
        return source.record(fetch)

    store = fetched(tmp_path / "b", ask)
    assert store is not None
    assert store.to_bytes() == on_disk(tmp_path / "b") == store_at(slot).to_bytes()


def test_a_state_is_fetched_through_a_bad_link(tmp_path: Path) -> None:
    """All answers arrive late and twice, and for a while none arrives. Only lost answers are
    requested again."""
    source, here = checkpoints(tmp_path / "a", 3), checkpoints(tmp_path / "b")
    asked: list[tuple[int, bool]] = []

    async def fetch() -> None:
        loop, restored = asyncio.get_running_loop(), asyncio.Event()
        transfer = StateTransfer("n1", here)

        def tell(peer: str, what: Fetch) -> None:
            lost = 15 < loop.time() - began < 28
            asked.append((what.offset, lost))
            for late_s in () if lost else (1.9, 2.1):
                answer = source.record(what)
                loop.call_later(late_s, transfer.on_message, cast("Any", node), peer, answer)

        def use(store: StateMachine | None) -> StateMachine:
            assert store is not None
            assert store.to_bytes() == store_at(3).to_bytes()
            return store

        node, began = SimpleNamespace(tell=tell, submit=lambda *_: restored.set()), loop.time()
        transfer.fetch(cast("Any", node), "n2", 3, use)
        await restored.wait()

    async def scenario(world: World) -> None:
        await world.host("n1").run(fetch)

    if (error := run_seed(scenario, 0).error) is not None:
        raise error
    again = [offset for offset, lost in asked if not lost]
    assert len(asked) > len(again) == len({*again}) > 10


def test_nothing_is_taken_from_a_source_that_is_behind_or_goes_silent(tmp_path: Path) -> None:
    source = checkpoints(tmp_path / "a", 1)
    asked = 0

    async def silent(fetch: Fetch) -> Record | None:
        nonlocal asked
        asked += 1
        return source.record(fetch) if asked < 5 else None

    assert fetched(tmp_path / "b", silent) is None
    assert fetched(tmp_path / "c", answers(source), slot=2) is None
    assert fetched(tmp_path / "d", answers(checkpoints(tmp_path / "empty"))) is None
    for name in "bcd":
        assert on_disk(tmp_path / name) == StateMachine().to_bytes()
