"""The commands that use and show keys, locks and jobs."""

import asyncio
import contextlib
import io
import json
import sys
from typing import Any

from quorate.cli import run
from quorate.cli.service.failures import UNAVAILABLE
from support.system.conformance.stage import Stage
from support.waiting import HANG_S, eventually

PRINT_TOKEN = "import os; print(os.environ['QUORATE_FENCING_TOKEN'])"


def _options(stage: Stage) -> list[str]:
    return ["--endpoints", stage.where, "--timeout", str(HANG_S)]


async def _run(*words: str) -> tuple[int, bytes]:
    """Run a command in this process, which is cheaper. Only one scenario may: stdout is shared."""
    stdout = io.TextIOWrapper(io.BytesIO(), write_through=True)
    with contextlib.redirect_stdout(stdout):
        code = await asyncio.to_thread(run, words)
    return code, stdout.buffer.getvalue()


async def _output(*words: str) -> Any:
    code, output = await _run(*words)
    assert code == 0, words
    return json.loads(output)


async def _is_shown_as_available(stage: Stage) -> bool:
    """`quorate status` does not wait for a leader, and a busy machine can cause an election."""
    code, output = await _run("status", "--endpoints", stage.where, "--json")
    assert code in (0, UNAVAILABLE)
    assert json.loads(output)
    return code == 0


async def commands_show_keys_locks_and_jobs(stage: Stage) -> None:
    name, key = stage.name, stage.prefix + "colour"

    async def quorate(*words: str) -> Any:
        return await _output(*words, *_options(stage), "--json")

    revision = await _output("put", key, "green", *_options(stage))
    await eventually(lambda: _is_shown_as_available(stage))
    item = await quorate("get", key)
    assert (item["value"], item["mod_revision"]) == ("green", revision)
    assert await quorate("range", stage.prefix, "--prefix") == [item]

    worker = stage.new_client()

    @worker.cron("0 0 29 2 *", name=f"{name}-job", ttl=HANG_S)
    async def nothing() -> None:
        pass

    async def is_listed() -> bool:
        return any(job["name"] == f"{name}-job" for job in await quorate("jobs"))

    lock = stage.client.lock(name, ttl=HANG_S)
    async with worker.lifespan():
        await lock.acquire()
        await eventually(is_listed)
        await quorate("jobs", "trigger", f"{name}-job")
        await eventually(lambda: stage.client.jobs.runs(f"{name}-job"))
        await stage.outage()
        shown = await quorate("jobs", "show", f"{name}-job")
    assert (shown["job"]["workers"], [each["outcome"] for each in shown["runs"]]) == (1, ["done"])
    (entry,) = (entry for entry in await quorate("locks") if entry["lock"] == name)
    assert (entry["token"], entry["holds"]) == (lock.token, True)
    assert await quorate("locks", "--break", name) == {"lock": name, "broken": True}
    await eventually(lambda: not lock.held)
    await lock.release()


async def commands_wait_for_a_lock_and_follow_a_key(stage: Stage) -> None:
    name, key = stage.name, stage.prefix + "colour"
    locking = ["lock", name, "--ttl", str(HANG_S), *_options(stage)]
    first = await stage.client.put(key, "green")
    async with (
        stage.process("quorate", "watch", stage.prefix, *_options(stage)) as watching,
        contextlib.AsyncExitStack() as processes,
    ):
        async with stage.client.lock(name, ttl=HANG_S):
            waiting = await processes.enter_async_context(
                stage.process("quorate", *locking, "--", sys.executable, "-c", PRINT_TOKEN)
            )
            assert (await watching.stdout.readline()).rstrip() == f"{first}\t{key}\tgreen".encode()
            await stage.queue_reaches(2)
            await stage.outage()
            _, waiter = await stage.queue()
        assert int(await waiting.stdout.readline()) == waiter.token
        assert await waiting.wait() == 0
        second = await stage.client.put(key, "red")
        assert (await watching.stdout.readline()).rstrip() == f"{second}\t{key}\tred".encode()
