"""Starts a program with a mistake, in each of the ways to start jobs.

`python -m support.system.mistakes.programs` reads a list of `Program`s from stdin, and prints what
each has written to stderr. It imports everything once and then forks, so a program costs
milliseconds.
"""

import asyncio
import gc
import importlib
import os
import signal
import sys
import threading
import time
import traceback
import types
from collections.abc import Callable
from pathlib import Path
from typing import Any

import msgspec

from quorate import AsyncClient, Client, UsageError
from support.system.mistakes.table import MISTAKES, Environment, forever
from support.waiting import HANG_S

Define = Callable[[Any], object]
TIMEOUT_S = 3.0
PRELOADED = (
    "django.core.management", "django.db.backends.sqlite3.base", "django.db.models", "psycopg",
    "quorate.cli.service.worker", "quorate.store.transports.etcd.transport",
    "quorate.recipes.jobs.operations.monitor", "quorate.recipes.jobs.running.scheduled_job",
    "quorate.recipes.jobs.running.singleton", "quorate.sql.outbox.relay",
)  # fmt: skip


class Program(msgspec.Struct):
    """A cell of the table. The program is stopped once its stderr contains all of `awaited`."""

    mistake: str
    way: str
    job: str
    environment: Environment
    awaited: list[str]


async def async_run(define: Define, timeout_s: float = TIMEOUT_S) -> None:
    async with AsyncClient(timeout=timeout_s) as client:
        define(client)
        await client.run()


async def async_lifespan(define: Define, timeout_s: float = TIMEOUT_S) -> None:
    await _serve(AsyncClient(timeout=timeout_s), define)


async def _serve(client: Client | AsyncClient, define: Define) -> None:
    define(client)
    async with client.lifespan(grace=0):
        await forever()


def _blocking_client(define: Define) -> Client:
    client = Client(timeout=TIMEOUT_S)
    define(client)
    return client


def start(define: Define) -> None:
    client = _blocking_client(define)
    client.start()
    threading.Event().wait()


def worker_command(define: Define) -> None:
    from quorate.cli import BAD_ARGUMENTS, run

    factory: Any = sys.modules.setdefault("factory", types.ModuleType("factory"))
    factory.create = lambda: _blocking_client(define)
    if run(["worker", "app:client"]) == BAD_ARGUMENTS:
        raise UsageError


def _set_up_django(define: Define) -> Client:
    import django
    from django.conf import settings

    from quorate.contrib.django import client

    settings.configure(INSTALLED_APPS=["quorate.contrib.django"], QUORATE={"TIMEOUT": TIMEOUT_S})
    django.setup()
    define(client)
    return client


def django_command(define: Define) -> None:
    from django.core.management import call_command

    _set_up_django(define)
    call_command("quorate_worker")


def django_app(define: Define) -> None:
    _set_up_django(define).start()  # as in wsgi.py
    threading.Event().wait()


WAYS: dict[str, Callable[[Define], None]] = {
    "Client.run": lambda define: _blocking_client(define).run(),
    "Client.start": start,
    "Client.lifespan": lambda define: asyncio.run(_serve(Client(timeout=TIMEOUT_S), define)),
    "AsyncClient.run": lambda define: asyncio.run(async_run(define)),
    "AsyncClient.lifespan": lambda define: asyncio.run(async_lifespan(define)),
    "quorate worker": worker_command,
    "manage.py quorate_worker": django_command,
    "Django app": django_app,
}


def _run(program: Program) -> None:
    mistake = MISTAKES[program.mistake]
    for name, value in program.environment.items():
        os.environ.pop(name, None)
        if value is not None:
            os.environ[name] = value
    sys.modules.update(dict.fromkeys(mistake.hides))  # type: ignore[arg-type]
    try:
        WAYS[program.way](lambda client: mistake.define(client, program.job))
    except Exception as error:
        traceback.print_exception(error)
        # Django wraps a UsageError in an exception of its own.
        if isinstance(error, UsageError) or isinstance(error.__cause__, UsageError):
            print("[UsageError]", file=sys.stderr)


def _fork(program: Program, stderr: Path) -> int:
    with stderr.open("w") as file:
        if pid := os.fork():
            return pid
        os.dup2(file.fileno(), sys.stderr.fileno())
    try:
        os.dup2(os.open(os.devnull, os.O_WRONLY), sys.stdout.fileno())
        _run(program)
    finally:
        sys.stderr.flush()
        os._exit(0)


def main() -> None:
    programs = msgspec.json.decode(sys.stdin.read(), type=list[Program])
    for name in PRELOADED:
        importlib.import_module(name)
    Path("app.py").write_text("import sys\nclient = sys.modules['factory'].create()")
    logs = {program.job: Path(f"{program.job}.log") for program in programs}
    gc.freeze()  # or else each program would copy the pages of all objects
    running = {_fork(program, logs[program.job]): program for program in programs}
    deadline = time.monotonic() + HANG_S
    while running:
        time.sleep(0.1)
        for pid, program in list(running.items()):
            said = logs[program.job].read_text()
            if all(text in said for text in program.awaited) or time.monotonic() > deadline:
                os.kill(pid, signal.SIGKILL)
            if os.waitpid(pid, os.WNOHANG)[0]:
                del running[pid]
    print(msgspec.json.encode({job: log.read_text() for job, log in logs.items()}).decode())


if __name__ == "__main__":
    main()
