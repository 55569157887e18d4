"""Disks of simulated hosts."""

import asyncio
import fcntl
import os
import sqlite3
import tempfile
from array import array
from collections.abc import Callable
from contextlib import closing
from pathlib import Path

import pytest

from support.host_programs import append, here, run
from support.simulator import Host, World


def test_numbers_are_written_as_bytes() -> None:
    async def scenario(world: World) -> object:
        path = world.host("a").directory / "numbers"

        def write() -> int:
            fd = os.open(path, os.O_WRONLY | os.O_CREAT)
            try:
                return os.write(fd, array("I", [1, 2])) + os.write(fd, b"end")
            finally:
                os.close(fd)

        return await here(world, "a", write), path.read_bytes()

    assert run(scenario) == (11, array("I", [1, 2]).tobytes() + b"end")


def test_a_power_loss_discards_what_was_not_forced() -> None:
    async def scenario(world: World) -> tuple[bytes, bool]:
        host = world.host("a")

        def write() -> None:
            append(host, "log", b"forced ")
            fd = os.open(host.directory, os.O_RDONLY | os.O_DIRECTORY)
            os.fsync(fd)
            os.close(fd)
            append(host, "log", b"unforced", force=False)
            append(host, "other", b"unforced", force=False)

        await here(world, "a", write)
        before = (host.directory / "log").read_bytes()
        assert before == b"forced unforced"
        host.lose_power()
        return (host.directory / "log").read_bytes(), (host.directory / "other").exists()

    found = [run(scenario, seed) for seed in range(30)]
    assert {log for log, _ in found} == {b"forced ", b"forced unforced"}
    assert {exists for _, exists in found} == {False, True}


def test_after_a_power_loss_a_replaced_file_is_the_old_or_the_new_one() -> None:
    async def scenario(world: World) -> bytes:
        host = world.host("a")

        def save(text: bytes) -> None:
            append(host, "new", text)
            os.replace(host.directory / "new", host.directory / "file")

        def work() -> None:
            save(b"old")
            fd = os.open(host.directory, os.O_RDONLY)
            os.fsync(fd)
            os.close(fd)
            save(b"new")

        await here(world, "a", work)
        host.lose_power()
        return (host.directory / "file").read_bytes()

    assert {run(scenario, seed) for seed in range(20)} == {b"old", b"new"}


@pytest.mark.nightly
def test_after_a_power_loss_a_replaced_link_to_a_directory_is_the_old_or_the_new_one() -> None:
    async def scenario(world: World) -> str:
        host = world.host("a")
        current, new = host.directory / "current", host.directory / "new"

        def deploy() -> None:
            current.symlink_to(host.directory)
            new.symlink_to("/")
            os.replace(new, current)

        await here(world, "a", deploy)
        host.lose_power()
        return os.readlink(current).removeprefix(str(host.directory))

    assert {run(scenario, seed) for seed in range(20)} == {"", "/"}


def test_a_file_stays_when_its_replacement_is_missing() -> None:
    async def scenario(world: World) -> bytes:
        directory = world.host("a").directory
        await here(world, "a", lambda: append(world.host("a"), "file", b"text"))
        with pytest.raises(FileNotFoundError):
            await here(world, "a", lambda: os.replace(directory / "none", directory / "file"))
        return (directory / "file").read_bytes()

    assert run(scenario) == b"text"


@pytest.mark.nightly
def test_a_long_write_may_be_torn_at_a_sector() -> None:
    async def scenario(world: World) -> bytes:
        host = world.host("a")
        await here(world, "a", lambda: append(host, "log", bytes(4096)))
        await here(world, "a", lambda: append(host, "log", b"x" * 4096, force=False))
        host.lose_power()
        path = host.directory / "log"
        return path.read_bytes()[4096:] if path.exists() else b""

    torn = {run(scenario, seed) for seed in range(30)} - {b"", b"x" * 4096}
    assert torn
    assert all(len(data) % 512 == 0 for data in torn)


