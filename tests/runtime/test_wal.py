"""The write-ahead log: synced records are recovered, and damage to them is never ignored."""

import errno
import itertools
import os
import re
import shutil
import stat
import tempfile
from pathlib import Path

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from quorate.errors import StorageError, UsageError
from quorate.kernel import Actor, Context, Map, Message, Persist, Receive, Stable, Timeout
from quorate.runtime.disk import Disk
from quorate.runtime.state_codec import Image, encode_step
from quorate.runtime.wal import ALLOCATE_BYTES, SPARE_BYTES, Wal
from quorate.runtime.wal_segment import SECTOR_BYTES
from support.runtime.fixtures import Box, Drop, FakeDisk, Glance, Put, after


def open_wal(directory: Path, disk: FakeDisk | None = None, node: str = "a") -> Wal:
    return Wal(directory, cluster="c", initial=Box(node), disk=disk or FakeDisk())


def fill(wal: Wal, *batches: list[Message]) -> tuple[list[Box], list[int]]:
    """Step through batches of messages, forcing after each. Returns the states and the log's ends,
    before and after each batch."""
    box = wal.actor
    assert isinstance(box, Box)
    states, ends = [box], [wal.size_bytes]
    for batch in batches:
        for message in batch:
            box, effects = box.step(Receive("user", message))
            wal.append(effects)
        wal.sync()
        states.append(box)
        ends.append(wal.size_bytes)
    return states, ends


def segment_of(directory: Path) -> Path:
    (path,) = directory.glob("*.wal")
    return path


def rewrite(wal: Wal, actor: Actor) -> None:
    for work in wal.rewrite(actor):
        work()


def replace(directory: Path, content: bytes | bytearray) -> None:
    """Leave `content` as the log after a crash. `end` is never synced, and may be empty."""
    segment_of(directory).write_bytes(content)
    next(directory.glob("end*")).write_bytes(b"")


def written(directory: Path, *batches: list[Message]) -> tuple[list[Box], list[int], bytes]:
    """Like `fill`, on a new log. Also returns the content of its file, with some of the zeros at
    the end."""
    wal = open_wal(directory)
    states, ends = fill(wal, *batches)
    wal.close()
    return states, ends, segment_of(directory).read_bytes()[: ends[-1] + 4096]


BATCHES: list[list[Message]] = [
    [Put(1, b"one"), Put(2, b"two")],
    [Glance(), Drop(1)],
    [Put(3, b"three" * 20)],
]
MESSAGES = st.one_of(
    st.builds(Put, st.integers(0, 5), st.binary(max_size=40)),
    st.builds(Drop, st.integers(0, 5)),
    st.just(Glance()),
)


@settings(max_examples=40, deadline=None)
@given(st.lists(st.lists(MESSAGES, max_size=4), max_size=6), st.data())
def test_every_prefix_recovers_the_batches_that_lie_in_it(
    batches: list[list[Message]], data: st.DataObject
) -> None:
    with tempfile.TemporaryDirectory() as root:
        directory = Path(root, "whole")
        states, ends, content = written(directory, *batches)
        cut = data.draw(st.integers(ends[0], ends[-1]))
        zeros = data.draw(st.sampled_from([0, 1, 4096]))
        replace(directory, content[:cut] + bytes(zeros))
        wal = open_wal(directory)
        kept = max(index for index, end in enumerate(ends) if end - 1 <= cut)
        assert wal.actor == states[kept]
        again, _ = fill(wal, [Put(9, b"more")])
        wal.close()
        assert open_wal(directory).actor == again[-1]


def test_every_single_prefix_of_a_small_log_recovers(tmp_path: Path) -> None:
    states, ends, content = written(tmp_path / "whole", *BATCHES)
    for cut in range(ends[0], ends[-1] + 1):
        directory = tmp_path / str(cut)
        shutil.copytree(tmp_path / "whole", directory)
        replace(directory, content[:cut])
        wal = open_wal(directory)
        kept = max(index for index, end in enumerate(ends) if end - 1 <= cut)
        assert wal.actor == states[kept]
        assert bool(wal.note) == any(content[ends[kept] : cut])
        wal.close()


