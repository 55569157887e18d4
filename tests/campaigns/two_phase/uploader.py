"""A process that commits two files and a row, and kills itself after a chosen step."""

import asyncio
import enum
import itertools
import os
import signal
import sys
from typing import Any

import psycopg

import quorate
from quorate._platform.confined_tree import ConfinedTree
from quorate.sql import Coordinator, FileDirectory, StagedFiles
from quorate.sql.two_phase.commit import Commit
from quorate.sql.two_phase.decision_log import DecisionLog
from support.waiting import HANG_S

CONTENTS = {"cat.jpg": b"cat" * 50_000, "small/cat.jpg": b"cat"}
INSERT = "INSERT INTO uploads VALUES ('cat.jpg')"
STEPS = {
    "one file is written": (StagedFiles, "write", 1),
    "both files and the row are written": (Commit, "_writers", 1),
    "the decision counter is created": (DecisionLog, "create", 1),
    "the directory is half prepared": (ConfinedTree, "replace", 1),
    "the directory is prepared": (FileDirectory, "prepare", 1),
    "PREPARE is sent": (Commit, "_prepare_branch", 1),
    "PostgreSQL is prepared": (Commit, "_prepare", 1),
    "the decision is written": (DecisionLog, "decide", 1),
    "one file is in place": (ConfinedTree, "replace", 2),
    "both files are in place": (ConfinedTree, "replace", 3),
    "the directory has committed": (FileDirectory, "commit", 1),
    "COMMIT is sent": (Commit, "_commit_branch", 1),
    "PostgreSQL has committed": (Commit, "_commit", 1),
}
"""Each step ends when a function returns for the nth time."""


class UploadStyle(enum.StrEnum):
    BLOCKING = "blocking"
    ASYNCIO = "asyncio"


def die_after(owner: object, name: str, nth: int) -> None:
    function, calls = getattr(owner, name), itertools.count(1)

    def traced(*arguments: Any) -> Any:
        result = function(*arguments)
        if next(calls) == nth:
            os.kill(os.getpid(), signal.SIGKILL)
        return result

    setattr(owner, name, traced)


def upload(coordinator: Coordinator, directory: FileDirectory, url: str) -> None:
    with psycopg.connect(url) as connection, coordinator.transaction() as tx:
        for name, content in CONTENTS.items():
            tx.enlist(directory).write(name, content)
        tx.enlist(connection).execute(INSERT)


async def upload_async(coordinator: Coordinator, directory: FileDirectory, url: str) -> None:
    connection = await psycopg.AsyncConnection.connect(url)
    async with connection, coordinator.transaction() as tx:
        for name, content in CONTENTS.items():
            await asyncio.to_thread(tx.enlist(directory).write, name, content)
        await tx.enlist(connection)
        await connection.execute(INSERT)


def main(endpoints: str, url: str, path: str, step: str, style: str) -> None:
    directory = FileDirectory(path)
    client = quorate.Client(endpoints, timeout=HANG_S)
    coordinator = Coordinator(
        client,
        {"shop": url},
        participants={"uploads": directory},
        recover=False,
        idle_timeout=HANG_S,
    )
    die_after(*STEPS[step])
    if style == UploadStyle.ASYNCIO:
        asyncio.run(upload_async(coordinator, directory, url))
    else:
        upload(coordinator, directory, url)


if __name__ == "__main__":
    main(*sys.argv[1:])