def test_disks_fill_up_fail_and_are_replaced() -> None:
    async def scenario(world: World) -> None:
        host = world.host("a")
        path = host.directory / "log"
        await here(world, "a", lambda: append(host, "log", b"old"))
        host.disk.back_up()
        host.disk.fill()
        for text in ("No space left", "Input/output error"):
            with pytest.raises(OSError, match=text):
                await here(world, "a", lambda: append(host, "log", b" new"))
            host.disk.fill(None)
            host.disk.fail()
        host.disk.fail(False)
        await here(world, "a", lambda: append(host, "log", b" new"))
        assert path.read_bytes() == b"old new"
        host.disk.restore()
        assert path.read_bytes() == b"old"
        host.disk.empty()
        assert not path.exists()

    run(scenario)


def test_file_objects_close_their_files_by_themselves() -> None:
    async def scenario(world: World) -> bytes:
        host = world.host("a")

        async def program() -> None:
            with tempfile.NamedTemporaryFile(dir=host.directory, delete=False) as file:
                file.write(b"x")
            os.replace(file.name, host.directory / "file")
            await asyncio.sleep(10)

        host.run(program)
        await asyncio.sleep(1)
        host.crash()
        return (host.directory / "file").read_bytes()

    assert run(scenario) == b"x"


def test_a_removed_directory_may_have_been_created_before_a_power_loss() -> None:
    async def scenario(world: World) -> list[str]:
        host = world.host("a")

        def work() -> None:
            with tempfile.TemporaryDirectory(dir=host.directory) as directory:
                os.close(os.open(f"{directory}/file", os.O_CREAT | os.O_WRONLY))
            fd = os.open(host.directory, os.O_RDONLY)
            os.close(fd)

        await here(world, "a", work)
        host.lose_power()
        return os.listdir(host.directory)

    assert run(scenario) == []


def test_a_slow_disk_blocks_the_caller_of_fsync() -> None:
    async def scenario(world: World) -> float:
        host = world.host("a")
        host.disk.slow(2.0, 2.0)
        began = world.now
        await here(world, "a", lambda: append(host, "log", b"1", b"2", b"3"))
        return world.now - began

    assert run(scenario) == pytest.approx(6, abs=0.01)


def _append(host: Host) -> str:
    append(host, "new", b"text")
    return str(host.directory / "new")


def _write_by_object(host: Host) -> str:
    with tempfile.NamedTemporaryFile(dir=host.directory, delete=False) as file:
        file.write(b"text")
    return file.name


@pytest.mark.parametrize("write", [_append, _write_by_object])
def test_saving_repeatedly_leaks_no_file_descriptors(write: Callable[[Host], str]) -> None:
    async def scenario(world: World) -> int:
        host = world.host("a")

        def save() -> None:
            for _ in range(20):
                os.replace(write(host), host.directory / "file")

        before = len(os.listdir("/dev/fd"))
        await here(world, "a", save)
        return len(os.listdir("/dev/fd")) - before

    assert run(scenario) <= 1  # otherwise, long runs would exhaust the real process's descriptors


def test_files_removed_permanently_take_no_space() -> None:
    async def scenario(world: World) -> int:
        host = world.host("a")

        def save() -> None:
            for _ in range(3):
                append(host, "new", bytes(1000))
                os.replace(host.directory / "new", host.directory / "file")
            os.remove(host.directory / "file")
            fd = os.open(host.directory, os.O_RDONLY)
            os.fsync(fd)
            os.close(fd)

        await here(world, "a", save)
        parent = host.directory.parent
        return sum(path.stat().st_size for path in parent.rglob("*") if path.is_file())

    assert run(scenario) == 0


def test_a_killed_process_leaves_no_lock_behind() -> None:
    async def scenario(world: World) -> str:
        host = world.host("a")

        async def program() -> str:
            with (host.directory / "lock").open("w") as file:
                fcntl.flock(file, fcntl.LOCK_EX | fcntl.LOCK_NB)
                await asyncio.sleep(10)
            return "done"

        ended = host.run(program)
        await asyncio.sleep(1)
        host.crash()
        host.restart()
        return await ended

    assert run(scenario) == "done"


