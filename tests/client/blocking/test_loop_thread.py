"""The thread of a blocking client, in programs that fork, end or freeze the clock."""

from __future__ import annotations

import re
import subprocess
import sys

import pytest

from quorate.store.transports.native.dispatcher import TIMED_OUT

FORKING = """
import asyncio, os, quorate, sys, threading

def call(runs, *work):
    try:
        runs(*work)
    except quorate.Unavailable as error:
        said.add(str(error) if error.retryable else "not retryable")

said = set()
client = quorate.Client("127.0.0.1:1", timeout=0.1)
other = quorate.AsyncClient("127.0.0.1:1", timeout=0.1)
with client, asyncio.Runner() as runner:
    call(client.get, "a")
    call(runner.run, other.get("a"))
    if not os.fork():
        said.clear()
        call(runner.run, other.get("a"))
        sys.setswitchinterval(1e-6)
        threads = [threading.Thread(target=call, args=(client.get, "a")) for _ in range(8)]
        for work in (threading.Thread.start, threading.Thread.join):
            for thread in threads:
                work(thread)
        print(*sorted(said), len(threading.enumerate()), sep="; ", flush=True)
        os._exit(0)
    os.wait()
"""


def test_a_forked_child_has_its_own_event_loop() -> None:
    """Otherwise, parent and child would read the same connection and use the same numbers for their
    writes. One would receive the results of the other."""
    command = [sys.executable, "-Wignore:This process:DeprecationWarning", "-c", FORKING]
    ran = subprocess.run(command, capture_output=True, text=True, timeout=60)
    assert re.fullmatch(f"([^;]*{TIMED_OUT}[^;]*; )+2\n", ran.stdout.replace("not retryable; ", ""))
    assert "not retryable; " in ran.stdout
    assert ran.stderr == ""


UNTOLD = """
import ctypes, os, quorate, signal, time

def ask():
    try:
        client.get("a")
    except quorate.Unavailable as error:
        print(error, flush=True)

client = quorate.Client("127.0.0.1:1", timeout=0.1)
ask()
time.sleep(0.1)  # until its thread waits, or else the child might miss what that had locked
if not ctypes.PyDLL(None).fork():
    signal.alarm(20)
    ask()
    client.close()
    os._exit(0)
os.wait()
"""


UNTOLD_LOOP = """
import asyncio, ctypes, os, quorate, signal, threading, time

async def ask():
    try:
        await client.get("a")
    except quorate.Unavailable as error:
        print(error, flush=True)

async def serve():
    await ask()
    served.set()
    await asyncio.sleep(60)

client, served = quorate.AsyncClient("127.0.0.1:1", timeout=0.1), threading.Event()
threading.Thread(target=asyncio.run, args=[serve()], daemon=True).start()
served.wait()
time.sleep(0.1)
if not ctypes.PyDLL(None).fork():
    signal.alarm(20)
    asyncio.run(ask())
    os._exit(0)
os.wait()
os._exit(0)
"""


@pytest.mark.parametrize("program", [UNTOLD, UNTOLD_LOOP])
def test_a_fork_that_python_does_not_know_of_is_noticed(program: str) -> None:
    """uWSGI forks in this way."""
    ran = subprocess.run(
        [sys.executable, "-c", program], capture_output=True, text=True, timeout=60
    )
    assert ran.stdout.count(TIMED_OUT) == 2


IDLE = """
import time, quorate
client = quorate.Client("127.0.0.1:1", timeout=0.1)
try:
    client.get("a")
except quorate.Unavailable:
    pass
keeper = client._async._core._transport.connections
while not keeper.wanted._waiters:  # it has given up looking for a leader
    time.sleep(0.01)
"""


def test_a_program_with_an_idle_client_ends_without_warnings() -> None:
    ran = subprocess.run([sys.executable, "-c", IDLE], capture_output=True, text=True, timeout=60)
    assert (ran.returncode, ran.stderr) == (0, "")


FROZEN = """
import quorate, signal, time
signal.alarm(20)
time.monotonic = lambda: 0.0  # as freezegun does
try:
    quorate.Client("127.0.0.1:1", timeout=0.1).get("a")
except quorate.Unavailable as error:
    print(error)
"""


def test_calls_time_out_while_a_test_has_frozen_the_clock() -> None:
    ran = subprocess.run([sys.executable, "-c", FROZEN], capture_output=True, text=True)
    assert ran.stdout.count(TIMED_OUT) == 1
