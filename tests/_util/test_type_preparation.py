"""A type can be used by a thread or a forked child while another thread is first using it."""

import subprocess
import sys
from typing import Annotated

import pytest

from quorate._util.type_preparation import prepared
from quorate.store.api.values import decode

# The annotation of `Inner` is evaluated while the table of `Outer` is unfinished. The delay only
# gives a missing guard the time to show: with the guard, any timing passes.
PROGRAM = """
import os, threading, time
from dataclasses import dataclass
from quorate.store.api.values import decode

is_unfinished = threading.Event()

def slow_int():
    is_unfinished.set()
    time.sleep(0.3)
    return int

@dataclass
class Inner:
    count: "slow_int()"

@dataclass
class Outer:
    inner: Inner

def use():
    assert decode(b'[{"inner": {"count": 1}}]', list[Outer]) == [Outer(Inner(1))]

def use_in_a_new_thread():
    from concurrent.futures import ThreadPoolExecutor
    ThreadPoolExecutor().submit(use).result(60)

threading.Thread(target=decode, args=[b'{"inner": {"count": 1}}', Outer]).start()
is_unfinished.wait()
"""
FORK = """
child = os.fork()
use_in_a_new_thread()
assert not child or os.wait()[1] == 0
"""


@pytest.mark.parametrize("second_use", ["use()", FORK], ids=["thread", "fork"])
def test_a_type_is_used_during_its_first_use(second_use: str) -> None:
    command = [sys.executable, "-c", PROGRAM + second_use]
    result = subprocess.run(command, capture_output=True, text=True, timeout=120)
    assert result.returncode == 0, result.stderr


def test_a_type_need_not_be_hashable() -> None:
    assert decode(b"[1]", list[Annotated[int, ["a remark"]]]) == [1]


def test_preparing_a_type_examines_the_types_within_it() -> None:
    with pytest.raises(TypeError):  # msgspec cannot tell two kinds of array apart
        prepared(dict[str, list[int] | set[int]])
