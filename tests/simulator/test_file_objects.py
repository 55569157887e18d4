"""Files of `open()` and `pathlib` suffer the faults of their host."""

import asyncio
import gzip
import os
import shutil
import sys
import tempfile
from collections.abc import Callable
from pathlib import Path
from typing import Any

import pytest

from support.host_programs import here, run
from support.simulator import World

SEEDS = range(25)


def _by_open(path: Path) -> None:
    with open(path, "w") as file:
        file.write("new")


def _by_descriptor(path: Path) -> None:
    with os.fdopen(os.open(path, os.O_WRONLY | os.O_TRUNC), "w") as file:
        file.write("new")


def _by_relative_path(path: Path) -> None:
    os.chdir(path.parent)
    Path(path.name).write_text("new")


def _by_copy(path: Path) -> None:
    path.with_name("source").write_text("new")
    shutil.copyfile(path.with_name("source"), path)


def _after_a_power_loss(write: Callable[[Path], object]) -> set[str]:
    async def scenario(world: World) -> str:
        path = world.host("a").directory / "orders"
        path.write_text("old")
        await here(world, "a", lambda: write(path))
        assert path.read_text() == "new"
        world.host("a").lose_power()
        return path.read_text()

    return {run(scenario, seed) for seed in SEEDS}


@pytest.mark.nightly("_by_descriptor", "_by_relative_path", "_by_copy", "_by_open")
@pytest.mark.parametrize(
    "write",
    [_by_open, _by_descriptor, _by_relative_path, _by_copy, lambda p: p.write_bytes(b"new")],
)
def test_a_file_that_was_overwritten_without_fsync_may_be_old_new_or_empty(
    write: Callable[[Path], object],
) -> None:
    assert _after_a_power_loss(write) == {"old", "new", ""}


@pytest.mark.nightly("a")
@pytest.mark.parametrize("mode", ["a", "r"])
def test_fsync_keeps_the_data_whichever_file_object_it_is_given(mode: str) -> None:
    def write(path: Path) -> None:
        path.write_text("new")
        with path.open(mode) as file:
            os.fsync(file)

    assert _after_a_power_loss(write) == {"new"}


@pytest.mark.parametrize(("end", "left"), [("crash", "a"), ("return", "ab"), ("exit", "ab")])
def test_buffered_data_is_lost_in_a_crash_but_not_at_an_exit(end: str, left: str) -> None:
    kept: list[Any] = []

    async def scenario(world: World) -> str:
        path = world.host("a").directory / "orders"

        async def program() -> None:
            kept.append(file := path.open("w"))
            file.write("a")
            file.flush()
            file.write("b")
            await asyncio.sleep(10 if end == "crash" else 0)
            if end == "exit":
                sys.exit()

        world.host("a").run(program)
        await asyncio.sleep(1)
        world.host("a").crash()
        kept.pop().close()
        return path.read_text()

    assert run(scenario) == left


def test_a_write_without_fsync_notices_a_full_disk() -> None:
    async def scenario(world: World) -> None:
        world.host("a").disk.fill()
        await here(world, "a", lambda: _by_open(world.host("a").directory / "orders"))

    with pytest.raises(OSError, match="No space left"):
        run(scenario)


def _exercise(directory: Path) -> list[object]:
    path = directory / "file"
    seen: list[object] = []
    for mode in ("x", "at", "r+", "w+", "ab", "rb+"):
        with open(path, mode) as file:
            seen += [type(file), file.mode, file.name == str(path), file.tell()]
            file.write(b"bytes\n" if "b" in mode else "text\n")
            file.truncate(8)
        seen += [file.closed, path.read_bytes()]
    os.truncate(path, 2)
    for mode, error in (("x", FileExistsError), ("rw", ValueError)):
        with pytest.raises(error):
            path.open(mode)
    with gzip.open(directory / "packed", "wt") as packed:
        packed.write("text")
    for make in (tempfile.TemporaryFile, tempfile.NamedTemporaryFile):
        with make(dir=directory) as temporary:
            temporary.write(b"bytes")
            temporary.seek(0)
            seen.append(temporary.read())
    return [*seen, path.read_bytes(), gzip.decompress((directory / "packed").read_bytes())]


def test_file_objects_behave_like_real_ones(tmp_path: Path) -> None:
    async def scenario(world: World) -> object:
        return await here(world, "a", lambda: _exercise(world.host("a").directory))

    assert run(scenario) == _exercise(tmp_path)
