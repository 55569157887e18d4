"""The processes of a world run as processes of this machine."""

import asyncio
from pathlib import Path

import pytest

from quorate.errors import StorageError
from quorate.kernel import Actor, GlobalState, NodeId, Output
from quorate.properties.linearizable import History, Returned
from quorate.properties.register import atomic, finished
from quorate.protocols import build_world
from quorate.runtime import run
from quorate.workbench.studies.cap.process_group import ProcessGroup


class Stranger(Actor):
    """An actor whose process cannot find the module that defines it."""


def test_a_world_runs_on_processes_and_its_outputs_satisfy_its_properties(tmp_path: Path) -> None:
    world = build_world("quorum_register", settings={"writers": 1, "readers": 1, "replicas": 2})
    answers = 0
    enough = asyncio.Event()

    def on_output(role: NodeId, output: Output) -> None:
        nonlocal answers
        answers += isinstance(output, Returned)
        if answers == 3 + 4:
            enough.set()

    async def main() -> ProcessGroup:
        async with asyncio.timeout(60), ProcessGroup(world.processes, tmp_path, on_output) as group:
            await enough.wait()
        return group

    history = History("history")
    for _, role, output in run(main()).emitted:
        history = history.see(role, output)
    state = GlobalState({history.me: history}, ())
    assert atomic.holds(state)
    assert finished.holds(state)


def test_a_process_that_ends_is_named(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """The process ends because it cannot import this module, whatever path the tests were given."""
    monkeypatch.chdir(tmp_path)
    monkeypatch.delenv("PYTHONPATH", raising=False)

    async def main() -> None:
        async with asyncio.timeout(60), ProcessGroup([Stranger("n1")], tmp_path, print):
            await asyncio.Event().wait()

    with pytest.raises(StorageError, match=r"\bn1\b"):
        run(main())


def test_a_process_that_is_killed_later_is_named(tmp_path: Path) -> None:
    world = build_world("quorum_register", settings={"writers": 1, "readers": 0, "replicas": 1})

    async def main() -> None:
        started = asyncio.Event()

        async with (
            asyncio.timeout(60),
            ProcessGroup(world.processes, tmp_path, lambda *_: started.set()) as group,
        ):
            await started.wait()
            group._processes[1].kill()
            await asyncio.Event().wait()

    with pytest.raises(StorageError, match=r"\bs1\b"):
        run(main())
