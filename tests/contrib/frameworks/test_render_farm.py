"""The example of a render farm, and its tutorial."""

import asyncio
import contextlib
import cProfile
import importlib
import json
import os
import pstats
import re
import shutil
import signal
import sys
from collections import Counter
from collections.abc import Iterator
from pathlib import Path
from typing import Any
from unittest import mock
from urllib.error import HTTPError

import pytest

from quorate import AsyncClient, Client, LocalCluster, ResultDiscarded, StoreFull
from quorate.testing import temporary_store
from support.frameworks.processes import Project, request
from support.meta.source import ROOT
from support.servers.ports import free_port
from support.servers.process import Process
from support.simulator import World, simulate, start_service
from support.waiting import HANG_S, wait_until

FARM = ROOT / "examples/render_farm"
FINISH = "board.call(Board.finish, lane, image)"
REPORTING_FINISH = f"""try:
                    {FINISH}
                except quorate.LockLost:
                    print("[rejected]", flush=True)
                    raise"""


@pytest.fixture
def farm(monkeypatch: pytest.MonkeyPatch) -> Iterator[Any]:
    """The example's module `farm`."""
    monkeypatch.syspath_prepend(FARM)
    monkeypatch.setattr(sys, "dont_write_bytecode", True)
    yield importlib.import_module("farm")
    del sys.modules["farm"]


def test_the_tutorial_shows_the_files_of_the_example() -> None:
    tutorial = (ROOT / "docs/tutorials/render-farm.md").read_text()
    for name in ("farm.py", "agent.py", "service.py"):
        assert (FARM / name).read_text() in tutorial


def test_each_task_is_finished_once_although_agents_are_killed_and_frozen(
    project: Project, farm: Any
) -> None:
    """Two of three agents are hit while they render. The frozen one wakes up after the takeover.

    Rendering lasts for as long as the file `gate` exists, so the faults do not depend on timing.
    Each user has two tasks, so a late `finish` of the first would put its image into the second.
    """
    shutil.copytree(FARM, project.folder, dirs_exist_ok=True)
    source, gate = project.folder / "agent.py", project.folder / "gate"
    wait = "while os.path.exists('gate') or (scene.endswith('1') and os.path.exists('late')):"
    text = source.read_text().replace("time.sleep(0.5)", f"{wait} time.sleep(0.05)")
    source.write_text(text.replace(FINISH, REPORTING_FINISH))
    gate.touch()
    (project.folder / "late").touch()
    killed, frozen, survivor = agents = [project.start("agent.py") for _ in range(3)]
    client = project.client
    board = client.replicated("board", farm.Board)

    def tasks() -> list[Any]:
        return board.read(lambda it: list(it.tasks.values()))

    def loads() -> Counter[int]:
        shards = [shard for job in client.jobs.list() for shard in job.shards]
        return Counter(shard.holder.pid for shard in shards if shard.holder and shard.running_since)

    def claims_of(agent: Any) -> int:
        return sum(task.agent.endswith(f":{agent.pid}") and not task.image for task in tasks())

    wait_until(lambda: sorted(loads().values()) == [2, 3, 3])
    # One user for each of the lanes 0 to 7, which belong to different shards.
    names = (f"user{number}" for number in range(200))
    users = {int(farm.Board().submit(name, "").split("-")[0]): name for name in names}
    for lane in range(8):
        for number in range(2):
            board.call(farm.Board.submit, users[lane], f"scene-{lane}-{number}")
    wait_until(lambda: sum(map(claims_of, agents)) == 8)
    late_calls = claims_of(frozen)
    assert late_calls

    killed.kill()
    os.kill(frozen.pid, signal.SIGSTOP)
    try:
        gate.unlink()
        wait_until(lambda: sum(bool(task.image) for task in tasks()) == 8)
    finally:
        os.kill(frozen.pid, signal.SIGCONT)
    wait_until(lambda: frozen.output.count("[rejected]") >= late_calls)
    (project.folder / "late").unlink()
    wait_until(lambda: all(task.image for task in tasks()))
    assert [task.image for task in tasks()] == [f"{task.scene}.png" for task in tasks()]

    wait_until(lambda: loads() == {frozen.pid: 4, survivor.pid: 4})
    set_flag = "-m quorate objects call flags farm:Flags.set_denoise true --timeout 60"
    operator = project.start(set_flag)
    wait_until(lambda: operator.output)
    assert "Called" in operator.output

    def renders_denoised() -> bool:
        id = board.call(farm.Board.submit, users[0], "teapot")
        return "denoised" in board.wait_until(lambda it: it.tasks[id].image, wait=60)

    wait_until(renders_denoised)
    for agent in frozen, survivor:
        agent.stop()
    finished = re.findall(r"finished (\S+)", "".join(agent.output for agent in agents))
    assert len(finished) == len(set(finished)) > 16
    assert board.read(lambda it: (sum(it.finished.values()), any(it.unfinished.values()))) == (
        len(tasks()),
        False,
    )