@pytest.mark.parametrize("record", [0, 1, 2])
def test_a_flipped_bit_anywhere_in_a_synced_record_is_rejected_with_its_offset(
    tmp_path: Path, record: int
) -> None:
    states, ends, content = written(tmp_path, *BATCHES)
    path = segment_of(tmp_path)
    for at in range(ends[record], ends[record + 1] - 1):  # except the end mark
        damaged = bytearray(content)
        damaged[at] ^= 1 << (at % 8)
        replace(tmp_path, damaged)
        expected = f"{re.escape(str(path))}, offset {ends[record]}: .* corrupt"
        with pytest.raises(StorageError, match=expected):
            open_wal(tmp_path)
    damaged = bytearray(content)
    damaged[ends[record + 1] - 1] ^= 1
    replace(tmp_path, damaged)
    assert open_wal(tmp_path).actor == states[-1]


def test_a_flipped_bit_in_the_header_is_rejected(tmp_path: Path) -> None:
    _, ends, content = written(tmp_path, *BATCHES)
    for at in range(ends[0]):
        damaged = bytearray(content)
        damaged[at] ^= 1 << (at % 8)
        replace(tmp_path, damaged)
        with pytest.raises(StorageError, match="offset 0"):
            open_wal(tmp_path)


LARGE = [Put(7, bytes(range(1, 256)) * 12)]


def sectors(start: int, end: int) -> list[tuple[int, int]]:
    edges = [start, *range(start - start % SECTOR_BYTES + SECTOR_BYTES, end, SECTOR_BYTES), end]
    return list(itertools.pairwise(edges))


def test_a_last_record_that_lost_any_sector_is_removed_with_a_note(tmp_path: Path) -> None:
    states, ends, content = written(tmp_path, *BATCHES, LARGE)
    lost = sectors(ends[-2], ends[-1])
    assert len(lost) > 5
    for start, end in lost:
        torn = content[:start] + bytes(end - start) + content[end:]
        replace(tmp_path, torn)
        wal = open_wal(tmp_path)
        assert wal.actor == states[-2]
        assert f"offset {ends[-2]}" in wal.note
        again, _ = fill(wal, [Put(8, b"after")])
        wal.close()
        reopened = open_wal(tmp_path)
        assert reopened.actor == again[-1]
        assert not reopened.note
        reopened.close()


def test_a_node_killed_while_writing_restarts_on_a_full_disk(tmp_path: Path) -> None:
    _, ends, content = written(tmp_path, *BATCHES, LARGE)
    replace(tmp_path, content[: ends[-1] - SECTOR_BYTES] + bytes(ALLOCATE_BYTES))
    disk = FakeDisk()
    wal = open_wal(tmp_path, disk)
    assert wal.note
    disk.fail_allocate = True
    synced(wal, wal.actor, Put(8, b"after"))
    wal.close()


def test_an_earlier_record_that_lost_a_sector_is_rejected(tmp_path: Path) -> None:
    _, ends, content = written(tmp_path, *BATCHES, LARGE, [Put(8, b"later")])
    for start, end in sectors(ends[-3], ends[-2]):
        damaged = content[:start] + bytes(end - start) + content[end:]
        replace(tmp_path, damaged)
        with pytest.raises(StorageError, match=f"offset {ends[-3]}: .* corrupt"):
            open_wal(tmp_path)


def test_a_record_in_the_wrong_place_is_rejected(tmp_path: Path) -> None:
    _, ends, content = written(tmp_path, [Put(1, b"x")], [Put(2, b"y")], [Put(3, b"z")])
    second, third = content[ends[1] : ends[2]], content[ends[2] : ends[3]]
    assert len(second) == len(third)
    replace(tmp_path, content[: ends[1]] + third + third + content[ends[3] :])
    with pytest.raises(StorageError, match=f"offset {ends[1]}"):
        open_wal(tmp_path)


