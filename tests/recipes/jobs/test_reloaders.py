"""Which processes leave their jobs to a child. tests/contrib/frameworks runs the real servers."""

import asyncio
import math
from types import SimpleNamespace
from unittest import mock

import pytest

from quorate.recipes.jobs import reloaders
from support.simulator import World, simulate


@pytest.mark.parametrize(
    ("modules", "command", "variable", "expected"),
    [
        ([], "serve", "", False),
        (["werkzeug"], "serve", "", True),
        (["werkzeug"], "serve", "WERKZEUG_RUN_MAIN", False),
        (["werkzeug", "gunicorn"], "serve", "", False),
        (["werkzeug", "uwsgi"], "serve", "", False),
        ([], "runserver", "", True),
        ([], "runserver", "RUN_MAIN", False),
    ],
)
def test_only_the_first_process_of_a_development_server_may_become_a_watcher(
    modules: list[str], command: str, variable: str, expected: bool
) -> None:
    with (
        mock.patch.object(reloaders, "sys", SimpleNamespace(modules=modules, argv=[command])),
        mock.patch.object(reloaders, "os", SimpleNamespace(environ={variable: "true"})),
    ):
        assert reloaders.may_become_watcher() == expected


@simulate(seeds=1)
async def test_a_server_without_a_reloader_seldom_looks_for_one(world: World) -> None:
    """Four checks per second would be 12,000 in 50 minutes. Each delay is a tenth of the age."""
    shutdown = mock.Mock()
    shutdown.run.side_effect = lambda: asyncio.sleep(3_000)
    with mock.patch.object(reloaders, "_is_watcher", wraps=reloaders._is_watcher) as check:
        await reloaders.run_unless_watcher(shutdown)
    shutdown.stop.assert_not_called()
    assert check.call_count < 100


@pytest.mark.parametrize(
    ("watcher_at", "calls"), [(0.5, ["stop"]), (3, ["run", "stop"]), (math.inf, ["run"])]
)
@simulate(seeds=1)
async def test_jobs_do_not_start_in_a_watcher_and_stop_in_a_late_one(
    world: World, watcher_at: float, calls: list[str]
) -> None:
    shutdown = mock.Mock()
    shutdown.run.side_effect = lambda: asyncio.sleep(5)
    with mock.patch.object(reloaders, "_is_watcher", side_effect=lambda: world.now > watcher_at):
        await reloaders.run_unless_watcher(shutdown)
    await asyncio.sleep(1)
    assert [name for name, _, _ in shutdown.mock_calls] == calls
    assert len(asyncio.all_tasks()) == 1