@pytest.mark.external("postgres")
@pytest.mark.parametrize("kind", ["folder", "postgres", "cluster"])
def test_each_frame_is_rendered_once_beside_a_broken_agent_and_a_frozen_one(
    kind: str, tmp_path: Path, farm: Any, request: pytest.FixtureRequest
) -> None:
    """One of three agents fails on every frame, and one is frozen while it renders, until the end.

    There are two frames in each of the 16 lanes, so each of the 8 shards has work. Rendering lasts
    for as long as the file `gate` exists, so the frozen agent has claimed frames.
    """
    shutil.copytree(FARM, tmp_path, dirs_exist_ok=True)
    source = (tmp_path / "agent.py").read_text()
    wait = "while os.path.exists('gate'): time.sleep(0.05)"
    for name, render in ("agent", wait), ("broken", "raise OSError('no space left on device')"):
        (tmp_path / f"{name}.py").write_text(source.replace("time.sleep(0.5)", render))
    (tmp_path / "gate").touch()

    with contextlib.ExitStack() as stack:
        store = str(tmp_path / "store")
        if kind == "postgres":
            store = request.getfixturevalue("postgres").url()
        elif kind == "cluster":
            store = stack.enter_context(LocalCluster(store, port=0)).connection_string
        client = stack.enter_context(Client(store, timeout=HANG_S))
        client.jobs.list()  # so that no agent becomes the parent of a folder's server
        board = client.replicated("board", farm.Board)
        options = {"cwd": tmp_path, "env": os.environ | {"QUORATE": store}}
        agents = [
            stack.enter_context(Process([sys.executable, file], tmp_path / f"{at}.log", **options))
            for at, file in enumerate(["broken.py", "agent.py", "agent.py"])
        ]
        broken, frozen, healthy = agents

        def tasks() -> list[Any]:
            return board.read(lambda it: list(it.tasks.values()))

        def owners() -> set[int]:
            return {it.holder.pid for job in client.jobs.list() for it in job.shards if it.holder}

        wait_until(lambda: len(owners()) == 3)
        names = (f"user{number}" for number in range(500))
        users = {farm.Board().submit(name, ""): name for name in names}.values()
        ids = [board.call(farm.Board.submit, user, f"{user}-{n}") for user in users for n in (0, 1)]
        wait_until(lambda: any(task.agent.endswith(f":{frozen.pid}") for task in tasks()))
        frozen.pause()
        (tmp_path / "gate").unlink()
        wait_until(lambda: all(task.image for task in tasks()))
        assert [task.image for task in tasks()] == [f"{task.scene}.png" for task in tasks()]
        assert board.read(lambda it: sum(it.finished.values())) == len(ids) == 32
        assert {task.agent.rpartition(":")[2] for task in tasks()} == {str(healthy.pid)}
        assert "no space left" in broken.output


def test_the_web_service_applies_the_quota_and_the_rate_limit(project: Project) -> None:
    """No agent runs, so 20 tasks fill the quota. The 31st request of a minute is one too many."""

    def submit(user: str, key: object) -> Any:
        body = json.dumps({"user": user, "scene": "teapot"})
        try:
            return json.loads(request(port, "POST", "/tasks", body, {"Idempotency-Key": str(key)}))
        except HTTPError as error:
            error.close()
            return error.code

    shutil.copytree(FARM, project.folder, dirs_exist_ok=True)
    source = project.folder / "service.py"
    source.write_text(source.read_text().replace("ttl=60", "ttl=3600"))  # for a slow machine
    port = free_port(1)
    server = project.start(f"-m uvicorn service:app --port {port}")
    wait_until(lambda: "Uvicorn running" in server.output)
    responses = [submit("ada", key) for key in range(32)]
    assert (len(set(responses[:20])), responses[20:]) == (20, 10 * [409] + 2 * [429])
    id = submit("grace", "again")
    assert submit("grace", "again") == id
    assert submit("alan", "again") == 422
    assert json.loads(request(port, "GET", f"/tasks/{id}"))["user"] == "grace"
    server.stop()


@pytest.mark.usefixtures("farm")
@pytest.mark.parametrize(("error", "status"), [(ResultDiscarded, 410), (StoreFull, 503)])
def test_the_web_service_responds_if_keys_are_short_of_room(
    error: type[Exception], status: int
) -> None:
    """After status 500, a client could not tell whether its task has been added."""
    with temporary_store():
        service: Any = importlib.import_module("service")
    del sys.modules["service"]
    service.client, service.board = mock.AsyncMock(), mock.AsyncMock()
    service.board.call_idempotent.side_effect = error("no room")
    with pytest.raises(service.HTTPException, match=str(status)):
        asyncio.run(service.submit("ada", "teapot", "1"))


def test_a_task_costs_the_same_with_a_backlog_of_100_and_of_5000(farm: Any) -> None:
    """The cost is the number of Python calls in the client and the store, for 20 tasks."""
    costs = []

    async def scenario(world: World) -> None:
        start_service(world, ["n1"])
        for backlog in 100, 5000:
            state = farm.Board()
            for number in range(backlog):
                state.submit(f"user{number // 2}", "teapot")
            async with AsyncClient() as client:
                await client.create_object(f"board{backlog}", state)
                async with client.replicated(f"board{backlog}", farm.Board) as board:
                    await render(board, "first")  # this compiles the codecs
                    with cProfile.Profile() as profile:
                        for number in range(20):
                            await render(board, f"new{number}")
            costs.append(pstats.Stats(profile).total_calls)  # type: ignore[attr-defined]

    async def render(board: Any, user: str) -> None:
        await board.call(farm.Board.submit, user, "teapot")
        lane, *_ = await board.wait_until(lambda it: it.busy_lanes(0, 1))
        await board.call(farm.Board.claim, lane, "agent")
        await board.call(farm.Board.finish, lane, "teapot.png")

    simulate(scenario, seeds=1)
    assert costs[0] > 10_000
    assert costs[1] < 1.2 * costs[0], costs