def test_a_record_of_an_earlier_segment_is_rejected(tmp_path: Path) -> None:
    wal = open_wal(tmp_path)
    rewrite(wal, wal.actor)
    _, ends = fill(wal, [Put(1, b"x")])
    old = segment_of(tmp_path).read_bytes()[ends[0] : ends[1]]
    rewrite(wal, Box("a"))
    assert wal.size_bytes == ends[0]
    _, ends = fill(wal, [Put(1, b"y")])
    wal.close()
    content = segment_of(tmp_path).read_bytes()
    replace(tmp_path, content[: ends[0]] + old + content[ends[1] :])
    with pytest.raises(StorageError, match=f"offset {ends[0]}"):
        open_wal(tmp_path)


def test_a_rewritten_log_is_short_and_restores_everything(tmp_path: Path) -> None:
    wal = open_wal(tmp_path)
    states, ends = fill(wal, *([Put(n % 3, b"v" * 50)] for n in range(100)))
    wal.append(after(states[-1], Glance()).step(Receive("user", Glance()))[1])
    latest = after(states[-1], Put(1, b"not synced, but in the state"))
    rewrite(wal, latest)
    assert wal.size_bytes < ends[-1] / 10
    assert segment_of(tmp_path).name == "000000000002.wal"
    wal.close()
    wal = open_wal(tmp_path)
    assert wal.actor == latest
    changed, effects = wal.actor.step(Receive("user", Put(5, b"delta")))
    (persist,) = [effect for effect in effects if isinstance(effect, Persist)]
    assert "Delta" in repr(persist.changes[0])
    wal.append(effects)
    wal.sync()
    wal.close()
    assert open_wal(tmp_path).actor == changed


def test_after_a_crash_between_a_rewrite_and_its_cleanup_the_new_segment_is_used(
    tmp_path: Path,
) -> None:
    _, _, old = written(tmp_path, *BATCHES)
    wal = open_wal(tmp_path)
    states, _ = fill(wal, [Put(5, b"five")])
    rewrite(wal, states[-1])
    wal.close()
    (tmp_path / "000000000001.wal").write_bytes(old)
    (tmp_path / "new").write_bytes(b"half a rewr")
    assert open_wal(tmp_path).actor == states[-1]
    names = sorted(path.name.partition("-")[0] for path in tmp_path.iterdir())
    assert names == ["000000000002.wal", "end", "lock"]


def test_unsynced_changes_require_no_sync_but_are_kept_in_order(tmp_path: Path) -> None:
    wal = open_wal(tmp_path)
    box, effects = wal.actor.step(Receive("user", Glance()))
    assert wal.append(effects) is False
    box, effects = box.step(Receive("user", Put(1, b"x")))
    assert wal.append(effects) is True
    wal.sync()
    wal.close()
    recovered = open_wal(tmp_path).actor
    assert recovered == box
    assert isinstance(recovered, Box)
    assert recovered.glances == 1


def test_a_directory_of_another_node_or_cluster_is_rejected_by_name(tmp_path: Path) -> None:
    written(tmp_path, *BATCHES)
    with pytest.raises(UsageError, match=r"'a'.*'c'.*'b'.*'c'"):
        open_wal(tmp_path, node="b")
    with pytest.raises(UsageError, match=r"'other'.*\.used"):
        Wal(tmp_path, cluster="other", initial=Box("a"))