def test_a_killed_process_leaves_no_database_locked() -> None:
    async def scenario(world: World) -> int:
        async def program() -> int:
            db = sqlite3.connect(world.host("a").directory / "rows.db", timeout=0)
            with closing(db):
                db.execute("CREATE TABLE IF NOT EXISTS rows (number INT)")
                db.execute("INSERT INTO rows VALUES (1)")
                await asyncio.sleep(5)
                db.commit()
                return len(db.execute("SELECT * FROM rows").fetchall())

        ended = world.host("a").run(program)
        await asyncio.sleep(1)
        world.host("a").crash()
        world.host("a").restart()
        return await ended

    assert run(scenario) == 1


def test_a_closed_file_cannot_be_forced() -> None:
    def save(path: Path) -> None:
        with path.open("w") as file:
            fd = file.fileno()
            os.fsync(file)
        os.fsync(fd)

    async def scenario(world: World) -> None:
        path = world.host("a").directory / "file"
        with pytest.raises(OSError, match="Bad file descriptor"):
            await here(world, "a", lambda: save(path))

    run(scenario)


def test_fsync_of_a_file_object_notices_a_full_failing_or_slow_disk() -> None:
    async def scenario(world: World) -> float:
        host = world.host("a")

        def save() -> None:
            with (host.directory / "file").open("ab") as file:
                file.write(b"text")
                file.flush()
                os.fsync(file.fileno())

        host.disk.fill()
        with pytest.raises(OSError, match="No space left"):
            await here(world, "a", save)
        host.disk.fill(None)
        host.disk.fail()
        with pytest.raises(OSError, match="Input/output error"):
            await here(world, "a", save)
        host.disk.fail(False)
        host.disk.slow(2.0, 2.0)
        began = world.now
        await here(world, "a", save)
        return world.now - began

    assert run(scenario) == pytest.approx(2, abs=0.01)


def test_a_program_may_write_to_a_new_file_that_is_read_only(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.chdir("/")  # another user may not enter the folder of this project

    async def scenario(world: World) -> bytes:
        path = world.host("a").directory / "secret"

        def work() -> None:
            fd = os.open(path, os.O_CREAT | os.O_WRONLY, 0o400)
            os.write(fd, b"text")
            os.fsync(fd)
            os.close(fd)
            os.close(os.open(path, os.O_RDONLY))

        await here(world, "a", work)
        assert path.stat().st_mode & 0o777 == 0o400
        return path.read_bytes()

    user = os.geteuid()
    os.seteuid(user or 65_534)  # root may write to any file
    try:
        assert run(scenario) == b"text"
    finally:
        os.seteuid(user)


@pytest.mark.parametrize("is_written_again", [False, True])
def test_a_write_whose_sync_has_failed_is_readable_but_not_durable(is_written_again):
    """The second sync succeeds, but writes the first sector only if that is rewritten."""
    first, second = b"a" * 512, b"b" * 512

    async def scenario(world):
        host = world.host("a")
        path = host.directory / "log"

        def write():
            fd = os.open(path, os.O_RDWR | os.O_CREAT)
            os.fsync(os.open(host.directory, os.O_RDONLY))
            os.pwrite(fd, first, 0)
            with pytest.raises(OSError, match="Input/output"):
                os.fsync(fd)
            if is_written_again:
                os.pwrite(fd, first, 0)
            os.pwrite(fd, second, 512)
            os.fsync(fd)

        host.fail_at(["sync"])
        await here(world, "a", write)
        assert path.read_bytes() == first + second
        host.lose_power()
        return path.read_bytes()

    assert run(scenario) == (first if is_written_again else bytes(512)) + second


def test_a_process_that_is_killed_at_a_file_operation_changes_nothing_more():
    """One rename is spared. The second does not happen, and neither does the cleanup."""

    async def scenario(world):
        host = world.host("a")

        async def rename_twice():
            append(host, "first", b"")
            try:
                os.rename(host.directory / "first", host.directory / "second")
                os.rename(host.directory / "second", host.directory / "third")
            finally:
                os.unlink(host.directory / "second")

        host.crash_at(["rename"], spared=1)
        host.run(rename_twice)
        await asyncio.sleep(1)
        return host.running, [path.name for path in host.directory.iterdir()]

    assert run(scenario) == (False, ["second"])
