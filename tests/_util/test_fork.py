"""A forked child can tell its parent's objects from its own, and leaves them alone."""

import subprocess
import sys

import pytest

PROGRAM = """
import ctypes, gc, os, weakref
from quorate._util.fork import PerProcess, this_process

class Resource: ...

parent, resources = this_process(), PerProcess()
inherited = weakref.ref(resources.get_or_create(Resource))
if {fork}() == 0:
    seen = [parent.is_known_ancestor, parent.is_current, parent.is_known_ancestor, resources.get()]
    own = resources.get_or_create(Resource)
    gc.collect()
    print(*seen, resources.get() is own, inherited() not in (None, own), flush=True)
    os._exit(0)
os.wait()
print(parent.is_current, parent.is_known_ancestor, resources.get() is inherited())
"""


@pytest.mark.parametrize(
    ("fork", "runs_hooks"), [("os.fork", True), ("ctypes.PyDLL(None).fork", False)]
)
def test_a_child_gets_its_own_value_and_keeps_its_parents_alive(
    fork: str, runs_hooks: bool
) -> None:
    program = [sys.executable, "-c", PROGRAM.format(fork=fork)]
    child, parent = subprocess.check_output(program, text=True).splitlines()
    assert child == f"{runs_hooks} False True None True True"
    assert parent == "True False True"
