"""The start of a script, and the commands of the workbench."""

import json
import sys
from collections.abc import Iterable
from pathlib import Path

from benchmarks.growth.bench import Bench, Interface, scenario

SPECIFICATION = """
from quorate.workbench.spec import Spec, States, action
class Count(Spec):
    n: int = 0
    @action
    def add(self) -> States:
        return self.replace(n=self.n + 1)
"""


@scenario(0, Interface.CLIENT)
async def scripts(bench: Bench, n: int) -> None:
    """a new process that makes one call"""
    update = "import sqlite3; sqlite3.connect('peer.db').execute('PRAGMA user_version = 1')"
    bench.program("put", sys.executable, "-c", update, peer="sqlite3")
    bench.program("only the import", sys.executable, "-c", "import asyncio", peer="asyncio")
    calls = {
        "put": "client.put('key', 'value')",
        "lock": "with client.lock('lock'): pass",
        "call of an object": "from benchmarks.growth.model import Tally\n"
        " with client.replicated('tally', Tally) as tally: tally.call(Tally.add)",
    }
    for job, call in calls.items():
        script = f"import quorate\nwith quorate.Client(timeout=60) as client:\n {call}"
        bench.program(job, sys.executable, "-c", script)
    bench.interface = Interface.COMMAND
    bench.command("get key")


def write_history(operations: Iterable[tuple[str, object, object]]) -> None:
    entries = (
        {"process": 0, "type": kind, "f": name, "value": value}
        for name, argument, result in operations
        for kind, value in (("invoke", argument), ("ok", result))
    )
    Path("history").write_text("\n".join(map(json.dumps, entries)))


@scenario(1000, Interface.COMMAND, store=False)
async def histories(bench: Bench, n: int) -> None:
    """values that are written and then read"""
    words = [f"word {number % 5} " for number in range(n)]
    queue = [("enqueue", it, None) for it in words] + [("dequeue", None, it) for it in words]
    models = {
        "register": [step for it in words for step in (("write", it, None), ("read", None, it))],
        "text-register": [*(("append", it, None) for it in words), ("read", None, "".join(words))],
        "set": [*(("add", number, None) for number in range(n)), ("read", None, [*range(n)])],
        "fifo-queue": queue,
        "unordered-queue": queue,
    }
    for model, operations in models.items():
        write_history(operations)
        bench.command(f"check-history history --model {model}", job=f"check-history, {model}")


@scenario(1000, Interface.COMMAND, store=False)
async def workbench(bench: Bench, n: int) -> None:
    """steps, or lines of a log"""
    Path("count.py").write_text(SPECIFICATION)
    Path("log").write_text("".join(f'{{"action": "add", "n": {i + 1}}}\n' for i in range(n)))
    bench.command("replay log --model count.py", job="replay --model")
    bench.command(f"check count.py --states-max {n}", job="check", codes="02")
    bench.command(f"simulate paxos --seeds {n // 50} --jobs 1", job="simulate n/50 seeds")
