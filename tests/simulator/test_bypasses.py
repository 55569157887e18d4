"""What cannot be simulated is refused, or the run says that a program bypassed it."""

import asyncio
import contextlib
import ctypes
import io
import mmap
import multiprocessing
import os
import sqlite3
import subprocess
from collections.abc import Callable
from pathlib import Path

import pytest

from support.host_programs import here, run
from support.simulator import BypassWarning, Host, World, run_seed

LIBC = ctypes.CDLL(None)


def _database(path: Path) -> None:
    path.touch()
    with contextlib.closing(sqlite3.connect(path)) as database:
        database.execute("CREATE TABLE orders (number INT)")


def _mapped(path: Path) -> None:
    path.write_bytes(b"old")
    with path.open("r+b") as file, mmap.mmap(file.fileno(), 0) as memory:
        memory[:3] = b"new"


def _gathered(path: Path) -> None:
    with path.open("wb") as file:
        os.writev(file.fileno(), [b"new"])


def _by_c(path: Path) -> None:
    LIBC.close(LIBC.creat(bytes(path), 0o600))


@pytest.mark.parametrize(
    "fault", [Host.lose_power, lambda h: h.disk.fail(), lambda h: h.disk.fill()]
)
@pytest.mark.parametrize(
    "write", [_database, _mapped, _gathered, _by_c, lambda path: io.FileIO(path, "w").close()]
)
def test_a_fault_that_cannot_reach_a_file_causes_a_warning(
    write: Callable[[Path], None], fault: Callable[[Host], None]
) -> None:
    async def scenario(world: World) -> None:
        host = world.host("a")
        await here(world, "a", lambda: write(host.directory / "orders"))
        for name in ("orders", "."):  # so that a power loss leaves it there
            await here(world, "a", lambda: _sync(host.directory / name))  # noqa: B023
        if world.seed:
            fault(host)

    run(scenario, 0)  # without a fault, there is nothing to warn of
    with pytest.warns(BypassWarning, match=" a .* orders;"):
        run(scenario, 1)


def _sync(path: Path) -> None:
    fd = os.open(path, os.O_RDONLY)
    os.fsync(fd)
    os.close(fd)


@pytest.mark.parametrize("write", [_database, Path.touch, lambda path: path.write_text("new")])
def test_a_file_outside_the_directory_of_a_host_causes_a_warning(
    write: Callable[[Path], None], tmp_path: Path
) -> None:
    async def scenario(world: World) -> None:
        await here(world, "a", lambda: write(tmp_path / "orders"))
        world.host("a").lose_power()

    with pytest.warns(BypassWarning, match=f" {tmp_path}/orders;"):
        run(scenario)


def _read_mapped(path: Path) -> None:
    with path.open("r+b") as file:
        mmap.mmap(file.fileno(), 0, access=mmap.ACCESS_READ).close()


def test_files_that_the_test_prepares_and_programs_only_read_cause_no_warning() -> None:
    async def scenario(world: World) -> str:
        host = world.host("a")
        (host.directory / "settings").write_text("given")
        await here(world, "a", lambda: _read_mapped(host.directory / "settings"))
        host.disk.back_up()
        host.lose_power()
        host.disk.restore()
        return (host.directory / "settings").read_text()

    assert run(scenario) == "given"


@pytest.mark.parametrize("value", ["CURRENT_TIMESTAMP", "strftime('%s', 'now')", "random()"])
def test_the_clock_and_the_random_numbers_of_sqlite_cause_a_warning(value: str) -> None:
    async def scenario(world: World) -> None:
        with contextlib.closing(sqlite3.connect(":memory:")) as database:
            database.execute(f"SELECT {value}")

    with pytest.warns(BypassWarning, match="SQLite"):
        run(scenario)


@pytest.mark.parametrize(
    ("call", "says"),
    [
        (lambda: subprocess.run(["true"]), "subprocesses"),
        (lambda: os.system("true"), "subprocesses"),
        (lambda: multiprocessing.get_context("fork").Process().start(), "subprocesses"),
        (lambda: multiprocessing.get_context("spawn").Process().start(), "subprocesses"),
    ],
)
def test_a_rejection_fails_the_run_or_causes_a_warning_if_it_is_swallowed(
    call: Callable[[], object], says: str
) -> None:
    async def scenario(world: World) -> None:
        with contextlib.suppress(*[Exception] if world.seed else []):
            await here(world, "a", call)

    with pytest.raises(NotImplementedError, match=says):
        run(scenario, 0)
    with pytest.warns(BypassWarning, match=says):
        run(scenario, 1)


def test_a_run_that_fails_lists_a_bypass_among_its_events_and_does_not_warn() -> None:
    async def scenario(world: World) -> None:
        await asyncio.to_thread(os.system, "true")

    [event] = run_seed(scenario, 1).events
    assert event.what.startswith("bypasses the simulation: ")
