"""Loaded by the attacked processes at startup: records the longest pause of their event loops.

A pause is the processor time between two ticks of a timer, so other load on the machine does not
count. It is kept in the file $PAUSES_DIRECTORY/PID, where the test reads and resets it.
"""

import asyncio
import mmap
import os
import time
from pathlib import Path
from typing import Any

TICK_S = 0.005
run = asyncio.Runner.run


def run_with_probe(runner: asyncio.Runner, main: Any, **options: Any) -> Any:
    with Path(os.environ["PAUSES_DIRECTORY"], str(os.getpid())).open("a+b") as file:
        file.truncate(8)
        longest_s = memoryview(mmap.mmap(file.fileno(), 8)).cast("d")
    loop = runner.get_loop()

    def tick(previous_s: float) -> None:
        now_s = time.thread_time()
        longest_s[0] = max(longest_s[0], now_s - previous_s)
        loop.call_later(TICK_S, tick, now_s)

    tick(time.thread_time())
    return run(runner, main, **options)


asyncio.Runner.run = run_with_probe
