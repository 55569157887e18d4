"""A run is the same whether or not an earlier one has imported its modules."""

import importlib
import logging
import os
import random
import tempfile
from pathlib import Path

import pytest

from support.host_programs import here
from support.simulator import World, run_seed

PLUGIN = """
import logging, os, random, uuid
import plugin_registry
ID, SALT = uuid.uuid4(), random.random()
os.environ["PLUGIN"] = "loaded"
logging.getLogger("plugin").setLevel(logging.INFO)
logging.getLogger("plugin").warning("imported")
plugin_registry.PLUGINS.append("plugin")
"""


def test_the_run_that_imports_a_module_equals_the_next_one(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    (tmp_path / "plugin.py").write_text(PLUGIN)
    (tmp_path / "plugin_registry.py").write_text("PLUGINS = []")
    monkeypatch.syspath_prepend(tmp_path)
    monkeypatch.chdir(tmp_path)
    monkeypatch.setenv("PLUGIN", "absent")
    registry = importlib.import_module("plugin_registry")

    def program() -> list[object]:
        importlib.import_module("plugin")
        logging.getLogger("plugin").info("called")
        drawn = random.random(), os.urandom(4)
        return [drawn, os.environ["PLUGIN"], *registry.PLUGINS]

    async def scenario(world: World) -> object:
        return await here(world, "a", program)

    first, second = (run_seed(scenario, 1) for _ in range(2))
    assert first == second
    assert first.result[1:] == ["loaded", "plugin"]
    assert first.events[-1].what == "info: called"


def test_names_of_temporary_files_do_not_depend_on_the_previous_run() -> None:
    async def scenario(world: World) -> str:
        return Path(tempfile.mkdtemp(dir=world.host("scenario").directory)).name

    assert run_seed(scenario, 1).result == run_seed(scenario, 1).result is not None