def test_a_bad_sector_is_reported_clearly(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """It must not end the process by SIGBUS."""
    open_wal(tmp_path).close()

    def pread(fd: int, size: int, offset: int) -> bytes:
        if size > 100:
            raise OSError(errno.EIO, "Input/output error")
        return read(fd, size, offset)

    read = os.pread
    monkeypatch.setattr("os.pread", pread)
    with pytest.raises(StorageError, match="Input/output error"):
        open_wal(tmp_path)


def test_a_directory_in_use_is_rejected(tmp_path: Path) -> None:
    first = open_wal(tmp_path)
    with pytest.raises(StorageError, match="locked"):
        open_wal(tmp_path)
    first.close()
    assert open_wal(tmp_path).recovered


def test_a_directory_that_cannot_be_locked_is_not_reported_as_in_use(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    def unlocked(*_: int) -> None:
        raise OSError(errno.ENOLCK, "No locks available")

    monkeypatch.setattr("fcntl.flock", unlocked)
    with pytest.raises(StorageError, match="No locks available"):
        open_wal(tmp_path)


def test_only_the_owner_can_read_files_and_directory(tmp_path: Path) -> None:
    directory = tmp_path / "open"
    directory.mkdir(mode=0o755)
    written(directory, *BATCHES)
    assert stat.S_IMODE(directory.stat().st_mode) == 0o700
    assert {stat.S_IMODE(path.stat().st_mode) for path in directory.iterdir()} == {0o600}


@pytest.mark.parametrize("fault", ["fail_sync", "fail_write"])
def test_a_log_that_failed_rejects_everything_and_keeps_what_was_forced(
    tmp_path: Path, fault: str
) -> None:
    disk = FakeDisk()
    wal = open_wal(tmp_path, disk)
    states, _ = fill(wal, *BATCHES)
    setattr(disk, fault, True)
    box, effects = states[-1].step(Receive("user", Put(4, b"four")))
    wal.append(effects)
    with pytest.raises(StorageError, match="I/O"):
        wal.sync()
    setattr(disk, fault, False)
    with pytest.raises(StorageError, match="I/O"):
        wal.sync()
    with pytest.raises(StorageError, match="I/O"):
        rewrite(wal, box)
    wal.close()
    # If only the sync failed, the bytes may or may not be on disk. Here they are.
    assert open_wal(tmp_path).actor == (box if fault == "fail_sync" else states[-1])


def test_nothing_is_durable_in_a_removed_log(tmp_path: Path) -> None:
    wal = open_wal(tmp_path)
    fill(wal, *BATCHES)
    shutil.rmtree(tmp_path)
    with pytest.raises(StorageError, match="deleted"):
        fill(wal, *BATCHES)


def test_a_disk_that_accepts_few_bytes_at_a_time_gets_them_all(tmp_path: Path) -> None:
    disk = FakeDisk()
    disk.short = 7
    wal = open_wal(tmp_path, disk)
    states, _ = fill(wal, *BATCHES)
    wal.close()
    assert open_wal(tmp_path).actor == states[-1]


def test_a_failed_rewrite_leaves_the_old_segment(tmp_path: Path) -> None:
    disk = FakeDisk()
    wal = open_wal(tmp_path, disk)
    states, _ = fill(wal, *BATCHES)
    disk.fail_sync = True
    with pytest.raises(StorageError):
        rewrite(wal, after(states[-1], Put(1, b"lost")))
    wal.close()
    assert open_wal(tmp_path).actor == states[-1]


def test_a_log_that_has_become_shorter_is_rejected(tmp_path: Path) -> None:
    """Its last records are intact or missing, as after an interrupted copy. Only `end` shows
    that."""
    _, ends, content = written(tmp_path, *BATCHES)
    for cut in (ends[0], ends[1], ends[-1] - 2):
        segment_of(tmp_path).write_bytes(content[:cut])
        with pytest.raises(StorageError, match=f"truncated.* {ends[-1]}"):
            open_wal(tmp_path)


def test_an_older_segment_in_place_of_the_latest_is_rejected(tmp_path: Path) -> None:
    _, _, old = written(tmp_path, *BATCHES)
    wal = open_wal(tmp_path)
    rewrite(wal, Box("a"))
    wal.close()
    segment_of(tmp_path).unlink()
    (tmp_path / "000000000001.wal").write_bytes(old)
    with pytest.raises(StorageError, match="truncated"):
        open_wal(tmp_path)


def appended(wal: Wal, actor: Actor, *messages: Message) -> Actor:
    """The actor after steps that the log has recorded, but not synced."""
    for message in messages:
        actor, effects = actor.step(Receive("user", message))
        wal.append(effects)
    return actor


def synced(wal: Wal, actor: Actor, *messages: Message) -> Actor:
    actor = appended(wal, actor, *messages)
    wal.sync()
    return actor


@pytest.mark.parametrize("no_room", [errno.ENOSPC, errno.EDQUOT])
def test_a_full_disk_is_reported_before_a_write_fails(tmp_path: Path, no_room: int) -> None:
    disk = FakeDisk()
    disk.no_room = no_room
    wal = open_wal(tmp_path, disk)
    disk.fail_allocate = True
    box = synced(wal, wal.actor, Put(1, bytes(ALLOCATE_BYTES * 3 // 4)))
    assert wal.full
    box = synced(wal, box, Drop(1))  # there is still space for small records
    disk.fail_allocate = False
    box = synced(wal, box, Put(2, b"there is room again"))
    assert not wal.full
    disk.fail_allocate = True
    appended(wal, box, Put(3, bytes(SPARE_BYTES * 2)))
    with pytest.raises(StorageError, match=os.strerror(no_room)):
        wal.sync()
    wal.close()
    assert open_wal(tmp_path).actor == box


@pytest.mark.parametrize("rewritten", [False, True])
def test_a_disk_that_fills_up_still_has_space_for_the_longest_record(
    tmp_path: Path, rewritten: bool
) -> None:
    """Otherwise, the log would fail before it could report that the disk is full."""
    disk = FakeDisk()
    wal = open_wal(tmp_path, disk)
    box = synced(wal, wal.actor, Put(1, bytes(ALLOCATE_BYTES * 2)))
    if rewritten:
        box = synced(wal, box, Drop(1))
        for step in wal.rewrite(box):
            step()
    disk.fail_allocate = True
    synced(wal, box, Put(2, bytes(ALLOCATE_BYTES * 2 - 1000)))
    assert wal.full
    wal.close()


@pytest.mark.parametrize("begun", [False, True])
def test_a_rewrite_that_does_not_fit_is_skipped(tmp_path: Path, begun: bool) -> None:
    disk = FakeDisk()
    wal = open_wal(tmp_path, disk)
    box = synced(wal, wal.actor, Put(1, b"one"))
    write, switch_segment = wal.rewrite(box)
    if begun:
        write()
    box = synced(wal, box, Put(2, b"two"))
    disk.fail_allocate = disk.fail_write = True
    if not begun:
        write()
    switch_segment()
    disk.fail_allocate = disk.fail_write = False
    assert wal.full
    box = synced(wal, box, Put(3, b"three"))
    wal.close()
    assert segment_of(tmp_path).name == "000000000001.wal"
    assert open_wal(tmp_path).actor == box


@pytest.mark.parametrize("crash", ["before the change", "after it"])
def test_what_is_synced_while_the_log_is_rewritten_is_kept(tmp_path: Path, crash: str) -> None:
    wal = open_wal(tmp_path)
    box = appended(wal, wal.actor, Put(1, b"in the image"))
    write, switch_segment = wal.rewrite(box)
    box = synced(wal, box, Put(2, b"before it is written"))
    write()
    box = synced(wal, box, Drop(1))
    if crash == "after it":
        switch_segment()
    wal.close()
    assert open_wal(tmp_path).actor == box


def test_a_sync_that_began_before_a_rewrite_undoes_nothing(tmp_path: Path) -> None:
    """The image already contains that step and a later one. Repeating the first would mix two
    states."""
    wal = open_wal(tmp_path)
    box = appended(wal, wal.actor, Put(1, b"being forced"))
    sync = wal.prepare_sync()
    box = appended(wal, box, Put(2, b"noted"))
    write, switch_segment = wal.rewrite(box)
    sync()
    write()
    switch_segment()
    wal.close()
    assert open_wal(tmp_path).actor == box


def test_one_sync_covers_all_steps_before_it(tmp_path: Path) -> None:
    disk = FakeDisk()
    wal = open_wal(tmp_path, disk)
    before = disk.syncs
    fill(wal, [Put(n, b"v") for n in range(50)])
    assert disk.syncs == before + 1
    wal.sync()
    assert disk.syncs == before + 1


class Stocked(Actor):
    """Starts with an entry, which a change keeps."""

    held: Stable[Map[int, str]] = Map({0: "here from the start"})

    def on_timer(self, ctx: Context, timer: str) -> None:
        self.held = self.held.put(1, "new")


def test_a_map_that_starts_with_entries_keeps_them() -> None:
    initial, buffer = Stocked("n"), bytearray()
    after, effects = initial.step(Timeout("go"))
    assert encode_step("n", effects, buffer)
    image = Image(initial)
    image.apply(b"\x91" + bytes(buffer))  # an array of one step
    assert image.restore() == after


def test_a_log_of_another_version_is_not_reported_as_damaged(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """The advice for damaged logs would discard data that the previous version can still use."""
    states, _, _ = written(tmp_path, *BATCHES)
    with pytest.raises(UsageError, match=r"version.*'a'"):
        Wal(tmp_path, cluster="c", initial=Stocked("a"), disk=FakeDisk())
    with monkeypatch.context() as older:
        older.setattr("quorate.runtime.wal_segment.FORMAT", 0)
        with pytest.raises(UsageError, match="version"):
            open_wal(tmp_path)
    assert open_wal(tmp_path).actor == states[-1]


@pytest.mark.parametrize("lost", ["the files", "the directory"])
def test_a_node_whose_log_is_gone_does_not_start_as_a_new_one(tmp_path: Path, lost: str) -> None:
    directory = tmp_path / "a"
    written(directory, *BATCHES)
    shutil.rmtree(directory)
    if lost == "the files":
        directory.mkdir()
    with pytest.raises(StorageError, match=r"missing.* member replace a"):
        open_wal(directory)
    (tmp_path / "a.used").unlink()  # the operator confirms that it may start anew
    assert not open_wal(directory).recovered


def test_a_copy_interrupted_before_the_log_is_not_taken_for_a_new_directory(tmp_path: Path) -> None:
    written(tmp_path / "a", *BATCHES)
    segment_of(tmp_path / "a").unlink()
    (tmp_path / "a.used").unlink()
    for _ in range(2):
        with pytest.raises(StorageError, match="missing"):
            open_wal(tmp_path / "a")


@pytest.mark.parametrize("how", ["cp", "rsync"])
def test_a_directory_overwritten_with_older_files_counts_as_a_copy(
    tmp_path: Path, how: str
) -> None:
    def storage() -> str:
        wal = open_wal(directory)
        wal.close()
        return wal.storage

    directory, backup = tmp_path / "a", tmp_path / "backup"
    written(directory, *BATCHES[:1])
    shutil.copytree(directory, backup)
    shutil.rmtree(directory)
    (tmp_path / "a.used").unlink()
    written(directory, *BATCHES)
    before = storage()
    assert storage() == before
    for path in backup.iterdir():
        if how == "cp":
            (directory / path.name).write_bytes(path.read_bytes())
        elif path.name != "lock":  # which has not changed
            path.rename(directory / path.name)
    after = storage()
    assert before != after == storage()


def test_a_directory_overwritten_together_with_its_parent_counts_as_a_copy(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(
        "quorate._platform.files.GET_VERSION", 0
    )  # some file systems have only inode numbers
    host, backup = tmp_path / "host", tmp_path / "backup"
    host.mkdir()
    wal = open_wal(host / "a")
    box = synced(wal, wal.actor, Put(1, b"one"))
    shutil.copytree(host, backup)  # while the node runs
    synced(wal, box, Put(2, b"two"))
    wal.close()
    shutil.copytree(backup, host, dirs_exist_ok=True)  # into the existing files, as cp does
    again = open_wal(host / "a")
    assert again.actor == box
    assert again.storage != wal.storage


def test_a_directory_overwritten_with_an_incomplete_copy_is_rejected(tmp_path: Path) -> None:
    directory, backup = tmp_path / "a", tmp_path / "backup"
    wal = open_wal(directory)
    box = synced(wal, wal.actor, Put(1, b"one"))
    half = segment_of(directory).read_bytes()
    synced(wal, box, Put(2, b"two"))
    shutil.copytree(directory, backup)
    segment_of(backup).write_bytes(half)
    wal.close()
    shutil.copytree(backup, directory, dirs_exist_ok=True)
    with pytest.raises(StorageError, match="truncated"):
        open_wal(directory)


def test_a_crash_before_the_mark_of_use_is_made_does_not_prevent_a_start(tmp_path: Path) -> None:
    directory = tmp_path / "a"
    written(directory, *BATCHES)
    (tmp_path / "a.used").unlink()
    assert open_wal(directory).recovered
    assert (tmp_path / "a.used").exists()


def test_a_failed_first_start_leaves_no_mark_of_use(tmp_path: Path) -> None:
    """Otherwise, the next start would report the loss of a log that never existed."""
    disk = FakeDisk()
    disk.fail_allocate = True
    with pytest.raises(StorageError, match="No space left"):
        open_wal(tmp_path / "a", disk)
    assert not open_wal(tmp_path / "a").recovered


def test_zeros_that_do_not_fit_take_no_space(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """Without posix_fallocate, a full disk is noticed only when writing."""
    monkeypatch.delattr("os.posix_fallocate")

    class Full(Disk):
        def write(self, fd: int, data: bytes | memoryview, offset: int) -> int:
            if offset:
                raise OSError(errno.ENOSPC, "full")
            return super().write(fd, data[:10], offset)

    disk = Full()
    file = disk.create(tmp_path / "log")
    with pytest.raises(OSError, match="full"):
        disk.allocate(file, 0, 100)
    assert os.fstat(file).st_size == 0
    os.close(file)


def test_a_file_system_without_reservations_can_be_used(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    def unsupported(*_: int) -> None:
        raise OSError(errno.EOPNOTSUPP, "Operation not supported")

    monkeypatch.setattr("os.posix_fallocate", unsupported)
    wal = open_wal(tmp_path)
    assert segment_of(tmp_path).stat().st_blocks * 512 > SPARE_BYTES  # reserved for a full disk
    boxes, _ = fill(wal, [Put(1, b"one")])
    wal.close()
    assert open_wal(tmp_path).actor == boxes[-1]


class RecordingDisk(FakeDisk):
    """Notes each write to the log, each sync, and each synced directory, in order."""

    def __init__(self):
        super().__init__()
        self.calls = []

    def write(self, fd, data, offset):
        if offset:  # the marks are written at offset 0
            self.calls.append(("write", offset, len(data)))
        return super().write(fd, data, offset)

    def sync(self, fd):
        super().sync(fd)
        self.calls.append("sync")

    def sync_directory(self, path):
        self.calls.append(path)


def test_a_restart_writes_a_record_again_whose_sync_has_failed(tmp_path):
    """Linux keeps such a record readable in its cache, but no later sync writes it to the disk.

    Only the second record is in doubt, so the first is left alone.
    """
    disk = FakeDisk()
    wal = open_wal(tmp_path, disk)
    _, (_, confirmed) = fill(wal, [Put(1, b"confirmed")])
    disk.fail_sync = True
    with pytest.raises(StorageError):
        fill(wal, [Put(2, b"in doubt")])
    wal.close()

    restart = RecordingDisk()
    wal = open_wal(tmp_path, restart)
    assert wal.size_bytes > confirmed
    assert restart.calls[-2:] == [("write", confirmed, wal.size_bytes - confirmed), "sync"]


def test_a_restart_syncs_the_name_of_a_confirmed_log_but_does_not_write_to_it(tmp_path):
    """The last process may have been killed between renaming the log and syncing its directory.

    A write would fail on a full disk that copies on write, and a confirmed log needs none.
    """
    written(tmp_path, *BATCHES)
    restart = RecordingDisk()
    open_wal(tmp_path, restart).close()
    assert restart.calls == ["sync", tmp_path]


@pytest.mark.parametrize("code", [None, errno.EACCES, errno.EIO])
def test_the_first_use_of_an_existing_directory_syncs_its_name(code, tmp_path):
    """A process may have been killed just after `mkdir`. The directory may also be a volume whose
    parent cannot be opened, which must not prevent the start."""

    class ParentFails(RecordingDisk):
        def sync_directory(self, path):
            super().sync_directory(path)
            if code and path == tmp_path:
                raise OSError(code, os.strerror(code))

    disk = ParentFails()
    (tmp_path / "data").mkdir()
    if code == errno.EIO:
        with pytest.raises(StorageError):
            open_wal(tmp_path / "data", disk)
    else:
        open_wal(tmp_path / "data", disk).close()
    assert disk.calls[0] == tmp_path
