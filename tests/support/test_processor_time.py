"""The report of expensive tests."""

import os
import subprocess
import sys

from support.processor_time import seconds_of_tree

BUSY_CHILD = """
import time
while time.process_time() < 0.3:
    pass
print(flush=True)
input()
"""


def test_the_time_of_a_running_child_is_included() -> None:
    before_s = seconds_of_tree(os.getpid())
    command = [sys.executable, "-c", BUSY_CHILD]
    with subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE) as child:
        child.stdout.readline()
        used_s = seconds_of_tree(os.getpid()) - before_s
        child.communicate(b"\n")
    assert used_s > 0.2
