"""Callbacks run at exit even on a Python that lacks the private names that make them run early."""

import subprocess
import sys

import pytest

PROGRAM = """
import concurrent.futures, threading, types
from concurrent.futures import process, thread
from quorate.client.blocking import exit_hooks

def stop():
    exit_hooks.unregister(stop)
    print("stopped")

{removal}
exit_hooks.register(stop)
"""


@pytest.mark.parametrize(
    "removal",
    [
        "del threading._register_atexit",
        "concurrent.futures.thread = types.ModuleType('thread')",
        "concurrent.futures.process = types.ModuleType('process')",
    ],
)
def test_a_callback_runs_without_a_private_name_of_the_standard_library(removal: str) -> None:
    program = PROGRAM.format(removal=removal)
    ran = subprocess.run([sys.executable, "-c", program], capture_output=True, text=True)
    assert (ran.returncode, ran.stdout, ran.stderr) == (0, "stopped\n", "")
