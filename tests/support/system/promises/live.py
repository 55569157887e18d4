"""Runs the workers of a scenario as real processes; see `threads`."""

import asyncio
import contextlib
import json
import os
import signal
import sys
from pathlib import Path
from typing import Any

import msgspec

import quorate
from support.paths import ROOT
from support.servers.process import Process
from support.system.promises import threads
from support.system.promises.checker import Checker
from support.system.promises.journal import Journal
from support.system.promises.scenario import Scenario, Worker
from support.waiting import HANG_S

_COUNTERS = {"postgresql": "SERIAL", "mariadb": "INTEGER AUTO_INCREMENT"}


class LiveStage:
    """A `Stage` whose workers append their notes to a file."""

    patience_s = HANG_S
    has_exact_time = False

    def __init__(self, folder: Path, setup: threads.Setup) -> None:
        self.journal = Journal()
        self.client = quorate.AsyncClient(setup.store, timeout=HANG_S)
        self.processes: dict[str, Process] = {}
        self._folder = folder
        self._database = setup.database
        self._lines_read = 0
        (folder / "setup.json").write_bytes(msgspec.json.encode(setup))
        (folder / "notes").touch()
        counter = _COUNTERS.get(setup.database.partition(":")[0], "INTEGER")
        with contextlib.closing(threads.connect(setup.database)) as connection:
            quorate.create_fence(connection)
            table = f"written (number {counter} PRIMARY KEY, writer VARCHAR(40))"
            connection.cursor().execute(f"CREATE TABLE {table}")
            connection.commit()

    def start(self, name: str, worker: Worker) -> None:
        arguments = str(self._folder), name, msgspec.json.encode(worker).decode()
        path = os.pathsep.join(filter(None, [str(ROOT / "tests"), os.environ.get("PYTHONPATH")]))
        self.processes[name] = Process(
            [sys.executable, "-m", threads.__name__, *arguments],
            self._folder / f"{name}.log",
            env=os.environ | {"PYTHONPATH": path},
        )
        self.processes[name].start()

    def stop(self, name: str) -> None:
        os.kill(self.processes[name].pid, signal.SIGTERM)

    def kill(self, name: str) -> None:
        self.processes[name].kill()

    def set_frozen(self, name: str, is_frozen: bool) -> None:
        process = self.processes[name]
        (process.pause if is_frozen else process.resume)()

    def set_partitioned(self, name: str, is_partitioned: bool) -> None:
        raise NotImplementedError("only simulated hosts can be partitioned")

    def end_trouble(self) -> None:
        (self._folder / "calm").touch()

    def read_notes(self) -> None:
        *lines, _ = (self._folder / "notes").read_text().split("\n")
        for line in lines[self._lines_read :]:
            self.journal.note(*json.loads(line))
        self._lines_read = len(lines)

    async def write(self, lock: Any, id: str) -> None:
        await asyncio.to_thread(threads.write, self._database, lock, id)

    async def writes(self) -> list[str]:
        with contextlib.closing(threads.connect(self._database)) as connection:
            cursor = connection.cursor()
            cursor.execute("SELECT writer FROM written ORDER BY number")
            return [writer for (writer,) in cursor.fetchall()]


async def play_live(scenario: Scenario, folder: Path, store: str, database: str) -> Journal:
    """Check the promises in one scenario, and return what the workers have done."""
    stage = LiveStage(folder, threads.Setup(scenario, store, database))
    async with stage.client:
        await stage.client.jobs.list()  # so that no worker becomes the parent of a folder's server
        try:
            await Checker(stage, scenario).check()
        finally:
            for name, process in stage.processes.items():
                process.kill()
                print(f"--- {name}\n{process.output}", file=sys.stderr)
    return stage.journal
